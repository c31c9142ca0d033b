/* The two ways in which growing_queue.c sees that a queue grows. */
#ifndef BASCULE_CORE_VERDICT_PROOF_QUEUE_H
#define BASCULE_CORE_VERDICT_PROOF_QUEUE_H

#include "core/verdict/parts.h"

enum { QUEUE_STEPS = 4, QUEUE_ALL_ENTRIES = UINT16_MAX };

/* The flattest steps that count. */
#define QUEUE_STEP            NANOS_PER_S
#define QUEUE_STEP_GROWTH_MIN (10 * NANOS_PER_MS)

/* Whose answers are looked at. */
struct answer_source {
    uint16_t node; /* NODE_NONE: nobody knows who served */
    size_t mix;
    nanos until; /* Only requests that were due before count. */
};

static inline bool verdict_went_through(const struct request_record *record,
                                        struct answer_source queue)
{
    return record->success && (record->node == queue.node || record->place == queue.node) &&
           (queue.mix == QUEUE_ALL_ENTRIES || record->mix == queue.mix);
}

/* These return the growth a second, or 0. `samples` has room for the requests of the last steps. */
nanos verdict_growth_by_steps(const struct measurement *measurement, struct answer_source queue,
                              int64_t *samples);
nanos verdict_growth_by_trend(const struct measurement *measurement, struct answer_source queue,
                              nanos since_first, nanos since_last);

#endif
