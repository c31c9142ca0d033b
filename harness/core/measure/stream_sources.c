/* Can the events that a client program told have come from a node? A stub logs each stream that is
   opened, and can feed it until it ends or is frozen for good. One opening explains all events,
   since a client may share a stream between its callers.

     primary    opened ──────────┤ killed
     backup-1   no stream was opened
     events     e  e  e  e  e  e  e  e  e  e  e  e  e  e
                                 ├─ 1 s ─┤ without a source */
#include "core/measure/parts.h"

/* So long a client may take to pass on what it has got. */
static const nanos handed_on_within_ns = NANOS_PER_S;

static bool ends_streams(const struct measure_state *m, const struct fault_record *record)
{
    enum fault_kind kind = scenario_fault_acts_as(&m->scenario->faults[record->fault]);

    return record->opens &&
           (kind == FAULT_KILL || kind == FAULT_TERMINATE || kind == FAULT_RESTART ||
            (kind == FAULT_PAUSE && record->cleared >= m->ret->traffic_end));
}

static nanos fed_until(const struct measure_state *m, const struct event *opening)
{
    for (size_t i = 0; i < m->ret->fault_count; i++) {
        const struct fault_record *record = &m->ret->faults[i];
        if (record->effective >= opening->at && ends_streams(m, record) &&
            measure_is_among(record->targets, record->target_count, opening->node)) {
            return nanos_add(record->effective, handed_on_within_ns);
        }
    }
    return NANOS_NEVER;
}

void measure_stream_sources_fill(struct measure_state *m)
{
    const struct event_list *executed = &m->events[EVENT_EXECUTED];
    const struct event_list *told = &m->events[EVENT_STREAM_EVENT];
    nanos until = INT64_MIN;
    size_t next = 0;

    for (size_t i = 0; i < told->count && told->events[i]->at < m->ret->traffic_end; i++) {
        nanos at = told->events[i]->at;
        for (; until < at && next < executed->count && executed->events[next]->at <= at; next++) {
            if (executed->events[next]->executed.request == REQUEST_NONE) {
                until = nanos_max(until, fed_until(m, executed->events[next]));
            }
        }
        if (at > until && m->ret->sourceless_events++ == 0) {
            m->ret->first_sourceless_event = at;
        }
    }
}
