/* One run: turn for turn the engine puts faults, answers, deadlines and new requests through the
   core, in that order, and writes all of it into the journal. It is the same for every world, and
   does not know which one it drives. */
#ifndef BASCULE_ENGINE_ENGINE_H
#define BASCULE_ENGINE_ENGINE_H

#include "base/arena.h"
#include "core/journal/journal.h"
#include "engine/runner.h"
#include "scenario/scenario.h"
#include "world/world.h"

#include <stdint.h>

/* So often an operator gets a turn. */
#define ENGINE_ATTEND_EVERY (20 * NANOS_PER_MS)

struct engine;

struct engine_settings {
    const struct scenario *scenario;
    uint64_t seed;
    uint64_t run_id; /* in the keys of a register, so that no earlier run has written them */
    struct world *world;
    struct journal *journal;
    /* progress->run and run_count are the caller's; the rest is filled in. May be nullptr. */
    void (*progress)(void *context, struct progress *progress);
    /* The turn of an operator, who may thin the journal and add faults to the scenario, up to
       SCENARIO_FAULTS_MAX. It must not block. nullptr: nobody attends the run. */
    void (*attend)(void *context, struct engine *engine, nanos now);
    void *context;
    bool is_drill; /* a signal is the ordinary end of its traffic */
};

struct engine_end {
    int signal;     /* that interrupted it, or 0 */
    uint64_t turns; /* of the engine */
};

/* Prepares the world, runs, drains and finishes it; closing it is left to the caller. Everything
   else is in the journal. */
struct engine_end engine_run(struct arena *arena, const struct engine_settings *settings);

/* Puts a fault on the schedule for that time: one that the operator added, or that has waited. */
void engine_schedule(struct engine *engine, uint32_t fault, nanos at);
/* For the operator: ends a fault now, and drops what was still to come of it. */
void engine_undo(struct engine *engine, uint32_t fault);
/* Returns the one node whose last answer claims the lead, or NODE_NONE. */
uint16_t engine_leader_sole(const struct engine *engine);

#endif
