/* The planned faults: each is known by the one key that is its kind. */
#include "base/text.h"
#include "scenario/defaults.h"
#include "scenario/read/meant.h"
#include "scenario/read/reader.h"
#include "scenario/read/routes.h"
#include "scenario/read/typed.h"
#include "scenario/read/units.h"
#include "scenario/section_keys.h"

#include <string.h>

/* Whose a key is, as the variants of a section. */
enum { OF_THIS_KIND = 1, OF_OTHER_KINDS = 2 };

/* One fault while it is read; `fault` comes first, so that a field's target is either. */
struct fault_target {
    struct fault fault;
    uint32_t index;
};

static SETTING_READER(read_at)
{
    struct fault *fault = &((struct fault_target *)target)->fault;
    nanos from = 0;
    nanos to = 0;
    if (value->kind == VALUE_SCALAR && yaml_value_type_unquoted(value) != CORE_TEXT) {
        read_duration(reader, setting, value, &fault->at_from);
        fault->at_to = fault->at_from;
        return;
    }
    if (value->kind != VALUE_SCALAR || !units_parse_range(value->text, &from, &to)) {
        reader_mismatch(reader, value, setting->key, "a time like 3s, or a range like 3s..4s");
        return;
    }
    if (to < from) {
        reader_complain(reader, value, "the range ends before it begins");
        return;
    }
    fault->at_from = from;
    fault->at_to = to;
}

static bool take_status(struct reader *reader, const struct setting *setting,
                        const struct yaml_value *value, struct fault_parameters *parameters)
{
    int64_t status = 0;
    if (!reader_take_count(reader, setting, value, &status)) {
        return false;
    }
    parameters->statuses[parameters->status_count++] = (uint16_t)status;
    return true;
}

static SETTING_READER(read_status)
{
    struct fault_parameters *parameters = target;
    struct fault_parameters taken = {.status_count = 0};
    if (value->kind == VALUE_LIST) {
        reader_complain(reader, value, "'%s' is one: write statuses: [500, 503] for several",
                        setting->key);
        return;
    }
    if (take_status(reader, setting, value, &taken)) {
        parameters->statuses[0] = taken.statuses[0];
        parameters->status_count = 1;
    }
}

static SETTING_READER(read_statuses)
{
    struct fault_parameters *parameters = target;
    if (!reader_take_list(reader, &value, setting->key, setting->form, SCENARIO_STATUSES_MAX)) {
        return;
    }
    if (value->count == 0) {
        reader_complain(reader, value, "'statuses' is an empty list");
        return;
    }
    parameters->status_count = 0;
    for (size_t i = 0; i < value->count; i++) {
        take_status(reader, setting, value->items[i], parameters);
    }
}

static SETTING_READER(read_fault_target)
{
    (void)setting;
    read_target(reader, value, &((struct fault_target *)target)->fault);
}

static SETTING_READER(read_fault_expect)
{
    (void)setting;
    read_expectations(reader, value, ((struct fault_target *)target)->index);
}

/* What every kind takes. A row is a line. */
/* clang-format off */
const struct setting every_fault_keys[] = {
    SETTING_LIKE_NONE("at", .read = read_at, .required = true, .form = "duration, or a range `3s..4s`", .definition = "at", .about = "from time 0; before the end of traffic"),
    SETTING(struct fault_target, "id", TEXT, fault.id, .read = read_name, .form = "name", .definition = "fault_id", .about = "what reports call it; unique; `KIND-N` unless given, N counting all faults of the file from 1"),
    SETTING_LIKE_NONE("expect", .read = read_fault_expect, .form = "mapping", .definition = "fault_expectations", .about = "[expectations](#expectations) about this fault"),
    {},
};
/* clang-format on */

/* Of the keys that are like no other. */
static SETTING_READER((*const own_readers[FAULT_KEYS])) = {
    [FAULT_KEY_STATUS] = read_status,
    [FAULT_KEY_STATUSES] = read_statuses,
    [FAULT_KEY_BODY] = read_stub_body,
    [FAULT_KEY_GROUPS] = read_elsewhere, /* needs the target: read_groups */
};

static bool is_other_key(const char *key)
{
    const struct setting *const tables[] = {every_fault_keys, cue_keys, fault_keys};
    for (size_t i = 0; i < sizeof(tables) / sizeof(tables[0]); i++) {
        for (const struct setting *setting = tables[i]; setting->key != nullptr; setting++) {
            if (typed_is_word(key, setting->key)) {
                return true;
            }
        }
    }
    return false;
}

enum fault_kind find_fault_kind(const char *word)
{
    size_t count = 0;
    const char *const *words = fault_kind_words(&count);
    return (enum fault_kind)typed_find(word, words, count);
}

/* Returns the key that was probably meant to be the kind: one that is spelled almost like a
   kind, else the first that is no other key. */
static const struct yaml_value *find_misspelt_kind(const struct yaml_value *value)
{
    size_t count = 0;
    const char *const *words = fault_kind_words(&count);
    const struct yaml_value *first = nullptr;
    for (size_t i = 0; i < value->count; i++) {
        const struct yaml_value *key = value->pairs[i].key;
        if (is_other_key(key->text)) {
            continue;
        }
        bool is_synonym = false;
        for (size_t k = 0; k < count; k++) {
            is_synonym = is_synonym || typed_is_among(key->text, fault_kind_synonyms()[k]);
        }
        if (is_synonym || text_nearest(key->text, words, count) != nullptr) {
            return key;
        }
        first = first != nullptr ? first : key;
    }
    return first;
}

static void complain_about_kind(struct reader *reader, const struct yaml_value *value,
                                const struct yaml_value *key)
{
    size_t count = 0;
    const char *const *words = fault_kind_words(&count);
    if (key == nullptr) {
        reader_complain(reader, value,
                        "a fault needs a kind with its target, like {at: 2s, kill: primary}");
        return;
    }
    reader_complain(reader, key, "unknown fault %s%s", yaml_text_quote(reader->arena, key->text),
                    meant_key(reader, "a fault", key->text, words, fault_kind_synonyms(), count));
}

/* Returns the key that is the kind. If there is none, *ret is FAULT_KINDS, and the key is a
   misspelt one, or nullptr. */
static const struct yaml_value *find_kind(struct reader *reader, const struct yaml_value *value,
                                          enum fault_kind *ret)
{
    const struct yaml_value *found = nullptr;
    *ret = FAULT_KINDS;
    for (size_t i = 0; i < value->count; i++) {
        const struct yaml_value *key = value->pairs[i].key;
        enum fault_kind kind = find_fault_kind(key->text);
        if (kind == FAULT_KINDS) {
            continue;
        }
        if (found != nullptr && (kind == FAULT_NAME || *ret == FAULT_NAME)) {
            reader_complain(
                reader, kind == FAULT_NAME ? key : found,
                "'name' is a fault of its own: to give this one a name write id: first-kill");
            *ret = FAULT_KINDS;
            return found;
        }
        if (found != nullptr) {
            reader_complain(reader, key, "a fault has one kind: '%s' and '%s' are two faults",
                            found->text, key->text);
            *ret = FAULT_KINDS;
            return found;
        }
        found = key;
        *ret = kind;
    }
    if (found == nullptr) {
        found = find_misspelt_kind(value);
        complain_about_kind(reader, value, found);
    }
    return found;
}

/* A word may mean another thing to each kind, as `how` does. The row that this kind takes stays. */
static void add_key(struct setting *keys, size_t *count, struct setting key, enum fault_kind kind)
{
    size_t place = 0;
    while (place < *count && !text_equal(keys[place].key, key.key)) {
        place++;
    }
    if (place == *count) {
        keys[(*count)++] = key;
    } else if (kind == FAULT_KINDS) {
        keys[place].read = read_elsewhere;
    } else if (key.only == OF_THIS_KIND) {
        keys[place] = key;
    }
}

/* All that a fault may have, its kind among them. */
static void make_keys(struct setting *keys, const struct yaml_value *value,
                      const struct yaml_value *kind_key, enum fault_kind kind)
{
    bool known = kind != FAULT_KINDS;
    bool waits = kind != FAULT_RUN && yaml_value_get(value, "after") != nullptr;
    size_t count = 0;
    for (; every_fault_keys[count].key != nullptr; count++) {
        keys[count] = every_fault_keys[count];
        keys[count].required = keys[count].required && !waits;
    }
    for (unsigned key = 0; key < FAULT_KEYS; key++) {
        struct setting setting = fault_keys[key];
        setting.read = own_readers[key];
        setting.only =
            known && fault_kind_takes(kind, (enum fault_key)key) ? OF_THIS_KIND : OF_OTHER_KINDS;
        add_key(keys, &count, setting, kind);
    }
    for (size_t i = 0; cue_keys[i].key != nullptr; i++) {
        struct setting setting = cue_keys[i];
        setting.read = waits ? nullptr : read_elsewhere;
        setting.only = kind != FAULT_RUN ? OF_THIS_KIND : OF_OTHER_KINDS;
        add_key(keys, &count, setting, kind);
    }
    for (size_t i = 0; i < value->count; i++) {
        const struct yaml_value *key = value->pairs[i].key;
        bool is_kind = key == kind_key || find_fault_kind(key->text) != FAULT_KINDS;
        if (is_kind && count < SECTION_KEYS_MAX) {
            keys[count++] = (struct setting){
                .key = key->text,
                .read = known ? read_fault_target : read_elsewhere,
            };
        }
    }
    keys[count] = (struct setting){.key = nullptr};
}

/* If the kind is unknown, or there are two, only keys that mean the same for all kinds are read. */
static void read_keys(struct reader *reader, const struct yaml_value *value,
                      const struct yaml_value *kind_key, struct fault_target *to)
{
    bool known = to->fault.kind != FAULT_KINDS;
    struct setting keys[SECTION_KEYS_MAX + 1];
    const char *word = known ? fault_kind_word(to->fault.kind) : "a fault";
    struct section section = {
        .where = known ? arena_printf(reader->arena, "'%s'", word) : word,
        .keys = keys,
        .variant = known ? OF_THIS_KIND : OF_THIS_KIND | OF_OTHER_KINDS,
        .free_prefix = known ? nullptr : "",
    };
    section.variant_name = section.where;
    make_keys(keys, value, kind_key, to->fault.kind);
    read_settings(reader, &section, value, to);
}

static void read_fault(struct reader *reader, const struct yaml_value *value, uint32_t index,
                       struct fault *ret)
{
    struct fault_target to = {.fault = {.hold = NANOS_NEVER}, .index = index};
    to.fault.source = value->at;
    *ret = to.fault;
    if (value->kind != VALUE_MAP) {
        reader_mismatch(reader, value, "faults", "a list of mappings like {at: 3s, kill: primary}");
        return;
    }
    const struct yaml_value *kind_key = find_kind(reader, value, &to.fault.kind);
    to.fault.parameters = scenario_fault_defaults(to.fault.kind);
    if (to.fault.kind == FAULT_RUN) {
        to.fault.operation =
            (struct operation){.within = OPERATION_WITHIN_USUAL, .settle = OPERATION_SETTLE_USUAL};
    }
    read_keys(reader, value, kind_key, &to);
    if (to.fault.kind == FAULT_KINDS) {
        to.fault.kind = FAULT_KILL;
    } else {
        read_parameters_finish(reader, value, kind_key, &to.fault);
        read_cue_keys(reader, value, &to.fault);
    }
    if (kind_key != nullptr) {
        to.fault.source = kind_key->at;
    }
    *ret = to.fault;
}

static void name_faults(struct reader *reader)
{
    struct scenario *scenario = reader->scenario;
    for (size_t i = 0; i < scenario->fault_count; i++) {
        struct fault *fault = &scenario->faults[i];
        if (fault->id == nullptr) {
            fault->id = defaults_fault_id(reader->arena, fault->kind, i);
        }
    }
}

void read_faults(struct reader *reader, const struct yaml_value *value)
{
    struct scenario *scenario = reader->scenario;
    if (value == nullptr ||
        !reader_take_list(reader, &value, "faults", "a list ([] for none)", SCENARIO_FAULTS_MAX)) {
        return;
    }
    scenario->faults = ARENA_ARRAY(reader->arena, struct fault, value->count);
    scenario->fault_count = value->count;
    for (size_t i = 0; i < value->count; i++) {
        read_fault(reader, value->items[i], (uint32_t)i, &scenario->faults[i]);
    }
    name_faults(reader);
    read_cues_finish(reader);
}
