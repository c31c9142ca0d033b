/* Did a figure keep its bound by something that the client did not do?

     delay a         x───────────────────────────────
     pause b                             x──┤
     served by           a   a   a   b b    b b b
     first_success   ├───┤ by the slow node, which counts only because b was hit later

   docs/metrics.md, "When a run may pass". */
#include "core/verdict/proof/proof.h"
#include "scenario/rate.h"

static const char *first_success_text(const struct review *review,
                                      const struct disturbance *disturbance)
{
    const struct fault_record *faults = review->measurement->faults;
    nanos success = disturbance->onset + disturbance->figures[METRIC_FIRST_SUCCESS].value;
    const char *later = nullptr;
    bool is_of_target = false;

    for (size_t i = 0; i < disturbance->fault_count; i++) {
        const struct fault_record *record = &faults[disturbance->faults[i]];
        if (record->onset > success) {
            later = review->scenario->faults[record->fault].id;
        }
        for (size_t k = 0; record->onset <= success && k < record->target_count; k++) {
            is_of_target |= disturbance->takeovers[record->targets[k]] == success;
        }
    }
    return later == nullptr || !is_of_target
               ? nullptr
               : arena_printf(review->arena,
                              "'first_success' is an answer of a node that was hit, and counts "
                              "only since '%s' followed; give that fault a scenario of its own",
                              later);
}

static const char *detection_text(const struct review *review,
                                  const struct disturbance *disturbance)
{
    nanos detected = disturbance->onset + disturbance->figures[METRIC_DETECTION].value;

    for (size_t i = 0; i < review->measurement->fault_count; i++) {
        const struct fault_record *order = &review->measurement->faults[i];
        const struct fault *fault = &review->scenario->faults[order->fault];
        if (fault->kind == FAULT_ISOLATE && order->refusal == nullptr &&
            order->planned <= detected && order->cleared > detected &&
            verdict_share_a_node(order->targets, order->target_count, disturbance->targets,
                                 disturbance->target_count)) {
            return arena_printf(review->arena,
                                "'detection' is that of the operator, as '%s' took the node out "
                                "before the client did; let it come later",
                                fault->id);
        }
    }
    return nullptr;
}

/* A moment of dark time ends a disturbance, but not its fault. */
static bool is_unrecovered_to_the_end(const struct measurement *measurement, uint32_t index)
{
    const struct disturbance *disturbance = &measurement->disturbances[index];

    for (size_t i = index; i < measurement->disturbance_count; i++) {
        if (measurement->disturbances[i].recovered) {
            return false;
        }
    }
    return nanos_max(disturbance->end, measurement->faults[disturbance->faults[0]].cleared) >=
           measurement->traffic_end;
}

static const char *relapses_text(const struct review *review, uint32_t index)
{
    const struct disturbance *disturbance = &review->measurement->disturbances[index];
    int64_t disturbed = disturbance->figures[METRIC_FAILED_REQUESTS].value +
                        disturbance->figures[METRIC_SLOW_REQUESTS].value;
    size_t count = review->measurement->request_count;
    bool was_last_disturbed = count > 0 && review->measurement->requests[count - 1].disturbed;

    return (disturbed >= QUIET_REQUESTS || was_last_disturbed) &&
                   is_unrecovered_to_the_end(review->measurement, index) &&
                   !verdict_is_bounded(review, METRIC_SWITCHOVER, index)
               ? "callers never recovered, so that there could be no 'relapses'; add to expect: "
                 "'switchover: < 5s'"
               : nullptr;
}

static bool is_judged(const struct review *review, enum metric metric, uint32_t index)
{
    const struct disturbance *disturbance = &review->measurement->disturbances[index];

    return disturbance->was_active && disturbance->kind == DISTURBANCE_FAULT &&
           disturbance->figures[metric].state == FIGURE_VALUE &&
           verdict_is_bounded(review, metric, index);
}

/* Where load is spread and the scenario does not say so, some other node answers at once. */
static const char *undeclared_spread_text(const struct review *review, uint32_t index)
{
    const struct measurement *measurement = review->measurement;
    const struct disturbance *disturbance = &measurement->disturbances[index];
    size_t turns = 0;

    if (scenario_client_is_seen(&review->scenario->client) ||
        disturbance->kind != DISTURBANCE_FAULT || verdict_is_visitor(review->scenario) ||
        verdict_is_bounded(review, METRIC_SWITCHOVER, index)) {
        return nullptr;
    }
    bool was_at_target = false;
    size_t end = measure_requests_first_due(measurement, disturbance->onset);
    for (size_t i = measure_requests_first_due(measurement, disturbance->onset - QUIET_NS); i < end;
         i++) {
        const struct request_record *record = &measurement->requests[i];
        if (record->node != NODE_NONE && record->ended < disturbance->onset) {
            bool is_at_target = verdict_share_a_node(&record->node, 1, disturbance->targets,
                                                     disturbance->target_count);
            turns += was_at_target && !is_at_target;
            was_at_target = is_at_target;
        }
    }
    return turns < VERDICT_CALLERS_MIN
               ? nullptr
               : "'first_success' says nothing here, as nodes were serving by turns before the "
                 "fault; bound 'switchover'";
}

/* Returns by entry of the mix the longest wait before the first fault. One entry that always takes
   long says nothing of the others, but a rare one has no measure of its own. */
static const nanos *find_usual_waits(const struct review *review)
{
    const struct measurement *measurement = review->measurement;
    const size_t entries = review->scenario->traffic.request_count;
    nanos *usual = ARENA_ARRAY(review->arena, nanos, entries + 1);
    size_t *counts = ARENA_ARRAY(review->arena, size_t, entries + 1);
    nanos of_all = 0;

    for (size_t i = measure_requests_first_due(measurement, measurement->first_fault); i > 0; i--) {
        const struct request_record *record = &measurement->requests[i - 1];
        if (record->ended < measurement->first_fault && record->mix < entries) {
            usual[record->mix] = nanos_max(usual[record->mix], record->ended - record->due);
            of_all = nanos_max(of_all, usual[record->mix]);
            counts[record->mix]++;
        }
    }
    for (size_t i = 0; i < entries; i++) {
        usual[i] = counts[i] < QUIET_REQUESTS ? of_all : usual[i];
    }
    return usual;
}

/* Callers who are not slow end no `switchover`, even if each of them waits for longer than its
   bound. */
static const char *unresolved_switchover_text(const struct review *review, uint32_t index)
{
    const struct measurement *measurement = review->measurement;
    const struct disturbance *disturbance = &measurement->disturbances[index];
    const struct expectation *bound = verdict_tightest_bound(review, METRIC_SWITCHOVER, index);
    struct uncounted callers = {.count = 0};

    if (bound == nullptr || bound->limit == 0 || bound->limit >= review->scenario->traffic.slow ||
        verdict_is_bounded(review, METRIC_WORST_LATENCY, index) ||
        verdict_is_bounded(review, METRIC_LATENCY_MAX, index)) {
        return nullptr;
    }
    const nanos *usual = find_usual_waits(review);
    size_t end = measure_requests_first_due(measurement, disturbance->end);
    nanos from = disturbance->onset - review->scenario->traffic.slow; /* These may be under way. */
    for (size_t i = measure_requests_first_due(measurement, from); i < end; i++) {
        const struct request_record *record = &measurement->requests[i];
        nanos wait = record->unavoidable ? record->before_dark : record->ended - record->due;
        if (record->due + wait - disturbance->onset > bound->limit && !record->disturbed &&
            record->mix < review->scenario->traffic.request_count &&
            wait - usual[record->mix] - disturbance->lateness_max > bound->limit) {
            uncounted_add(&callers, wait);
        }
    }
    if (callers.count < QUIET_REQUESTS) {
        return nullptr;
    }
    return arena_printf(review->arena,
                        "'%s' leaves out %lld callers who waited for up to %s, as that is below "
                        "'traffic.slow'; lower that to %s, or bound 'worst_latency' too",
                        bound->name, (long long)callers.count,
                        verdict_nanos_text(review->arena, callers.longest),
                        verdict_nanos_text(review->arena, bound->limit));
}

/* The same holds for the silence of a stream. */
static const char *late_event_text(const struct review *review, uint32_t index)
{
    const struct disturbance *disturbance = &review->measurement->disturbances[index];
    const struct expectation *bound = verdict_tightest_bound(review, METRIC_SWITCHOVER, index);

    if (bound == nullptr || bound->limit == 0 ||
        disturbance->event_delay - disturbance->lateness_max <=
            nanos_max(bound->limit, VERDICT_BLINK_NS) ||
        verdict_is_bounded(review, METRIC_STREAM_GAP, index) ||
        verdict_is_bounded(review, METRIC_STREAM_SWITCHOVER, index)) {
        return nullptr;
    }
    return arena_printf(review->arena,
                        "'%s' leaves out an event that came %s late, as that is below "
                        "'traffic.slow'; lower that to %s, or bound 'stream_gap' too",
                        bound->name, verdict_nanos_text(review->arena, disturbance->event_delay),
                        verdict_nanos_text(review->arena, bound->limit));
}

/* The waits under a slight fault are in no figure once another fault has restarted the clock. */
static const char *early_wait_text(const struct review *review, uint32_t index)
{
    const struct measurement *measurement = review->measurement;
    const struct disturbance *disturbance = &measurement->disturbances[index];
    const struct expectation *bound = verdict_tightest_bound(review, METRIC_WORST_LATENCY, index);

    for (size_t i = 1;
         bound != nullptr && disturbance->kind == DISTURBANCE_FAULT && i < disturbance->fault_count;
         i++) {
        const struct fault_record *early = &measurement->faults[disturbance->faults[i]];
        for (size_t k = measure_requests_first_due(measurement, early->onset);
             k < measurement->request_count && measurement->requests[k].due < disturbance->onset;
             k++) {
            nanos wait = measurement->requests[k].ended - measurement->requests[k].due;
            if (wait > bound->limit) {
                return arena_printf(review->arena,
                                    "'%s' leaves out a wait of %s under '%s', before the next "
                                    "fault joined it; let that come later",
                                    bound->name, verdict_nanos_text(review->arena, wait),
                                    review->scenario->faults[early->fault].id);
            }
        }
    }
    return nullptr;
}

static const char *share_text(const struct review *review)
{
    const struct measurement *measurement = review->measurement;

    return 2 * measurement->servers_in_doubt > measurement->request_count &&
                   verdict_is_bounded(review, METRIC_SHARE, DISTURBANCE_NONE)
               ? "most requests got the same answer from two nodes, so 'share' may be that of a "
                 "mirror; ask for a path whose answer names its node"
               : nullptr;
}

/* Traffic goes on until an operation has settled, so the longer it harms callers, the more requests
   come to fill a floor of successes. One above all that `duration` brings only asks for traffic. */
static const char *refilled_floor_text(const struct review *review)
{
    const struct scenario *scenario = review->scenario;
    const struct figure *metrics = review->measurement->metrics;
    int64_t requests = metrics[METRIC_REQUESTS].value;
    int64_t lacking = requests - metrics[METRIC_SUCCESSES].value;

    if (!scenario_has_fault(scenario, FAULT_RUN) || lacking == 0 ||
        verdict_is_bounded(review, METRIC_SUCCESS_RATIO, DISTURBANCE_NONE)) {
        return nullptr;
    }
    int64_t planned = rate_first_from(&scenario->traffic, scenario->duration);
    for (size_t i = 0; i < scenario->expectation_count; i++) {
        const struct expectation *bound = &scenario->expectations[i];
        if (bound->metric == METRIC_SUCCESSES && !verdict_is_upper_bound(bound) &&
            planned - lacking < bound->limit &&
            verdict_judge_in_run(review, bound).verdict == VERDICT_PASS &&
            (bound->limit <= planned ||
             !verdict_is_bounded(review, METRIC_DOWNTIME, DISTURBANCE_NONE))) {
            return arena_printf(review->arena,
                                "%lld callers were not served, and '%s' only holds because the "
                                "operation made %lld requests of %lld; if that is allowed, add to "
                                "expect: 'success_ratio: at least %lld%%'",
                                (long long)lacking, bound->name, (long long)requests,
                                (long long)planned,
                                (long long)(metrics[METRIC_SUCCESS_RATIO].value * 95 / RATIO_ONE));
        }
    }
    return nullptr;
}

/* Callers may wait for a spare too, as for a replica, and nobody is disturbed by that either. */
static const char *short_switchover_text(const struct review *review, uint32_t index)
{
    const struct disturbance *disturbance = &review->measurement->disturbances[index];

    if (verdict_is_swallowed(review->measurement, index) &&
        !is_judged(review, METRIC_SWITCHOVER, index)) {
        return unresolved_switchover_text(review, index);
    }
    if (!is_judged(review, METRIC_SWITCHOVER, index) &&
        (disturbance->was_active || disturbance->kind != DISTURBANCE_FAULT)) {
        return nullptr;
    }
    const char *text = unresolved_switchover_text(review, index);
    return text != nullptr ? text : late_event_text(review, index);
}

const char *verdict_unearned_figure(const struct review *review)
{
    const char *text = share_text(review);

    text = text != nullptr ? text : refilled_floor_text(review);
    for (uint32_t i = 0; text == nullptr && i < review->measurement->disturbance_count; i++) {
        const struct disturbance *disturbance = &review->measurement->disturbances[i];
        if (disturbance->fault_count > 1 && is_judged(review, METRIC_FIRST_SUCCESS, i)) {
            text = first_success_text(review, disturbance);
        }
        if (text == nullptr && is_judged(review, METRIC_FIRST_SUCCESS, i)) {
            text = undeclared_spread_text(review, i);
        }
        text = text != nullptr ? text : short_switchover_text(review, i);
        if (text == nullptr && is_judged(review, METRIC_DETECTION, i)) {
            text = detection_text(review, disturbance);
        }
        if (text == nullptr && is_judged(review, METRIC_RELAPSES, i)) {
            text = relapses_text(review, i);
        }
        if (text == nullptr && is_judged(review, METRIC_WORST_LATENCY, i)) {
            text = early_wait_text(review, i);
        }
    }
    return text;
}
