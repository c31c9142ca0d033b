/* Does a stream fall behind? Events that come ever later end each silence in time.
   docs/metrics.md, "Streams". */
#include "core/measure/streams/streams.h"

/* Servers of the user's need not heed the interval. One that has always been quicker is held to its
   longest silence, unless its past is to say nothing. */
static nanos usual_pace(const struct measure_state *m, uint32_t index, size_t before)
{
    const struct event_list *all = &m->callers[index].events;
    const struct traffic_stream *stream = &m->scenario->traffic.streams[m->callers[index].entry];
    nanos last = all->events[before - 1]->at;
    nanos longest = measure_streams_usual_until(m, all) - last;

    for (size_t i = 1; i < before; i++) {
        longest = nanos_max(longest, all->events[i]->at - all->events[i - 1]->at);
    }
    bool is_known = before >= QUIET_REQUESTS && !stream->takes_any_kind;
    return nanos_max(is_known ? nanos_min(stream->interval, longest) : stream->interval,
                     (last - all->events[0]->at) / (nanos)(before - 1));
}

static bool has_fault_come_or_gone(const struct measurement *ret, nanos from, nanos to)
{
    for (size_t i = 0; i < ret->fault_count; i++) {
        const struct fault_record *fault = &ret->faults[i];
        if (fault->was_active && ((from < fault->applied && fault->applied <= to) ||
                                  (from < fault->cleared && fault->cleared <= to))) {
            return true;
        }
    }
    return false;
}

/* How many numbers above `highest` does the event at that place leave out? Those that come before
   the next long silence were only overtaken. */
static uint64_t count_skipped(const struct measure_state *m, uint32_t index, size_t place,
                              uint64_t highest)
{
    const struct event_list *all = &m->callers[index].events;
    const uint64_t number = all->events[place]->stream.number;
    uint64_t skipped = number > highest ? number - highest - 1 : 0;

    for (size_t i = place + 1;
         skipped > 0 && i < all->count &&
         !measure_streams_is_too_long(m, index, all->events[i]->at - all->events[i - 1]->at);
         i++) {
        skipped -=
            all->events[i]->stream.number > highest && all->events[i]->stream.number < number;
    }
    return skipped;
}

/* Returns the part of a long silence for which no numbers were skipped. A new connection without
   numbers may have skipped all of it, and a stub makes its events for each connection. */
static nanos unexplained_silence(const struct measure_state *m, uint32_t index, size_t place,
                                 uint64_t highest, nanos pace)
{
    const struct event *event = m->callers[index].events.events[place];
    const struct event *last = m->callers[index].events.events[place - 1];
    const nanos silence = event->at - last->at;
    const uint64_t skipped = count_skipped(m, index, place, highest);

    if (event->stream.opening != last->stream.opening &&
        (event->stream.number == 0 || measure_arrivals_testify(m))) {
        return 0;
    }
    return skipped < (uint64_t)(silence / nanos_max(pace, 1)) ? silence - (nanos)skipped * pace : 0;
}

/* A stream may keep each bound on silence, and yet fall behind. One long silence is an outage,
   after which a stream may begin anew. Those that follow it are a lag if they have no fault of
   their own, or come in a row on one connection. A batch of events does not end a row. */
void measure_stream_lag_find(struct measure_state *m, uint32_t index)
{
    const struct event_list *all = &m->callers[index].events;
    size_t before =
        measure_events_before(all, (struct moment){.at = measure_streams_usual_until(m, all)});
    nanos lag = 0;
    nanos batch_until = INT64_MIN;
    nanos resumed = NANOS_NEVER; /* after the last long silence */

    if (all->count == 0) {
        return;
    }
    nanos pace = before < 2 ? m->scenario->traffic.streams[m->callers[index].entry].interval
                            : usual_pace(m, index, before);
    before += before == 0; /* The first event has no silence before it. */
    uint64_t highest = all->events[before - 1]->stream.number; /* on this connection */
    for (size_t i = before; i < all->count; i++) {
        const struct event *event = all->events[i];
        const struct event *last = all->events[i - 1];
        const nanos silence = event->at - last->at;
        const bool is_reopened = event->stream.opening != last->stream.opening;

        if (!measure_streams_is_too_long(m, index, silence)) {
            lag = measure_lag_after(lag, silence, pace);
        } else {
            if ((last->at <= batch_until && !is_reopened) ||
                (resumed != NANOS_NEVER && !has_fault_come_or_gone(m->ret, resumed, event->at))) {
                lag = nanos_max(
                    lag,
                    measure_lag_after(lag, unexplained_silence(m, index, i, highest, pace), pace));
            }
            resumed = event->at;
            batch_until = event->at + nanos_min(silence, QUIET_NS) / 4;
        }
        m->ret->streams.lag.most = nanos_max(m->ret->streams.lag.most, lag);
        highest = is_reopened || event->stream.number > highest ? event->stream.number : highest;
    }
    m->ret->streams.lag.at_end = nanos_max(m->ret->streams.lag.at_end, lag);
}
