/* Was it really dark? Not if a node served callers meanwhile. Nor does anybody know if one would
   not talk to bascule: a node that wants the certificate or the name that its load balancer has
   answers none of our questions, and so seems never to be back.

     kill a     x──────┤ ready, and serves, unseen ─────────────
     pause b                     x───────┤
                                 ├ dark? ┤

   docs/faults.md, "Programs that end or begin". */
#include "core/verdict/parts.h"

/* Returns when the node was ready after that time; NANOS_NEVER if it has ever served a question. */
static nanos mute_since(const struct journal *journal, uint16_t node, nanos after)
{
    nanos ready = NANOS_NEVER;
    bool was_asked = false;

    for (size_t i = 0; i < journal->count; i++) {
        const struct event *event = journal_at(journal, i);
        if (event->node == node && event->kind == EVENT_ASKED) {
            if (event->asked.right ||
                (event->asked.outcome == OUTCOME_ANSWER && event->asked.status < 500)) {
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

static nanos last_dark_end(const struct measurement *measurement)
{
    nanos end = 0;

    for (size_t i = 0; i < measurement->disturbance_count; i++) {
        if (measurement->disturbances[i].kind == DISTURBANCE_RECOVERY) {
            end = measurement->disturbances[i].onset;
        }
    }
    return end;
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
    const nanos dark_end = last_dark_end(measurement);

    if (measurement->false_dark.excused > 0) {
        return served_text(review, &measurement->false_dark);
    }
    if (dark_end == 0 || scenario_client_is_seen(&scenario->client)) {
        return NULL;
    }
    for (size_t i = 0; i < measurement->fault_count; i++) {
        const struct fault_record *record = &measurement->faults[i];
        bool is_away =
            verdict_never_returned(measurement, &scenario->faults[record->fault], record, 0);
        for (size_t k = 0; is_away && k < record->target_count; k++) {
            if (mute_since(review->journal, record->targets[k], record->applied) <
                dark_end - VERDICT_BLINK_NS) {
                return arena_printf(review->arena,
                                    "'%s' was ready again and served none of bascule's own "
                                    "requests, so nobody knows "
                                    "whether harm after that was unavoidable; see its log, and let "
                                    "bascule ask it as "
                                    "its callers do ('url', 'tls', 'headers')",
                                    scenario->nodes[record->targets[k]].name);
            }
        }
    }
    return NULL;
}
