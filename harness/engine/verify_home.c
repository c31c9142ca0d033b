/* On which node do callers depend in the end? What that one lacks is lost to them, even if others
   have it. A built-in client tells. A program may know where each write is, so it depends on a node
   only if that alone was seen to take its last writes. */
#include "engine/verify.h"

/* Two shards have such a run by chance twice in a million times. */
#define WRITES_IN_A_ROW 20

void engine_verify_note_taker(struct engine *engine, uint32_t request, uint16_t node)
{
    if (engine->verify != NULL && request < scenario_request_count(engine->scenario)) {
        struct taker *taker = &engine->verify->takers[request];
        taker->node = taker->was_seen && taker->node != node ? NODE_NONE : node;
        taker->was_seen = true;
    }
}

static uint16_t taker_of_last_writes(const struct engine *engine)
{
    uint16_t node = NODE_NONE;
    uint32_t in_a_row = 0;

    for (uint32_t request = (uint32_t)scenario_request_count(engine->scenario); request-- > 0;) {
        const struct taker *taker = &engine->verify->takers[request];
        if (!engine_verify_is_to_be_found(engine, request)) {
            continue;
        }
        if (!taker->was_seen || (in_a_row > 0 && taker->node != node)) {
            break;
        }
        node = taker->node;
        if (++in_a_row == WRITES_IN_A_ROW) {
            return node;
        }
    }
    return NODE_NONE;
}

uint16_t engine_verify_home(const struct engine *engine)
{
    const struct client_settings *client = &engine->scenario->client;

    if (scenario_client_spreads(client) || client->profile == PROFILE_DIRECT) {
        return NODE_NONE;
    }
    return scenario_client_is_seen(client) ? engine->serving : taker_of_last_writes(engine);
}
