/* For how long did callers stay with a program that was told to end? Their failover is not tried
   until they leave it, which may be long after the onset, when it closed its port:

                 signal   onset                  exit
     callers     a  a  a  a  a  a  a  a  a  a  a  x  x  x  b  b  b
                                               ^ served_until
                                               ├────────┤ hurt_for

   docs/metrics.md, "Faults". */
#include "core/measure/shutdown.h"

enum serving_side { SIDE_TARGET, SIDE_OTHER, SIDE_UNKNOWN };

static bool has_program(const struct measure_state *m, const struct fault_record *fault)
{
    for (size_t i = 0; i < fault->target_count; i++) {
        if (m->scenario->nodes[fault->targets[i]].kind != NODE_STUB) {
            return true;
        }
    }
    return false;
}

/* Any caller may have needed a service or a leader, whichever node it asked. */
static enum serving_side side_of(const struct measure_state *m, const struct fault_record *fault,
                                 uint16_t node)
{
    if (node >= m->scenario->node_count ||
        scenario_count_nodes(m->scenario, fault->targets, fault->target_count) <
            fault->target_count ||
        scenario_fault_deposes(m->scenario, &m->scenario->faults[fault->fault])) {
        return SIDE_UNKNOWN;
    }
    return measure_is_among(fault->targets, fault->target_count, node) ? SIDE_TARGET : SIDE_OTHER;
}

/* Goes through what callers were given: the requests, or the events of one stream. */
struct drain_walk {
    const struct fault_record *fault;
    nanos served_until;
    nanos away_until; /* until then the node cannot have been back */
    bool is_spread;   /* other nodes served before the fault too */
    size_t row;       /* so many in a row have done without the old process */
    size_t longest_row;
};

static void add_serving(struct drain_walk *walk, enum serving_side side, struct interval time)
{
    const struct fault_record *fault = walk->fault;

    if (time.to <= fault->applied) {
        walk->is_spread |= side == SIDE_OTHER && time.to > fault->applied - QUIET_NS;
        return;
    }
    if (side != SIDE_OTHER && time.from < fault->effective) {
        walk->served_until = nanos_max(walk->served_until, nanos_min(time.to, fault->effective));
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

/* Was the exit the only time at which callers were disturbed, and did they recover while the node
   was away? Then it returns for how long, and otherwise 0. */
static nanos find_only_harm(const struct measure_state *m, const struct fault_record *fault)
{
    const struct disturbance *disturbance = &m->ret->disturbances[fault->disturbance];
    struct interval harm = {fault->drain.exit, fault->drain.exit};

    for (size_t i = 0; i < m->disturbed_count; i++) {
        if (m->disturbed[i].disturbance == fault->disturbance) {
            harm.from = nanos_min(harm.from, m->disturbed[i].due);
            harm.to = nanos_max(harm.to, m->disturbed[i].ended);
        }
    }
    bool is_only = harm.from > disturbance->quiet_from &&
                   disturbance->figures[METRIC_RELAPSES].value == 1 &&
                   harm.from > fault->drain.exit - QUIET_NS &&
                   harm.to <= fault->drain.exit + fault->drain.hurt_for;

    return is_only && measure_quiet_judge(m, harm.to, disturbance->end, false).quiet_found
               ? harm.to - harm.from
               : 0;
}

/* Of the streams of an entry that the old process fed, one has to move. The others may have come
   again only when the node was back. */
static void walk_streams(const struct measure_state *m, const struct drain_walk *start,
                         size_t entry, struct drain *drain)
{
    nanos served_until = start->served_until;
    bool has_moved = false;

    for (uint32_t i = 0; i < m->caller_count; i++) {
        const struct event_list *events = &m->callers[i].events;
        struct drain_walk walk = *start;
        for (size_t k = 0; m->callers[i].entry == entry && k < events->count; k++) {
            const struct event *event = events->events[k];
            add_serving(&walk, side_of(m, walk.fault, event->node),
                        (struct interval){event->at, event->at});
        }
        served_until = nanos_max(served_until, walk.served_until);
        has_moved |= walk.served_until > start->served_until && walk.longest_row > 0;
    }
    drain->served_until = nanos_max(drain->served_until, served_until);
    if (!has_moved) {
        drain->needed_until = nanos_max(drain->needed_until, served_until);
    }
}

static void walk_requests(const struct measure_state *m, struct drain_walk walk,
                          struct drain *drain)
{
    for (size_t i = 0; i < m->ret->request_count; i++) {
        const struct request_record *record = &m->ret->requests[i];
        uint16_t node = m->scenario->client.page.given ? record->node : record->place;
        if (record->success) {
            add_serving(&walk, side_of(m, walk.fault, node),
                        (struct interval){record->due, record->ended});
        } else if (record->failed) {
            walk.row = 0;
        }
    }
    drain->served_until = walk.served_until;
    if (!has_shown_relief(m, &walk)) {
        drain->needed_until = walk.served_until;
    }
}

static void fill_drain(const struct measure_state *m, struct fault_record *fault)
{
    nanos back = fault->cleared;

    for (size_t i = 0; i < fault->target_count; i++) {
        back = nanos_min(back, measure_faults_next_ready(m, fault->targets[i], fault->applied));
    }
    const struct drain_walk start = {.fault = fault,
                                     .served_until = fault->applied,
                                     .away_until = back - MEASURE_SHUTDOWN_ASKED_NS,
                                     .is_spread = scenario_client_spreads(&m->scenario->client)};
    walk_requests(m, start, &fault->drain);
    for (size_t i = 0; i < m->scenario->traffic.stream_count; i++) {
        walk_streams(m, &start, i, &fault->drain);
    }
    fault->drain.hurt_for = hurt_since(m, fault, fault->drain.served_until);
    /* Other nodes may need it until it ends, although callers have left it. */
    if (fault->effective < m->ret->traffic_end) {
        fault->drain.exit = fault->effective;
        fault->drain.hurt_for =
            nanos_max(fault->drain.hurt_for, hurt_since(m, fault, fault->effective));
        if (fault->disturbance != DISTURBANCE_NONE && fault->drain.hurt_for > 0) {
            fault->drain.only_harm = find_only_harm(m, fault);
        }
    }
}

void measure_drains_fill(struct measure_state *m)
{
    for (size_t i = 0; i < m->ret->fault_count; i++) {
        struct fault_record *fault = &m->ret->faults[i];
        if (fault->opens && fault->applied != NANOS_NEVER &&
            measure_may_drain(m->scenario->faults[fault->fault].kind) && has_program(m, fault)) {
            fill_drain(m, fault);
        }
    }
}
