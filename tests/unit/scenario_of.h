/* Gives a test the scenario that a text of YAML describes. */
#ifndef BASCULE_TESTS_UNIT_SCENARIO_OF_H
#define BASCULE_TESTS_UNIT_SCENARIO_OF_H

#include "scenario/read/scenario_read.h"
#include "unit/test.h"

#include <string.h>

/* Fails the test, showing the mistakes, unless the text is valid. */
static inline struct scenario scenario_of(const char *yaml)
{
    const struct scenario_source source = {.file = "x.yaml", .bytes = yaml, .length = strlen(yaml)};
    struct diagnostics diagnostics;
    struct scenario scenario;

    diagnostics_init(&diagnostics, &test_arena);
    if (scenario_read(&test_arena, &source, nullptr, &diagnostics, &scenario) < 0) {
        fail_msg("%s", diagnostics_render(&test_arena, &diagnostics, yaml, source.length));
    }
    return scenario;
}

#endif
