/* Does a pass rest on a prelude, a fault that callers bore and that came before the one that
   matters? The first fault ends the past that tells what is usual, and all that follows it counts
   as tried:

     faults        x pause a spare                  x kill the primary
     reads         ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ 403 403 403 403
     as measured   ├─ since the first fault: some were read ────────┤
     without it    ───────────── the past ──────────├─ none was ────┤

   So the run is judged once more with the later fault as its first, and has to pass both ways.
   A rise of the load ends the past too, and so is a prelude to the first fault. And each rise may
   itself be what matters, after a ramp-up or a fault. Where these come too early to leave a past,
   the first answers and events are taken for one.
   A backdrop (backdrop.c) may last, or come later. So the run is also judged as if it had never
   come.

   docs/metrics.md, "When a run may pass". */
#include "core/verdict/page.h"
#include "core/verdict/proof/proof.h"
#include "scenario/rate.h"

enum { MEASUREMENTS_MAX = 4 }; /* Each takes as long as that of the run. */

/* Is it the first phase of a written fault that met callers? The start of a dead node only ends
   an earlier one. */
static bool may_matter(const struct review *review, const struct fault_record *record)
{
    const struct measurement *measurement = review->measurement;
    const struct fault *fault = &review->scenario->faults[record->fault];

    if (record->is_bystander || record->applied >= measurement->traffic_end || fault->by_chance ||
        (!record->opens && fault_kind_class(fault->kind) != FAULT_CLASS_CLIENT)) {
        return false;
    }
    for (const struct fault_record *other = measurement->faults; other < record; other++) {
        if (other->fault == record->fault) {
            return false;
        }
    }
    return true;
}

/* Where all other faults are orders, a bound on disturbances can only mean the ignored ones. */
static bool is_on_ignored_fault(const struct measurement *measurement,
                                const struct expectation *bound)
{
    if (measurement->ignored_faults == NULL) {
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
                               result.why != NULL ? result.why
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

/* Judges the run again with that first fault. Each reason that it adds begins with the preface. */
static bool is_hollow_from(const struct review *review, struct run_result run, nanos first_fault,
                           const char *preface)
{
    struct arena scratch;
    struct reason_list reasons = {.count = 0};
    const struct review later = {.arena = &scratch,
                                 .scenario = review->scenario,
                                 .measurement = &run.measurement,
                                 .journal = review->journal,
                                 .reasons = &reasons};

    arena_init(&scratch, 0);
    measure_with_longer_past(&scratch, review->scenario, review->journal, first_fault,
                             review->measurement->ignored_faults, &run.measurement);
    bool is_hollow = find_lost_bound(review, &later) || verdict_find_hollow_again(&later, &run);
    for (size_t i = 0; i < reasons.count; i++) {
        VERDICT_ADD_REASON(review, reasons.items[i].reason, "%s%s", preface, reasons.items[i].text);
    }
    arena_done(&scratch);
    return is_hollow;
}

/* Is that change of the rate a rise, and among the highest? Of equal ones the first count. */
static bool is_high_rise(const struct traffic *traffic, size_t index)
{
    const struct rate_change *changes = traffic->changes;
    size_t higher = 0;

    for (size_t i = 0; i < traffic->change_count; i++) {
        higher += rate_next_rise(traffic, changes[i].at) == changes[i].at &&
                  (changes[i].rate_micro > changes[index].rate_micro ||
                   (changes[i].rate_micro == changes[index].rate_micro && i < index));
    }
    return rate_next_rise(traffic, changes[index].at) == changes[index].at &&
           higher < MEASUREMENTS_MAX;
}

/* A peak may follow a ramp-up or a fault, and what it spoils must not be the past of the next
   fault. */
static bool is_hollow_from_a_rise(const struct review *review, const struct run_result *run)
{
    const struct measurement *measurement = review->measurement;
    const struct traffic *traffic = &review->scenario->traffic;

    for (size_t i = 0; i < traffic->change_count; i++) {
        nanos rise = traffic->changes[i].at;
        bool has_past = rise + review->scenario->warmup >= VERDICT_BLINK_NS;
        if (!has_past || rise == measurement->first_fault || rise >= measurement->traffic_end ||
            !is_high_rise(traffic, i)) {
            continue;
        }
        const char *preface =
            arena_printf(review->arena, "with the rise of the load at %s as the first fault: ",
                         verdict_nanos_text(review->arena, rise));
        if (is_hollow_from(review, *run, rise, preface)) {
            return true;
        }
    }
    return false;
}

/* A fault or ramp at the very start leaves no past, and what decays later would never be news. */
static bool is_hollow_after_a_past(const struct review *review, const struct run_result *run,
                                   nanos until)
{
    return until > review->measurement->first_fault &&
           is_hollow_from(review, *run, until,
                          arena_printf(review->arena, "with the first %s as what is usual: ",
                                       verdict_nanos_text(review->arena, until)));
}

bool verdict_rests_on_prelude(const struct review *review, const struct run_result *run)
{
    const struct measurement *measurement = review->measurement;
    nanos past_until = measurement->first_fault;
    size_t count = 0;

    if (measurement->fault_count > 0 && measurement->faults[0].applied < measurement->traffic_end &&
        rate_next_rise(&review->scenario->traffic, 0) < past_until &&
        is_hollow_from(review, *run, measurement->faults[0].applied, "")) {
        return true;
    }
    for (size_t i = 1; i < measurement->fault_count && count < MEASUREMENTS_MAX; i++) {
        const struct fault_record *record = &measurement->faults[i];
        if (record->applied < nanos_add(past_until, VERDICT_BLINK_NS) ||
            !may_matter(review, record)) {
            continue;
        }
        const char *preface = arena_printf(review->arena, "with '%s' as the first fault: ",
                                           review->scenario->faults[record->fault].id);
        if (is_hollow_from(review, *run, record->applied, preface)) {
            return true;
        }
        past_until = record->applied;
        count++;
    }
    return is_hollow_from_a_rise(review, run) ||
           is_hollow_after_a_past(review, run, measurement->past_for_answers) ||
           is_hollow_after_a_past(review, run, measurement->past_for_streams);
}

bool verdict_rests_on_backdrop(const struct review *review, struct run_result *run)
{
    const bool *backdrop =
        verdict_find_backdrop(review->arena, review->scenario, review->measurement);

    if (backdrop == NULL) {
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
