/* Does one type of event fall behind, while others keep each silence short? docs/metrics.md,
   "Streams".

     status   s s s s s s ┤ fault ├ s s s s s s s s s
     orders   1 2 3 4 5 6 ┤ fault ├ 7     8     9
 */
#include "core/measure/streams/kinds.h"

#include "core/measure/streams/streams.h"

static bool is_of_type(const struct event *example, const struct event *event)
{
    return event->stream.family == example->stream.family &&
           (event->stream.number == 0) == (example->stream.number == 0);
}

/* Returns the longest time between two of them before the fault, or 0 unless they came regularly
   up to it, and among others. */
static nanos find_pace(const struct event_list *all, size_t past, const struct event *example)
{
    nanos last = example->at;
    nanos longest = 0;
    size_t count = 0;

    for (size_t i = 0; i < past; i++) {
        if (is_of_type(example, all->events[i])) {
            longest = nanos_max(longest, all->events[i]->at - last);
            last = all->events[i]->at;
            count++;
        }
    }
    const bool is_regular = count >= QUIET_REQUESTS && count < past &&
                            longest <= 3 * (last - example->at) / (nanos)(count - 1) &&
                            all->events[past - 1]->at - last <= longest;

    return is_regular ? longest : 0;
}

/* One late event is an outage or a lull, so only those count that follow another, on one
   connection. */
static void add_lag(struct measure_state *m, const struct event_list *all, size_t past,
                    const struct event *example)
{
    const nanos pace = find_pace(all, past, example);
    const struct event *last = nullptr;
    bool was_late = false;
    nanos lag = 0;

    for (size_t i = past; pace > 0 && i < all->count; i++) {
        const struct event *event = all->events[i];
        if (!is_of_type(example, event)) {
            continue;
        }
        if (last != nullptr && last->stream.opening == event->stream.opening) {
            const nanos silence = event->at - last->at;
            const bool is_late = silence > pace + pace / 4;
            lag = is_late && !was_late ? lag : measure_lag_after(lag, silence, pace);
            was_late = is_late;
        } else {
            was_late = false;
        }
        m->ret->streams.lag.most = nanos_max(m->ret->streams.lag.most, lag);
        last = event;
    }
    m->ret->streams.lag.at_end = nanos_max(m->ret->streams.lag.at_end, lag);
}

void measure_stream_slow_kinds_find(struct measure_state *m, uint32_t index)
{
    const struct event_list *all = &m->callers[index].events;
    const size_t past =
        measure_events_before(all, (struct moment){.at = measure_streams_usual_until(m, all)});
    const struct event *types[KINDS_MAX];
    size_t count = 0;

    if (m->scenario->traffic.streams[m->callers[index].entry].takes_any_kind) {
        return;
    }
    for (size_t i = 0; i < past && count < KINDS_MAX; i++) {
        size_t k = 0;
        while (k < count && !is_of_type(types[k], all->events[i])) {
            k++;
        }
        if (k == count && !all->events[i]->stream.is_heartbeat) {
            types[count++] = all->events[i];
            add_lag(m, all, past, all->events[i]);
        }
    }
}
