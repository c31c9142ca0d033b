/* Does a `failback` that kept its bound rest on a moment between two faults of its node?

     flap primary    x─ down ─┤ trial x─ down ─┤ ... never used again
     failback                 ├──┤ kept        ├───── never, but this phase met nobody

   Or on the node of another fault, which the one that is meant has joined? Or on one of several
   nodes, while another never came back? Or on a later fault, which drove callers back? Or
   on the faults after which it was quick? Or on an instance of the client that had never left? Or
   on a node that counted as able only once they were back? Or on faults that callers sat out?

   docs/metrics.md, "When a run may pass". */
#include "core/verdict/proof/proof.h"

/* A later fault of the same node meets nobody just because callers have not come back to it. */
static const char *failback_text(const struct review *review, const struct expectation *bound,
                                 uint32_t judged)
{
    const struct measurement *measurement = review->measurement;
    const struct disturbance *first = &measurement->disturbances[judged];

    for (size_t i = judged + 1;
         i < measurement->disturbance_count && !measurement->disturbances[i].was_active; i++) {
        const struct disturbance *later = &measurement->disturbances[i];
        struct figure failback = later->figures[METRIC_FAILBACK];
        if (failback.state != FIGURE_ABSENT &&
            verdict_share_a_node(later->targets, later->target_count, first->targets,
                                 first->target_count) &&
            verdict_shortfall(failback, bound->comparison, bound->limit) > 0) {
            return arena_printf(review->arena,
                                "'%s' rests on a moment between two faults of the node; after the "
                                "later one, which met nobody, it was %s; try one long fault",
                                bound->name,
                                verdict_figure_text(review->arena, METRIC_FAILBACK, failback));
        }
    }
    return nullptr;
}

static const char *borrowed_text(const struct review *review, const struct expectation *bound,
                                 uint32_t judged)
{
    const struct measurement *measurement = review->measurement;
    const struct disturbance *disturbance = &measurement->disturbances[judged];

    if (bound->fault == FAULT_NONE || disturbance->figures[METRIC_FAILBACK].state != FIGURE_VALUE) {
        return nullptr;
    }
    for (size_t i = 0; i < disturbance->fault_count; i++) {
        const struct fault_record *record = &measurement->faults[disturbance->faults[i]];
        if (record->fault == bound->fault && record->least_failback.state != FIGURE_ABSENT) {
            return nullptr;
        }
    }
    return arena_printf(review->arena,
                        "'%s' is that of another fault, which came together with '%s'; this one's "
                        "node was not back in time, or not needed; let them come further apart",
                        bound->name, review->scenario->faults[bound->fault].id);
}

/* What the requests of an instance tell. One that only retried elsewhere may not have given its
   node up, and one that makes a trial of it has. */
enum whereabouts { AT_HOME, RETRIED_ELSEWHERE, AWAY };

/* Returns where each instance begins. Where load is spread, requests do not show that one has left
   the node, so those that gave it up under the fault begin as away. */
static enum whereabouts *first_whereabouts(const struct review *review,
                                           const struct fault_record *fault)
{
    const struct client_settings *client = &review->scenario->client;
    enum whereabouts *instances = ARENA_ARRAY(review->arena, enum whereabouts, client->instances);

    for (size_t i = 0; scenario_client_spreads(client) && i < review->journal->count; i++) {
        const struct event *event = journal_at(review->journal, i);
        if (event->kind == EVENT_BELIEF && event->belief.belief == BELIEF_FAILED &&
            event->at >= fault->applied && event->at < fault->cleared &&
            event->belief.client < client->instances &&
            verdict_share_a_node(fault->targets, fault->target_count, &event->node, 1)) {
            instances[event->belief.client] = AWAY;
        }
    }
    return instances;
}

/* An instance that had no request during the fault is still at its node. Returns true if only
   such instances used the node, while one that had left was still elsewhere after the limit. */
static bool is_of_those_who_stayed(const struct review *review, const struct fault_record *fault,
                                   nanos limit)
{
    const struct measurement *measurement = review->measurement;
    const struct client_settings *client = &review->scenario->client;
    enum whereabouts *instances = first_whereabouts(review, fault);
    const bool spreads = scenario_client_spreads(client);
    const nanos from = spreads ? fault->cleared : fault->applied;
    bool has_any_stayed = false;

    for (size_t i = measure_requests_first_due(measurement, from); i < measurement->request_count;
         i++) {
        const struct request_record *record = &measurement->requests[i];
        if (!record->success || record->node == NODE_NONE || record->client >= client->instances) {
            continue;
        }
        enum whereabouts *is = &instances[record->client];
        bool is_home = verdict_share_a_node(fault->targets, fault->target_count, &record->node, 1);
        bool is_retry = record->attempts > 1 && scenario_client_is_seen(client) && !spreads;
        bool is_over = record->due >= fault->cleared;
        if (is_home && record->was_trial && !spreads) {
            *is = AWAY;
        } else if (is_home && !is_retry) {
            if (is_over && *is == AWAY) {
                return false;
            }
            has_any_stayed |= is_over;
            *is = AT_HOME;
        } else if (!is_home && (!is_over || *is != AT_HOME)) {
            if (record->due > nanos_add(fault->cleared, limit)) {
                return has_any_stayed;
            }
            *is = is_retry && *is != AWAY ? RETRIED_ELSEWHERE : AWAY;
        }
    }
    return false;
}

/* Returns when the node, started anew, first showed a question that it serves; or NANOS_NEVER. */
static nanos first_sign_of(const struct journal *journal, uint16_t node, nanos ended)
{
    for (size_t i = 0; i < journal->count; i++) {
        const struct event *event = journal_at(journal, i);
        if (event->kind == EVENT_ASKED && event->node == node && event->at > ended &&
            measure_is_sign_of_service(event)) {
            return event->asked.right ? NANOS_NEVER : event->at;
        }
    }
    return NANOS_NEVER;
}

/* What bascule asks for may be missing until a caller has written it. The clock then starts when it
   should stop. Returns for how long callers had stayed away from such a node, or 0. */
static nanos wait_before_able(const struct review *review, const struct fault_record *fault)
{
    const struct measurement *measurement = review->measurement;
    nanos longest = 0;

    for (size_t k = 0; verdict_hits_program(review->scenario, fault) && k < fault->target_count;
         k++) {
        const nanos sign = first_sign_of(review->journal, fault->targets[k], fault->effective);
        for (size_t i = measure_requests_first_due(measurement, sign);
             i < measurement->request_count && measurement->requests[i].due < fault->cleared; i++) {
            if (measurement->requests[i].node == fault->targets[k] &&
                measurement->requests[i].success) {
                longest = nanos_max(longest, measurement->requests[i].due - sign);
                break;
            }
        }
    }
    return longest;
}

static const char *unearned_text(const struct review *review, const struct expectation *bound,
                                 uint32_t judged)
{
    const struct measurement *measurement = review->measurement;
    const struct disturbance *disturbance = &measurement->disturbances[judged];

    for (size_t i = 0; i < disturbance->fault_count; i++) {
        const struct fault_record *record = &measurement->faults[disturbance->faults[i]];
        const struct fault *fault = &review->scenario->faults[record->fault];
        if (disturbance->figures[METRIC_FAILBACK].state != FIGURE_VALUE ||
            (bound->fault != FAULT_NONE && bound->fault != record->fault)) {
            continue;
        }
        if (record->was_driven_back) {
            return arena_printf(
                review->arena,
                "'%s' may be no choice of the client: after '%s' callers came back "
                "only when their other node, or a service, was hit; let that come later",
                bound->name, fault->id);
        }
        const nanos wait = wait_before_able(review, record);
        if (wait > bound->limit) {
            return arena_printf(
                review->arena,
                "'%s' leaves out %s in which the node of '%s' answered, but the first GET of the "
                "mix not rightly until callers were back; put a GET first that is always right",
                bound->name, verdict_nanos_text(review->arena, wait), fault->id);
        }
        if (is_of_those_who_stayed(review, record, bound->limit)) {
            return arena_printf(review->arena,
                                "'%s' is that of an instance of the client that had never left the "
                                "node of '%s'; raise the rate, or try one instance",
                                bound->name, fault->id);
        }
        if (verdict_never_returned(measurement, fault, record, QUIET_NS)) {
            return arena_printf(review->arena,
                                "'%s' is only that of the nodes which came back, and one of '%s' "
                                "was not ready again; see its log, or lengthen 'duration'",
                                bound->name, fault->id);
        }
    }
    return nullptr;
}

/* Trials alone give no figure, so other faults or runs would speak for this one. */
static const char *overdue_text(const struct review *review, const struct expectation *bound,
                                uint32_t judged)
{
    const struct disturbance *disturbance = &review->measurement->disturbances[judged];

    for (size_t i = 0; i < disturbance->fault_count; i++) {
        const struct fault_record *record = &review->measurement->faults[disturbance->faults[i]];
        if (disturbance->figures[METRIC_FAILBACK].state == FIGURE_ABSENT &&
            record->least_failback.state == FIGURE_VALUE &&
            verdict_shortfall(record->least_failback, bound->comparison, bound->limit) > 0) {
            return arena_printf(
                review->arena,
                "'%s' leaves out '%s', after which it was %s at least, with no more than trials "
                "or retries; leave more time after it",
                bound->name, review->scenario->faults[record->fault].id,
                verdict_figure_text(review->arena, METRIC_FAILBACK, record->least_failback));
        }
    }
    return nullptr;
}

static bool is_judged(const struct review *review, const struct expectation *bound, uint32_t index)
{
    return bound->metric == METRIC_FAILBACK &&
           review->measurement->disturbances[index].was_active &&
           verdict_is_upper_bound_on(review, bound, index);
}

/* One return is enough for a bound at the top: a blip beside a failover takes nothing from it. */
static const char *sat_out_text(const struct review *review, const struct expectation *bound)
{
    const struct measurement *measurement = review->measurement;
    const struct fault_record *sat_out = nullptr;

    for (uint32_t k = 0; k < measurement->disturbance_count; k++) {
        const struct disturbance *disturbance = &measurement->disturbances[k];
        for (size_t i = 0; is_judged(review, bound, k) && i < disturbance->fault_count; i++) {
            const struct fault_record *record = &measurement->faults[disturbance->faults[i]];
            if (record->was_returned_to) {
                return nullptr;
            }
            if (record->least_failback.state == FIGURE_VALUE) {
                sat_out = record;
            }
        }
    }
    if (sat_out == nullptr) {
        return nullptr;
    }
    return arena_printf(
        review->arena,
        sat_out->was_tried
            ? "'%s' is only that of a trial after '%s', and callers stayed at another node; bound "
              "it at a fault of the node to which they are to return"
            : "'%s' was not tried: callers never left the node of '%s', so a client "
              "that does not return would keep it too; lengthen 'for', or use 'kill'",
        bound->name, review->scenario->faults[sat_out->fault].id);
}

const char *verdict_passing_failback(const struct review *review)
{
    const struct measurement *measurement = review->measurement;
    const char *text = nullptr;

    for (size_t i = 0; i < review->scenario->expectation_count; i++) {
        const struct expectation *bound = &review->scenario->expectations[i];
        for (uint32_t k = 0; text == nullptr && k < measurement->disturbance_count; k++) {
            if (is_judged(review, bound, k)) {
                text = failback_text(review, bound, k);
                text = text != nullptr ? text : borrowed_text(review, bound, k);
                text = text != nullptr ? text : unearned_text(review, bound, k);
                text = text != nullptr ? text : overdue_text(review, bound, k);
            }
        }
        text = text != nullptr ? text : sat_out_text(review, bound);
    }
    return text;
}
