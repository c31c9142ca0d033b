/* Which expectations bound which harm? One does if more of that harm could make it miss. So the
   figure of the best run (`failed_requests.min`) bounds nothing, and neither does a median of
   latencies: half of the callers may wait for ever behind it. */
#include "core/verdict/proof/proof.h"

uint32_t verdict_judged_in(const struct measurement *measurement,
                           const struct request_record *record)
{
    bool is_judged = record->disturbance != DISTURBANCE_NONE &&
                     measurement->disturbances[record->disturbance].was_active;

    return is_judged ? record->disturbance : DISTURBANCE_NONE;
}

static bool has_disturbance(const struct review *review, uint32_t disturbance, uint32_t fault)
{
    return disturbance != DISTURBANCE_NONE &&
           (fault == FAULT_NONE ||
            verdict_disturbance_has_fault(review->measurement, disturbance, fault));
}

/* Does the figure speak for the worst run, where it is one for several runs? */
static bool speaks_for_worst_run(const struct expectation *expectation)
{
    bool more_is_better = verdict_more_is_better(expectation->metric);

    switch (expectation->pooled) {
    case POOLED_NONE:
        return true;
    case POOLED_MIN:
        return more_is_better;
    case POOLED_P50:
        return false;
    case POOLED_P95:
        return !more_is_better || verdict_is_floor(expectation);
    case POOLED_MAX:
        return !more_is_better;
    }
    return false;
}

/* "At least 1 ms" allows callers to wait for minutes without saying so, while "at least 6 s"
   expects them to wait. */
static bool says_nothing_of_waiting(const struct expectation *expectation)
{
    return metric_unit(expectation->metric) == UNIT_NANOS &&
           (expectation->comparison == COMPARISON_GREATER ||
            expectation->comparison == COMPARISON_AT_LEAST) &&
           expectation->limit <= VERDICT_PATIENCE_NS;
}

bool verdict_is_bounded(const struct review *review, enum metric metric, uint32_t disturbance)
{
    for (size_t i = 0; i < review->scenario->expectation_count; i++) {
        const struct expectation *expectation = &review->scenario->expectations[i];
        bool covers_run =
            metric_scope(metric) == METRIC_SCOPE_RUN && expectation->fault == FAULT_NONE;
        if (expectation->metric == metric && speaks_for_worst_run(expectation) &&
            !says_nothing_of_waiting(expectation) &&
            (covers_run || has_disturbance(review, disturbance, expectation->fault))) {
            return true;
        }
    }
    return false;
}

bool verdict_is_upper_bound_on(const struct review *review, const struct expectation *bound,
                               uint32_t disturbance)
{
    return verdict_is_upper_bound(bound) &&
           (bound->fault == FAULT_NONE ||
            verdict_disturbance_has_fault(review->measurement, disturbance, bound->fault));
}

bool verdict_speaks_for_all_faults(const struct review *review, const struct expectation *bound)
{
    for (uint32_t i = 0; i < review->measurement->disturbance_count; i++) {
        if (review->measurement->disturbances[i].was_active &&
            !has_disturbance(review, i, bound->fault)) {
            return false;
        }
    }
    return true;
}

static bool is_any_bounded(const struct review *review, const enum metric *metrics, size_t count,
                           uint32_t disturbance)
{
    for (size_t i = 0; i < count; i++) {
        if (verdict_is_bounded(review, metrics[i], disturbance)) {
            return true;
        }
    }
    return false;
}

bool verdict_is_each_wait_bounded(const struct review *review, uint32_t disturbance,
                                  bool was_served)
{
    /* At most 1 % of the callers can be beyond any of these. */
    static const enum metric of_all[] = {
        METRIC_WORST_LATENCY, METRIC_LATENCY_P99,  METRIC_LATENCY_P999, METRIC_LATENCY_MAX,
        METRIC_SERVICE_P99,   METRIC_SERVICE_P999, METRIC_SERVICE_MAX,
    };
    /* Who waits and is not served in the end is in none of these. */
    static const enum metric of_the_served[] = {METRIC_LATENCY_OK_P99, METRIC_LATENCY_OK_P999,
                                                METRIC_LATENCY_OK_MAX};

    if (is_any_bounded(review, of_all, sizeof of_all / sizeof of_all[0], disturbance) ||
        (was_served &&
         is_any_bounded(review, of_the_served, sizeof of_the_served / sizeof of_the_served[0],
                        disturbance))) {
        return true;
    }
    /* These count only callers who waited for longer than `slow`; `slow_requests` none who failed
       in the end, and `switchover` none of a relapse. */
    return review->scenario->traffic.slow <= VERDICT_PATIENCE_NS &&
           ((was_served && verdict_is_bounded(review, METRIC_SLOW_REQUESTS, disturbance)) ||
            (verdict_is_bounded(review, METRIC_SWITCHOVER, disturbance) &&
             review->measurement->disturbances[disturbance].figures[METRIC_RELAPSES].value == 0));
}

bool verdict_is_waiting_bounded(const struct review *review, uint32_t disturbance, bool was_served)
{
    return verdict_is_each_wait_bounded(review, disturbance, was_served) ||
           (review->scenario->traffic.slow <= VERDICT_PATIENCE_NS &&
            verdict_is_bounded(review, METRIC_DOWNTIME, disturbance));
}

static bool was_reached_before_fault(const struct measurement *measurement, int64_t successes)
{
    for (size_t i = 0; successes > 0 && i < measurement->request_count &&
                       measurement->requests[i].due < measurement->usual_until;
         i++) {
        const struct request_record *record = &measurement->requests[i];
        successes -= record->success && record->ended < measurement->usual_until;
    }
    return successes <= 0;
}

/* A floor that was reached before the fault, and is far below what came, only asks whether there
   was traffic. */
bool verdict_allows_lasting_harm(const struct review *review)
{
    const struct measurement *measurement = review->measurement;

    for (size_t i = 0; i < review->scenario->expectation_count; i++) {
        const struct expectation *bound = &review->scenario->expectations[i];
        if (bound->metric == METRIC_SUCCESSES && speaks_for_worst_run(bound) &&
            (2 * bound->limit >= measurement->metrics[METRIC_SUCCESSES].value ||
             !was_reached_before_fault(measurement, bound->limit))) {
            return true;
        }
    }
    return false;
}

const struct expectation *verdict_tightest_bound(const struct review *review, enum metric metric,
                                                 uint32_t index)
{
    const struct expectation *found = nullptr;

    for (size_t i = 0; i < review->scenario->expectation_count; i++) {
        const struct expectation *bound = &review->scenario->expectations[i];
        if (bound->metric == metric && verdict_is_upper_bound_on(review, bound, index) &&
            (found == nullptr || bound->limit < found->limit)) {
            found = bound;
        }
    }
    return found;
}

const struct expectation *verdict_missed_bound(const struct review *review, uint32_t disturbance,
                                               struct uncounted callers)
{
    for (size_t i = 0;
         callers.count >= VERDICT_CALLERS_MIN && i < review->scenario->expectation_count; i++) {
        const struct expectation *bound = &review->scenario->expectations[i];
        bool is_missed =
            (bound->metric == METRIC_WORST_LATENCY && callers.longest > bound->limit) ||
            (bound->metric == METRIC_SLOW_REQUESTS && callers.count > bound->limit) ||
            (bound->metric == METRIC_SWITCHOVER && callers.longest > bound->limit);
        if (is_missed && verdict_is_upper_bound_on(review, bound, disturbance)) {
            return bound;
        }
    }
    return nullptr;
}
