/* Was a bound kept only because its figure leaves harmed callers out? Figures leave out the
   warm-up, callers who gave up soon, those without an open connection, waits below `slow` after a
   fault, and a stream's silence after its first event.

   docs/metrics.md, "When a run may pass". */
#include "core/verdict/proof/proof.h"
#include "scenario/rate.h"

/* After a fault only slow callers count in its figures, even if the bound is below `slow`. */
static const char *below_slow_text(const struct review *review, const struct expectation *bound)
{
    const struct measurement *measurement = review->measurement;
    struct uncounted callers = {.count = 0};
    uint32_t begun = 0; /* so many disturbances had begun */

    for (size_t i = 0; i < measurement->request_count; i++) {
        const struct request_record *record = &measurement->requests[i];
        nanos wait = record->ended - record->due;
        while (begun < measurement->disturbance_count &&
               measurement->disturbances[begun].onset <= record->due) {
            begun++;
        }
        bool is_meant =
            bound->fault == FAULT_NONE
                ? record->due >= measurement->first_fault
                : begun > 0 && verdict_disturbance_has_fault(measurement, begun - 1, bound->fault);
        if (wait > bound->limit && is_meant && !record->disturbed && !record->unavoidable &&
            verdict_judged_in(measurement, record) == DISTURBANCE_NONE) {
            uncounted_add(&callers, wait);
        }
    }
    return callers.count < VERDICT_CALLERS_MIN
               ? nullptr
               : arena_printf(review->arena,
                              "'%s' leaves out %lld callers who waited for up to %s while no "
                              "fault held a node that served, as that is below 'traffic.slow'; "
                              "'latency.max' in its place counts them",
                              bound->name, (long long)callers.count,
                              verdict_nanos_text(review->arena, callers.longest));
}

/* A wait in dark time is not unavoidable if it is below `slow`, or ends long after the dark. Yet it
   belongs to the disturbance that the dark has swallowed, which is not judged. */
static const char *swallowed_callers_text(const struct review *review,
                                          const struct expectation *bound)
{
    const struct measurement *measurement = review->measurement;
    struct uncounted callers = {.count = 0};

    for (size_t i = 0; i < measurement->request_count; i++) {
        const struct request_record *record = &measurement->requests[i];
        nanos wait = record->ended - record->due;
        if (wait > bound->limit && !record->unavoidable &&
            record->disturbance != DISTURBANCE_NONE &&
            verdict_is_swallowed(measurement, record->disturbance) &&
            verdict_is_upper_bound_on(review, bound, record->disturbance)) {
            uncounted_add(&callers, wait);
        }
    }
    return callers.count == 0
               ? nullptr
               : arena_printf(review->arena,
                              "'%s' leaves out %lld caller%s who met dark time and waited for up "
                              "to %s, and so does 'unavoidable'; "
                              "'latency.max' in its place counts every wait",
                              bound->name, (long long)callers.count, callers.count == 1 ? "" : "s",
                              verdict_nanos_text(review->arena, callers.longest));
}

/* One event from another node ends `stream_switchover`, even a greeting that nothing follows. */
static const char *greeting_text(const struct review *review)
{
    const struct scenario *scenario = review->scenario;
    struct figure gap = review->measurement->metrics[METRIC_STREAM_GAP];
    nanos usual = scenario->traffic.slow + verdict_longest_interval(scenario);

    if (gap.state != FIGURE_VALUE ||
        verdict_is_bounded(review, METRIC_STREAM_GAP, DISTURBANCE_NONE)) {
        return nullptr;
    }
    for (size_t i = 0; i < scenario->expectation_count; i++) {
        const struct expectation *bound = &scenario->expectations[i];
        if (bound->metric == METRIC_STREAM_SWITCHOVER && verdict_is_upper_bound(bound) &&
            verdict_speaks_for_all_faults(review, bound) && gap.value - usual > bound->limit) {
            return arena_printf(review->arena,
                                "a stream was silent for %s, which '%s' leaves out, as it ends "
                                "with the first event from another node; bound 'stream_gap' too",
                                verdict_nanos_text(review->arena, gap.value), bound->name);
        }
    }
    return nullptr;
}

/* The node that a name leaves serves on, so nobody is disturbed however long callers stay there. */
static const char *stay_text(const struct review *review, uint32_t index)
{
    const struct disturbance *disturbance = &review->measurement->disturbances[index];
    struct figure first = disturbance->figures[METRIC_FIRST_SUCCESS];
    bool is_figure = first.state == FIGURE_VALUE;
    bool is_unfinished = false;
    nanos stay = 0;

    for (size_t i = 0; disturbance->kind == DISTURBANCE_FAULT && i < disturbance->fault_count;
         i++) {
        const struct fault_record *move = &review->measurement->faults[disturbance->faults[i]];
        if (i == 0 && is_figure && review->scenario->faults[move->fault].kind == FAULT_NAME) {
            stay = first.value;
        }
        stay = nanos_max(stay, move->followed_after);
        is_unfinished |= move->is_unfinished;
    }
    const struct expectation *own = verdict_tightest_bound(review, METRIC_FIRST_SUCCESS, index);
    const struct expectation *bound = verdict_tightest_bound(review, METRIC_SWITCHOVER, index);
    bound = bound != nullptr ? bound : own;
    if (bound != nullptr && is_unfinished) {
        return arena_printf(review->arena,
                            "callers still came to the old node when the run ended, so '%s' does "
                            "not tell how soon all follow the name; make 'duration' longer",
                            bound->name);
    }
    if (bound == nullptr || stay <= bound->limit || (own != nullptr && stay <= own->limit)) {
        return nullptr;
    }
    return arena_printf(review->arena,
                        "the name was followed only after %s, which '%s' leaves out, "
                        "as the old node served meanwhile; if that is allowed, %s '%s: < %s'",
                        verdict_nanos_text(review->arena, stay), bound->name,
                        is_figure && own == nullptr ? "add to expect:" : "make it",
                        is_figure ? "first_success" : "switchover",
                        verdict_nanos_text(review->arena, (stay / NANOS_PER_S + 1) * NANOS_PER_S));
}

/* `stream_switchover` ends with the first event of the new node, and knows of no way back. */
static const char *stream_stay_text(const struct review *review, uint32_t index)
{
    const struct disturbance *disturbance = &review->measurement->disturbances[index];
    const struct expectation *own = verdict_tightest_bound(review, METRIC_STREAM_SWITCHOVER, index);
    const struct expectation *bound =
        own != nullptr ? own : verdict_tightest_bound(review, METRIC_SWITCHOVER, index);

    for (size_t i = 0;
         bound != nullptr && disturbance->kind == DISTURBANCE_FAULT && i < disturbance->fault_count;
         i++) {
        nanos stay = review->measurement->faults[disturbance->faults[i]].streams_stayed;
        if (stay > bound->limit) {
            bool is_figure = disturbance->figures[METRIC_STREAM_SWITCHOVER].state == FIGURE_VALUE;
            return arena_printf(
                review->arena,
                "a stream was still fed by the old node %s after the name had left it, which '%s' "
                "leaves out; if that is allowed, expect '%s: < %s'",
                verdict_nanos_text(review->arena, stay), bound->name,
                is_figure && own == nullptr ? "stream_switchover" : bound->name,
                verdict_nanos_text(review->arena, (stay / NANOS_PER_S + 1) * NANOS_PER_S));
        }
    }
    return nullptr;
}

static const char *warmup_text(const struct review *review)
{
    unsigned long long count = review->measurement->warmup_harmed;

    if (count < VERDICT_CALLERS_MIN) {
        return nullptr;
    }
    return arena_printf(review->arena,
                        "the first fault met %llu requests of the warm-up, which failed or were "
                        "repeated and are in no figure; let it come later, or say 'warmup: 0s'",
                        count);
}

static const char *kept_target_text(const struct review *review, uint32_t index)
{
    const struct disturbance *disturbance = &review->measurement->disturbances[index];
    int64_t disturbed = disturbance->figures[METRIC_FAILED_REQUESTS].value +
                        disturbance->figures[METRIC_SLOW_REQUESTS].value;
    bool has_harmed = !disturbance->recovered && disturbed >= QUIET_REQUESTS;

    if (disturbance->kept_target == nullptr || !has_harmed ||
        !verdict_is_bounded(review, METRIC_DETECTION, index)) {
        return nullptr;
    }
    return arena_printf(
        review->arena,
        "a client never gave up '%s' and callers did not recover, which "
        "'detection' leaves out; hit that node by itself to judge it, or bound 'switchover'",
        disturbance->kept_target);
}

/* A few callers do not prove that a spare was missed, since they may be an accident. Nor do they
   prove that it was not: they may be all the writes, or the only stream. And a spare may hurt only
   when it returns. */
static const char *missed_spare_text(const struct review *review, uint32_t index)
{
    const struct disturbance *disturbance = &review->measurement->disturbances[index];
    const struct hurt_callers *hurt = &disturbance->unjudged;
    bool are_several = hurt->count >= VERDICT_CALLERS_MIN;
    nanos time = are_several ? hurt->span : hurt->longest;

    for (size_t i = 0; hurt->count > 0 && i < review->scenario->expectation_count; i++) {
        const struct expectation *bound = &review->scenario->expectations[i];
        bool is_missed = (bound->metric == METRIC_SWITCHOVER && time > bound->limit) ||
                         (bound->metric == METRIC_WORST_LATENCY && hurt->longest > bound->limit) ||
                         (bound->metric == METRIC_SLOW_REQUESTS && are_several &&
                          disturbance->figures[METRIC_SLOW_REQUESTS].value > bound->limit);
        if (is_missed && verdict_is_upper_bound_on(review, bound, index)) {
            uint32_t fault = review->measurement->faults[disturbance->faults[0]].fault;
            return arena_printf(
                review->arena,
                "'%s' leaves out '%s', whose node served nobody, although callers were disturbed "
                "for %s during or after it (%zu of them); see whether the others wait for that "
                "node, and if they may, move the bound to the fault that is meant",
                bound->name, review->scenario->faults[fault].id,
                verdict_nanos_text(review->arena, time), hurt->count);
        }
    }
    return nullptr;
}

/* A request that was under way at the onset may belong to the disturbance before, on which a bound
   at this fault says nothing. */
static const char *under_way_text(const struct review *review, const struct expectation *bound,
                                  uint32_t index)
{
    const struct measurement *measurement = review->measurement;
    const struct disturbance *disturbance = &measurement->disturbances[index];
    bool is_count = bound->metric == METRIC_FAILED_REQUESTS;
    int64_t count = 0;

    if (index == 0 || bound->fault == FAULT_NONE || bound->pooled != POOLED_NONE ||
        (!is_count && bound->metric != METRIC_WORST_LATENCY) ||
        !verdict_is_upper_bound_on(review, bound, index) ||
        verdict_is_upper_bound_on(review, bound, index - 1)) {
        return nullptr;
    }
    for (size_t i = measure_requests_first_due(measurement, disturbance->onset); i > 0; i--) {
        const struct request_record *record = &measurement->requests[i - 1];
        nanos overdue = nanos_add(record->due, bound->limit);
        count +=
            record->disturbance != index && record->ended > disturbance->onset &&
            !record->unavoidable &&
            (is_count ? record->failed : overdue > disturbance->onset && overdue < record->ended);
    }
    struct figure failed = figure_of(count + disturbance->figures[METRIC_FAILED_REQUESTS].value);
    if (count < VERDICT_CALLERS_MIN ||
        (is_count && verdict_judge(bound, failed, 0).verdict == VERDICT_PASS)) {
        return nullptr;
    }
    return arena_printf(
        review->arena,
        "'%s' of '%s' leaves out %lld callers who were under way when it struck, and then %s, as "
        "they count for the fault before; write the bound at the top, for all faults",
        bound->name, review->scenario->faults[bound->fault].id, (long long)count,
        is_count ? "failed" : "waited too long");
}

const char *verdict_left_out(const struct review *review)
{
    const char *text = verdict_taken_by_dark(review);

    for (size_t i = 0; text == nullptr && i < review->scenario->expectation_count; i++) {
        const struct expectation *bound = &review->scenario->expectations[i];
        if (bound->metric == METRIC_WORST_LATENCY && verdict_is_upper_bound(bound) &&
            bound->pooled != POOLED_MIN && bound->pooled != POOLED_P50) {
            text = swallowed_callers_text(review, bound);
            text = text != nullptr ? text : below_slow_text(review, bound);
        }
    }
    for (uint32_t i = 0; text == nullptr && i < review->measurement->disturbance_count; i++) {
        text = stay_text(review, i);
        text = text != nullptr ? text : stream_stay_text(review, i);
        text = text != nullptr ? text : kept_target_text(review, i);
        text = text != nullptr ? text : missed_spare_text(review, i);
        for (size_t k = 0; text == nullptr && k < review->scenario->expectation_count; k++) {
            text = under_way_text(review, &review->scenario->expectations[k], i);
        }
    }
    text = text != nullptr ? text : verdict_harm_of_newcomers(review);
    text = text != nullptr ? text : warmup_text(review);
    text = text != nullptr ? text : verdict_kept_by_impatience(review);
    return text != nullptr ? text : greeting_text(review);
}
