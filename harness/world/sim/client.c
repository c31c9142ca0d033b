/* Attempts of the client under test: connections are kept and used again as libcurl does it, and
   answers are read as far as they arrive. */
#include "world/sim/parts.h"

#define RETRY_AFTER_MAX (86400 * NANOS_PER_S)

void sim_client_init(struct sim *sim)
{
    size_t pairs = (size_t)sim->scenario->client.instances * sim->node_count;
    sim->pools = ARENA_ARRAY(sim->arena, struct sim_pool, pairs);
    id_map_init(&sim->under_way, sim->arena);
}

static struct sim_pool *pool_of(struct sim *sim, uint16_t client, uint16_t node)
{
    return &sim->pools[(size_t)client * sim->node_count + node];
}

/* ---- connections ---- */

static void leave_pool(struct sim *sim, struct sim_connection *connection)
{
    struct sim_pool *pool = pool_of(sim, connection->client, connection->node->index);
    struct sim_connection *before = connection->idle_previous;
    struct sim_connection *after = connection->idle_next;
    *(before != nullptr ? &before->idle_next : &pool->idle) = after;
    *(after != nullptr ? &after->idle_previous : &pool->idle_last) = before;
    connection->idle_next = nullptr;
    connection->idle_previous = nullptr;
}

/* Idle connections are in order of their age. The place of this one is at the end after a burst,
   and near the front otherwise. */
static void join_pool(struct sim *sim, struct sim_connection *connection)
{
    struct sim_pool *pool = pool_of(sim, connection->client, connection->node->index);
    struct sim_connection *after = pool->idle;
    if (pool->idle_last != nullptr && pool->idle_last->number < connection->number) {
        after = nullptr;
    }
    while (after != nullptr && after->number < connection->number) {
        after = after->idle_next;
    }
    struct sim_connection *before = after != nullptr ? after->idle_previous : pool->idle_last;
    connection->client_end = SIM_CLIENT_IDLE;
    connection->idle_next = after;
    connection->idle_previous = before;
    *(before != nullptr ? &before->idle_next : &pool->idle) = connection;
    *(after != nullptr ? &after->idle_previous : &pool->idle_last) = connection;
}

void sim_client_close(struct sim *sim, struct sim_connection *connection)
{
    bool known = connection->client_end != SIM_CLIENT_DIALLING ||
                 connection->node_end != SIM_NODE_UNAWARE || connection->pair != nullptr;
    sim_dial_give_up(sim, connection);
    connection->client_end = SIM_CLIENT_CLOSED;
    if (known) {
        sim_send_in(sim, connection, (struct sim_yield){.ending = SIM_FIN});
    }
    sim_connection_settle(sim, connection);
}

/* ---- attempts ---- */

void sim_client_connected(struct sim *sim, struct sim_connection *connection)
{
    connection->client_end = SIM_CLIENT_BUSY;
    connection->sent = true;
    uint32_t bytes = connection->channel != nullptr
                         ? sim_stream_request_bytes(connection->channel)
                         : sim_message_of(sim, &connection->what)->request_bytes;
    sim_send_in(sim, connection, (struct sim_yield){.bytes = bytes});
}

void sim_client_start(struct sim *sim, const struct world_attempt *what)
{
    struct sim_pool *pool = pool_of(sim, what->client, what->node);
    bool own = sim_message_of(sim, what)->own_connection;
    struct sim_connection *connection = own ? nullptr : pool->idle;
    bool reused = connection != nullptr;
    if (reused) {
        leave_pool(sim, connection);
    } else {
        connection = sim_connection_new(sim, &sim->nodes[what->node]);
        connection->own = own;
        connection->client = what->client;
        connection->generation = pool->generation;
    }
    connection->what = *what;
    connection->reused = reused;
    connection->received = 0;
    connection->headers_told = false;
    id_map_add(&sim->under_way, what->ref.id, connection);
    if (reused) {
        sim_client_connected(sim, connection);
    } else {
        sim_dial(sim, connection);
    }
}

static struct world_event event_of(const struct sim *sim, const struct sim_connection *connection)
{
    return (struct world_event){
        .at = sim->clock,
        .node = connection->what.node,
        .attempt =
            {
                .ref = connection->what.ref,
                .request = connection->what.request,
                .client = connection->what.client,
                .sent = connection->sent,
            },
    };
}

static uint16_t status_seen(const struct sim_exchange *exchange)
{
    return exchange->damage.status != 0 ? exchange->damage.status : exchange->status;
}

static uint64_t hash_seen(const struct sim_exchange *exchange)
{
    const struct sim_damage *damage = &exchange->damage;
    uint64_t hash = exchange->answer_hash;
    if (damage->body != 0) {
        hash = sim_mix(hash, damage->body);
    }
    return damage->cut ? sim_mix(hash, damage->cut_bytes) : hash;
}

static nanos retry_after_seen(const struct sim_exchange *exchange)
{
    nanos seconds = (exchange->decision.retry_after + NANOS_PER_S - 1) / NANOS_PER_S;
    return nanos_min(seconds * NANOS_PER_S, RETRY_AFTER_MAX);
}

static uint64_t body_expected(const struct sim_exchange *exchange)
{
    if (exchange->no_body) {
        return 0;
    }
    return exchange->damage.cut ? exchange->damage.cut_bytes : exchange->body_bytes;
}

/* There are no bodies here, so nobody can tell what they hold. */
static struct answer_facts facts_seen(const struct sim_exchange *exchange)
{
    const struct sim_damage *damage = &exchange->damage;
    uint64_t length = body_expected(exchange);
    bool is_hollow = length == 0 || (exchange->is_hollow && damage->body == 0);
    bool may_be_hollow = answer_has_body(exchange->message->asks.method, status_seen(exchange));
    return (struct answer_facts){
        .media_type = damage->untyped ? nullptr : exchange->type,
        .length = (uint32_t)length,
        .flags = ANSWER_TOLD | (may_be_hollow && is_hollow ? ANSWER_HOLLOW : 0),
    };
}

static bool is_reusable(const struct sim *sim, const struct sim_connection *connection)
{
    const struct sim_pool *pool =
        &sim->pools[(size_t)connection->client * sim->node_count + connection->node->index];
    return !connection->own && connection->generation == pool->generation &&
           !connection->exchange.damage.cut && !connection->exchange.closes;
}

/* The attempt ends, with a whole answer or as far as the outcome says. */
void sim_client_ends(struct sim *sim, struct sim_connection *connection, enum outcome outcome)
{
    if (connection->channel != nullptr) {
        sim_stream_ends(sim, connection, outcome);
        return;
    }
    struct world_event end = event_of(sim, connection);
    end.kind = WORLD_EVENT_ATTEMPT_ENDED;
    end.attempt.outcome = outcome;
    end.attempt.reused = connection->reused;
    end.attempt.begun = connection->received > 0;
    if (outcome == OUTCOME_ANSWER) {
        end.attempt.status = status_seen(&connection->exchange);
        end.attempt.retry_after = retry_after_seen(&connection->exchange);
        end.attempt.body_hash = hash_seen(&connection->exchange);
        end.attempt.answer = facts_seen(&connection->exchange);
        end.attempt.told = end.attempt.body_hash == connection->exchange.answer_hash
                               ? connection->exchange.told
                               : nullptr;
    }
    (void)id_map_remove(&sim->under_way, connection->what.ref.id);
    connection->sent = false;
    if (outcome == OUTCOME_ANSWER && is_reusable(sim, connection)) {
        join_pool(sim, connection);
    } else {
        sim_client_close(sim, connection);
    }
    sim_tell(sim, &end);
}

static void tell_headers(struct sim *sim, struct sim_connection *connection)
{
    struct world_event headers = event_of(sim, connection);
    headers.kind = WORLD_EVENT_HEADERS;
    headers.attempt.status = status_seen(&connection->exchange);
    connection->headers_told = true;
    sim_tell(sim, &headers);
}

/* Reads the answer as far as it has arrived. */
static void look(struct sim *sim, struct sim_connection *connection)
{
    const struct sim_exchange *exchange = &connection->exchange;
    if (exchange->damage.no_http) {
        sim_client_ends(sim, connection, OUTCOME_TRUNCATED);
        return;
    }
    if (connection->received < exchange->head_bytes || exchange->damage.endless) {
        return;
    }
    if (connection->what.want_headers && !connection->headers_told) {
        tell_headers(sim, connection);
    }
    if (connection->received >= exchange->head_bytes + body_expected(exchange)) {
        sim_client_ends(sim, connection, OUTCOME_ANSWER);
    }
}

void sim_client_got(struct sim *sim, struct sim_connection *connection, struct sim_yield came)
{
    if (connection->channel != nullptr) {
        sim_stream_got(sim, connection, came);
        return;
    }
    if (connection->client_end == SIM_CLIENT_BUSY && came.bytes > 0) {
        connection->received += came.bytes;
        look(sim, connection);
    }
    if (came.ending == SIM_OPEN) {
        return;
    }
    if (connection->client_end == SIM_CLIENT_IDLE) {
        leave_pool(sim, connection);
        sim_client_close(sim, connection);
    } else if (connection->client_end != SIM_CLIENT_CLOSED) {
        bool headers =
            connection->received > 0 && connection->received >= connection->exchange.head_bytes;
        sim_client_ends(sim, connection, headers ? OUTCOME_TRUNCATED : OUTCOME_RESET);
    }
}

bool sim_client_cancel(struct sim *sim, struct attempt_ref ref)
{
    struct sim_connection *connection = id_map_remove(&sim->under_way, ref.id);
    bool sent = connection->sent;
    connection->sent = false;
    sim_client_close(sim, connection);
    return sent;
}

void sim_client_drop(struct sim *sim, uint16_t client, uint16_t node)
{
    struct sim_pool *pool = pool_of(sim, client, node);
    pool->generation++;
    while (pool->idle != nullptr) {
        struct sim_connection *connection = pool->idle;
        leave_pool(sim, connection);
        sim_client_close(sim, connection);
    }
}
