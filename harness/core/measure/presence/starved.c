/* Did streams get data from a node? */
#include "core/measure/presence/presence.h"
#include "core/measure/shutdown.h"
#include "core/measure/streams/streams.h"

/* A client need not tell whose event it is. Then it is the node's if no other stub has seen a
   stream. */
bool measure_presence_has_fed_stream(const struct measure_state *m, uint16_t node,
                                     struct interval time)
{
    const struct event_list *executed = &m->events[EVENT_EXECUTED];
    const struct event_list *events = &m->events[EVENT_STREAM_EVENT];
    bool is_here = false;
    bool is_elsewhere = false;

    for (size_t i = 0; i < executed->count && executed->events[i]->at < time.to; i++) {
        if (executed->events[i]->executed.request == REQUEST_NONE) {
            is_here |= executed->events[i]->node == node;
            is_elsewhere |= executed->events[i]->node != node;
        }
    }
    for (size_t i = events->count; i > 0 && events->events[i - 1]->at >= time.from; i--) {
        const struct event *event = events->events[i - 1];
        if (event->at < time.to &&
            (event->node == NODE_NONE ? is_here && !is_elsewhere : event->node == node)) {
            return true;
        }
    }
    return false;
}

/* Did a stream lose its node in that time, so that it had to look for another one? */
static bool was_stream_driven_off(const struct measure_state *m, struct interval time)
{
    for (size_t i = 0; i < m->ret->fault_count; i++) {
        const struct fault_record *record = &m->ret->faults[i];
        enum fault_kind kind = m->scenario->faults[record->fault].kind;
        if ((kind == FAULT_KILL || measure_may_drain(kind)) && record->applied > time.from &&
            record->applied < time.to &&
            measure_streams_met(m, record, record->applied, record->applied)) {
            return true;
        }
    }
    return false;
}

/* An error is no data, nor is a heartbeat where there was ever anything else. */
static bool has_given_data(const struct measure_state *m, uint16_t node, struct interval time,
                           struct stream_callers entry)
{
    const struct event_list *events = &m->events[EVENT_STREAM_EVENT];
    bool had_data = false;

    for (size_t i = 0; i < events->count && events->events[i]->at < time.to; i++) {
        const struct event *event = events->events[i];
        bool is_data = !event->stream.is_error && !(event->stream.is_heartbeat && had_data);
        if (is_data && measure_is_among_callers(entry, event) && event->node == node &&
            event->at >= time.from) {
            return true;
        }
        had_data |= is_data && !event->stream.is_heartbeat;
    }
    return false;
}

static nanos first_opened(const struct measure_state *m, uint16_t node, nanos from,
                          struct stream_callers entry)
{
    const struct event_list *heads = &m->events[EVENT_STREAM_OPENED];

    for (size_t i = 0; i < heads->count; i++) {
        const struct event *head = heads->events[i];
        if (head->node == node && head->at > from && measure_is_among_callers(entry, head)) {
            return head->at;
        }
    }
    return NANOS_NEVER;
}

/* The end of a stream that the client moved has no status, whether or not it was answered. */
static bool has_tried_and_left(const struct measure_state *m, uint16_t node, struct interval time,
                               struct stream_callers entry)
{
    const struct event_list *ends = &m->events[EVENT_STREAM_END];
    nanos opened = first_opened(m, node, time.from, entry);

    for (size_t i = 0; i < ends->count && ends->events[i]->at < time.to; i++) {
        const struct event *end = ends->events[i];
        bool was_answered = end->stream.status != 0 || end->at > opened;
        if (end->node == node && end->at > time.from && was_answered &&
            end->stream.outcome != OUTCOME_UNFINISHED && measure_is_among_callers(entry, end)) {
            return true;
        }
    }
    return false;
}

/* It has to show some for each entry that has tried it and moved on. Any entry will do where
 * streams are the only callers, or where those of a client program may have tried it unseen. */
bool measure_presence_has_starved_streams(const struct measure_state *m, uint16_t node,
                                          struct interval time)
{
    const struct traffic *traffic = &m->scenario->traffic;
    bool has_fed_any = false;

    if (node >= m->scenario->node_count) {
        return false;
    }
    if (!m->ret->are_feeders_known) {
        return measure_presence_has_opened_none(m, node, time);
    }
    for (size_t i = 0; i < traffic->stream_count; i++) {
        struct stream_callers entry = scenario_callers_of_entry(traffic, i);
        bool has_fed = has_given_data(m, node, time, entry);
        if (!has_fed && has_tried_and_left(m, node, time, entry)) {
            return true;
        }
        has_fed_any |= has_fed;
    }
    return !has_fed_any &&
           (m->ret->request_count == 0 ||
            (!scenario_client_is_seen(&m->scenario->client) && was_stream_driven_off(m, time)));
}
