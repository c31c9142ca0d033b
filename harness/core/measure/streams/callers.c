/* What does the journal tell of each stream: when was it open, and which of its messages are
   events? docs/metrics.md, "Streams". */
#include "core/measure/streams/streams.h"
#include "core/stats.h"
#include "scenario/rate.h"

/* Events that were kept from the caller do not count. */
static size_t caller_of(const struct measure_state *m, const struct event *event)
{
    (void)m;
    return event->stream.dropped ? SIZE_MAX : event->stream.stream;
}

/* A caller has one opening at a time: the first end is that of its first opening, and so on. */
static void read_openings(struct measure_state *m)
{
    const struct event_list *begins =
        measure_group_events(m, m->events[EVENT_STREAM_OPEN], m->caller_count, caller_of);
    const struct event_list *ends =
        measure_group_events(m, m->events[EVENT_STREAM_END], m->caller_count, caller_of);

    for (uint32_t i = 0; i < m->caller_count; i++) {
        struct caller *caller = &m->callers[i];
        caller->openings = ARENA_ARRAY(m->scratch, struct opening, begins[i].count + 1);
        caller->opening_count = begins[i].count;
        for (size_t k = 0; k < begins[i].count; k++) {
            const struct event *event = begins[i].events[k];
            caller->openings[k] = (struct opening){
                .from = event->at,
                .to = k < ends[i].count ? ends[i].events[k]->at : NANOS_NEVER,
                .node = event->node,
            };
        }
    }
}

nanos measure_streams_usual_until(const struct measure_state *m, const struct event_list *events)
{
    nanos until = nanos_min(m->ret->usual_until, rate_next_rise(&m->scenario->traffic, 0));
    size_t count = 0;

    for (size_t i = 0; i < events->count && events->events[i]->at < until; i++) {
        count += !events->events[i]->stream.is_heartbeat;
    }
    return count >= REGULAR_EVENTS ? until : m->ret->first_fault;
}

/* Where a later fault is taken for the first, the past has faults of its own. */
static bool has_fault_come_or_gone(const struct measure_state *m, nanos from, nanos to)
{
    for (size_t i = 0; i < m->ret->fault_count; i++) {
        const struct fault_record *fault = &m->ret->faults[i];
        if ((fault->applied >= from && fault->applied < to) ||
            (fault->cleared >= from && fault->cleared < to)) {
            return true;
        }
    }
    return false;
}

/* Had the other events come in time while all was as usual, and often enough to tell? */
static bool needs_no_heartbeats(const struct measure_state *m, uint32_t caller)
{
    const struct event_list *all = &m->callers[caller].events;
    nanos until = measure_streams_usual_until(m, all);
    nanos last = NANOS_NEVER;
    size_t count = 0;

    for (size_t i = 0; i < all->count; i++) {
        const struct event *event = all->events[i];
        if (event->at >= until || event->stream.is_heartbeat) {
            continue;
        }
        bool is_late =
            count > 0 &&
            measure_streams_is_too_long(
                m, caller, measure_streams_usual_gap(&m->callers[caller], last, event->at));
        if (is_late && !has_fault_come_or_gone(m, last, event->at)) {
            return false;
        }
        count += !is_late;
        last = event->at;
    }
    return count >= REGULAR_EVENTS && until != NANOS_NEVER &&
           !measure_streams_is_too_long(
               m, caller, measure_streams_usual_gap(&m->callers[caller], last, until));
}

/* A standby that has lost its source goes on sending heartbeats. They count as events only where
   the stream had needed them all along. */
static void drop_heartbeats(const struct measure_state *m, uint32_t index)
{
    struct caller *caller = &m->callers[index];
    const struct event_list *all = &caller->messages;

    if (!needs_no_heartbeats(m, index)) {
        return;
    }
    caller->events = (struct event_list){
        .events = ARENA_ARRAY(m->scratch, const struct event *, all->count + 1)};
    for (size_t i = 0; i < all->count; i++) {
        if (!all->events[i]->stream.is_heartbeat) {
            caller->events.events[caller->events.count++] = all->events[i];
        }
    }
}

void measure_streams_read(struct measure_state *m)
{
    const struct traffic *traffic = &m->scenario->traffic;
    struct event_list all = m->events[EVENT_STREAM_EVENT];
    uint32_t caller = 0;

    m->caller_count = scenario_stream_callers(traffic);
    m->callers = ARENA_ARRAY(m->scratch, struct caller, m->caller_count + 1);
    m->event_times = ARENA_ARRAY(m->scratch, int64_t, all.count + 1);
    const struct event_list *events = measure_group_events(m, all, m->caller_count, caller_of);
    for (uint16_t entry = 0; entry < traffic->stream_count; entry++) {
        for (uint32_t i = 0; i < traffic->streams[entry].count; i++, caller++) {
            m->callers[caller].entry = entry;
            m->callers[caller].messages = m->callers[caller].events = events[caller];
            m->callers[caller].hiccup = measure_streams_find_hiccup(m, &m->callers[caller]);
            drop_heartbeats(m, caller);
        }
    }
    for (size_t i = 0; i < all.count; i++) {
        nanos at = all.events[i]->at;
        if (caller_of(m, all.events[i]) < m->caller_count) {
            /* Heartbeats that no event follows prove no recovery. */
            const struct event_list *own = &m->callers[caller_of(m, all.events[i])].events;
            if (at <= own->events[own->count - 1]->at) {
                m->event_times[m->event_time_count++] = at;
            }
            m->ret->stream_events += at >= 0;
            m->ret->baseline_events += at < m->ret->first_fault;
        }
    }
    read_openings(m);
}

size_t measure_streams_events(const struct measure_state *m, nanos from, nanos to)
{
    return stats_below(m->event_times, m->event_time_count, to) -
           stats_below(m->event_times, m->event_time_count, from);
}
