#include "scenario/register.h"

#include "base/text.h"
#include "scenario/scenario.h"

#include <inttypes.h>
#include <string.h>

#define DIGITS       "0123456789"
#define ID_LETTERS   DIGITS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ-_.~:@=+/"
#define VALUE_PREFIX "7000"
#define NUMBER_WIDTH 8
#define RUN_ID_MASK  ((UINT64_C(1) << 52) - 1) /* 13 hexadecimal digits */

static_assert(SCENARIO_REQUESTS_MAX < 100000000, "a number has eight digits");

static void fill(struct text *text, const char *pattern, const struct register_words *words)
{
    for (const char *at = strstr(pattern, "$("); at != nullptr; at = strstr(pattern, "$(")) {
        text_add_bytes(text, pattern, (size_t)(at - pattern));
        if (text_has_prefix(at, "$(key)")) {
            text_printf(text, "bascule%013" PRIx64 "%0*u", words->run_id & RUN_ID_MASK,
                        NUMBER_WIDTH, words->key);
        } else if (text_has_prefix(at, "$(value)")) {
            text_printf(text, VALUE_PREFIX "%0*u", NUMBER_WIDTH, words->value);
        } else if (text_has_prefix(at, "$(id)") && words->id != nullptr) {
            text_add(text, words->id);
        } else {
            text_add(text, "$");
            pattern = at + 1;
            continue;
        }
        pattern = strchr(at, ')') + 1;
    }
    text_add(text, pattern);
}

const char *register_fill(struct arena *arena, struct register_buffer *buffer, const char *pattern,
                          const struct register_words *words)
{
    struct text text;

    while (pattern != nullptr) {
        if (buffer->capacity > 0) {
            text_init(&text, buffer->bytes, buffer->capacity);
            fill(&text, pattern, words);
            if (!text.overflowed) {
                return text.data;
            }
        }
        buffer->capacity = 2 * buffer->capacity + strlen(pattern) + 1;
        buffer->bytes = arena_alloc(arena, buffer->capacity);
    }
    return nullptr;
}

uint32_t register_value_of(uint16_t status, const char *text)
{
    const size_t length = strlen(VALUE_PREFIX) + NUMBER_WIDTH;
    uint32_t value = 0;

    if (status == 204 || status == 404 || status == 410) {
        return REGISTER_NOTHING;
    }
    if (status < 200 || status >= 300 || text == nullptr) {
        return REGISTER_UNKNOWN;
    }
    if (!text_has_prefix(text, VALUE_PREFIX) || strspn(text, DIGITS) != length ||
        (text[length] != '\0' &&
         !text_equal(text + length, ".0"))) { /* It may be kept as a real. */
        return text[0] == '\0' ? REGISTER_NOTHING : REGISTER_FOREIGN;
    }
    for (size_t i = strlen(VALUE_PREFIX); i < length; i++) {
        value = 10 * value + (uint32_t)(text[i] - '0');
    }
    return value;
}

bool register_is_id(const char *text)
{
    size_t length = text != nullptr ? strspn(text, ID_LETTERS) : 0;

    return length > 0 && length <= REGISTER_ID_MAX && text[length] == '\0';
}

bool register_step_has(const struct traffic_request *step, const char *word)
{
    return (step->path != nullptr && strstr(step->path, word) != nullptr) ||
           (step->body != nullptr && strstr(step->body, word) != nullptr);
}
