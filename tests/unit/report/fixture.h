/* Builds a scenario with one judged run, for the tests of what reports say. */
#ifndef BASCULE_TESTS_REPORT_FIXTURE_H
#define BASCULE_TESTS_REPORT_FIXTURE_H

#include "base/arena.h"
#include "core/verdict/verdict.h"
#include "scenario/scenario.h"

#include <jansson.h>

struct fixture {
    struct arena arena;
    char *folder; /* Each test has its own. */
    struct scenario scenario;
    struct scenario_result result;
};

/* The set-up makes *state a struct fixture. */
int fixture_setup(void **state);
int fixture_teardown(void **state); /* It removes the folder with all that is in it. */

/* Returns "FOLDER/name", in the arena. */
const char *fixture_path(struct fixture *fixture, const char *name);

/* Counts the files in the folder, the hidden ones too. */
size_t fixture_files(const struct fixture *fixture);

/* Writes the report of the result into the folder; returns its path. logs may be nullptr. */
const char *fixture_report(struct fixture *fixture, const char *name, const char *logs);

/* Writes a file of the folder; returns its path. */
const char *fixture_write(struct fixture *fixture, const char *name, const char *content,
                          size_t length);

/* Gives a changed report its digest, as if bascule had written it so. */
void fixture_seal(json_t *report);

/* Returns the whole file, NUL-terminated, in the arena. */
char *fixture_read(struct fixture *fixture, const char *path);

/* Returns what a path of keys and indexes leads to: "runs/0/faults/1/id". Fails the test if there
   is nothing. */
json_t *fixture_at(json_t *root, const char *path);

#endif
