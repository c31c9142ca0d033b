#include "scenario/read/load.h"

#include "scenario/read/reader.h"
#include "scenario/read/units.h"
#include "scenario/section_keys.h"

#define RATE_MAX    1000000
#define CHANGES_MAX 100
#define LIST_FORM   "[100/s, {at: 5s, rate: 400/s}]"

SETTING_READER(read_rate)
{
    int64_t taken = 0;
    if (value->kind != VALUE_SCALAR || !units_parse_rate(value->text, &taken)) {
        reader_mismatch(reader, value, setting->key, "a rate like 200/s");
    } else if (taken > RATE_MAX * RATIO_ONE) {
        reader_complain(reader, value, "'%s' must be at most %d/s, not %.40s", setting->key,
                        RATE_MAX, value->text);
    } else if (taken < setting->min) {
        reader_complain(reader, value, "'%s' must be above 0/s", setting->key);
    } else {
        *(uint64_t *)target = (uint64_t)taken;
    }
}

static SETTING_READER(read_rate_of_list)
{
    uint64_t *rate = target;
    *rate = 1;
    read_rate(reader, setting, value, rate);
    if (*rate == 0) {
        reader_complain(reader, value,
                        "a rate that changes must stay above 0/s, since nothing is seen while "
                        "nobody asks: write a low one, like 10/s");
    }
}

#define KEY(...) SETTING(struct rate_change, __VA_ARGS__)

/* A row is a line. */
/* clang-format off */
const struct setting rate_change_keys[] = {
    KEY("at", DURATION, at, .required = true, .about = "when the change begins"),
    KEY("rate", RATE, rate_micro, .read = read_rate_of_list, .required = true, .about = "the new rate, above 0/s"),
    KEY("over", DURATION, over, .about = "it is reached evenly in that time; at once unless given"),
    {},
};
/* clang-format on */

static void read_changes(struct reader *reader, const struct yaml_value *list,
                         struct traffic *traffic)
{
    static const struct section section = {.where = "a change of the rate",
                                           .keys = rate_change_keys};
    struct rate_change *changes = ARENA_ARRAY(reader->arena, struct rate_change, list->count);
    const struct rate_change *last = nullptr;
    char text[NANOS_TEXT_MAX];

    traffic->changes = changes;
    for (size_t i = 1; i < list->count; i++) {
        struct rate_change *change = &changes[traffic->change_count++];
        size_t mistakes = reader->mistakes;
        if (!read_settings(reader, &section, list->items[i], change) ||
            reader->mistakes > mistakes) {
            continue;
        }
        if (last != nullptr && change->at < last->at + nanos_max(last->over, 1)) {
            reader_complain(reader, yaml_value_get(list->items[i], "at"),
                            "the change before this one %s %s: write a later 'at'",
                            last->over > 0 ? "lasts until" : "is at",
                            nanos_text(last->at + last->over, text));
        }
        last = change;
    }
}

SETTING_READER(read_traffic_rate)
{
    struct traffic *traffic = target;
    size_t mistakes = reader->mistakes;
    bool is_list = value->kind == VALUE_LIST;

    if (!is_list && value->kind != VALUE_MAP) {
        read_rate(reader, setting, value, &traffic->rate_micro);
    } else if (!is_list || value->count == 0 || value->items[0]->kind == VALUE_MAP) {
        reader_complain(
            reader, value,
            "a rate that changes is a list that begins with the first rate: " LIST_FORM);
    } else if (reader_take_list(reader, &value, setting->key, LIST_FORM, CHANGES_MAX + 1)) {
        read_rate_of_list(reader, setting, value->items[0], &traffic->rate_micro);
        read_changes(reader, value, traffic);
    }
    if (reader->mistakes > mistakes) {
        reader->broken |= SECTION_TRAFFIC;
        traffic->change_count = 0;
    }
}

void check_rate_changes(struct reader *reader)
{
    const struct traffic *traffic = &reader->scenario->traffic;
    nanos end = reader->scenario->duration;
    char text[NANOS_TEXT_MAX];

    for (size_t i = 0; i < traffic->change_count; i++) {
        const struct yaml_value *change =
            yaml_value_get(yaml_value_get(reader->root, "traffic"), "rate")->items[i + 1];
        if (traffic->request_count == 0) {
            reader_complain(reader, change, "without requests there is no rate to change");
        } else if (traffic->changes[i].at >= end) {
            reader_complain(reader, yaml_value_get(change, "at"),
                            "traffic ends at %s, before this change: write an earlier 'at' or a "
                            "longer 'duration'",
                            nanos_text(end, text));
        } else if (traffic->changes[i].over > end - traffic->changes[i].at) {
            reader_complain(
                reader, yaml_value_get(change, "over"),
                "traffic ends at %s, before this rate is reached: write a shorter 'over' "
                "or a longer 'duration'",
                nanos_text(end, text));
        }
    }
}

SETTING_READER(read_stub)
{
    static const char *const keys[] = {"queue", "warm"};

    read_mapping(reader, setting, value, target);
    for (size_t i = 0; value->kind == VALUE_MAP && i < sizeof(keys) / sizeof(keys[0]); i++) {
        const struct yaml_pair *pair = yaml_value_pair(value, keys[i]);
        if (pair != nullptr && yaml_value_pair(value, "capacity") == nullptr) {
            reader_complain(reader, pair->key,
                            "'%s' does nothing to a stub without a limit: add 'capacity: 200/s'",
                            keys[i]);
        }
    }
}
