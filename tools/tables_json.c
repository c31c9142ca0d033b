/* The scenario language as JSON Schema. */
#include "tools/tables.h"

#include "base/check.h"
#include "base/text.h"
#include "scenario/defaults.h"
#include "scenario/read/substitutions.h"
#include "scenario/section_keys.h"

#include <stdlib.h>
#include <string.h>

/* ---- keys of any section ---- */

static json_t *reference(const char *definition)
{
    char path[80];
    struct text text;

    text_init(&text, path, sizeof(path));
    text_printf(&text, "#/definitions/%s", definition);
    return json_pack("{s:s}", "$ref", path);
}

static json_t *keys_value(const struct setting *keys, unsigned variant);

static json_t *whole_number(const struct setting *setting)
{
    json_t *value = json_pack("{s:s, s:I}", "type", "integer", "minimum", (json_int_t)setting->min);

    if (setting->max != 0) {
        json_object_set_new(value, "maximum", json_integer(setting->max));
    }
    return value;
}

static json_t *words_value(const char *const *words)
{
    json_t *list = json_array();

    for (; *words != nullptr; words++) {
        json_array_append_new(list, json_string(*words));
    }
    return json_pack("{s:o}", "enum", list);
}

/* A program, in which nothing is replaced, and its arguments. */
static json_t *command_value(const struct setting *setting)
{
    const char *wrong = setting->substitutes & SUBSTITUTE_DIR ? "\\$\\((?!dir\\))" : "\\$\\(";
    json_t *argument = setting->substitutes & SUBSTITUTE_PROCESS
                           ? reference("process_text")
                           : json_pack("{s:s, s:{s:s}}", "type", "string", "not", "pattern", wrong);

    return json_pack("{s:s, s:i, s:i, s:[o], s:o}", "type", "array", "minItems", 1, "maxItems",
                     1000, "items", reference("program"), "additionalItems", argument);
}

// NOLINTNEXTLINE(misc-no-recursion)
static json_t *map_value(const struct setting *setting)
{
    json_t *value = keys_value(setting->parts, 0);

    return setting->enabled == 0 ? value
                                 : json_pack("{s:[{s:[s]}, o]}", "anyOf", "enum", "none", value);
}

/* What a row does not tell has a definition that is written by hand. */
// NOLINTNEXTLINE(misc-no-recursion)
static json_t *setting_value(const struct setting *setting)
{
    if (setting->definition != nullptr) {
        return reference(setting->definition);
    }
    switch (setting->type) {
    case SETTING_DURATION:
    case SETTING_SECONDS:
        return reference("duration");
    case SETTING_COUNT:
        return whole_number(setting);
    case SETTING_RATIO:
        return reference(setting->min > 0 ? "positive_ratio" : "ratio");
    case SETTING_RATE:
        return reference("rate");
    case SETTING_SIZE:
        return reference("size");
    case SETTING_BYTE_RATE:
        return reference("byte_rate");
    case SETTING_BOOL:
        return setting->words != nullptr ? words_value(setting->words)
                                         : json_pack("{s:s}", "type", "boolean");
    case SETTING_WORD:
        return words_value(setting->words);
    case SETTING_TEXT:
        return json_pack("{s:s, s:i}", "type", "string", "minLength", 1);
    case SETTING_PATH:
        return reference(setting->substitutes & SUBSTITUTE_REQUEST ? "numbered_path" : "path");
    case SETTING_FLAGS:
        return json_pack("{s:s, s:o}", "type", "array", "items", words_value(setting->words));
    case SETTING_COMMAND:
        return command_value(setting);
    case SETTING_URL:
        return reference("url");
    case SETTING_MAP:
        return map_value(setting);
    case SETTING_TEXTS:
    case SETTING_OWN:
        break;
    }
    return setting->words != nullptr ? words_value(setting->words) : reference(setting->key);
}

/* Links are for the manual. */
static json_t *without_links(const char *about)
{
    char plain[1000];
    struct text text;

    text_init(&text, plain, sizeof(plain));
    while (*about != '\0') {
        const char *end = *about == '[' ? strstr(about, "](") : nullptr;
        size_t length = end != nullptr ? (size_t)(end - about) - 1 : 1 + strcspn(about + 1, "[");
        text_add_bytes(&text, about + (end != nullptr), length);
        about = end != nullptr ? strchr(end, ')') + 1 : about + length;
    }
    return json_string(plain);
}

// NOLINTNEXTLINE(misc-no-recursion)
static void put_setting(json_t *properties, const struct setting *setting)
{
    json_t *value = setting_value(setting);

    json_object_set_new(value, "description", without_links(setting->about));
    json_object_set_new(properties, setting->key, value);
}

/* variant: 0 for the keys of all of them. */
// NOLINTNEXTLINE(misc-no-recursion)
static json_t *keys_value(const struct setting *keys, unsigned variant)
{
    json_t *properties = json_object();
    json_t *required = json_array();

    for (const struct setting *setting = keys; setting->key != nullptr; setting++) {
        bool is_taken = setting->only == 0 || (setting->only & variant) != 0;
        if (variant == 0 || is_taken) {
            put_setting(properties, setting);
        }
        if (setting->required && is_taken) {
            json_array_append_new(required, json_string(setting->key));
        }
    }
    json_t *value = json_pack("{s:s, s:o, s:b}", "type", "object", "properties", properties,
                              "additionalProperties", 0);
    if (json_array_size(required) > 0) {
        json_object_set(value, "required", required);
    }
    json_decref(required);
    return value;
}

/* The keys that this variant does not take. */
// NOLINTNEXTLINE(misc-no-recursion)
static json_t *refused_keys(const struct setting *keys, unsigned variant)
{
    json_t *properties = json_object();

    for (const struct setting *setting = keys; setting->key != nullptr; setting++) {
        json_t *parts = setting->parts != nullptr ? refused_keys(setting->parts, variant) : nullptr;
        if (setting->only != 0 && !(setting->only & variant)) {
            json_object_set_new(properties, setting->key, json_false());
        } else if (json_object_size(parts) > 0) {
            json_object_set_new(properties, setting->key, json_pack("{s:O}", "properties", parts));
        }
        json_decref(parts);
    }
    return properties;
}

/* Takes over what tells the variant. */
static void put_rule(json_t *value, json_t *is_it, const struct setting *keys, unsigned variant)
{
    json_t *rules = json_object_get(value, "allOf");

    if (rules == nullptr) {
        rules = json_array();
        json_object_set_new(value, "allOf", rules);
    }
    json_array_append_new(rules, json_pack("{s:o, s:{s:o}}", "if", is_it, "then", "properties",
                                           refused_keys(keys, variant)));
}

/* ---- faults ---- */

static json_t *target_value(enum fault_kind kind)
{
    if (kind == FAULT_RESET_FAILED) {
        return json_pack("{s:[b, n]}", "enum", 1);
    }
    if (kind == FAULT_NAME) {
        return reference("host_name");
    }
    if (kind == FAULT_RUN) {
        return reference("literal_command");
    }
    return reference(kind == FAULT_SWITCH_TO ? "node_name" : "target");
}

/* A fault comes at a time, or after another. */
static void allow_cue(json_t *value)
{
    json_array_remove(json_object_get(value, "required"), 0);
    for (const struct setting *setting = cue_keys; setting->key != nullptr; setting++) {
        json_object_set_new(json_object_get(value, "properties"), setting->key, json_true());
    }
    json_object_set_new(value, "allOf", json_pack("[o]", reference("moment")));
}

static json_t *cue_value(void)
{
    json_t *value = keys_value(cue_keys, 0);

    json_object_del(value, "additionalProperties");
    return value;
}

static json_t *fault_value(enum fault_kind kind)
{
    json_t *properties = json_object();
    json_t *required = json_pack("[s, s]", "at", fault_kind_word(kind));
    json_t *value = json_pack("{s:s, s:s, s:o, s:b, s:o}", "type", "object", "description",
                              fault_kind_does(kind), "properties", properties,
                              "additionalProperties", 0, "required", required);

    json_object_set_new(properties, fault_kind_word(kind), target_value(kind));
    for (const struct setting *setting = every_fault_keys; setting->key != nullptr; setting++) {
        if (fault_kind_opens(kind) || !text_equal(setting->key, "expect")) {
            json_object_set_new(properties, setting->key, reference(setting->definition));
        }
    }
    for (enum fault_key key = 0; key < FAULT_KEYS; key++) {
        struct setting setting = fault_keys[key];
        if (!fault_kind_takes(kind, key)) {
            continue;
        }
        if (key == FAULT_KEY_STATUS) { /* a gray node fails requests */
            setting.type = SETTING_COUNT;
            setting.min = kind == FAULT_GRAY ? 500 : setting.min;
        }
        put_setting(properties, &setting);
        if (fault_kind_needs(kind, key) && key != FAULT_KEY_STATUS) {
            json_array_append_new(required, json_string(setting.key));
        }
    }
    if (kind != FAULT_RUN) {
        allow_cue(value);
    }
    if (fault_kind_needs(kind, FAULT_KEY_STATUS)) {
        json_object_set_new(
            value, "oneOf",
            json_pack("[{s:[s]}, {s:[s]}]", "required", "status", "required", "statuses"));
    }
    return value;
}

static json_t *faults_of_all_kinds(void)
{
    json_t *list = json_array();

    for (enum fault_kind kind = 0; kind < FAULT_KINDS; kind++) {
        json_array_append_new(list, fault_value(kind));
    }
    return json_pack("{s:o}", "oneOf", list);
}

static json_t *kind_words(void)
{
    json_t *list = json_array();

    for (enum fault_kind kind = 0; kind < FAULT_KINDS; kind++) {
        json_array_append_new(list, json_string(fault_kind_word(kind)));
    }
    return json_pack("{s:o}", "enum", list);
}

static json_t *chaos_weights(void)
{
    json_t *properties = json_object();

    for (enum fault_kind kind = 0; kind < FAULT_KINDS; kind++) {
        if (fault_kind_suits_chaos(kind)) {
            json_object_set_new(properties, fault_kind_word(kind), reference("weight"));
        }
    }
    return json_pack("{s:o}", "properties", properties);
}

/* ---- client and nodes ---- */

static json_t *client_value(void)
{
    json_t *value = keys_value(client_keys, 0);

    for (enum client_profile profile = 0; profile <= PROFILE_EXEC; profile++) {
        const char *word = client_profile_words[profile];
        json_t *is_it = profile < PROFILE_DIRECT
                            ? json_pack("{s:[s], s:{s:{s:s}}}", "required", "profile", "properties",
                                        "profile", "const", word)
                            : json_pack("{s:[s]}", "required", word);
        put_rule(value, is_it, client_keys, 1U << profile);
    }
    return value;
}

static json_t *node_value(void)
{
    json_t *value = keys_value(node_keys, 0);

    put_rule(value, json_pack("{s:[s]}", "required", "command"), node_keys, IN_COMMAND | IN_IMAGE);
    put_rule(value, json_pack("{s:[s]}", "required", "container"), node_keys, IN_RUNNING);
    put_rule(value, json_pack("{s:[s]}", "required", "image"), node_keys, IN_IMAGE);
    put_rule(value, json_pack("{s:[s]}", "required", "service"), node_keys, IN_COMPOSED);
    put_rule(value, json_pack("{s:[s]}", "required", "external"), node_keys, IN_EXTERNAL);
    put_rule(value,
             json_pack("{s:{s:b, s:b, s:b, s:b, s:b}}", "properties", "command", 0, "external", 0,
                       "container", 0, "image", 0, "service", 0),
             node_keys, IN_STUB);
    return value;
}

/* ---- metrics ---- */

/* The name of a metric in a pattern, and what may follow it. */
static const char *metric_pattern(struct arena *arena, enum metric metric)
{
    const char *word = metric_word(metric);
    const char *point = strchr(word, '.');

    if (metric == METRIC_SHARE) {
        return "share\\.[A-Za-z0-9-]{1,64}";
    }
    return point == nullptr ? word
                            : arena_printf(arena, "%.*s\\%s", (int)(point - word), word, point);
}

static json_t *expectations(bool of_fault)
{
    static const char *const comparisons[] = {
        [UNIT_NANOS] = "time_comparison",
        [UNIT_COUNT] = "count_comparison",
        [UNIT_RATIO] = "ratio_comparison",
    };
    json_t *patterns = json_object();
    struct arena arena;

    arena_init(&arena, 0);
    for (enum unit unit = 0; unit < sizeof(comparisons) / sizeof(comparisons[0]); unit++) {
        const char *names = "";
        for (enum metric i = 0; i < METRICS; i++) {
            bool concerned = !of_fault || metric_scope(i) == METRIC_SCOPE_DISTURBANCE ||
                             i == METRIC_FAILED_REQUESTS;
            if (metric_unit(i) == unit && concerned) {
                names = arena_printf(&arena, "%s%s%s", names, names[0] != '\0' ? "|" : "",
                                     metric_pattern(&arena, i));
            }
        }
        if (names[0] != '\0') {
            const char *pattern = arena_printf(&arena, "^(%s)(\\.(min|p50|p95|max))?$", names);
            json_object_set_new(patterns, pattern, reference(comparisons[unit]));
        }
    }
    arena_done(&arena);
    return json_pack("{s:o}", "patternProperties", patterns);
}

static json_t *expectations_of_scenario(void)
{
    return expectations(false);
}

static json_t *expectations_of_fault(void)
{
    return expectations(true);
}

enum figures { POOLED, OF_RUN, OF_DISTURBANCE };

/* Reports of older versions lack the newest ones, so that none is required. */
static json_t *figures_value(enum figures figures)
{
    static const char *const units[] = {
        [UNIT_NANOS] = "ms", [UNIT_COUNT] = "count", [UNIT_RATIO] = "ratio"};
    json_t *properties = json_object();

    for (enum metric i = 0; i < METRICS; i++) {
        bool of_run = metric_scope(i) == METRIC_SCOPE_RUN;
        char name[80];
        char definition[40];
        struct text text;
        if (i == METRIC_SHARE || (figures == OF_RUN && !of_run) ||
            (figures == OF_DISTURBANCE && of_run && i != METRIC_FAILED_REQUESTS)) {
            continue;
        }
        text_init(&text, definition, sizeof(definition));
        text_printf(&text, "%s%s", units[metric_unit(i)], figures == POOLED ? "Pool" : "Figure");
        text_init(&text, name, sizeof(name));
        text_add(&text, metric_word(i));
        text_add(&text, figures == OF_DISTURBANCE && metric_unit(i) == UNIT_NANOS ? "_ms" : "");
        json_t *value = json_pack("{s:s, s:[o]}", "description", metric_means(i), "allOf",
                                  reference(definition));
        json_object_set_new(properties, name, value);
    }
    return json_pack("{s:o}", "properties", properties);
}

static json_t *pooled_figures(void)
{
    return figures_value(POOLED);
}

static json_t *figures_of_run(void)
{
    return figures_value(OF_RUN);
}

static json_t *figures_of_disturbance(void)
{
    return figures_value(OF_DISTURBANCE);
}

/* ---- reasons ---- */

static json_t *codes(const char *before, bool of_reports)
{
    static const struct {
        const char *code;
        bool of_reports;
    } all[] = {
#define REASON(name, code, ...) {(code), false},
#define REPORT_CODE(code, ...)  {(code), true},
#include "scenario/reasons.def"
#undef REASON
    };
    json_t *list = json_array();

    for (size_t i = 0; i < sizeof(all) / sizeof(all[0]); i++) {
        if (of_reports || !all[i].of_reports) {
            json_array_append_new(list, json_sprintf("%s%s", before, all[i].code));
        }
    }
    return list;
}

static json_t *reasons_of_reports(void)
{
    return json_pack("{s:o}", "enum", codes("", true));
}

static json_t *reasons_of_runs(void)
{
    return json_pack("{s:o}", "enum", codes("", false));
}

static json_t *must_value(void)
{
    json_t *list = json_pack("[s, s]", "fail", "inconclusive");
    json_t *reasons = codes("inconclusive:", false);

    json_array_extend(list, reasons);
    json_decref(reasons);
    return json_pack("{s:o}", "enum", list);
}

/* ---- all tables ---- */

json_t *tables_json(const char *name)
{
    static const struct {
        const char *name;
        json_t *(*make)(void);
    } tables[] = {
        {"faults", faults_of_all_kinds},
        {"cue", cue_value},
        {"kinds of faults", kind_words},
        {"weights of kinds", chaos_weights},
        {"expectations", expectations_of_scenario},
        {"expectations of a fault", expectations_of_fault},
        {"pooled figures", pooled_figures},
        {"figures of a run", figures_of_run},
        {"figures of a disturbance", figures_of_disturbance},
        {"reasons of reports", reasons_of_reports},
        {"reasons of runs", reasons_of_runs},
        {"must", must_value},
        {"client", client_value},
        {"node", node_value},
    };
    static const struct {
        const char *name;
        const struct setting *keys;
        unsigned variant;
    } sections[] = {
        {"scenario", scenario_keys, 0},  {"service", node_keys, IN_SERVICE | IN_CONTAINER},
        {"traffic", traffic_keys, 0},    {"request", request_keys, 0},
        {"right", right_keys, 0},        {"stream", stream_keys, 0},
        {"change", rate_change_keys, 0}, {"chaos", chaos_keys, 0},
        {"leader", leader_keys, 0},      {"verify", verify_keys, 0},
        {"alerts", alert_keys, 0},       {"ready", ready_keys, 0},
        {"route", route_keys, 0},        {"version", version_keys, 0},
        {"register", register_keys, 0},  {"host", host_keys, 0},
    };

    for (size_t i = 0; i < sizeof(sections) / sizeof(sections[0]); i++) {
        if (text_equal(sections[i].name, name)) {
            return keys_value(sections[i].keys, sections[i].variant);
        }
    }
    for (size_t i = 0; i < sizeof(tables) / sizeof(tables[0]); i++) {
        if (text_equal(tables[i].name, name)) {
            return tables[i].make();
        }
    }
    return nullptr;
}
