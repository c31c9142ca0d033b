/* Is a stream left with nothing but heartbeats, or a greeting? They show a connection, and no
   source behind it.

     order ping order order ping ping order ┤ fault ├ ping ping ping ping ping ping

   docs/metrics.md, "Streams". */
#include "core/measure/streams/streams.h"

/* A feed that has been without an event for so many times its longest lull may have ended. */
enum { LULLS_MAX = 4 };

#define IN_TRANSIT_NS (50 * NANOS_PER_MS)

/* Too few events came before the fault to hold that the stream needs no heartbeats. But they were
   no greeting, which comes at once, and since then there have been only those. */
static bool has_run_dry(const struct measure_state *m, uint32_t index)
{
    const struct event_list *all = &m->callers[index].events;
    nanos interval = m->scenario->traffic.streams[m->callers[index].entry].interval;
    nanos first = NANOS_NEVER;
    nanos last = 0;

    for (size_t i = 0; i < all->count; i++) {
        if (!all->events[i]->stream.is_heartbeat) {
            last = all->events[i]->at;
            first = nanos_min(first, last);
        }
    }
    return first != NANOS_NEVER && last - first >= interval / 2 &&
           last < nanos_add(m->ret->first_fault, QUIET_NS) && m->ret->first_fault != NANOS_NEVER &&
           !measure_streams_is_too_long(m, index, m->ret->first_fault - last) &&
           measure_streams_is_too_long(m, index,
                                       all->events[all->count - 1]->at - last - 2 * (last - first));
}

static bool are_only_heartbeats(const struct event_list *messages)
{
    size_t count = 0;

    while (count < messages->count && messages->events[count]->stream.is_heartbeat) {
        count++;
    }
    return count > 0 && count == messages->count;
}

/* Returns the last fault that met a stream in that time, or nullptr. The event that begins it
   may have been on its way then, unless the stream was opened anew for it. */
static const struct fault_record *fault_within(const struct measure_state *m,
                                               const struct caller *caller, struct interval time)
{
    nanos opened = INT64_MIN;

    for (size_t i = 0; i < caller->opening_count && caller->openings[i].from <= time.from; i++) {
        opened = caller->openings[i].from;
    }
    for (size_t i = m->ret->fault_count; i-- > 0;) {
        const struct fault_record *record = &m->ret->faults[i];
        if (record->met_stream && record->applied > opened &&
            record->effective > time.from - IN_TRANSIT_NS && record->effective < time.to &&
            !scenario_fault_is_slight(m->scenario, &m->scenario->faults[record->fault])) {
            return record;
        }
    }
    return nullptr;
}

static bool is_head(const struct event_list *all, size_t i)
{
    return i == 0 || all->events[i - 1]->stream.opening != all->events[i]->stream.opening;
}

/* A greeting begins an opening, and is like none of the events that came amid one. */
static bool is_greeting(const struct event_list *all, size_t which)
{
    bool has_others = false;

    for (size_t i = 0; is_head(all, which) && i < which; i++) {
        if (!is_head(all, i) && !all->events[i]->stream.is_heartbeat) {
            if (measure_streams_is_like(all->events[i], all->events[which])) {
                return false;
            }
            has_others = true;
        }
    }
    return has_others;
}

/* Events that come by chance may pause for long. But only the next one shows that they have
   survived a fault. Returns the fault that none followed, or nullptr. */
static const struct fault_record *find_unsurvived(const struct measure_state *m, uint32_t index)
{
    const struct caller *caller = &m->callers[index];
    const struct traffic_stream *stream = &m->scenario->traffic.streams[caller->entry];
    const struct event_list *all = &caller->events;
    nanos last = NANOS_NEVER;
    nanos lull = 0;
    size_t end = all->count;

    while (end > 0 && (all->events[end - 1]->stream.is_heartbeat || is_greeting(all, end - 1))) {
        end--;
    }
    for (size_t i = 0; i < end; i++) {
        if (!all->events[i]->stream.is_heartbeat) {
            lull = last == NANOS_NEVER ? 0 : nanos_max(lull, all->events[i]->at - last);
            last = all->events[i]->at;
        }
    }
    /* What came all at once was a greeting. */
    if (stream->takes_any_kind || lull < stream->interval / 2 || last == NANOS_NEVER ||
        end == all->count) {
        return nullptr;
    }
    return fault_within(m, caller,
                        (struct interval){last, nanos_min(last + LULLS_MAX * lull,
                                                          m->ret->traffic_end - QUIET_NS)});
}

void measure_stream_heartbeats_fill(struct measure_state *m)
{
    struct stream_oddities *ret = &m->ret->streams;

    for (uint32_t i = 0; i < m->caller_count; i++) {
        ret->has_run_dry |= has_run_dry(m, i);
        ret->has_only_heartbeats |=
            !m->scenario->traffic.streams[m->callers[i].entry].takes_any_kind &&
            are_only_heartbeats(&m->callers[i].messages);
        ret->unsurvived = ret->unsurvived != nullptr ? ret->unsurvived : find_unsurvived(m, i);
    }
}
