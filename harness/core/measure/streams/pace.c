/* Does a stream keep its pace? Events that come ever later, or only as greetings, end each silence
   in time. docs/metrics.md, "Streams". */
#include "core/measure/parts.h"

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
static nanos owed_of(const struct measure_state *m, uint32_t index, size_t place, uint64_t highest,
                     nanos pace)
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
static void find_lag(struct measure_state *m, uint32_t index)
{
    const struct event_list *all = &m->callers[index].events;
    size_t before =
        measure_events_before(all, (struct moment){.at = measure_streams_usual_until(m, all)});
    nanos lag = 0;
    nanos batch_until = INT64_MIN;
    nanos resumed = NANOS_NEVER; /* after the last long silence */

    if (before < 2) {
        return;
    }
    nanos pace = usual_pace(m, index, before);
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
                lag = nanos_max(lag,
                                measure_lag_after(lag, owed_of(m, index, i, highest, pace), pace));
            }
            resumed = event->at;
            batch_until = event->at + nanos_min(silence, QUIET_NS) / 4;
        }
        m->ret->streams.lag = nanos_max(m->ret->streams.lag, lag);
        highest = is_reopened || event->stream.number > highest ? event->stream.number : highest;
    }
    m->ret->streams.lag_at_end = nanos_max(m->ret->streams.lag_at_end, lag);
}

/* A silence that is not too long is in no `switchover`, whose bound may yet be shorter. */
static void find_delays(struct measure_state *m, uint32_t index)
{
    const struct event_list *all = &m->callers[index].events;
    nanos usual = m->scenario->traffic.streams[m->callers[index].entry].interval;

    for (size_t i = 1; i < all->count; i++) {
        nanos from = all->events[i - 1]->at;
        nanos to = all->events[i]->at;
        if (to < m->ret->first_fault) {
            usual = nanos_max(usual, measure_streams_usual_gap(&m->callers[index], from, to));
            continue;
        }
        if (to - from <= usual || measure_streams_is_too_long(m, index, to - from)) {
            continue;
        }
        for (size_t k = 0; k < m->ret->disturbance_count; k++) {
            struct disturbance *disturbance = &m->ret->disturbances[k];
            if (from < disturbance->end) {
                disturbance->event_delay = nanos_max(
                    disturbance->event_delay, to - nanos_max(from + usual, disturbance->onset));
            }
        }
    }
}

/* A server may greet whoever opens a stream, and say nothing more. Each time that the client gives
   up and comes again, that ends a silence. */
static bool is_only_greeted(const struct measure_state *m, uint32_t index)
{
    const struct caller *caller = &m->callers[index];
    size_t opening = 0;
    size_t row = 0;

    for (size_t i = 1; row < REGULAR_EVENTS && i < caller->events.count; i++) {
        const struct event *last = caller->events.events[i - 1];
        nanos next = caller->events.events[i]->at;
        while (opening < caller->opening_count && caller->openings[opening].from <= last->at) {
            opening++;
        }
        bool was_reopened =
            opening < caller->opening_count && caller->openings[opening].from <= next;
        row = was_reopened && measure_streams_is_too_long(m, index, next - last->at) ? row + 1 : 0;
    }
    return row == REGULAR_EVENTS;
}

/* Or it hangs up after its greetings, and the client is back so soon that no silence is long. One
   burst to an opening may also be the custom, so an earlier one must have lasted. */
static bool is_greeted_and_dropped(const struct measure_state *m, uint32_t index)
{
    const struct caller *caller = &m->callers[index];
    nanos burst = m->scenario->traffic.streams[caller->entry].interval / 2;
    bool has_lasted = false;
    size_t row = 0;

    for (size_t i = 0, next = 0; row < REGULAR_EVENTS && i < caller->opening_count; i++) {
        nanos until = i + 1 < caller->opening_count ? caller->openings[i + 1].from : NANOS_NEVER;
        size_t first = next;
        bool has_number = false;
        for (; next < caller->events.count && caller->events.events[next]->at < until; next++) {
            has_number |= caller->events.events[next]->stream.number > 0;
        }
        if (next > first) {
            nanos began = caller->events.events[first]->at;
            bool lasts = caller->events.events[next - 1]->at - began >= burst;
            has_lasted |= lasts && began < m->ret->first_fault;
            row = has_lasted && !lasts && !has_number && began > m->ret->first_fault ? row + 1 : 0;
        }
    }
    return row == REGULAR_EVENTS;
}

/* The silences in the down phases of a flap add up, as the waits of requests do. */
static void add_up_phases(struct measure_state *m, uint32_t flap)
{
    nanos *sums = ARENA_ARRAY(m->scratch, nanos, m->caller_count);

    for (size_t i = 0; i < m->disturbed_count; i++) {
        const struct disturbed *silence = &m->disturbed[i];
        if (silence->record != RECORD_NONE || silence->disturbance == DISTURBANCE_NONE) {
            continue;
        }
        const struct disturbance *phase = &m->ret->disturbances[silence->disturbance];
        if (phase->fault_count > 0 &&
            (m->ret->faults[phase->faults[0]].fault == flap ||
             measure_series_of(m->scenario, m->ret, &m->ret->faults[phase->faults[0]]) == flap)) {
            sums[silence->caller] += silence->ended - silence->due;
            m->ret->streams.flapped = nanos_max(m->ret->streams.flapped, sums[silence->caller]);
        }
    }
}

void measure_stream_pace_fill(struct measure_state *m)
{
    for (uint32_t i = 0; m->silence_count > 0 && i < m->scenario->fault_count; i++) {
        if (m->scenario->faults[i].kind == FAULT_FLAP || !m->scenario->faults[i].by_chance) {
            add_up_phases(m, i);
        }
    }
    for (uint32_t i = 0; i < m->caller_count; i++) {
        find_lag(m, i);
        find_delays(m, i);
        m->ret->streams.is_only_greeted |= is_only_greeted(m, i) || is_greeted_and_dropped(m, i);
    }
}
