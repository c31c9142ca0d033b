/* Where are the streams of a client program, if no request shows where it is? Its events may name
   their node. Else it is only seen where it has opened one, and not where it has left:

     primary   opened ─────────┤ killed   ├───────────────      may feed:  primary
     backup                      opened ──────────────────                 then backup alone

   A node that was opened may feed a stream for as long as its process lives. */
#include "core/measure/presence/presence.h"

static bool do_events_name_nodes(const struct measure_state *m, nanos at)
{
    for (uint32_t i = 0; i < m->caller_count; i++) {
        const struct event_list *events = &m->callers[i].events;
        size_t count = measure_events_before(events, (struct moment){at, UINT32_MAX});
        if (count == 0 || events->events[count - 1]->node == NODE_NONE) {
            return false;
        }
    }
    return true;
}

/* Did it get a stream by the end of that time, and since it last ended before that time? A stub
   logs the first stream of each path. Of a server of the user's only bytes are seen. */
static bool may_feed_in(const struct measure_state *m, uint16_t node, struct interval time)
{
    const struct event_list *changes = &m->events[EVENT_NODE];
    const struct event_list *executed = &m->events[EVENT_EXECUTED];
    struct interval life = {INT64_MIN, time.to};

    for (size_t i = 0; i < changes->count && changes->events[i]->at < time.from; i++) {
        const struct event *change = changes->events[i];
        if (change->node == node && change->node_change.state == NODE_STATE_EXITED) {
            life.from = change->at;
        }
    }
    for (size_t i = 0; i < executed->count && executed->events[i]->at < time.to; i++) {
        const struct event *opening = executed->events[i];
        if (opening->node == node && opening->executed.request == REQUEST_NONE &&
            opening->at >= life.from) {
            return true;
        }
    }
    return measure_presence_was_called(m, node, life);
}

static bool may_feed(const struct measure_state *m, uint16_t node, nanos at)
{
    return may_feed_in(m, node, (struct interval){at, at});
}

static enum feeders find_feeders_in(const struct measure_state *m, const struct fault_record *fault,
                                    struct interval time)
{
    enum feeders feeders = FEEDERS_UNSEEN;

    for (uint16_t node = 0; node < m->scenario->node_count; node++) {
        if (!may_feed_in(m, node, time)) {
            continue;
        }
        if (!measure_presence_targets(fault, node)) {
            return FEEDERS_MAY_BE_OTHERS;
        }
        feeders = FEEDERS_ARE_TARGETS;
    }
    return feeders;
}

/* Streams that are seen at none of these lie on another port, or end at a service. */
static bool are_targets_watched(const struct measure_state *m, const struct fault_record *fault)
{
    const bool *watched = measure_presence_find_watched(m);

    for (size_t i = 0; i < fault->target_count; i++) {
        if (fault->targets[i] >= m->scenario->node_count || !watched[fault->targets[i]]) {
            return false;
        }
    }
    return true;
}

enum feeders measure_presence_find_feeders(const struct measure_state *m,
                                           const struct fault_record *fault, nanos at)
{
    if (m->events[EVENT_REQUEST].count > 0 || m->caller_count == 0) {
        return FEEDERS_UNSEEN;
    }
    if (do_events_name_nodes(m, at)) {
        return FEEDERS_ARE_NAMED;
    }
    enum feeders feeders = find_feeders_in(m, fault, (struct interval){at, at});
    /* A stream that has yet to be opened may never try the first node. */
    if (feeders == FEEDERS_UNSEEN) {
        feeders = find_feeders_in(m, fault, (struct interval){at, NANOS_NEVER});
    }
    return feeders == FEEDERS_UNSEEN && are_targets_watched(m, fault) ? FEEDERS_MAY_BE_OTHERS
                                                                      : feeders;
}

bool measure_presence_has_opened_none(const struct measure_state *m, uint16_t node,
                                      struct interval time)
{
    bool is_seen = false;

    for (uint16_t other = 0; other < m->scenario->node_count; other++) {
        is_seen |= may_feed(m, other, m->ret->first_fault);
    }
    return is_seen && m->ret->request_count == 0 && !may_feed_in(m, node, time);
}

static bool has_caller_moved(const struct caller *caller, nanos since)
{
    const struct event *const *events = caller->events.events;

    for (size_t i = 1; i < caller->events.count; i++) {
        if (events[i]->at >= since && events[i]->node != events[i - 1]->node) {
            return true;
        }
    }
    return caller->opening_count > 0 && caller->openings[caller->opening_count - 1].from >= since;
}

bool measure_presence_has_stream_moved(const struct measure_state *m)
{
    nanos since = m->ret->first_fault;
    bool has_moved = false;

    for (uint32_t i = 0; i < m->caller_count; i++) {
        has_moved |= has_caller_moved(&m->callers[i], since);
    }
    for (uint16_t node = 0; !m->ret->are_feeders_known && node < m->scenario->node_count; node++) {
        has_moved |= !may_feed(m, node, since) && may_feed(m, node, m->ret->traffic_end);
    }
    return has_moved;
}
