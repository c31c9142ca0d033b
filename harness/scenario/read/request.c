/* One kind of request in the traffic: method, path, headers, body. */
#include "base/request_id.h"
#include "scenario/own_writers.h"
#include "scenario/read/body_json.h"
#include "scenario/read/reader.h"
#include "scenario/read/substitutions.h"
#include "scenario/section_keys.h"

#include <string.h>
#include <strings.h>

#define WEIGHT_MAX       1000000
#define PATH_BYTES_MAX   2000
#define HEADER_BYTES_MAX 4000

static bool is_path(const char *text)
{
    size_t length = strnlen(text, PATH_BYTES_MAX + 1);
    if (text[0] != '/' || length > PATH_BYTES_MAX) {
        return false;
    }
    for (size_t i = 0; i < length; i++) {
        if (text[i] <= ' ' || text[i] > '~' || text[i] == '#') {
            return false;
        }
    }
    return true;
}

SETTING_READER(read_path)
{
    if (!yaml_value_is_text(value) || !is_path(value->text)) {
        reader_mismatch(reader, value, setting->key,
                        "a path that begins with '/', in ASCII, without blanks and '#'");
    } else if (substitutions_check(reader, value, setting->key, setting->substitutes)) {
        *(const char **)target = value->text;
    }
}

static bool is_token(const char *text)
{
    static const char alphabet[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"
                                   "0123456789!#$%&'*+-.^_`|~";
    size_t length = strnlen(text, HEADER_BYTES_MAX);
    return length > 0 && length < HEADER_BYTES_MAX && strspn(text, alphabet) == length;
}

static bool is_field_value(const char *text)
{
    size_t length = strnlen(text, HEADER_BYTES_MAX);
    for (size_t i = 0; i < length; i++) {
        unsigned char c = (unsigned char)text[i];
        if ((c < ' ' && c != '\t') || c == 0x7F) {
            return false;
        }
    }
    return length < HEADER_BYTES_MAX;
}

static bool is_ours(const char *name)
{
    static const char *const ours[] = {"Connection", "Content-Length", "Transfer-Encoding",
                                       REQUEST_ID_HEADER, REQUEST_ID_TWIN};
    for (size_t i = 0; i < sizeof(ours) / sizeof(ours[0]); i++) {
        if (strcasecmp(name, ours[i]) == 0) {
            return true;
        }
    }
    return false;
}

static bool check_header_name(struct reader *reader, const struct traffic_request *request,
                              const struct yaml_value *key)
{
    const char *name = yaml_text_quote(reader->arena, key->text);
    if (!is_token(key->text)) {
        reader_complain(reader, key, "%s is no header name", name);
        return false;
    }
    if (is_ours(key->text)) {
        reader_complain(reader, key, "the header %s is set by bascule itself", name);
        return false;
    }
    if (scenario_header(request, key->text) != nullptr) {
        reader_complain(reader, key, "the header %s is given twice", name);
        return false;
    }
    return true;
}

static bool check_header_value(struct reader *reader, const struct yaml_pair *pair)
{
    const char *text = nullptr;
    if (!reader_take_text(reader, pair->value, pair->key->text, &text)) {
        return false;
    }
    if (!is_field_value(text)) {
        reader_complain(reader, pair->value,
                        "a header's value must be one line of at most %d bytes",
                        HEADER_BYTES_MAX - 1);
        return false;
    }
    return substitutions_check(reader, pair->value, "headers", SUBSTITUTE_NOTHING);
}

SETTING_READER(read_headers)
{
    struct traffic_request *request = target;
    if (value->kind != VALUE_MAP || value->count > LIST_ITEMS_MAX) {
        reader_mismatch(reader, value, setting->key,
                        "a mapping like {Accept: text/html}, of at most 1000 names");
        return;
    }
    struct http_header *headers = ARENA_ARRAY(reader->arena, struct http_header, value->count);
    request->headers = headers;
    for (size_t i = 0; i < value->count; i++) {
        const struct yaml_pair *pair = &value->pairs[i];
        bool named = check_header_name(reader, request, pair->key);
        if (named && check_header_value(reader, pair)) {
            headers[request->header_count++] =
                (struct http_header){.name = pair->key->text, .value = pair->value->text};
        }
    }
}

static SETTING_READER(read_body)
{
    *(const char **)target = body_json(reader, value, setting->key, SUBSTITUTE_REQUEST);
}

static void add_content_type(struct reader *reader, struct traffic_request *request)
{
    if (scenario_header(request, "Content-Type") != nullptr) {
        return;
    }
    struct http_header *headers =
        ARENA_ARRAY(reader->arena, struct http_header, request->header_count + 1);
    for (size_t i = 0; i < request->header_count; i++) {
        headers[i] = request->headers[i];
    }
    headers[request->header_count++] =
        (struct http_header){.name = "Content-Type", .value = "application/json"};
    request->headers = headers;
}

#define KEY(...) SETTING(struct traffic_request, __VA_ARGS__)

/* A row is a line. */
/* clang-format off */
const struct setting request_keys[] = {
    KEY("method", WORD, method, .words = http_method_words, .about = "its method"),
    KEY("path", PATH, path, .required = true, .about = "at most 2,000 bytes of ASCII without blanks and `#`; it may have a query"),
    KEY("node", TEXT, node, .form = "name", .definition = "node_name", .about = "with `profile: none` the node that is asked; all entries name one then, take turns, and have a `downtime` each"),
    KEY("weight", COUNT, weight, .min = 1, .max = WEIGHT_MAX, .about = "its share of the mix"),
    SETTING_LIKE_NONE("headers", .read = read_headers, .write = write_headers, .form = "mapping of names to text", .about = "not `Connection`, `Content-Length`, `Transfer-Encoding`, `X-Request-Id`, `Bascule-Request-Id`, which bascule sets"),
    KEY("body", TEXT, body, .read = read_body, .form = "text, or any value", .definition = "body", .about = "a mapping or list is sent as JSON; `$(request)` is the request's number"),
    KEY("idempotent", BOOL, idempotent, .about = "the client may send it again after it may have been executed; of POST and PATCH `false` unless given"),
    SETTING_OF_PARTS("right", right_keys, .offset = offsetof(struct traffic_request, right), .read = read_right, .form = "status, text or mapping", .definition = "right", .about = "[what a right answer is](#right-answers); any 2xx unless given"),
    {},
};
/* clang-format on */

void read_request(struct reader *reader, const struct yaml_value *value,
                  struct traffic_request *request)
{
    static const struct section section = {.where = "a request", .keys = request_keys};
    const struct yaml_value *body = yaml_value_get(value, "body");
    const struct yaml_value *right = yaml_value_get(value, "right");
    if (!read_settings(reader, &section, value, request)) {
        return;
    }
    if (yaml_value_get(value, "idempotent") == nullptr) {
        request->idempotent = http_method_is_idempotent(request->method);
    }
    if (body != nullptr && request->method == METHOD_HEAD) {
        reader_complain(reader, body, "a HEAD request has no body");
    }
    if (right != nullptr) {
        check_right(reader, right, request);
    }
    if (body != nullptr && !yaml_value_is_text(body)) {
        add_content_type(reader, request);
    }
}
