/* How did callers fare at one node, whether the client's attempts tell it or the arrivals? */
#ifndef BASCULE_CORE_MEASURE_CALLS_H
#define BASCULE_CORE_MEASURE_CALLS_H

#include "core/measure/parts.h"

/* A caller's request at a node. */
struct call_at_node {
    struct interval time;
    uint32_t record;
    bool was_served;
    bool has_failed; /* Neither holds if somebody gave it up. */
};

/* Returns how many there were since then, in no order. Of a client that nobody looks into, a
   request was served by the node that it came to last. */
size_t measure_calls_at(const struct measure_state *m, uint16_t node, nanos since,
                        struct call_at_node **ret);

/* An attempt that the client or its caller gave up says nothing about the node. */
bool measure_call_has_failed(const struct measure_state *m, uint32_t record, enum outcome outcome,
                             uint16_t status);

#endif
