/* When the faults of a scenario may hold a node at the latest. Random faults keep away from
   nodes that are held. */
#ifndef BASCULE_SCENARIO_FAULT_SPANS_H
#define BASCULE_SCENARIO_FAULT_SPANS_H

#include "base/arena.h"
#include "base/nanos.h"
#include "scenario/scenario.h"

#include <stddef.h>

/* Of one node. A fault whose target is chosen during the run may hold any of them. */
struct fault_spans {
    const struct fault_span {
        nanos from;
        nanos until; /* the time until the node answers again included; NANOS_NEVER: to the end */
    } *spans;        /* in rising order, apart from each other */
    size_t count;
};

/* One a node. */
struct fault_spans *fault_spans_find(struct arena *arena, const struct scenario *scenario);

/* How long a node may take to answer again after a fault of that kind is undone. */
nanos fault_spans_recovery(const struct scenario *scenario, uint16_t node, enum fault_kind kind);

/* Is the node held from the beginning to the end of that time? */
bool fault_spans_cover(const struct fault_spans *held, nanos from, nanos until);

#endif
