/* "at most 5 s", "5s max", ">= 99 %": which comparison is meant, and with which limit; it refuses
   to know what is compared. Private to the scenario room. */
#ifndef BASCULE_SCENARIO_READ_COMPARISON_H
#define BASCULE_SCENARIO_READ_COMPARISON_H

#include "base/arena.h"
#include "scenario/read/units.h"
#include "scenario/scenario.h"

/* Returns the limit as it is written there, or nullptr if the text is no comparison: a limit alone.
 */
const char *comparison_split(struct arena *arena, const char *text, enum comparison *ret);

/* The text as it is, if it is a comparison in a usual form, else the usual form of what is
   meant. */
const char *comparison_usual(struct arena *arena, const char *text, enum comparison comparison,
                             enum quantity quantity, const char *limit);

#endif
