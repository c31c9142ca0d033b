/* Was a bound kept only because its figure leaves harmed callers out? Figures leave out the
   warm-up, callers who gave up soon, those without an open connection, waits below `slow` after a
   fault, and a stream's silence after its first event. And a second fault can take callers away
   from the figures of the first:

     pause primary   x──────── frozen ──────────┤
     restart backup                          x┤ dark
     callers         o o o o o o o o o o o o o  ┤        all ended soon after dark time: unavoidable

   docs/metrics.md, "When a run may pass". */
#include "base/text.h"
#include "core/verdict/parts.h"
#include "scenario/rate.h"

/* Callers whom no figure of a disturbance counts. */
struct uncounted {
    int64_t count;
    nanos longest;
};

/* Returns the bound on that disturbance which these callers alone would have missed, or NULL. */
static const struct expectation *missed_bound(const struct review *review, uint32_t disturbance,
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
    return NULL;
}

static void add_caller(struct uncounted *callers, nanos wait)
{
    callers->count++;
    callers->longest = nanos_max(callers->longest, wait);
}

static const char *before_dark_text(const struct review *review, uint32_t disturbance,
                                    struct uncounted callers)
{
    const struct expectation *bound = missed_bound(review, disturbance, callers);

    return bound == NULL
               ? NULL
               : arena_printf(
                     review->arena,
                     "'%s' leaves out %lld callers as unavoidable who had waited for up to %s "
                     "while a node could still answer; let the fault that took the last node come "
                     "later",
                     bound->name, (long long)callers.count,
                     verdict_nanos_text(review->arena, callers.longest));
}

static const char *other_fault_text(const struct review *review)
{
    const struct measurement *measurement = review->measurement;
    size_t count = measurement->disturbance_count;
    struct uncounted *excused = ARENA_ARRAY(review->arena, struct uncounted, count + 1);
    const char *text = NULL;

    for (size_t i = 0; i < measurement->request_count; i++) {
        const struct request_record *record = &measurement->requests[i];
        if (record->disturbance < count && !record->disturbed &&
            record->before_dark > review->scenario->traffic.slow) {
            add_caller(&excused[record->disturbance], record->before_dark);
        }
    }
    for (uint32_t i = 0; text == NULL && i < count; i++) {
        text = before_dark_text(review, i, excused[i]);
    }
    return text;
}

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
        if (wait > bound->limit && is_meant && record->success && !record->disturbed &&
            !record->unavoidable && verdict_judged_in(measurement, record) == DISTURBANCE_NONE) {
            add_caller(&callers, wait);
        }
    }
    return callers.count < QUIET_REQUESTS
               ? NULL
               : arena_printf(review->arena,
                              "'%s' leaves out %lld callers who waited for up to %s while no "
                              "fault held a node that served, as that is below 'traffic.slow'; "
                              "'latency.max' in its "
                              "place counts them",
                              bound->name, (long long)callers.count,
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
        return NULL;
    }
    for (size_t i = 0; i < scenario->expectation_count; i++) {
        const struct expectation *bound = &scenario->expectations[i];
        if (bound->metric == METRIC_STREAM_SWITCHOVER && verdict_is_upper_bound(bound) &&
            (bound->fault == FAULT_NONE || review->measurement->disturbance_count == 1) &&
            gap.value - usual > bound->limit) {
            return arena_printf(review->arena,
                                "a stream was silent for %s, which '%s' leaves out, as it ends "
                                "with the first event from another node; bound 'stream_gap' too",
                                verdict_nanos_text(review->arena, gap.value), bound->name);
        }
    }
    return NULL;
}

static const char *last_newcomer_text(const struct review *review)
{
    for (size_t i = review->journal->count; i > 0; i--) {
        const struct event *event = journal_at(review->journal, i - 1);
        if (event->kind == EVENT_ASKED && !event->asked.right) {
            return event->asked.outcome == OUTCOME_ANSWER
                       ? arena_printf(review->arena, "the last got %u", event->asked.status)
                       : arena_printf(review->arena, "the last: %s",
                                      outcome_word((enum outcome)event->asked.outcome));
        }
    }
    return "none got through";
}

/* A server may close its listener, or load a wrong certificate, and serve on whoever is connected.
 */
static const char *newcomers_text(const struct review *review)
{
    const struct measurement *measurement = review->measurement;
    nanos closed = measurement->closed_to_newcomers;
    nanos down = closed + measurement->metrics[METRIC_DOWNTIME].value;
    bool is_bounded = false;
    bool is_missed = false;

    for (size_t i = 0; i < review->scenario->expectation_count; i++) {
        const struct expectation *bound = &review->scenario->expectations[i];
        if ((bound->metric == METRIC_DOWNTIME || bound->metric == METRIC_OUTAGE) &&
            verdict_is_upper_bound(bound)) {
            is_bounded = true;
            is_missed |= (bound->metric == METRIC_DOWNTIME ? down : closed) > bound->limit;
        }
    }
    /* Who raises `slow` allows longer waits, and no longer refusals. */
    if (closed <= nanos_min(review->scenario->traffic.slow, QUIET_NS) &&
        !review->measurement->is_closed_at_end) {
        return NULL;
    }
    if (is_bounded && !is_missed && !measurement->is_closed_at_end) {
        return NULL;
    }
    const char *allowance =
        measurement->is_closed_at_end
            ? ""
            : arena_printf(
                  review->arena, ", or, if that is allowed, add to expect: 'downtime: < %s'",
                  verdict_nanos_text(review->arena, (down / NANOS_PER_S + 1) * NANOS_PER_S));
    return arena_printf(review->arena,
                        "for %s%s no new connection was served in time (%s), only those that were "
                        "open; 'client: {keepalive: false}' shows what newcomers suffer%s",
                        verdict_nanos_text(review->arena, closed),
                        measurement->is_closed_at_end ? " in all, up to the end," : "",
                        last_newcomer_text(review), allowance);
}

/* Returns NULL if no upper bound speaks for that disturbance. */
static const struct expectation *tightest_bound(const struct review *review, enum metric metric,
                                                uint32_t index)
{
    const struct expectation *found = NULL;

    for (size_t i = 0; i < review->scenario->expectation_count; i++) {
        const struct expectation *bound = &review->scenario->expectations[i];
        if (bound->metric == metric && verdict_is_upper_bound_on(review, bound, index) &&
            (found == NULL || bound->limit < found->limit)) {
            found = bound;
        }
    }
    return found;
}

/* The node that a name leaves serves on, so nobody is disturbed however long callers stay there. */
static const char *stay_text(const struct review *review, uint32_t index)
{
    const struct disturbance *disturbance = &review->measurement->disturbances[index];
    struct figure first = disturbance->figures[METRIC_FIRST_SUCCESS];
    bool is_figure = first.state == FIGURE_VALUE;
    nanos stay = 0;

    for (size_t i = 0; disturbance->kind == DISTURBANCE_FAULT && i < disturbance->fault_count;
         i++) {
        const struct fault_record *move = &review->measurement->faults[disturbance->faults[i]];
        if (i == 0 && is_figure && review->scenario->faults[move->fault].kind == FAULT_NAME) {
            stay = first.value;
        }
        stay = nanos_max(stay, move->followed_after);
    }
    const struct expectation *own = tightest_bound(review, METRIC_FIRST_SUCCESS, index);
    const struct expectation *bound = tightest_bound(review, METRIC_SWITCHOVER, index);
    bound = bound != NULL ? bound : own;
    if (bound == NULL || stay <= bound->limit || (own != NULL && stay <= own->limit)) {
        return NULL;
    }
    return arena_printf(review->arena,
                        "callers followed the name only after %s, which '%s' leaves out, "
                        "as the old node served them; if that is allowed, %s '%s: < %s'",
                        verdict_nanos_text(review->arena, stay), bound->name,
                        is_figure && own == NULL ? "add to expect:" : "make it",
                        is_figure ? "first_success" : "switchover",
                        verdict_nanos_text(review->arena, (stay / NANOS_PER_S + 1) * NANOS_PER_S));
}

static const char *warmup_text(const struct review *review)
{
    unsigned long long count = review->measurement->warmup_harmed;

    if (count < VERDICT_CALLERS_MIN) {
        return NULL;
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

    if (disturbance->kept_target == NULL || !has_harmed ||
        !verdict_is_bounded(review, METRIC_DETECTION, index)) {
        return NULL;
    }
    return arena_printf(review->arena,
                        "the client never gave up '%s' and callers did not recover, which "
                        "'detection' leaves out; hit that node by itself to judge it",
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
    return NULL;
}

/* Streams are few, so that one is enough. */
static const char *excused_silence_text(const struct review *review, uint32_t index)
{
    const struct measurement *measurement = review->measurement;
    const struct disturbance *disturbance = &measurement->disturbances[index];
    const struct expectation *bound = tightest_bound(review, METRIC_SWITCHOVER, index);

    for (size_t i = 0; bound != NULL && i < measurement->excused_silence_count; i++) {
        const struct excused_silence *silence = &measurement->excused_silences[i];
        nanos length = silence->dark_from - nanos_max(silence->due, disturbance->onset);
        if (disturbance->kind == DISTURBANCE_FAULT && silence->due < disturbance->end &&
            measurement->faults[disturbance->faults[0]].was_active && length > bound->limit) {
            return arena_printf(review->arena,
                                "'%s' leaves out a stream that had been silent for %s while a node "
                                "could still answer, as it became dark then; let the fault that "
                                "took the last node come later",
                                bound->name, verdict_nanos_text(review->arena, length));
        }
    }
    return NULL;
}

/* At a low rate dark time swallows a disturbance that began long before. What its callers had
   suffered by the time that the last of its faults came has nothing to do with the dark. */
static const char *swallowed_wait_text(const struct review *review, uint32_t index)
{
    const struct measurement *measurement = review->measurement;
    const struct disturbance *disturbance = &measurement->disturbances[index];
    nanos longest = 0;
    nanos hurt_for = 0;

    if (disturbance->was_active || !text_equal(disturbance->unrecovered_why, "dark") ||
        disturbance->kind != DISTURBANCE_FAULT ||
        !measurement->faults[disturbance->faults[0]].was_active) {
        return NULL;
    }
    nanos last = measurement->faults[disturbance->faults[disturbance->fault_count - 1]].applied;
    for (size_t i = 0; i < measurement->request_count; i++) {
        const struct request_record *record = &measurement->requests[i];
        if (record->disturbance == index && record->disturbed && record->ended < last) {
            longest = nanos_max(longest, record->ended - record->due);
            hurt_for = nanos_max(hurt_for, record->ended - disturbance->onset);
        }
    }
    const struct expectation *bound = tightest_bound(review, METRIC_WORST_LATENCY, index);
    if (bound == NULL || longest <= bound->limit) {
        bound = tightest_bound(review, METRIC_SWITCHOVER, index);
        longest = hurt_for;
    }
    return bound == NULL || longest <= bound->limit
               ? NULL
               : arena_printf(review->arena,
                              "'%s' leaves out %s, as it became dark before ten requests could "
                              "show a recovery; raise the rate, or let the next fault come later",
                              bound->name, verdict_nanos_text(review->arena, longest));
}

const char *verdict_left_out(const struct review *review)
{
    const char *text = other_fault_text(review);

    for (size_t i = 0; text == NULL && i < review->scenario->expectation_count; i++) {
        const struct expectation *bound = &review->scenario->expectations[i];
        if (bound->metric == METRIC_WORST_LATENCY && verdict_is_upper_bound(bound) &&
            bound->pooled != POOLED_MIN && bound->pooled != POOLED_P50) {
            text = below_slow_text(review, bound);
        }
    }
    for (uint32_t i = 0; text == NULL && i < review->measurement->disturbance_count; i++) {
        text = stay_text(review, i);
        text = text != NULL ? text : kept_target_text(review, i);
        text = text != NULL ? text : missed_spare_text(review, i);
        text = text != NULL ? text : excused_silence_text(review, i);
        text = text != NULL ? text : swallowed_wait_text(review, i);
    }
    text = text != NULL ? text : newcomers_text(review);
    text = text != NULL ? text : warmup_text(review);
    text = text != NULL ? text : verdict_kept_by_impatience(review);
    return text != NULL ? text : greeting_text(review);
}
