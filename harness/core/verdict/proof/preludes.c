/* Does a pass rest on a prelude, a fault that callers bore and that came before the one that
   matters? The first fault ends the past that tells what is usual, and all that follows it counts
   as tried:

     faults        x pause a spare                  x kill the primary
     reads         ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ 403 403 403 403
     as measured   ├─ since the first fault: some were read ────────┤
     without it    ───────────── the past ──────────├─ none was ────┤

   So the run is judged once more with the later fault as its first, and has to pass both ways.
   turning_points.c tells at which moments that is done.
   A backdrop (backdrop.c) may last, or come later. So the run is also judged as if it had never
   come.

   docs/metrics.md, "When a run may pass". */
#include "core/verdict/page.h"
#include "core/verdict/proof/proof.h"

/* Where all other faults are orders, a bound on disturbances can only mean the ignored ones. */
static bool is_on_ignored_fault(const struct measurement *measurement,
                                const struct expectation *bound)
{
    if (measurement->ignored_faults == nullptr) {
        return false;
    }
    return bound->fault != FAULT_NONE ? measurement->ignored_faults[bound->fault]
                                      : measurement->disturbance_count == 0 &&
                                            verdict_is_per_disturbance(bound->metric, bound->fault);
}

static bool find_lost_bound(const struct review *review, const struct review *later)
{
    for (size_t i = 0; i < review->scenario->expectation_count; i++) {
        const struct expectation *bound = &review->scenario->expectations[i];
        if (bound->pooled == POOLED_MIN || bound->pooled == POOLED_P50 ||
            is_on_ignored_fault(later->measurement, bound)) {
            continue;
        }
        struct expectation_result result = verdict_judge_in_run(later, bound);
        enum verdict before = verdict_judge_in_run(review, bound).verdict;
        /* A pool passes over the figure that a run lacks. */
        if (before == VERDICT_FAIL || (before != VERDICT_PASS && result.verdict != VERDICT_FAIL)) {
            continue;
        }
        if (result.reason == REASON_NOT_MEASURED) {
            VERDICT_ADD_REASON(later, REASON_NOT_MEASURED, "%s",
                               result.why != nullptr ? result.why
                                                     : verdict_why_not_measured(later, &result));
            return true;
        }
        if (result.verdict != VERDICT_PASS) {
            VERDICT_ADD_REASON(
                later, REASON_NOT_MEASURED, "'%s' is %s", bound->name,
                verdict_shortfall(result.actual, bound->comparison, bound->limit) <= 0 &&
                        bound->metric == METRIC_SWITCHOVER
                    ? "missed by a relapse"
                    : verdict_figure_text(later->arena, bound->metric, result.actual));
            return true;
        }
    }
    return false;
}

bool verdict_find_hollow_again(const struct review *later, struct run_result *run)
{
    return later->scenario->client.page.given
               ? verdict_page_find_hollow(later, run->verdict == VERDICT_FAIL)
               : verdict_find_hollow(later, run);
}

/* Judges the run again as if its first fault had come then. */
static bool is_hollow_from(const struct review *review, struct run_result run,
                           const struct turning_point *point)
{
    struct arena scratch;
    struct reason_list reasons = {.count = 0};
    const struct review later = {.arena = &scratch,
                                 .scenario = review->scenario,
                                 .measurement = &run.measurement,
                                 .journal = review->journal,
                                 .reasons = &reasons};

    arena_init(&scratch, 0);
    measure_with_longer_past(&scratch, review->scenario, review->journal, point->at,
                             review->measurement->ignored_faults, &run.measurement);
    bool is_hollow = find_lost_bound(review, &later) || verdict_find_hollow_again(&later, &run);
    for (size_t i = 0; i < reasons.count; i++) {
        VERDICT_ADD_REASON(review, reasons.items[i].reason, "%s%s", point->preface,
                           reasons.items[i].text);
    }
    arena_done(&scratch);
    return is_hollow;
}

bool verdict_rests_on_prelude(const struct review *review, const struct run_result *run)
{
    const struct turning_points points = verdict_find_turning_points(review);

    for (size_t i = 0; i < points.count; i++) {
        if (is_hollow_from(review, *run, &points.items[i])) {
            return true;
        }
    }
    return false;
}

bool verdict_rests_on_backdrop(const struct review *review, struct run_result *run)
{
    const bool *backdrop =
        verdict_find_backdrop(review->arena, review->scenario, review->measurement);

    if (backdrop == nullptr) {
        return false;
    }
    const struct fault_record *named = review->measurement->faults;
    while (!backdrop[named->fault]) {
        named++;
    }
    struct arena scratch;
    struct run_result bare = *run;
    struct reason_list reasons = {.count = 0};
    struct review without = *review;
    without.arena = &scratch;
    without.measurement = &bare.measurement;
    without.reasons = &reasons;

    arena_init(&scratch, 0);
    measure_with_longer_past(&scratch, review->scenario, review->journal,
                             verdict_first_besides_backdrop(review, backdrop), backdrop,
                             &bare.measurement);
    bare.verdict = find_lost_bound(review, &without) ? VERDICT_INCONCLUSIVE : run->verdict;
    verdict_doubt_faults(&without);
    bool is_hollow = verdict_find_hollow_again(&without, &bare) || reasons.count > 0 ||
                     verdict_rests_on_prelude(&without, &bare);
    for (size_t i = 0; i < reasons.count; i++) {
        VERDICT_ADD_REASON(review, reasons.items[i].reason, "without '%s', which did no harm: %s",
                           review->scenario->faults[named->fault].id, reasons.items[i].text);
    }
    run->idle = bare.idle;
    arena_done(&scratch);
    return is_hollow;
}
