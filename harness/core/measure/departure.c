/* Had callers left a node, so that there was a return to try?

     primary     x frozen ──┤ able
     served by     p p p p p p p p p     they sat it out: a client that never returns looks the same
                   p p b b b b b p p     they left, and came back

   docs/metrics.md, "When a run may pass". */
#include "core/measure/parts.h"

/* Where load is spread, a node has been left once it misses so many of its turns in a row. */
#define MISSED_TURNS 2

/* A built-in client that only retries elsewhere still asks its node first. */
static bool did_without(const struct measure_state *m, const struct request_record *record,
                        uint16_t node, nanos able)
{
    const struct client_settings *client = &m->scenario->client;
    const bool is_by_choice = record->attempts == 1 || !scenario_client_is_seen(client) ||
                              scenario_client_spreads(client);

    return record->unavoidable || (record->failed && record->due >= able) ||
           (record->node != node && record->node != NODE_NONE && is_by_choice);
}

/* Returns when a built-in client first gave the node up in that time, or NANOS_NEVER. */
static nanos given_up_at(const struct measure_state *m, uint16_t node, struct absence absence)
{
    const struct event_list *beliefs = &m->events[EVENT_BELIEF];

    for (size_t i = 0; i < beliefs->count && beliefs->events[i]->at < absence.leave_by; i++) {
        const struct event *event = beliefs->events[i];
        if (event->node == node && event->belief.belief == BELIEF_FAILED &&
            event->at >= absence.from && scenario_client_is_seen(&m->scenario->client)) {
            return event->at;
        }
    }
    return NANOS_NEVER;
}

void measure_find_return(const struct measure_state *m, struct fault_record *fault, uint16_t node,
                         struct absence absence)
{
    const size_t enough =
        scenario_client_spreads(&m->scenario->client) ? MISSED_TURNS * m->scenario->node_count : 1;
    const nanos given_up = given_up_at(m, node, absence);
    size_t row = 0;
    bool has_left = false;

    for (size_t i = measure_requests_first_due(m->ret, absence.from);
         i < m->ret->request_count && m->ret->requests[i].due < absence.limit; i++) {
        const struct request_record *record = &m->ret->requests[i];
        const bool is_home = record->success && record->node == node;
        if ((has_left || record->due > given_up) && is_home && record->ended > absence.able) {
            if (!record->was_trial || scenario_client_spreads(&m->scenario->client)) {
                fault->was_returned_to = true;
                return;
            }
            fault->was_tried = true;
        }
        if (record->due < absence.leave_by && did_without(m, record, node, absence.able)) {
            has_left |= ++row >= enough || record->unavoidable;
        } else if (is_home) {
            row = 0;
        }
    }
}
