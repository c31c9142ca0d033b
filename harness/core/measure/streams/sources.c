/* Can the events that a client program told have come from a node? A stub logs the first stream of
   each path, and can feed it until it ends, but not while a fault silences it. One opening explains
   all events, since a client may share a stream between its callers.

     primary    opened ──────────┤ killed
     backup-1   no stream was opened
     events     e  e  e  e  e  e  e  e  e  e  e  e  e  e
                                 ├─ 1 s ─┤ without a source */
#include "base/request_form.h"
#include "core/measure/streams/streams.h"

#include <string.h>

/* So long a client may take to pass on what it has got. */
static const nanos handed_on_within_ns = NANOS_PER_S;
/* A node runs again a little before that is confirmed. */
static const nanos thaws_within_ns = NANOS_PER_S / 2;

static bool ends_streams(const struct measure_state *m, const struct fault_record *record)
{
    enum fault_kind kind = scenario_fault_acts_as(&m->scenario->faults[record->fault]);

    return record->opens &&
           (kind == FAULT_KILL || kind == FAULT_TERMINATE || kind == FAULT_RESTART);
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

/* An answer that is to stop midway may go on for long, and so may one that only lacks its
   acknowledgements. */
static bool silences_streams(const struct fault *fault)
{
    enum fault_kind kind = scenario_fault_acts_as(fault);

    if (fault_kind_class(kind) == FAULT_CLASS_PROCESS) {
        return kind == FAULT_PAUSE;
    }
    return measure_harm_disables(fault) && kind != FAULT_STALL && kind != FAULT_TRUNCATE &&
           !(kind == FAULT_BLACKHOLE && fault->parameters.direction == DIRECTION_IN);
}

static bool cuts_streams_off(const struct fault *fault)
{
    return fault_kind_class(scenario_fault_acts_as(fault)) != FAULT_CLASS_PROCESS &&
           silences_streams(fault);
}

static bool is_held_by(const struct measure_state *m, bool (*is_meant)(const struct fault *),
                       uint16_t node, nanos at)
{
    for (size_t i = 0; i < m->ret->fault_count; i++) {
        const struct fault_record *record = &m->ret->faults[i];
        if (is_meant(&m->scenario->faults[record->fault]) &&
            at > nanos_add(record->effective, handed_on_within_ns) &&
            at < record->cleared - thaws_within_ns &&
            measure_is_among(record->targets, record->target_count, node)) {
            return true;
        }
    }
    return false;
}

static bool has_source(const struct measure_state *m, const nanos *fed, nanos at)
{
    for (uint16_t node = 0; node < m->scenario->node_count; node++) {
        if (at <= fed[node] && !is_held_by(m, silences_streams, node, at)) {
            return true;
        }
    }
    return false;
}

/* A server of the user's logs no opening, but it sends nothing while it is killed or frozen. */
static bool is_gone(const struct measure_state *m, uint16_t node, nanos at)
{
    for (size_t i = 0; i < m->ret->fault_count; i++) {
        const struct fault_record *record = &m->ret->faults[i];
        const struct fault *fault = &m->scenario->faults[record->fault];
        nanos over = nanos_min(record->cleared, nanos_add(record->applied, record->hold));
        if (measure_is_among(record->targets, record->target_count, node) &&
            (fault->kind == FAULT_KILL || fault->kind == FAULT_PAUSE) &&
            at > nanos_add(record->effective, handed_on_within_ns) && at < over - thaws_within_ns) {
            return true;
        }
    }
    return false;
}

/* A fault on the wire hits one port, and a stream may lie on another. An event without a name is
   taken for that of the only node that was called. */
static bool has_gone_past_the_wire(const struct measure_state *m, const struct event *event,
                                   uint16_t only_called)
{
    uint16_t node = event->node != NODE_NONE ? event->node : only_called;

    return node < m->scenario->node_count && m->scenario->nodes[node].kind != NODE_STUB &&
           is_held_by(m, cuts_streams_off, node, event->at);
}

static uint16_t find_only_called(const struct measure_state *m)
{
    const struct event_list *calls = &m->events[EVENT_CALLED];

    for (size_t i = 1; i < calls->count; i++) {
        if (calls->events[i]->node != calls->events[0]->node) {
            return NODE_NONE;
        }
    }
    return calls->count > 0 && !scenario_has_node(m->scenario, NODE_STUB) ? calls->events[0]->node
                                                                          : NODE_NONE;
}

static void count_events_of_the_gone(struct measure_state *m)
{
    const struct event_list *told = &m->events[EVENT_STREAM_EVENT];
    const uint16_t only_called = find_only_called(m);

    for (size_t i = 0; i < told->count && told->events[i]->at < m->ret->traffic_end; i++) {
        const struct event *event = told->events[i];
        /* Are all gone that it may have come from? Without a name that may be a service. */
        bool are_gone =
            event->node != NODE_NONE || m->scenario->process_count == m->scenario->node_count;
        for (uint16_t node = 0; are_gone && node < m->scenario->node_count; node++) {
            are_gone =
                (event->node != NODE_NONE && event->node != node) || is_gone(m, node, event->at);
        }
        m->ret->streams.of_the_gone += are_gone;
        m->ret->streams.has_gone_past_the_wire |= has_gone_past_the_wire(m, event, only_called);
    }
}

/* `stream_switchover` rests on the node that the client names. */
static void find_unasked(struct measure_state *m)
{
    const struct event_list *executed = &m->events[EVENT_EXECUTED];
    const struct event_list *told = &m->events[EVENT_STREAM_EVENT];
    size_t nodes = m->scenario->node_count;
    nanos *opened = ARENA_ARRAY(m->scratch, nanos, nodes + 1); /* for the first time */

    for (size_t node = 0; node < nodes; node++) {
        opened[node] = NANOS_NEVER;
    }
    for (size_t i = 0; i < executed->count; i++) {
        const struct event *opening = executed->events[i];
        if (opening->executed.request == REQUEST_NONE && opening->node < nodes) {
            opened[opening->node] = nanos_min(opened[opening->node], opening->at);
        }
    }
    for (size_t i = 0; m->ret->unasked_source == nullptr && i < told->count; i++) {
        const struct event *event = told->events[i];
        if (event->node < nodes && event->at < opened[event->node]) {
            m->ret->unasked_source = m->scenario->nodes[event->node].name;
        }
    }
}

/* A client may resume by a query of its own. */
static bool fits_entry(const struct measure_state *m, uint64_t form, size_t entry)
{
    const char *ordered = m->scenario->traffic.streams[entry].path;
    size_t length = strcspn(ordered, "?");
    const char *path = arena_copy(m->scratch, ordered, length);
    bool fits = false;

    for (int query = ordered[length] == '?'; query <= 1; query++) {
        fits |= ((request_form("GET", path, query, false, 0) ^ form) & REQUEST_FORM_OUTLINE) == 0;
    }
    return fits;
}

/* A client may have changed the path from the start. */
static bool is_as_ordered(const struct measure_state *m, uint64_t form)
{
    const struct event_list *executed = &m->events[EVENT_EXECUTED];
    bool is_known = false;

    for (size_t i = 0; i < m->scenario->traffic.stream_count; i++) {
        is_known |= fits_entry(m, form, i);
    }
    for (size_t i = 0; i < executed->count && executed->events[i]->at < m->ret->first_fault; i++) {
        const struct event *opening = executed->events[i];
        is_known |= opening->executed.request == REQUEST_NONE &&
                    ((opening->executed.form ^ form) & REQUEST_FORM_OUTLINE) == 0;
    }
    return is_known;
}

/* Did callers of the entry hear events when no stub that had been asked for its path could send
   any? Then they were given those of another entry. */
static bool has_heard_other_feed(const struct measure_state *m, size_t entry)
{
    const struct event_list *executed = &m->events[EVENT_EXECUTED];
    const struct event_list *told = &m->events[EVENT_STREAM_EVENT];
    struct stream_callers callers = scenario_callers_of_entry(&m->scenario->traffic, entry);
    nanos *fed = ARENA_ARRAY(m->scratch, nanos, m->scenario->node_count + 1);
    bool was_opened = false;

    for (size_t i = 0; i < executed->count; i++) {
        const struct event *opening = executed->events[i];
        if (opening->executed.request == REQUEST_NONE && opening->node < m->scenario->node_count &&
            fits_entry(m, opening->executed.form, entry)) {
            fed[opening->node] = nanos_max(fed[opening->node], fed_until(m, opening));
            was_opened = true;
        }
    }
    for (size_t i = 0; was_opened && i < told->count; i++) {
        const struct event *event = told->events[i];
        if (event->at < m->ret->traffic_end && measure_is_among_callers(callers, event) &&
            !has_source(m, fed, event->at)) {
            return true;
        }
    }
    return false;
}

static void find_other_feed(struct measure_state *m)
{
    const struct event_list *executed = &m->events[EVENT_EXECUTED];

    for (size_t i = 0;
         m->scenario->traffic.stream_count > 0 && !m->ret->opened_other_feed && i < executed->count;
         i++) {
        const struct event *opening = executed->events[i];
        m->ret->opened_other_feed =
            opening->executed.request == REQUEST_NONE && opening->executed.executed &&
            opening->at >= m->ret->first_fault && opening->executed.form != REQUEST_FORM_UNKNOWN &&
            !is_as_ordered(m, opening->executed.form);
    }
    size_t entries = m->scenario->traffic.stream_count;
    if (entries > 1 && entries <= STUB_FEEDS_MAX && scenario_has_only_stubs(m->scenario)) {
        for (size_t i = 0; i < entries; i++) {
            m->ret->opened_other_feed |= has_heard_other_feed(m, i);
        }
    }
}

void measure_stream_sources_fill(struct measure_state *m)
{
    const struct event_list *executed = &m->events[EVENT_EXECUTED];
    const struct event_list *told = &m->events[EVENT_STREAM_EVENT];
    nanos *fed = ARENA_ARRAY(m->scratch, nanos, m->scenario->node_count + 1); /* until when */
    size_t next = 0;

    for (size_t node = 0; node < m->scenario->node_count; node++) {
        fed[node] = INT64_MIN;
    }
    for (size_t i = 0; i < told->count && told->events[i]->at < m->ret->traffic_end; i++) {
        nanos at = told->events[i]->at;
        for (; next < executed->count && executed->events[next]->at <= at; next++) {
            const struct event *opening = executed->events[next];
            if (opening->executed.request == REQUEST_NONE &&
                opening->node < m->scenario->node_count) {
                fed[opening->node] = nanos_max(fed[opening->node], fed_until(m, opening));
            }
        }
        if (!has_source(m, fed, at) && m->ret->sourceless_events++ == 0) {
            m->ret->first_sourceless_event = at;
        }
    }
    count_events_of_the_gone(m);
    find_unasked(m);
    find_other_feed(m);
}
