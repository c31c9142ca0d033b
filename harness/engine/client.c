/* Between the built-in clients and the world: each input goes through policy_step, and each output
   is carried out. */
#include "base/check.h"
#include "engine/parts.h"
#include "engine/register.h"

uint16_t engine_client_of(const struct engine *engine, uint32_t request)
{
    return (uint16_t)(request % engine->scenario->client.instances);
}

/* An entry of the mix that names its node overrules the client. */
static uint16_t node_of(const struct engine *engine, uint32_t request, uint16_t chosen)
{
    const struct traffic *traffic = &engine->scenario->traffic;

    return request != REQUEST_NONE && scenario_names_nodes(traffic)
               ? scenario_node_index(engine->scenario,
                                     traffic->requests[engine->requests[request].mix].node)
               : chosen;
}

static void start_attempt(struct engine *engine, uint16_t client, const struct output *output)
{
    uint32_t request = output->attempt.request;
    bool direct = engine->scenario->client.profile == PROFILE_DIRECT;
    uint16_t node = direct ? NODE_NONE : node_of(engine, request, output->node);
    struct world_attempt attempt = {
        .ref = output->attempt.ref,
        .connect_limit = output->attempt.connect_limit,
        .probe_path = engine->scenario->client.health_check.path,
        .request = request,
        .client = client,
        .node = node,
        .want_headers = output->attempt.want_headers,
    };
    if (request != REQUEST_NONE) {
        CHECK(engine->requests[request].state == REQUEST_STATE_OPEN);
        attempt.what = &engine->scenario->traffic.requests[engine->requests[request].mix];
        attempt.filled = engine_register_fill(engine, request);
    }
    struct attempt_out *out = engine->free_attempts;
    if (out == nullptr) {
        out = ARENA_NEW(engine->arena, struct attempt_out);
    } else {
        engine->free_attempts = out->next;
    }
    *out = (struct attempt_out){
        .ref = attempt.ref, .request = request, .client = client, .node = node};
    id_map_add(&engine->attempts, out->ref.id, out);
    nanos at = engine->ops->start_attempt(engine->world, &attempt);
    engine_record(engine, (struct event){.at = at,
                                         .node = node,
                                         .kind = EVENT_ATTEMPT,
                                         .attempt = {.attempt = attempt.ref.id,
                                                     .request = request,
                                                     .client = client,
                                                     .purpose = (uint8_t)output->attempt.purpose}});
}

struct attempt_out engine_attempt_back(struct engine *engine, uint32_t id)
{
    struct attempt_out *out = id_map_remove(&engine->attempts, id);
    out->next = engine->free_attempts;
    engine->free_attempts = out;
    return *out;
}

void engine_cancel(struct engine *engine, const struct attempt_out *attempt, enum outcome outcome)
{
    bool sent = engine->ops->cancel_attempt(engine->world, attempt->client, attempt->ref);
    engine_record(engine, (struct event){.at = engine->ops->now(engine->world),
                                         .node = attempt->node,
                                         .kind = EVENT_ATTEMPT_END,
                                         .attempt_end = {.attempt = attempt->ref.id,
                                                         .request = attempt->request,
                                                         .client = attempt->client,
                                                         .outcome = (uint8_t)outcome,
                                                         .sent = sent}});
}

void engine_end_request(struct engine *engine, uint32_t request, struct event event)
{
    struct request_slot *slot = &engine->requests[request];
    CHECK(slot->state == REQUEST_STATE_OPEN);
    slot->state = REQUEST_STATE_ENDED;
    engine->open--;
    event.kind = EVENT_REQUEST_END;
    event.request_end.request = request;
    event.request_end.client = engine_client_of(engine, request);
    bool answered = event.request_end.outcome == OUTCOME_ANSWER;
    bool was_taken =
        answered && scenario_status_acknowledges(&engine->scenario->traffic.requests[slot->mix],
                                                 event.request_end.status);
    slot->acknowledged = was_taken && event.request_end.answer.body != BODY_WRONG;
    engine_verify_repeat_early(engine, request);
    if (was_taken && event.node != NODE_NONE) {
        engine->serving = event.node;
        if (scenario_client_is_seen(&engine->scenario->client)) {
            engine_verify_note_taker(engine, request, event.node);
        }
    }
    if ((int64_t)request + engine->pacer.first >= 0) { /* not one of the warm-up */
        bool ok = answered && event.request_end.status < 500;
        engine->ok += ok;
        engine->failed += !ok && event.request_end.outcome != OUTCOME_CANCELLED;
    }
    engine_last_newcomer_see_end(engine, &event);
    if (engine->operating > 0) {
        engine_operations_see_end(engine, &event);
    }
    engine_record(engine, event);
    engine_register_end(engine, &event);
}

/* Returns who answered, as far as that is known: behind a load balancer only the nodes' logs can
   tell. */
static uint16_t server_of(const struct engine *engine, const struct output *output)
{
    if (output->answer.outcome != OUTCOME_ANSWER) {
        return NODE_NONE;
    }
    if (engine->scenario->client.profile != PROFILE_DIRECT) {
        return node_of(engine, output->answer.request, output->node);
    }
    return engine->ops->served_by == nullptr
               ? NODE_NONE
               : engine->ops->served_by(engine->world, output->answer.request);
}

static void give_answer(struct engine *engine, const struct output *output)
{
    struct event event = {
        .at = engine->ops->now(engine->world),
        .node = server_of(engine, output),
        .request_end = {.attempt = output->answer.attempt,
                        .status = output->answer.status,
                        .attempts = output->answer.attempts,
                        .outcome = (uint8_t)output->answer.outcome},
    };
    if (output->answer.outcome == OUTCOME_ANSWER && output->answer.attempt == engine->answer_of) {
        event.request_end.answer = engine->answer;
    } else {
        engine->told = nullptr;
    }
    engine_end_request(engine, output->answer.request, event);
}

static void record_command(struct engine *engine, uint16_t client, const struct output *output)
{
    nanos at = engine->ops->now(engine->world);
    bool done = output->kind == OUTPUT_DONE;

    if (!done) {
        engine->refusals++;
        engine->refusal = output->command.why;
    }
    engine_record(engine, (struct event){.at = at,
                                         .node = output->node,
                                         .kind = EVENT_COMMAND,
                                         .command = {.why = done ? "" : output->command.why,
                                                     .fault = output->command.fault,
                                                     .client = client,
                                                     .done = done}});
}

static void perform(struct engine *engine, uint16_t client, const struct output *output)
{
    struct event event = {.at = engine->now, .node = output->node};
    switch (output->kind) {
    case OUTPUT_ATTEMPT:
        start_attempt(engine, client, output);
        return;
    case OUTPUT_CANCEL: {
        struct attempt_out attempt = engine_attempt_back(engine, output->cancel.ref.id);
        engine_cancel(engine, &attempt, output->cancel.outcome);
        return;
    }
    case OUTPUT_ANSWER:
        give_answer(engine, output);
        return;
    case OUTPUT_BELIEF:
        event.kind = EVENT_BELIEF;
        event.belief.why = output->belief.why;
        event.belief.client = client;
        event.belief.belief = (uint8_t)output->belief.belief;
        engine_record(engine, event);
        engine_alerts_believe(engine, client, output);
        return;
    case OUTPUT_ACTIVE:
    case OUTPUT_PANIC:
        event.kind = output->kind == OUTPUT_ACTIVE ? EVENT_ACTIVE : EVENT_PANIC;
        event.client.client = client;
        event.client.on = output->kind == OUTPUT_PANIC && output->panic.on;
        engine_record(engine, event);
        return;
    case OUTPUT_DROP:
        engine->ops->drop_connections(engine->world, client, output->node);
        return;
    case OUTPUT_DONE:
    case OUTPUT_REFUSED:
        record_command(engine, client, output);
        return;
    }
    CHECK(false && "an output of a known kind");
}

void engine_step(struct engine *engine, uint16_t client, const struct input *input)
{
    struct outputs outputs;
    bool beliefs_changed = false;
    policy_step(engine->policies[client], engine->now, input, &outputs);
    for (uint32_t i = 0; i < outputs.count; i++) {
        perform(engine, client, &outputs.item[i]);
        beliefs_changed = beliefs_changed || outputs.item[i].kind == OUTPUT_BELIEF;
    }
    if (beliefs_changed) {
        engine_streams_beliefs(engine, client);
    }
}
