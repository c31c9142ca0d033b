/* Is a figure that kept its bound really that of the fault that is meant? Another fault may have
   lent it a better one:

     flap primary    x─ down ─┤ trial x─ down ─┤ ... never used again
     failback                 ├──┤ kept        ├───── never, but this phase met nobody

     slow primary    x────────────────┤
     kill a spare       x                  now the primary counts as another node: `first_success`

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

static const char *first_success_text(const struct review *review, const struct expectation *bound,
                                      uint32_t judged)
{
    const struct disturbance *disturbance = &review->measurement->disturbances[judged];
    nanos first = disturbance->onset + disturbance->figures[METRIC_FIRST_SUCCESS].value;
    const struct fault_record *lender = NULL;
    bool has_other_hurt = false;
    bool is_other_active = false;

    for (size_t i = 0; i < disturbance->fault_count; i++) {
        const struct fault_record *fault = &review->measurement->faults[disturbance->faults[i]];
        bool has_served = false;
        for (size_t k = 0; k < fault->target_count; k++) {
            has_served |= disturbance->takeovers[fault->targets[k]] == first;
        }
        lender = has_served && fault->was_active ? fault : lender;
        has_other_hurt |= !has_served && fault->has_hurt;
        is_other_active |= !has_served && fault->was_active;
    }
    /* Where callers were disturbed, all faults of the disturbance count as active. */
    return lender == NULL || has_other_hurt || (is_other_active && !lender->has_hurt)
               ? NULL
               : arena_printf(review->arena,
                              "'%s' is that of the very node that '%s' hit, since a fault of a "
                              "spare joined; give that a scenario of its own",
                              bound->name, review->scenario->faults[lender->fault].id);
}

const char *verdict_borrowed_figure(const struct review *review)
{
    const struct measurement *measurement = review->measurement;
    const char *text = NULL;

    for (size_t i = 0; i < review->scenario->expectation_count; i++) {
        const struct expectation *bound = &review->scenario->expectations[i];
        for (uint32_t k = 0; text == NULL && k < measurement->disturbance_count; k++) {
            if (!measurement->disturbances[k].was_active ||
                !verdict_is_upper_bound_on(review, bound, k)) {
                continue;
            }
            if (bound->metric == METRIC_FAILBACK) {
                text = failback_text(review, bound, k);
            } else if (bound->metric == METRIC_FIRST_SUCCESS &&
                       measurement->disturbances[k].kind == DISTURBANCE_FAULT &&
                       measurement->disturbances[k].figures[METRIC_FIRST_SUCCESS].state ==
                           FIGURE_VALUE) {
                text = first_success_text(review, bound, k);
            }
        }
    }
    return text;
}
