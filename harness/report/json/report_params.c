/* The parameters of a fault, written from the table of keys that its kind takes. */
#include "report/json/report_params.h"

#include "base/check.h"
#include "base/text.h"
#include "report/json/value.h"

#include <stdlib.h>
#include <string.h>

#define NAME_MAX_BYTES 40

static json_t *statuses_value(const struct fault_parameters *parameters)
{
    json_t *array = json_array();

    for (uint32_t i = 0; i < parameters->status_count; i++) {
        value_push(array, value_count(parameters->statuses[i]));
    }
    return array;
}

static json_t *group_value(const struct scenario *scenario, const uint8_t *groups, uint8_t group)
{
    json_t *array = json_array();

    for (size_t node = 0; node < scenario->node_count; node++) {
        if (groups[node] == group) {
            value_push(array, value_text(scenario->nodes[node].name));
        }
    }
    return array;
}

/* The group that was cut off comes first. */
static json_t *groups_value(const struct scenario *scenario, const uint8_t *groups)
{
    json_t *array = json_array();
    uint8_t count = 0;

    for (size_t node = 0; node < scenario->node_count; node++) {
        if (groups[node] != GROUP_NONE && groups[node] >= count) {
            count = (uint8_t)(groups[node] + 1);
        }
    }
    for (uint8_t group = 0; group < count; group++) {
        value_push(array, group_value(scenario, groups, group));
    }
    return array;
}

static void put_command(json_t *params, const char *name, const struct command_line *command)
{
    if (command->count > 0) {
        value_put(params, name, value_texts(command->words, command->count));
    }
}

/* Times end in "_ms", rates in "_bytes". */
static void put_param(json_t *params, const struct fault *fault, enum fault_key key)
{
    const struct setting *setting = &fault_keys[key];
    const void *value = (const char *)fault + setting->offset;
    char name[NAME_MAX_BYTES];
    struct text text;

    text_init(&text, name, sizeof(name));
    text_add(&text, setting->key);
    switch (setting->type) {
    case SETTING_DURATION:
    case SETTING_SECONDS:
        text_add(&text, "_ms");
        value_put(params, name, value_ms(*(const nanos *)value));
        return;
    case SETTING_BYTE_RATE:
        text_add(&text, "_bytes");
        value_put(params, name, value_count(*(const uint64_t *)value));
        return;
    case SETTING_SIZE:
        value_put(params, name, value_count(*(const uint64_t *)value));
        return;
    case SETTING_RATIO:
        value_put(params, name, value_ratio(*(const uint32_t *)value));
        return;
    case SETTING_BOOL:
        value_put(params, name, json_boolean(*(const bool *)value));
        return;
    case SETTING_WORD:
        value_put(params, name, value_text(setting->words[*(const unsigned *)value]));
        return;
    case SETTING_TEXT:
    case SETTING_PATH:
        if (*(const char *const *)value != nullptr) {
            value_put(params, name, value_text(*(const char *const *)value));
        }
        return;
    case SETTING_COMMAND:
        put_command(params, name, value);
        return;
    case SETTING_COUNT:
    case SETTING_RATE:
    case SETTING_FLAGS:
    case SETTING_TEXTS:
    case SETTING_URL:
    case SETTING_MAP:
    case SETTING_OWN:
        return;
    }
}

static void put_cue(json_t *params, const struct cue *cue)
{
    if (cue->after != nullptr) {
        value_put(params, "after", value_text(cue->after));
        value_put(params, "when", value_text(cue_words[cue->when]));
    }
    if (cue->within > 0) {
        value_put(params, "within_ms", value_ms(cue->within));
    }
}

/* What the kind takes, in the order that reports have had from the first on. */
json_t *report_params_value(const struct scenario *scenario, const struct fault *fault)
{
    const struct fault_parameters *parameters = &fault->parameters;
    bool of_answer = fault_kind_class(fault->kind) == FAULT_CLASS_ANSWER;
    json_t *params = json_object();

    put_cue(params, &fault->cue);
    put_command(params, "command", &fault->operation.command);
    put_command(params, "command", &fault->version.command);
    if (fault->kind == FAULT_NAME) {
        value_put(params, "name", value_text(parameters->host->name));
        value_put(params, "to", value_text(scenario_moved_to(scenario, fault)));
        value_put(params, "ttl_ms", value_ms(parameters->host->ttl));
    }
    if (fault->version.image != nullptr) {
        value_put(params, "image", value_text(fault->version.image));
    }
    if (of_answer && fault->hold != NANOS_NEVER) {
        put_param(params, fault, FAULT_KEY_FOR);
    }
    if (fault_kind_takes(fault->kind, FAULT_KEY_OF)) {
        put_param(params, fault, FAULT_KEY_OF);
    }
    if (parameters->status_count > 0) {
        value_put(params, "statuses", statuses_value(parameters));
    }
    for (enum fault_key key = 0; key < FAULT_KEYS; key++) {
        /* Reports that are older than this key must still be found equal to their scenario. */
        if (key == FAULT_KEY_SPARE_PREFLIGHT && !parameters->spare_preflight) {
            continue;
        }
        if (fault_has_key(fault, key) && key != FAULT_KEY_FOR && key != FAULT_KEY_OF &&
            key != FAULT_KEY_RATIO) {
            put_param(params, fault, key);
        }
    }
    if (parameters->groups != nullptr) {
        value_put(params, "groups", groups_value(scenario, parameters->groups));
    }
    /* Also where it is always all of them. */
    if ((of_answer && fault->kind != FAULT_REFUSE) ||
        fault_kind_takes(fault->kind, FAULT_KEY_RATIO)) {
        put_param(params, fault, FAULT_KEY_RATIO);
    }
    if (!of_answer && fault->hold != NANOS_NEVER) {
        put_param(params, fault, FAULT_KEY_FOR);
    }
    return params;
}

/* Other tools write 3000.0 as 3000. */
static json_t *with_reals_only(const json_t *params)
{
    char *text = json_dumps(params, VALUE_DUMP_FLAGS);

    CHECK(text != nullptr);
    json_t *copy = json_loads(text, JSON_DECODE_INT_AS_REAL, nullptr);
    CHECK(copy != nullptr);
    free(text);
    return copy;
}

const char *report_params_dump(struct arena *arena, const json_t *params)
{
    json_t *copy = with_reals_only(params);
    char *text = json_dumps(copy, VALUE_DUMP_FLAGS | JSON_COMPACT | JSON_SORT_KEYS);

    CHECK(text != nullptr);
    json_decref(copy);
    const char *kept = arena_copy(arena, text, strlen(text));
    free(text);
    return kept;
}

const char *report_params_text(struct arena *arena, const struct scenario *scenario,
                               const struct fault *fault)
{
    json_t *params = report_params_value(scenario, fault);
    const char *text = report_params_dump(arena, params);

    json_decref(params);
    return text;
}
