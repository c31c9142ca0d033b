/* Why has an expectation no figure, and what would give it one? */
#include "core/verdict/proof/proof.h"
#include "core/verdict/register.h"

/* Did a fault meet callers, and is not judged since it left no node that could answer? */
static bool was_swallowed(const struct measurement *measurement, uint32_t fault)
{
    for (size_t i = 0; i < measurement->fault_count; i++) {
        const struct fault_record *record = &measurement->faults[i];
        if ((fault == FAULT_NONE || record->fault == fault) && record->was_active &&
            record->disturbance < measurement->disturbance_count &&
            !measurement->disturbances[record->disturbance].was_active) {
            return true;
        }
    }
    return false;
}

static bool has_only_started(const struct review *review, uint32_t fault)
{
    for (size_t i = 0; i < review->measurement->fault_count; i++) {
        const struct fault_record *record = &review->measurement->faults[i];
        if (record->fault == fault) {
            return review->scenario->faults[fault].kind == FAULT_RESTART && !record->opens;
        }
    }
    return false;
}

/* What a figure needs, where that is easily overlooked. */
static const char *need_text(const struct measurement *measurement, enum metric metric)
{
    if (metric == METRIC_FAILBACK) {
        return "; it needs a node that callers have reason to return to, and that is back ('for') "
               "for 1 s or more before the end or its next fault, and long enough for more than a "
               "trial";
    }
    if (metric == METRIC_STREAM_SWITCHOVER && !measurement->are_feeders_known) {
        return "; it needs a client that tells the 'node' of each event; else bound 'stream_gap'";
    }
    if (metric == METRIC_STREAM_SWITCHOVER) {
        return "; it needs a stream that was on a node of that fault, and left it or fell silent; "
               "for a service behind the node, bound 'stream_gap'";
    }
    if (metric == METRIC_DETECTION) {
        return "; it needs a client that gives the node up, and tells so";
    }
    if (metric == METRIC_WRONG_EJECTIONS) {
        return "; it needs a client that tells of each node that it gives up, and no stub with a "
               "'capacity'";
    }
    if (metric == METRIC_FIRST_SUCCESS) {
        return "; it needs a success at another node while the fault holds";
    }
    if (metric == METRIC_LOST || metric == METRIC_DUPLICATES) {
        return "; of writes it needs one that a node is known to have accepted, and one since the "
               "first fault";
    }
    if (metric == METRIC_CORRUPTED) {
        return "; it needs a success with a body that is not compressed, and its hash";
    }
    if (metric == METRIC_STREAM_LOST || metric == METRIC_STREAM_DUPLICATED) {
        return "; it needs events that have numbers, {\"event\":N}, up to the end, and that go on "
               "from node to node";
    }
    return metric == METRIC_SWITCH_TIME ? "; it needs an order that the client takes, to a node "
                                          "that does not serve it already"
                                        : "";
}

static const char *lacking_text(const struct review *review, const struct expectation *expectation,
                                const struct disturbance *disturbance)
{
    const struct measurement *measurement = review->measurement;

    if (disturbance->unreached) {
        return arena_printf(review->arena,
                            "'%s' was not measured: callers who came while the fault held were "
                            "answered, but no request of theirs reached a node before its answer",
                            expectation->name);
    }
    const char *whose =
        disturbance->kind == DISTURBANCE_FAULT && disturbance->fault_count > 0
            ? arena_printf(
                  review->arena, "of '%s'",
                  review->scenario->faults[measurement->faults[disturbance->faults[0]].fault].id)
            : "that it is about";
    bool is_one_of_many = expectation->fault == FAULT_NONE && review->scenario->fault_count > 1;
    return arena_printf(
        review->arena, "'%s' could not be measured in the disturbance %s%s%s", expectation->name,
        whose, need_text(measurement, expectation->metric),
        is_one_of_many ? "; if another fault is meant, move the bound to its 'expect'" : "");
}

static bool counts_right_answers(enum metric metric)
{
    return metric == METRIC_DOWNTIME || metric == METRIC_SUCCESSES ||
           metric == METRIC_SUCCESS_RATIO ||
           (metric >= METRIC_LATENCY_OK_P50 && metric <= METRIC_LATENCY_OK_MAX);
}

static const char *aim_text(const struct scenario *scenario)
{
    if (scenario->client.profile == PROFILE_EXEC && scenario->traffic.rate_micro == 0) {
        return "'current' is the one that does, if the client's events tell their 'node'";
    }
    for (size_t i = 0; i < scenario->fault_count; i++) {
        if (scenario->faults[i].target == TARGET_CURRENT &&
            !scenario_client_is_seen(&scenario->client) && !scenario_has_only_stubs(scenario)) {
            return "name that one: where requests cannot be read, 'current' is the first node";
        }
    }
    return "'current' is the one that does";
}

const char *verdict_why_not_measured(const struct review *review,
                                     const struct expectation_result *result)
{
    const struct expectation *expectation = result->expectation;
    const char *doubt = verdict_why_finds_prove_nothing(review);

    if (expectation->metric == METRIC_LOST && doubt != nullptr) {
        return arena_printf(review->arena, "'%s' was not measured: %s", expectation->name, doubt);
    }
    if (expectation->metric == METRIC_DUPLICATES && review->measurement->accompanied_writes > 0) {
        return arena_printf(review->arena, "'%s' was not measured: %s", expectation->name,
                            verdict_uncounted_duplicates(review));
    }
    if (expectation->metric == METRIC_LOST && review->measurement->verify_is_unanswered) {
        return arena_printf(
            review->arena,
            "'%s' was not measured: for some write 'verify' got no answer that settles it; check "
            "its path, have the serving node%s say 404 for a missing write, and bring back the "
            "nodes that are down ('for')",
            expectation->name, review->scenario->leader.enabled ? " and the leader" : "");
    }
    if (review->measurement->streams.is_self_counted &&
        (expectation->metric == METRIC_STREAM_LOST ||
         expectation->metric == METRIC_STREAM_DUPLICATED)) {
        return arena_printf(review->arena, "'%s' was not measured: " VERDICT_COUNTS_EVENTS,
                            expectation->name);
    }
    if (review->measurement->unjudged_answers > 0 && counts_right_answers(expectation->metric)) {
        return arena_printf(review->arena, "'%s' was not measured: %s", expectation->name,
                            verdict_why_unjudged(review));
    }
    if (!verdict_is_per_disturbance(expectation->metric, expectation->fault)) {
        return arena_printf(review->arena, "'%s' could not be measured in this run%s",
                            expectation->name, need_text(review->measurement, expectation->metric));
    }
    if (result->disturbance != DISTURBANCE_NONE) {
        return lacking_text(review, expectation,
                            &review->measurement->disturbances[result->disturbance]);
    }
    if (was_swallowed(review->measurement, expectation->fault)) {
        return arena_printf(review->arena,
                            "'%s' was not measured: no node was left that could answer; spare one, "
                            "or bring one back ('for') before the end and bound '%s' in the "
                            "'expect' at the top",
                            expectation->name, metric_word(verdict_dark_metric(review->scenario)));
    }
    if (expectation->fault != FAULT_NONE && has_only_started(review, expectation->fault)) {
        return arena_printf(review->arena,
                            "'%s' was not measured: '%s' starts a node that is down, which "
                            "disturbs nobody; move the bound to the fault that ended it",
                            expectation->name, review->scenario->faults[expectation->fault].id);
    }
    const char *fault = expectation->fault == FAULT_NONE
                            ? "no fault"
                            : arena_printf(review->arena, "fault '%s'",
                                           review->scenario->faults[expectation->fault].id);
    bool may_hide_stream = expectation->metric == METRIC_STREAM_SWITCHOVER &&
                           review->scenario->client.profile == PROFILE_EXEC &&
                           review->scenario->traffic.rate_micro > 0;
    return arena_printf(
        review->arena, "'%s' was not measured: %s disturbed %s node that was serving (%s)%s",
        expectation->name, fault, expectation->fault == FAULT_NONE ? "a" : "no",
        aim_text(review->scenario),
        may_hide_stream ? "; a stream counts only if the client's events tell their 'node'" : "");
}

const char *verdict_partial_count(const struct review *review)
{
    for (size_t i = 0; i < review->scenario->expectation_count; i++) {
        const struct expectation *bound = &review->scenario->expectations[i];
        int64_t seen = review->measurement->metrics[bound->metric].value;
        if (verdict_is_upper_bound(bound) && review->measurement->is_partial[bound->metric] &&
            seen > 0) {
            const char *why = verdict_register_why_unseen(review, bound->metric);
            return arena_printf(
                review->arena, "'%s' is %lld or more, as not all could be counted%s%s", bound->name,
                (long long)seen, why != nullptr ? ": " : "",
                why != nullptr ? why : need_text(review->measurement, bound->metric));
        }
    }
    return nullptr;
}

void verdict_doubt_unlogged_attempts(const struct review *review, struct expectation_result *result)
{
    const struct measurement *measurement = review->measurement;
    const struct expectation *bound = result->expectation;
    uint64_t unlogged = 0;

    if (bound->metric != METRIC_ATTEMPTS_PER_REQUEST || result->verdict != VERDICT_PASS ||
        scenario_client_is_seen(&review->scenario->client)) {
        return;
    }
    for (size_t i = 0; i < measurement->fault_count; i++) {
        const struct fault *fault = &review->scenario->faults[measurement->faults[i].fault];
        if ((fault->kind == FAULT_RESET && fault->parameters.after_bytes == 0) ||
            (fault->kind == FAULT_BLACKHOLE && fault->parameters.direction != DIRECTION_OUT)) {
            unlogged += measurement->faults[i].hits;
        }
    }
    int64_t most =
        result->actual.value + (int64_t)(unlogged * RATIO_ONE / measurement->request_count);
    if (verdict_judge(bound, figure_of(most), 0).verdict == VERDICT_FAIL) {
        result->verdict = VERDICT_INCONCLUSIVE;
        result->reason = REASON_NOT_MEASURED;
        result->why = arena_printf(
            review->arena,
            "'%s' would be missed with the %llu resets or dropped packets that no node could "
            "log; unless these were health checks, the client keeps asking that node",
            bound->name, (unsigned long long)unlogged);
    }
}
