/* Did a flap flap, and did callers meet it? docs/faults.md, "Flaps". */
#include "core/verdict/proof/proof.h"

/* A node that starts more slowly than the flap allows is killed once, as far as callers can tell:

     flap     x─ down ─┤        x─ down ─┤        x─ down ─┤
     node     x        ├ starts x        ├ starts x        ├ starts ...

   A single return may be late on a busy machine. So it takes half of them. */
static const char *why_node_stayed_down(const struct review *review, uint32_t index)
{
    const struct fault_record *last = nullptr;
    size_t returns = 0;
    size_t missed = 0;

    for (size_t i = 0; i < review->measurement->fault_count; i++) {
        const struct fault_record *phase = &review->measurement->faults[i];
        if (phase->fault != index || phase->applied == NANOS_NEVER) {
            continue;
        }
        returns += last != nullptr;
        missed += last != nullptr && last->cleared > phase->applied;
        last = phase;
    }
    if (missed == 0 || 2 * missed < returns) {
        return nullptr;
    }
    return arena_printf(review->arena,
                        "fault '%s' hardly flapped: in %zu of %zu up phases its node was not back; "
                        "lengthen 'every', so that it has time to start",
                        review->scenario->faults[index].id, missed, returns);
}

/* Phases that are each too short to be missed may all fall between two requests. */
static bool has_flapped_unseen(const struct review *review, uint32_t index)
{
    nanos down = 0;

    if (review->scenario->client.page.given || scenario_judges_streams(review->scenario)) {
        return false;
    }
    for (size_t i = 0; i < review->measurement->fault_count; i++) {
        const struct fault_record *phase = &review->measurement->faults[i];
        if (phase->fault == index && verdict_met_by(review, phase).any) {
            return false;
        }
        down += phase->fault == index ? review->scenario->faults[index].parameters.down : 0;
    }
    return down >= VERDICT_BLINK_NS;
}

const char *verdict_untried_flap(const struct review *review, uint32_t index)
{
    const struct fault *fault = &review->scenario->faults[index];

    if (fault->kind != FAULT_FLAP || fault->by_chance) {
        return nullptr;
    }
    if (has_flapped_unseen(review, index)) {
        return arena_printf(review->arena,
                            "no request came in any down phase of fault '%s'; lengthen 'down', or "
                            "raise the rate",
                            fault->id);
    }
    return why_node_stayed_down(review, index);
}
