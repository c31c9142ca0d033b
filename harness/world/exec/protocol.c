/* Writes the lines for client programs. */
#include "world/exec/protocol.h"

#include "base/check.h"
#include "base/request_id.h"

#include <jansson.h>
#include <stdlib.h>
#include <string.h>

#define PROTOCOL_VERSION 1

/* Node's readline ends a line at U+2028 and U+2029, which JSON allows unescaped. JSON_ENSURE_ASCII
   would change all other non-ASCII text too, and the options do not pass through Jansson. */
static const char *escape_separators(struct arena *arena, const char *json)
{
    char *escaped = arena_alloc(arena, 2 * strlen(json) + 1);
    char *next = escaped;

    while (*json != '\0') {
        if (strncmp(json, "\u2028", 3) == 0) {
            next = stpcpy(next, "\\u2028");
            json += 3;
        } else if (strncmp(json, "\u2029", 3) == 0) {
            next = stpcpy(next, "\\u2029");
            json += 3;
        } else {
            *next++ = *json++;
        }
    }
    return escaped;
}

/* A JSON string, quotes included, in the arena. */
static const char *quoted(struct arena *arena, const char *string)
{
    json_t *value = json_string(string);
    CHECK(value != nullptr); /* every text of a scenario is UTF-8 */
    size_t length = json_dumpb(value, nullptr, 0, JSON_ENCODE_ANY);
    char *text = arena_alloc(arena, length + 1);
    (void)json_dumpb(value, text, length, JSON_ENCODE_ANY);
    json_decref(value);
    return escape_separators(arena, text);
}

const char *exec_protocol_start(struct arena *arena, const struct scenario *scenario,
                                const char *const *urls, const char *options)
{
    json_t *nodes = json_array();
    for (size_t i = 0; i < scenario->node_count; i++) {
        json_t *node = json_pack("{s:s, s:s}", "name", scenario->nodes[i].name, "url", urls[i]);
        CHECK(json_array_append_new(nodes, node) == 0);
    }
    char *text = json_dumps(nodes, JSON_COMPACT);
    CHECK(text != nullptr);
    /* The options as they are: numbers as the scenario spells them. */
    const char *line =
        arena_printf(arena, "{\"op\":\"start\",\"protocol\":%d,\"nodes\":%s,\"options\":%s}\n",
                     PROTOCOL_VERSION, text, escape_separators(arena, options));
    free(text);
    json_decref(nodes);
    return line;
}

static const char *headers_of(struct arena *arena, const struct traffic_request *request)
{
    bool is_json = request->body != nullptr && (request->body[0] == '{' || request->body[0] == '[');
    const char *text = is_json && scenario_header(request, "Content-Type") == nullptr
                           ? ",\"Content-Type\":\"application/json\""
                           : "";
    for (size_t i = 0; i < request->header_count; i++) {
        const struct http_header *header = &request->headers[i];
        text = arena_printf(arena, "%s,%s:%s", text, quoted(arena, header->name),
                            quoted(arena, header->value));
    }
    return text;
}

struct http_client_body exec_protocol_request(struct arena *arena,
                                              const struct traffic_request *request, uint32_t run)
{
    const char *body = request->body == nullptr
                           ? ""
                           : arena_printf(arena, ",\"body\":%s", quoted(arena, request->body));
    bool wants_body = scenario_right_reads_body(&request->right) || request->field != nullptr;
    return http_client_body_cut(
        arena,
        arena_printf(arena,
                     "{\"op\":\"request\",\"id\":$(request),\"method\":\"%s\",\"path\":%s,"
                     "\"headers\":{\"" REQUEST_ID_HEADER "\":\"%u-$(request)\","
                     "\"" REQUEST_ID_TWIN "\":\"%u-$(request)\"%s}%s%s}\n",
                     http_method_word(request->method), quoted(arena, request->path), run, run,
                     headers_of(arena, request), body, wants_body ? ",\"want\":\"body\"" : ""));
}

const char *exec_protocol_stream(struct arena *arena, uint32_t stream,
                                 const struct traffic_stream *what)
{
    char interval[NANOS_TEXT_MAX];
    const char *path = arena_printf(arena, "%s%cinterval=%s", what->path,
                                    strchr(what->path, '?') != nullptr ? '&' : '?',
                                    nanos_text(what->interval, interval));
    return arena_printf(arena, "{\"op\":\"stream\",\"id\":%u,\"kind\":\"%s\",\"path\":%s}\n",
                        stream, what->kind == STREAM_SSE ? "sse" : "websocket",
                        quoted(arena, path));
}

void exec_protocol_cancel(struct text *text, uint32_t request)
{
    text_printf(text, "{\"op\":\"cancel\",\"id\":%u}\n", request);
}

void exec_protocol_order(struct text *text, enum client_order_kind order, const char *node)
{
    static const char *const words[] = {
        [CLIENT_ORDER_SWITCH] = "switch",
        [CLIENT_ORDER_RESET] = "reset",
        [CLIENT_ORDER_STATUS] = "status",
    };
    text_printf(text, "{\"op\":\"%s\"", words[order]);
    if (order == CLIENT_ORDER_SWITCH) {
        text_printf(text, ",\"name\":\"%s\"", node); /* names are plain letters */
    }
    text_add(text, "}\n");
}

void exec_protocol_close(struct text *text, uint32_t stream)
{
    text_printf(text, "{\"op\":\"close\",\"id\":%u}\n", stream);
}

void exec_protocol_stop(struct text *text)
{
    text_add(text, "{\"op\":\"stop\"}\n");
}
