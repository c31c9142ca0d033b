/* Holds one reading of a scenario text, for tests: the scenario or its mistakes, and the arena that
   holds both. */
#ifndef BASCULE_TESTS_SCENARIO_READING_H
#define BASCULE_TESTS_SCENARIO_READING_H

#include "base/arena.h"
#include "base/error.h"
#include "scenario/read/scenario_read.h"

#include <stddef.h>

struct reading {
    struct arena arena;
    struct diagnostics diagnostics;
    struct scenario scenario;
    int result;
};

void reading_take(struct reading *reading, const char *bytes, size_t length,
                  const struct scenario_overrides *overrides);
/* This is the reading of the latest text that had to be valid. */
extern struct reading valid;
/* Reads a text into `valid`, with a name put before it. Fails the test if the text has mistakes, or
   if the scenario would not come back the same when written. */
void reading_valid(const char *text);
/* Asserts that the text has exactly one mistake, at that place and with `part` in its message. Line
   1 is the name. */
void reading_refused(const char *text, unsigned line, unsigned column, const char *part);
void reading_done(struct reading *reading);

/* Returns a whole file, NUL-terminated, to be freed. Fails the test if it cannot be read. */
char *reading_file(const char *path, size_t *ret_length);

#endif
