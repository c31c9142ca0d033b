/* Callers keep their connections, so they never notice a server that has stopped accepting. When
   the last of them is served, one more comes on a new connection. It tries the node that served,
   then each other one that a client could turn to, until it gets any answer. */
#include "engine/parts.h"

#define PATIENCE_MIN (2 * NANOS_PER_S)

enum { TRIES = 2 };

void engine_last_newcomer_see_end(struct engine *engine, const struct event *end)
{
    const struct scenario *scenario = engine->scenario;
    uint32_t request = end->request_end.request;
    bool is_answered = end->request_end.outcome == OUTCOME_ANSWER;

    if (end->request_end.outcome == OUTCOME_CANCELLED) {
        return;
    }
    engine->was_last_answered = is_answered;
    if (&scenario->traffic.requests[engine->requests[request].mix] ==
        scenario_common_get(scenario)) {
        engine->last_get_took = is_answered ? end->at - pacer_due_of(&engine->pacer, request) : 0;
    }
}

/* Returns the process on which callers keep their connections, or NODE_NONE if that is unknown. */
static uint16_t find_entrance(const struct engine *engine)
{
    const struct scenario *scenario = engine->scenario;

    for (uint16_t process = 0; process < scenario->process_count; process++) {
        if (scenario_is_asked_directly(scenario, process)) {
            return process;
        }
    }
    return scenario_client_is_seen(&scenario->client) ? engine->serving : NODE_NONE;
}

static bool gets_in(struct engine *engine, uint16_t process)
{
    const struct scenario *scenario = engine->scenario;
    /* Behind a load balancer a request might be the only hit of a fault, and so confirm it. The GET
       of a mix that names nodes may hold secrets for another one. */
    bool asks = engine->last_get_took > 0 && scenario->client.profile != PROFILE_DIRECT &&
                !scenario_names_nodes(&scenario->traffic) &&
                scenario->nodes[process].kind != NODE_STUB;
    nanos patience = nanos_max(PATIENCE_MIN, scenario->traffic.slow) + 2 * engine->last_get_took;

    for (int i = 0; i < TRIES; i++) {
        struct event event = engine->ops->come_anew(engine->world, process, asks, patience);
        engine_record(engine, event);
        if (event.asked.right) {
            return true;
        }
    }
    return false;
}

void engine_last_newcomer(struct engine *engine)
{
    const struct scenario *scenario = engine->scenario;
    uint16_t entrance = find_entrance(engine);

    if (engine->ops->come_anew == NULL || !engine->was_last_answered || entrance == NODE_NONE ||
        !scenario->client.keepalive || scenario_gets_newcomers(scenario, entrance) ||
        scenario->nodes[entrance].kind == NODE_STUB ||
        scenario->nodes[entrance].kind == NODE_EXTERNAL) {
        return;
    }
    bool is_over = gets_in(engine, entrance) || scenario_leaves_no_choice(scenario);
    for (uint16_t node = 0; !is_over && node < scenario->node_count; node++) {
        is_over = node != entrance && gets_in(engine, node);
    }
}
