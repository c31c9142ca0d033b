/* A run in which a fault waited in vain has not asked its question. But that no leader came, or
   callers did not recover, may be the very harm, so a run that failed stays failed. */
#include "core/plan/plan.h"
#include "core/verdict/parts.h"

static const struct fault_record *record_of(const struct measurement *measurement, uint32_t fault)
{
    for (size_t i = 0; i < measurement->fault_count; i++) {
        if (measurement->faults[i].fault == fault) {
            return &measurement->faults[i];
        }
    }
    return nullptr;
}

static const char *what_lacked(const struct scenario *scenario, const struct fault *fault)
{
    switch (fault->cue.when) {
    case CUE_NEW_LEADER:
        return scenario->leader.enabled ? "no other node said that it leads"
                                        : "no other node served callers";
    case CUE_RECOVERED:
        return "callers had no quiet second since it took effect";
    case CUE_BACK:
        break;
    }
    return "its targets were not back";
}

static const char *why_not(const struct review *review, const struct fault *fault)
{
    const struct fault_record *earlier = record_of(review->measurement, fault->cue.fault);

    if (earlier == nullptr || earlier->effective == NANOS_NEVER) {
        return arena_printf(review->arena, "it waited for '%s', which never took effect",
                            fault->cue.after);
    }
    nanos until = nanos_min(plan_cue_limit(review->scenario, fault, earlier->planned),
                            review->measurement->traffic_end);
    bool needs_leader = fault->target == TARGET_LEADER && fault->cue.when != CUE_NEW_LEADER;
    return arena_printf(review->arena, "in the %s after '%s' %s%s%s",
                        verdict_nanos_text(review->arena, nanos_max(0, until - earlier->planned)),
                        fault->cue.after, what_lacked(review->scenario, fault),
                        needs_leader ? ", or nobody led" : "",
                        fault->cue.within > 0 && until == earlier->planned + fault->cue.within
                            ? ""
                            : "; then too little traffic was left to judge it");
}

/* Nobody knows beforehand how much of the run is left for a fault that waits. One that is held for
   the whole duration is meant to stay. */
static bool is_cut_short(const struct scenario *scenario, const struct fault *fault,
                         const struct fault_record *first)
{
    return fault->hold < scenario->duration && first->planned + fault->hold > scenario->duration;
}

bool verdict_doubt_cues(const struct review *review)
{
    bool is_missing = false;

    for (uint32_t i = 0; i < review->scenario->fault_count; i++) {
        const struct fault *fault = &review->scenario->faults[i];
        const struct fault_record *record = record_of(review->measurement, i);
        if (fault_waits(fault) && record == nullptr) {
            VERDICT_ADD_REASON(review, REASON_FAULT_NEVER_CAME, "fault '%s' never came: %s",
                               fault->id, why_not(review, fault));
            is_missing = true;
        } else if (fault_waits(fault) && is_cut_short(review->scenario, fault, record)) {
            VERDICT_ADD_REASON(review, REASON_FAULT_NEVER_CAME,
                               "the end of '%s' never came, as it began only at %s; a "
                               "longer 'duration' has room for its 'for'",
                               fault->id, verdict_nanos_text(review->arena, record->planned));
            is_missing = true;
        }
    }
    return is_missing;
}
