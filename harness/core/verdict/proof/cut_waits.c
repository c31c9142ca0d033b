/* Was a bound kept only because the run ended? Nobody knows for how long a wait would have gone on
   that the end cut, so it proves no upper bound.

     answers   a a a a a ┤ killed               ┤ end of traffic
     outage              ├──────── 3 s ─────────┤ ...     `outage: < 5s` is not proved

   docs/metrics.md, "When a run may pass". */
#include "core/verdict/parts.h"
#include "scenario/rate.h"

static bool is_kept(const struct expectation *expectation, struct figure figure)
{
    return figure.state == FIGURE_VALUE &&
           verdict_shortfall(figure, expectation->comparison, expectation->limit) <= 0;
}

static bool is_kept_in(const struct measurement *measurement, const struct expectation *expectation,
                       uint32_t index)
{
    return index != DISTURBANCE_NONE && measurement->disturbances[index].was_active &&
           (expectation->fault == FAULT_NONE ||
            verdict_disturbance_has_fault(measurement, index, expectation->fault)) &&
           is_kept(expectation, measurement->disturbances[index].figures[expectation->metric]);
}

/* Returns for how long nobody had been answered at the end; 0 if that is nothing to this bound. */
static nanos unended_outage(const struct review *review, const struct expectation *expectation)
{
    const struct measurement *measurement = review->measurement;
    nanos last = 0;

    for (size_t i = 0; i < measurement->request_count; i++) {
        const struct request_record *record = &measurement->requests[i];
        if (record->success && record->ended <= measurement->traffic_end) {
            last = nanos_max(last, record->ended);
        }
    }
    nanos gap = measurement->traffic_end - last;
    if (gap <=
        nanos_add(review->scenario->traffic.slow, rate_span(&review->scenario->traffic, last, 1))) {
        return 0;
    }
    for (uint32_t i = 0; i < measurement->disturbance_count; i++) {
        if (measurement->disturbances[i].end > last && is_kept_in(measurement, expectation, i)) {
            return gap;
        }
    }
    return 0;
}

/* The same of a request that never ended. A percentile does not care about those beyond it. */
static nanos unended_request(const struct measurement *measurement,
                             const struct expectation *expectation)
{
    enum metric metric = expectation->metric;
    struct figure figure = measurement->metrics[metric];
    bool is_latency = metric >= METRIC_LATENCY_P50 && metric <= METRIC_LATENCY_MAX;
    bool is_service = metric >= METRIC_SERVICE_P50 && metric <= METRIC_SERVICE_MAX;
    bool is_rank = (is_latency || is_service) && is_kept(expectation, figure);

    if (!is_rank && metric != METRIC_WORST_LATENCY) {
        return 0;
    }
    for (size_t i = 0; i < measurement->request_count; i++) {
        const struct request_record *record = &measurement->requests[i];
        if (record->outcome != OUTCOME_UNFINISHED) {
            continue;
        }
        nanos wait = record->ended - (is_service ? record->started : record->due);
        if (is_rank ? wait <= figure.value
                    : !record->unavoidable &&
                          is_kept_in(measurement, expectation, record->disturbance)) {
            return wait;
        }
    }
    return 0;
}

/* `downtime` counts those who wait or get a 4xx too, a budget only avoidable failures. */
enum unserved { UNSERVED_DOWN, UNSERVED_FAILED };

static bool was_unserved(const struct traffic *traffic, const struct request_record *record,
                         enum unserved how)
{
    return how == UNSERVED_FAILED ? record->failed && !record->unavoidable
                                  : !(record->success || record->cancelled) ||
                                        record->ended - record->due > traffic->slow;
}

/* Reads that are served must not hide that no write is. Returns for how long that had been so. */
static nanos unended_entry(const struct review *review, enum unserved how)
{
    const struct measurement *measurement = review->measurement;
    const struct traffic *traffic = &review->scenario->traffic;

    for (size_t mix = 0; mix < traffic->request_count; mix++) {
        size_t count = 0;
        nanos since = 0;
        for (size_t i = measurement->request_count; i > 0; i--) {
            const struct request_record *record = &measurement->requests[i - 1];
            if (record->mix != mix) {
                continue;
            }
            if (!was_unserved(traffic, record, how)) {
                break;
            }
            count++;
            since = record->due;
        }
        if (count >= 5) {
            return measurement->traffic_end - since;
        }
    }
    return 0;
}

/* Are some callers still failing at the end, between others who are served? They are unless the
   good run at the end is over twice as long as any between the failures of the last two seconds.
   Returns for how long that has gone on at least, or 0. */
static nanos unended_share(const struct review *review, enum unserved how)
{
    const struct measurement *measurement = review->measurement;
    const struct traffic *traffic = &review->scenario->traffic;
    size_t tail = 0; /* served requests behind the last one that was not */
    size_t run = 0;
    size_t longest = 0;
    size_t pauses = 0;
    nanos since = NANOS_NEVER;

    for (size_t back = 1; back <= measurement->request_count; back++) {
        const struct request_record *record =
            &measurement->requests[measurement->request_count - back];
        if (back > 2 * (size_t)QUIET_REQUESTS &&
            record->due < measurement->traffic_end - 2 * QUIET_NS) {
            break;
        }
        if (record->answered_4xx || !was_unserved(traffic, record, how)) {
            run++;
            continue;
        }
        if (since == NANOS_NEVER) {
            tail = run;
        } else if (run > 0) {
            pauses++;
            longest = run > longest ? run : longest;
        }
        since = record->due;
        run = 0;
    }
    return pauses >= 3 && tail <= 2 * longest ? measurement->traffic_end - since : 0;
}

/* Returns for how long the callers of some address had not been served in time at the end. One or
   two of them may be the 404 that comes now and then. */
static nanos unended_downtime(const struct review *review)
{
    const struct measurement *measurement = review->measurement;
    const struct traffic *traffic = &review->scenario->traffic;
    size_t addresses = scenario_addresses(traffic);

    for (size_t first = 1; first <= addresses; first++) {
        size_t count = 0;
        for (size_t back = first; back <= measurement->request_count; back += addresses, count++) {
            const struct request_record *record =
                &measurement->requests[measurement->request_count - back];
            if (!was_unserved(traffic, record, UNSERVED_DOWN)) {
                break;
            }
        }
        if (count > 2) {
            size_t since = measurement->request_count - first - (count - 1) * addresses;
            return rate_span(traffic, measurement->requests[since].due, count * addresses);
        }
    }
    return nanos_max(unended_entry(review, UNSERVED_DOWN), unended_share(review, UNSERVED_DOWN));
}

static const char *unended_text(const struct review *review, const struct expectation *expectation)
{
    const struct measurement *measurement = review->measurement;
    const char *what = "a caller had waited";
    nanos wait = unended_request(measurement, expectation);

    if (expectation->metric == METRIC_OUTAGE) {
        what = "nobody had been answered";
        wait = unended_outage(review, expectation);
    } else if (expectation->metric == METRIC_DOWNTIME &&
               is_kept(expectation, measurement->metrics[METRIC_DOWNTIME])) {
        what = "callers had not been served";
        wait = unended_downtime(review);
    } else if (expectation->metric == METRIC_STREAM_GAP &&
               is_kept(expectation, measurement->metrics[METRIC_STREAM_GAP])) {
        what = "a stream had been silent";
        wait = measurement->silent_at_end;
    } else if (expectation->metric == METRIC_STALENESS && measurement->registers.is_age_cut &&
               is_kept(expectation, measurement->metrics[METRIC_STALENESS])) {
        what = "callers had seen a copy stay behind";
        wait = measurement->registers.age;
    }
    return wait == 0 ? NULL
                     : arena_printf(review->arena,
                                    "%s for %s when the run ended, and nobody knows for how much "
                                    "longer; a longer 'duration' tells whether '%s' holds",
                                    what, verdict_nanos_text(review->arena, wait),
                                    metric_word(expectation->metric));
}

/* Did twice as many fail in the last two seconds as the bound on the ratio allows? */
static bool ends_far_below(const struct measurement *measurement, const struct expectation *bound)
{
    int64_t all = 0;
    int64_t failed = 0;

    for (size_t i = 0; i < measurement->request_count; i++) {
        bool is_late = measurement->requests[i].due >= measurement->traffic_end - 2 * QUIET_NS;
        all += is_late;
        failed += is_late && measurement->requests[i].failed;
    }
    return failed * RATIO_ONE > 2 * all * (RATIO_ONE - bound->limit);
}

/* Returns when the last fault struck; NANOS_NEVER if none did, or one is still to be undone. */
static nanos last_onset(const struct review *review)
{
    const struct measurement *measurement = review->measurement;
    nanos last = NANOS_NEVER;

    for (size_t i = 0; i < measurement->fault_count; i++) {
        const struct fault_record *record = &measurement->faults[i];
        if (review->scenario->faults[record->fault].hold != NANOS_NEVER &&
            record->cleared > measurement->traffic_end - QUIET_NS) {
            return NANOS_NEVER;
        }
        last = record->opens ? record->onset : last;
    }
    return last;
}

/* A budget of failures is kept by any client, if only the run is short enough. A share that goes on
   failing uses up any count, but not any ratio. */
static const char *open_budget_text(const struct review *review)
{
    nanos onset = last_onset(review);
    bool has_settled = onset <= review->measurement->traffic_end - 3 * QUIET_NS;
    size_t count = review->measurement->request_count;
    bool ends_in_failure = count > 0 && review->measurement->requests[count - 1].failed;

    for (size_t i = 0; onset != NANOS_NEVER && i < review->scenario->expectation_count; i++) {
        const struct expectation *bound = &review->scenario->expectations[i];
        bool is_count = bound->metric == METRIC_FAILED_REQUESTS && verdict_is_upper_bound(bound);
        bool is_ratio = bound->metric == METRIC_SUCCESS_RATIO && !verdict_is_upper_bound(bound) &&
                        bound->comparison != COMPARISON_EQUAL;
        nanos wait = (is_count || is_ratio) && (has_settled || ends_in_failure)
                         ? unended_entry(review, UNSERVED_FAILED)
                         : 0;
        if (wait == 0 && has_settled &&
            (is_count || (is_ratio && ends_far_below(review->measurement, bound)))) {
            wait = unended_share(review, UNSERVED_FAILED);
        }
        if (bound->metric == METRIC_CANCELLED && verdict_is_upper_bound(bound) && has_settled &&
            review->measurement->metrics[METRIC_CANCELLED].value > 0) {
            wait = unended_entry(review, UNSERVED_DOWN);
        }
        if (wait > 0 && review->scenario->known_why == NULL &&
            !verdict_is_bounded(review, METRIC_SUCCESSES, DISTURBANCE_NONE)) {
            return arena_printf(review->arena,
                                "callers had not been served for %s when the run ended; a longer "
                                "'duration', or a fault that is over before the end, tells whether "
                                "'%s' holds; if that may last for good, bound 'successes' too",
                                verdict_nanos_text(review->arena, wait), bound->name);
        }
    }
    return NULL;
}

/* Was it dark to the end because a node that was started again never served? What was unavoidable
   is then as much as the run was long. */
static const char *unreturned_text(const struct review *review)
{
    const struct measurement *measurement = review->measurement;

    if (review->scenario->expectation_count == 0 || measurement->request_count == 0 ||
        !measurement->requests[measurement->request_count - 1].unavoidable) {
        return NULL;
    }
    for (size_t i = 0; i < measurement->fault_count; i++) {
        const struct fault_record *record = &measurement->faults[i];
        const struct fault *fault = &review->scenario->faults[record->fault];
        if (record->cleared == NANOS_NEVER &&
            nanos_add(verdict_started_again(fault, record), QUIET_NS) < measurement->traffic_end) {
            return arena_printf(review->arena,
                                "no node could answer when the run ended, as that of '%s' had not "
                                "come back; see its log, or lengthen 'duration'",
                                fault->id);
        }
    }
    return NULL;
}

const char *verdict_unended_wait(const struct review *review)
{
    const char *text = NULL;

    for (size_t i = 0; text == NULL && i < review->scenario->expectation_count; i++) {
        const struct expectation *expectation = &review->scenario->expectations[i];
        if (verdict_is_upper_bound(expectation)) {
            text = unended_text(review, expectation);
        }
    }
    text = text != NULL ? text : open_budget_text(review);
    return text != NULL ? text : unreturned_text(review);
}
