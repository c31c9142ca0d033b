/* Do the events of a stream come in order? One that is overtaken is neither lost nor doubled, and
   the others fill its silence. Yet its caller has waited for it, and is then set back:

     numbers   1 2 3 ┤ fault ├ 6 7 8 9 4 5 10
                               ├──────┤          4 is so late

   Some feeds keep no order at any time, so the time before the first fault says what is usual.
   docs/metrics.md, "Streams". */
#include "core/measure/streams/streams.h"
#include "core/stats.h"

/* Beyond twice the usual lateness, so much is left to a busy machine. */
#define NOISE_NS (100 * NANOS_PER_MS)

/* The events of a caller that have a number, in the order in which they came. */
struct numbered_events {
    const struct event **events;
    int64_t *highest; /* the highest number up to each */
    int64_t *sorted;
    size_t count;
};

static struct numbered_events collect_numbered(const struct measure_state *m,
                                               const struct event_list *all)
{
    struct numbered_events list = {
        .events = ARENA_ARRAY(m->scratch, const struct event *, all->count + 1),
        .highest = ARENA_ARRAY(m->scratch, int64_t, all->count + 1),
        .sorted = ARENA_ARRAY(m->scratch, int64_t, all->count + 1)};
    int64_t highest = 0;

    for (size_t i = 0; i < all->count; i++) {
        const uint64_t number = all->events[i]->stream.number;
        if (number > 0 && number <= INT64_MAX && !all->events[i]->stream.is_heartbeat) {
            highest = (int64_t)number > highest ? (int64_t)number : highest;
            list.events[list.count] = all->events[i];
            list.highest[list.count] = highest;
            list.sorted[list.count++] = (int64_t)number;
        }
    }
    stats_sort(list.sorted, list.count);
    return list;
}

static void find_overtaken(struct measure_state *m, const struct caller *caller)
{
    const struct numbered_events list = collect_numbered(m, &caller->messages);
    struct stream_oddities *streams = &m->ret->streams;
    bool *has_come = ARENA_ARRAY(m->scratch, bool, list.count + 1); /* by the place in `sorted` */
    nanos allowed = m->scenario->traffic.streams[caller->entry].takes_any_order ? NANOS_NEVER : -1;

    for (size_t i = 0; i < list.count; i++) {
        const struct event *event = list.events[i];
        const int64_t number = (int64_t)event->stream.number;
        const size_t place = stats_below(list.sorted, list.count, number);
        const bool is_overtaken = !has_come[place] && number < list.highest[i];

        has_come[place] = true;
        if (!is_overtaken) {
            continue;
        }
        const nanos late = event->at - list.events[stats_below(list.highest, i, number)]->at;
        if (event->at < m->ret->first_fault) {
            allowed = nanos_max(allowed, 2 * late + NOISE_NS);
        }
        streams->out_of_order += late > allowed;
        /* Nobody has waited for what is older than the first event. */
        if (event->at >= 0 && number > list.highest[0]) {
            streams->overtaken_for = nanos_max(streams->overtaken_for, late);
        }
    }
}

void measure_stream_order_fill(struct measure_state *m)
{
    for (uint32_t i = 0; i < m->caller_count; i++) {
        find_overtaken(m, &m->callers[i]);
    }
}
