/* Did callers recover only because the program was back? It counts as away until it is ready and
   answers our question, and may serve them long before:

     restart a    x──┤ port open, serves callers, /ready says 503 ─────┤ ready
     callers      x x x a a a a a a a a a a a a a a a a a a a a a a a a a
                  ├ switchover? ┤

   docs/metrics.md, "Faults". */
#include "core/verdict/proof/proof.h"

/* What was seen of a program since a fault ended it. */
struct reopening {
    nanos open;         /* from then on its port may have taken connections */
    bool is_understood; /* it answered us what all callers ask, so we know when it could not */
};

static struct reopening find_reopening(const struct review *review,
                                       const struct fault_record *record, uint16_t node,
                                       nanos started)
{
    const bool asks_as_all_callers = scenario_common_get(review->scenario) != nullptr &&
                                     review->scenario->traffic.request_count == 1;
    struct reopening found = {.open = NANOS_NEVER};
    bool was_seen = false;

    for (size_t i = 0; i < review->journal->count; i++) {
        const struct event *event = journal_at(review->journal, i);
        if (event->node != node || event->at <= record->effective) {
            continue;
        }
        if (event->kind == EVENT_NODE && event->node_change.state == NODE_STATE_READY) {
            found.open = nanos_min(found.open, event->at - event->node_change.open_for);
            was_seen = true;
        } else if (event->kind == EVENT_ASKED) {
            found.open = event->asked.outcome == OUTCOME_ANSWER ? nanos_min(found.open, event->at)
                                                                : found.open;
            found.is_understood |= asks_as_all_callers && event->asked.outcome == OUTCOME_ANSWER &&
                                   measure_is_sign_of_service(event);
            was_seen = true;
        }
    }
    found.open = was_seen ? found.open : nanos_max(started, record->effective);
    return found;
}

/* May that program have served a caller since its port was open, and before that time? */
static bool may_have_served(const struct review *review, uint16_t node, struct reopening back,
                            nanos until)
{
    const struct measurement *measurement = review->measurement;
    const size_t nodes = review->scenario->node_count;

    if (node >= nodes || measurement->request_count == 0) {
        return node >= nodes ||
               (!back.is_understood && !scenario_client_is_seen(&review->scenario->client));
    }
    for (size_t i = 0; i < measurement->request_count && measurement->requests[i].due < until;
         i++) {
        const struct request_record *request = &measurement->requests[i];
        if (request->success && request->ended > back.open &&
            (request->place == node || (request->place >= nodes && !back.is_understood))) {
            return true;
        }
    }
    return false;
}

/* A page has no quiet second. One task is enough that another node is known to have served, or
   that began and ended while the port was closed. */
static bool has_page_done_without(const struct review *review, const struct fault_record *record,
                                  uint16_t node, nanos open)
{
    const struct measurement *measurement = review->measurement;
    const size_t nodes = review->scenario->node_count;

    for (size_t i = 0;
         i < measurement->request_count && measurement->requests[i].due < record->cleared; i++) {
        const struct request_record *task = &measurement->requests[i];
        const bool was_elsewhere = node < nodes && task->node < nodes && task->node != node &&
                                   task->ended > record->applied;
        if (task->success &&
            (was_elsewhere || (task->due > record->effective && task->ended < open))) {
            return true;
        }
    }
    return false;
}

static const char *early_return_text(const struct review *review,
                                     const struct disturbance *disturbance,
                                     const struct fault_record *record)
{
    const struct fault *fault = &review->scenario->faults[record->fault];
    const nanos started = verdict_started_again(fault, record);
    const bool is_page = review->scenario->client.page.given;
    const nanos recovered = is_page
                                ? disturbance->end
                                : nanos_max(disturbance->quiet_from, disturbance->onset) + QUIET_NS;

    for (size_t i = 0; record->was_active && started < recovered && i < record->target_count; i++) {
        const uint16_t node = record->targets[i];
        if (review->scenario->nodes[node].kind == NODE_STUB) {
            continue;
        }
        const struct reopening back = find_reopening(review, record, node, started);
        if (back.open < nanos_min(recovered, record->cleared - VERDICT_BLINK_NS) &&
            (is_page ? !has_page_done_without(review, record, node, back.open)
                     : may_have_served(review, node, back, recovered))) {
            return arena_printf(
                review->arena,
                "'%s' shows no switchover: '%s' may have served again after %s, before callers "
                "were seen to do without it; keep it away for longer, by 'kill' with 'for'",
                fault->id, review->scenario->nodes[node].name,
                verdict_nanos_text(review->arena, back.open - record->applied));
        }
    }
    return nullptr;
}

const char *verdict_early_return(const struct review *review)
{
    const struct measurement *measurement = review->measurement;
    const char *text = nullptr;

    for (uint32_t i = 0; text == nullptr && i < measurement->disturbance_count; i++) {
        const struct disturbance *disturbance = &measurement->disturbances[i];
        const bool is_judged = disturbance->was_active && disturbance->recovered &&
                               disturbance->kind == DISTURBANCE_FAULT &&
                               verdict_tightest_bound(review, METRIC_SWITCHOVER, i) != nullptr;
        for (size_t k = 0; is_judged && text == nullptr && k < disturbance->fault_count; k++) {
            text = early_return_text(review, disturbance,
                                     &measurement->faults[disturbance->faults[k]]);
        }
    }
    return text;
}
