/* The stage gives each test of the engine a scenario, a journal, and memory that lives as long as
   the test. */
#ifndef BASCULE_TESTS_STAGE_H
#define BASCULE_TESTS_STAGE_H

#include "core/journal/journal.h"
#include "scenario/scenario.h"
#include "world/world.h"

struct stage {
    struct arena arena;
    struct journal journal;
    struct scenario scenario;
};

extern struct stage stage;

/* These run around each test. */
int stage_set_up(void **state);
int stage_tear_down(void **state);

/* Reads the scenario from that text, and returns a simulated world for it. */
struct world *stage_read(const char *text);
/* Runs the scenario in that world. Returns the signal that ended it, or 0. */
int stage_run(struct world *world);

/* Counts events in the journal of the run. */
size_t stage_count(enum event_kind kind);
size_t stage_count_ends(enum outcome outcome);
/* Returns the first event of that kind, or nullptr. */
const struct event *stage_first(enum event_kind kind);

#endif
