/* A node that gets a copy of each request, as a shadow, a replica or an audit does, looks as if it
   served. Only callers who miss it tell it from the one that does. */
#include "core/verdict/proof/proof.h"

bool verdict_may_have_hit_mirror(const struct scenario *scenario,
                                 const struct measurement *measurement,
                                 const struct fault_record *record)
{
    return record->co_receiver != nullptr &&
           !verdict_requests_met(scenario, measurement, record->applied, record->cleared).disturbed;
}

/* Does the scenario take it for granted that the fault meets callers? */
static bool must_meet_callers(const struct review *review, const struct fault_record *record)
{
    const struct fault *fault = &review->scenario->faults[record->fault];
    bool is_timed = false;

    for (enum metric metric = 0; metric < METRICS; metric++) {
        is_timed |= metric_scope(metric) == METRIC_SCOPE_DISTURBANCE &&
                    verdict_is_bounded(review, metric, record->disturbance);
    }
    return is_timed || fault->kind == FAULT_UPGRADE || fault->target == TARGET_CURRENT;
}

const char *verdict_why_mirror_is_untried(const struct review *review,
                                          const struct fault_record *record)
{
    if (!verdict_may_have_hit_mirror(review->scenario, review->measurement, record) ||
        !must_meet_callers(review, record)) {
        return nullptr;
    }
    return arena_printf(review->arena,
                        "nobody missed its node, and the requests there also came to '%s', "
                        "which may be the one that answers; hit that too, or list a mirror "
                        "under 'services'",
                        record->co_receiver);
}
