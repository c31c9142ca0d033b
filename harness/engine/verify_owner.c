/* Whose record has a question found? A write of {"id": "order-$(request)"} that is asked for by
   `field: id` shows its own number there. With another number the answer is of another write: a
   search for order-49 has found order-490, or a standby has numbered its records anew. */
#include "base/text.h"
#include "engine/verify.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

static const char number_mark[] = "$(request)";

/* Returns where the value of the first member of that name begins, behind its quote if it has one;
   or nullptr. */
static const char *find_value(const char *body, const char *name)
{
    const size_t length = strlen(name);

    for (const char *at = strchr(body, '"'); at != nullptr; at = strchr(at + 1, '"')) {
        if (!text_has_prefix(at + 1, name) || at[length + 1] != '"') {
            continue;
        }
        const char *colon = at + length + 2 + strspn(at + length + 2, " \t\r\n");
        if (*colon == ':') {
            const char *value = colon + 1 + strspn(colon + 1, " \t\r\n");
            return value + (*value == '"');
        }
    }
    return nullptr;
}

bool engine_verify_shows_another_write(const struct engine *engine, uint32_t request,
                                       const char *shown)
{
    const struct scenario *scenario = engine->scenario;
    const char *field = scenario->verify.question.field;
    const char *last_dot = strrchr(field, '.');
    const char *written = find_value(scenario->traffic.requests[engine->requests[request].mix].body,
                                     last_dot != nullptr ? last_dot + 1 : field);

    if (written == nullptr || shown == nullptr) {
        return false;
    }
    while (*written == *shown && *shown != '\0' && *written != '"') {
        written++;
        shown++;
    }
    if (!text_has_prefix(written, number_mark) || !isdigit((unsigned char)*shown)) {
        return false;
    }
    /* Where the number runs on into more digits, nobody knows where it ends. */
    const char *rest = written + strlen(number_mark);
    if (isdigit((unsigned char)*rest) || *rest == '$') {
        return false;
    }
    const unsigned long long number = strtoull(shown, nullptr, 10);
    return number != request && number < scenario_request_count(scenario);
}
