/* An upgrade, an order and the move of a name put something new before callers. Did they come? */
#include "core/measure/presence/presence.h"
#include "core/measure/shutdown.h"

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

/* Did streams go without data from a node that had to show some? It has to for each entry that has
   tried it and moved on. Any entry will do where streams are the only callers, or where those of a
   client program may have tried it unseen. */
static bool has_starved_streams(const struct measure_state *m, uint16_t node, struct interval time)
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

/* Who came to the version of that turn? A request may have, if nobody knows where it went. One that
   was due before may have the answer of the old version, however late it ended. */
static void find_callers_of_version(struct measure_state *m, struct fault_record *turn)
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
    turn->was_shunned = !has_kept_one || has_starved_streams(m, node, time) ||
                        measure_presence_came_nobody(m, node, time.from, time.to);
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
                           (is_emptied && (has_starved_streams(m, node, since) ||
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
            find_callers_of_version(m, record);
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
