/* Which settings of a container has the user chosen? The engine does not tell them from those of
   the image, and an upgrade has to keep the former, even where they only repeat the latter. */
#ifndef BASCULE_WORLD_CONTAINER_CHOSEN_H
#define BASCULE_WORLD_CONTAINER_CHOSEN_H

#include "base/error.h"
#include "scenario/scenario.h"

#include <jansson.h>

/* Returns an object whose keys are those of the engine's `Config` ("Cmd"), and the names of
   variables with their '=', or nullptr. "Sysctls" holds those with their values. The file of
   Compose is read only for one of its services. */
json_t *chosen_settings(struct arena *arena, const struct scenario_node *node, const char *compose,
                        struct error *reterr);

#endif
