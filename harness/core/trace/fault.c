/* How is a fault told? From the table of its keys, for example: "slow, by 200ms, ratio 50%, for
   5s". */
#include "core/trace/parts.h"

#include <inttypes.h>
#include <string.h>

enum { PPM_PER_PERCENT = 10000 };

/* "retry_after" is told as ", retry after". */
static void add_name(struct text *text, const char *key, size_t length)
{
    text_add(text, ", ");
    for (size_t i = 0; i < length; i++) {
        text_add_bytes(text, key[i] == '_' ? " " : &key[i], 1);
    }
}

static void add_length(struct text *text, const char *key, nanos time)
{
    char buffer[NANOS_TEXT_MAX];

    add_name(text, key, strlen(key));
    text_printf(text, " %s", nanos_text(time, buffer));
}

static void add_ratio(struct text *text, const char *key, uint32_t ppm)
{
    if (ppm == RATIO_ONE) {
        return;
    }
    text_printf(text, ", %s %" PRIu32, key, ppm / PPM_PER_PERCENT);
    if (ppm % PPM_PER_PERCENT != 0) {
        text_printf(text, ".%04" PRIu32, ppm % PPM_PER_PERCENT);
    }
    text_add(text, "%");
}

/* Parameters that have their usual value are left out. */
static void add_parameter(struct text *text, const struct setting *setting, const void *value)
{
    const char *key = setting->key;

    switch (setting->type) {
    case SETTING_DURATION:
        add_length(text, key, *(const nanos *)value);
        return;
    case SETTING_SECONDS:
        if (*(const nanos *)value > 0) {
            add_length(text, key, *(const nanos *)value);
        }
        return;
    case SETTING_RATIO:
        add_ratio(text, key, *(const uint32_t *)value);
        return;
    case SETTING_SIZE: /* "after_bytes" is told as ", after 20 bytes" */
        add_name(text, key, strcspn(key, "_"));
        text_printf(text, " %" PRIu64 " bytes", *(const uint64_t *)value);
        return;
    case SETTING_BYTE_RATE:
        text_printf(text, ", %" PRIu64 " bytes/s", *(const uint64_t *)value);
        return;
    case SETTING_BOOL:
        if (*(const bool *)value) {
            add_name(text, key, strlen(key));
        }
        return;
    case SETTING_WORD: /* "direction: in" is told as ", inwards" */
        if (setting == &fault_keys[FAULT_KEY_DISK_HOW] ||
            (*(const unsigned *)value > 0 && setting != &fault_keys[FAULT_KEY_DIRECTION])) {
            text_printf(text, ", %s %s", key, setting->words[*(const unsigned *)value]);
        } else if (*(const unsigned *)value > 0) {
            text_printf(text, ", %swards", setting->words[*(const unsigned *)value]);
        }
        return;
    case SETTING_PATH:
        if (*(const char *const *)value != nullptr) {
            text_printf(text, ", %s %s", key, *(const char *const *)value);
        }
        return;
    case SETTING_TEXT: /* a body may be long, and have several lines */
    case SETTING_OWN:
    case SETTING_COUNT:
    case SETTING_RATE:
    case SETTING_FLAGS:
    case SETTING_TEXTS:
    case SETTING_COMMAND:
    case SETTING_URL:
    case SETTING_MAP:
        return;
    }
}

void trace_fault_words(struct text *text, const struct fault *fault)
{
    const struct fault_parameters *parameters = &fault->parameters;

    for (uint32_t i = 0; i < parameters->status_count; i++) {
        text_printf(text, "%s%u", i == 0 ? ", status " : " ", parameters->statuses[i]);
    }
    for (unsigned key = 0; key < FAULT_KEYS && fault->kind != FAULT_FLAP; key++) {
        if (key != FAULT_KEY_FOR && fault_has_key(fault, (enum fault_key)key)) {
            add_parameter(text, &fault_keys[key], (const char *)fault + fault_keys[key].offset);
        }
    }
}

void trace_add_fault(struct trace_story *story, const struct fault *fault)
{
    struct text *text = &story->text;

    text_add(text, fault_kind_word(fault->kind));
    trace_fault_words(text, fault);
    if (fault->kind == FAULT_FLAP) {
        add_length(text, fault_kind_word(scenario_fault_acts_as(fault)), fault->parameters.down);
        add_length(text, "every", fault->parameters.every);
    }
    if (fault->hold != NANOS_NEVER) {
        add_length(text, "for", fault->hold);
    }
}
