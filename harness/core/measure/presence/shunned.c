/* An upgrade and the move of a name put something new before callers. Did they come? */
#include "core/measure/presence/presence.h"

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

/* May callers come to that node for another reason than this move's name, or not be served there?
 */
static bool is_beside_the_name(const struct measure_state *m, const struct fault_record *move,
                               nanos from)
{
    const struct scenario *scenario = m->scenario;

    for (size_t i = 0; i < scenario->host_count; i++) {
        const struct host *host = &scenario->hosts[i];
        if (host != scenario->faults[move->fault].parameters.host &&
            host->node == move->targets[0]) {
            return true;
        }
    }
    for (size_t i = 0; i < m->ret->fault_count; i++) {
        const struct fault_record *other = &m->ret->faults[i];
        if (other != move && other->applied < move->cleared && other->cleared > from &&
            measure_presence_targets(other, move->targets[0])) {
            return true;
        }
    }
    return false;
}

/* One process of several, or one connection of a pool, may never follow the name. It shows at the
   old node in the last second of the move, if the old answer had run out a second before. */
static bool has_somebody_stayed(const struct measure_state *m, const struct fault_record *move)
{
    nanos ttl = m->scenario->faults[move->fault].parameters.host->ttl;
    nanos to = nanos_min(move->cleared, m->ret->traffic_end);
    nanos from = to - QUIET_NS;

    if (move->target_count == 0 || from < nanos_add(move->applied, ttl + QUIET_NS) ||
        is_beside_the_name(m, move, from)) {
        return false;
    }
    const struct event_list arrivals = measure_arrivals_of_callers(m);
    return has_arrival(&arrivals, move->targets[0], from, to);
}

void measure_presence_find_shunned(struct measure_state *m)
{
    for (size_t i = 0; i < m->ret->fault_count; i++) {
        struct fault_record *record = &m->ret->faults[i];
        const struct fault *fault = &m->scenario->faults[record->fault];
        if (fault->kind == FAULT_UPGRADE && record->target_count > 0) {
            record->was_shunned = is_version_shunned(m, record);
        } else if (fault->kind == FAULT_NAME && !scenario_client_is_seen(&m->scenario->client)) {
            record->was_shunned =
                came_nobody(m, fault->parameters.to, record->applied, record->cleared) ||
                has_somebody_stayed(m, record);
        }
    }
}
