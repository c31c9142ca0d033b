/* Why did a client take a node back too soon or too late, or never notice that it was ill? */
#include "base/text.h"
#include "core/cause/parts.h"

enum { FLAPS_MIN = 4 };

/* Did the fault hold all around that moment, and hurt a request afterwards? */
static void judge_return(struct inquest *q, const struct event *back)
{
    const struct blow *blow =
        cause_blow_on(q, back->node, back->at + CAUSE_MOMENT, back->at - CAUSE_MOMENT);
    for (size_t k = 0; blow != nullptr && k < q->measurement->request_count; k++) {
        const struct trip *trip = &q->trips[k];
        if (trip->blow == blow && trip->record->due >= back->at &&
            (trip->record->disturbed || trip->attempts > 1)) {
            cause_tell(q, CAUSE_PROBES_PASS, trip,
                       "a probe brought %s back at %s, although its fault held until %s",
                       cause_node(q, back->node), cause_time(q, back->at), cause_time(q, blow->to));
            return;
        }
    }
}

/* Did a write fail at a node that had passed a trial while it refused all writes? */
static bool came_after_trial(const struct inquest *q, const struct trip *trip)
{
    if (trip->blow == nullptr || trip->blow->fault->kind != FAULT_WRONG_ROLE) {
        return false;
    }
    const struct event *back =
        cause_belief_at(q, trip->record->client, trip->blow->node, trip->record->due);
    return back != nullptr && back->at > trip->blow->from &&
           back->belief.belief == BELIEF_HEALTHY && text_equal(back->belief.why, "trial");
}

void cause_of_trials(struct inquest *q)
{
    cause_tell_if_common(q, CAUSE_READ_TRIAL, came_after_trial,
                         "wrote to a node that a read had brought back");
}

void cause_of_false_returns(struct inquest *q, nanos from, nanos to)
{
    for (size_t node = 0; node < q->scenario->node_count; node++) {
        for (size_t i = 0; i < q->beliefs[node].count && !cause_is_told(q, CAUSE_PROBES_PASS);
             i++) {
            const struct event *back = q->beliefs[node].items[i];
            if (back->belief.belief != BELIEF_HEALTHY || back->at < from || back->at > to ||
                !(text_equal(back->belief.why, "probe") ||
                  text_equal(back->belief.why, "passed"))) {
                continue;
            }
            judge_return(q, back);
        }
    }
}

void cause_of_flapping(struct inquest *q)
{
    for (size_t node = 0; node < q->scenario->node_count; node++) {
        nanos first = 0;
        nanos longest = 0;
        size_t count = 0;
        for (size_t i = 0; i < q->blow_count; i++) {
            const struct blow *blow = &q->blows[i];
            nanos out = blow->node == node
                            ? cause_believed_from(q, blow->node, BELIEF_FAILED, blow->from)
                            : NANOS_NEVER;
            if (out <= blow->to) {
                nanos length = cause_believed_from(q, blow->node, BELIEF_HEALTHY, out) - out;
                first = count++ == 0 ? length : first;
                longest = nanos_max(longest, length);
            }
        }
        if (count >= FLAPS_MIN && longest / 2 < first && longest < q->measurement->drain_end) {
            cause_tell(q, CAUSE_EARLY_RETURN, nullptr,
                       "%s was taken out %zu times, and never for longer than %s",
                       cause_node(q, (uint16_t)node), count, cause_time(q, longest));
        }
    }
}

/* A client that knows the node to be well and stays where it is has chosen so: that is no cause. */
void cause_of_absence(struct inquest *q)
{
    for (size_t i = 0; i < q->blow_count; i++) {
        const struct blow *blow = &q->blows[i];
        nanos due = nanos_min(nanos_add(blow->to, q->target), q->measurement->traffic_end);
        const struct event *belief = cause_belief_at(q, 0, blow->node, due);
        if (belief == nullptr || belief->belief.belief == BELIEF_HEALTHY ||
            due - blow->to < q->target / 2 || text_equal(belief->belief.why, "isolated") ||
            cause_blow_on(q, blow->node, blow->to + 1, due) != nullptr) {
            continue;
        }
        const char *name = cause_node(q, blow->node);
        if (belief->belief.belief == BELIEF_FAILED) {
            bool unprobed = q->sees_attempts && !cause_was_probed(q, blow->node, blow->to, due);
            cause_tell(q, unprobed ? CAUSE_NO_PROBES : CAUSE_NEVER_BACK, nullptr,
                       "%s was well from %s on, and at %s still counted as failed%s", name,
                       cause_time(q, blow->to), cause_time(q, due),
                       unprobed ? "; no probe had gone to it" : "");
        } else if (due - belief->at > 2 * NANOS_PER_S) {
            cause_tell(q, CAUSE_TRIAL_STUCK, nullptr,
                       "%s was put on trial at %s, and still was at %s", name,
                       cause_time(q, belief->at), cause_time(q, due));
        }
    }
}

void cause_of_blindness(struct inquest *q)
{
    for (size_t i = q->measurement->request_count; i-- > 0;) {
        const struct trip *trip = &q->trips[i];
        const struct blow *blow = trip->blow;
        nanos due = trip->record->due;
        if (blow == nullptr || blow->fault->kind != FAULT_UNHEALTHY ||
            trip->record->node != blow->node || due - blow->from < 3 * NANOS_PER_S ||
            cause_nodes_hit(q, due, due) >= q->scenario->node_count) {
            continue;
        }
        bool unprobed = q->sees_attempts && !cause_was_probed(q, blow->node, blow->from, due);
        cause_tell(q, unprobed ? CAUSE_NO_PROBES : CAUSE_HEALTH_IGNORED, trip,
                   "%s still got requests %s after its health check had begun to fail",
                   cause_node(q, blow->node), cause_time(q, due - blow->from));
        return;
    }
}
