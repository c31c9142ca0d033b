/* Did one run keep its expectations, and may that be believed?

   First everything is gathered that speaks against trusting the run (doubt/). Then each
   expectation is judged by its figure; an expectation on disturbances by the worst of those that it
   is about:

       switchover: < 5s     figure          harness late by    verdict
                            1.2 s           10 ms              pass
                            5.003 s         10 ms              inconclusive, perhaps it was that
                            6 s             10 ms              fail
                            not measured                       inconclusive

   Then both are put together. In a run that is in doubt a missed bound proves nothing, so the fail
   becomes inconclusive, unless noise cannot have caused it. The worst of its expectations is the
   verdict of the run, with three exceptions: with a doubt left it is no pass, a client that died or
   broke the protocol has failed, and a run that would pass must prove something and hide nothing
   (proof/). If nothing but noise speaks against it, it asks for a rerun (rerun.c).

   docs/metrics.md, "When a run may pass", states the rules. */
#include "core/verdict/page.h"
#include "core/verdict/proof/proof.h"
#include "core/verdict/register.h"

struct figure verdict_run_figure(const struct measurement *measurement, enum metric metric,
                                 uint16_t node)
{
    if (metric != METRIC_SHARE) {
        return measurement->metrics[metric];
    }
    if (measurement->share == nullptr || node == NODE_NONE) {
        return (struct figure){.state = FIGURE_ABSENT};
    }
    return measurement->share[node];
}

nanos verdict_run_error(const struct measurement *measurement)
{
    return nanos_max(nanos_max(measurement->start_lateness.max, measurement->turn_lateness.max),
                     measurement->page.starved_max);
}

bool verdict_is_per_disturbance(enum metric metric, uint32_t fault)
{
    return metric_scope(metric) == METRIC_SCOPE_DISTURBANCE ||
           (metric == METRIC_FAILED_REQUESTS && fault != FAULT_NONE);
}

bool verdict_disturbance_has_fault(const struct measurement *measurement, uint32_t disturbance,
                                   uint32_t fault)
{
    for (size_t i = 0; i < measurement->fault_count; i++) {
        const struct fault_record *record = &measurement->faults[i];
        if (record->fault == fault && record->disturbance == disturbance) {
            return true;
        }
    }
    return false;
}

bool verdict_forbids_relapses(const struct review *review, const struct expectation *expectation,
                              uint32_t disturbance)
{
    return expectation->metric == METRIC_SWITCHOVER && verdict_is_upper_bound(expectation) &&
           !verdict_is_relapse_at_exit(review->measurement, disturbance, expectation->limit) &&
           !verdict_is_bounded(review, METRIC_RELAPSES, disturbance);
}

/* ---- One expectation ---- */

/* Faults that come before callers have recovered join the disturbance, and its clock runs on from
   the first of them. Whoever asked about a later one is told so; nullptr: there is nothing to tell.
 */
static const char *joined_text(const struct review *review, const struct expectation *expectation,
                               const struct disturbance *disturbance)
{
    const struct fault_record *first = &review->measurement->faults[disturbance->faults[0]];

    if (expectation->metric != METRIC_SWITCHOVER || expectation->fault == FAULT_NONE ||
        first->fault == expectation->fault) {
        return nullptr;
    }
    return arena_printf(review->arena,
                        "counted from the onset of '%s', since '%s' came before callers had "
                        "recovered from it",
                        review->scenario->faults[first->fault].id,
                        review->scenario->faults[expectation->fault].id);
}

static const char *relapse_text(const struct review *review, const struct disturbance *disturbance)
{
    long long count = disturbance->figures[METRIC_RELAPSES].value;
    const char *when = "again after they had recovered";

    for (size_t i = 0; i < disturbance->fault_count; i++) {
        const struct drain *drain = &review->measurement->faults[disturbance->faults[i]].drain;
        if (drain->hurt_for > 0 && drain->exit - QUIET_NS >= disturbance->quiet_from) {
            when = arena_printf(
                review->arena,
                "for %s when the old process ended, after a quiet time in which it drained",
                verdict_nanos_text(review->arena, drain->hurt_for));
        }
    }
    return arena_printf(
        review->arena,
        "callers were disturbed %s (%lld relapse%s); bound 'relapses' if that is allowed", when,
        count, count == 1 ? "" : "s");
}

static struct expectation_result judge_disturbance(const struct review *review,
                                                   const struct expectation *expectation,
                                                   uint32_t index)
{
    const struct disturbance *disturbance = &review->measurement->disturbances[index];
    struct figure actual = disturbance->figures[expectation->metric];
    struct figure relapses = disturbance->figures[METRIC_RELAPSES];
    struct expectation_result result =
        verdict_judge(expectation, actual, disturbance->lateness_max);

    result.disturbance = index;
    const char *too_short = result.verdict == VERDICT_FAIL
                                ? verdict_why_too_short(review, expectation, index)
                                : nullptr;
    if (too_short != nullptr) {
        result.verdict = VERDICT_INCONCLUSIVE;
        result.reason = REASON_NOT_MEASURED;
        result.why = too_short;
    }
    if (result.verdict == VERDICT_FAIL && disturbance->fault_count > 1) {
        result.why = joined_text(review, expectation, disturbance);
    }
    if (actual.state == FIGURE_VALUE && relapses.state == FIGURE_VALUE && relapses.value > 0 &&
        result.verdict != VERDICT_FAIL && verdict_forbids_relapses(review, expectation, index)) {
        result.verdict = VERDICT_FAIL;
        result.reason = REASONS;
        result.why = relapse_text(review, disturbance);
    }
    return result;
}

/* Is the expectation about this disturbance? Faults that come together are one disturbance, and the
   fault that is meant may have been the one of them that met nobody. A recovery has no target, so
   figures that need one are absent there and were never to be measured. */
static bool concerns(const struct review *review, const struct expectation *expectation,
                     uint32_t index)
{
    const struct measurement *measurement = review->measurement;
    const struct disturbance *disturbance = &measurement->disturbances[index];

    if (!disturbance->was_active || expectation->fault == FAULT_NONE) {
        return disturbance->was_active &&
               (disturbance->kind != DISTURBANCE_RECOVERY ||
                disturbance->figures[expectation->metric].state != FIGURE_ABSENT);
    }
    return verdict_was_active_in(measurement, index, expectation->fault);
}

static int severity(enum verdict verdict)
{
    return verdict == VERDICT_FAIL ? 2 : verdict == VERDICT_INCONCLUSIVE ? 1 : 0;
}

bool verdict_is_worse(const struct expectation_result *a, const struct expectation_result *b)
{
    const struct expectation *expectation = a->expectation;

    if (a->verdict != b->verdict) {
        return severity(a->verdict) > severity(b->verdict);
    }
    if (a->actual.state == FIGURE_ABSENT || b->actual.state == FIGURE_ABSENT) {
        return a->actual.state == FIGURE_ABSENT && b->actual.state != FIGURE_ABSENT;
    }
    return verdict_shortfall(a->actual, expectation->comparison, expectation->limit) >
           verdict_shortfall(b->actual, expectation->comparison, expectation->limit);
}

/* A budget at a flap or an upgrade is for all its phases together. */
static struct expectation_result add_up_phases(const struct review *review,
                                               struct expectation_result worst)
{
    const struct expectation *expectation = worst.expectation;
    int64_t sum = 0;

    if (expectation->fault == FAULT_NONE || metric_unit(expectation->metric) != UNIT_COUNT ||
        !verdict_is_upper_bound(expectation) || worst.verdict == VERDICT_INCONCLUSIVE ||
        worst.actual.state != FIGURE_VALUE) {
        return worst;
    }
    for (uint32_t i = 0; i < review->measurement->disturbance_count; i++) {
        if (verdict_disturbance_has_fault(review->measurement, i, expectation->fault)) {
            sum += review->measurement->disturbances[i].figures[expectation->metric].value;
        }
    }
    struct expectation_result all = verdict_judge(expectation, figure_of(sum), worst.error);
    all.disturbance = worst.disturbance;
    all.why = all.verdict == VERDICT_FAIL ? "counted over all phases of the fault" : nullptr;
    return sum > worst.actual.value ? all : worst;
}

struct expectation_result verdict_judge_disturbances(const struct review *review,
                                                     const struct expectation *expectation)
{
    struct figure absent = {.state = FIGURE_ABSENT};
    struct expectation_result worst = verdict_judge(expectation, absent, 0);
    bool any = false;
    bool any_fault = false;

    for (uint32_t i = 0; i < review->measurement->disturbance_count; i++) {
        if (!concerns(review, expectation, i) ||
            (expectation->metric == METRIC_STREAM_SWITCHOVER &&
             verdict_had_no_stream_to_move(review, &review->measurement->disturbances[i]))) {
            continue;
        }
        struct expectation_result result = judge_disturbance(review, expectation, i);
        if (!any || verdict_is_worse(&result, &worst)) {
            worst = result;
        }
        any = true;
        any_fault |= review->measurement->disturbances[i].kind != DISTURBANCE_RECOVERY;
    }
    /* Where no node was left callers had nobody to go to, and how soon they were served once one
       was back says nothing of a switchover. */
    if (any && !any_fault && expectation->metric == METRIC_SWITCHOVER &&
        worst.verdict == VERDICT_PASS) {
        worst = verdict_judge(expectation, absent, 0);
        worst.why =
            arena_printf(review->arena,
                         "'%s' was not measured: no node was left to switch to; '%s' "
                         "tells for how long nobody was answered",
                         expectation->name, metric_word(verdict_dark_metric(review->scenario)));
    }
    return add_up_phases(review, worst);
}

struct expectation_result verdict_judge_in_run(const struct review *review,
                                               const struct expectation *expectation)
{
    return verdict_is_per_disturbance(expectation->metric, expectation->fault)
               ? verdict_judge_disturbances(review, expectation)
               : verdict_judge(expectation,
                               verdict_run_figure(review->measurement, expectation->metric,
                                                  expectation->node),
                               verdict_run_error(review->measurement));
}

static struct expectation_result judge_expectation(const struct review *review,
                                                   const struct run_result *run,
                                                   const struct expectation *expectation)
{
    struct arena *arena = review->arena;
    struct expectation_result result = verdict_judge_in_run(review, expectation);

    result.run = run->index;
    verdict_doubt_unlogged_attempts(review, &result);
    if (result.verdict != VERDICT_PASS && result.why == nullptr) {
        result.why = verdict_register_text(review, expectation->metric);
    }
    if (result.reason == REASON_NOT_MEASURED && result.why == nullptr) {
        result.why = verdict_why_not_measured(review, &result);
    } else if (result.reason == REASON_WITHIN_ERROR) {
        int64_t shortfall =
            verdict_shortfall(result.actual, expectation->comparison, expectation->limit);
        result.why = arena_printf(
            arena,
            "'%s' was %s against %s: missed by %s, while the harness itself was up to %s late",
            expectation->name, verdict_figure_text(arena, expectation->metric, result.actual),
            expectation->limit_text, verdict_nanos_text(arena, shortfall),
            verdict_nanos_text(arena, result.error));
    }
    return result;
}

/* ---- All expectations together with the doubts ---- */

/* Was the bound missed because callers were harmed more than it allows? ("At least 100 ms" can also
   be missed by callers who fared too well.) */
static bool is_missed_by_harm(const struct run_result *run, const struct expectation_result *result)
{
    const struct expectation *expectation = result->expectation;
    struct figure downtime = run->measurement.metrics[METRIC_DOWNTIME];

    /* Nobody leaves a node that serves on. */
    if (result->actual.state == FIGURE_UNRECOVERED && expectation->metric == METRIC_SWITCHOVER &&
        downtime.state == FIGURE_VALUE && downtime.value == 0 &&
        run->measurement.stream_events == 0) {
        return false;
    }
    bool is_above =
        result->actual.state == FIGURE_UNRECOVERED || result->actual.value > expectation->limit;

    return result->actual.value != expectation->limit &&
           is_above != verdict_more_is_better(expectation->metric);
}

/* A missed bound proves nothing in a run that is in doubt, with two exceptions: noise cannot have
   caused it, or nothing is doubted but whether the faults met anybody. Then the harm was done
   without them. */
static void soften_fails(struct run_result *run, enum reason doubt)
{
    bool only_faults_are_doubted = true;

    for (size_t i = 0; i < run->reasons.count; i++) {
        only_faults_are_doubted &= run->reasons.items[i].reason == REASON_FAULT_UNCONFIRMED;
    }
    for (size_t i = 0; i < run->result_count; i++) {
        struct expectation_result *result = &run->results[i];
        if (result->verdict == VERDICT_FAIL && !verdict_is_noise_proof(result, &run->reasons) &&
            !(only_faults_are_doubted && is_missed_by_harm(run, result))) {
            result->verdict = VERDICT_INCONCLUSIVE;
            result->reason = doubt;
        }
    }
}

/* What broke after the first fault is what the run was to find, and no doubt. Returns REASONS if no
   doubt is left. */
static enum reason first_doubt(const struct reason_list *reasons, struct breakage breakage)
{
    for (size_t i = 0; i < reasons->count; i++) {
        enum reason reason = reasons->items[i].reason;
        bool is_client = reason == REASON_CLIENT_DIED || reason == REASON_CLIENT_PROTOCOL;
        if (!(breakage.client && is_client) &&
            !(breakage.node && !breakage.outsider && reason == REASON_NODE_DIED)) {
            return reason;
        }
    }
    return REASONS;
}

static enum verdict worst_result(const struct run_result *run)
{
    enum verdict worst = VERDICT_PASS;

    for (size_t i = 0; i < run->result_count; i++) {
        worst =
            severity(run->results[i].verdict) > severity(worst) ? run->results[i].verdict : worst;
    }
    return worst;
}

/* Sets aside what a client from the command line gave no figure for. Returns what the scenario had
   asked for among that. */
static struct reason_list set_aside(const struct review *review, struct run_result *run)
{
    struct reason_list not_shown = {.count = 0};

    for (size_t i = 0; i < run->result_count; i++) {
        const char *why =
            verdict_set_aside(review->arena, review->scenario,
                              run->measurement.metrics[METRIC_DOWNTIME].value, &run->results[i]);
        if (why != nullptr) {
            reason_list_add(&not_shown, review->arena, REASON_NOT_SHOWN,
                            reason_code(REASON_NOT_SHOWN), why);
        }
    }
    const char *untried = not_shown.count == 0 ? verdict_why_visitor_is_untried(review) : nullptr;
    if (untried != nullptr) {
        reason_list_add(&not_shown, review->arena, REASON_NOT_SHOWN, reason_code(REASON_NOT_SHOWN),
                        untried);
    }
    return not_shown;
}

/* A known issue excuses what it names, and no other harm beside it: such a run is searched like one
   that passes. */
static bool is_excused(const struct scenario *scenario, const struct run_result *run)
{
    return run->verdict == VERDICT_FAIL && scenario->known_why != nullptr;
}

static void conclude_page(const struct review *review, struct run_result *run, bool is_in_doubt)
{
    if (verdict_page_misbehaved(review, is_in_doubt)) {
        run->verdict = VERDICT_FAIL;
        run->hollow = review->scenario->known_why != nullptr; /* it names other harm than this */
    } else if (run->verdict == VERDICT_PASS && verdict_page_find_hollow(review, false)) {
        run->hollow = true;
        run->verdict = VERDICT_INCONCLUSIVE;
    } else if (is_excused(review->scenario, run)) {
        run->hollow = verdict_page_find_hollow(review, true);
    } else if (run->verdict == VERDICT_FAIL && !is_in_doubt) {
        verdict_page_doubt_answers(review); /* Whoever compares it would believe its figures. */
    }
    if (run->hollow || run->verdict == VERDICT_FAIL) {
        verdict_page_explain(review);
    }
}

/* The verdict that expectations, doubts and breakage have together. */
static void conclude(const struct review *review, struct run_result *run, enum reason doubt,
                     struct breakage breakage)
{
    run->verdict = worst_result(run);
    run->went_wrong = breakage.node;
    run->went_wrong |= verdict_doubt_operations(review);
    run->went_wrong |= verdict_doubt_cues(review);
    if ((doubt != REASONS || run->went_wrong) && run->verdict == VERDICT_PASS) {
        run->verdict = VERDICT_INCONCLUSIVE;
    }
    run->went_wrong |= reason_list_has(&run->reasons, REASON_FAULT_UNCONFIRMED);
    if (breakage.client) {
        run->verdict = VERDICT_FAIL;
    }
    if (review->scenario->client.page.given) {
        conclude_page(review, run, doubt != REASONS);
        return;
    }
    bool may_be_known = is_excused(review->scenario, run);
    bool is_clean = run->verdict == VERDICT_PASS ||
                    (run->verdict == VERDICT_INCONCLUSIVE && doubt == REASONS && !breakage.node &&
                     verdict_shows_nothing(review->scenario, run));
    run->hollow = (is_clean || may_be_known) && verdict_find_hollow(review, run);
    if (run->hollow && !may_be_known) {
        run->verdict = VERDICT_INCONCLUSIVE;
    }
    if (run->verdict == VERDICT_FAIL && !may_be_known && run->reasons.count == 0) {
        verdict_find_what_figures_hide(review);
    }
}

/* Whoever compares runs has to know this also where nothing is judged, or another reason came
   first. */
static const char *false_successes_of(const struct review *review, const struct run_result *run)
{
    struct reason_list found = {.count = 0};
    struct review aside = *review;
    bool is_proved = run->verdict == VERDICT_PASS && review->scenario->expectation_count > 0;

    if (is_proved || review->scenario->client.page.given) {
        return nullptr;
    }
    aside.reasons = &found;
    verdict_find_what_figures_hide(&aside);
    return reason_list_has(&found, REASON_UNBOUNDED_HARM) ? found.items[0].text
                                                          : verdict_uncounted_duplicates(review);
}

/* Such a run counts, even if its faults met nobody. */
static bool has_unannounced_failure(const struct review *review, const struct run_result *run)
{
    for (size_t i = 0; i < run->result_count; i++) {
        if (run->results[i].verdict == VERDICT_FAIL &&
            !verdict_is_known_to_fail(review, run->results[i].expectation)) {
            return true;
        }
    }
    return false;
}

static void add_reasons_of_results(const struct review *review, const struct run_result *run)
{
    for (size_t i = 0; i < run->result_count; i++) {
        const struct expectation_result *result = &run->results[i];
        if (result->verdict == VERDICT_INCONCLUSIVE && !verdict_reason_is_global(result->reason)) {
            VERDICT_ADD_REASON(review, result->reason, "%s", result->why);
        }
    }
}

void verdict_run(struct arena *arena, const struct scenario *scenario,
                 const struct journal *journal, struct run_result *run)
{
    const struct review review = {.arena = arena,
                                  .scenario = scenario,
                                  .measurement = &run->measurement,
                                  .journal = journal,
                                  .reasons = &run->reasons};
    struct breakage breakage = verdict_find_doubts(&review, journal);
    if (scenario->client.page.given) {
        verdict_page_doubt(&review);
    }
    enum reason doubt = first_doubt(&run->reasons, breakage);

    run->result_count = 0;
    run->results = ARENA_ARRAY(arena, struct expectation_result, scenario->expectation_count);
    for (size_t i = 0; i < scenario->expectation_count; i++) {
        if (scenario->expectations[i].pooled == POOLED_NONE) {
            run->results[run->result_count++] =
                judge_expectation(&review, run, &scenario->expectations[i]);
        }
    }
    if (doubt == REASON_NOT_SHOWN) {
        verdict_set_all_aside(run);
        return;
    }
    if (doubt != REASONS) {
        soften_fails(run, doubt);
    }
    struct reason_list not_shown = set_aside(&review, run);
    conclude(&review, run, doubt, breakage);
    if ((run->verdict == VERDICT_PASS || (is_excused(scenario, run) && !run->hollow)) &&
        (verdict_rests_on_prelude(&review, run) || verdict_rests_on_backdrop(&review, run))) {
        run->hollow = true;
        run->verdict = run->verdict == VERDICT_PASS ? VERDICT_INCONCLUSIVE : run->verdict;
    }
    run->idle = run->idle && !has_unannounced_failure(&review, run);
    if (run->verdict == VERDICT_PASS && not_shown.count > 0) {
        run->verdict = VERDICT_SKIPPED;
        run->reasons = not_shown;
    }
    /* Where a run in doubt had no request, it is plain why nothing was measured. */
    if (doubt == REASONS || run->measurement.request_count > 0) {
        add_reasons_of_results(&review, run);
    }
    run->false_successes = doubt == REASONS ? false_successes_of(&review, run) : nullptr;
    bool may_pass =
        run->reasons.count == 0 && (run->verdict == VERDICT_PASS || scenario->known_why != nullptr);
    run->unearned = may_pass ? verdict_find_unearned_in_pools(&review, run) : nullptr;
    run->commits = verdict_find_commits(&review);
    verdict_keep_damage(&review, run);
}
