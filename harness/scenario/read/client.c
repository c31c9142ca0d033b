/* The client under test: its profile, and the knobs that this profile has. */
#include "scenario/defaults.h"
#include "scenario/own_writers.h"
#include "scenario/read/body_json.h"
#include "scenario/read/reader.h"
#include "scenario/read/substitutions.h"
#include "scenario/read/typed.h"
#include "scenario/read/units.h"
#include "scenario/section_keys.h"

#define CONSECUTIVE_MAX 1000

static SETTING_READER(read_failback)
{
    struct client_settings *settings = target;
    nanos after = 0;
    if (value->kind != VALUE_SCALAR) {
        reader_mismatch(reader, value, setting->key, "immediate, sticky or a duration");
    } else if (typed_is_word(value->text, "immediate")) {
        settings->failback = FAILBACK_IMMEDIATE;
    } else if (typed_is_among(value->text, "sticky never no false")) {
        settings->failback = FAILBACK_STICKY;
    } else if (units_parse_duration(value->text, &after)) {
        read_duration(reader, setting, value, &settings->failback_after);
        settings->failback = FAILBACK_AFTER;
    } else {
        reader_mismatch(reader, value, setting->key, "immediate, sticky or a duration like 10s");
    }
}

static SETTING_READER(read_options)
{
    struct client_settings *client = target;
    if (value->kind != VALUE_MAP) {
        reader_mismatch(reader, value, setting->key, "a mapping, as the client wants it");
        return;
    }
    const char *options = body_json(reader, value, setting->key, SUBSTITUTE_DIR);
    client->options = options != nullptr ? options : client->options;
}

#define KEY(...) SETTING(struct client_settings, __VA_ARGS__)
#define MAP      SETTING_OF_PARTS
#define OTHER    SETTING_LIKE_NONE

/* By the bits of FAILOVER_ON_... */
static const char *const causes[] = {"connect", "reset", "timeout", "5xx", nullptr};
static const char *const probed[] = {"all", "failed", nullptr};
static const char *const blamed[] = {"current", "asked", nullptr};
static const char *const retried[] = {"idempotent", "all", nullptr};

/* A row is a line. */
/* clang-format off */
static const struct setting breaker[] = {
    KEY("failures", COUNT, breaker.failures, .min = 1, .max = 100, .about = "so many inside the window open it"),
    KEY("window", DURATION, breaker.window, .min = NANOS_PER_MS, .about = "it rolls"),
    KEY("open", DURATION, breaker.open, .min = NANOS_PER_MS, .about = "how long nothing goes to the node; then it is half-open"),
    KEY("trials", COUNT, breaker.trials, .min = 1, .max = 100, .about = "requests at a time while it is half-open; all must succeed"),
    {},
};

static const struct setting hedge[] = {
    KEY("after", DURATION, hedge.after, .min = NANOS_PER_MS, .about = "so old the first attempt must be"),
    KEY("budget", RATIO, hedge.budget_ppm, .about = "the share of the requests of the last 10 s, but ten in any case"),
    {},
};

static const struct setting health_check[] = {
    KEY("path", PATH, health_check.path, .about = "what is asked for"),
    KEY("interval", DURATION, health_check.interval, .min = NANOS_PER_MS, .about = "between two probes of a node"),
    KEY("timeout", DURATION, health_check.timeout, .min = NANOS_PER_MS, .about = "of one probe"),
    KEY("fall", COUNT, health_check.fall, .min = 1, .max = CONSECUTIVE_MAX, .only = IN_RESILIENT, .about = "failed probes in a row that eject"),
    KEY("rise", COUNT, health_check.rise, .min = 1, .max = CONSECUTIVE_MAX, .only = IN_RESILIENT, .about = "passed probes in a row that bring back"),
    KEY("jitter", RATIO, health_check.jitter_ppm, .only = IN_RESILIENT, .about = "of the interval, more or less"),
    KEY("nodes", BOOL, health_check.failed_only, .words = probed, .only = IN_RESILIENT, .about = "which are probed"),
    {},
};

static const struct setting retry[] = {
    KEY("attempts", COUNT, retry_attempts, .min = 1, .max = 1000, .about = "of one request, the first included; of `apiservice` one a node"),
    KEY("methods", BOOL, retry_all_methods, .words = retried, .only = IN_RESILIENT | IN_APISERVICE, .about = "which requests are sent again after they may have been executed"),
    KEY("budget", RATIO, retry_budget_ppm, .only = IN_RESILIENT, .about = "so many attempts may repeat what may have been executed"),
    KEY("backoff", DURATION, retry_backoff, .min = NANOS_PER_MS, .only = IN_RESILIENT, .about = "a request that was at every node begins again, after a random wait of up to that long"),
    KEY("idempotency_key", BOOL, idempotency_key, .only = IN_RESILIENT, .about = "a POST carries one, and is sent again like a GET"),
    {},
};

const struct setting client_keys[] = {
    KEY("profile", WORD, profile, .read = read_elsewhere, .write = write_profile, .only = IN_PROFILES, .words = client_profile_words, .definition = "profile", .form = "`resilient`, `apiservice` or `none`", .about = "which of the clients that are built in; `resilient` unless given"),
    KEY("exec", COMMAND, exec, .substitutes = SUBSTITUTE_DIR, .only = IN_EXEC, .about = "in place of a profile: a program that speaks bascule-client/1, and its arguments"),
    OTHER("options", .read = read_options, .write = write_options, .only = IN_EXEC, .form = "mapping", .about = "given to that program as they are; `$(dir)` is replaced"),
    KEY("direct", URL, direct, .only = IN_DIRECT, .about = "in place of a profile: one URL that is asked without any failover; a load balancer is under test"),
    MAP("page", page_keys, .read = read_page, .only = IN_PAGE, .definition = "page", .form = "a file with a task, or a mapping like {open: /, see: Welcome}", .about = "in place of a profile: [a page in a browser](your-page.md), in which a person's task is repeated"),
    KEY("request_deadline", DURATION, request_deadline, .min = NANOS_PER_MS, .only = IN_RESILIENT | IN_NONE | IN_DIRECT, .about = "over all attempts of a request, bodies included, from its due time"),
    KEY("attempt_timeout", DURATION, attempt_timeout, .min = NANOS_PER_MS, .only = IN_PROFILES | IN_DIRECT, .about = "of one attempt; of `none` the request's deadline unless given"),
    KEY("connect_timeout", DURATION, connect_timeout, .min = NANOS_PER_MS, .only = IN_PROFILES | IN_DIRECT, .about = "to connect; the attempt's own limit unless given"),
    KEY("order", WORD, order, .words = client_order_words, .only = IN_RESILIENT | IN_DIRECT | IN_EXEC, .about = "which node in rotation is asked; all but `primary-first` spread load"),
    KEY("slow_start", DURATION, slow_start, .min = NANOS_PER_MS, .only = IN_RESILIENT, .about = "how long a node that returns takes from a tenth of its share to the whole of it"),
    OTHER("failback", .read = read_failback, .write = write_failback, .min = 1, .only = IN_RESILIENT, .form = "`immediate`, `sticky` or a duration", .about = "back to an earlier node once it is well again, never by itself, or once it has been well for that long; `immediate` unless given, of `apiservice` never"),
    KEY("failover_on", FLAGS, failover_on, .words = causes, .only = IN_RESILIENT | IN_APISERVICE, .form = "a list of connect, reset, timeout, 5xx", .about = "which ends of an attempt count as failures"),
    KEY("blame", BOOL, blames_asked, .words = blamed, .only = IN_APISERVICE, .about = "which node a failure marks: the one that is current when it arrives, or the one that was asked"),
    KEY("eject_after", COUNT, eject_after, .min = 1, .max = CONSECUTIVE_MAX, .only = IN_RESILIENT, .about = "so many failures in a row take a node out of rotation"),
    KEY("eject_for", DURATION, eject_for, .min = 1, .only = IN_RESILIENT, .about = "how long a failing node is left alone; doubles in a row"),
    KEY("eject_for_max", DURATION, eject_for_max, .min = 1, .only = IN_RESILIENT, .about = "what `eject_for` doubles up to"),
    MAP("breaker", breaker, .enabled = offsetof(struct client_settings, breaker.enabled), .only = IN_RESILIENT, .about = "a circuit breaker for each node, in place of `eject_after`"),
    MAP("hedge", hedge, .enabled = offsetof(struct client_settings, hedge.enabled), .only = IN_RESILIENT, .about = "a second attempt of a GET or HEAD beside one that takes long"),
    MAP("health_check", health_check, .form = "a mapping like {path: /health, interval: 1s}, or 'none'", .enabled = offsetof(struct client_settings, health_check.enabled), .only = IN_RESILIENT | IN_APISERVICE, .about = "probes of the nodes"),
    MAP("retry", retry, .only = IN_RESILIENT | IN_APISERVICE, .about = "how often a request is tried"),
    KEY("keepalive", BOOL, keepalive, .only = IN_PROFILES | IN_DIRECT, .about = "connections are used again; for what is not idempotent only by `none` and `direct`"),
    KEY("instances", COUNT, instances, .min = 1, .max = SCENARIO_CLIENTS_MAX, .only = IN_PROFILES | IN_DIRECT | IN_EXEC, .about = "independent clients, each with its own view of the nodes; they take turns with the requests"),
    {},
};
/* clang-format on */

static bool read_profile(struct reader *reader, const struct yaml_value *profile,
                         enum client_profile *ret)
{
    size_t index = PROFILE_RESILIENT;
    if (!reader_take_word(reader, profile, "profile", client_profile_words, CLIENT_PROFILES,
                          &index)) {
        return false;
    }
    *ret = (enum client_profile)index;
    return true;
}

/* Returns false if the client cannot be told. Then nobody knows which keys it takes. */
static bool find_client(struct reader *reader, const struct yaml_value *value,
                        enum client_profile *ret)
{
    static const struct {
        const char *key;
        enum client_profile profile;
    } kinds[] = {
        {"profile", PROFILE_RESILIENT}, {"exec", PROFILE_EXEC}, {"direct", PROFILE_DIRECT}};
    const struct yaml_pair *found = nullptr;
    for (size_t i = 0; value->kind == VALUE_MAP && i < sizeof(kinds) / sizeof(kinds[0]); i++) {
        const struct yaml_pair *pair = yaml_value_pair(value, kinds[i].key);
        if (pair != nullptr && found != nullptr) {
            reader_complain(reader, pair->key,
                            "a client is one of 'profile', 'exec' and 'direct', not '%s' and '%s'",
                            found->key->text, kinds[i].key);
            return false;
        }
        if (pair != nullptr) {
            found = pair;
            *ret = kinds[i].profile;
        }
    }
    bool by_profile = found != nullptr && *ret == PROFILE_RESILIENT;
    return !by_profile || read_profile(reader, found->value, ret);
}

static const char *variant_name(struct arena *arena, enum client_profile profile)
{
    switch (profile) {
    case PROFILE_EXEC:
        return "a client by 'exec'";
    case PROFILE_DIRECT:
        return "a client by 'direct'";
    case PROFILE_RESILIENT:
    case PROFILE_APISERVICE:
    case PROFILE_NONE:
        break;
    }
    return arena_printf(arena, "profile '%s'", client_profile_words[profile]);
}

static void check_ejection(struct reader *reader, const struct yaml_value *value)
{
    const struct client_settings *client = &reader->scenario->client;
    const struct yaml_value *wrong = yaml_value_get(value, "eject_for");
    if (client->profile != PROFILE_RESILIENT || client->eject_for <= client->eject_for_max) {
        return;
    }
    char longest[NANOS_TEXT_MAX];
    reader_complain(reader, wrong != nullptr ? wrong : yaml_value_get(value, "eject_for_max"),
                    "'eject_for' must be at most 'eject_for_max' (%s)",
                    nanos_text(client->eject_for_max, longest));
}

static void check_breaker(struct reader *reader, const struct yaml_value *value)
{
    const struct yaml_value *eject_after = yaml_value_get(value, "eject_after");
    if (reader->scenario->client.breaker.enabled && eject_after != nullptr) {
        reader_complain(reader, eject_after,
                        "'eject_after' would do nothing: 'breaker' says when a node is ejected");
    }
}

/* If load is spread, there is no preferred node to return to. */
static void check_order(struct reader *reader, const struct yaml_value *value)
{
    const struct client_settings *client = &reader->scenario->client;
    const struct yaml_value *failback = yaml_value_get(value, "failback");
    if (scenario_client_spreads(client) && failback != nullptr) {
        reader_complain(reader, failback, "order '%s' spreads load: it takes no 'failback'",
                        client_order_words[client->order]);
    }
}

void read_client(struct reader *reader, const struct yaml_value *value)
{
    enum client_profile profile = PROFILE_RESILIENT;
    bool is_page = value != nullptr && yaml_value_get(value, "page") != nullptr;
    bool known = value == nullptr || is_page || find_client(reader, value, &profile);
    reader->broken |= known ? 0 : SECTION_CLIENT;
    struct client_settings *client = &reader->scenario->client;
    *client =
        is_page ? defaults_page_client() : defaults_client(profile, reader->scenario->node_count);
    client->at = value != nullptr ? value->at : reader->root->at;
    struct section section = {
        .where = "'client'",
        .keys = client_keys,
        .variant = known ? 1U << profile : 0,
        .variant_name = variant_name(reader->arena, profile),
    };
    if (is_page) {
        section.variant = IN_PAGE;
        section.variant_name = "a client by 'page'";
    }
    bool is_map = value != nullptr && read_settings(reader, &section, value, client);
    if (profile == PROFILE_NONE &&
        (!is_map || yaml_value_get(value, "attempt_timeout") == nullptr)) {
        client->attempt_timeout = client->request_deadline;
    }
    if (is_map) {
        const struct yaml_value *check = yaml_value_get(value, "health_check");
        client->health_check.path_is_given =
            check != nullptr && yaml_value_get(check, "path") != nullptr;
        check_ejection(reader, value);
        check_order(reader, value);
        check_breaker(reader, value);
    }
}
