/* Advice for YAML syntax errors that scenarios run into; it refuses to know libyaml, only its
   sentences. */
#ifndef BASCULE_SCENARIO_READ_YAML_HINT_H
#define BASCULE_SCENARIO_READ_YAML_HINT_H

#include "base/arena.h"

#include <stddef.h>

/* A place in a text; line and column count characters from 0. */
struct yaml_place {
    size_t line;
    size_t column;
};

/* What the parser says: where it gave up, and in the middle of what. */
struct yaml_slip {
    const char *problem;
    struct yaml_place at;
    const char *context; /* "" where it was in the middle of nothing */
    struct yaml_place began;
    const char *bytes;
    size_t length;
};

/* Returns ": advice" or "". *ret_is_before: the slip is where the context began, not where the
   parser noticed. */
const char *yaml_hint(struct arena *arena, const struct yaml_slip *slip, bool *ret_is_before);

#endif
