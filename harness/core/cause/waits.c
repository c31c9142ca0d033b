/* What did callers wait for? */
#include "core/cause/parts.h"

/* For so long a node may be down before its probes are missed. */
#define UNPROBED_MAX  (3 * NANOS_PER_S)
/* Where the harness itself was often that late, a program has waited for a processor. */
#define BUSY_LATENESS (5 * NANOS_PER_MS)
enum { CROWD = 5 };

static nanos latency_of(const struct trip *trip)
{
    return trip->record->ended - trip->record->due;
}

static bool met_silence(const struct inquest *q, const struct trip *trip)
{
    return trip->blow != nullptr && trip->blow->felt == FELT_SILENCE &&
           (trip->blow->fault->kind != FAULT_PARTITION ||
            cause_visit_at(trip, trip->blow->node) != nullptr) &&
           trip->blow->node < q->scenario->node_count && trip->record->outcome != OUTCOME_UNSENT;
}

/* When the request got away from the node that was hit, or ended. */
static nanos left_at(const struct trip *trip)
{
    const struct visit *next = cause_visit_elsewhere(trip, trip->blow->node);

    return nanos_min(next != nullptr ? next->from : NANOS_NEVER, trip->record->ended);
}

/* ---- The limit of an attempt ---- */

/* Of a client that is not seen it is the least that its longest attempt can have taken. */
static nanos longest_attempt(const struct inquest *q, const struct trip *trip)
{
    const struct request_record *record = trip->record;
    nanos longest = 0;
    int64_t there = 0;

    for (const struct visit *visit = trip->visits; visit != nullptr; visit = visit->next) {
        if (visit->node == trip->blow->node) {
            longest = nanos_max(longest, visit->to - visit->from);
            there++;
        }
    }
    if (q->sees_attempts) {
        return longest;
    }
    int64_t attempts =
        trip->attempts > 0 && q->knows_attempts
            ? (int64_t)trip->attempts - (record->success && record->node != trip->blow->node)
            : nanos_max(there, (int64_t)cause_nodes_hit(q, record->due, record->ended));
    return (left_at(trip) - record->due) / nanos_max(attempts, 1);
}

/* The first request that the blow disturbed stood behind no other, so its wait is the client's
   patience and not the length of a queue. */
static const struct trip *first_to_meet(const struct inquest *q, const struct trip *victim)
{
    const struct trip *trip = q->trips;

    while (trip != victim && !(trip->blow == victim->blow && trip->record->disturbed)) {
        trip++;
    }
    return trip;
}

static bool tell_limit(struct inquest *q, const struct trip *trip)
{
    const struct request_record *record = trip->record;
    const struct blow *blow = trip->blow;
    nanos waited = longest_attempt(q, trip);
    bool stayed = left_at(trip) == record->ended && !(q->knows_attempts && trip->attempts > 1);
    bool sat_it_out = stayed && record->ended >= blow->to &&
                      waited * 10 >= (blow->to - blow->from) * 9 && waited >= 2 * NANOS_PER_S;
    bool is_in_body = blow->fault->kind == FAULT_STALL || blow->fault->kind == FAULT_TRICKLE;
    bool had_limit =
        q->sees_attempts ? waited - CAUSE_MOMENT <= q->scenario->client.attempt_timeout : !stayed;

    /* A busy program is late with its next attempt, but it has said when the first one timed
       out. */
    nanos out = cause_believed_from(q, blow->node, BELIEF_FAILED, record->due);
    const struct event *belief = cause_belief_at(q, record->client, blow->node, out);
    if (!q->sees_attempts && !stayed && belief != nullptr && belief->at == out &&
        cause_says_timeout(belief)) {
        waited = nanos_min(waited, out - record->due);
    }
    if (waited < q->target - q->target / 20 && !sat_it_out) {
        return false;
    }
    cause_tell(q, is_in_body && !had_limit ? CAUSE_NO_BODY_LIMIT : CAUSE_LONG_LIMIT, trip,
               "an attempt waited %s for %s%s%s%s", cause_time(q, waited),
               cause_node(q, blow->node), sat_it_out ? ", as long as the fault lasted" : "",
               q->target == NANOS_NEVER ? "" : "; the target is ",
               q->target == NANOS_NEVER ? "" : cause_time(q, q->target));
    return true;
}

static bool find_limit(struct inquest *q)
{
    const struct blow *judged = nullptr;

    for (size_t i = 0; i < q->victim_count; i++) {
        const struct trip *trip = q->victims[i];
        /* A shorter limit would only make it fail sooner. */
        bool failed_anyway = metric_unit(q->missed->metric) != UNIT_NANOS && trip->record->failed &&
                             trip->record->outcome != OUTCOME_UNFINISHED;
        if (!met_silence(q, trip) || failed_anyway || (!q->sees_attempts && trip->blow == judged)) {
            continue;
        }
        judged = trip->blow;
        if (tell_limit(q, q->sees_attempts ? trip : first_to_meet(q, trip))) {
            return true;
        }
    }
    return false;
}

/* ---- Other waits ---- */

static bool was_left_waiting(const struct inquest *q, const struct trip *trip)
{
    if (!met_silence(q, trip) || !trip->entry->idempotent ||
        (!q->sees_attempts && !trip->record->success)) {
        return false;
    }
    const struct event *belief = cause_belief_at(q, trip->record->client, trip->blow->node,
                                                 left_at(trip) - 3 * CAUSE_MOMENT);
    return belief != nullptr && belief->belief.belief == BELIEF_FAILED &&
           belief->at > trip->record->due &&
           (q->sees_attempts || cause_nodes_hit(q, trip->record->due, trip->record->ended) == 1);
}

/* A node that is only slow logs a request as soon as it comes. */
static bool hides_arrivals(const struct blow *blow)
{
    return blow != nullptr && blow->fault->kind != FAULT_SLOW;
}

/* Most of its time had passed before a node heard of it. */
static bool began_late(const struct inquest *q, const struct trip *trip)
{
    const struct visit *first = trip->visits;

    return first != nullptr && first->from <= trip->record->ended &&
           (first->from - trip->record->started) * 2 > latency_of(trip) &&
           latency_of(trip) > CAUSE_MOMENT &&
           (q->sees_attempts ||
            !hides_arrivals(cause_blow_on(q, first->node, trip->record->due, first->from)));
}

static bool waited_for_probe(const struct inquest *q, const struct trip *trip)
{
    for (size_t node = 0; q->sees_attempts && began_late(q, trip) && node < q->scenario->node_count;
         node++) {
        if (cause_was_probed(q, (uint16_t)node, trip->record->started,
                             trip->record->started + NANOS_PER_MS)) {
            return true;
        }
    }
    return false;
}

/* Its only attempt began late, and the request before it was held up as well. */
static bool waited_in_queue(const struct inquest *q, const struct trip *trip)
{
    const struct trip *before = trip - (trip > q->trips);

    if (!scenario_client_is_external(&q->scenario->client) || !began_late(q, trip) ||
        !before->record->disturbed || cause_is_limited(q, trip->visits->node) ||
        q->measurement->start_lateness.p99 > BUSY_LATENESS) {
        return false;
    }
    if (q->knows_attempts) {
        return trip->attempts == 1;
    }
    /* No silent node can have held it meanwhile. */
    return trip->visits->next == nullptr && !hides_arrivals(trip->blow) &&
           cause_nodes_hit(q, trip->record->due, trip->record->ended) <= 1;
}

/* Returns the word by which the client had put the silent node on trial when the request came. */
static const struct event *trial_met(const struct inquest *q, const struct trip *trip)
{
    const struct event *belief = !met_silence(q, trip)
                                     ? nullptr
                                     : cause_belief_at(q, trip->record->client, trip->blow->node,
                                                       trip->record->started + CAUSE_MOMENT);

    return belief != nullptr && belief->belief.belief == BELIEF_PROBING ? belief : nullptr;
}

static bool was_in_crowd(const struct inquest *q, const struct trip *trip)
{
    const struct event *trial = trial_met(q, trip);
    size_t count = 0;

    for (; trial != nullptr && trip > q->trips && trip->record->due >= trial->at && count < CROWD;
         trip--) {
        count += trip->record->disturbed && trial_met(q, trip) == trial;
    }
    return count == CROWD;
}

static bool was_health_check(const struct inquest *q, const struct trip *trip)
{
    return trial_met(q, trip) != nullptr || waited_for_probe(q, trip);
}

static bool came_after_switch(const struct inquest *q, const struct trip *trip)
{
    for (size_t i = 0; met_silence(q, trip) && i < q->measurement->fault_count; i++) {
        const struct fault_record *order = &q->measurement->faults[i];
        const struct fault *fault = &q->scenario->faults[order->fault];
        if (fault->kind == FAULT_SWITCH_TO && order->refusal == nullptr &&
            !scenario_fault_names(fault, trip->blow->node) && order->effective > trip->blow->from &&
            order->effective < trip->record->due &&
            cause_believed_from(q, trip->blow->node, BELIEF_FAILED, trip->blow->from) >
                trip->record->due) {
            return true;
        }
    }
    return false;
}

/* It was the first to come for seconds, and the client had learnt nothing meanwhile. */
static bool found_it_out(const struct inquest *q, const struct trip *trip)
{
    const struct blow *blow = trip->blow;
    nanos due = trip->record->due;

    return met_silence(q, trip) && q->tells_beliefs && due - blow->from >= UNPROBED_MAX &&
           (trip == q->trips || trip[-1].record->due < blow->from) &&
           !cause_was_probed(q, blow->node, blow->from, due) &&
           cause_believed_from(q, blow->node, BELIEF_FAILED, blow->from) >= due;
}

void cause_of_waits(struct inquest *q)
{
    if (!q->sees_attempts && !q->measurement->servers_known) {
        return;
    }
    if (cause_tell_if_common(q, CAUSE_SWITCH_WAITS, came_after_switch,
                             "went to the old node after the client had confirmed the switch") ||
        cause_tell_if_common(
            q, CAUSE_NO_PROBES, found_it_out,
            "went to a node that had been silent for seconds without the client noticing")) {
        return;
    }
    bool is_limit = find_limit(q);
    if (cause_tell_if_common(q, CAUSE_OWN_QUEUE, waited_in_queue,
                             "waited behind others before the first attempt") ||
        cause_is_told(q, CAUSE_PROBES_PASS) ||
        cause_tell_if_common(q, CAUSE_TRIAL_CROWD, was_in_crowd,
                             "went to a silent node while others were trying it already") ||
        cause_tell_if_common(
            q, CAUSE_CALLER_PROBES, was_health_check,
            "waited while the client found out that a failed node was still silent")) {
        return;
    }
    if (!is_limit && !cause_is_told(q, CAUSE_WRONG_BLAME)) {
        cause_tell_if_common(q, CAUSE_LEFT_WAITING, was_left_waiting,
                             "stayed at a silent node after the client had taken it out");
    }
}
