/* What a node says: the stub's own API runs, with its state, and of each body the length is
   kept. */
#include "world/sim/parts.h"

#include "base/text.h"
#include "ipc/shared_values.h"

#include <string.h>

#define WALL_MS_AT_START INT64_C(1767225600000) /* any date with as many digits as today's */
#define READING_HOLDS    (100 * NANOS_PER_MS)
#define HOLLOW_BYTES_MAX 32 /* with the blanks that somebody may have written */

struct sim_said {
    const char *type;
    const char *told;
    uint32_t bytes;
    uint16_t status; /* 0: nothing was said */
    bool is_hollow;
};

/* The last answer to one kind of GET. Until something is written only the time in it changes, and
   with that seldom its length, so it is not made anew for each request. */
struct sim_reading {
    struct sim_said said;
    nanos until;
};

static size_t key_count(const struct sim *sim)
{
    return scenario_request_count(sim->scenario) + sim->scenario->traffic.request_count;
}

static void forget_readings(const struct sim *sim, struct sim_node *node)
{
    memset(node->readings, 0, (sim->scenario->traffic.request_count + 1) * sizeof *node->readings);
}

/* A new process knows nothing of what the last one was told. */
static void begin(struct sim *sim, struct sim_node *node)
{
    const struct scenario *scenario = sim->scenario;
    if (node->api == nullptr) {
        node->api = ARENA_NEW(sim->arena, struct api);
        node->readings =
            ARENA_ARRAY(sim->arena, struct sim_reading, scenario->traffic.request_count + 1);
    }
    if (node->replays != nullptr) {
        memset(node->replays, 0, key_count(sim) * sizeof *node->replays);
    }
    forget_readings(sim, node);
    if (scenario->registers.enabled && sim->values == nullptr) {
        sim->values =
            arena_alloc(sim->arena, shared_values_bytes(shared_values_capacity(scenario)));
    }
    *node->api = (struct api){
        .name = node->settings->name,
        .node = node->index,
        .incarnation = node->incarnation,
        .peer_port = scenario->node_count > 1 ? scenario->nodes[node->index == 0 ? 1 : 0].port : 0,
        .latency = node->settings->stub.latency,
        .own = node->settings->stub.routes,
        .values = sim->values,
        .value_capacity = shared_values_capacity(scenario),
        .copy = node->settings->stub.copy,
    };
    api_begin(node->api);
    node->api_begun = true;
}

struct api *sim_api_of(struct sim *sim, struct sim_node *node)
{
    if (!node->api_begun) {
        begin(sim, node);
    }
    node->api->up = sim->clock - node->ready_at;
    node->api->clock = sim->clock;
    node->api->wall_ms = WALL_MS_AT_START + sim->clock / NANOS_PER_MS;
    node->api->wrong_role =
        node->behaviours != nullptr && behaviours_have(node->behaviours, FAULT_WRONG_ROLE);
    return node->api;
}

static struct sim_said said_by(struct sim *sim, const struct world_attempt *what,
                               struct api_call *call)
{
    char start[HOLLOW_BYTES_MAX];
    uint32_t bytes = (uint32_t)api_call_body(call, start, sizeof start);

    return (struct sim_said){
        .type = bytes > 0 ? call->type : nullptr,
        .told = what->filled.path != nullptr ? sim_register_field(sim, call, what->what->field)
                                             : nullptr,
        .bytes = bytes,
        .status = (uint16_t)call->status,
        .is_hollow = bytes <= sizeof start && text_is_hollow(start, bytes),
    };
}

static struct sim_said execute(struct sim *sim, const struct sim_connection *connection)
{
    struct sim_node *node = connection->node;
    const struct sim_message *message = connection->exchange.message;
    struct sim_reading *reading = &node->readings[message - sim->messages];
    struct api_request request = message->asks;
    const struct world_filled *filled = &connection->what.filled;
    if (filled->path != nullptr) {
        request.path = filled->path;
        request.object = piece_of(filled->body);
    }
    request.misses =
        request_misses(sim->settings.seed, node->settings->stub.missing_ppm,
                       (struct behaviour_request){.method = request.method, .path = request.path},
                       connection->what.request);
    if (!request.misses && reading->said.status != 0 && sim->clock < reading->until) {
        return reading->said;
    }
    struct api_call call;
    api_call_run(node->api, request, &call);
    const struct sim_said said = said_by(sim, &connection->what, &call);
    if (request.method != METHOD_GET) {
        forget_readings(sim, node);
    } else if (!request.misses && filled->path == nullptr) {
        reading->said = said;
        reading->until = sim->clock + READING_HOLDS - node->api->up % READING_HOLDS;
    }
    return said;
}

/* A node executes a key once in the life of its process. Each request's own key comes first, then
   those that the scenario wrote. */
static struct sim_said execute_once(struct sim *sim, struct sim_connection *connection)
{
    struct sim_node *node = connection->node;
    const struct sim_message *message = connection->exchange.message;
    size_t key = message->own_key ? scenario_request_count(sim->scenario) + message->key
                                  : connection->what.request;
    if (node->replays == nullptr) {
        node->replays = ARENA_ARRAY(sim->arena, struct sim_said, key_count(sim));
    }
    if (node->replays[key].status == 0) {
        node->replays[key] = execute(sim, connection);
    } else {
        connection->exchange.decision.execute = false;
    }
    return node->replays[key];
}

void sim_api_answer(struct sim *sim, struct sim_connection *connection)
{
    struct sim_exchange *exchange = &connection->exchange;
    const struct sim_message *message = exchange->message;
    struct api *api = sim_api_of(sim, connection->node);
    struct sim_said said = {};
    if (exchange->decision.execute) {
        said = message->keyed ? execute_once(sim, connection) : execute(sim, connection);
    }
    if (exchange->decision.answer != DECISION_NORMAL) {
        struct api_call call;
        api_call_fail(api, message->asks, &exchange->decision, &call);
        said = said_by(sim, &connection->what, &call);
    }
    exchange->status = said.status;
    exchange->is_hollow = said.is_hollow;
    exchange->type = said.type;
    exchange->told = said.told;
    exchange->body_bytes = said.bytes;
    exchange->no_body = message->asks.method == METHOD_HEAD;
}
