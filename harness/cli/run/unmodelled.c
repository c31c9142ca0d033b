/* What does the simulation not model? Such a scenario is refused, since it could pass in virtual
   time and never for real. docs/simulation.md, "Limits". */
#include "cli/run/simulation.h"

#include "backends-stub/api_stream.h"
#include "backends-stub/rules/api_call.h"
#include "base/text.h"

#include <jansson.h>
#include <string.h>

/* A stub has 16 KiB for the head of a request, and needs a part of them for itself. */
#define HEAD_BYTES_MAX 15000

static bool waits_to_continue(const struct traffic *traffic)
{
    for (size_t i = 0; i < traffic->request_count; i++) {
        const char *expect = scenario_header(&traffic->requests[i], "Expect");
        if (expect != nullptr && expect[0] != '\0' && traffic->requests[i].body != nullptr) {
            return true;
        }
    }
    return false;
}

static bool has_own_route(const struct stub_routes *own, enum http_method method, const char *path)
{
    for (size_t i = 0; i < own->count; i++) {
        if (own->items[i].method == method && stub_route_fits(own->items[i].path, path)) {
            return true;
        }
    }
    return false;
}

/* Returns the built-in route by which some stub answers that, or nullptr. */
static const struct api_route *route_of(struct arena *scratch, const struct scenario *scenario,
                                        enum http_method method, const char *target)
{
    const char *path = arena_copy(scratch, target, strcspn(target, "?"));

    for (size_t node = 0; node < scenario->node_count; node++) {
        if (!has_own_route(&scenario->nodes[node].stub.routes, method, path)) {
            return api_call_find_route(method, path);
        }
    }
    return nullptr;
}

/* The model takes each body for an object that begins like one. Marks stand for numbers. */
static bool only_begins_as_object(struct arena *scratch, const char *body)
{
    if (body == nullptr || body[strspn(body, API_BLANKS)] != '{') {
        return false;
    }
    char *filled = arena_alloc(scratch, strlen(body) + 1);
    size_t length = 0;
    for (const char *at = body; *at != '\0'; at++) {
        size_t mark =
            text_has_prefix(at, "$(") ? 2 + strspn(at + 2, "abcdefghijklmnopqrstuvwxyz") : 0;
        bool is_mark = mark > 0 && at[mark] == ')';
        filled[length++] = (char)(is_mark ? '1' : *at);
        at += is_mark ? mark : 0;
    }
    json_t *json = json_loadb(filled, length, 0, nullptr);
    bool is_broken = json == nullptr;

    json_decref(json);
    return is_broken;
}

static size_t head_bytes(const struct traffic_request *request)
{
    size_t bytes = strlen(request->path);

    for (size_t i = 0; i < request->header_count; i++) {
        bytes += strlen(request->headers[i].name) + strlen(request->headers[i].value);
    }
    return bytes;
}

static const char *why_not_request(struct arena *scratch, const struct scenario *scenario,
                                   const struct traffic_request *request)
{
    const struct api_route *route = route_of(scratch, scenario, request->method, request->path);

    if (api_route_is_stream(route)) {
        return "a request asks for a stream, which never ends; move its path to 'traffic.streams'";
    }
    if (route != nullptr && route->form == API_TAKES_OBJECT &&
        only_begins_as_object(scratch, request->body)) {
        return "the body of a request is broken JSON, which stubs refuse; look at its quotes and "
               "commas";
    }
    if (request->body != nullptr && strlen(request->body) > API_BODY_MAX) {
        return "the body of a request is over 1 MiB, which stubs refuse";
    }
    return head_bytes(request) > HEAD_BYTES_MAX
               ? "path and headers of a request are over 15,000 bytes, which stubs may refuse"
               : nullptr;
}

static const char *why_not_stream(const struct traffic_stream *stream)
{
    const char *interval = text_query_value(stream->path, "interval");
    nanos pace = 0;

    if (interval != nullptr && (!nanos_parse(interval, strcspn(interval, "&"), &pace) ||
                                pace < API_INTERVAL_MIN || pace > API_INTERVAL_MAX)) {
        return "the path of a stream has an 'interval' that stubs refuse; write 1ms to 1h";
    }
    return text_query_value(stream->path, "lastEventId") != nullptr
               ? "the path of a stream has a 'lastEventId', which is not modelled"
               : nullptr;
}

static const char *why_not_traffic(const struct scenario *scenario)
{
    const struct traffic *traffic = &scenario->traffic;
    const char *probe = scenario->client.health_check.path;
    const char *why = nullptr;
    struct arena scratch;

    arena_init(&scratch, 0);
    for (size_t i = 0; why == nullptr && i < traffic->request_count; i++) {
        why = why_not_request(&scratch, scenario, &traffic->requests[i]);
    }
    for (size_t i = 0; why == nullptr && i < traffic->stream_count; i++) {
        why = why_not_stream(&traffic->streams[i]);
    }
    if (why == nullptr && probe != nullptr &&
        api_route_is_stream(route_of(&scratch, scenario, METHOD_GET, probe))) {
        why = "'health_check.path' is that of a stream, which never ends; name another one";
    }
    arena_done(&scratch);
    return why;
}

const char *simulation_cannot(const struct scenario *scenario)
{
    if (scenario->client.page.given) {
        return "its client is a page in a browser, which lives in real time";
    }
    if (scenario->client.profile == PROFILE_EXEC) {
        return "its client is a program ('exec'), which lives in real time";
    }
    if (scenario->client.profile == PROFILE_DIRECT) {
        return "its client is 'direct': what stands between it and the nodes is not modelled";
    }
    if (scenario_has_node(scenario, NODE_CONTAINER)) {
        return "containers live in real time";
    }
    if (scenario_has_node(scenario, NODE_COMMAND)) {
        return "it starts programs ('command'), which live in real time";
    }
    if (scenario_has_fault(scenario, FAULT_RUN)) {
        return "an operation ('run') happens in real time";
    }
    if (scenario_has_node(scenario, NODE_EXTERNAL)) {
        return "a node is external: it runs in real time";
    }
    if (scenario_has_tls_stub(scenario)) {
        return "a stub speaks TLS, whose handshakes are not modelled";
    }
    if (waits_to_continue(&scenario->traffic) && scenario_has_fault(scenario, FAULT_DELAY)) {
        return "with the header 'Expect' a request meets each 'delay' twice, which is not modelled";
    }
    if (scenario->leader.enabled || scenario->verify.enabled) {
        return "modelled nodes answer no questions ('leader', 'verify')";
    }
    return why_not_traffic(scenario);
}
