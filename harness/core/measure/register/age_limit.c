/* Is `staleness` the doing of a node, or only that of a short run? Its reads of one key tell:

     written          1 2 3 4 5 6 7 8 9
     a copy, 2 late   - - 1 2 3 4 5 6 7     it keeps up
     a cache          1 1 1 1 1 1 1 1 1     the longer callers stay, the staler
     an empty node            - - - 8 9     the older the data, the staler

   docs/metrics.md, "The register". */
#include "core/measure/parts.h"

enum { EMPTY_READS_MIN = 5 };

/* The reads at the node of the stalest one. */
struct copy {
    bool any_value;
    bool has_caught_up; /* a stale read was followed by another value of its key */
    nanos youngest;     /* the least age of a value that it gave */
    nanos last_read;
};

static bool is_read_there(const struct register_access *at, const struct register_order *order)
{
    return !at->is_write && at->node == order->read->node;
}

static struct copy look_at_copy(struct arena *scratch, const struct register_history *history,
                                const struct register_order *order)
{
    const struct register_access **writes =
        ARENA_ARRAY(scratch, const struct register_access *, history->values + 1);
    const struct register_access **stale =
        ARENA_ARRAY(scratch, const struct register_access *, history->keys + 1);
    struct copy copy = {.youngest = NANOS_NEVER};

    for (size_t i = 0; i < history->count; i++) {
        const struct register_access *at = &history->accesses[i];
        if (at->is_write) {
            writes[at->value] = at;
        }
        if (!is_read_there(at, order)) {
            continue;
        }
        if (at->value < history->values && writes[at->value] != nullptr) {
            copy.youngest = nanos_min(copy.youngest, at->start - writes[at->value]->end);
        }
        copy.any_value |= at->value != REGISTER_NOTHING;
        copy.has_caught_up |= stale[at->key] != nullptr && stale[at->key]->value != at->value;
        copy.last_read = at->end;
        stale[at->key] = order->is_stale[i] ? at : nullptr;
    }
    return copy;
}

/* A copy that only lags shows each value for as long as that was the latest, and not for a second
   more. Where nobody knows who answered, a few newer values may be those of other nodes. */
static bool stands_still(const struct register_history *history, const struct register_order *order)
{
    const struct register_access *read = order->read;
    nanos since = read->start;
    nanos was_latest_for = NANOS_NEVER;
    size_t moved_on = 0;

    for (size_t i = 0; i < history->count; i++) {
        const struct register_access *at = &history->accesses[i];
        if (at->is_write && at->value == read->value && order->newer != nullptr) {
            was_latest_for = order->newer->end - at->start;
        }
        if (!is_read_there(at, order) || at->key != read->key) {
            continue;
        }
        if (at->value == read->value) {
            since = nanos_min(since, at->start);
        } else {
            moved_on += at->start > read->start;
        }
    }
    return moved_on < (read->node == NODE_NONE ? QUIET_REQUESTS : 1U) &&
           read->start - since - QUIET_NS > was_latest_for;
}

/* Is the stalest read one of a row that found nothing? */
static bool was_empty(const struct register_history *history, const struct register_order *order)
{
    size_t row = 0;

    for (size_t i = 0; i < history->count; i++) {
        const struct register_access *at = &history->accesses[i];
        if (!is_read_there(at, order)) {
            continue;
        }
        if (at->value != REGISTER_NOTHING && at > order->read) {
            break;
        }
        row = at->value == REGISTER_NOTHING ? row + order->is_stale[i] : 0;
    }
    return order->read->value == REGISTER_NOTHING && row >= EMPTY_READS_MIN;
}

enum age_limit measure_register_age_limit(const struct measure_state *m,
                                          const struct register_history *history,
                                          const struct register_order *order)
{
    const struct copy copy = look_at_copy(m->scratch, history, order);
    /* All that a copy gives which only lags is about as old as its stalest read. */
    bool only_lags = copy.youngest >= order->staleness - QUIET_NS;

    if (!copy.any_value || (!only_lags && !copy.has_caught_up) ||
        (copy.last_read - order->read->end < QUIET_NS && stands_still(history, order))) {
        return AGE_LIMIT_STAY;
    }
    return !only_lags && was_empty(history, order) && order->newer->end < m->ret->first_fault
               ? AGE_LIMIT_DATA
               : AGE_LIMIT_NODE;
}
