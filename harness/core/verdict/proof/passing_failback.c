/* Does a `failback` that kept its bound rest on a moment between two faults of its node?

     flap primary    x─ down ─┤ trial x─ down ─┤ ... never used again
     failback                 ├──┤ kept        ├───── never, but this phase met nobody

   docs/metrics.md, "When a run may pass". */
#include "core/verdict/parts.h"

/* A later fault of the same node meets nobody just because callers have not come back to it. */
static const char *failback_text(const struct review *review, const struct expectation *bound,
                                 uint32_t judged)
{
    const struct measurement *measurement = review->measurement;
    const struct disturbance *first = &measurement->disturbances[judged];

    for (size_t i = judged + 1;
         i < measurement->disturbance_count && !measurement->disturbances[i].was_active; i++) {
        const struct disturbance *later = &measurement->disturbances[i];
        struct figure failback = later->figures[METRIC_FAILBACK];
        if (failback.state != FIGURE_ABSENT &&
            verdict_share_a_node(later->targets, later->target_count, first->targets,
                                 first->target_count) &&
            verdict_shortfall(failback, bound->comparison, bound->limit) > 0) {
            return arena_printf(review->arena,
                                "'%s' rests on a moment between two faults of the node; after the "
                                "later one, which met nobody, it was %s; try one long fault",
                                bound->name,
                                verdict_figure_text(review->arena, METRIC_FAILBACK, failback));
        }
    }
    return NULL;
}

const char *verdict_passing_failback(const struct review *review)
{
    const struct measurement *measurement = review->measurement;
    const char *text = NULL;

    for (size_t i = 0; i < review->scenario->expectation_count; i++) {
        const struct expectation *bound = &review->scenario->expectations[i];
        for (uint32_t k = 0; text == NULL && k < measurement->disturbance_count; k++) {
            if (bound->metric == METRIC_FAILBACK && measurement->disturbances[k].was_active &&
                verdict_is_upper_bound_on(review, bound, k)) {
                text = failback_text(review, bound, k);
            }
        }
    }
    return text;
}
