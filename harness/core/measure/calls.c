/* How did callers fare at one node? */
#include "core/measure/calls.h"

#include "core/measure/answers/answers.h"

bool measure_call_has_failed(const struct measure_state *m, uint32_t record, enum outcome outcome,
                             uint16_t status)
{
    const struct traffic *traffic = &m->scenario->traffic;
    uint16_t mix = record == RECORD_NONE ? UINT16_MAX : m->ret->requests[record].mix;

    switch (outcome) {
    case OUTCOME_ANSWER:
        return mix < traffic->request_count
                   ? measure_answers_judge_status(&traffic->requests[mix], status) == SERVICE_FAILED
                   : status >= 500;
    case OUTCOME_REFUSED:
    case OUTCOME_CONNECT_TIMEOUT:
    case OUTCOME_RESET:
    case OUTCOME_TRUNCATED:
    case OUTCOME_TIMEOUT:
    case OUTCOME_UNFINISHED:
        return true;
    case OUTCOME_MOVED:
    case OUTCOME_BEATEN:
    case OUTCOME_CANCELLED:
    case OUTCOME_CLIENT_ERROR:
    case OUTCOME_UNSENT:
    case OUTCOMES:
        break;
    }
    return false;
}

static struct call_at_node call_of(const struct measure_state *m, uint32_t record,
                                   struct interval time, enum outcome outcome, uint16_t status)
{
    return (struct call_at_node){.time = time,
                                 .record = record,
                                 .was_served = outcome == OUTCOME_ANSWER && status < 400,
                                 .has_failed = measure_call_has_failed(m, record, outcome, status)};
}

size_t measure_calls_at(const struct measure_state *m, uint16_t node, nanos since,
                        struct call_at_node **ret)
{
    const bool is_seen = scenario_client_is_seen(&m->scenario->client);
    bool *came_later = ARENA_ARRAY(m->scratch, bool, m->request_ids + 1);
    size_t count = 0;

    *ret = ARENA_ARRAY(m->scratch, struct call_at_node,
                       (is_seen ? m->attempt_count : m->arrivals.count) + 1);
    for (size_t i = 0; is_seen && i < m->attempt_count; i++) {
        const struct attempt *attempt = &m->attempts[i];
        if (attempt->known && attempt->node == node && attempt->purpose != PURPOSE_PROBE &&
            attempt->start >= since) {
            (*ret)[count++] =
                call_of(m, attempt->record, (struct interval){attempt->start, attempt->end},
                        attempt->outcome, attempt->status);
        }
    }
    for (size_t i = m->arrivals.count; !is_seen && i > 0 && m->arrivals.events[i - 1]->at >= since;
         i--) {
        const struct event *arrival = m->arrivals.events[i - 1];
        uint32_t request = measure_arrived_request(arrival);
        if (arrival->node == node && m->record_of[request] != RECORD_NONE) {
            const struct request_record *record = &m->ret->requests[m->record_of[request]];
            (*ret)[count++] =
                call_of(m, m->record_of[request], (struct interval){arrival->at, record->ended},
                        came_later[request] ? OUTCOME_RESET : record->outcome, record->status);
        }
        came_later[request] = true;
    }
    return count;
}
