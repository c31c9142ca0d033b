/* Answers that a scenario writes for its stubs: `stub.routes`, and the `body` of `respond`. */
#include "scenario/read/routes.h"

#include "base/text.h"
#include "scenario/read/body_json.h"
#include "scenario/read/substitutions.h"
#include "scenario/section_keys.h"

#include <jansson.h>
#include <string.h>

#define TYPE_BYTES_MAX 100
#define TYPE_LETTERS   "abcdefghijklmnopqrstuvwxyz0123456789.+-"
#define SAMPLE         "{get: /items, body: {count: 0}}"

/* A text that is JSON counts as JSON, so that an answer can be pasted from a real server. */
SETTING_READER(read_stub_body)
{
    const char *text = body_json(reader, value, setting->key, SUBSTITUTE_NOTHING);
    if (text == nullptr) {
        return;
    }
    if (setting->max != 0 && strlen(text) > (size_t)setting->max) {
        reader_complain(
            reader, value,
            "the 'body' of a fault may have %zu bytes, not %zu: keep what the client looks for",
            (size_t)setting->max, strlen(text));
        return;
    }
    json_t *json =
        json_loads(text, JSON_DECODE_ANY | JSON_DECODE_INT_AS_REAL | JSON_ALLOW_NUL, nullptr);
    *(struct stub_body *)target = (struct stub_body){.text = text, .is_json = json != nullptr};
    json_decref(json);
}

void check_stub_body(struct reader *reader, const struct yaml_value *value, unsigned status)
{
    const struct yaml_value *body = yaml_value_get(value, "body");
    if (body != nullptr && (status == 204 || status == 304)) {
        reader_complain(reader, body, "an answer of status %u has no body: leave 'body' out",
                        status);
    }
}

/* Returns why no request would be answered as the path means it, or nullptr. */
static const char *flaw_of(const char *path)
{
    if (strchr(path, '?') != nullptr) {
        return "a route answers whatever the query is: end its path before the '?'";
    }
    for (const char *slash = path; slash != nullptr; slash = strchr(slash + 1, '/')) {
        const char *part = slash + 1;
        size_t length = strcspn(part, "/");
        bool is_free = length > 2 && part[0] == '{' && part[length - 1] == '}' &&
                       strcspn(part + 1, "{}") == length - 2;
        if (!is_free && (part[0] == ':' || strcspn(part, "{}*<%") < length)) {
            return "a part of a route's path is plain text without '%', or a name in braces that "
                   "stands for any: \"/items/{id}\"";
        }
    }
    return nullptr;
}

static SETTING_READER(read_route_path)
{
    struct stub_route *route = target;
    if (route->path != nullptr) {
        reader_complain(reader, value, "a route has one method: write another route for '%s'",
                        setting->key);
        return;
    }
    read_path(reader, setting, value, &route->path);
    if (route->path != nullptr && flaw_of(route->path) != nullptr) {
        reader_complain(reader, value, "%s", flaw_of(route->path));
    }
    while (!text_equal_caseless(setting->key, http_method_word(route->method)) &&
           route->path != nullptr) {
        route->method++;
    }
}

static SETTING_READER(read_type)
{
    const char *text = yaml_value_is_text(value) ? value->text : "";
    size_t kind = strspn(text, TYPE_LETTERS);
    size_t rest = text[kind] == '/' ? strspn(text + kind + 1, TYPE_LETTERS) : 0;
    if (kind == 0 || rest == 0 || text[kind + 1 + rest] != '\0' || strlen(text) > TYPE_BYTES_MAX) {
        reader_mismatch(reader, value, setting->key,
                        "a media type like text/html, in small letters and without parameters");
        return;
    }
    *(const char **)target = text;
}

/* A row is a line. */
/* clang-format off */
#define KEY(...)           SETTING(struct stub_route, __VA_ARGS__)
#define METHOD(word, text) SETTING_LIKE_NONE(word, .read = read_route_path, .form = "path", .definition = "path", .about = (text))

const struct setting route_keys[] = {
    METHOD("get", "the path that is answered for GET and HEAD; `{name}` stands for any one part of it"),
    METHOD("post", "the same for POST"),
    METHOD("put", "the same for PUT"),
    METHOD("patch", "the same for PATCH"),
    METHOD("delete", "the same for DELETE"),
    KEY("status", COUNT, status, .min = 200, .max = 599, .about = "of the answer"),
    KEY("body", TEXT, body, .read = read_stub_body, .form = "text, or any value", .definition = "body", .about = "a mapping or list is sent as JSON, a text as it stands"),
    KEY("type", TEXT, type, .read = read_type, .about = "the media type of the body; `application/json` or `text/plain` unless given"),
    {},
};
/* clang-format on */

/* Returns whether the route is sound. */
static bool read_route(struct reader *reader, const struct yaml_value *value,
                       struct stub_route *route)
{
    static const struct section section = {.where = "a route", .keys = route_keys};
    size_t before = reader->mistakes;
    *route = (struct stub_route){.status = STUB_ROUTE_STATUS};
    if (!read_settings(reader, &section, value, route) || reader->mistakes != before) {
        return false;
    }
    if (route->path == nullptr) {
        reader_complain(reader, value, "a route needs a method with its path, like " SAMPLE);
        return false;
    }
    if (route->type != nullptr && route->body.text == nullptr) {
        reader_complain(reader, yaml_value_get(value, "type"),
                        "'type' is that of a body: add 'body', or leave 'type' out");
    }
    check_stub_body(reader, value, route->status);
    return true;
}

SETTING_READER(read_routes)
{
    if (!reader_take_list(reader, &value, setting->key, "a list of routes like [" SAMPLE "]",
                          LIST_ITEMS_MAX)) {
        return;
    }
    struct stub_route *routes = ARENA_ARRAY(reader->arena, struct stub_route, value->count);
    size_t count = 0;
    for (size_t i = 0; i < value->count; i++) {
        if (!read_route(reader, value->items[i], &routes[count])) {
            continue;
        }
        for (size_t k = 0; k < count; k++) {
            if (routes[k].method == routes[count].method &&
                stub_route_fits(routes[k].path, routes[count].path)) {
                reader_complain(reader, value->items[i],
                                "this route never answers, since %s comes first: put it before "
                                "that one, or leave it out",
                                yaml_text_quote(reader->arena, routes[k].path));
                break;
            }
        }
        count++;
    }
    *(struct stub_routes *)target = (struct stub_routes){.items = routes, .count = count};
}
