/* How long requests are, and which of them are alike. */
#include "backends-stub/rules/cors.h"
#include "base/text.h"
#include "world/sim/parts.h"

#include <string.h>

/* A request line and libcurl's own headers, besides method and path. */
#define REQUEST_BYTES    49
#define ID_LINES_BYTES   48
#define BODY_LINES_BYTES 50 /* type and length, without the digits */
#define KEY_LINE_BYTES   27
#define HEADER_BYTES     4 /* ": " and the end of the line */
#define NUMBER_MARK      "$(request)"

/* splitmix64's finish over both. */
uint64_t sim_mix(uint64_t a, uint64_t b)
{
    uint64_t mixed = a * UINT64_C(0x9e3779b97f4a7c15) + b;
    mixed = (mixed ^ (mixed >> 30)) * UINT64_C(0xbf58476d1ce4e5b9);
    mixed = (mixed ^ (mixed >> 27)) * UINT64_C(0x94d049bb133111eb);
    return mixed ^ (mixed >> 31);
}

uint32_t sim_digits(uint64_t number)
{
    uint32_t digits = 1;
    while (number >= 10) {
        number /= 10;
        digits++;
    }
    return digits;
}

static uint64_t text_hash(const char *text)
{
    uint64_t hash = 0;
    for (; *text != '\0'; text++) {
        hash = sim_mix(hash, (unsigned char)*text);
    }
    return hash;
}

/* ---- what is asked ---- */

/* A body that a scenario writes as a mapping is sent as a JSON object. */
static bool is_object(const char *body)
{
    return body != nullptr && body[strspn(body, API_BLANKS)] == '{';
}

static uint32_t request_bytes(enum http_method method, const char *target,
                              const struct traffic_request *request)
{
    size_t bytes = REQUEST_BYTES + strlen(http_method_word(method)) + strlen(target);

    bytes += request != nullptr ? ID_LINES_BYTES : 0;
    if (request != nullptr && request->body != nullptr) {
        bytes += BODY_LINES_BYTES + sim_digits(strlen(request->body)) + strlen(request->body);
    }
    for (size_t i = 0; request != nullptr && i < request->header_count; i++) {
        bytes +=
            strlen(request->headers[i].name) + strlen(request->headers[i].value) + HEADER_BYTES;
    }
    return (uint32_t)bytes;
}

/* The stub looks at paths without the query. */
static const char *without_query(struct arena *arena, const char *path)
{
    size_t length = strcspn(path, "?");
    return path[length] == '\0' ? path : arena_copy(arena, path, length);
}

static const char *cors_lines(struct arena *arena, const struct traffic_request *request)
{
    const struct cors_headers cors = cors_headers_for(
        (struct cors_request){.method = request->method,
                              .origin = scenario_header(request, CORS_ORIGIN_HEADER),
                              .wanted = scenario_header(request, CORS_WANTED_HEADER)});
    const char *lines = "";

    for (size_t i = 0; i < cors.count; i++) {
        lines = arena_printf(arena, "%s%s: %s\r\n", lines, cors.items[i].name, cors.items[i].value);
    }
    return lines;
}

static void message_init(struct arena *arena, struct sim_message *message, const char *target,
                         const struct traffic_request *request)
{
    const char *path = without_query(arena, target);

    *message = (struct sim_message){
        .asks = {.path = path, .method = request != nullptr ? request->method : METHOD_GET},
        .logged = request != nullptr,
        .path_hash = text_hash(path),
        .cors_lines = request != nullptr ? cors_lines(arena, request) : "",
    };
    if (request != nullptr && request->body != nullptr) {
        message->body_hash = text_hash(request->body);
        message->numbered = strstr(request->body, NUMBER_MARK) != nullptr;
    }
    message->request_bytes = request_bytes(message->asks.method, target, request);
    if (request != nullptr) {
        message->asks.object = piece_of(is_object(request->body) ? request->body : nullptr);
        message->asks.user = scenario_header(request, "X-User-Id");
        message->asks.is_preflight = request->method == METHOD_OPTIONS &&
                                     scenario_header(request, PREFLIGHT_HEADER) != nullptr;
    }
}

/* The stub knows keys of POSTs only. A key that the scenario writes takes the place of the
   client's. */
static void set_key(struct sim *sim, size_t index)
{
    const struct traffic_request *requests = sim->scenario->traffic.requests;
    struct sim_message *message = &sim->messages[index];
    const char *own = scenario_header(&requests[index], "Idempotency-Key");
    uint32_t first = 0;

    message->own_key = own != nullptr;
    message->keyed = requests[index].method == METHOD_POST &&
                     (message->own_key || sim->scenario->client.idempotency_key);
    message->request_bytes += message->keyed && !message->own_key ? KEY_LINE_BYTES : 0;
    if (!message->own_key) {
        return;
    }
    for (const char *other = scenario_header(&requests[first], "Idempotency-Key");
         other == nullptr || !text_equal(other, own);
         other = scenario_header(&requests[first], "Idempotency-Key")) {
        first++;
    }
    message->key = first;
}

void sim_messages_init(struct sim *sim)
{
    const struct traffic *traffic = &sim->scenario->traffic;
    const struct client_settings *client = &sim->scenario->client;
    sim->messages = ARENA_ARRAY(sim->arena, struct sim_message, traffic->request_count + 1);
    for (size_t i = 0; i < traffic->request_count; i++) {
        const struct traffic_request *request = &traffic->requests[i];
        message_init(sim->arena, &sim->messages[i], request->path, request);
        sim->messages[i].own_connection = !scenario_keeps_connection(sim->scenario, request);
        set_key(sim, i);
    }
    struct sim_message *probe = &sim->messages[traffic->request_count];
    const char *path = client->health_check.path;
    message_init(sim->arena, probe, path != nullptr ? path : "/", nullptr);
    probe->own_connection = !scenario_keeps_connection(sim->scenario, nullptr);
}

const struct sim_message *sim_message_of(const struct sim *sim, const struct world_attempt *what)
{
    const struct traffic *traffic = &sim->scenario->traffic;
    if (what->what == nullptr) {
        return &sim->messages[traffic->request_count];
    }
    return &sim->messages[what->what - traffic->requests];
}
