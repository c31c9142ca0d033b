/* An upgrade, an order and the move of a name put something new before callers. Did they come? */
#include "core/measure/presence/presence.h"

enum { STAYED_REQUESTS = 3 };
#define LONG_AGO (-NANOS_NEVER / 2)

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

/* A client need not tell whose event it is. Then it is the node's if no other stub has seen a
 * stream. */
static bool has_fed_stream(const struct measure_state *m, uint16_t node, struct interval time)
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

/* A version lasts until the next turn of its node. A second turn of one upgrade is the way back. */
static struct interval find_time_of_version(const struct measure_state *m,
                                            struct fault_record *turn)
{
    struct interval time = {turn->cleared, NANOS_NEVER};

    for (size_t i = 0; i < m->ret->fault_count; i++) {
        const struct fault_record *other = &m->ret->faults[i];
        if (m->scenario->faults[other->fault].kind == FAULT_UPGRADE &&
            measure_presence_targets(other, turn->targets[0])) {
            turn->is_way_back |= other < turn && other->fault == turn->fault;
            time.to = other > turn ? nanos_min(time.to, other->applied) : time.to;
        }
    }
    return time;
}

/* Who came to the version of that turn? A request may have, if nobody knows where it went. */
static void find_callers_of_version(struct measure_state *m, struct fault_record *turn)
{
    struct interval time = find_time_of_version(m, turn);
    uint16_t node = turn->targets[0];
    bool is_service = node >= m->scenario->node_count;
    bool has_kept_one = is_service || m->ret->request_count == 0;

    m->ret->new_version_fed_stream |=
        !turn->is_way_back && (is_service || has_fed_stream(m, node, time));
    if (m->ret->met_new_version == NULL) {
        m->ret->met_new_version =
            ARENA_ARRAY(m->arena, bool, m->scenario->traffic.request_count + 1);
    }
    for (size_t i = 0; i < m->ret->request_count; i++) {
        const struct request_record *record = &m->ret->requests[i];
        if (record->ended > time.from && record->due < time.to &&
            record->mix < m->scenario->traffic.request_count &&
            (is_service || record->place == node || record->place == NODE_NONE)) {
            m->ret->met_new_version[record->mix] |= !turn->is_way_back;
            has_kept_one = true;
        }
    }
    /* Callers may all come, and all go on to another node. */
    turn->was_shunned = !has_kept_one || came_nobody(m, node, time.from, time.to);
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

/* Returns where callers of the name belong. Who finds it unknown may keep the old address. */
static uint16_t home_of(const struct measure_state *m, const struct host *host, nanos at)
{
    uint16_t home = host->node;

    for (size_t i = 0; i < m->ret->fault_count; i++) {
        const struct fault_record *move = &m->ret->faults[i];
        const struct fault *fault = &m->scenario->faults[move->fault];
        if (fault->parameters.host == host && fault->parameters.to != NODE_NONE &&
            move->applied <= at && (fault->hold == NANOS_NEVER || move->cleared > at)) {
            home = fault->parameters.to;
        }
    }
    return home;
}

/* Returns the last moment up to `to` at which the name led to the node, or LONG_AGO. */
static nanos led_there_until(const struct measure_state *m, const struct host *host, uint16_t node,
                             nanos to)
{
    nanos until = LONG_AGO;

    for (nanos at = LONG_AGO; at < nanos_min(to, m->ret->traffic_end);) {
        nanos next = nanos_min(next_move(m, host, at), to);
        until = home_of(m, host, at) == node ? next : until;
        at = next;
    }
    return until;
}

/* Returns up to when in that time another fault may keep callers from being served at the node. */
static nanos confounded_until(const struct measure_state *m, uint16_t node, struct interval time)
{
    nanos until = time.from;

    for (size_t i = 0; i < m->ret->fault_count; i++) {
        const struct fault_record *other = &m->ret->faults[i];
        if (m->scenario->faults[other->fault].kind != FAULT_NAME &&
            measure_presence_targets(other, node) && other->applied < time.to &&
            other->cleared > time.from) {
            until = nanos_max(until, nanos_add(other->cleared, QUIET_NS / 2));
        }
    }
    return until;
}

/* One process of several, one connection of a pool, the pool for writes or a stream may never
   follow the name. That shows at the node that it has left, once the old answer has run out: in the
   last second, by the last request of an entry of the mix, or now and then to the end. */
static bool has_somebody_stayed(const struct measure_state *m, uint16_t left, struct interval late)
{
    for (size_t i = 0; i < m->scenario->host_count; i++) {
        const struct host *host = &m->scenario->hosts[i];
        late.from = nanos_max(late.from,
                              led_there_until(m, host, left, late.to) + host->ttl + QUIET_NS / 2);
    }
    late.from = confounded_until(m, left, late);
    if (late.to - QUIET_NS < late.from) {
        return false;
    }
    nanos interval = 0;
    for (size_t i = 0; i < m->scenario->traffic.stream_count; i++) {
        interval = nanos_max(interval, m->scenario->traffic.streams[i].interval);
    }
    struct interval lately = {nanos_max(late.from, late.to - nanos_max(QUIET_NS, interval)),
                              late.to};
    if (has_fed_stream(m, left, lately)) {
        return true;
    }
    const struct event_list arrivals = measure_arrivals_of_callers(m);
    bool *is_seen = ARENA_ARRAY(m->scratch, bool, m->scenario->traffic.request_count);
    struct recurrence returns = {.count = 0};
    for (size_t i = 0; i < arrivals.count; i++) {
        if (arrivals.events[i]->node == left && arrivals.events[i]->at >= late.from &&
            arrivals.events[i]->at < late.to) {
            measure_recurrence_add(m, &returns, arrivals.events[i]->at);
        }
    }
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
    return measure_recurrence_goes_on(m, &returns);
}

/* Callers may have stayed at any node that the name has ever led to. */
static bool is_anybody_behind(const struct measure_state *m, const struct host *host, nanos moved)
{
    const struct interval late = {nanos_add(moved, host->ttl + QUIET_NS / 2),
                                  next_move(m, host, moved)};

    for (size_t node = 0; node < m->scenario->node_count; node++) {
        if (led_there_until(m, host, (uint16_t)node, moved) != LONG_AGO &&
            has_somebody_stayed(m, (uint16_t)node, late)) {
            return true;
        }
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
           is_anybody_behind(m, host, move->applied) ||
           (fault->hold != NANOS_NEVER && is_anybody_behind(m, host, move->cleared));
}

/* The pool for writes, say, may not hear of an order, and a failback may undo it. A node that a
   fault has hit may be shunned with good reason. */
static bool is_order_shunned(const struct measure_state *m, const struct fault_record *order)
{
    const struct fault *fault = &m->scenario->faults[order->fault];
    const struct event_list arrivals = measure_arrivals_of_callers(m);
    size_t entries = m->scenario->traffic.request_count;
    size_t *elsewhere = ARENA_ARRAY(m->scratch, size_t, entries + 1);
    bool *has_come = ARENA_ARRAY(m->scratch, bool, entries + 1);
    nanos lately = nanos_max(m->ret->traffic_end - QUIET_NS, nanos_add(order->applied, QUIET_NS));
    size_t lately_elsewhere = 0;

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

/* Returns how long it took until the first caller came to where the name leads, or 0. */
static nanos time_to_follow(const struct measure_state *m, const struct fault_record *move)
{
    const struct event_list arrivals = measure_arrivals_of_callers(m);

    for (size_t i = 0; i < arrivals.count && arrivals.events[i]->at < move->cleared; i++) {
        const struct event *event = arrivals.events[i];
        if (event->at >= move->applied &&
            event->node == m->scenario->faults[move->fault].parameters.to) {
            return event->at - move->applied;
        }
    }
    return 0;
}

/* Returns for how long callers still came to the node once all names had left it, or 0. */
static nanos time_to_leave(const struct measure_state *m, const struct fault_record *move)
{
    const struct fault_parameters *how = &m->scenario->faults[move->fault].parameters;
    struct interval time = {move->applied, next_move(m, how->host, move->applied)};

    if (how->to >= m->scenario->node_count || move->target_count == 0 ||
        confounded_until(m, move->targets[0], time) > time.from) {
        return 0;
    }
    for (size_t i = 0; i < m->scenario->host_count; i++) {
        time.from = nanos_max(
            time.from, led_there_until(m, &m->scenario->hosts[i], move->targets[0], time.to));
    }
    const struct event_list arrivals = measure_arrivals_of_callers(m);
    for (size_t i = arrivals.count; i > 0 && arrivals.events[i - 1]->at > time.from; i--) {
        const struct event *event = arrivals.events[i - 1];
        if (event->node == move->targets[0] && event->at < time.to) {
            return event->at - time.from;
        }
    }
    return 0;
}

void measure_presence_find_shunned(struct measure_state *m)
{
    for (size_t i = 0; i < m->ret->fault_count; i++) {
        struct fault_record *record = &m->ret->faults[i];
        const struct fault *fault = &m->scenario->faults[record->fault];
        if (fault->kind == FAULT_UPGRADE && record->target_count > 0) {
            find_callers_of_version(m, record);
        } else if (fault->kind == FAULT_NAME && !scenario_client_is_seen(&m->scenario->client)) {
            record->was_shunned = is_move_shunned(m, record);
            record->followed_after = nanos_max(time_to_follow(m, record), time_to_leave(m, record));
        } else if (fault->kind == FAULT_SWITCH_TO && i + 1 == m->ret->fault_count &&
                   record->refusal == NULL && scenario_client_is_external(&m->scenario->client)) {
            record->was_shunned = is_order_shunned(m, record);
        }
    }
}
