/* The path of a register's request stands behind the key of its method. */
#include "scenario/own_writers.h"
#include "scenario/write/sections.h"

#define STEP_WRITER(name, wanted)                                                                  \
    SETTING_WRITER(name)                                                                           \
    {                                                                                              \
        const struct traffic_request *step = target;                                               \
        if (step->method == (wanted) && step->path != nullptr) {                                   \
            write_text(yaml, step->path);                                                          \
        }                                                                                          \
    }

STEP_WRITER(write_step_get, METHOD_GET)
STEP_WRITER(write_step_put, METHOD_PUT)
STEP_WRITER(write_step_post, METHOD_POST)
STEP_WRITER(write_step_patch, METHOD_PATCH)
