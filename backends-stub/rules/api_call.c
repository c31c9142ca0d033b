/* From a request to its route, and from the route to its body. */
#include "backends-stub/rules/api_parts.h"

#include "base/text.h"

#include <stdio.h>
#include <string.h>

#define SEGMENT_MAX 63
#define UUID_LENGTH 36

/* ---- which route ---- */

/* Built-in routes repeat the free part of a path in answers, so it must be safe to show. */
static bool is_plain(const char *pattern, struct piece segment)
{
    if (text_has_prefix(pattern, "{uuid}")) {
        return segment.length == UUID_LENGTH &&
               strspn(segment.bytes, "0123456789abcdef-") == UUID_LENGTH;
    }
    return segment.length <= SEGMENT_MAX && segment.length == strspn(segment.bytes, API_ID_LETTERS);
}

static bool fits(const char *pattern, const char *path, struct piece *ret_id)
{
    const char *free_part = nullptr;

    if (!stub_route_fits(pattern, path)) {
        return false;
    }
    free_part = strchr(pattern, '{');
    if (free_part == nullptr) {
        return true;
    }
    struct piece id = {.bytes = path + (free_part - pattern)};
    id.length = strcspn(id.bytes, "/");
    *ret_id = id;
    return is_plain(free_part, id);
}

/* The first pattern that fits has the path, whatever the method. */
static const struct api_route *find_route(struct api_call *call, enum http_method method)
{
    const struct api_route *first = api_routes;

    while (first->path != nullptr && !fits(first->path, call->request.path, &call->id)) {
        first++;
    }
    for (const struct api_route *at = first;
         at->path != nullptr && text_equal(at->path, first->path); at++) {
        if (at->method == method) {
            return at;
        }
        call->methods |= 1U << at->method;
    }
    return nullptr;
}

const struct api_route *api_call_find_route(enum http_method method, const char *path)
{
    struct api_call call = {.request = {.path = path}};

    return find_route(&call, method);
}

static const struct stub_route *find_own(struct api_call *call, enum http_method method)
{
    for (size_t i = 0; i < call->api->own.count; i++) {
        const struct stub_route *route = &call->api->own.items[i];

        if (stub_route_fits(route->path, call->request.path)) {
            if (route->method == method) {
                return route;
            }
            call->methods |= 1U << route->method;
        }
    }
    return nullptr;
}

/* ---- what it answers ---- */

static void begin_call(struct api *api, struct api_request request, struct api_call *call)
{
    memset(call, 0, offsetof(struct api_call, facts.items));
    call->api = api;
    call->request = request;
    fact_text(&call->facts, "node", api->name);
    fact_number(&call->facts, "now", (uint64_t)api->wall_ms);
    fact_number(&call->facts, "latency", (uint64_t)(api->latency / NANOS_PER_MS));
}

void api_call_refuse(struct api_call *call, unsigned status, const char *why)
{
    call->status = status;
    call->route = nullptr;
    call->type = ANSWER_TYPE_JSON;
    call->shape = "{'error':'<why>','status':<status>}";
    fact_text(&call->facts, "why", why);
    fact_number(&call->facts, "status", status);
}

static void act(struct api_call *call, const struct api_route *route)
{
    call->type = ANSWER_TYPE_JSON;
    call->shape = route->shape;
    if (route->act != nullptr) {
        route->act(call);
    }
}

/* The preflight of an unknown path succeeds, or a page would take the 404 for a dead node. */
static void turn_away(struct api_call *call)
{
    const struct api_request *request = &call->request;

    if (request->method == METHOD_OPTIONS &&
        (call->methods != 0 || request->is_preflight || text_equal(request->path, "*"))) {
        call->status = 204;
    } else if (call->methods == 0 || request->misses) {
        api_call_refuse(call, 404, "no such path");
    } else {
        api_call_refuse(call, 405, "not with this method");
    }
}

void api_call_run(struct api *api, struct api_request request, struct api_call *ret)
{
    enum http_method method = request.method == METHOD_HEAD ? METHOD_GET : request.method;

    begin_call(api, request, ret);
    api->requests++;
    api_this_second(api)->requests++;

    const struct stub_route *own = find_own(ret, method);
    const struct api_route *route = own == nullptr ? find_route(ret, method) : nullptr;
    if (request.misses || (own == nullptr && route == nullptr)) {
        turn_away(ret);
    } else if (request.body_too_large) {
        api_call_refuse(ret, 413, "the body is over 1 MiB");
    } else if (own != nullptr) {
        ret->status = own->status;
        ret->literal = own->body.text;
        ret->type = own->type != nullptr ? own->type : stub_body_type(own->body);
    } else if (route->form == API_TAKES_OBJECT && request.object.bytes == nullptr) {
        api_call_refuse(ret, 400, "the body must be a JSON object");
    } else {
        ret->route = route;
        ret->status = route->status;
        fact_piece(&ret->facts, "id", ret->id);
        if (!api_route_is_stream(route)) {
            act(ret, route);
        }
    }
}

const char *api_leader(const struct api *api, char buffer[static API_LEADER_MAX])
{
    if (api->peer_port == 0) {
        (void)snprintf(buffer, API_LEADER_MAX, "unknown");
    } else {
        (void)snprintf(buffer, API_LEADER_MAX, "http%s://127.0.0.1:%u",
                       api->peer_has_tls ? "s" : "", (unsigned)api->peer_port);
    }
    return buffer;
}

void api_call_fail(struct api *api, struct api_request request, const struct decision *decision,
                   struct api_call *ret)
{
    begin_call(api, request, ret);
    ret->status = decision->status;
    if (!answer_has_body(METHOD_GET, decision->status)) {
        return;
    }
    if (decision->body.text != nullptr) {
        ret->literal = decision->body.text;
        ret->type = stub_body_type(decision->body);
    } else if (decision->answer == DECISION_WRONG_ROLE) {
        const struct api_route *route = find_route(ret, request.method);

        api->redirected +=
            route != nullptr && (route->act == api_reserve || route->act == api_reserve_any);
        ret->type = ANSWER_TYPE_JSON;
        ret->shape =
            "{'error':'not leader','leader':'<leader>','message':'This node is not the leader'}";
        fact_text(&ret->facts, "leader", api_leader(api, ret->made));
    } else {
        api_call_refuse(ret, decision->status, "told to answer so");
    }
}

void api_call_event(struct api *api, const struct api_route *route, uint64_t event,
                    struct api_call *ret)
{
    begin_call(api, (struct api_request){.method = METHOD_GET, .path = route->path}, ret);
    fact_number(&ret->facts, "event", event);
    act(ret, route);
}

static void write_items(struct api_call *call, const char *shape, struct shape_output *output)
{
    const size_t common = call->facts.count;
    const char *comma = "";
    enum api_item item = API_ITEM;

    for (size_t i = 0; item != API_ITEMS_END; i++) {
        item = call->route->each(call, i);
        if (item == API_ITEM) {
            shape_put(output, piece_of(comma));
            (void)shape_fill(output, shape, &call->facts);
            comma = ",";
        }
        call->facts.count = common;
    }
}

size_t api_call_body(struct api_call *call, char *buffer, size_t capacity)
{
    struct shape_output output = {.capacity = capacity};

    output.bytes = buffer;
    if (call->shape == nullptr) {
        shape_put(&output, piece_of(call->literal));
        return output.length;
    }
    const char *rest = shape_fill(&output, call->shape, &call->facts);
    if (*rest == '(') {
        write_items(call, rest + 1, &output);
        (void)shape_fill(&output, strchr(rest, ')') + 1, &call->facts);
    }
    return output.length;
}

bool api_keep(struct api_call *call, struct piece text, char *place, size_t capacity)
{
    if (text.length >= capacity) {
        api_call_refuse(call, 400,
                        "a text is too long: names may have 100 bytes, ids and labels 40");
        return false;
    }
    if (text.bytes != nullptr) {
        memcpy(place, text.bytes, text.length);
        place[text.length] = '\0';
    }
    return true;
}
