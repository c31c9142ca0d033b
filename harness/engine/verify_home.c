/* On which node do callers depend in the end? What that one lacks is lost to them, even if others
   have it. A built-in client tells. A program may know where each write is, so it depends on a node
   only if its last writes were seen to stay there. */
#include "base/request_form.h"
#include "engine/verify.h"

/* With so many writes two equal shards look like one move in under 1 of 10,000 runs. One or two
   writes at the end may be trials. */
enum { LAST_WRITES = 20, STAYS_FROM = 3 };

#define ALL_CLIENTS UINT32_MAX

/* Returns nullptr if nobody will look for that request. */
static struct taker *note_sight(struct engine *engine, uint32_t request, uint16_t node)
{
    if (engine->verify == nullptr || request >= scenario_request_count(engine->scenario)) {
        return nullptr;
    }
    struct taker *taker = &engine->verify->takers[request];
    if (!taker->was_seen) {
        *taker = (struct taker){.first = node, .node = NODE_NONE, .was_seen = true};
    }
    return taker;
}

/* The first node may pass a write on to others, and these may answer before it does. */
void engine_verify_note_taker(struct engine *engine, uint32_t request, uint16_t node)
{
    struct taker *taker = note_sight(engine, request, node);

    if (taker != nullptr && (taker->node == NODE_NONE || node == taker->first)) {
        taker->node = node;
    }
}

void engine_verify_overhear(struct engine *engine, const struct event *event)
{
    struct taker *taker = note_sight(engine, event->arrived.request, event->node);
    const uint16_t status = event->arrived.status;

    if (taker == nullptr || event->arrived.is_get) {
        return;
    }
    if (event->kind == EVENT_ARRIVED) {
        taker->last_outline = event->arrived.form & REQUEST_FORM_OUTLINE;
    } else if (status >= 200 && status <= 303) {
        if (taker->node == NODE_NONE) {
            taker->outline = taker->last_outline;
            taker->was_redirect = status >= 300;
        }
        engine_verify_note_taker(engine, event->arrived.request, event->node);
    }
}

/* Of a built-in client any success tells where it is, of others only a write. */
static bool tells_home(const struct engine *engine, uint32_t request)
{
    const struct request_slot *slot = &engine->requests[request];

    return slot->acknowledged &&
           (scenario_client_is_seen(&engine->scenario->client) ||
            scenario_request_is_numbered_write(&engine->scenario->traffic.requests[slot->mix]));
}

/* Returns the node that took the last three of those successes, if there were at `least` so many,
   and the last 20 changed nodes at most `moves` times. */
static uint16_t steady_taker(const struct engine *engine, uint32_t client, size_t least,
                             size_t moves)
{
    uint16_t nodes[LAST_WRITES]; /* the latest first */
    size_t count = 0;
    size_t changes = 0;

    for (uint32_t request = (uint32_t)scenario_request_count(engine->scenario);
         count < LAST_WRITES && request-- > 0;) {
        const struct taker *taker = &engine->verify->takers[request];
        if ((client == ALL_CLIENTS || client == engine_client_of(engine, request)) &&
            tells_home(engine, request)) {
            nodes[count] = taker->was_seen ? taker->node : NODE_NONE;
            changes += count > 0 && nodes[count] != nodes[count - 1];
            count++;
        }
    }
    return count >= least && changes <= moves && nodes[0] == nodes[STAYS_FROM - 1] ? nodes[0]
                                                                                   : NODE_NONE;
}

/* Did an order or a name send callers to that node? */
static bool is_destination(const struct engine *engine, uint16_t node)
{
    for (uint32_t i = 0; i < engine->scenario->fault_count; i++) {
        const struct fault *fault = &engine->scenario->faults[i];
        if ((fault->kind == FAULT_SWITCH_TO && engine_fault_has_struck(engine, i, node)) ||
            (fault->kind == FAULT_NAME && fault->parameters.to == node)) {
            return true;
        }
    }
    return false;
}

void engine_verify_find_home(struct engine *engine)
{
    const struct client_settings *client = &engine->scenario->client;
    struct verify_run *verify = engine->verify;

    if (client->profile == PROFILE_DIRECT) {
        verify->home = verify->likely_home = NODE_NONE;
    } else if (scenario_client_spreads(client)) {
        /* An order or a name may have put an end to that. */
        uint16_t last = steady_taker(engine, ALL_CLIENTS, STAYS_FROM, LAST_WRITES);
        verify->home =
            scenario_has_fault(engine->scenario, FAULT_SWITCH_TO) || is_destination(engine, last)
                ? steady_taker(engine, ALL_CLIENTS, LAST_WRITES, 0)
                : NODE_NONE;
        verify->likely_home = is_destination(engine, last) ? last : verify->home;
    } else if (scenario_client_is_seen(client)) {
        verify->home = verify->likely_home = engine->serving;
    } else {
        verify->home = steady_taker(engine, ALL_CLIENTS, LAST_WRITES, 1);
        verify->likely_home = steady_taker(engine, ALL_CLIENTS, STAYS_FROM, 2); /* there and back */
    }
}

/* Returns the first request that was due since a fault last came or went. */
static uint32_t first_of_last_stretch(const struct engine *engine)
{
    uint32_t request = (uint32_t)pacer_taken(&engine->pacer);

    while (request > 0 && pacer_due_of(&engine->pacer, request - 1) >= engine->faults_changed_at) {
        request--;
    }
    return request;
}

/* `last` took that client's last request. */
static enum stay stay_of(const struct engine *engine, uint32_t index, uint16_t last)
{
    const struct client_settings *client = &engine->scenario->client;

    /* Our questions come on new connections, which a balancer may lead elsewhere. */
    if (client->profile == PROFILE_DIRECT) {
        return client->keepalive && steady_taker(engine, index, STAYS_FROM, 1) == last ? STAY_SURE
                                                                                       : STAY_NONE;
    }
    if (scenario_client_spreads(client) || client->instances == 1) {
        return STAY_NONE;
    }
    if (scenario_client_is_seen(client) || steady_taker(engine, index, LAST_WRITES, 1) == last) {
        return STAY_SURE;
    }
    return steady_taker(engine, index, STAYS_FROM, 1) == last ? STAY_LIKELY : STAY_NONE;
}

/* A pool of connections may be split over nodes. One that once took all writes is no shard, so
   callers depend on it for as long as it gets some. */
static void find_stays_of_pool(const struct engine *engine, enum stay *stays)
{
    enum { LATELY = 5 };
    const struct scenario *scenario = engine->scenario;
    bool *is_in_use = ARENA_ARRAY(engine->arena, bool, scenario->node_count);
    uint16_t later = NODE_NONE;
    size_t writes = 0;
    size_t row = 0;

    for (uint32_t request = (uint32_t)pacer_taken(&engine->pacer); request-- > 0;) {
        const struct taker *taker = &engine->verify->takers[request];
        if (!scenario_request_is_numbered_write(
                &scenario->traffic.requests[engine->requests[request].mix])) {
            continue;
        }
        uint16_t node = taker->was_seen ? taker->node : NODE_NONE;
        row = node == later ? row + 1 : 1;
        later = node;
        if (node < scenario->node_count) {
            is_in_use[node] |= writes++ < LATELY;
            stays[node] = is_in_use[node] && row >= LAST_WRITES ? STAY_SURE : stays[node];
        }
    }
}

/* A client that has not asked since the last fault may go anywhere next if a fault holds its node.
   Otherwise a built-in one tells whom it prefers, and others may well stay. */
static enum stay stay_of_silent(const struct engine *engine, uint16_t client, uint16_t node)
{
    const struct scenario *scenario = engine->scenario;
    enum stay so_far = stay_of(engine, client, node);

    for (uint32_t i = 0; i < scenario->fault_count; i++) {
        if (scenario->faults[i].kind != FAULT_SWITCH_TO && !engine->faults[i].is_undone &&
            engine_fault_has_struck(engine, i, node)) {
            return STAY_NONE;
        }
    }
    if (scenario_client_is_seen(&scenario->client)) {
        return policy_active(engine->policies[client]) == node ? so_far : STAY_NONE;
    }
    return so_far == STAY_SURE ? STAY_LIKELY : so_far;
}

/* Callers never leave the node that their entry names. Readers may not need these writes there. */
static void find_stays_by_name(const struct scenario *scenario, enum stay *stays)
{
    for (size_t i = 0; i < scenario->traffic.request_count; i++) {
        const struct traffic_request *entry = &scenario->traffic.requests[i];
        enum stay *stay = &stays[scenario_node_index(scenario, entry->node)];
        *stay = *stay == STAY_SURE || scenario_request_is_numbered_write(entry) ? STAY_SURE
                                                                                : STAY_LIKELY;
    }
}

/* A deposed leader may show its writes for long, until it copies the new one. Only where callers
   are spread may the leader be one shard of several. Stubs copy nothing. */
static void find_stay_at_leader(const struct engine *engine, enum stay *stays)
{
    uint16_t leader = engine_leader_sole(engine);

    if (leader != NODE_NONE && !scenario_has_only_stubs(engine->scenario)) {
        bool is_sure = engine->verify->home != NODE_NONE || stays[leader] == STAY_SURE ||
                       engine->scenario->client.profile == PROFILE_DIRECT;
        stays[leader] = is_sure ? STAY_SURE : STAY_LIKELY;
    }
}

const enum stay *engine_verify_find_stays(const struct engine *engine)
{
    const struct scenario *scenario = engine->scenario;
    enum stay *stays = ARENA_ARRAY(engine->arena, enum stay, scenario->node_count);
    bool *is_placed = ARENA_ARRAY(engine->arena, bool, scenario->client.instances);
    uint32_t first = first_of_last_stretch(engine);

    for (uint32_t request = (uint32_t)pacer_taken(&engine->pacer);
         scenario->node_count > 1 && request-- > 0;) {
        const struct taker *taker = &engine->verify->takers[request];
        uint16_t client = engine_client_of(engine, request);
        if (!is_placed[client] && tells_home(engine, request) && taker->was_seen &&
            taker->node < scenario->node_count) {
            enum stay stay = request >= first ? stay_of(engine, client, taker->node)
                                              : stay_of_silent(engine, client, taker->node);
            stays[taker->node] = stay > stays[taker->node] ? stay : stays[taker->node];
            is_placed[client] = true;
        }
    }
    if (scenario->client.profile == PROFILE_DIRECT && scenario->client.keepalive &&
        scenario->node_count > 1) {
        find_stays_of_pool(engine, stays);
    }
    if (scenario_names_nodes(&scenario->traffic)) {
        find_stays_by_name(scenario, stays);
    }
    find_stay_at_leader(engine, stays);
    return stays;
}
