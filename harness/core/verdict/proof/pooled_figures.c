/* Has a run earned the figures that it gives to a pool? A median lets some runs miss its bound, so
   no single run is held to it. But one that only seems to keep it must not count as a good one. So
   the run is judged once more as if the bound were its own; pool.c takes it for the worst if that
   would be no proof.

   docs/metrics.md, "When a run may pass". */
#include "core/verdict/proof/proof.h"

/* Another bound of the same rank that the run keeps may cover what this one leaves out. */
static const char *why_unearned(const struct review *review, struct run_result run,
                                const struct expectation *bound)
{
    struct arena scratch;
    struct scenario scenario = *review->scenario;
    struct review alone = *review;
    struct expectation_result own = verdict_judge_in_run(review, bound);
    bool is_kept = own.verdict == VERDICT_PASS;

    verdict_doubt_unlogged_attempts(review, &own);
    if (is_kept && own.verdict != VERDICT_PASS) {
        return own.why;
    }

    arena_init(&scratch, 0);
    struct expectation *bounds =
        ARENA_ARRAY(&scratch, struct expectation, scenario.expectation_count);
    for (size_t i = 0; i < scenario.expectation_count; i++) {
        const struct expectation *other = &review->scenario->expectations[i];
        bool is_own =
            other == bound || (other->pooled == bound->pooled &&
                               verdict_judge_in_run(review, other).verdict == VERDICT_PASS);
        bounds[i] = *other;
        bounds[i].pooled = is_own ? POOLED_NONE : other->pooled;
    }
    scenario.expectations = bounds;
    run.reasons = (struct reason_list){.count = 0};
    run.scenario = alone.scenario = &scenario;
    alone.arena = &scratch;
    alone.reasons = &run.reasons;

    bool is_hollow = verdict_find_hollow_again(&alone, &run) ||
                     verdict_rests_on_prelude(&alone, &run) ||
                     verdict_rests_on_backdrop(&alone, &run);
    const char *why = is_hollow && !run.idle
                          ? arena_printf(review->arena, "%s", run.reasons.items[0].text)
                          : nullptr;
    arena_done(&scratch);
    return why;
}

const char *const *verdict_find_unearned_in_pools(const struct review *review,
                                                  const struct run_result *run)
{
    const struct scenario *scenario = review->scenario;
    const char **reasons = ARENA_ARRAY(review->arena, const char *, scenario->expectation_count);

    for (size_t i = 0; i < scenario->expectation_count; i++) {
        if (scenario->expectations[i].pooled != POOLED_NONE) {
            reasons[i] = why_unearned(review, *run, &scenario->expectations[i]);
        }
    }
    return reasons;
}
