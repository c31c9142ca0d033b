/* For how long did callers stay with a program that was told to end? Their failover is not tried
   until they leave it, which may be long after the onset, when it closed its port:

                 signal   onset                  exit
     callers     a  a  a  a  a  a  a  a  a  a  a  x  x  x  b  b  b
                                               ^ served_until
                                               ├────────┤ hurt_for

   docs/metrics.md, "Faults". */
#include "core/measure/shutdown.h"

enum serving_side { SIDE_TARGET, SIDE_OTHER, SIDE_UNKNOWN };

/* Any caller may have needed a service or a leader, whichever node it asked. */
static enum serving_side side_of(const struct measure_state *m, const struct fault_record *fault,
                                 uint16_t node)
{
    if (node >= m->scenario->node_count || fault->targets[0] >= m->scenario->node_count ||
        scenario_fault_deposes(m->scenario, &m->scenario->faults[fault->fault])) {
        return SIDE_UNKNOWN;
    }
    return measure_is_among(fault->targets, fault->target_count, node) ? SIDE_TARGET : SIDE_OTHER;
}

/* Goes through what callers were given: the requests, or the events of streams. */
struct drain_walk {
    struct fault_record *fault;
    nanos away_until; /* until then the node cannot have been back */
    bool is_spread;   /* other nodes served before the fault too */
    size_t row;       /* so many in a row have done without the old process */
    size_t longest_row;
};

static void add_serving(struct drain_walk *walk, enum serving_side side, struct interval time)
{
    struct fault_record *fault = walk->fault;

    if (time.to <= fault->applied) {
        walk->is_spread |= side == SIDE_OTHER && time.to > fault->applied - QUIET_NS;
        return;
    }
    if (side != SIDE_OTHER && time.from < fault->effective) {
        fault->drain.served_until =
            nanos_max(fault->drain.served_until, nanos_min(time.to, fault->effective));
        walk->longest_row = 0;
    }
    /* A stream that has moved may wait a while for its next event. */
    bool did_without = side == SIDE_UNKNOWN
                           ? time.from > fault->effective && time.to < walk->away_until
                           : side == SIDE_OTHER && time.from < nanos_add(fault->cleared, QUIET_NS);
    walk->row = did_without ? walk->row + 1 : 0;
    walk->longest_row = walk->row > walk->longest_row ? walk->row : walk->longest_row;
}

/* Where nodes serve by turns, a few answers of the others would have come anyway. A built-in client
   never waits for a node that refuses it, and a page asks too seldom for ten in a row. */
static bool has_shown_relief(const struct measure_state *m, const struct drain_walk *walk)
{
    const struct scenario *scenario = m->scenario;
    bool needs_row = walk->is_spread && !scenario_client_is_seen(&scenario->client) &&
                     !scenario->client.page.given;

    return walk->longest_row >= (needs_row ? (size_t)QUIET_REQUESTS : 1);
}

/* Returns for how long callers were disturbed from then on, until there was a quiet second. */
static nanos hurt_since(const struct measure_state *m, const struct fault_record *fault, nanos from)
{
    nanos until = from;

    for (size_t i = 0; i < m->disturbed_count && m->disturbed[i].due < until + QUIET_NS; i++) {
        if (m->disturbed[i].disturbance == fault->disturbance) {
            until = nanos_max(until, nanos_min(m->disturbed[i].ended, m->ret->traffic_end));
        }
    }
    return until - from;
}

static void fill_drain(const struct measure_state *m, struct fault_record *fault)
{
    const struct event_list *events = &m->events[EVENT_STREAM_EVENT];
    nanos back =
        nanos_min(fault->cleared, measure_faults_next_ready(m, fault->targets[0], fault->applied));
    struct drain_walk requests = {.fault = fault,
                                  .away_until = back - MEASURE_SHUTDOWN_ASKED_NS,
                                  .is_spread = scenario_client_spreads(&m->scenario->client)};
    struct drain_walk streams = requests;

    for (size_t i = 0; i < m->ret->request_count; i++) {
        const struct request_record *record = &m->ret->requests[i];
        uint16_t node = m->scenario->client.page.given ? record->node : record->place;
        if (record->success) {
            add_serving(&requests, side_of(m, fault, node),
                        (struct interval){record->due, record->ended});
        } else if (record->failed) {
            requests.row = 0;
        }
    }
    for (size_t i = 0; i < events->count; i++) {
        const struct event *event = events->events[i];
        add_serving(&streams, side_of(m, fault, event->node),
                    (struct interval){event->at, event->at});
    }
    fault->drain.was_relieved =
        has_shown_relief(m, m->ret->request_count > 0 ? &requests : &streams);
    fault->drain.hurt_for = hurt_since(m, fault, fault->drain.served_until);
    /* Other nodes may need it until it ends, although callers have left it. */
    if (fault->effective < m->ret->traffic_end) {
        fault->drain.exit = fault->effective;
        fault->drain.hurt_for =
            nanos_max(fault->drain.hurt_for, hurt_since(m, fault, fault->effective));
    }
}

void measure_drains_fill(struct measure_state *m)
{
    for (size_t i = 0; i < m->ret->fault_count; i++) {
        struct fault_record *fault = &m->ret->faults[i];
        if (fault->opens && fault->applied != NANOS_NEVER && fault->target_count > 0 &&
            measure_may_drain(m->scenario->faults[fault->fault].kind) &&
            m->scenario->nodes[fault->targets[0]].kind != NODE_STUB) {
            fill_drain(m, fault);
        }
    }
}
