/* A leader that was away comes back as one, and shows its writes until it is deposed. Only then
   does it drop those that its successor never got. Where the scenario does not tell who leads,
   nobody sees that moment, so the writes are looked for once more when it should be over. */
#include "engine/parts.h"

/* May the other programs have missed its target for long enough to replace it? */
static bool may_depose(const struct scenario *scenario, const struct fault *fault)
{
    const enum fault_class class = fault_kind_class(fault->kind);

    return class != FAULT_CLASS_ANSWER && class != FAULT_CLASS_CLIENT &&
           !scenario_fault_is_slight(scenario, fault);
}

void engine_second_look_after(struct engine *engine, uint32_t fault)
{
    if (may_depose(engine->scenario, &engine->scenario->faults[fault])) {
        engine->back_at = engine->now;
    }
}

void engine_second_look_after_release(struct engine *engine)
{
    for (uint32_t i = 0; i < engine->scenario->fault_count; i++) {
        const struct fault *fault = &engine->scenario->faults[i];
        const bool leaves_alive =
            fault->kind == FAULT_PAUSE || fault_kind_class(fault->kind) != FAULT_CLASS_PROCESS;
        if (leaves_alive && engine->faults[i].count > 0 && !engine->faults[i].is_undone) {
            engine_second_look_after(engine, i);
        }
    }
}

nanos engine_second_look_due(const struct engine *engine, nanos look_again)
{
    const struct scenario *scenario = engine->scenario;
    const nanos due = engine->back_at + look_again;

    if (engine->back_at == 0 || due <= engine->now || scenario->leader.enabled ||
        scenario->process_count < 2 || scenario_has_only_stubs(scenario)) {
        return NANOS_NEVER;
    }
    return due;
}

bool engine_second_look_await(struct engine *engine, nanos due, bool has_missed_one)
{
    const struct expectation *lost = scenario_bound(engine->scenario, METRIC_LOST);
    const bool is_decided = has_missed_one && lost != nullptr && lost->limit == 0;

    if (due == NANOS_NEVER || is_decided) {
        return false;
    }
    while (engine->now < due && engine->signal == 0) {
        engine_show_progress(engine, "writes are checked again", due);
        engine_wait_once(engine, nanos_min(due, engine->now + PROGRESS_EVERY));
    }
    return engine->signal == 0;
}
