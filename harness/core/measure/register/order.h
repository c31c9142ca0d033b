/* Could one server that never failed have given these answers? For registers whose written values
   all differ. Pure. */
#ifndef BASCULE_CORE_MEASURE_REGISTER_ORDER_H
#define BASCULE_CORE_MEASURE_REGISTER_ORDER_H

#include "base/arena.h"
#include "base/nanos.h"
#include "scenario/register.h"

/* A write, or a read that was answered. */
struct register_access {
    nanos start;
    nanos end;
    uint32_t key;
    uint32_t value; /* a read may have any, also REGISTER_NOTHING */
    uint32_t request;
    uint16_t node;
    bool is_write;
    bool is_open; /* a write without a 2xx: it takes effect at any time from its start, or never */
};

struct register_history {
    const struct register_access *accesses; /* sorted by their ends */
    size_t count;
    size_t keys;   /* all keys are below this ... */
    size_t values; /* ... and all written values below this */
};

struct register_order {
    uint64_t stale_reads; /* 0: it is linearizable */
    bool *is_stale;       /* for each access */
    nanos *ages;          /* for how long its value had been overwritten when it began, or 0 */
    /* The history would be linearizable if each read had begun so much earlier. NANOS_NEVER: a
       value was read that nobody had written there. */
    nanos staleness;
    const struct register_access *read;  /* the stalest one; nullptr: none is stale */
    const struct register_access *newer; /* by its end another value was known to have come */
};

struct register_order register_order_judge(struct arena *scratch,
                                           const struct register_history *history);

#endif
