/* Was a bound kept only because the run ended? Nobody knows for how long a wait would have gone on
   that the end cut, so it proves no upper bound.

     answers   a a a a a ┤ killed               ┤ end of traffic
     outage              ├──────── 3 s ─────────┤ ...     `outage: < 5s` is not proved

   docs/metrics.md, "When a run may pass". */
#include "core/verdict/proof/proof.h"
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
    nanos next = NANOS_NEVER; /* the first answer after the end */
    nanos last = 0;

    for (size_t i = 0; i < measurement->request_count; i++) {
        const struct request_record *record = &measurement->requests[i];
        if (record->success && record->ended <= measurement->traffic_end) {
            last = nanos_max(last, record->ended);
        } else if (record->success) {
            next = nanos_min(next, record->ended);
        }
    }
    nanos gap = measurement->traffic_end - last;
    bool was_missed_later = next != NANOS_NEVER && next - last > expectation->limit;
    if (!was_missed_later && gap <= nanos_add(review->scenario->traffic.slow,
                                              rate_span(&review->scenario->traffic, last, 1))) {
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

static const char *unended_staleness_text(const struct review *review)
{
    const struct register_measurement *seen = &review->measurement->registers;

    if (seen->age_limit == AGE_LIMIT_NODE && seen->standstill == 0) {
        return nullptr;
    }
    if (seen->age_limit == AGE_LIMIT_DATA) {
        return arena_printf(
            review->arena,
            "for a while a node found nothing under any key, so that a 'staleness' of %s is only "
            "the age of the data; a later fault tells whether its bound holds",
            verdict_nanos_text(review->arena, seen->age));
    }
    return arena_printf(
        review->arena,
        "a copy was %s behind when callers last read it, and was not seen to catch up; keep "
        "them there for longer, by 'for' or 'duration', to tell whether 'staleness' holds",
        verdict_nanos_text(review->arena,
                           seen->age_limit == AGE_LIMIT_STAY ? seen->age : seen->standstill));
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
        what = "some or all callers had gone unserved";
        wait = verdict_unended_downtime(review);
    } else if (expectation->metric == METRIC_STREAM_GAP &&
               is_kept(expectation, measurement->metrics[METRIC_STREAM_GAP])) {
        what = "a stream had been silent";
        wait = measurement->silent_at_end;
    } else if (expectation->metric == METRIC_STATUS_STALE &&
               is_kept(expectation, measurement->metrics[METRIC_STATUS_STALE])) {
        what = "a client's status had been wrong";
        wait = measurement->status_wrong_at_end;
    } else if (expectation->metric == METRIC_STALENESS &&
               is_kept(expectation, measurement->metrics[METRIC_STALENESS])) {
        return unended_staleness_text(review);
    }
    return wait == 0 ? nullptr
                     : arena_printf(review->arena,
                                    "%s for %s when the run ended, and nobody knows for how much "
                                    "longer; a longer 'duration' tells whether '%s' holds",
                                    what, verdict_nanos_text(review->arena, wait),
                                    metric_word(expectation->metric));
}

/* A node that counts as unable may serve some callers, the last one among them. So it is enough
   that one is excused in the later half of the time since its start, and no recovery follows. */
static bool is_excusing_to_the_end(const struct measurement *measurement, nanos started)
{
    nanos from = started + (measurement->traffic_end - started) / 2;

    for (size_t i = 0; i < measurement->disturbance_count; i++) {
        if (measurement->disturbances[i].kind == DISTURBANCE_RECOVERY) {
            from = nanos_max(from, measurement->disturbances[i].onset);
        }
    }
    for (size_t i = 0; i < measurement->request_count; i++) {
        const struct request_record *record = &measurement->requests[i];
        if (record->unavoidable && (record->due >= from || i + 1 == measurement->request_count)) {
            return true;
        }
    }
    return false;
}

/* Was it dark to the end because a node that was started again never served? What was unavoidable
   is then as much as the run was long. */
static const char *unreturned_text(const struct review *review)
{
    const struct measurement *measurement = review->measurement;

    if (review->scenario->expectation_count == 0 || measurement->request_count == 0) {
        return nullptr;
    }
    for (size_t i = 0; i < measurement->fault_count; i++) {
        const struct fault_record *record = &measurement->faults[i];
        const struct fault *fault = &review->scenario->faults[record->fault];
        if (verdict_never_returned(measurement, fault, record, VERDICT_BLINK_NS) &&
            is_excusing_to_the_end(measurement, verdict_started_again(fault, record))) {
            return arena_printf(review->arena,
                                "no node could answer when the run ended, as that of '%s' had not "
                                "come back; see its log, or lengthen 'duration'",
                                fault->id);
        }
    }
    return nullptr;
}

/* Is the request one of the few that the bound lets through? */
static bool is_let_through(const struct expectation *bound, const struct request_record *record)
{
    if (bound->metric >= METRIC_LATENCY_P50 && bound->metric <= METRIC_SERVICE_MAX) {
        return verdict_is_upper_bound(bound) && record->disturbed &&
               measure_ranked_time(bound->metric, record) > bound->limit;
    }
    if (bound->metric == METRIC_SLOW_REQUESTS) {
        return verdict_is_upper_bound(bound) && bound->limit > 0 && record->disturbed &&
               !record->failed;
    }
    return record->failed && record->disturbed &&
           (bound->metric == METRIC_SUCCESS_RATIO
                ? !verdict_is_upper_bound(bound)
                : bound->metric == METRIC_FAILED_REQUESTS && verdict_is_upper_bound(bound));
}

/* A fault of the last second keeps a budget by having no time to spend it. */
static const char *late_fault_text(const struct review *review, const struct expectation *bound)
{
    const struct measurement *measurement = review->measurement;

    if (measurement->request_count == 0 || verdict_allows_lasting_harm(review) ||
        !is_let_through(bound, &measurement->requests[measurement->request_count - 1]) ||
        verdict_judge_in_run(review, bound).verdict != VERDICT_PASS) {
        return nullptr;
    }
    for (size_t i = 0; i < measurement->fault_count; i++) {
        const struct fault_record *record = &measurement->faults[i];
        const struct fault *fault = &review->scenario->faults[record->fault];
        nanos left = measurement->traffic_end - nanos_max(record->onset, record->drain.exit);
        if (record->was_active && left > 0 && left < QUIET_NS &&
            record->cleared >= measurement->traffic_end && !fault->by_chance &&
            (bound->fault == FAULT_NONE ||
             verdict_disturbance_has_fault(measurement, record->disturbance, bound->fault)) &&
            fault->kind != FAULT_FLAP) {
            return arena_printf(
                review->arena,
                "'%s' reached callers only %s before the end, and the last caller was still "
                "hurt; a longer 'duration' tells whether '%s' holds",
                fault->id, verdict_nanos_text(review->arena, left), bound->name);
        }
    }
    return nullptr;
}

const char *verdict_unended_wait(const struct review *review)
{
    const char *text = nullptr;

    for (size_t i = 0; text == nullptr && i < review->scenario->expectation_count; i++) {
        const struct expectation *expectation = &review->scenario->expectations[i];
        if (verdict_is_upper_bound(expectation)) {
            text = unended_text(review, expectation);
        }
    }
    text = text != nullptr ? text : verdict_open_budget(review);
    for (size_t i = 0; text == nullptr && i < review->scenario->expectation_count; i++) {
        text = late_fault_text(review, &review->scenario->expectations[i]);
    }
    return text != nullptr ? text : unreturned_text(review);
}
