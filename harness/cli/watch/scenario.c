/* The arguments are written as a scenario, in JSON, and read by the reader of all scenarios. So
   they mean what the keys mean, mistakes get the same sentences, and the report holds a scenario
   that `replay` and `run` understand. */
#include "cli/watch/parts.h"

#include "base/check.h"
#include "base/text.h"
#include "base/utf8.h"
#include "report/document/report_read.h"
#include "report/json/value.h"
#include "scenario/read/units.h"
#include "world/tls/files.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

#define RATE_USUAL (10 * RATIO_ONE)

struct watch_draft {
    struct watch_command *watch;
    struct error *error; /* The first mistake stays in it. */
    int64_t rate_micro;  /* of all URLs together */
    bool hides_secrets;
};

static const char *given_or(const struct watch_draft *draft, const char *option, const char *usual)
{
    const char *value = options_value(draft->watch->options, option);

    return value != nullptr ? value : usual;
}

static json_t *time_value(nanos time)
{
    char text[NANOS_TEXT_MAX];

    return json_string(nanos_text(time, text));
}

static nanos time_given(const struct watch_draft *draft, const char *option, nanos usual)
{
    const char *text = given_or(draft, option, nullptr);

    if (text != nullptr && (!units_parse_duration(text, &usual) || usual <= 0)) {
        (void)error_plain(draft->error, "option '--%s' wants a duration like 5s or 10m, not '%s'",
                          option, text);
    }
    return usual;
}

/* Sets the key to the rest of the text behind its first `length` bytes and a colon. */
static void put_split(const struct watch_draft *draft, json_t *object, const char *text,
                      size_t length)
{
    const char *key = arena_copy(draft->watch->arena, text, length);
    const char *rest = text + length + (text[length] == ':');

    if (json_object_get(object, key) != nullptr) {
        (void)error_plain(draft->error, "'%s' is given twice", key);
    }
    value_put(object, key, json_string(rest + strspn(rest, " ")));
}

/* ---- Requests ---- */

/* Reports are passed around. */
static bool is_secret(const char *header)
{
    static const char *const signs[] = {"auth", "cookie", "token", "key", "secret", "password"};

    for (size_t i = 0; i < sizeof signs / sizeof signs[0]; i++) {
        if (strcasestr(header, signs[i]) != nullptr) {
            return true;
        }
    }
    return false;
}

static json_t *headers_value(const struct watch_draft *draft)
{
    struct arena *arena = draft->watch->arena;
    size_t count = 0;
    const char *const *lines = options_values(draft->watch->options, arena, "header", &count);
    json_t *headers = count == 0 ? nullptr : json_object();

    for (size_t i = 0; i < count; i++) {
        size_t length = strcspn(lines[i], ":");
        const char *name = arena_copy(arena, lines[i], length);
        if (lines[i][length] != ':') {
            (void)error_plain(draft->error, "option '--header' wants 'Name: value', not '%s'",
                              name);
        }
        put_split(draft, headers,
                  draft->hides_secrets && is_secret(name)
                      ? arena_printf(arena, "%s: " REPORT_HIDDEN_VALUE, name)
                      : lines[i],
                  length);
    }
    return headers;
}

/* "200" and "200,204" are statuses, and anything else is a text that the body holds. */
static json_t *right_value(const struct watch_draft *draft)
{
    size_t count = 0;
    const char *const *values =
        options_values(draft->watch->options, draft->watch->arena, "right", &count);
    json_t *statuses = nullptr;
    const char *has = nullptr;

    for (size_t i = 0; i < count; i++) {
        const char *value = values[i];
        if (strlen(value) == 3 && text_equal_caseless(value + 1, "xx")) {
            (void)error_plain(
                draft->error,
                "option '--right' names each status, as 200,204; any 2xx is right without it");
        } else if (strspn(value, "0123456789") == 3 &&
                   value[strspn(value, "0123456789, ")] == '\0') {
            statuses = statuses != nullptr ? statuses : json_array();
            for (char *end = nullptr; *value != '\0'; value = end + strspn(end, ", ")) {
                value_push(statuses, json_integer(strtol(value, &end, 10)));
            }
        } else if (has != nullptr) {
            (void)error_plain(draft->error,
                              "option '--right' takes several statuses, but one text");
        } else {
            has = values[i];
        }
    }
    return count == 0 ? nullptr : json_pack("{s:o*, s:s*}", "status", statuses, "has", has);
}

/* Returns the name of the node at that origin, which is added if it is new. */
static const char *node_at(struct arena *arena, json_t *nodes, const char *origin)
{
    size_t i = 0;

    while (
        i < json_array_size(nodes) &&
        !text_equal(json_string_value(json_object_get(json_array_get(nodes, i), "url")), origin)) {
        i++;
    }
    const char *name = arena_printf(arena, "server-%zu", i + 1);
    if (i == json_array_size(nodes)) {
        value_push(nodes, json_pack("{s:s, s:s, s:b}", "name", name, "url", origin, "external", 1));
    }
    return name;
}

/* Several are the fields of one form, as for curl. nullptr: there is none. */
static const char *data_of(const struct watch_draft *draft)
{
    size_t count = 0;
    const char *const *parts =
        options_values(draft->watch->options, draft->watch->arena, "data", &count);
    const char *body = count == 0 ? nullptr : parts[0];

    for (size_t i = 1; i < count; i++) {
        body = arena_printf(draft->watch->arena, "%s&%s", body, parts[i]);
    }
    return body;
}

static json_t *request_value(const struct watch_draft *draft, json_t *nodes, const char *url)
{
    struct arena *arena = draft->watch->arena;
    const char *host = strstr(url, "://");
    const char *body = data_of(draft);

    if (host == nullptr) {
        (void)error_plain(
            draft->error,
            "'%s' is no URL: begin it with http:// or https://, and put -- before a command", url);
        return json_null();
    }
    if (body != nullptr && body[0] == '@') {
        (void)error_plain(draft->error, "option '--data' reads no file: write --data \"$(cat %s)\"",
                          body + 1);
    }
    const char *path = host + strlen("://") + strcspn(host + strlen("://"), "/?#");
    return json_pack(
        "{s:s, s:s, s:s, s:o*, s:s*, s:o*}", "node",
        node_at(arena, nodes, arena_copy(arena, url, (size_t)(path - url))), "method",
        given_or(draft, "method", body != nullptr ? "POST" : "GET"), "path",
        arena_printf(arena, "%s%.*s", path[0] == '/' ? "" : "/", (int)strcspn(path, "#"), path),
        "headers", headers_value(draft), "body", body, "right", right_value(draft));
}

static void put_traffic(const struct watch_draft *draft, json_t *scenario)
{
    const struct watch_command *watch = draft->watch;
    json_t *nodes = json_array();
    json_t *requests = json_array();
    json_t *tls =
        json_pack("{s:s*, s:s*, s:s*, s:o*}", "ca", given_or(draft, "cacert", nullptr), "cert",
                  given_or(draft, "cert", nullptr), "key", given_or(draft, "key", nullptr),
                  "verify", options_has(watch->options, "insecure") ? json_false() : nullptr);

    for (size_t i = 0; i < watch->url_count; i++) {
        value_push(requests, request_value(draft, nodes, watch->options->operands[i]));
    }
    value_put(scenario, "nodes", nodes);
    value_put(scenario, "client",
              json_pack("{s:s, s:o*, s:o}", "profile", "none", "keepalive",
                        options_has(watch->options, "no-keepalive") ? json_false() : nullptr,
                        "request_deadline",
                        time_value(time_given(draft, "timeout", 10 * NANOS_PER_S))));
    value_put(scenario, "traffic",
              json_pack("{s:s, s:s*, s:o}", "rate",
                        arena_printf(watch->arena, "%.6f/s",
                                     (double)draft->rate_micro / (double)RATIO_ONE),
                        "slow", given_or(draft, "slow", nullptr), "requests", requests));
    if (json_object_size(tls) > 0) {
        value_put(scenario, "tls", json_incref(tls));
    }
    json_decref(tls);
}

/* ---- The operation, and what is expected ---- */

/* Several lines all have to succeed. Each may end with a comment, or call `exit`. */
static const char *until_line(const struct watch_command *watch)
{
    size_t count = 0;
    const char *const *lines = options_values(watch->options, watch->arena, "until", &count);
    const char *all = nullptr;

    for (size_t i = 0; i < count; i++) {
        all = i == 0 ? lines[i] : arena_printf(watch->arena, "( %s\n) && ( %s\n)", all, lines[i]);
    }
    return all;
}

static void put_times(const struct watch_draft *draft, json_t *scenario)
{
    const struct watch_command *watch = draft->watch;
    const struct options *options = watch->options;
    const char *until = until_line(watch);
    /* A run has only so many requests. */
    nanos longest = nanos_min(SCENARIO_DURATION_MAX / NANOS_PER_S,
                              SCENARIO_REQUESTS_MAX * RATIO_ONE / draft->rate_micro) *
                        NANOS_PER_S -
                    2 * SCENARIO_BASELINE;
    bool has_handshake = false; /* The first one may take longer than a caller is to wait. */

    for (size_t i = 0; i < watch->url_count; i++) {
        has_handshake =
            has_handshake || strncasecmp(options->operands[i], "https:", strlen("https:")) == 0;
    }
    value_put(scenario, "warmup", json_string(has_handshake ? "1s" : "0s"));
    if (options->operand_count == watch->url_count) {
        value_put(scenario, "duration", time_value(time_given(draft, "for", longest)));
        if (until != nullptr || options_has(options, "within")) {
            (void)error_plain(draft->error,
                              "'--until' and '--within' are about a command: put one behind --");
        }
        return;
    }
    value_put(scenario, "duration",
              time_value(SCENARIO_BASELINE + time_given(draft, "for", watch->settle)));
    value_put(
        scenario, "faults",
        json_pack("[{s:o, s:o, s:o*, s:o, s:o}]", "at", time_value(SCENARIO_BASELINE), "run",
                  value_texts(options->operands + watch->url_count,
                              options->operand_count - watch->url_count),
                  "until", until == nullptr ? nullptr : json_pack("[s, s, s]", "sh", "-c", until),
                  "settle", time_value(watch->settle), "within",
                  time_value(time_given(draft, "within", nanos_min(longest, NANOS_PER_HOUR)))));
}

static json_t *expect_value(const struct watch_draft *draft)
{
    size_t count = 0;
    const char *const *bounds =
        options_values(draft->watch->options, draft->watch->arena, "expect", &count);
    json_t *expect = count == 0 ? json_pack("{s:s, s:i}", "downtime", "== 0s", "failed_requests", 0)
                                : json_object();

    for (size_t i = 0; i < count; i++) {
        const char *bound = bounds[i] + strspn(bounds[i], " ");
        size_t length = strcspn(bound, " :<>=");
        if (length == 0 || bound[length] == '\0') {
            (void)error_plain(
                draft->error,
                "option '--expect' wants a bound in quotes, like 'downtime < 1s', not '%s'", bound);
        }
        put_split(draft, expect, bound, length);
    }
    return expect;
}

/* ---- The whole ---- */

static const char *text_of(const struct watch_draft *draft)
{
    json_t *scenario = json_pack("{s:s, s:i}", "name", given_or(draft, "name", "watch"), "seed", 1);
    const char *about = "Callers of";

    for (size_t i = 0; i < draft->watch->url_count; i++) {
        about =
            arena_printf(draft->watch->arena, "%s %s", about, draft->watch->options->operands[i]);
    }
    value_put(scenario, "description", json_string(about));
    put_traffic(draft, scenario);
    put_times(draft, scenario);
    value_put(scenario, "expect", expect_value(draft));
    char *text = json_dumps(scenario, JSON_INDENT(2));
    CHECK_MEMORY(text != nullptr);
    const char *kept = arena_printf(draft->watch->arena, "%s\n", text);
    free(text);
    json_decref(scenario);
    return kept;
}

static int check_encoding(const struct watch_command *watch, struct error *reterr)
{
    const struct options *options = watch->options;

    for (size_t i = 0; i < options->operand_count + options->use_count; i++) {
        const char *text = i < options->operand_count
                               ? options->operands[i]
                               : options->uses[i - options->operand_count].value;
        if (text != nullptr && !text_equal(text, utf8_repaired(watch->arena, text))) {
            return error_plain(reterr, "the argument '%s' is no UTF-8", text);
        }
    }
    return 0;
}

int watch_scenario_make(struct watch_command *watch, struct error *reterr)
{
    struct watch_draft draft = {.watch = watch, .error = reterr, .rate_micro = RATE_USUAL};
    const char *rate = given_or(&draft, "rate", nullptr);
    struct diagnostics diagnostics;

    if (check_encoding(watch, reterr) < 0) {
        return -1;
    }
    if (rate != nullptr && (!(units_parse_decimal(rate, &draft.rate_micro) ||
                              units_parse_rate(rate, &draft.rate_micro)) ||
                            draft.rate_micro < RATIO_ONE || draft.rate_micro > 50000 * RATIO_ONE)) {
        return error_plain(reterr, "option '--rate' wants 1/s to 50000/s, not '%s'", rate);
    }
    draft.rate_micro *= (int64_t)watch->url_count;
    CHECK(draft.rate_micro > 0);
    watch->settle = time_given(&draft, "settle", OPERATION_SETTLE_USUAL);
    const char *text = text_of(&draft);
    const struct scenario_source source = {
        .file = SCENARIO_FILE_OF_WATCH, .bytes = text, .length = strlen(text)};
    if (error_is_set(reterr)) {
        return -1;
    }
    diagnostics_init(&diagnostics, watch->arena);
    if (scenario_read(watch->arena, &source, &(struct scenario_overrides){}, &diagnostics,
                      &watch->scenario) == 0) {
        tls_files_check(&watch->scenario.tls, ".", &diagnostics);
    }
    if (diagnostics.count > 0) {
        return error_plain(reterr, "%s", diagnostics.items[0].text);
    }
    draft.hides_secrets = true;
    watch->scenario.text = text_of(&draft);
    watch->scenario.text_length = strlen(watch->scenario.text);
    return 0;
}
