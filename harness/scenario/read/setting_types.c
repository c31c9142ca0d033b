/* The readers of settings.h for values of the usual types. */
#include "base/nanos.h"
#include "base/text.h"
#include "scenario/read/reader.h"
#include "scenario/read/settings.h"
#include "scenario/read/typed.h"
#include "scenario/read/units.h"

#include <inttypes.h>
#include <string.h>

/* Where nothing but text is wanted, 3001, 1.10 and true are the text that stands there. */
bool reader_take_text(struct reader *reader, const struct yaml_value *value, const char *key,
                      const char **ret)
{
    if (value->kind != VALUE_SCALAR || yaml_value_is_null(value)) {
        reader_mismatch(reader, value, key, "text");
        return false;
    }
    *ret = value->text;
    return true;
}

SETTING_READER(read_text)
{
    const char **text = target;
    const char *taken = nullptr;
    if (!reader_take_text(reader, value, setting->key, &taken)) {
        return;
    }
    if (taken[0] == '\0') {
        reader_complain(reader, value, "'%s' is an empty text", setting->key);
        return;
    }
    *text = taken;
}

static void complain_about_duration(struct reader *reader, const struct setting *setting,
                                    const struct yaml_value *value)
{
    bool scalar = value->kind == VALUE_SCALAR;
    enum core_type type = scalar ? yaml_value_type_unquoted(value) : CORE_TEXT;
    if (type == CORE_INT || type == CORE_FLOAT) {
        reader_complain(reader, value, "'%s' needs a unit (ms, s, m or h), not %s", setting->key,
                        yaml_value_describe(reader->arena, value));
        return;
    }
    reader_mismatch(reader, value, setting->key, "a duration like 250ms, 5s or 1m30s");
}

SETTING_READER(read_duration)
{
    nanos *duration = target;
    nanos taken = 0;
    nanos max = setting->max != 0 ? setting->max : SCENARIO_DURATION_MAX;
    char limit[NANOS_TEXT_MAX];
    if (value->kind != VALUE_SCALAR || !units_parse_duration(value->text, &taken)) {
        complain_about_duration(reader, setting, value);
        return;
    }
    const char *given = yaml_value_describe(reader->arena, value);
    if (taken < setting->min && setting->min == 1) {
        reader_complain(reader, value, "'%s' must be above 0s", setting->key);
        return;
    }
    if (taken < setting->min) {
        nanos_text(setting->min, limit);
        reader_complain(reader, value, "'%s' must be at least %s, not %s", setting->key, limit,
                        given);
        return;
    }
    if (taken > max) {
        nanos_text(max, limit);
        reader_complain(reader, value, "'%s' must be at most %s, not %s", setting->key, limit,
                        given);
        return;
    }
    *duration = taken;
}

bool reader_take_count(struct reader *reader, const struct setting *setting,
                       const struct yaml_value *value, int64_t *ret)
{
    int64_t taken = 0;
    int64_t max = setting->max != 0 ? setting->max : UINT32_MAX;
    bool is_scalar = value->kind == VALUE_SCALAR;
    bool is_int = is_scalar && yaml_value_type_unquoted(value) == CORE_INT;
    bool fits = is_int ? yaml_value_int(value, &taken)
                       : is_scalar && units_parse_count(value->text, &taken);
    if (!is_int && !fits) {
        reader_mismatch(reader, value, setting->key, "a whole number");
        return false;
    }
    if (!fits || taken < setting->min || taken > max) {
        reader_complain(reader, value,
                        "'%s' must be between %" PRId64 " and %" PRId64 ", not %.40s", setting->key,
                        setting->min, max, value->text);
        return false;
    }
    *ret = taken;
    return true;
}

SETTING_READER(read_count)
{
    uint32_t *count = target;
    int64_t taken = 0;
    if (reader_take_count(reader, setting, value, &taken)) {
        *count = (uint32_t)taken;
    }
}

SETTING_READER(read_ratio)
{
    uint32_t *ratio = target;
    int64_t taken = 0;
    int64_t max = setting->max != 0 ? setting->max : RATIO_ONE;
    if (value->kind != VALUE_SCALAR || !units_parse_ratio(value->text, &taken)) {
        reader_mismatch(reader, value, setting->key, "a ratio like 0.5 or 50%");
        return;
    }
    if (taken < setting->min || taken > max) {
        reader_complain(reader, value,
                        setting->min > 0 ? "'%s' must be above 0 and at most 1 (100%%), not %.40s"
                                         : "'%s' must be between 0 and 1 (100%%), not %.40s",
                        setting->key, value->text);
        return;
    }
    *ratio = (uint32_t)taken;
}

static void read_bytes(struct reader *reader, const struct setting *setting,
                       const struct yaml_value *value, bool a_second, uint64_t *bytes)
{
    int64_t taken = 0;
    bool is_scalar = value->kind == VALUE_SCALAR;
    bool fits = is_scalar && (a_second ? units_parse_byte_rate(value->text, &taken)
                                       : units_parse_size(value->text, &taken));
    if (!fits) {
        reader_mismatch(reader, value, setting->key,
                        a_second ? "a rate like 100B/s or 64KiB/s" : "a size like 100B or 64KiB");
        return;
    }
    if (taken < setting->min || taken > setting->max) {
        reader_complain(
            reader, value, "'%s' must be between %" PRId64 " and %" PRId64 " bytes%s, not %.40s",
            setting->key, setting->min, setting->max, a_second ? " a second" : "", value->text);
        return;
    }
    *bytes = (uint64_t)taken;
}

SETTING_READER(read_size)
{
    read_bytes(reader, setting, value, false, target);
}

SETTING_READER(read_byte_rate)
{
    read_bytes(reader, setting, value, true, target);
}

SETTING_READER(read_bool)
{
    bool taken = false;
    size_t index = 0;
    if (setting->words != nullptr) {
        if (reader_take_word(reader, value, setting->key, setting->words, 2, &index)) {
            *(bool *)target = index == 1;
        }
    } else if (yaml_value_truth(value, &taken)) {
        *(bool *)target = taken;
    } else {
        reader_mismatch(reader, value, setting->key, "true or false");
    }
}

SETTING_READER(read_true)
{
    bool taken = true;
    (void)target;
    read_bool(reader, setting, value, &taken);
    if (!taken) {
        reader_complain(reader, value, "'%s' is true, or left out", setting->key);
    }
}

SETTING_READER(read_elsewhere)
{
    (void)reader;
    (void)setting;
    (void)value;
    (void)target;
}

static const char *list_words(struct arena *arena, const char *const *words, size_t count)
{
    char buffer[ERROR_TEXT_MAX / 2];
    struct text list;
    text_init(&list, buffer, sizeof(buffer));
    for (size_t i = 0; i < count; i++) {
        const char *gap = i + 1 == count ? " or " : ", ";
        text_printf(&list, "%s%s", i == 0 ? "" : gap, words[i]);
    }
    return arena_copy(arena, list.data, list.length);
}

bool reader_take_word(struct reader *reader, const struct yaml_value *value, const char *key,
                      const char *const *words, size_t count, size_t *ret)
{
    size_t index = value->kind == VALUE_SCALAR ? typed_find(value->text, words, count) : count;
    if (index < count) {
        *ret = index;
        return true;
    }
    const char *suggestion =
        yaml_value_is_text(value) ? reader_suggest(reader, value->text, words, count) : "";
    const char *expected =
        arena_printf(reader->arena, "%s", list_words(reader->arena, words, count));
    if (suggestion[0] == '\0') {
        reader_mismatch(reader, value, key, expected);
        return false;
    }
    reader_complain(reader, value, "'%s' must be %s, not %s%s", key, expected,
                    yaml_value_describe(reader->arena, value), suggestion);
    return false;
}

bool reader_take_list(struct reader *reader, const struct yaml_value **value, const char *key,
                      const char *expected, size_t max)
{
    if (yaml_value_is_null(*value)) {
        reader_mismatch(reader, *value, key, expected);
        return false;
    }
    *value = yaml_value_as_list(reader->arena, *value);
    if ((*value)->count > max) {
        reader_complain(reader, *value, "'%s' has %zu items, at most %zu are read", key,
                        (*value)->count, max);
        return false;
    }
    return true;
}
