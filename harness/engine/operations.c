/* When is an operation over? Its programs are done, and since then callers were undisturbed for
   `settle`. Traffic goes on until then, past the scenario's `duration` if need be:

     programs   ├─── kubectl ───┤── until ──┤ done
     callers    ✓ ✓ ✓ ✓ x x ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ x x ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓
                                                    ├───── settle ────┤ over

   One that is not over within its time is never cleared, and the verdict says so. */
#include "engine/parts.h"

#include "core/measure/measure.h"

/* So long callers may stay disturbed after the programs are done, whatever `within` allows. */
#define UNSETTLED_MAX (5 * NANOS_PER_MINUTE)

static void record_fault(struct engine *engine, enum event_kind kind, nanos at, uint32_t fault,
                         enum confirmed_by by)
{
    engine_record(engine, (struct event){.at = at,
                                         .node = NODE_NONE,
                                         .kind = (uint8_t)kind,
                                         .fault = {.fault = fault, .confirmed_by = (uint8_t)by}});
}

void engine_operation_start(struct engine *engine, const struct plan_step *step)
{
    struct fault_slot *slot = &engine->faults[step->fault];

    slot->is_operating = true;
    slot->done_at = NANOS_NEVER;
    slot->within_until = step->at + engine->scenario->faults[step->fault].operation.within;
    slot->give_up_at = slot->within_until;
    engine->operating++;
    engine->traffic_end = scenario_longest(engine->scenario);
    record_fault(engine, EVENT_FAULT_PLANNED, step->at, step->fault, CONFIRMED_BY_NOTHING);
    record_fault(engine, EVENT_FAULT_APPLIED, engine->now, step->fault, CONFIRMED_BY_NOTHING);
    engine->ops->apply_fault(engine->world, step->fault, NODE_NONE);
}

void engine_operation_seen(struct engine *engine, const struct world_event *seen)
{
    uint32_t fault = seen->operation.fault;
    struct fault_slot *slot = &engine->faults[fault];
    enum operation_stage stage = seen->operation.stage;

    /* What it left behind is no longer its business once it is over. */
    if (!slot->is_operating && slot->done_at != NANOS_NEVER &&
        (stage == OPERATION_RESUMED || stage == OPERATION_DONE)) {
        return;
    }
    engine_record(engine, (struct event){.at = seen->at,
                                         .node = NODE_NONE,
                                         .kind = EVENT_OPERATION,
                                         .operation = seen->operation});
    if (stage == OPERATION_STARTED) {
        record_fault(engine, EVENT_FAULT_EFFECTIVE, seen->at, fault, CONFIRMED_BY_STARTED);
    } else if (stage == OPERATION_RESUMED) {
        slot->done_at = NANOS_NEVER;
        slot->give_up_at = slot->within_until;
    } else if (stage == OPERATION_DONE) {
        slot->done_at = engine->back_at = seen->at;
        slot->give_up_at =
            nanos_min(slot->give_up_at,
                      seen->at + engine->scenario->faults[fault].operation.settle + UNSETTLED_MAX);
    }
}

void engine_operations_see_end(struct engine *engine, const struct event *end)
{
    uint32_t request = end->request_end.request;
    nanos due = pacer_due_of(&engine->pacer, request);

    if (measure_is_down(&engine->scenario->traffic, engine->requests[request].mix, due, end)) {
        engine->disturbed_at = nanos_max(engine->disturbed_at, end->at);
    }
}

/* Returns up to when it is known how callers fared: the due time of the last request before which
   all have ended. */
nanos engine_known_until(struct engine *engine)
{
    while (engine->all_ended < pacer_taken(&engine->pacer) &&
           engine->requests[engine->all_ended].state == REQUEST_STATE_ENDED) {
        engine->all_ended++;
    }
    return engine->all_ended == 0 ? 0 : pacer_due_of(&engine->pacer, engine->all_ended - 1);
}

/* Newcomers are waited for only a while: they are in no figure, and the verdict doubts the run. */
static bool has_settled(struct engine *engine, const struct fault_slot *slot, nanos settle)
{
    nanos calm_from = nanos_max(slot->done_at, engine->disturbed_at);

    if (engine->now < slot->give_up_at) {
        nanos latest = nanos_add(calm_from, 2 * settle);
        calm_from = nanos_max(calm_from, nanos_min(engine->turned_away_at, latest));
    }
    return engine_known_until(engine) >= nanos_add(calm_from, settle);
}

void engine_do_operations(struct engine *engine)
{
    for (uint32_t i = 0;
         engine->operating > 0 && !engine->traffic_over && i < engine->scenario->fault_count; i++) {
        struct fault_slot *slot = &engine->faults[i];
        if (!slot->is_operating) {
            continue;
        }
        if (has_settled(engine, slot, engine->scenario->faults[i].operation.settle)) {
            record_fault(engine, EVENT_FAULT_CLEARED, engine->now, i, CONFIRMED_BY_NOTHING);
        } else if (engine->now < slot->give_up_at) {
            continue;
        }
        slot->is_operating = false;
        if (--engine->operating == 0) {
            engine->traffic_end = nanos_max(engine->scenario->duration,
                                            nanos_min(engine->traffic_end, engine->now + 1));
        }
    }
}
