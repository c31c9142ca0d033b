/* The numbers of requests are the same in each run, and a store may outlive one. So a few writes
   are looked for before they are made: if they are there, finding them later proves nothing.

   A server that is still starting may say anything, also that it lacks what it has yet to load. So
   a question keeps its place until the answer is yes. It is put again at the first write that is
   acknowledged, and at the first after two thirds of the time that was then left until its own
   write or the first fault. */
#include "engine/verify.h"

#define LOOKUPS_EARLY 4
#define REPEATS_MAX   2

/* Chooses the first write from a sixteenth, an eighth, a quarter and a half of the duration on,
   since the earlier run may have been shorter. */
void engine_verify_choose_early(struct engine *engine)
{
    const struct scenario *scenario = engine->scenario;
    struct pacer ahead = engine->pacer;
    nanos first_fault = engine->plan.step_count > 0 ? engine->plan.steps[0].at : NANOS_NEVER;

    /* Stubs begin empty, but other servers may have the writes of an earlier run. */
    while (!scenario_has_only_stubs(scenario) && engine->verify->out < LOOKUPS_EARLY &&
           pacer_due(&ahead) != NANOS_NEVER) {
        nanos due = pacer_due(&ahead);
        bool is_due = due >= scenario->duration >> (LOOKUPS_EARLY - engine->verify->out);
        uint32_t request = 0;
        uint16_t mix = 0;
        pacer_take(&ahead, &request, &mix);
        if (is_due && scenario_request_is_numbered_write(&scenario->traffic.requests[mix])) {
            engine->verify->places[engine->verify->out] = (struct verification){
                .request = request,
                .first = (uint16_t)(engine->verify->out % scenario->node_count),
                .is_early = true,
                .repeat_from = INT64_MIN,
                .repeat_until = nanos_min(due, first_fault)};
            engine->verify->out++;
        }
    }
}

/* Behind a load balancer each of the early questions is put to the nodes themselves, too. */
void engine_verify_begin(struct engine *engine)
{
    static_assert(2 * LOOKUPS_EARLY <= LOOKUPS_AT_ONCE, "the early questions go out together");
    struct verify_run *verify = engine->verify;

    if (verify == nullptr) {
        return;
    }
    if (engine->scenario->client.profile == PROFILE_DIRECT && engine->scenario->node_count > 1) {
        for (uint32_t place = 0; place < verify->out; place++) {
            verify->places[verify->out + place] = verify->places[place];
            verify->places[verify->out + place].is_for_nodes = true;
        }
        verify->out *= 2;
    }
    for (uint32_t place = 0; place < verify->out; place++) {
        engine_verify_ask(engine, place);
    }
}

/* Under a fault the questions would count among its hits. */
void engine_verify_repeat_early(struct engine *engine, uint32_t ended)
{
    if (engine->verify == nullptr || !engine_verify_is_to_be_found(engine, ended) ||
        engine->now >= engine->fault_at) {
        return;
    }
    for (uint32_t place = 0; place < LOOKUPS_AT_ONCE; place++) {
        struct verification *early = &engine->verify->places[place];
        if (early->waits && early->repeats < REPEATS_MAX && engine->now >= early->repeat_from &&
            engine->requests[early->request].state == REQUEST_STATE_TO_COME) {
            early->waits = early->unheard = false;
            early->asked = early->lacking = 0;
            early->repeats++;
            early->repeat_from = engine->now + (early->repeat_until - engine->now) / 3 * 2;
            engine_verify_ask(engine, place);
        }
    }
}

void engine_verify_end_early(struct engine *engine)
{
    engine->verify->is_early_over = true;
    for (uint32_t place = 0; place < LOOKUPS_AT_ONCE; place++) {
        if (engine->verify->places[place].waits) {
            engine->verify->places[place] = (struct verification){.request = REQUEST_NONE};
            engine->verify->out--;
        }
    }
}
