/* Structs as entries of a mapping, by the rows of a table: what differs from the defaults. */
#include "base/text.h"
#include "scenario/scenario_client.h"
#include "scenario/write/yaml_writer.h"

#include <inttypes.h>
#include <string.h>

static_assert(sizeof(enum setting_type) == sizeof(unsigned), "enums are read as numbers");

static bool is_enabled(const struct setting *setting, const void *target)
{
    return setting->enabled == 0 || *(const bool *)((const char *)target + setting->enabled);
}

static void write_flags(struct yaml_writer *yaml, const struct setting *setting, unsigned flags)
{
    write_open(yaml, "[");
    for (size_t i = 0; setting->words[i] != nullptr; i++) {
        if (flags & 1U << i) {
            write_item(yaml);
            write_bare(yaml, setting->words[i]);
        }
    }
    write_close(yaml, "]");
}

static void write_if_any(struct yaml_writer *yaml, const char *text)
{
    if (text != nullptr) {
        write_text(yaml, text);
    }
}

static void write_command(struct yaml_writer *yaml, const struct command_line *command)
{
    if (command->count > 0) {
        write_texts(yaml, command->words, command->count);
    }
}

void write_value(struct yaml_writer *yaml, const struct setting *setting, const void *target)
{
    static const char *const truths[] = {"false", "true"};
    const char *const *const *list = target;
    if (setting->write != nullptr) {
        setting->write(yaml, target);
        return;
    }
    switch (setting->type) {
    case SETTING_OWN:
    case SETTING_MAP:
        return;
    case SETTING_DURATION:
    case SETTING_SECONDS:
        write_duration(yaml, *(const nanos *)target);
        return;
    case SETTING_COUNT:
        write_format(yaml, "%" PRIu32, *(const uint32_t *)target);
        return;
    case SETTING_RATIO:
        write_ratio(yaml, *(const uint32_t *)target);
        return;
    case SETTING_RATE:
        write_rate(yaml, *(const uint64_t *)target);
        return;
    case SETTING_SIZE:
    case SETTING_BYTE_RATE:
        write_size(yaml, *(const uint64_t *)target);
        write_bare(yaml, setting->type == SETTING_BYTE_RATE ? "/s" : "");
        return;
    case SETTING_BOOL:
        write_bare(yaml,
                   (setting->words != nullptr ? setting->words : truths)[*(const bool *)target]);
        return;
    case SETTING_WORD:
        write_bare(yaml, setting->words[*(const unsigned *)target]);
        return;
    case SETTING_TEXT:
    case SETTING_PATH:
        write_if_any(yaml, *(const char *const *)target);
        return;
    case SETTING_TEXTS:
        write_texts(yaml, *list, *(const size_t *)(list + 1));
        return;
    case SETTING_FLAGS:
        write_flags(yaml, setting, *(const unsigned *)target);
        return;
    case SETTING_COMMAND:
        write_command(yaml, target);
        return;
    case SETTING_URL:
        write_if_any(yaml, ((const struct scenario_url *)target)->text);
        return;
    }
}

/* What is written like the default need not be written. */
// NOLINTNEXTLINE(misc-no-recursion): mappings are not deep
static bool is_default(struct yaml_writer *yaml, const struct setting *setting, const void *value,
                       const void *defaults)
{
    const char *target = (const char *)value + setting->offset;
    const char *usual = (const char *)defaults + setting->offset;
    if (setting->type == SETTING_MAP) {
        bool is_alike = is_enabled(setting, target) == is_enabled(setting, usual);
        for (const struct setting *part = setting->parts;
             is_alike && is_enabled(setting, target) && part->key != nullptr; part++) {
            is_alike = is_default(yaml, part, target, usual);
        }
        return is_alike;
    }
    size_t begin = yaml->length;
    write_value(yaml, setting, target);
    size_t length = yaml->length - begin;
    write_value(yaml, setting, usual);
    bool is_alike = yaml->length == begin + 2 * length &&
                    memcmp(yaml->data + begin, yaml->data + begin + length, length) == 0;
    yaml_writer_cut(yaml, begin);
    return is_alike;
}

// NOLINTNEXTLINE(misc-no-recursion)
void write_settings(struct yaml_writer *yaml, const struct setting *settings, const void *value,
                    const void *defaults)
{
    for (const struct setting *setting = settings; setting->key != nullptr; setting++) {
        const char *target = (const char *)value + setting->offset;
        size_t before = yaml->length;
        if (!setting->required && is_default(yaml, setting, value, defaults)) {
            continue;
        }
        write_key(yaml, setting->key);
        size_t begin = yaml->length;
        if (setting->type != SETTING_MAP) {
            write_value(yaml, setting, target);
        } else if (!is_enabled(setting, target)) {
            write_bare(yaml, "none");
        } else {
            write_open(yaml, "{");
            write_settings(yaml, setting->parts, target, (const char *)defaults + setting->offset);
            write_close(yaml, "}");
        }
        if (yaml->length == begin) { /* it has no value */
            yaml_writer_cut(yaml, before);
        }
    }
}

void write_mapping(struct yaml_writer *yaml, const char *key, const struct setting *settings,
                   const void *value, const void *defaults)
{
    const struct setting map[] = {{.key = key, .type = SETTING_MAP, .parts = settings},
                                  {.key = nullptr}};
    write_settings(yaml, map, value, defaults);
}
