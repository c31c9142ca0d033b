/* A fault may put something new before callers, such as a node that is back. Did they come? */
#include "core/measure/presence/presence.h"

enum { STAYED_REQUESTS = 3 };

static bool has_arrival(const struct event_list *arrivals, uint16_t node, nanos from, nanos to)
{
    for (size_t i = 0; i < arrivals->count; i++) {
        const struct event *event = arrivals->events[i];
        if (event->node == node && event->at >= from && event->at < to) {
            return true;
        }
    }
    return false;
}

bool measure_presence_was_called(const struct measure_state *m, uint16_t node, struct interval time)
{
    return has_arrival(&m->events[EVENT_CALLED], node, time.from, time.to);
}

bool measure_presence_came_nobody(const struct measure_state *m, uint16_t node, nanos from,
                                  nanos to)
{
    if (node >= m->scenario->node_count || m->ret->request_count == 0) {
        return false;
    }
    if (scenario_client_is_seen(&m->scenario->client)) {
        for (size_t i = 0; i < m->attempt_count; i++) {
            const struct attempt *attempt = &m->attempts[i];
            if (attempt->known && attempt->record != RECORD_NONE &&
                attempt->purpose != PURPOSE_TRIAL && attempt->node == node &&
                attempt->start >= from && attempt->start < to) {
                return false;
            }
        }
        return true;
    }
    if (has_arrival(&m->arrivals, node, from, to)) {
        return false;
    }
    /* A node is not watched if what came to it could not be read, so callers were there. */
    const bool *watched = measure_presence_find_watched(m);
    const struct event_list *calls = &m->events[EVENT_CALLED];
    if (!watched[node]) {
        return has_arrival(calls, node, INT64_MIN, NANOS_NEVER) &&
               !has_arrival(calls, node, from, to);
    }
    bool came_elsewhere = m->arrivals.count > 0;
    for (size_t i = 0; i < m->scenario->node_count; i++) {
        came_elsewhere |= !watched[i];
    }
    return came_elsewhere;
}

/* The pool for writes, say, may not hear of an order, and a failback may undo it. A node that a
   fault has hit may be shunned with good reason. */
static bool is_order_shunned(const struct measure_state *m, const struct fault_record *order)
{
    const struct fault *fault = &m->scenario->faults[order->fault];
    size_t entries = m->scenario->traffic.request_count;
    size_t *elsewhere = ARENA_ARRAY(m->scratch, size_t, entries + 1);
    bool *has_come = ARENA_ARRAY(m->scratch, bool, entries + 1);
    size_t lately_elsewhere = 0;

    if (fault->node_count == 0 || !measure_presence_find_watched(m)[fault->nodes[0]]) {
        return false;
    }
    nanos until = measure_well_until(m->ret, fault->nodes[0]);
    nanos lately = nanos_max(nanos_min(until, m->ret->traffic_end) - QUIET_NS,
                             nanos_add(order->applied, QUIET_NS));
    for (size_t i = 0; i < m->arrivals.count && m->arrivals.events[i]->at < until; i++) {
        const struct event *event = m->arrivals.events[i];
        uint16_t mix = m->replies[measure_arrived_request(event)].mix;
        if (event->at >= order->applied) {
            has_come[mix] |= event->node == fault->nodes[0];
            elsewhere[mix] += event->at - QUIET_NS >= order->applied;
            lately_elsewhere += event->at >= lately && event->node != fault->nodes[0];
        }
    }
    for (size_t mix = 0; mix < entries; mix++) {
        if (!has_come[mix] && elsewhere[mix] >= STAYED_REQUESTS) {
            return true;
        }
    }
    return lately_elsewhere >= STAYED_REQUESTS && !scenario_client_spreads(&m->scenario->client);
}

/* Callers may come, and all go on to another node. */
static bool has_kept_nobody(const struct measure_state *m, uint16_t node, nanos from)
{
    const bool *is_well = measure_presence_find_well_served(m);

    for (size_t i = 0; i < m->ret->request_count; i++) {
        const struct request_record *record = &m->ret->requests[i];
        if (record->ended > from && !record->failed && is_well[record->request] &&
            (record->place == node || record->place == NODE_NONE)) {
            return false;
        }
    }
    return node < m->scenario->node_count && m->ret->request_count > 0;
}

/* A program may come back as another one than it was: without its data, say. Then no target
   vouches for another that callers had used. */
static bool is_return_shunned(const struct measure_state *m, const struct fault_record *record)
{
    struct interval since = {record->cleared, NANOS_NEVER};
    bool is_emptied = m->scenario->faults[record->fault].parameters.data == DATA_LOST;
    bool are_all = record->target_count > 0;

    for (size_t i = 0; i < record->target_count; i++) {
        uint16_t node = record->targets[i];
        bool came_nobody = measure_presence_came_nobody(m, node, since.from, since.to) ||
                           (is_emptied && (measure_presence_has_starved_streams(m, node, since) ||
                                           has_kept_nobody(m, node, since.from)));
        bool was_used = m->ret->request_count > 0
                            ? !measure_presence_came_nobody(m, node, INT64_MIN, record->applied)
                            : measure_presence_has_fed_stream(
                                  m, node, (struct interval){INT64_MIN, record->applied});
        if (is_emptied && came_nobody && was_used) {
            return true;
        }
        are_all &= came_nobody && m->scenario->nodes[node].kind != NODE_STUB;
    }
    return are_all;
}

/* Did programs call an emptied node until it first went down, and never after its return? */
static bool have_programs_left(const struct measure_state *m, const struct fault_record *record)
{
    if (m->scenario->faults[record->fault].parameters.data != DATA_LOST || record->was_active ||
        record->was_met || record->applied == NANOS_NEVER) {
        return false;
    }
    for (size_t i = 0; i < record->target_count; i++) {
        uint16_t node = record->targets[i];
        nanos gone = nanos_min(record->applied, measure_well_until(m->ret, node));
        if (measure_presence_was_called(m, node, (struct interval){gone - QUIET_NS, gone}) &&
            !measure_presence_was_called(m, node,
                                         (struct interval){record->cleared, NANOS_NEVER})) {
            return true;
        }
    }
    return false;
}

/* Health checks give a spare its hits. */
static bool has_hit_only_spares(const struct measure_state *m, const struct fault_record *record)
{
    const struct event_list *ends = &m->events[EVENT_FAULT_CLEARED];
    const struct interval so_far = {INT64_MIN, record->cleared};
    uint64_t at_spares = 0;

    for (size_t i = 0; i < ends->count; i++) {
        const struct event *end = ends->events[i];
        if (end->fault.fault == record->fault &&
            measure_presence_came_nobody(m, end->node, so_far.from, so_far.to) &&
            !measure_presence_has_fed_stream(m, end->node, so_far)) {
            at_spares += end->fault.hits;
        }
    }
    return at_spares == record->hits;
}

void measure_presence_find_shunned(struct measure_state *m)
{
    for (size_t i = 0; i < m->ret->fault_count; i++) {
        struct fault_record *record = &m->ret->faults[i];
        const struct fault *fault = &m->scenario->faults[record->fault];
        record->hit_only_spares = record->target_count > 1 && record->hits > 0 &&
                                  !fault->by_chance && has_hit_only_spares(m, record);
        record->is_unvisited =
            fault->kind == FAULT_NAME && measure_presence_is_unvisited(m, record);
        record->was_shunned_by_programs = fault->kind == FAULT_NAME
                                              ? measure_presence_have_programs_stayed(m, record)
                                              : have_programs_left(m, record);
        if (fault->kind == FAULT_UPGRADE && record->target_count > 0) {
            measure_presence_find_callers_of_version(m, record);
        } else if (!fault->by_chance &&
                   (fault->kind == FAULT_RESTART ||
                    ((fault->kind == FAULT_KILL || fault->kind == FAULT_TERMINATE) &&
                     record->hold != NANOS_NEVER))) {
            record->was_shunned = is_return_shunned(m, record);
        } else if (fault->kind == FAULT_NAME) {
            if (!scenario_client_is_seen(&m->scenario->client)) {
                measure_presence_follow_move(m, record);
            }
            record->followed_after =
                nanos_max(record->followed_after, measure_presence_stay_of_programs(m, record));
        } else if (fault->kind == FAULT_SWITCH_TO && record == measure_last_fault(m->ret) &&
                   record->refusal == nullptr &&
                   scenario_client_is_external(&m->scenario->client)) {
            record->was_shunned = is_order_shunned(m, record);
        }
    }
}
