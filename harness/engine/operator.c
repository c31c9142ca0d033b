/* A run that somebody attends. The operator gets a turn now and then, and changes the plan in it;
   from there on a fault by hand goes the way of one that was written. */
#include "engine/parts.h"

void engine_do_operator(struct engine *engine)
{
    if (engine->now < engine->attend_at) {
        return;
    }
    if (engine->traffic_over) {
        engine->attend_at = NANOS_NEVER;
        return;
    }
    engine->attend_at = engine->now + ENGINE_ATTEND_EVERY;
    if (engine->ops->collect != nullptr) {
        engine->ops->collect(engine->world, engine->settings->journal);
    }
    engine->settings->attend(engine->settings->context, engine, engine->ops->now(engine->world));
}

static void insert_step(struct engine *engine, struct plan_step step)
{
    struct plan *plan = &engine->plan;
    size_t place = plan->step_count;

    engine->step_capacity = engine->step_capacity < place ? place : engine->step_capacity;
    ARENA_GROW(engine->arena, plan->steps, plan->step_count, engine->step_capacity);
    for (; place > engine->next_step && plan->steps[place - 1].at > step.at; place--) {
        plan->steps[place] = plan->steps[place - 1];
    }
    plan->steps[place] = step;
    plan->step_count++;
}

void engine_schedule(struct engine *engine, uint32_t fault, nanos at)
{
    struct scenario alone = *engine->scenario;
    struct fault timed = alone.faults[fault];
    struct plan plan;

    fault_set_time(&timed, at);
    alone.faults = &timed;
    alone.fault_count = 1;
    plan_make(&plan, engine->arena, &alone, engine->settings->seed);
    for (size_t i = 0; i < plan.step_count; i++) {
        plan.steps[i].fault = fault;
        insert_step(engine, plan.steps[i]);
    }
}

void engine_undo(struct engine *engine, uint32_t fault)
{
    struct plan *plan = &engine->plan;
    size_t kept = engine->next_step;

    for (size_t i = kept; i < plan->step_count; i++) {
        if (plan->steps[i].fault != fault) {
            plan->steps[kept++] = plan->steps[i];
        }
    }
    plan->step_count = kept;
    insert_step(engine, (struct plan_step){.at = engine->now, .fault = fault, .undo = true});
}
