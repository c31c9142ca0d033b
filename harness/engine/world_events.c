/* Everything that the world sees goes through here: into the journal, and where it concerns them
   into the clients. */
#include "base/check.h"
#include "base/request_form.h"
#include "engine/parts.h"
#include "engine/register.h"
#include "scenario/rate.h"

#include <string.h>

#define DRILL_TAIL_MAX         (10 * NANOS_PER_S)
/* A database that comes back empty may empty its replica too. Redis does so after 5 to 7 s. */
#define REPLICAS_FOLLOW_WITHIN (8 * NANOS_PER_S)
#define RETURN_LIMIT           (60 * NANOS_PER_S)

static void attempt_ended(struct engine *engine, const struct world_event *seen)
{
    struct attempt_out attempt = engine_attempt_back(engine, seen->attempt.ref.id);
    engine->answer = seen->attempt.answer;
    engine->told = seen->attempt.told;
    engine->answer_of = attempt.ref.id;
    engine_record(engine, (struct event){.at = seen->at,
                                         .node = attempt.node,
                                         .kind = EVENT_ATTEMPT_END,
                                         .attempt_end = {.body_hash = seen->attempt.body_hash,
                                                         .attempt = attempt.ref.id,
                                                         .request = attempt.request,
                                                         .client = attempt.client,
                                                         .status = seen->attempt.status,
                                                         .outcome = (uint8_t)seen->attempt.outcome,
                                                         .sent = seen->attempt.sent,
                                                         .reused = seen->attempt.reused}});
    struct input input = {
        .kind = INPUT_ATTEMPT_ENDED,
        .ended = {.ref = attempt.ref,
                  .retry_after = seen->attempt.retry_after,
                  .status = seen->attempt.status,
                  .outcome = seen->attempt.outcome,
                  .sent = seen->attempt.sent,
                  .reused = seen->attempt.reused,
                  .begun = seen->attempt.begun},
    };
    engine_step(engine, attempt.client, &input);
}

static void headers_came(struct engine *engine, const struct world_event *seen)
{
    struct input input = {
        .kind = INPUT_HEADERS,
        .headers = {.ref = seen->attempt.ref, .status = seen->attempt.status},
    };
    engine_step(engine, seen->attempt.client, &input);
}

static void fault_seen(struct engine *engine, const struct world_event *seen, enum event_kind kind)
{
    engine_record(engine,
                  (struct event){.at = seen->at,
                                 .node = seen->node,
                                 .kind = (uint8_t)kind,
                                 .fault = {.fault = seen->fault.fault,
                                           .confirmed_by = (uint8_t)seen->fault.confirmed_by,
                                           .was_up = seen->fault.was_up,
                                           .was_used = seen->fault.was_used,
                                           .hits = seen->fault.hits,
                                           .text = seen->fault.text}});
}

static void hook_ended(struct engine *engine, const struct world_event *seen)
{
    engine_record(engine, (struct event){.at = seen->at,
                                         .node = seen->node,
                                         .kind = EVENT_ALERT_HOOK,
                                         .hook = {.alert = seen->hook.alert,
                                                  .end = (uint8_t)seen->hook.end,
                                                  .exit_status = seen->hook.exit_status}});
}

/* A script ends its drill at once after the deed, which newcomers have yet to meet, and enough
   callers of each URL to show whether it lasts. */
static nanos drill_tail(const struct engine *engine)
{
    const struct traffic *traffic = &engine->scenario->traffic;
    const nanos three_rounds = rate_span(traffic, engine->now, 3 * scenario_addresses(traffic));

    return engine->now < SCENARIO_BASELINE
               ? 0
               : nanos_min(nanos_max(three_rounds, NANOS_PER_S), DRILL_TAIL_MAX);
}

static void interrupted(struct engine *engine, const struct world_event *seen)
{
    if (engine->signal != 0) {
        return;
    }
    if (engine->settings->is_drill) {
        engine->traffic_end = nanos_min(engine->traffic_end, engine->now + drill_tail(engine));
        return;
    }
    engine->signal = seen->signal;
    engine_record_problem(
        engine, seen->at, NODE_NONE, REASON_INTERRUPTED,
        arena_printf(engine->arena, "interrupted by SIG%s", sigabbrev_np(seen->signal)));
}

/* Returns whether nothing can be learned from the run any more. A node that dies before the first
   fault has no cause that the run is about. One that dies later may have died of a fault: the
   traffic goes on and shows what callers get. The proxy is the harness's own. */
static bool spoils_run(const struct engine *engine, const struct world_event *seen)
{
    return seen->problem.reason == REASON_PROXY_DIED ||
           seen->problem.reason == REASON_ENGINE_FAILED ||
           (seen->problem.reason == REASON_NODE_DIED && seen->at < engine->fault_at);
}

/* Returns whether the client program is gone, or is not listened to any more. */
static bool deserts_run(enum reason reason)
{
    return reason == REASON_CLIENT_DIED || reason == REASON_CLIENT_PROTOCOL ||
           reason == REASON_BROWSER_DIED;
}

static void take_problem(struct engine *engine, const struct world_event *seen)
{
    engine->client_gone = engine->client_gone || deserts_run(seen->problem.reason);
    engine->run_invalid = engine->run_invalid || engine->client_gone || spoils_run(engine, seen);
    engine_record_problem(engine, seen->at, seen->node, seen->problem.reason, seen->problem.text);
}

static void node_changed(struct engine *engine, const struct world_event *seen)
{
    if (seen->node_change.state == NODE_STATE_READY && seen->at > 0 &&
        engine->scenario->nodes[seen->node].kind != NODE_STUB) {
        engine->replicas_follow_by = seen->at + REPLICAS_FOLLOW_WITHIN;
        engine->back_at = seen->at;
    }
    engine_record(
        engine, (struct event){.at = seen->at,
                               .node = seen->node,
                               .kind = EVENT_NODE,
                               .node_change = {.why = seen->node_change.why,
                                               .open_for = seen->node_change.open_for,
                                               .state = (uint8_t)seen->node_change.state,
                                               .signal = (uint8_t)seen->node_change.signal,
                                               .planned = seen->node_change.planned,
                                               .out_of_memory = seen->node_change.out_of_memory}});
}

/* If neither the client nor the nodes tell who serves, it is the node that a request reached
   last. */
static void request_arrived(struct engine *engine, const struct world_event *seen)
{
    bool is_unnumbered =
        seen->arrived.request == REQUEST_NONE && seen->arrived.form != REQUEST_FORM_UNKNOWN;
    enum event_kind kind = is_unnumbered ? EVENT_UNNUMBERED : EVENT_ARRIVED;

    if (seen->arrived.is_abandoned) {
        kind = EVENT_ABANDONED;
    } else if (seen->arrived.is_unread) {
        kind = EVENT_CALLED;
    } else if (seen->arrived.status != 0) {
        kind = seen->arrived.request == REQUEST_NONE ? EVENT_ANSWERED : EVENT_REPLIED;
    } else if (seen->arrived.request != REQUEST_NONE) {
        engine->serving = seen->node;
    }
    const struct event event = {.at = seen->at,
                                .node = seen->node,
                                .kind = (uint8_t)kind,
                                .arrived = {.request = seen->arrived.request,
                                            .form = seen->arrived.form,
                                            .is_get = seen->arrived.is_get,
                                            .status = seen->arrived.status,
                                            .body = seen->arrived.body}};
    engine_verify_overhear(engine, &event);
    engine_record(engine, event);
}

static void handshake_failed(struct engine *engine, const struct world_event *seen)
{
    engine_record(engine, (struct event){.at = seen->at,
                                         .node = seen->node,
                                         .kind = EVENT_HANDSHAKE_FAILED,
                                         .handshake = {.why = seen->handshake.why}});
}

static void node_was_asked(struct engine *engine, const struct world_event *seen)
{
    if (seen->asked.is_setback && scenario_leaves_no_choice(engine->scenario)) {
        engine->turned_away_at = seen->asked.end;
    }
    engine_record(engine, (struct event){.at = seen->at,
                                         .node = seen->node,
                                         .kind = EVENT_ASKED,
                                         .asked = {.end = seen->asked.end,
                                                   .status = seen->asked.status,
                                                   .outcome = (uint8_t)seen->asked.outcome,
                                                   .right = seen->asked.right}});
}

static void take_world_event(struct engine *engine, const struct world_event *seen)
{
    switch (seen->kind) {
    case WORLD_EVENT_HEADERS:
        headers_came(engine, seen);
        return;
    case WORLD_EVENT_ATTEMPT_ENDED:
        attempt_ended(engine, seen);
        return;
    case WORLD_EVENT_FAULT_APPLIED:
        fault_seen(engine, seen, EVENT_FAULT_APPLIED);
        return;
    case WORLD_EVENT_FAULT_EFFECTIVE:
        fault_seen(engine, seen, EVENT_FAULT_EFFECTIVE);
        return;
    case WORLD_EVENT_FAULT_CLEARED:
        fault_seen(engine, seen, EVENT_FAULT_CLEARED);
        engine_upgrade_turn_over(engine, seen->fault.fault);
        return;
    case WORLD_EVENT_FAULT_FAILED:
        engine->faults[seen->fault.fault].give_up_at = 0;
        fault_seen(engine, seen, EVENT_FAULT_FAILED);
        return;
    case WORLD_EVENT_NODE:
        node_changed(engine, seen);
        return;
    case WORLD_EVENT_ARRIVED:
        request_arrived(engine, seen);
        return;
    case WORLD_EVENT_ASKED:
        node_was_asked(engine, seen);
        return;
    case WORLD_EVENT_HANDSHAKE_FAILED:
        handshake_failed(engine, seen);
        return;
    case WORLD_EVENT_PROBLEM:
        take_problem(engine, seen);
        return;
    case WORLD_EVENT_OPERATION:
        engine_operation_seen(engine, seen);
        return;
    case WORLD_EVENT_HOOK:
        hook_ended(engine, seen);
        return;
    case WORLD_EVENT_STREAM_OPENED:
    case WORLD_EVENT_STREAM_EVENT:
    case WORLD_EVENT_STREAM_ALIVE:
    case WORLD_EVENT_STREAM_ENDED:
        engine_stream_seen(engine, seen);
        return;
    case WORLD_EVENT_LOOKED_UP:
        if (seen->looked_up.lookup == LOOKUP_LEADER) {
            engine_leader_hear(engine, seen);
        } else if (engine->registers != nullptr) {
            engine_read_back_hear(engine, seen);
        } else {
            engine_verify_hear(engine, seen);
        }
        return;
    case WORLD_EVENT_SAID:
        engine_external_said(engine, seen);
        return;
    case WORLD_EVENT_INTERRUPT:
        interrupted(engine, seen);
        return;
    }
    CHECK(false && "a world event of a known kind");
}

void engine_do_world_events(struct engine *engine)
{
    struct world_event seen;
    while (engine->ops->next(engine->world, &seen)) {
        take_world_event(engine, &seen);
    }
}

void engine_wait_once(struct engine *engine, nanos until)
{
    engine->ops->wait(engine->world, until);
    engine->now = engine->ops->now(engine->world);
    engine_do_world_events(engine);
}

void engine_wait_until(struct engine *engine, nanos until)
{
    while (engine->now < until && engine->signal == 0) {
        engine_wait_once(engine, until);
    }
}

bool engine_wait_for_returns(struct engine *engine)
{
    const nanos limit = engine->now + RETURN_LIMIT;
    bool has_waited = false;

    while (engine->signal == 0 && !engine->run_invalid &&
           engine->ops->is_restarting(engine->world)) {
        if (engine->now >= limit) {
            engine_record_problem(engine, engine->now, NODE_NONE, REASON_NOT_MEASURED,
                                  "a node was still ending or starting a minute after the traffic, "
                                  "so nobody knows which writes will last; lengthen 'duration'");
            break;
        }
        engine_wait_once(engine, limit);
        has_waited = true;
    }
    return has_waited;
}
