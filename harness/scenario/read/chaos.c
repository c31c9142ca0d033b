/* Reads the bounds of a random schedule. The faults themselves are drawn in core/plan/chaos.c. */
#include "base/text.h"
#include "scenario/defaults.h"
#include "scenario/read/meant.h"
#include "scenario/read/reader.h"
#include "scenario/section_keys.h"

#define WEIGHT_MAX 1000

static const char *suggest_kind(struct reader *reader, const char *word)
{
    const char *words[FAULT_KINDS];
    const char *also[FAULT_KINDS];
    size_t count = 0;
    for (unsigned kind = 0; kind < FAULT_KINDS; kind++) {
        if (fault_kind_suits_chaos((enum fault_kind)kind)) {
            also[count] = fault_kind_synonyms()[kind];
            words[count++] = fault_kind_word((enum fault_kind)kind);
        }
    }
    return meant_word(reader, word, words, also, count);
}

static void read_weight(struct reader *reader, const struct yaml_pair *pair, uint32_t *weights)
{
    const char *word = pair->key->text;
    enum fault_kind kind = find_fault_kind(word);
    if (kind == FAULT_KINDS) {
        reader_complain(reader, pair->key, "unknown fault %s%s",
                        yaml_text_quote(reader->arena, word), suggest_kind(reader, word));
        return;
    }
    if (!fault_kind_suits_chaos(kind)) {
        reader_complain(reader, pair->key, "chaos draws no '%s': it belongs under 'faults'", word);
        return;
    }
    const struct setting setting = {.key = word, .min = 1, .max = WEIGHT_MAX};
    read_count(reader, &setting, pair->value, &weights[kind]);
}

/* [kill, pause] is {kill: 1, pause: 1}. */
static const struct yaml_value *weigh_alike(struct reader *reader, const struct yaml_value *list)
{
    struct yaml_value *map = ARENA_NEW(reader->arena, struct yaml_value);
    struct yaml_pair *pairs = ARENA_ARRAY(reader->arena, struct yaml_pair, list->count);
    *map = *list;
    map->kind = VALUE_MAP;
    map->pairs = pairs;
    for (size_t i = 0; i < list->count; i++) {
        struct yaml_value *one = ARENA_NEW(reader->arena, struct yaml_value);
        if (list->items[i]->kind != VALUE_SCALAR) {
            return list;
        }
        *one = *list->items[i];
        one->text = "1";
        pairs[i] = (struct yaml_pair){.key = list->items[i], .value = one};
    }
    return map;
}

static SETTING_READER(read_weights)
{
    struct chaos *chaos = target;
    if (value->kind == VALUE_LIST || yaml_value_is_text(value)) {
        value = weigh_alike(reader, yaml_value_as_list(reader->arena, value));
    }
    if (value->kind != VALUE_MAP) {
        reader_mismatch(reader, value, setting->key,
                        "a mapping of kinds to weights like {kill: 2, pause: 1}");
        return;
    }
    if (value->count == 0) {
        reader_complain(reader, value, "'%s' names no kind of fault", setting->key);
        return;
    }
    for (unsigned kind = 0; kind < FAULT_KINDS; kind++) {
        chaos->weights[kind] = 0;
    }
    for (size_t i = 0; i < value->count; i++) {
        read_weight(reader, &value->pairs[i], chaos->weights);
    }
}

/* If there is time, the last second stays calm, to show that all is well again. */
static nanos default_until(const struct scenario *scenario)
{
    const nanos calm = 1 * NANOS_PER_S;
    nanos last = scenario->duration - scenario->chaos.heal;
    return last - calm > scenario->chaos.from ? last - calm : last;
}

#define KEY(...) SETTING(struct chaos, __VA_ARGS__)

/* A row is a line. */
/* clang-format off */
const struct setting chaos_keys[] = {
    KEY("from", DURATION, from, .about = "where the first stretch begins"),
    KEY("until", DURATION, until, .about = "every fault begins before; at most duration - `heal`, and 1s less unless given. The last stretch may be shorter"),
    KEY("every", DURATION, every, .min = NANOS_PER_MS, .about = "length of a stretch"),
    KEY("heal", DURATION, heal, .min = NANOS_PER_MS, .about = "each fault is undone after that long"),
    KEY("keep_healthy", COUNT, keep_healthy, .max = SCENARIO_NODES_MAX - 1, .about = "so many nodes are held by no fault at any moment; fewer than there are"),
    SETTING_LIKE_NONE("faults", .read = read_weights, .definition = "fault_weights", .form = "mapping of kinds to weights, 1 to 1,000", .about = "what may be drawn, and how often compared with the others; `{kill: 1, pause: 1, hang: 1, respond: 1}` unless given"),
    {},
};
/* clang-format on */

void read_chaos(struct reader *reader, const struct yaml_value *value)
{
    static const struct section section = {.where = "'chaos'", .keys = chaos_keys};
    struct chaos *chaos = &reader->scenario->chaos;
    if (value == nullptr) {
        return;
    }
    *chaos = defaults_chaos;
    chaos->at = value->at;
    read_settings(reader, &section, value, chaos);
    if (chaos->until == NANOS_NEVER) {
        chaos->until = default_until(reader->scenario);
    }
}
