/* Attempts from their start to their end, and the limits on their connections. Where libcurl comes
   in stands in client.h. */
#include "world/http/client.h"

#include "base/check.h"
#include "base/id_map.h"
#include "base/text.h"
#include "world/http/client_attempt.h"
#include "world/http/client_handshakes.h"
#include "world/http/client_pools.h"

#include <openssl/evp.h>
#include <stddef.h>
#include <stdlib.h>
#include <time.h>

/* So few attempts have all had their turn long before HTTP_CLIENT_HELD_MS. */
enum { FEW_WAITING = 4 };

struct http_client {
    struct http_client_settings settings;
    struct arena arena;
    struct http_client_ground ground;
    struct http_client_pools pools;
    struct id_map under_way;              /* attempts */
    struct http_client_list connecting;   /* those with a limit, the earliest first */
    struct http_client_attempt *newest;   /* of all that were ever made */
    struct http_client_message *messages; /* one for each of traffic.requests, then a probe's */
    struct http_client_message events;    /* of a stream */
    /* By whose headers they have, with a body or not, fresh or not. */
    struct http_client_message questions[QUESTION_HEADERS][2][2];
    struct http_client_message *gets; /* by entry: the questions that repeat a GET */
    struct http_client_targets targets;
    bool *had_caller; /* by pair of client and node */
    size_t process_count;
    size_t message_count;
    uint32_t in_flight;
    struct http_client_handshakes handshakes;
    nanos counts_from;
    struct http_client_holds holds;
    uint32_t waiting; /* attempts, for their turn */
};

static void make_messages(struct http_client *client)
{
    const struct traffic *traffic = &client->settings.scenario->traffic;
    struct arena *arena = &client->arena;

    client->message_count = traffic->request_count + 1;
    client->messages = ARENA_ARRAY(arena, struct http_client_message, client->message_count);
    for (size_t i = 0; i < client->message_count; i++) {
        struct http_client_message *message = &client->messages[i];
        bool is_probe = i == traffic->request_count;
        const struct traffic_request *request = is_probe ? nullptr : &traffic->requests[i];
        http_client_message_init(message, arena, request,
                                 scenario_keeps_connection(client->settings.scenario, request));
        message->keyed = !is_probe && client->settings.scenario->client.idempotency_key &&
                         traffic->requests[i].method == METHOD_POST &&
                         scenario_header(&traffic->requests[i], "Idempotency-Key") == nullptr;
        message->list = http_client_attempt_lines(arena, message);
        if (message->body.length_max > client->ground.body_max) {
            client->ground.body_max = message->body.length_max;
        }
    }
}

static void make_events_message(struct http_client *client)
{
    /* Browsers ask for compression, and a server that grants it may hold events back. */
    static const struct http_header accept[] = {{"Accept", "text/event-stream"},
                                                {"Accept-Encoding", "gzip, deflate"}};
    static const struct traffic_request request = {
        .method = METHOD_GET, .headers = accept, .header_count = 2};
    http_client_message_init(&client->events, &client->arena, &request, false);
    client->events.list = http_client_attempt_lines(&client->arena, &client->events);
}

/* It has the headers of `like`, and ours where that does not name them. */
static struct http_client_message make_question(struct arena *arena,
                                                const struct traffic_request *like,
                                                enum http_method method, const char *body,
                                                bool fresh)
{
    static const struct http_header ours[] = {
        {HTTP_CLIENT_MARK, "yes"}, {"User-Agent", "bascule"}, {"Content-Type", "application/json"}};
    struct http_header *headers = ARENA_ARRAY(arena, struct http_header, like->header_count + 3);
    struct traffic_request question = {.method = method, .headers = headers, .body = body};
    struct http_client_message message;

    for (size_t i = 0; i < like->header_count; i++) {
        headers[question.header_count++] = like->headers[i];
    }
    for (size_t i = 0; i < (method == METHOD_POST ? 3U : 2U); i++) {
        if (scenario_header(like, ours[i].name) == nullptr) {
            headers[question.header_count++] = ours[i];
        }
    }
    http_client_message_init(&message, arena, &question, !fresh);
    message.list = http_client_attempt_lines(arena, &message);
    return message;
}

static void make_questions(struct http_client *client, struct http_client_message messages[2][2],
                           const struct traffic_request *like)
{
    for (int fresh = 0; fresh < 2; fresh++) {
        messages[0][fresh] = make_question(&client->arena, like, METHOD_GET, nullptr, fresh);
        messages[1][fresh] = make_question(&client->arena, like, METHOD_POST, nullptr, fresh);
    }
}

/* `verify` needs the token of the writes that it asks for, but its body is not like theirs. */
static struct traffic_request like_verified_write(struct http_client *client)
{
    const struct traffic *traffic = &client->settings.scenario->traffic;
    struct traffic_request like = {.header_count = 0};
    size_t first = 0;

    while (first < traffic->request_count &&
           !scenario_request_is_numbered_write(&traffic->requests[first])) {
        first++;
    }
    if (first == traffic->request_count) {
        return like;
    }
    const struct traffic_request *write = &traffic->requests[first];
    struct http_header *headers =
        ARENA_ARRAY(&client->arena, struct http_header, write->header_count + 1);
    for (size_t i = 0; i < write->header_count; i++) {
        if (!text_equal_caseless(write->headers[i].name, "Content-Type")) {
            headers[like.header_count++] = write->headers[i];
        }
    }
    like.headers = headers;
    return like;
}

static void make_all_questions(struct http_client *client)
{
    static const struct traffic_request nobody;
    const struct scenario *scenario = client->settings.scenario;
    const struct traffic_request write = like_verified_write(client);

    make_questions(client, client->questions[HEADERS_OF_NOBODY], &nobody);
    make_questions(client, client->questions[HEADERS_OF_REGISTER], &scenario->registers.common);
    make_questions(client, client->questions[HEADERS_OF_WRITES], &write);
    client->gets = ARENA_ARRAY(&client->arena, struct http_client_message,
                               scenario->traffic.request_count + 1);
    for (size_t i = 0; i < scenario->traffic.request_count; i++) {
        const struct traffic_request *entry = &scenario->traffic.requests[i];
        if (scenario_request_is_plain_get(entry)) {
            client->gets[i] = make_question(&client->arena, entry, METHOD_GET, entry->body, true);
        }
    }
}

struct http_client *http_client_new(const struct http_client_settings *settings,
                                    struct error *reterr)
{
    const struct scenario *scenario = settings->scenario;
    /* TLS costs milliseconds to set up. */
    if (curl_global_init(settings->tls != nullptr ? CURL_GLOBAL_SSL : CURL_GLOBAL_NOTHING) !=
        CURLE_OK) {
        (void)error_plain(reterr, "cannot start libcurl");
        return nullptr;
    }
    struct http_client *client = calloc(1, sizeof *client);
    CHECK_MEMORY(client != nullptr);
    client->settings = *settings;
    arena_init(&client->arena, 0);
    client->process_count = scenario->process_count;
    http_client_pools_init(&client->pools, &client->arena, settings->loop,
                           (scenario->client.instances + 1U) * (client->process_count + 1));
    client->handshakes = (struct http_client_handshakes){
        .pools = &client->pools,
        .queues = settings->tls == nullptr ? nullptr
                                           : ARENA_ARRAY(&client->arena, struct http_client_queue,
                                                         client->pools.pair_count),
        .deadline = NANOS_NEVER,
    };
    client->had_caller = ARENA_ARRAY(&client->arena, bool, client->pools.pair_count);
    id_map_init(&client->under_way, &client->arena);
    struct timespec today;
    CHECK(clock_gettime(CLOCK_REALTIME, &today) == 0);
    client->ground = (struct http_client_ground){
        .arena = &client->arena,
        .sockets = &client->pools.sockets,
        .run = settings->run,
        .began = (uint64_t)(today.tv_sec * NANOS_PER_S + today.tv_nsec),
        .tls = settings->tls,
        .sha256 = EVP_MD_fetch(nullptr, "SHA256", nullptr),
        .targets = &client->targets,
    };
    CHECK(client->ground.sha256 != nullptr);
    make_messages(client);
    make_events_message(client);
    make_all_questions(client);
    return http_client_targets_init(&client->targets, scenario, settings->places, &client->arena,
                                    reterr) < 0
               ? http_client_free(client)
               : client;
}

void http_client_tell_media_types(struct http_client *client, struct arena *arena)
{
    client->ground.media_types.arena = arena;
}

struct http_client *http_client_free(struct http_client *client)
{
    if (client == nullptr) {
        return nullptr;
    }
    for (struct http_client_attempt *attempt = client->newest; attempt != nullptr;
         attempt = attempt->older) {
        if (attempt->pool != nullptr) {
            http_client_pools_abandon(attempt);
        }
        http_client_attempt_free(attempt);
    }
    http_client_pools_done(&client->pools);
    EVP_MD_free(client->ground.sha256);
    arena_done(&client->arena);
    free(client);
    curl_global_cleanup();
    return nullptr;
}

static struct http_client_attempt *take_attempt(struct http_client *client)
{
    struct http_client_attempt *attempt = client->ground.idle.first;
    if (attempt != nullptr) {
        http_client_list_remove(attempt);
        return attempt;
    }
    attempt = http_client_attempt_new(&client->ground);
    attempt->older = client->newest;
    client->newest = attempt;
    return attempt;
}

static void give_back(struct http_client *client, struct http_client_attempt *attempt)
{
    if (attempt->sink == nullptr) {
        id_map_remove(&client->under_way, attempt->what.ref.id);
    }
    http_client_list_remove(attempt);
    http_client_list_insert(&client->ground.idle, nullptr, attempt);
    client->in_flight--;
}

static const struct http_client_message *message_of(const struct http_client *client,
                                                    const struct traffic_request *what)
{
    if (what == nullptr) {
        return &client->messages[client->message_count - 1];
    }
    ptrdiff_t index = what - client->settings.scenario->traffic.requests;
    CHECK(index >= 0 && (size_t)index < client->message_count - 1);
    return &client->messages[index];
}

/* client.direct has its place after those of all processes. */
static size_t place_of(const struct http_client *client, uint16_t node)
{
    CHECK(node == NODE_NONE || node < client->process_count);
    return node == NODE_NONE ? client->process_count : node;
}

static size_t pair_of(const struct http_client *client, uint16_t client_index, uint16_t node)
{
    CHECK(client_index < client->settings.scenario->client.instances);
    return client_index * (client->process_count + 1) + place_of(client, node);
}

/* Questions share no connection with clients. */
static size_t pair_of_questions(const struct http_client *client, uint16_t node)
{
    return client->settings.scenario->client.instances * (client->process_count + 1) +
           place_of(client, node);
}

/* Limits mostly come in order, so the search from the end is short. */
static void await_connection(struct http_client *client, struct http_client_attempt *attempt)
{
    if (attempt->what.connect_limit == NANOS_NEVER) {
        return;
    }
    struct http_client_attempt *after = client->connecting.last;
    while (after != nullptr && after->what.connect_limit > attempt->what.connect_limit) {
        after = after->previous;
    }
    http_client_list_insert(&client->connecting, after, attempt);
}

/* A standby may have stopped accepting, or have loaded a wrong certificate, and still answer its
   health checks over their old connection. Callers who come to it have to connect. */
static void close_what_probes_opened(struct http_client *client, const struct world_attempt *what)
{
    size_t pair = pair_of(client, what->client, what->node);

    if (what->what != nullptr && what->node != NODE_NONE && !client->had_caller[pair] &&
        client->settings.scenario->nodes[what->node].kind != NODE_STUB) {
        client->had_caller[pair] = true;
        http_client_pools_drop(&client->pools, pair);
    }
}

nanos http_client_start(struct http_client *client, const struct world_attempt *what)
{
    struct http_client_attempt *attempt = take_attempt(client);

    close_what_probes_opened(client, what);
    attempt->sink = nullptr;
    attempt->is_question = false;
    attempt->own_body = nullptr;
    attempt->last_id_line = nullptr;
    http_client_attempt_prepare(attempt, what, message_of(client, what->what),
                                http_client_targets_seen(&client->targets, what->node));
    id_map_add(&client->under_way, what->ref.id, attempt);
    client->in_flight++;
    if (http_client_handshakes_hold(&client->handshakes, pair_of(client, what->client, what->node),
                                    attempt)) {
        client->holds.was_crowded |= ++client->waiting > FEW_WAITING;
        return attempt->held_since;
    }
    await_connection(client, attempt);
    return http_client_pools_start(&client->pools, pair_of(client, what->client, what->node),
                                   attempt);
}

/* The wait was ours, so it does not count against the limit on the connection. */
static void end_hold(struct http_client *client, struct http_client_attempt *attempt)
{
    nanos waited = loop_clock() - attempt->held_since;
    client->waiting--;
    client->holds.count +=
        attempt->held_since >= client->counts_from && waited > HTTP_CLIENT_HELD_MS * NANOS_PER_MS;
    attempt->what.connect_limit = nanos_add(attempt->what.connect_limit, waited);
    attempt->held_since = 0;
}

static void start_held(struct http_client *client, nanos now)
{
    struct http_client_attempt *attempt;
    client->handshakes.deadline = NANOS_NEVER;
    for (size_t pair = 0; pair < client->pools.pair_count; pair++) {
        while ((attempt = http_client_handshakes_release(&client->handshakes, pair, now)) !=
               nullptr) {
            end_hold(client, attempt);
            await_connection(client, attempt);
            (void)http_client_pools_start(&client->pools, pair, attempt);
        }
    }
}

bool http_client_cancel(struct http_client *client, struct attempt_ref ref)
{
    struct http_client_attempt *attempt = id_map_find(&client->under_way, ref.id);
    CHECK(attempt != nullptr);
    bool sent = attempt->sent;

    if (attempt->held_since != 0) {
        end_hold(client, attempt);
    }
    if (attempt->pool != nullptr) {
        http_client_pools_abandon(attempt);
    }
    give_back(client, attempt);
    return sent;
}

struct http_client_attempt *http_client_open(struct http_client *client,
                                             const struct http_client_opening *opening,
                                             nanos *ret_started)
{
    const struct world_attempt what = {
        .connect_limit = opening->connect_limit,
        .probe_path = opening->path,
        .request = REQUEST_NONE,
        .client = opening->client,
        .node = opening->node,
    };
    const struct http_client_question *question = opening->question;
    struct http_client_attempt *attempt = take_attempt(client);

    attempt->sink = opening->sink;
    attempt->is_question = question != nullptr;
    attempt->last_id_line = opening->last_id_line;
    attempt->own_body = question != nullptr ? question->body : nullptr;
    if (question == nullptr) {
        http_client_attempt_prepare(attempt, &what, &client->events,
                                    http_client_targets_seen(&client->targets, what.node));
    } else {
        bool posts = question->method == METHOD_POST;
        const struct http_client_message *message =
            question->get != nullptr
                ? &client->gets[question->get - client->settings.scenario->traffic.requests]
                : &client->questions[question->headers][posts][question->fresh];
        attempt->path = nullptr; /* another one may stand where the last one stood */
        http_client_attempt_prepare(attempt, &what, message,
                                    http_client_targets_own(&client->targets, what.node));
    }
    client->in_flight++;
    await_connection(client, attempt);
    *ret_started =
        http_client_pools_start(&client->pools,
                                question == nullptr ? pair_of(client, what.client, what.node)
                                                    : pair_of_questions(client, what.node),
                                attempt);
    return attempt;
}

const char *http_client_refusal(const struct http_client_attempt *attempt)
{
    return attempt->refusal;
}

void http_client_close(struct http_client *client, struct http_client_attempt *attempt)
{
    CHECK(attempt->sink != nullptr);
    if (attempt->pool != nullptr) {
        http_client_pools_abandon(attempt);
    }
    give_back(client, attempt);
}

void http_client_drop(struct http_client *client, uint16_t client_index, uint16_t node)
{
    http_client_pools_drop(&client->pools, pair_of(client, client_index, node));
}

nanos http_client_deadline(const struct http_client *client)
{
    if (client->ground.told.first != nullptr || client->pools.sockets.resting != nullptr) {
        return 0;
    }
    nanos timer = nanos_min(client->pools.timer, client->handshakes.deadline);
    if (client->connecting.first == nullptr) {
        return timer;
    }
    return nanos_min(timer, client->connecting.first->what.connect_limit);
}

/* If the whole machine stood still, the connection may be there although its limit has passed. */
static void judge_connection(struct http_client *client, struct http_client_attempt *attempt)
{
    http_client_pools_look(attempt);
    if (attempt->list == &client->connecting) {
        http_client_pools_end(attempt, OUTCOME_CONNECT_TIMEOUT);
    }
}

static void report_first(struct http_client *client)
{
    const struct http_client_settings *settings = &client->settings;
    struct http_client_attempt *attempt = client->ground.told.first;

    if (attempt->headers_untold) {
        struct world_event headers = http_client_attempt_headers(attempt);
        attempt->headers_untold = false;
        if (attempt->pool != nullptr) {
            http_client_list_remove(attempt);
        }
        settings->report(settings->context, &headers);
        return;
    }
    struct world_event end = attempt->end;
    const struct http_client_sink *sink = attempt->sink;
    if (sink == nullptr && attempt->target->place->is_tls && !attempt->sent) {
        http_client_handshakes_failed(&client->handshakes,
                                      pair_of(client, attempt->what.client, attempt->what.node));
    }
    give_back(client, attempt);
    if (sink != nullptr) {
        sink->ended(sink->context, end.attempt.outcome, end.at);
        return;
    }
    settings->report(settings->context, &end);
}

void http_client_poll(struct http_client *client, nanos now)
{
    http_client_sockets_go_on(&client->pools.sockets);
    http_client_pools_run(&client->pools, now);
    while (client->connecting.first != nullptr &&
           client->connecting.first->what.connect_limit <= now) {
        judge_connection(client, client->connecting.first);
    }
    if (client->handshakes.deadline != NANOS_NEVER) {
        start_held(client, now);
    }
    while (client->ground.told.first != nullptr) {
        report_first(client);
    }
}

uint32_t http_client_in_flight(const struct http_client *client)
{
    return client->in_flight;
}

uint32_t http_client_starved(const struct http_client *client)
{
    return client->ground.starved;
}

void http_client_count_held(struct http_client *client, nanos from)
{
    client->counts_from = from;
}

struct http_client_holds http_client_held(const struct http_client *client)
{
    return client->holds;
}
