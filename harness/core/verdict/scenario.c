/* What do all runs of a scenario say together? The worst run that counts decides, and pooled
   expectations are judged by one figure for all of them. A run counts unless a rerun replaced it,
   or its random faults met nobody while those of another run did. At last the verdict is held
   against what the scenario announced (announced.c). */
#include "core/verdict/proof/proof.h"

size_t verdict_counted_runs(const struct scenario_result *result)
{
    size_t count = 0;

    for (size_t i = 0; i < result->run_count; i++) {
        count += verdict_run_counts(&result->runs[i]);
    }
    return count;
}

/* A fail is worst, then come inconclusive, skipped (which stands for "has shown nothing") and
   pass. */
static enum verdict worse_verdict(enum verdict a, enum verdict b)
{
    static const enum verdict order[] = {VERDICT_FAIL, VERDICT_INCONCLUSIVE, VERDICT_SKIPPED};

    for (size_t i = 0; i < sizeof(order) / sizeof(order[0]); i++) {
        if (a == order[i] || b == order[i]) {
            return order[i];
        }
    }
    return VERDICT_PASS;
}

/* ---- Expectations over the runs ---- */

static const struct expectation_result *result_in_run(const struct run_result *run,
                                                      const struct expectation *expectation)
{
    for (size_t i = 0; i < run->result_count; i++) {
        if (run->results[i].expectation == expectation) {
            return &run->results[i];
        }
    }
    return nullptr;
}

static struct expectation_result worst_of_runs(const struct scenario_result *result,
                                               const struct expectation *expectation)
{
    const struct expectation_result *worst = nullptr;

    for (size_t i = 0; i < result->run_count; i++) {
        const struct expectation_result *own = result_in_run(&result->runs[i], expectation);
        if (own == nullptr || !verdict_run_counts(&result->runs[i])) {
            continue;
        }
        if (worst == nullptr || verdict_is_worse(own, worst)) {
            worst = own;
        }
    }
    if (worst == nullptr) {
        struct figure absent = {.state = FIGURE_ABSENT};
        struct expectation_result none = verdict_judge(expectation, absent, 0);
        none.run = UINT32_MAX;
        none.why = "no run was finished";
        return none;
    }
    return *worst;
}

/* Returns a reason to doubt one of the runs as a whole; REASONS if there is none. */
static enum reason doubt_of_runs(const struct scenario_result *result)
{
    for (size_t i = 0; i < result->run_count; i++) {
        const struct run_result *run = &result->runs[i];
        if (!verdict_run_counts(run) || run->hollow || run->verdict != VERDICT_INCONCLUSIVE) {
            continue;
        }
        for (size_t k = 0; k < run->reasons.count; k++) {
            if (verdict_reason_is_global(run->reasons.items[k].reason)) {
                return run->reasons.items[k].reason;
            }
        }
    }
    return REASONS;
}

static bool any_forbidden_relapse(const struct scenario_result *result,
                                  const struct expectation *expectation,
                                  const struct run_result *run)
{
    const struct measurement *measurement = &run->measurement;
    const struct review review = {.scenario = result->scenario, .measurement = measurement};

    for (uint32_t i = 0; i < measurement->disturbance_count; i++) {
        const struct disturbance *disturbance = &measurement->disturbances[i];
        bool concerned = disturbance->was_active &&
                         (expectation->fault == FAULT_NONE ||
                          verdict_disturbance_has_fault(measurement, i, expectation->fault));
        if (concerned && disturbance->figures[METRIC_RELAPSES].state == FIGURE_VALUE &&
            disturbance->figures[METRIC_RELAPSES].value > 0 &&
            verdict_forbids_relapses(&review, expectation, i)) {
            return true;
        }
    }
    return false;
}

static void fail_for_relapses(const struct scenario_result *result,
                              struct expectation_result *pooled)
{
    for (size_t i = 0; i < result->run_count; i++) {
        const struct run_result *run = &result->runs[i];
        if (verdict_run_counts(run) && any_forbidden_relapse(result, pooled->expectation, run)) {
            pooled->verdict = VERDICT_FAIL;
            pooled->reason = REASONS;
            pooled->why = "callers were disturbed again after they had recovered; bound "
                          "'relapses' if that is allowed";
            return;
        }
    }
}

/* A run without a figure may be a bad one: the pool must not hide what kept it from having one. */
static void doubt_missing_runs(struct arena *arena, const struct scenario_result *result,
                               size_t measured, struct expectation_result *pooled)
{
    size_t counted = verdict_counted_runs(result);

    if (pooled->verdict != VERDICT_PASS || measured == counted) {
        return;
    }
    pooled->verdict = VERDICT_INCONCLUSIVE;
    pooled->reason = REASON_NOT_MEASURED;
    pooled->why = arena_printf(
        arena, "'%s' pools a figure of every run%s, but only %zu of %zu runs have one",
        pooled->expectation->name,
        verdict_is_per_disturbance(pooled->expectation->metric, pooled->expectation->fault)
            ? " and of every fault that hurt callers"
            : "",
        measured, counted);
}

static void doubt_backdrop(struct arena *arena, struct figure without,
                           struct expectation_result *pooled)
{
    const struct expectation *bound = pooled->expectation;

    if (pooled->verdict == VERDICT_PASS &&
        verdict_judge(bound, without, 0).verdict != VERDICT_PASS) {
        pooled->verdict = VERDICT_INCONCLUSIVE;
        pooled->reason = REASON_NOT_MEASURED;
        pooled->why = arena_printf(
            arena,
            "'%s' holds only with the figures of a fault that did no harm; of the others it is %s; "
            "write the bound at the fault that you mean",
            bound->name,
            without.state == FIGURE_ABSENT ? "not measured"
                                           : verdict_figure_text(arena, bound->metric, without));
    }
}

/* An election, a drawn moment or an `undo` that undoes nothing lets a written fault miss callers in
   some runs. These must not make a percentile. */
static void doubt_spared_runs(struct arena *arena, const struct scenario_result *result,
                              struct expectation_result *pooled)
{
    const struct expectation *bound = pooled->expectation;
    bool is_percentile = bound->pooled == POOLED_P50 || bound->pooled == POOLED_P95;

    for (uint32_t i = 0;
         is_percentile && pooled->verdict == VERDICT_PASS && i < result->scenario->fault_count;
         i++) {
        struct figure met = verdict_pooled_where_met(arena, result, bound, i);
        if (met.state != FIGURE_ABSENT && verdict_judge(bound, met, 0).verdict != VERDICT_PASS) {
            const struct fault *fault = &result->scenario->faults[i];
            pooled->verdict = VERDICT_INCONCLUSIVE;
            pooled->reason = REASON_NOT_MEASURED;
            pooled->why =
                arena_printf(arena,
                             "'%s' holds only with the runs in which '%s' was not seen to meet a "
                             "caller; of the others it is %s; %s",
                             bound->name, fault->id, verdict_figure_text(arena, bound->metric, met),
                             fault->kind == FAULT_RUN ? "see that 'undo' takes the operation back"
                                                      : "aim at 'current'");
        }
    }
}

static void doubt_unearned(struct arena *arena, const struct scenario_result *result,
                           struct figure earned, struct expectation_result *pooled)
{
    const struct expectation *bound = pooled->expectation;

    if (verdict_judge(bound, earned, 0).verdict == VERDICT_PASS) {
        return;
    }
    for (size_t i = 0; pooled->verdict == VERDICT_PASS && i < result->run_count; i++) {
        const struct run_result *run = &result->runs[i];
        const char *why = verdict_why_unearned(result, run, bound);
        if (why != nullptr && verdict_run_counts(run)) {
            pooled->is_unearned = true;
            pooled->verdict = VERDICT_INCONCLUSIVE;
            pooled->reason = REASON_NOT_MEASURED;
            pooled->why = arena_printf(arena, "too few runs prove '%s'; in run %u %s", bound->name,
                                       (unsigned)run->index, why);
        }
    }
}

static struct expectation_result judge_pooled(struct arena *arena,
                                              const struct scenario_result *result,
                                              const struct expectation *expectation)
{
    struct pooled_actual actual = verdict_pooled_figure(arena, result, expectation);
    struct expectation_result pooled = verdict_judge(expectation, actual.figure, actual.error);
    enum reason doubt = doubt_of_runs(result);

    pooled.run = UINT32_MAX;
    if (actual.figure.state != FIGURE_ABSENT && pooled.verdict != VERDICT_FAIL) {
        fail_for_relapses(result, &pooled);
    }
    doubt_missing_runs(arena, result, actual.runs, &pooled);
    doubt_backdrop(arena, actual.without_backdrop, &pooled);
    doubt_spared_runs(arena, result, &pooled);
    doubt_unearned(arena, result, actual.earned, &pooled);
    if (pooled.verdict == VERDICT_FAIL && doubt != REASONS &&
        !verdict_is_noise_proof(&pooled, &result->reasons)) {
        pooled.verdict = VERDICT_INCONCLUSIVE;
        pooled.reason = doubt;
    }
    if (pooled.reason == REASON_NOT_MEASURED && pooled.why == nullptr) {
        pooled.why =
            arena_printf(arena, "'%s' could not be measured in any run", expectation->name);
    } else if (pooled.reason == REASON_WITHIN_ERROR) {
        pooled.why = arena_printf(arena,
                                  "'%s' was %s against %s, missed by no more than the "
                                  "harness was late (%s)",
                                  expectation->name,
                                  verdict_figure_text(arena, expectation->metric, actual.figure),
                                  expectation->limit_text, verdict_nanos_text(arena, actual.error));
    } else if (pooled.verdict == VERDICT_FAIL && pooled.why == nullptr) {
        pooled.why = arena_printf(arena, "pooled from %zu", actual.n);
    }
    return pooled;
}

static nanos worst_downtime(const struct scenario_result *result)
{
    nanos worst = 0;

    for (size_t i = 0; i < result->run_count; i++) {
        if (verdict_run_counts(&result->runs[i])) {
            worst = nanos_max(worst, result->runs[i].measurement.metrics[METRIC_DOWNTIME].value);
        }
    }
    return worst;
}

static void judge_expectations(struct arena *arena, struct scenario_result *result)
{
    const struct scenario *scenario = result->scenario;

    result->result_count = scenario->expectation_count;
    result->results = ARENA_ARRAY(arena, struct expectation_result, scenario->expectation_count);
    for (size_t i = 0; i < scenario->expectation_count; i++) {
        const struct expectation *expectation = &scenario->expectations[i];
        if (expectation->pooled == POOLED_NONE) {
            result->results[i] = worst_of_runs(result, expectation);
            continue;
        }
        result->results[i] = judge_pooled(arena, result, expectation);
        const char *not_shown =
            verdict_set_aside(arena, scenario, worst_downtime(result), &result->results[i]);
        if (not_shown != nullptr) {
            reason_list_add(&result->reasons, arena, REASON_NOT_SHOWN,
                            reason_code(REASON_NOT_SHOWN), not_shown);
            result->verdict = worse_verdict(result->verdict, VERDICT_SKIPPED);
        }
        if (result->results[i].verdict == VERDICT_SKIPPED) {
            continue;
        }
        result->verdict = worse_verdict(result->verdict, result->results[i].verdict);
        if (result->results[i].why != nullptr && result->results[i].reason != REASONS) {
            reason_list_add(&result->reasons, arena, result->results[i].reason,
                            reason_code(result->results[i].reason), result->results[i].why);
        }
    }
}

/* ---- Reasons and verdicts of the runs ---- */

static void unite_reasons(struct arena *arena, struct scenario_result *result)
{
    bool name_run = verdict_counted_runs(result) > 1;

    for (size_t i = 0; i < result->run_count; i++) {
        const struct run_result *run = &result->runs[i];
        for (size_t k = 0; k < run->reasons.count && verdict_run_counts(run); k++) {
            const struct reason_text *own = &run->reasons.items[k];
            const char *text =
                name_run ? arena_printf(arena, "run %u: %s", (unsigned)run->index,
                                        verdict_offer_for_all_runs(arena, result, run, own->text))
                         : own->text;
            reason_list_add(&result->reasons, arena, own->reason, own->code, text);
        }
    }
}

static enum verdict verdict_of_runs(const struct scenario_result *result)
{
    enum verdict worst = VERDICT_PASS;

    for (size_t i = 0; i < result->run_count; i++) {
        if (verdict_run_counts(&result->runs[i])) {
            worst = worse_verdict(worst, result->runs[i].verdict);
        }
    }
    return worst;
}

/* A run whose random faults met nobody leaves the verdict to the others, if there are any. */
static void set_idle_runs_aside(struct scenario_result *result)
{
    bool any_other = verdict_counted_runs(result) > 0;

    for (size_t i = 0; i < result->run_count; i++) {
        result->runs[i].idle = result->runs[i].idle && any_other;
    }
}

bool verdict_has_chance_missed(const struct scenario_result *result)
{
    bool has_missed = result->scenario->chaos.enabled;

    for (size_t i = 0; i < result->scenario->fault_count; i++) {
        has_missed |= verdict_is_target_drawn(&result->scenario->faults[i]);
    }
    for (size_t i = 0; i < result->run_count; i++) {
        has_missed &= result->runs[i].superseded ||
                      !verdict_has_chance_met(result->scenario, &result->runs[i]);
    }
    return has_missed;
}

static bool was_anybody_harmed(const struct scenario *scenario,
                               const struct measurement *measurement)
{
    static const enum metric harms[] = {
        METRIC_DOWNTIME,    METRIC_DUPLICATES,        METRIC_LOST,        METRIC_CORRUPTED,
        METRIC_STREAM_LOST, METRIC_STREAM_DUPLICATED, METRIC_STALE_READS, METRIC_DIVERGED,
    };
    bool was_harmed = measurement->metrics[METRIC_STREAM_GAP].value >
                      scenario->traffic.slow + verdict_longest_interval(scenario);

    for (size_t i = 0; i < sizeof harms / sizeof harms[0]; i++) {
        was_harmed |= measurement->metrics[harms[i]].value > 0;
    }
    return was_harmed;
}

/* A figure may also be missing because callers never recovered, or the client never noticed. */
static bool has_missed_callers(const struct scenario *scenario, const struct run_result *run)
{
    bool is_wait_open = run->hollow && reason_list_has(&run->reasons, REASON_NOT_MEASURED);

    return run->measurement.met_nobody || verdict_shows_nothing(scenario, run) ||
           (!is_wait_open && !was_anybody_harmed(scenario, &run->measurement));
}

bool verdict_lacks_only_luck(const struct scenario_result *result)
{
    for (size_t i = 0; i < result->reasons.count; i++) {
        enum reason reason = result->reasons.items[i].reason;
        if (reason != REASON_NOT_MEASURED && reason != REASON_FAULT_UNCONFIRMED) {
            return false;
        }
    }
    /* A run passes by itself, although it lacks the figure for a pool. */
    bool is_pool_open = false;
    for (size_t i = 0; i < result->result_count; i++) {
        if (result->results[i].is_unearned) {
            return false;
        }
        is_pool_open |= result->results[i].expectation->pooled != POOLED_NONE &&
                        result->results[i].verdict == VERDICT_INCONCLUSIVE;
    }
    for (size_t i = 0; i < result->run_count; i++) {
        const struct run_result *run = &result->runs[i];
        if (verdict_run_counts(run) && (run->verdict != VERDICT_PASS || is_pool_open) &&
            !has_missed_callers(result->scenario, run)) {
            return false;
        }
    }
    return result->reasons.count > 0;
}

static const char *why_chance_missed(const struct scenario_result *result)
{
    const struct run_result *run = &result->runs[result->run_count - 1];
    const struct measurement *last = &run->measurement;

    if (!result->scenario->chaos.enabled) {
        return "in each run chance hit nodes that were serving nobody; raise 'repeat', or aim at "
               "'current'";
    }
    for (size_t i = 0; i < last->fault_count; i++) {
        if (last->faults[i].met_no_body) {
            return "'chaos' drew faults that spoil bodies, and no answer to a caller had one; add "
                   "a request to 'traffic.requests' whose answer has";
        }
        if (verdict_may_have_hit_mirror(run->scenario, last, &last->faults[i])) {
            return "'chaos' may have hit only a mirror, since nobody missed a node whose requests "
                   "came to another one too; list a mirror under 'services', or raise 'repeat'";
        }
        if (verdict_has_share_missed(run, &last->faults[i])) {
            return "'chaos' drew faults of a share that may have hit only health checks, since no "
                   "caller felt them; lengthen 'duration', or raise 'repeat'";
        }
        if (run->scenario->faults[last->faults[i].fault].kind == FAULT_WRONG_ROLE &&
            last->faults[i].hits == 0) {
            return "'chaos' drew 'wrong_role', which meets only writes, and none came; let callers "
                   "write, or raise 'repeat'";
        }
    }
    return "no fault of 'chaos' met a caller; it spares a node while a written fault holds that, "
           "so end those sooner, or raise 'repeat'";
}

/* One run may ask whether a spare is missed. Who repeats it, or writes `chaos`, wants chance to
   find the callers. */
static void doubt_chance(struct arena *arena, struct scenario_result *result)
{
    if ((result->verdict == VERDICT_PASS || result->verdict == VERDICT_KNOWN) &&
        result->scenario->expectation_count > 0 &&
        (verdict_counted_runs(result) > 1 || result->scenario->chaos.enabled) &&
        verdict_has_chance_missed(result)) {
        result->verdict = VERDICT_INCONCLUSIVE;
        reason_list_add(&result->reasons, arena, REASON_FAULT_UNCONFIRMED,
                        reason_code(REASON_FAULT_UNCONFIRMED), why_chance_missed(result));
    }
}

/* A failure stands, but neither a pass nor a known issue does. */
static void doubt_commits(struct arena *arena, struct scenario_result *result)
{
    const char *text = verdict_untried_commit(arena, result);

    if (text != nullptr && (result->verdict == VERDICT_PASS || result->verdict == VERDICT_KNOWN)) {
        reason_list_add(&result->reasons, arena, REASON_FAULT_UNCONFIRMED,
                        reason_code(REASON_FAULT_UNCONFIRMED), text);
        result->verdict = VERDICT_INCONCLUSIVE;
    }
}

static bool is_interrupted(const struct scenario_result *result)
{
    return result->interrupted || reason_list_has(&result->reasons, REASON_INTERRUPTED);
}

void verdict_scenario(struct arena *arena, struct scenario_result *result)
{
    const struct scenario *scenario = result->scenario;

    set_idle_runs_aside(result);
    result->must_unmet = false;
    result->verdict = verdict_of_runs(result);
    unite_reasons(arena, result);
    if (is_interrupted(result) && !reason_list_has(&result->reasons, REASON_INTERRUPTED)) {
        reason_list_add(&result->reasons, arena, REASON_INTERRUPTED,
                        reason_code(REASON_INTERRUPTED), "interrupted before all runs were made");
        result->verdict = worse_verdict(result->verdict, VERDICT_INCONCLUSIVE);
    } else if (verdict_counted_runs(result) == 0) {
        reason_list_add(&result->reasons, arena, REASON_NO_TRAFFIC, reason_code(REASON_NO_TRAFFIC),
                        "no run was made");
        result->verdict = VERDICT_INCONCLUSIVE;
    }
    judge_expectations(arena, result);
    doubt_chance(arena, result);
    if (is_interrupted(result)) { /* then it could not show what it announces */
        bool announces = scenario->must != MUST_NOTHING || scenario->known_why != nullptr;
        result->verdict = announces ? VERDICT_INCONCLUSIVE : result->verdict;
        return;
    }
    if (result->verdict == VERDICT_SKIPPED) {
        return; /* a scenario that has shown nothing has not shown what it announces either */
    }
    if (scenario->must != MUST_NOTHING) {
        verdict_apply_must(arena, result);
        return;
    }
    if (scenario->known_why != nullptr) {
        verdict_apply_known_issue(arena, result);
        doubt_chance(arena, result);
    }
    doubt_commits(arena, result);
}
