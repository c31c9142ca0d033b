/* Which faults are only the backdrop of the others? People add 10 ms of `delay` to have a real
   network. That meets every caller and hurts none, so it has the best of figures, and would vouch
   for a fault that has none. docs/metrics.md, "When a run may pass". */
#include "core/verdict/parts.h"
#include "scenario/rate.h"

bool verdict_only_slows(enum fault_kind kind)
{
    return kind == FAULT_SLOW || kind == FAULT_DELAY || kind == FAULT_THROTTLE ||
           kind == FAULT_TRICKLE || kind == FAULT_DISK || kind == FAULT_LOSS;
}

/* Did it meet callers, and neither disturb nor move one? */
static bool has_gone_unnoticed(const struct scenario *scenario,
                               const struct measurement *measurement,
                               const struct fault_record *record)
{
    if (!verdict_only_slows(scenario->faults[record->fault].kind) || !record->was_active ||
        record->disturbance == DISTURBANCE_NONE) {
        return false;
    }
    const struct figure *figures = measurement->disturbances[record->disturbance].figures;
    /* The `switchover` of a page includes a good repetition. A fault on all nodes gets the
       `detection` of any that is given up. */
    bool is_calm = figures[METRIC_SWITCHOVER].state == FIGURE_VALUE &&
                   (figures[METRIC_SWITCHOVER].value == 0 || scenario->client.page.given);
    enum metric move =
        scenario_client_spreads(&scenario->client) ? METRIC_DETECTION : METRIC_FIRST_SUCCESS;
    bool has_moved = scenario_count_nodes(scenario, record->targets, record->target_count) <
                         scenario->node_count &&
                     figures[move].state == FIGURE_VALUE;

    return is_calm && !has_moved && figures[METRIC_FAILED_REQUESTS].value == 0 &&
           figures[METRIC_SLOW_REQUESTS].value == 0;
}

/* A perfect deploy looks so, too. It may pass by itself, but vouches for no other fault. */
static bool has_left_no_trace(const struct fault_record *record)
{
    return record->operation != nullptr && !record->operation->reached;
}

static bool is_any_harmed(const struct measurement *measurement, nanos from, nanos to)
{
    for (size_t i = measure_requests_first_due(measurement, from);
         i < measurement->request_count && measurement->requests[i].due < to; i++) {
        if (measurement->requests[i].disturbed || measurement->requests[i].unavoidable) {
            return true;
        }
    }
    return false;
}

/* For how long a freeze keeps a caller waiting, or a slowness that is too brief for a quiet
   stretch. NANOS_NEVER for any other fault. */
static nanos brief_wait(const struct fault *fault, const struct fault_record *record, nanos end)
{
    if (fault->kind == FAULT_PAUSE) {
        return record->hold;
    }
    return (fault->kind == FAULT_DELAY || fault->kind == FAULT_SLOW) &&
                   nanos_min(record->hold, end - record->applied) <= QUIET_NS
               ? fault->parameters.by + fault->parameters.jitter
               : NANOS_NEVER;
}

/* A stutter, like a GC pause, is too short to make a caller slow. One that is longer than slight
   does not count if harm, such as that of an election, began with it. */
static bool is_stutter(const struct scenario *scenario, const struct measurement *measurement,
                       const struct fault_record *record)
{
    const struct fault *fault = &scenario->faults[record->fault];
    nanos wait = brief_wait(fault, record, measurement->traffic_end);

    if (fault->by_chance || wait >= scenario_patience(scenario)) {
        return false;
    }
    nanos from = record->applied - scenario->traffic.slow;
    return wait <= SCENARIO_SLIGHT_NS || is_any_harmed(measurement, from - 2 * QUIET_NS, from) ||
           !is_any_harmed(measurement, from, nanos_add(record->cleared, QUIET_NS));
}

/* Marks the stutters as backdrop, provided that another fault met callers or was a `switch_to`.
   Returns whether it marked any. */
static bool add_stutters(const struct scenario *scenario, const struct measurement *measurement,
                         bool *is_backdrop)
{
    bool any_other = false;
    bool any = false;

    for (size_t i = 0; !any_other && i < measurement->fault_count; i++) {
        const struct fault_record *record = &measurement->faults[i];
        bool is_move = scenario->faults[record->fault].kind == FAULT_SWITCH_TO;
        any_other = (is_move || (record->was_active && record->opens)) &&
                    !is_backdrop[record->fault] && !is_stutter(scenario, measurement, record);
    }
    for (size_t i = 0; any_other && i < measurement->fault_count; i++) {
        if (is_stutter(scenario, measurement, &measurement->faults[i])) {
            any = is_backdrop[measurement->faults[i].fault] = true;
        }
    }
    return any;
}

const bool *verdict_find_backdrop(struct arena *arena, const struct scenario *scenario,
                                  const struct measurement *measurement)
{
    bool *is_backdrop = ARENA_ARRAY(arena, bool, scenario->fault_count + 1);
    bool any = false;
    bool any_other = false;
    bool any_with_trace = false; /* as any_other, without operations that left no trace */

    for (size_t i = 0; i < measurement->fault_count; i++) {
        const struct fault_record *record = &measurement->faults[i];
        const struct fault *fault = &scenario->faults[record->fault];
        bool has_nothing_to_reset = fault->kind == FAULT_RESET_FAILED && !any_other;
        bool has_split_nothing = fault->kind == FAULT_PARTITION && record->hits == 0;
        is_backdrop[record->fault] =
            !fault->by_chance && (has_nothing_to_reset || has_split_nothing ||
                                  scenario_fault_is_slight(scenario, fault) ||
                                  has_gone_unnoticed(scenario, measurement, record));
        any |= is_backdrop[record->fault];
        bool is_other = !is_backdrop[record->fault] && record->applied < measurement->traffic_end;
        any_other |= is_other;
        any_with_trace |= is_other && !has_left_no_trace(record);
    }
    for (size_t i = 0; any_with_trace && i < measurement->fault_count; i++) {
        if (has_left_no_trace(&measurement->faults[i])) {
            any = is_backdrop[measurement->faults[i].fault] = true;
        }
    }
    any |= add_stutters(scenario, measurement, is_backdrop);
    any_other |= rate_next_rise(&scenario->traffic, 0) < measurement->traffic_end;
    return any && any_other ? is_backdrop : nullptr;
}

nanos verdict_first_besides_backdrop(const struct review *review, const bool *backdrop)
{
    for (size_t i = 0; i < review->measurement->fault_count; i++) {
        if (!backdrop[review->measurement->faults[i].fault]) {
            return review->measurement->faults[i].applied;
        }
    }
    return rate_next_rise(&review->scenario->traffic, 0);
}
