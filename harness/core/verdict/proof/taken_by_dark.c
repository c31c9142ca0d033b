/* Was a bound kept only because a second fault made it dark, and so took callers away from the
   figures of the first?

     pause primary   x──────── frozen ──────────┤
     restart backup                          x┤ dark
     callers         o o o o o o o o o o o o o  ┤        all ended soon after dark time: unavoidable

   docs/metrics.md, "When a run may pass". */
#include "base/text.h"
#include "core/verdict/proof/proof.h"

/* Streams are few, so that one is enough. */
static const char *excused_silence_text(const struct review *review, uint32_t index)
{
    const struct measurement *measurement = review->measurement;
    const struct disturbance *disturbance = &measurement->disturbances[index];
    const struct expectation *bound = verdict_tightest_bound(review, METRIC_SWITCHOVER, index);

    for (size_t i = 0; bound != nullptr && i < measurement->excused_silence_count; i++) {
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
    return nullptr;
}

bool verdict_is_swallowed(const struct measurement *measurement, uint32_t index)
{
    const struct disturbance *disturbance = &measurement->disturbances[index];

    return !disturbance->was_active && text_equal(disturbance->unrecovered_why, unrecovered_dark) &&
           disturbance->kind == DISTURBANCE_FAULT &&
           measurement->faults[disturbance->faults[0]].was_active;
}

/* At a low rate dark time swallows a disturbance that began long before. What its callers had
   suffered by the time that the last of its faults came has nothing to do with the dark. */
static const char *swallowed_wait_text(const struct review *review, uint32_t index)
{
    const struct measurement *measurement = review->measurement;
    const struct disturbance *disturbance = &measurement->disturbances[index];
    nanos longest = 0;
    nanos hurt_for = 0;

    if (!verdict_is_swallowed(measurement, index)) {
        return nullptr;
    }
    nanos last = measurement->faults[disturbance->faults[disturbance->fault_count - 1]].applied;
    for (size_t i = 0; i < measurement->request_count; i++) {
        const struct request_record *record = &measurement->requests[i];
        if (record->disturbance == index && !record->unavoidable && record->ended < last) {
            longest = nanos_max(longest, record->ended - record->due);
            hurt_for =
                nanos_max(hurt_for, record->disturbed ? record->ended - disturbance->onset : 0);
        }
    }
    const struct expectation *bound = verdict_tightest_bound(review, METRIC_WORST_LATENCY, index);
    if (bound == nullptr || longest <= bound->limit) {
        bound = verdict_tightest_bound(review, METRIC_SWITCHOVER, index);
        longest = hurt_for;
    }
    return bound == nullptr || longest <= bound->limit
               ? nullptr
               : arena_printf(review->arena,
                              "'%s' leaves out %s, as it became dark before ten requests could "
                              "show a recovery; raise the rate, or let the next fault come later",
                              bound->name, verdict_nanos_text(review->arena, longest));
}

/* Where all callers wait at the node until it is dark, none of them counts, and dark time swallows
   the disturbance however late it comes. What had not happened by then has missed its bound. */
static const char *swallowed_failover_text(const struct review *review, uint32_t index)
{
    static const enum metric since_onset[] = {METRIC_FIRST_SUCCESS, METRIC_DETECTION};
    const struct measurement *measurement = review->measurement;
    const struct disturbance *disturbance = &measurement->disturbances[index];
    nanos hurt_for = 0;

    if (!verdict_is_swallowed(measurement, index)) {
        return nullptr;
    }
    for (size_t i = 0; i < measurement->request_count; i++) {
        const struct request_record *record = &measurement->requests[i];
        if (record->disturbance == index &&
            (record->unavoidable || record->disturbed || record->cancelled)) {
            const nanos until =
                record->unavoidable ? record->due + record->before_dark : record->ended;
            hurt_for =
                until > record->due ? nanos_max(hurt_for, until - disturbance->onset) : hurt_for;
        }
    }
    for (size_t i = 0; i < sizeof since_onset / sizeof *since_onset; i++) {
        const struct expectation *bound = verdict_tightest_bound(review, since_onset[i], index);
        const struct figure figure = disturbance->figures[since_onset[i]];
        if (bound != nullptr && hurt_for > bound->limit &&
            (figure.state != FIGURE_VALUE || figure.value > bound->limit)) {
            return arena_printf(
                review->arena,
                "'%s' leaves out '%s', whose callers were still unserved after %s, as it "
                "became dark then; let the fault that took the last node come later",
                bound->name,
                review->scenario->faults[measurement->faults[disturbance->faults[0]].fault].id,
                verdict_nanos_text(review->arena, hurt_for));
        }
    }
    return nullptr;
}

static const char *before_dark_text(const struct review *review, const struct expectation *bound,
                                    struct uncounted callers)
{
    return bound == nullptr
               ? nullptr
               : arena_printf(
                     review->arena,
                     "'%s' leaves out %lld caller%s as unavoidable who had waited for up to %s "
                     "while a node could still answer; let the fault that took the last node come "
                     "later",
                     bound->name, (long long)callers.count, callers.count == 1 ? "" : "s",
                     verdict_nanos_text(review->arena, callers.longest));
}

/* One caller is enough to miss `worst_latency`, whose bound may also lie below `slow`. */
static const char *missed_before_dark_text(const struct review *review, uint32_t index)
{
    const struct measurement *measurement = review->measurement;
    const struct expectation *bound = verdict_tightest_bound(review, METRIC_WORST_LATENCY, index);
    struct uncounted callers = {.count = 0};

    for (size_t i = 0; bound != nullptr && i < measurement->request_count; i++) {
        const struct request_record *record = &measurement->requests[i];
        if (record->disturbance == index && record->before_dark > bound->limit) {
            uncounted_add(&callers, record->before_dark);
        }
    }
    return callers.count == 0 ? nullptr : before_dark_text(review, bound, callers);
}

/* A stretch is not quiet if one of its callers was slow already when it became dark. */
static const char *false_quiet_text(const struct review *review, uint32_t index)
{
    const struct measurement *measurement = review->measurement;
    const struct disturbance *disturbance = &measurement->disturbances[index];
    const struct expectation *bound = verdict_tightest_bound(review, METRIC_SWITCHOVER, index);

    if (bound == nullptr && disturbance->kept_target != nullptr) {
        bound = verdict_tightest_bound(review, METRIC_DETECTION, index);
    }
    if (bound == nullptr || !disturbance->was_active || !disturbance->recovered ||
        disturbance->kind != DISTURBANCE_FAULT) {
        return nullptr;
    }
    size_t first = measure_requests_first_due(measurement, disturbance->quiet_from);
    for (size_t i = first; i < measurement->request_count; i++) {
        const struct request_record *record = &measurement->requests[i];
        if (record->due >= disturbance->end ||
            (i >= first + QUIET_REQUESTS && record->due >= disturbance->quiet_from + QUIET_NS)) {
            break;
        }
        if (!record->disturbed && record->before_dark > review->scenario->traffic.slow) {
            return arena_printf(review->arena,
                                "callers seem to have recovered only since dark time excuses those "
                                "who were slow before it, so '%s' is not proved; let the fault "
                                "that took the last node come later",
                                bound->name);
        }
    }
    return nullptr;
}

/* Returns a written, active fault that joined the recovery and spared some node; or nullptr. */
static const struct fault *fault_amid(const struct review *review,
                                      const struct disturbance *recovery)
{
    const struct scenario *scenario = review->scenario;

    for (size_t i = 0; i < recovery->fault_count; i++) {
        const struct fault_record *record = &review->measurement->faults[recovery->faults[i]];
        if (record->was_active && record->onset >= recovery->onset &&
            !scenario->faults[record->fault].by_chance &&
            scenario_count_nodes(scenario, record->targets, record->target_count) <
                scenario->node_count) {
            return &scenario->faults[record->fault];
        }
    }
    return nullptr;
}

/* A fault that joins a recovery gets no `detection`, nor any other figure that needs a target. */
static const char *joined_recovery_text(const struct review *review, uint32_t index)
{
    static const enum metric need_target[] = {METRIC_DETECTION, METRIC_FIRST_SUCCESS,
                                              METRIC_STREAM_SWITCHOVER};
    const struct disturbance *disturbance = &review->measurement->disturbances[index];
    const struct fault *fault =
        disturbance->kind == DISTURBANCE_RECOVERY ? fault_amid(review, disturbance) : nullptr;
    const struct expectation *bound = nullptr;

    if (fault == nullptr) {
        return nullptr;
    }
    if (!disturbance->recovered && disturbance->hurt_until > disturbance->onset) {
        bound = verdict_tightest_bound(review, METRIC_RELAPSES, index);
    }
    for (size_t i = 0; bound == nullptr && i < sizeof need_target / sizeof *need_target; i++) {
        bound = verdict_tightest_bound(review, need_target[i], index);
    }
    return bound == nullptr
               ? nullptr
               : arena_printf(review->arena,
                              "'%s' says nothing of '%s', which came before callers had "
                              "recovered from dark time; let it come later",
                              bound->name, fault->id);
}

const char *verdict_taken_by_dark(const struct review *review)
{
    const struct measurement *measurement = review->measurement;
    size_t count = measurement->disturbance_count;
    struct uncounted *excused = ARENA_ARRAY(review->arena, struct uncounted, count + 1);
    const char *text = verdict_doubtful_dark(review);

    for (size_t i = 0; i < measurement->request_count; i++) {
        const struct request_record *record = &measurement->requests[i];
        if (record->disturbance < count && !record->disturbed &&
            record->before_dark > review->scenario->traffic.slow) {
            uncounted_add(&excused[record->disturbance], record->before_dark);
        }
    }
    for (uint32_t i = 0; text == nullptr && i < count; i++) {
        text = before_dark_text(review, verdict_missed_bound(review, i, excused[i]), excused[i]);
        text = text != nullptr ? text : missed_before_dark_text(review, i);
        text = text != nullptr ? text : excused_silence_text(review, i);
        text = text != nullptr ? text : swallowed_wait_text(review, i);
        text = text != nullptr ? text : swallowed_failover_text(review, i);
        text = text != nullptr ? text : false_quiet_text(review, i);
        text = text != nullptr ? text : joined_recovery_text(review, i);
    }
    return text;
}
