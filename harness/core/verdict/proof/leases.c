/* Did the failover come so late that it looks like a relapse? A leader that is cut off serves out
   its lease, and a cache outlasts its source, so that callers are quiet at first.
   docs/metrics.md, "Quiet, recovered, switchover". */
#include "core/verdict/proof/proof.h"

/* Had another node served by then, in the place of one that could not? */
static bool had_failed_over(const struct review *review, const struct disturbance *disturbance,
                            nanos at)
{
    const struct figure first_success = disturbance->figures[METRIC_FIRST_SUCCESS];
    bool was_unable = false;

    for (size_t i = 0; i < disturbance->fault_count; i++) {
        const struct fault_record *record = &review->measurement->faults[disturbance->faults[i]];
        was_unable |=
            record->was_active && measure_harm_disables(&review->scenario->faults[record->fault]);
    }
    return was_unable && first_success.state == FIGURE_VALUE &&
           disturbance->onset + first_success.value < at;
}

const char *verdict_late_failover(const struct review *review, uint32_t index)
{
    const struct disturbance *disturbance = &review->measurement->disturbances[index];
    const struct expectation *bound = verdict_tightest_bound(review, METRIC_SWITCHOVER, index);
    const struct relapse relapse = disturbance->longest_relapse;

    if (bound == nullptr || relapse.length <= bound->limit ||
        had_failed_over(review, disturbance, relapse.from)) {
        return nullptr;
    }
    return arena_printf(
        review->arena,
        "'%s' holds only because the harm came late: %s after the fault callers were disturbed "
        "for %s, and that may be the failover itself, as when a lease runs out; bound 'downtime' "
        "instead, or allow that time",
        bound->name, verdict_nanos_text(review->arena, relapse.from - disturbance->onset),
        verdict_nanos_text(review->arena, relapse.length));
}
