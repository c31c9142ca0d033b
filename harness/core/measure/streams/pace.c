/* Does a stream keep its pace? Events that come a little late, only as greetings, or between the
   phases of a flap end each silence in time. docs/metrics.md, "Streams". */
#include "core/measure/streams/streams.h"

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
        measure_stream_lag_find(m, i);
        measure_stream_slow_kinds_find(m, i);
        find_delays(m, i);
        m->ret->streams.is_only_greeted |= is_only_greeted(m, i) || is_greeted_and_dropped(m, i);
    }
}
