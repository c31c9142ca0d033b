/* An upgrade, an order and the move of a name put something new before callers. Did they come? */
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

/* Is it certain that no request came to the node in that time? A trial is no return. */
static bool came_nobody(const struct measure_state *m, uint16_t node, nanos from, nanos to)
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
    const struct event_list arrivals = measure_arrivals_of_callers(m);
    if (has_arrival(&arrivals, node, from, to)) {
        return false;
    }
    /* A node is not watched if what came to it could not be read, so callers were there. */
    const bool *watched = measure_presence_find_watched(m);
    bool came_elsewhere = arrivals.count > 0;
    for (size_t i = 0; i < m->scenario->node_count; i++) {
        came_elsewhere |= !watched[i];
    }
    return came_elsewhere && watched[node];
}

/* A version lasts until the next turn of its node. The turn back brings nothing new. */
static bool is_version_shunned(const struct measure_state *m, const struct fault_record *turn)
{
    nanos until = NANOS_NEVER;

    for (size_t i = 0; i < m->ret->fault_count; i++) {
        const struct fault_record *other = &m->ret->faults[i];
        if (m->scenario->faults[other->fault].kind != FAULT_UPGRADE ||
            !measure_presence_targets(other, turn->targets[0])) {
            continue;
        }
        if (other < turn && other->fault == turn->fault) {
            return true;
        }
        until = other > turn ? nanos_min(until, other->applied) : until;
    }
    return came_nobody(m, turn->targets[0], turn->cleared, until);
}

/* Returns when the name is moved again after that time, or else when traffic ends. */
static nanos next_move(const struct measure_state *m, const struct host *host, nanos after)
{
    nanos next = m->ret->traffic_end;

    for (size_t i = 0; i < m->ret->fault_count; i++) {
        const struct fault_record *move = &m->ret->faults[i];
        if (m->scenario->faults[move->fault].parameters.host == host) {
            next = move->applied > after ? nanos_min(next, move->applied) : next;
            next = move->cleared > after ? nanos_min(next, move->cleared) : next;
        }
    }
    return next;
}

/* May another name lead callers to that node then, or another fault keep them from being served? */
static bool is_beside_the_name(const struct measure_state *m, const struct host *host,
                               uint16_t node, struct interval time)
{
    const struct scenario *scenario = m->scenario;

    for (size_t i = 0; i < scenario->host_count; i++) {
        if (&scenario->hosts[i] != host && scenario->hosts[i].node == node) {
            return true;
        }
    }
    for (size_t i = 0; i < m->ret->fault_count; i++) {
        const struct fault_record *other = &m->ret->faults[i];
        const struct fault *fault = &scenario->faults[other->fault];
        bool is_there = fault->kind == FAULT_NAME ? fault->parameters.to == node
                                                  : measure_presence_targets(other, node);
        if (is_there && fault->parameters.host != host && other->applied < time.to &&
            other->cleared > time.from) {
            return true;
        }
    }
    return false;
}

/* One process of several, one connection of a pool, or the pool for writes may never follow the
   name. That shows at the node that it has left, once the old answer has run out: in the last
   second, or by the last request of an entry of the mix. */
static bool has_somebody_stayed(const struct measure_state *m, const struct host *host,
                                uint16_t left, nanos moved)
{
    struct interval late = {nanos_add(moved, host->ttl + QUIET_NS / 2), next_move(m, host, moved)};

    if (late.to - QUIET_NS < late.from || is_beside_the_name(m, host, left, late)) {
        return false;
    }
    const struct event_list arrivals = measure_arrivals_of_callers(m);
    bool *is_seen = ARENA_ARRAY(m->scratch, bool, m->scenario->traffic.request_count);
    for (size_t i = arrivals.count; i > 0 && arrivals.events[i - 1]->at >= late.from; i--) {
        const struct event *event = arrivals.events[i - 1];
        uint16_t mix = m->replies[measure_arrived_request(event)].mix;
        if (event->at >= late.to) {
            continue;
        }
        if (event->node == left && (event->at >= late.to - QUIET_NS || !is_seen[mix])) {
            return true;
        }
        is_seen[mix] = true;
    }
    return false;
}

/* With `for` the name leads back, which is a move, too. */
static bool is_move_shunned(const struct measure_state *m, const struct fault_record *move)
{
    const struct fault *fault = &m->scenario->faults[move->fault];
    const struct host *host = fault->parameters.host;

    if (fault->parameters.to >= m->scenario->node_count) {
        return false; /* It leads nowhere, or to no node: who keeps the old address does well. */
    }
    return came_nobody(m, fault->parameters.to, move->applied, move->cleared) ||
           (move->target_count > 0 &&
            has_somebody_stayed(m, host, move->targets[0], move->applied)) ||
           (fault->hold != NANOS_NEVER &&
            has_somebody_stayed(m, host, fault->parameters.to, move->cleared));
}

/* The pool for writes, say, may not hear of an order. A node that a fault has hit may be shunned
   with good reason. */
static bool is_order_shunned(const struct measure_state *m, const struct fault_record *order)
{
    const struct fault *fault = &m->scenario->faults[order->fault];
    const struct event_list arrivals = measure_arrivals_of_callers(m);
    size_t entries = m->scenario->traffic.request_count;
    size_t *elsewhere = ARENA_ARRAY(m->scratch, size_t, entries + 1);
    bool *has_come = ARENA_ARRAY(m->scratch, bool, entries + 1);

    if (fault->node_count == 0 || m->ret->nodes[fault->nodes[0]].state_count > 1 ||
        !measure_presence_find_watched(m)[fault->nodes[0]]) {
        return false;
    }
    for (size_t i = 0; i < arrivals.count; i++) {
        const struct event *event = arrivals.events[i];
        uint16_t mix = m->replies[measure_arrived_request(event)].mix;
        if (event->at >= order->applied) {
            has_come[mix] |= event->node == fault->nodes[0];
            elsewhere[mix] += event->at - QUIET_NS >= order->applied;
        }
    }
    for (size_t mix = 0; mix < entries; mix++) {
        if (!has_come[mix] && elsewhere[mix] >= STAYED_REQUESTS) {
            return true;
        }
    }
    return false;
}

void measure_presence_find_shunned(struct measure_state *m)
{
    for (size_t i = 0; i < m->ret->fault_count; i++) {
        struct fault_record *record = &m->ret->faults[i];
        const struct fault *fault = &m->scenario->faults[record->fault];
        if (fault->kind == FAULT_UPGRADE && record->target_count > 0) {
            record->was_shunned = is_version_shunned(m, record);
        } else if (fault->kind == FAULT_NAME && !scenario_client_is_seen(&m->scenario->client)) {
            record->was_shunned = is_move_shunned(m, record);
        } else if (fault->kind == FAULT_SWITCH_TO && i + 1 == m->ret->fault_count &&
                   record->refusal == NULL && scenario_client_is_external(&m->scenario->client)) {
            record->was_shunned = is_order_shunned(m, record);
        }
    }
}
