/* The open-loop plan of traffic: each request has its time, whatever happened to others. Pure. */
#ifndef BASCULE_CORE_PLAN_PACER_H
#define BASCULE_CORE_PLAN_PACER_H

#include "base/nanos.h"
#include "base/prng.h"
#include "scenario/scenario.h"

#include <stdint.h>

struct pacer {
    const struct traffic *traffic;
    struct prng mix;
    struct prng cancel;
    int64_t first;   /* number of the first request of the warm-up: negative or 0 */
    int64_t number;  /* of the next request */
    nanos due;       /* of the next request */
    int64_t end;     /* one past the last */
    bool rotates;    /* entries that name their node may ask a load balancer */
    size_t rotation; /* by so many places their order has moved */
};

void pacer_init(struct pacer *pacer, const struct scenario *scenario, uint64_t seed);
/* Due time of the next request, NANOS_NEVER when all are out. */
static inline nanos pacer_due(const struct pacer *pacer)
{
    return pacer->due;
}
/* Takes it: its id in the run (0 is the first of the warm-up) and its kind by weight. */
void pacer_take(struct pacer *pacer, uint32_t *ret_request, uint16_t *ret_mix);
/* Does the caller of the one that was taken last give up? To be asked once of each. */
bool pacer_gives_up(struct pacer *pacer);
/* Of that id. */
nanos pacer_due_of(const struct pacer *pacer, uint32_t request);
/* How many were taken. */
static inline uint32_t pacer_taken(const struct pacer *pacer)
{
    return (uint32_t)(pacer->number - pacer->first);
}

#endif
