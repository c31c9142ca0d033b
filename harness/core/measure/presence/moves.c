/* Did all callers follow the move of a name, and how soon? docs/names.md, "In the report". */
#include "core/measure/presence/presence.h"

#define LONG_AGO (-NANOS_NEVER / 2)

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
            move->applied <= at && (move->hold == NANOS_NEVER || move->cleared > at)) {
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

/* Returns up to when in that time another fault may keep callers from the node, or let them arrive
   late. A milder one excuses nobody: a sick node is the usual reason for a move. */
static nanos confounded_until(const struct measure_state *m, uint16_t node, struct interval time)
{
    nanos until = time.from;

    for (size_t i = 0; i < m->effect_count; i++) {
        const struct effect *effect = &m->effects[i];
        if (effect->node == node && effect->fault != FAULT_NONE && effect->from < time.to &&
            effect->to > time.from &&
            (effect->unable ||
             (measure_effect_fault(m, effect)->kind != FAULT_SLOW &&
              measure_harm_least_wait(measure_effect_fault(m, effect)) > QUIET_NS / 2))) {
            until = nanos_max(until, nanos_add(effect->to, QUIET_NS / 2));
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
    if (measure_presence_has_fed_stream(m, left, lately)) {
        return true;
    }
    bool *is_seen = ARENA_ARRAY(m->scratch, bool, m->scenario->traffic.request_count);
    struct recurrence returns = {.count = 0};
    for (size_t i = 0; i < m->arrivals.count; i++) {
        if (m->arrivals.events[i]->node == left && m->arrivals.events[i]->at >= late.from &&
            m->arrivals.events[i]->at < late.to) {
            measure_recurrence_add(m, &returns, m->arrivals.events[i]->at);
        }
    }
    for (size_t i = m->arrivals.count; i > 0 && m->arrivals.events[i - 1]->at >= late.from; i--) {
        const struct event *event = m->arrivals.events[i - 1];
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

/* Returns how long it took until the first caller came to where the name leads, or 0. Where
   requests lose their numbers, any bytes count. */
static nanos time_to_follow(const struct measure_state *m, uint16_t home, struct interval time)
{
    const struct event_list arrivals =
        m->arrivals.count > 0 ? m->arrivals : m->events[EVENT_CALLED];

    for (size_t i = 0; i < arrivals.count && arrivals.events[i]->at < time.to; i++) {
        const struct event *event = arrivals.events[i];
        if (event->at >= time.from && event->node == home) {
            return event->at - time.from;
        }
    }
    return 0;
}

/* Returns from when no name led to the node in that time: its end, if one still did. */
static nanos nameless_from(const struct measure_state *m, uint16_t node, struct interval time)
{
    for (size_t i = 0; i < m->scenario->host_count; i++) {
        time.from = nanos_max(time.from, led_there_until(m, &m->scenario->hosts[i], node, time.to));
    }
    return time.from;
}

/* Returns when the node last fed a stream in that time, or LONG_AGO. Where the client does not
   tell, that is known only until another stub has seen a stream. */
static nanos last_fed(const struct measure_state *m, uint16_t node, struct interval time)
{
    const struct event_list *executed = &m->events[EVENT_EXECUTED];
    const struct event_list *events = &m->events[EVENT_STREAM_EVENT];
    bool is_here = false;
    bool is_elsewhere = false;
    nanos last = LONG_AGO;

    for (size_t i = 0, k = 0; i < events->count && events->events[i]->at < time.to; i++) {
        const struct event *event = events->events[i];
        for (; k < executed->count && executed->events[k]->at <= event->at; k++) {
            if (executed->events[k]->executed.request == REQUEST_NONE) {
                is_here |= executed->events[k]->node == node;
                is_elsewhere |= executed->events[k]->node != node;
            }
        }
        if (event->at > time.from &&
            (event->node == NODE_NONE ? is_here && !is_elsewhere : event->node == node)) {
            last = event->at;
        }
    }
    return last;
}

/* Finds for how long callers still came to the node once all names had left it, which may have been
   by an earlier move. */
static void time_leaving(const struct measure_state *m, struct fault_record *move, uint16_t node,
                         nanos moved)
{
    const struct host *host = m->scenario->faults[move->fault].parameters.host;
    const struct interval time = {moved, next_move(m, host, moved)};

    if (time.from >= time.to || home_of(m, host, moved) == node ||
        led_there_until(m, host, node, moved) == LONG_AGO) {
        return;
    }
    nanos from = nameless_from(m, node, (struct interval){LONG_AGO, time.to});
    move->left_a_name |=
        from == time.to && !measure_presence_came_nobody(m, node, time.to - QUIET_NS, time.to);
    nanos fed = last_fed(m, node, (struct interval){nanos_max(from, moved), time.to});
    if (fed != LONG_AGO) {
        move->streams_stayed = nanos_max(move->streams_stayed, fed - from);
    }
    for (size_t i = m->arrivals.count;
         i > 0 && m->arrivals.events[i - 1]->at > nanos_max(from, moved); i--) {
        const struct event *event = m->arrivals.events[i - 1];
        if (event->node == node && event->at < time.to &&
            confounded_until(m, node, (struct interval){nanos_min(from, moved), event->at}) <
                event->at) {
            move->followed_after = nanos_max(move->followed_after, event->at - from);
            move->was_cut_short |= event->at >= time.to - QUIET_NS / 2;
            move->is_unfinished |= event->at >= m->ret->traffic_end - QUIET_NS / 2;
            return;
        }
    }
}

/* Did the last request of some entry of the mix before that time go to a target of the move? */
static bool has_entry_stayed(const struct measure_state *m, const struct fault_record *move,
                             nanos until)
{
    bool *is_seen = ARENA_ARRAY(m->scratch, bool, m->scenario->traffic.request_count);

    for (size_t i = m->arrivals.count; i > 0; i--) {
        const struct event *event = m->arrivals.events[i - 1];
        const uint16_t mix = m->replies[measure_arrived_request(event)].mix;
        if (event->at < until && !is_seen[mix]) {
            is_seen[mix] = true;
            if (measure_is_among(move->targets, move->target_count, event->node)) {
                return true;
            }
        }
    }
    return false;
}

/* Did nothing come to the node in that time? That is seen only at programs. */
static bool is_never_called(const struct measure_state *m, uint16_t node, struct interval time)
{
    return time.from < time.to && node < m->scenario->node_count &&
           m->scenario->nodes[node].kind == NODE_COMMAND &&
           !measure_presence_was_called(m, node, time);
}

/* Was an old node ever called, and the name's new home never? After a way back,
   or a fault of that home, this is asked only if 1.5 s beyond the time to live were left. */
static bool is_home_uncalled(const struct measure_state *m, const struct host *host, nanos moved,
                             bool is_way_back)
{
    const struct interval time = {moved, next_move(m, host, moved)};
    uint16_t home = home_of(m, host, moved);

    if (!is_never_called(m, home, time)) {
        return false;
    }
    nanos able = confounded_until(m, home, time);
    if ((is_way_back || able > moved) && able > time.to - host->ttl - 3 * QUIET_NS / 2) {
        return false;
    }
    for (uint16_t node = 0; node < m->scenario->node_count; node++) {
        if (led_there_until(m, host, node, moved) != LONG_AGO &&
            measure_presence_was_called(m, node, (struct interval){LONG_AGO, time.to})) {
            return true;
        }
    }
    return false;
}

/* Programs may use another port than the one that is watched, and stay at the old node unseen. Once
   that is gone they have had to follow. */
bool measure_presence_is_unvisited(const struct measure_state *m, const struct fault_record *move)
{
    const struct fault_parameters *how = &m->scenario->faults[move->fault].parameters;
    const struct interval time = {move->applied, next_move(m, how->host, move->applied)};

    return move->target_count > 0 && is_never_called(m, how->to, time) &&
           is_never_called(m, move->targets[0], time) &&
           confounded_until(m, move->targets[0], time) == time.from;
}

/* Is it the name of what only other programs ask, such as a database? */
static bool is_inner(const struct fault_record *move)
{
    return !move->was_active && !move->was_met;
}

/* Programs may call seldom, so what counts is their last call at the old node before the first at
   the new one. */
nanos measure_presence_stay_of_programs(const struct measure_state *m,
                                        const struct fault_record *move)
{
    const struct fault_parameters *how = &m->scenario->faults[move->fault].parameters;
    const struct event_list *calls = &m->events[EVENT_CALLED];
    const nanos until = next_move(m, how->host, move->applied);
    nanos stay = 0;

    if (!is_inner(move) || how->to >= m->scenario->node_count) {
        return 0;
    }
    for (size_t i = measure_events_before(calls, (struct moment){.at = move->applied});
         i < calls->count && calls->events[i]->at < until; i++) {
        if (calls->events[i]->node == how->to) {
            return stay;
        }
        if (measure_is_among(move->targets, move->target_count, calls->events[i]->node)) {
            stay = calls->events[i]->at - move->applied;
        }
    }
    return 0;
}

/* Where callers are seen at the target, measure_presence_follow_move() asks more of them. */
bool measure_presence_have_programs_stayed(const struct measure_state *m,
                                           const struct fault_record *move)
{
    const struct host *host = m->scenario->faults[move->fault].parameters.host;
    bool are_unnumbered = !scenario_client_is_seen(&m->scenario->client) && m->arrivals.count == 0;

    return (is_inner(move) && is_home_uncalled(m, host, move->applied, false)) ||
           ((is_inner(move) || are_unnumbered) && move->hold != NANOS_NEVER &&
            is_home_uncalled(m, host, move->cleared, true));
}

void measure_presence_follow_move(const struct measure_state *m, struct fault_record *move)
{
    const struct fault *fault = &m->scenario->faults[move->fault];
    const struct fault_parameters *how = &fault->parameters;
    /* What comes later is caused by the questions of `verify`. */
    const struct interval held = {move->applied, nanos_min(move->cleared, m->ret->traffic_end)};

    move->followed_after = time_to_follow(m, how->to, held);
    if (how->to >= m->scenario->node_count) {
        return; /* It leads nowhere, or to no node: who keeps the old address does well. */
    }
    move->was_shunned = measure_presence_came_nobody(m, how->to, held.from, held.to) ||
                        is_anybody_behind(m, how->host, move->applied);
    move->left_an_entry = has_entry_stayed(m, move, next_move(m, how->host, move->applied));
    /* With `for` the name leads back, which is a move, too. */
    if (move->hold != NANOS_NEVER) {
        const struct interval back = {move->cleared, next_move(m, how->host, move->cleared)};
        uint16_t home = home_of(m, how->host, back.from);
        move->was_shunned |= is_anybody_behind(m, how->host, move->cleared);
        if (confounded_until(m, home, back) == back.from) {
            move->followed_after = nanos_max(move->followed_after, time_to_follow(m, home, back));
        }
    }
    for (uint16_t node = 0; node < m->scenario->node_count; node++) {
        time_leaving(m, move, node, move->applied);
        if (move->hold != NANOS_NEVER) {
            time_leaving(m, move, node, move->cleared);
        }
    }
}
