/* Was a bound kept only because of a bystander, a fault that met nobody? Such a fault changes
   nothing for callers, but it ends or joins the disturbance of another, and so changes its figures:

     gray primary    x───────────────────────────────┤
     kill a spare          x── down ──┤
     callers         x ✓ ✓ ✓ ✓ x ✓ ✓ ✓ ✓ ✓ x ✓ ✓ ✓ ✓ ✓
     as measured     ├─────┼─ not judged ─┤              no relapse
     without it      ├───────────────────────────────┤   two relapses

   So the run is measured once more without them, and has to keep its bounds both ways.

   docs/metrics.md, "When a run may pass". */
#include "core/verdict/proof/proof.h"

/* The bystander that is nearest to the disturbance: the first since its onset, else the last. */
static const char *nearest_bystander(const struct review *review, nanos onset)
{
    const struct fault_record *nearest = nullptr;

    for (size_t i = 0; i < review->measurement->fault_count; i++) {
        const struct fault_record *fault = &review->measurement->faults[i];
        if (fault->is_bystander && (nearest == nullptr || nearest->onset < onset)) {
            nearest = fault;
        }
    }
    return nearest == nullptr ? nullptr : review->scenario->faults[nearest->fault].id;
}

/* Is it an upper bound on disturbances that was kept, and not that of a bystander itself? */
static bool may_depend_on_them(const struct review *review, const struct expectation *bound)
{
    bool is_of_others = bound->fault == FAULT_NONE;

    for (size_t i = 0; i < review->measurement->fault_count; i++) {
        const struct fault_record *fault = &review->measurement->faults[i];
        is_of_others |= fault->fault == bound->fault && !fault->is_bystander;
    }
    return is_of_others && verdict_is_per_disturbance(bound->metric, bound->fault) &&
           verdict_is_upper_bound(bound) && bound->pooled != POOLED_MIN &&
           bound->pooled != POOLED_P50 &&
           verdict_judge_disturbances(review, bound).verdict == VERDICT_PASS;
}

static const char *missed_text(const struct review *review, const struct review *without,
                               const struct expectation *bound)
{
    struct expectation_result result = verdict_judge_disturbances(without, bound);

    if (result.verdict == VERDICT_PASS || result.reason == REASON_WITHIN_ERROR) {
        return nullptr;
    }
    nanos onset = result.disturbance == DISTURBANCE_NONE
                      ? 0
                      : without->measurement->disturbances[result.disturbance].onset;
    const char *otherwise = "not measured";
    if (result.actual.state != FIGURE_ABSENT) {
        otherwise = verdict_shortfall(result.actual, bound->comparison, bound->limit) > 0
                        ? verdict_figure_text(review->arena, bound->metric, result.actual)
                        : "missed by a relapse";
    }
    return arena_printf(review->arena,
                        "'%s' is kept only since '%s', which met nobody, ends or joins the "
                        "disturbance of another fault; without it, it is %s; give that fault a "
                        "scenario of its own",
                        bound->name, nearest_bystander(review, onset), otherwise);
}

const char *verdict_kept_by_bystanders(const struct review *review)
{
    struct measurement measurement;
    struct review without = *review;
    struct arena scratch;
    const char *text = nullptr;

    if (nearest_bystander(review, 0) == nullptr) {
        return nullptr;
    }
    arena_init(&scratch, 0);
    for (size_t i = 0; text == nullptr && i < review->scenario->expectation_count; i++) {
        const struct expectation *bound = &review->scenario->expectations[i];
        if (!may_depend_on_them(review, bound)) {
            continue;
        }
        if (without.measurement != &measurement) {
            measure_without_bystanders(&scratch, review->scenario, review->journal,
                                       review->measurement, &measurement);
            without.measurement = &measurement;
        }
        text = missed_text(review, &without, bound);
    }
    arena_done(&scratch);
    return text;
}
