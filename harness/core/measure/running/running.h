/* The figures of a run while it goes on, from a journal of bounded size. They are those that
   measure() would give for the whole journal. Pure.

     running   the figures, and how much of the journal they still need
     window    the events that are left: how they are thinned, and made to look like a whole run */
#ifndef BASCULE_CORE_MEASURE_RUNNING_RUNNING_H
#define BASCULE_CORE_MEASURE_RUNNING_RUNNING_H

#include "core/measure/measure.h"

/* From this size on the journal is thinned even if a request has not ended. That one has failed. */
#define RUNNING_EVENTS_MAX 300000

/* The requests of the latest minute are counted by their due time, too. */
#define RUNNING_BUCKET  (500 * NANOS_PER_MS)
#define RUNNING_BUCKETS 120

struct running_counts {
    int64_t requests;
    int64_t failed;
    int64_t slow; /* with those that are still waiting */
    int64_t unavoidable;
    int64_t answered_4xx;
    nanos worst_latency;
    nanos unserved_until; /* when the last one ended that was disturbed, or answered with 4xx */
};

struct running_disturbance {
    /* Of its figures only switchover and first_success hold; the others are in `counts`. */
    struct disturbance measured;
    struct running_counts counts;
    uint32_t *faults; /* measured.faults, as indexes into scenario.faults */
    bool met_callers;
    bool is_over;

    struct running_counts dropped; /* the part of `counts` that the journal holds no more */
    nanos dropped_until;           /* when the last disturbed one of those ended */
    uint32_t *records;             /* the memory of measured.faults */
    size_t fault_capacity;
};

struct running_bucket {
    int64_t number; /* due time / RUNNING_BUCKET */
    struct running_counts counts;
};

/* Begins as zero but for the first three. */
struct running_figures {
    struct arena *arena;
    const struct scenario *scenario;
    struct journal *journal;

    struct running_disturbance *disturbances; /* by onset */
    size_t disturbance_count;
    struct running_counts counts;
    struct running_bucket buckets[RUNNING_BUCKETS]; /* by number, round and round */
    nanos silent_until;                             /* when a stream was last silent for too long */

    nanos dropped_until; /* the journal holds no request that was due before */
    size_t past_count;   /* so many disturbances began before that */
    size_t disturbance_capacity;
    struct running_counts dropped;
    bool dropped_success; /* there was one among those */
};

/* Brings the figures up to that time, and drops the events that they need no more. */
void running_update(struct running_figures *running, nanos now);

#endif
