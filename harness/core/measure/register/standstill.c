/* Had a copy stopped following when callers last read it? The newest write that it has shown, under
   whichever key, tells how far it got. One that only lags is never further behind than it was then.

     written          1 2 3 4 5 6 7 8 9
     a copy, 2 late   - - 1 2 3 4 5 6 7
     one that stops   1 2 3 4 4 4 4 4 4

   docs/metrics.md, "The register". */
#include "core/measure/parts.h"

struct copy_progress {
    nanos newest;   /* when the newest write began that the node has shown; INT64_MIN: none */
    nanos lag;      /* the least age at which it showed one of the second up to that */
    nanos usual;    /* the stalest read that it got over, before all faults or since they settled */
    nanos behind;   /* the stalest read that it did not get over */
    bool kept_pace; /* it got the writes of that second one by one, and not as a snapshot */
    bool is_since_fault; /* it has shown nothing that was written since a fault last came or went */
};

/* Returns when each value began to be written, or INT64_MIN. */
static const nanos *find_writes(struct arena *scratch, const struct register_history *history)
{
    nanos *written = ARENA_ARRAY(scratch, nanos, history->values + 1);

    for (size_t i = 0; i < history->values; i++) {
        written[i] = INT64_MIN;
    }
    for (size_t i = 0; i < history->count; i++) {
        if (history->accesses[i].is_write) {
            written[history->accesses[i].value] = history->accesses[i].start;
        }
    }
    return written;
}

static struct copy_progress follow_node(const struct measure_state *m,
                                        const struct register_history *history,
                                        const struct register_order *order, const nanos *written,
                                        uint16_t node)
{
    struct copy_progress progress = {.newest = INT64_MIN, .lag = NANOS_NEVER};

    for (size_t i = 0; i < history->count; i++) {
        const struct register_access *at = &history->accesses[i];
        if (!at->is_write && m->servers[at->request] == node && at->value < history->values) {
            progress.newest = nanos_max(progress.newest, written[at->value]);
        }
    }
    for (size_t i = 0; progress.newest != INT64_MIN && i < history->count; i++) {
        const struct register_access *at = &history->accesses[i];
        if (at->is_write || m->servers[at->request] != node) {
            continue;
        }
        if (at->value < history->values && written[at->value] > progress.newest - QUIET_NS) {
            progress.lag = nanos_min(progress.lag, at->end - written[at->value]);
            progress.kept_pace |= at->end < progress.newest;
        }
        if (order->ages[i] > 0 && at->start - order->ages[i] > progress.newest) {
            progress.behind = nanos_max(progress.behind, order->ages[i]);
            progress.is_since_fault |=
                at->start > m->ret->settled && progress.newest < m->ret->settled - QUIET_NS;
        } else if (at->end < m->ret->first_fault || at->start > m->ret->settled) {
            progress.usual = nanos_max(progress.usual, order->ages[i]);
        }
    }
    return progress;
}

nanos measure_register_standstill(const struct measure_state *m,
                                  const struct register_history *history,
                                  const struct register_order *order)
{
    const nanos *written = find_writes(m->scratch, history);
    nanos worst = 0;

    for (uint16_t i = 0; i <= m->scenario->node_count; i++) {
        struct copy_progress progress =
            follow_node(m, history, order, written, i < m->scenario->node_count ? i : NODE_NONE);
        /* A copy may be made at long intervals, but one has to follow the last fault. */
        bool may_be_periodic = !progress.kept_pace && !progress.is_since_fault;
        nanos usual = nanos_max(progress.lag, may_be_periodic ? progress.usual : 0);
        if (progress.behind - QUIET_NS > usual) {
            worst = nanos_max(worst, progress.behind);
        }
    }
    return worst;
}
