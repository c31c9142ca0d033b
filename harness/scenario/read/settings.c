/* Reads a mapping by the rows of a table, and complains about each key that does not fit.

   For example, the row

     KEY("slow", DURATION, slow, .min = 1, .about = "...")

   of struct traffic turns `slow: 200ms` into traffic.slow = 200000000. `slow: fast` gets the
   complaint "'slow' must be a duration like 250ms, 5s or 1m30s, not 'fast'", and `slwo: 200ms`
   gets "unknown key 'slwo' in 'traffic' (did you mean 'slow'?)".

   A row whose value is like no other names a reader of its own, which stands in the file of its
   section. The readers of the usual types are in setting_types.c. */
#include "scenario/read/settings.h"

#include "base/check.h"
#include "base/text.h"
#include "scenario/read/meant.h"
#include "scenario/read/reader.h"
#include "scenario/read/typed.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#define SUGGEST_WORDS_MAX 64

static bool is_known_mistake(const struct diagnostics *list, struct source_at at, const char *text)
{
    for (size_t i = 0; i < list->count; i++) {
        const struct diagnostic *item = &list->items[i];
        if (item->at.line == at.line && item->at.column == at.column && item->at.file == at.file &&
            strcmp(item->text, text) == 0) {
            return true;
        }
    }
    return false;
}

[[gnu::format(printf, 3, 0)]]
static void complain(struct reader *reader, struct source_at at, const char *format,
                     va_list arguments)
{
    char text[ERROR_TEXT_MAX];
    int length = vsnprintf(text, sizeof(text), format, arguments);
    CHECK(length > 0);
    if (!is_known_mistake(reader->diagnostics, at, text)) {
        diagnostics_add(reader->diagnostics, at, "%s", text);
    }
}

void reader_complain(struct reader *reader, const struct yaml_value *value, const char *format, ...)
{
    reader->mistakes++;
    if (value->tag != nullptr) {
        return;
    }
    va_list arguments;
    va_start(arguments, format);
    complain(reader, value->at, format, arguments);
    va_end(arguments);
}

void reader_complain_at(struct reader *reader, struct source_at at, const char *format, ...)
{
    reader->mistakes++;
    va_list arguments;
    va_start(arguments, format);
    complain(reader, at, format, arguments);
    va_end(arguments);
}

void reader_mismatch(struct reader *reader, const struct yaml_value *value, const char *key,
                     const char *expected)
{
    if (yaml_value_is_null(value)) {
        reader_complain(reader, value, "'%s' is empty: it must be %s", key, expected);
        return;
    }
    bool is_mapping = text_has_prefix(expected, "a mapping");
    reader_complain(reader, value, "'%s' must be %s, not %s%s", key, expected,
                    yaml_value_describe(reader->arena, value),
                    is_mapping ? meant_mapping(reader, "", value) : "");
}

const char *reader_suggest(struct reader *reader, const char *word, const char *const *words,
                           size_t count)
{
    if (count > SUGGEST_WORDS_MAX || reader->diagnostics->count == DIAGNOSTICS_MAX) {
        return "";
    }
    const char *nearest = text_nearest(word, words, count);
    return nearest != nullptr ? arena_printf(reader->arena, " (did you mean '%s'?)", nearest) : "";
}

static bool is_taken(const struct section *section, const struct setting *setting)
{
    return setting->only == 0 || section->variant == 0 || (setting->only & section->variant) != 0;
}

struct source_at key_place(const struct yaml_value *map, const char *key)
{
    const struct yaml_value *value = yaml_value_get(map, key);
    return value != nullptr ? value->at : map->at;
}

static const struct setting *find_setting(const struct section *section, const char *key)
{
    const char *words[SECTION_KEYS_MAX] = {nullptr};
    size_t count = 0;
    while (section->keys[count].key != nullptr) {
        CHECK(count < SECTION_KEYS_MAX);
        words[count] = section->keys[count].key;
        count++;
    }
    size_t index = typed_find(key, words, count);
    return index < count ? &section->keys[index] : nullptr;
}

static void complain_about_key(struct reader *reader, const struct section *section,
                               const struct yaml_value *key)
{
    const char *words[SECTION_KEYS_MAX];
    const char *where = section->where;
    size_t count = 0;
    for (const struct setting *setting = section->keys; setting->key != nullptr; setting++) {
        if (is_taken(section, setting)) {
            words[count++] = setting->key;
        }
    }
    reader_complain(reader, key, "unknown key %s%s%s%s", yaml_text_quote(reader->arena, key->text),
                    where != nullptr ? " in " : "", where != nullptr ? where : "",
                    meant_key(reader, where != nullptr ? where : "a scenario", key->text, words,
                              nullptr, count));
}

static SETTING_READER(read_seconds)
{
    nanos taken = 0;
    read_duration(reader, setting, value, &taken);
    if (taken % NANOS_PER_S != 0) {
        reader_complain(reader, value, "'%s' is sent in whole seconds", setting->key);
        return;
    }
    *(nanos *)target = taken;
}

static size_t word_count(const struct setting *setting)
{
    size_t count = 0;
    while (setting->words[count] != nullptr) {
        count++;
    }
    return count;
}

static SETTING_READER(read_word)
{
    size_t index = 0;
    if (reader_take_word(reader, value, setting->key, setting->words, word_count(setting),
                         &index)) {
        *(unsigned *)target = (unsigned)index;
    }
}

static SETTING_READER(read_flags)
{
    unsigned *flags = target;
    if (!reader_take_list(reader, &value, setting->key, setting->form, LIST_ITEMS_MAX)) {
        return;
    }
    *flags = 0;
    for (size_t i = 0; i < value->count; i++) {
        size_t index = 0;
        if (reader_take_word(reader, value->items[i], setting->key, setting->words,
                             word_count(setting), &index)) {
            *flags |= 1U << index;
        }
    }
}

/* "the health check of profile 'none'" */
static const char *name_of_part(struct reader *reader, const struct setting *setting)
{
    if (reader->section->variant_name == nullptr) {
        return nullptr;
    }
    char *name =
        arena_printf(reader->arena, "the %s of %s", setting->key, reader->section->variant_name);
    for (char *joint = strchr(name, '_'); joint != nullptr; joint = strchr(joint, '_')) {
        *joint = ' ';
    }
    return name;
}

/* The same variants as of the mapping around it take its keys. */
SETTING_READER(read_mapping)
{
    bool *enabled = setting->enabled != 0 ? (bool *)((char *)target + setting->enabled) : nullptr;
    struct section section = {
        .where = arena_printf(reader->arena, "'%s'", setting->key),
        .keys = setting->parts,
        .variant = reader->section->variant,
        .variant_name = name_of_part(reader, setting),
    };
    bool is_off = enabled != nullptr && value->kind == VALUE_SCALAR &&
                  typed_is_among(value->text, "none no off false disabled");
    if (setting->form != nullptr && value->kind != VALUE_MAP && !is_off) {
        reader_mismatch(reader, value, setting->key, setting->form);
    } else if ((is_off || read_settings(reader, &section, value, target)) && enabled != nullptr) {
        *enabled = !is_off;
    }
}

/* A reader of the row's own comes first. */
static SETTING_READER(read_value)
{
    static SETTING_READER((*const of_type[])) = {
        [SETTING_OWN] = read_elsewhere,       [SETTING_DURATION] = read_duration,
        [SETTING_SECONDS] = read_seconds,     [SETTING_COUNT] = read_count,
        [SETTING_RATIO] = read_ratio,         [SETTING_SIZE] = read_size,
        [SETTING_BYTE_RATE] = read_byte_rate, [SETTING_BOOL] = read_bool,
        [SETTING_WORD] = read_word,           [SETTING_TEXT] = read_text,
        [SETTING_PATH] = read_path,           [SETTING_FLAGS] = read_flags,
        [SETTING_COMMAND] = read_command,     [SETTING_URL] = read_url,
        [SETTING_MAP] = read_mapping,
    };
    (setting->read != nullptr ? setting->read : of_type[setting->type])(reader, setting, value,
                                                                        target);
}

static void read_pair(struct reader *reader, const struct section *section,
                      const struct yaml_value *map, const struct yaml_pair *pair, char *ret)
{
    const struct setting *setting = find_setting(section, pair->key->text);
    const char *prefix = section->free_prefix;
    if (section->first != (setting != nullptr && setting->first)) {
        return;
    }
    if (setting == nullptr) {
        if (prefix == nullptr || !text_has_prefix(pair->key->text, prefix)) {
            complain_about_key(reader, section, pair->key);
        }
        return;
    }
    const struct yaml_pair *twin = yaml_value_pair(map, setting->key);
    if (twin != pair) {
        reader_complain(reader, pair->key, "'%s' and '%s' are one key: leave one of them",
                        twin->key->text, pair->key->text);
    } else if (is_taken(section, setting)) {
        read_value(reader, setting, pair->value, ret + setting->offset);
    } else {
        reader_complain(reader, pair->key, "%s takes no '%s'%s", section->variant_name,
                        setting->key, meant_elsewhere(reader, section->variant_name, setting->key));
    }
}

bool read_settings(struct reader *reader, const struct section *section,
                   const struct yaml_value *value, void *ret)
{
    const char *where = section->where != nullptr ? section->where : "a scenario";
    if (value->kind != VALUE_MAP) {
        reader_complain(reader, value, "%s must be a mapping, not %s%s", where,
                        yaml_value_describe(reader->arena, value),
                        meant_mapping(reader, where, value));
        return false;
    }
    const struct section *around = reader->section;
    reader->section = section;
    for (size_t i = 0; i < value->count; i++) {
        read_pair(reader, section, value, &value->pairs[i], ret);
    }
    reader->section = around;
    for (const struct setting *setting = section->keys; setting->key != nullptr; setting++) {
        if (setting->required && setting->first == section->first && is_taken(section, setting) &&
            yaml_value_get(value, setting->key) == nullptr) {
            reader_complain(reader, value, "%s needs the key '%s'", where, setting->key);
        }
    }
    return true;
}
