/* Has a kind of message stopped for good, while others go on? docs/metrics.md, "Streams". */
#include "core/measure/streams/kinds.h"

#include "core/measure/streams/streams.h"

enum { TYPES_MAX = 256 };

/* Returns the usual kinds that the event is of, a bit for each. A heartbeat is of none. */
static uint32_t kinds_of(const struct usual_kinds *usual, const struct event *event)
{
    uint32_t kinds = 0;

    for (size_t k = 0; k < usual->count && !event->stream.is_heartbeat; k++) {
        kinds |= (uint32_t)kinds_is_of(usual, k, event) << k;
    }
    return kinds;
}

/* A snapshot comes only at the head of an opening, before any other usual kind. */
static bool is_snapshot(const struct usual_kinds *usual, uint32_t kinds,
                        const struct event_list *all)
{
    const struct event *other = nullptr;

    for (size_t i = 0; i < all->count; i++) {
        const struct event *event = all->events[i];
        if ((kinds_of(usual, event) & kinds) == 0) {
            other = usual->likeness == BY_FAMILY || kinds_is_usual(usual, event) ? event : other;
        } else if (other != nullptr && other->stream.opening == event->stream.opening) {
            return false;
        }
    }
    return other != nullptr;
}

/* Had events of these kinds come often, and did they stop for good with a fault? */
static bool have_stopped(const struct measure_state *m, uint32_t index,
                         const struct usual_kinds *usual, size_t past, uint32_t kinds)
{
    const struct event_list *all = &m->callers[index].events;
    size_t before = 0;
    size_t last = 0;
    nanos lull = 0;

    for (size_t i = 0; i < all->count; i++) {
        if ((kinds_of(usual, all->events[i]) & kinds) != 0) {
            nanos gap = measure_streams_usual_gap(&m->callers[index], all->events[last]->at,
                                                  all->events[i]->at);
            bool follows = i < past && before++ > 0;
            lull = nanos_max(lull, follows ? gap : 0);
            last = i;
        }
    }
    nanos at = all->events[last]->at;
    return before >= QUIET_REQUESTS && last + REGULAR_EVENTS < all->count &&
           !(last >= past && is_snapshot(usual, kinds, all)) &&
           at + 3 * lull >= m->ret->usual_until - QUIET_NS &&
           measure_streams_is_too_long(m, index, all->events[all->count - 1]->at - at - 3 * lull) &&
           measure_streams_comes_of_a_fault(m, &m->callers[index], at);
}

/* What goes on may be only signs of life, which had come between the events before, too. Each kind
   is asked for by itself. So are all together that are missing late in the run, if they had been
   most of the feed. */
bool kinds_has_lost_one(const struct measure_state *m, uint32_t index,
                        const struct usual_kinds *usual, size_t past)
{
    const struct event_list *all = &m->callers[index].events;
    uint32_t missing = UINT32_MAX;
    size_t before = 0;

    for (size_t k = 0; k < usual->count; k++) {
        if (have_stopped(m, index, usual, past, UINT32_C(1) << k)) {
            return true;
        }
    }
    for (size_t i = past + (all->count - past) / 2; i < all->count; i++) {
        missing &= ~kinds_of(usual, all->events[i]);
    }
    for (size_t i = 0; i < past; i++) {
        before += (kinds_of(usual, all->events[i]) & missing) != 0;
    }
    return 2 * before > past && have_stopped(m, index, usual, past, missing);
}

/* Where the types are more than can be learnt together, each is asked for by its name alone. */
bool kinds_has_lost_one_of_many(const struct measure_state *m, uint32_t index, size_t past)
{
    const struct event_list *all = &m->callers[index].events;
    const struct event *types[TYPES_MAX];
    size_t count = 0;

    for (size_t i = 0; i < past && count < TYPES_MAX; i++) {
        size_t k = 0;
        while (k < count && types[k]->stream.family != all->events[i]->stream.family) {
            k++;
        }
        types[k] = all->events[i];
        count += k == count;
    }
    for (size_t k = 0; count > KINDS_MAX && k < count; k++) {
        const struct usual_kinds one = {.examples = {types[k]}, .count = 1, .likeness = BY_FAMILY};
        if (have_stopped(m, index, &one, past, 1)) {
            return true;
        }
    }
    return false;
}
