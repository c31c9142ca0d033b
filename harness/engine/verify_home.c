/* On which node do callers depend in the end? What that one lacks is lost to them, even if others
   have it. A built-in client tells. A program may know where each write is, so it depends on a node
   only if its last writes were seen to stay there. */
#include "engine/verify.h"

/* With so many writes two equal shards look like one move in under 1 of 10,000 runs. One or two
   writes at the end may be trials. */
enum { LAST_WRITES = 20, STAYS_FROM = 3 };

#define ALL_CLIENTS UINT32_MAX

/* The first node may pass a write on to others, and these may answer before it does. */
void engine_verify_note_taker(struct engine *engine, uint32_t request, uint16_t node,
                              bool has_accepted)
{
    if (engine->verify == NULL || request >= scenario_request_count(engine->scenario)) {
        return;
    }
    struct taker *taker = &engine->verify->takers[request];
    if (!taker->was_seen) {
        *taker = (struct taker){.first = node, .node = NODE_NONE, .was_seen = true};
    }
    if (has_accepted && (taker->node == NODE_NONE || node == taker->first)) {
        taker->node = node;
    }
}

void engine_verify_note_server(struct engine *engine, uint32_t request, uint16_t node)
{
    if (engine->verify != NULL && scenario_client_is_seen(&engine->scenario->client)) {
        engine->verify->last_servers[engine_client_of(engine, request)] = node;
        engine_verify_note_taker(engine, request, node, true);
    }
}

static uint16_t taker_of_last_writes(const struct engine *engine, uint32_t client, size_t least,
                                     size_t moves)
{
    uint16_t nodes[LAST_WRITES]; /* the latest first */
    size_t count = 0;
    size_t changes = 0;

    for (uint32_t request = (uint32_t)scenario_request_count(engine->scenario);
         count < LAST_WRITES && request-- > 0;) {
        const struct taker *taker = &engine->verify->takers[request];
        if (engine_verify_is_to_be_found(engine, request) &&
            (client == ALL_CLIENTS || client == engine_client_of(engine, request))) {
            nodes[count] = taker->was_seen ? taker->node : NODE_NONE;
            changes += count > 0 && nodes[count] != nodes[count - 1];
            count++;
        }
    }
    return count >= least && changes <= moves && nodes[0] == nodes[STAYS_FROM - 1] ? nodes[0]
                                                                                   : NODE_NONE;
}

void engine_verify_find_home(struct engine *engine)
{
    const struct client_settings *client = &engine->scenario->client;
    struct verify_run *verify = engine->verify;

    if (client->profile == PROFILE_DIRECT) {
        verify->home = verify->likely_home = NODE_NONE;
    } else if (scenario_client_spreads(client)) {
        /* An order may have put an end to that. */
        verify->home = verify->likely_home =
            scenario_has_fault(engine->scenario, FAULT_SWITCH_TO)
                ? taker_of_last_writes(engine, ALL_CLIENTS, LAST_WRITES, 0)
                : NODE_NONE;
    } else if (scenario_client_is_seen(client)) {
        verify->home = verify->likely_home = engine->serving;
    } else {
        verify->home = taker_of_last_writes(engine, ALL_CLIENTS, LAST_WRITES, 1);
        verify->likely_home =
            taker_of_last_writes(engine, ALL_CLIENTS, STAYS_FROM, 2); /* there and back */
    }
}

bool engine_verify_do_callers_stay(const struct engine *engine, uint16_t node)
{
    const struct client_settings *client = &engine->scenario->client;

    /* Our questions come on new connections, which a balancer may lead elsewhere. */
    if (client->profile == PROFILE_DIRECT) {
        return client->keepalive && engine->scenario->node_count > 1 &&
               taker_of_last_writes(engine, ALL_CLIENTS, LAST_WRITES, 0) == node;
    }
    for (uint32_t i = 0; !scenario_client_spreads(client) && i < client->instances; i++) {
        if (node == (scenario_client_is_seen(client)
                         ? engine->verify->last_servers[i]
                         : taker_of_last_writes(engine, i, LAST_WRITES, 1))) {
            return true;
        }
    }
    return false;
}
