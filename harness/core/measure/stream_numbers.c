/* Were events of a stream lost, or told twice? Their numbers tell, for as long as they have some
   and each stands for one event:

     numbers   1 2 3 4 ┤ fault ├ 7 8 9        2 lost
               1 2 3 4 ┤ fault ├ 3 4 5        2 duplicated, unless the client drops them
               1 2 3 4 ┤ fault ├ - - -        nobody can tell

   docs/metrics.md, "Streams". */
#include "core/measure/parts.h"
#include "core/stats.h"

struct stream_tally {
    int64_t lost;
    int64_t duplicated;
    bool any;
};

/* The longest time without a number while all was as usual: signs of life may have filled it. */
static nanos usual_lull(const struct measure_state *m, const struct event_list *all)
{
    nanos since = all->events[0]->at;
    nanos until = measure_streams_usual_until(m, all);
    nanos lull = 0;

    for (size_t i = 0; i < all->count && all->events[i]->at < until; i++) {
        lull = nanos_max(lull, all->events[i]->at - since);
        since = all->events[i]->stream.number > 0 ? all->events[i]->at : since;
    }
    return lull;
}

/* Finds for how long events went on without numbers, and whether they did to the end. On one node
   three times the usual lull is allowed. */
static void find_unnumbered(struct measure_state *m, uint32_t index)
{
    const struct event_list *all = &m->callers[index].events;
    const struct event *numbered = NULL; /* the last one that is */
    nanos allowed = 3 * usual_lull(m, all);

    for (size_t i = 0; i < all->count; i++) {
        const struct event *event = all->events[i];
        numbered = event->stream.number > 0 ? event : numbered;
        if (numbered == NULL) {
            continue;
        }
        if (event->at - numbered->at > allowed) {
            m->ret->stream_unnumbered =
                nanos_max(m->ret->stream_unnumbered, event->at - numbered->at);
        }
        nanos since = numbered->at + (event->node == numbered->node ? allowed : 0);
        m->ret->stream_is_blind |=
            i + 1 == all->count && measure_streams_is_too_long(m, index, event->at - since);
    }
}

/* Did a server take its time over numbers that the client knew? What is said again comes at once.
   These may have been new events of one that counts for itself, and the client threw them away. */
static bool were_numbers_reused(const struct measure_state *m)
{
    const struct event_list *all = &m->events[EVENT_STREAM_EVENT];
    const struct event **first_dropped =
        ARENA_ARRAY(m->scratch, const struct event *, m->caller_count + 1);

    for (size_t i = 0; i < all->count; i++) {
        const struct event *event = all->events[i];
        uint32_t caller = event->stream.stream;
        if (caller >= m->caller_count) {
            continue;
        }
        if (!event->stream.dropped || first_dropped[caller] == NULL ||
            first_dropped[caller]->stream.opening != event->stream.opening) {
            first_dropped[caller] = event->stream.dropped ? event : NULL;
        } else if (measure_streams_is_too_long(m, caller, event->at - first_dropped[caller]->at)) {
            return true;
        }
    }
    return false;
}

static void tally_numbers(struct measure_state *m, uint32_t index, struct stream_tally *tally)
{
    const struct caller *caller = &m->callers[index];
    int64_t *numbers = ARENA_ARRAY(m->scratch, int64_t, caller->events.count + 1);
    size_t count = 0;
    int64_t distinct = 1;

    for (size_t i = 0; i < caller->events.count; i++) {
        uint64_t number = caller->events.events[i]->stream.number;
        if (number > 0 && number <= INT64_MAX) {
            numbers[count++] = (int64_t)number;
        }
    }
    if (count == 0) {
        if (caller->events.count > 0) {
            m->ret->numberless_stream = &m->scenario->traffic.streams[caller->entry];
        }
        return;
    }
    find_unnumbered(m, index);
    stats_sort(numbers, count);
    for (size_t i = 1; i < count; i++) {
        distinct += numbers[i] != numbers[i - 1];
    }
    tally->any = true;
    tally->lost += numbers[count - 1] - numbers[0] + 1 - distinct;
    tally->duplicated += (int64_t)count - distinct;
}

void measure_stream_numbers_fill(struct measure_state *m)
{
    struct stream_tally tally = {.any = false};

    for (uint32_t i = 0; i < m->caller_count; i++) {
        tally_numbers(m, i, &tally);
    }
    if (tally.any && (tally.lost > 0 || (!m->ret->stream_is_blind && !were_numbers_reused(m)))) {
        m->ret->metrics[METRIC_STREAM_LOST] = figure_of(tally.lost);
    }
    if (tally.any && (!m->ret->stream_is_blind || tally.duplicated > 0)) {
        m->ret->metrics[METRIC_STREAM_DUPLICATED] = figure_of(tally.duplicated);
    }
}
