/* Did callers take for good what the fault `corrupt` had changed? Servers that keep no log do not
   tell what they sent. But a body is whole if somebody had got the same one before any byte was
   changed. Later it may come from a cache that has kept a changed one:

     corrupt            ├──────────────┤
     bodies    a   a      a   b   a        b      b is not proven to be whole
 */
#include "core/measure/answers/answers.h"

#include "core/stats.h"

/* Under TLS a changed byte ends the connection, and reaches no caller. An answer that is of no
   known node may be a copy, and so be exposed long after the fault. */
static bool was_exposed(const struct measure_state *m, const struct request_record *record)
{
    const bool is_unknown = m->servers[record->request] == NODE_NONE;

    for (size_t i = 0; i < m->ret->fault_count; i++) {
        const struct fault_record *fault = &m->ret->faults[i];
        if (m->scenario->faults[fault->fault].kind != FAULT_CORRUPT || fault->hits == 0 ||
            record->ended < fault->applied || (record->started > fault->cleared && !is_unknown)) {
            continue;
        }
        for (size_t k = 0; k < fault->target_count; k++) {
            uint16_t node = fault->targets[k];
            if ((is_unknown || measure_servers_include(m, record->request, node)) &&
                !m->scenario->nodes[node].url.is_tls) {
                return true;
            }
        }
    }
    return false;
}

/* No two events are the same, so nothing shows that one was whole, unless TLS guards it. */
static void count_unproven_events(struct measure_state *m, const struct fault_record *fault)
{
    const struct event_list *all = &m->events[EVENT_STREAM_EVENT];

    if (fault->hits == 0 || m->scenario->faults[fault->fault].by_chance) {
        return;
    }
    for (size_t i = 0; i < all->count && all->events[i]->at < fault->cleared; i++) {
        const struct event *event = all->events[i];
        bool is_exposed = false;
        for (size_t k = 0; k < fault->target_count; k++) {
            uint16_t node = fault->targets[k];
            is_exposed |= (event->node == node || event->node == NODE_NONE) &&
                          !m->scenario->nodes[node].url.is_tls;
        }
        m->ret->streams.unproven +=
            is_exposed && event->at > fault->effective && !event->stream.dropped;
    }
}

nanos measure_answers_first_corruption(const struct measure_state *m)
{
    nanos first = NANOS_NEVER;

    for (size_t i = 0; i < m->ret->fault_count; i++) {
        if (m->scenario->faults[m->ret->faults[i].fault].kind == FAULT_CORRUPT) {
            first = nanos_min(first, m->ret->faults[i].applied);
        }
    }
    return first;
}

void measure_answers_count_unproven(struct measure_state *m)
{
    if (!scenario_has_fault(m->scenario, FAULT_CORRUPT)) {
        return;
    }
    bool *is_exposed = ARENA_ARRAY(m->scratch, bool, m->request_ids + 1);
    int64_t *whole = ARENA_ARRAY(m->scratch, int64_t, m->request_ids + 1);
    size_t count = 0;
    const nanos first = measure_answers_first_corruption(m);

    for (size_t i = 0; i < m->ret->fault_count; i++) {
        if (m->scenario->faults[m->ret->faults[i].fault].kind == FAULT_CORRUPT) {
            count_unproven_events(m, &m->ret->faults[i]);
        }
    }
    for (uint32_t request = 0; request < m->request_ids; request++) {
        uint32_t record = m->record_of[request];
        is_exposed[request] = record != RECORD_NONE && was_exposed(m, &m->ret->requests[record]);
        bool is_witness = m->replies[request].ended < first ||
                          (!is_exposed[request] && scenario_client_is_seen(&m->scenario->client));
        if (is_witness && m->replies[request].has_body_hash) {
            whole[count++] = (int64_t)m->replies[request].body_hash;
        }
    }
    stats_sort(whole, count);
    for (size_t i = 0; i < m->ret->request_count; i++) {
        const struct request_record *record = &m->ret->requests[i];
        struct reply *reply = &m->replies[record->request];
        bool is_whole =
            reply->has_body_hash && stats_contains(whole, count, (int64_t)reply->body_hash);
        reply->may_be_damaged = is_exposed[record->request] && !is_whole;
        m->ret->unproven_bodies += record->success && reply->may_be_damaged;
    }
}
