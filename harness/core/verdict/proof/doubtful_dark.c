/* Was it really dark? Not if a node served callers meanwhile. Nor does anybody know if one would
   not talk to bascule: a node that wants the certificate or the name that its load balancer has
   answers none of our questions, and so seems never to be back.

     kill a     x──────┤ ready, and serves, unseen ─────────────
     pause b                     x───────┤
                                 ├ dark? ┤

   docs/faults.md, "Programs that end or begin". */
#include "core/verdict/page.h"
#include "core/verdict/proof/proof.h"

/* Returns when the node was ready after that time; NANOS_NEVER if it has ever served a question. */
static nanos mute_since(const struct journal *journal, uint16_t node, nanos after)
{
    nanos ready = NANOS_NEVER;
    bool was_asked = false;

    for (size_t i = 0; i < journal->count; i++) {
        const struct event *event = journal_at(journal, i);
        if (event->node == node && event->kind == EVENT_ASKED) {
            if (measure_is_sign_of_service(event)) {
                return NANOS_NEVER;
            }
            was_asked = true;
        } else if (event->node == node && event->kind == EVENT_NODE && event->at > after &&
                   event->node_change.state == NODE_STATE_READY) {
            ready = nanos_min(ready, event->at);
        }
    }
    return was_asked ? ready : NANOS_NEVER;
}

static bool has_become_dark(const struct measurement *measurement, nanos from, nanos to)
{
    for (size_t i = 0; i < measurement->dark_start_count; i++) {
        if (from < measurement->dark_starts[i] && measurement->dark_starts[i] < to) {
            return true;
        }
    }
    return false;
}

static bool has_dark_ended_since(const struct measurement *measurement, nanos since)
{
    for (size_t i = 0; i < measurement->disturbance_count; i++) {
        if (measurement->disturbances[i].kind == DISTURBANCE_RECOVERY &&
            since < measurement->disturbances[i].onset - VERDICT_BLINK_NS) {
            return true;
        }
    }
    return false;
}

/* Does a bound leave out, as unavoidable, a caller who was harmed for longer than `slow` since? */
static bool is_anybody_excused_since(const struct review *review, nanos since)
{
    const struct scenario *scenario = review->scenario;
    bool leaves_out = false;

    for (size_t i = 0; i < scenario->expectation_count; i++) {
        enum metric metric = scenario->expectations[i].metric;
        leaves_out |= metric == METRIC_FAILED_REQUESTS || metric == METRIC_SLOW_REQUESTS ||
                      metric == METRIC_WORST_LATENCY;
    }
    for (size_t i = 0; leaves_out && i < review->measurement->request_count; i++) {
        const struct request_record *record = &review->measurement->requests[i];
        if (record->unavoidable && record->ended - scenario->traffic.slow > since) {
            return true;
        }
    }
    return false;
}

/* May a node that the fault ended have been back unseen, in dark time? One that is seen only by the
   first caller whom it serves may have waited long for that. */
static bool may_have_been_back(const struct review *review, const struct fault_record *record,
                               uint16_t node)
{
    const struct measurement *measurement = review->measurement;
    const struct fault *fault = &review->scenario->faults[record->fault];

    if (verdict_started_again(fault, record) == NANOS_NEVER) {
        return false;
    }
    const nanos ready = mute_since(review->journal, node, record->applied);
    return has_become_dark(measurement, ready,
                           nanos_min(record->cleared, measurement->traffic_end)) ||
           (ready != NANOS_NEVER && verdict_never_returned(measurement, fault, record, 0) &&
            (has_dark_ended_since(measurement, ready) || is_anybody_excused_since(review, ready)));
}

static const char *served_text(const struct review *review, const struct false_dark *dark)
{
    const struct traffic_request *entry = &review->scenario->traffic.requests[dark->mix];
    const char *name = review->scenario->nodes[dark->node].name;

    return arena_printf(
        review->arena,
        "%u caller%s of %s %s left out as unavoidable, although '%s', which counted as unable, "
        "served that meanwhile; let the other fault come when '%s' is well again%s",
        dark->excused, dark->excused == 1 ? "" : "s", entry->path,
        dark->excused == 1 ? "is" : "are", name, name,
        review->scenario->nodes[dark->node].kind == NODE_STUB
            ? ""
            : ", or put a GET that it serves first in 'requests'");
}

const char *verdict_doubtful_dark(const struct review *review)
{
    const struct scenario *scenario = review->scenario;
    const struct measurement *measurement = review->measurement;

    if (measurement->false_dark.excused > 0) {
        return served_text(review, &measurement->false_dark);
    }
    if (measurement->dark_start_count == 0 || scenario_client_is_seen(&scenario->client)) {
        return nullptr;
    }
    for (size_t i = 0; i < measurement->fault_count; i++) {
        const struct fault_record *record = &measurement->faults[i];
        for (size_t k = 0; k < record->target_count; k++) {
            if (may_have_been_back(review, record, record->targets[k])) {
                return arena_printf(review->arena,
                                    "'%s' was ready again and served none of bascule's own "
                                    "requests, so nobody knows whether harm after that was "
                                    "unavoidable; see its log, and let bascule ask it as its "
                                    "callers do ('url', 'tls', 'headers')",
                                    scenario->nodes[record->targets[k]].name);
            }
        }
    }
    return nullptr;
}

/* A program that comes back as a standby refuses callers, and so counts as unable. The next fault
   then makes it dark, and no bound on `switchover` or waits is held against it. Returns the fault
   that was to be over by then; nullptr if there is none, or if the time without answers is bounded.
 */
static const struct fault *overdue_fault(const struct review *review,
                                         const struct fault_record *record)
{
    const struct measurement *measurement = review->measurement;

    if (!record->was_active || record->disturbance == DISTURBANCE_NONE ||
        measurement->disturbances[record->disturbance].was_active ||
        scenario_count_nodes(review->scenario, record->targets, record->target_count) >=
            review->scenario->node_count ||
        !(verdict_is_bounded(review, METRIC_SWITCHOVER, record->disturbance) ||
          verdict_is_bounded(review, METRIC_FIRST_SUCCESS, record->disturbance) ||
          verdict_is_bounded(review, METRIC_PAGE_WAIT, record->disturbance) ||
          verdict_is_bounded(review, METRIC_DETECTION, record->disturbance) ||
          verdict_is_bounded(review, METRIC_WORST_LATENCY, record->disturbance) ||
          verdict_is_bounded(review, METRIC_SLOW_REQUESTS, record->disturbance)) ||
        verdict_is_bounded(review, verdict_dark_metric(review->scenario), record->disturbance) ||
        verdict_is_bounded(review, METRIC_DOWNTIME, DISTURBANCE_NONE)) {
        return nullptr;
    }
    for (const struct fault_record *before = measurement->faults; before < record; before++) {
        const struct fault *fault = &review->scenario->faults[before->fault];
        if (verdict_started_again(fault, before) < record->applied &&
            before->cleared > record->onset && verdict_hits_program(review->scenario, before)) {
            return fault;
        }
    }
    return nullptr;
}

const char *verdict_unable_standby(const struct review *review, const struct fault_record *record)
{
    const struct fault *before = overdue_fault(review, record);
    const enum metric metric = verdict_dark_metric(review->scenario);

    if (before == nullptr) {
        return nullptr;
    }
    const char *doubt = metric == METRIC_PAGE_WELL ? nullptr : verdict_doubtful_dark(review);
    if (doubt != nullptr) {
        return doubt; /* No bound would settle that one. */
    }
    return arena_printf(review->arena,
                        "the node of '%s' had not answered right again, so that none was left to "
                        "switch to; if it is a standby, add to expect: '%s: %s'",
                        before->id, metric_word(metric),
                        metric == METRIC_PAGE_WELL ? verdict_page_well_floor(review, 0) : "< 5s");
}
