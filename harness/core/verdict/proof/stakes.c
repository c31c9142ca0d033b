/* A node that is taken away before the first write takes none with it, so `lost: 0` says nothing of
   that fault. Under others, such as a partition, the writes that come meanwhile are at stake.
   docs/metrics.md, "The run". */
#include "core/verdict/proof/proof.h"

static bool takes_away(enum fault_kind kind)
{
    return fault_kind_class(kind) == FAULT_CLASS_PROCESS || kind == FAULT_BLACKHOLE ||
           kind == FAULT_CUT_OFF || kind == FAULT_RESET || kind == FAULT_DISCONNECT;
}

/* The use of a service is not seen without a port, nor just after its start. */
static bool takes_a_server_away(const struct scenario *scenario, const struct fault_record *record)
{
    enum fault_kind kind = scenario->faults[record->fault].kind;
    bool hits_service = scenario_count_nodes(scenario, record->targets, record->target_count) <
                        record->target_count;

    return (record->was_active || hits_service) && takes_away(kind);
}

/* Callers may leave their writes behind at a node that lives. What holds from the start only sets
   the stage. */
static bool may_move_callers(const struct scenario *scenario, const struct fault_record *record)
{
    enum fault_kind kind = scenario->faults[record->fault].kind;
    bool repels =
        kind == FAULT_DELAY || kind == FAULT_THROTTLE || kind == FAULT_NAME || kind == FAULT_DISK;

    return kind == FAULT_RUN ||
           (record->planned > 0 &&
            (verdict_is_move_by_order(scenario, record) || (repels && record->was_active)));
}

/* A program that no caller asks may be the store behind another one. If all faults are of that
   kind and came before the first write, nothing was at stake under any. */
static bool are_all_idle_and_early(const struct scenario *scenario,
                                   const struct measurement *measurement)
{
    for (size_t i = 0; i < measurement->fault_count; i++) {
        if (measurement->faults[i].onset >= measurement->first_stake) {
            return false;
        }
    }
    return measurement->met_nobody && !scenario_has_only_stubs(scenario);
}

const char *verdict_nothing_to_lose(const struct review *review)
{
    const struct scenario *scenario = review->scenario;
    const struct measurement *measurement = review->measurement;

    if (!(scenario->verify.enabled || scenario->registers.enabled) ||
        scenario->expectation_count == 0) {
        return nullptr;
    }
    bool is_all_early = are_all_idle_and_early(scenario, measurement);
    for (size_t i = 0; i < measurement->fault_count; i++) {
        const struct fault_record *record = &measurement->faults[i];
        if (record->applied < measurement->first_fault) {
            continue; /* A prelude has been judged by the writes that were read since it came. */
        }
        if ((is_all_early && takes_away(scenario->faults[record->fault].kind)) ||
            (takes_a_server_away(scenario, record) && record->onset < measurement->first_stake) ||
            (may_move_callers(scenario, record) && record->applied < measurement->first_stake)) {
            return arena_printf(review->arena,
                                "no write whose loss would show was acknowledged before fault "
                                "'%s'; lengthen 'warmup', or give the writes more weight",
                                scenario->faults[record->fault].id);
        }
    }
    return nullptr;
}

bool verdict_were_stakes_elsewhere(const struct run_result *run, const struct fault_record *record)
{
    const nanos *firsts = run->measurement.first_stake_by_node;
    bool any = false;

    if (firsts == nullptr || !takes_a_server_away(run->scenario, record) ||
        run->scenario->faults[record->fault].target == TARGET_LEADER) {
        return false;
    }
    for (size_t i = 0; i < record->target_count; i++) {
        if (record->targets[i] >= run->scenario->node_count ||
            firsts[record->targets[i]] <= record->onset) {
            return false;
        }
    }
    for (size_t node = 0; node < run->scenario->node_count; node++) {
        any |= firsts[node] <= record->onset;
    }
    return any;
}
