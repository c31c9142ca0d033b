/* Did callers come to the version that each turn of an upgrade put before them? */
#include "core/measure/presence/presence.h"

struct interval measure_presence_time_of_version(const struct measure_state *m,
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

/* A built-in client may take a 5xx to another node, so that no figure shows it. Did the node give
   nothing else to some entry of the mix in that time, although it had served that before? */
static bool has_failed_an_entry(const struct measure_state *m, uint16_t node, struct interval time)
{
    struct tries {
        bool was_served_before, was_served, has_failed_unseen;
    } *by_entry = ARENA_ARRAY(m->scratch, struct tries, m->scenario->traffic.request_count + 1);

    for (size_t i = 0; i < m->attempt_count; i++) {
        const struct attempt *attempt = &m->attempts[i];
        if (!attempt->known || attempt->record == RECORD_NONE || attempt->node != node ||
            attempt->outcome != OUTCOME_ANSWER || attempt->start >= time.to) {
            continue;
        }
        const struct request_record *record = &m->ret->requests[attempt->record];
        struct tries *tries = &by_entry[record->mix];
        if (attempt->start < time.from) {
            tries->was_served_before |= attempt->status < 500;
        } else {
            tries->was_served |= attempt->status < 500;
            tries->has_failed_unseen |= attempt->status >= 500 && record->success;
        }
    }
    for (size_t i = 0; i < m->scenario->traffic.request_count; i++) {
        if (by_entry[i].was_served_before && by_entry[i].has_failed_unseen &&
            !by_entry[i].was_served) {
            return true;
        }
    }
    return false;
}

/* A request may have come, if nobody knows where it went. One that was due before may have the
 * answer of the old version, however late it ended. */
void measure_presence_find_callers_of_version(struct measure_state *m, struct fault_record *turn)
{
    struct interval time = measure_presence_time_of_version(m, turn);
    uint16_t node = turn->targets[0];
    bool is_service = node >= m->scenario->node_count;
    bool has_fed = is_service || measure_presence_has_fed_stream(m, node, time);
    const bool *is_well = measure_presence_find_well_served(m);
    bool has_kept_one = is_service || m->ret->request_count == 0;

    m->ret->new_version_fed_stream |= !turn->is_way_back && has_fed;
    if (m->ret->met_new_version == nullptr) {
        m->ret->met_new_version =
            ARENA_ARRAY(m->arena, bool, m->scenario->traffic.request_count + 1);
    }
    for (size_t i = 0; i < m->ret->request_count; i++) {
        const struct request_record *record = &m->ret->requests[i];
        if (!record->failed && is_well[record->request] && record->due >= time.from &&
            record->due < time.to && record->mix < m->scenario->traffic.request_count &&
            (is_service || record->place == node || record->place == NODE_NONE)) {
            m->ret->met_new_version[record->mix] |= !turn->is_way_back;
            has_kept_one = true;
        }
    }
    turn->failed_an_entry =
        scenario_client_is_seen(&m->scenario->client) && has_failed_an_entry(m, node, time);
    /* Callers may all come, and all go on to another node. */
    turn->was_shunned = !has_kept_one || measure_presence_has_starved_streams(m, node, time) ||
                        measure_presence_came_nobody(m, node, time.from, time.to);
}
