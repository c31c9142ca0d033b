/* Does a bound hold only because the old process served on? Callers are quiet meanwhile, whether
   they can do without it or not. docs/metrics.md, "Faults". */
#include "core/verdict/proof/proof.h"

static const char *drained_switchover_text(const struct review *review, uint32_t index)
{
    const struct disturbance *disturbance = &review->measurement->disturbances[index];
    const struct expectation *bound = verdict_tightest_bound(review, METRIC_SWITCHOVER, index);

    for (size_t i = 0; bound != nullptr && i < disturbance->fault_count; i++) {
        const struct fault_record *record = &review->measurement->faults[disturbance->faults[i]];
        const char *id = review->scenario->faults[record->fault].id;
        nanos quiet_from = nanos_max(record->applied, disturbance->quiet_from);
        if (record->drain.exit > quiet_from && record->drain.hurt_for > bound->limit) {
            return arena_printf(
                review->arena,
                "'%s' holds only because the process of '%s' served on for a while; after that "
                "callers were disturbed for %s, which 'kill' would show",
                bound->name, id, verdict_nanos_text(review->arena, record->drain.hurt_for));
        }
        if (record->was_active && record->drain.needed_until > quiet_from) {
            return arena_printf(
                review->arena,
                "'%s' shows no switchover: its process served on for %s, and callers were not seen "
                "to do without it; keep it away for longer with 'terminate' and 'for', or bound "
                "'%s' instead",
                id, verdict_nanos_text(review->arena, record->drain.needed_until - record->applied),
                review->scenario->client.page.given ? "page_well" : "downtime");
        }
    }
    return nullptr;
}

static bool has_substitute(const struct scenario *scenario, const struct fault_record *record)
{
    for (size_t i = 0; i < record->target_count; i++) {
        if (scenario_is_asked_directly(scenario, record->targets[i])) {
            return false;
        }
    }
    return scenario_count_nodes(scenario, record->targets, record->target_count) <
           scenario->node_count;
}

/* The time until a node is started again counts from the signal, so a drain may leave next to
   nothing of it. */
static const char *used_up_text(const struct review *review, const struct fault_record *record)
{
    const struct fault *fault = &review->scenario->faults[record->fault];

    if (fault->kind != FAULT_TERMINATE || !record->was_active ||
        nanos_min(record->cleared, verdict_started_again(fault, record)) >=
            review->measurement->traffic_end ||
        !has_substitute(review->scenario, record)) {
        return nullptr;
    }
    nanos drained = record->drain.needed_until - record->applied;
    nanos meant = nanos_min(fault->hold, record->cleared - record->applied);
    if (meant < QUIET_NS || drained <= meant / 2 || meant - drained >= QUIET_NS) {
        return nullptr;
    }
    const char *time = fault->hold == NANOS_NEVER ? "the time until its restart" : "'for'";
    return arena_printf(review->arena,
                        "'%s' hardly kept its node away: the process served on for %s, and callers "
                        "were not seen to do without it; lengthen %s by that",
                        fault->id, verdict_nanos_text(review->arena, drained),
                        fault->by_chance ? "'heal'" : time);
}

bool verdict_is_relapse_at_exit(const struct measurement *measurement, uint32_t index, nanos limit)
{
    const struct disturbance *disturbance = &measurement->disturbances[index];

    for (size_t i = 0; i < disturbance->fault_count; i++) {
        nanos harm = measurement->faults[disturbance->faults[i]].drain.only_harm;
        if (harm > 0 && harm < limit - disturbance->lateness_max) {
            return true;
        }
    }
    return false;
}

const char *verdict_kept_by_drain(const struct review *review)
{
    const char *text = nullptr;

    for (uint32_t i = 0; text == nullptr && i < review->measurement->disturbance_count; i++) {
        const struct disturbance *disturbance = &review->measurement->disturbances[i];
        if (disturbance->was_active && disturbance->kind == DISTURBANCE_FAULT &&
            disturbance->recovered) {
            text = drained_switchover_text(review, i);
            text = text != nullptr ? text : verdict_late_failover(review, i);
        }
    }
    for (size_t i = 0; text == nullptr && i < review->measurement->fault_count; i++) {
        text = used_up_text(review, &review->measurement->faults[i]);
    }
    return text;
}
