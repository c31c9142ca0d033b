/* Puts the program of `--client` in the place of a scenario's client, and tells it the settings
   of that client as JSON. */
#include "scenario/read/client_override.h"

#include "base/check.h"
#include "scenario/defaults.h"
#include "scenario/section_keys.h"

#include <jansson.h>
#include <stdlib.h>
#include <string.h>

/* ---- the line ---- */

/* Copies one word, without its quotes, to *end. Returns where the line goes on, nullptr: a quote
   has no end. */
static const char *take_word(const char *at, char **end)
{
    while (*at != '\0' && *at != ' ' && *at != '\t') {
        if (*at != '\'' && *at != '"') {
            *(*end)++ = *at++;
            continue;
        }
        const char *close = strchr(at + 1, *at);
        if (close == nullptr) {
            return nullptr;
        }
        size_t length = (size_t)(close - at) - 1;
        memcpy(*end, at + 1, length);
        *end += length;
        at = close + 1;
    }
    *(*end)++ = '\0';
    return at;
}

/* Parted by blanks; '...' and "..." keep theirs together. nullptr: no word, or a quote without its
   end. */
static const char *const *words_of(struct arena *arena, const char *line, size_t *ret_count)
{
    const char **words = ARENA_ARRAY(arena, const char *, strlen(line) / 2 + 2);
    char *end = arena_alloc(arena, strlen(line) + 2);
    size_t count = 0;
    for (const char *at = line + strspn(line, " \t"); *at != '\0'; at += strspn(at, " \t")) {
        words[count++] = end;
        at = take_word(at, &end);
        if (at == nullptr) {
            return nullptr;
        }
    }
    words[count] = nullptr;
    *ret_count = count;
    return count > 0 ? words : nullptr;
}

/* ---- the settings ---- */

static json_t *milliseconds(nanos length)
{
    if (length == NANOS_NEVER) {
        return json_null();
    }
    return length % NANOS_PER_MS == 0 ? json_integer(length / NANOS_PER_MS)
                                      : json_real((double)length / (double)NANOS_PER_MS);
}

static json_t *failback_of(const struct client_settings *client)
{
    if (client->failback == FAILBACK_AFTER) {
        return milliseconds(client->failback_after);
    }
    return json_string(client->failback == FAILBACK_STICKY ? "sticky" : "immediate");
}

static json_t *words_of_flags(const struct setting *setting, unsigned flags)
{
    json_t *list = json_array();
    for (size_t i = 0; setting->words[i] != nullptr; i++) {
        if (flags & 1U << i) {
            json_array_append_new(list, json_string(setting->words[i]));
        }
    }
    return list;
}

/* Null stands for what is off, and for what has no limit. Mappings are one level deep. */
// NOLINTNEXTLINE(misc-no-recursion)
static json_t *value_of(const struct setting *setting, const struct client_settings *client)
{
    const void *value = (const char *)client + setting->offset;
    switch (setting->type) {
    case SETTING_DURATION: /* less than can be asked for: off */
        return *(const nanos *)value < setting->min ? json_null()
                                                    : milliseconds(*(const nanos *)value);
    case SETTING_COUNT:
        return *(const uint32_t *)value == UINT32_MAX ? json_null()
                                                      : json_integer(*(const uint32_t *)value);
    case SETTING_RATIO:
        return *(const uint32_t *)value == BUDGET_NONE
                   ? json_null()
                   : json_real((double)*(const uint32_t *)value / RATIO_ONE);
    case SETTING_BOOL:
        return setting->words != nullptr ? json_string(setting->words[*(const bool *)value])
                                         : json_boolean(*(const bool *)value);
    case SETTING_WORD:
        return json_string(setting->words[*(const unsigned *)value]);
    case SETTING_PATH:
    case SETTING_TEXT:
        return json_string(*(const char *const *)value);
    case SETTING_FLAGS:
        return words_of_flags(setting, *(const unsigned *)value);
    case SETTING_OWN:
        return failback_of(client);
    case SETTING_SECONDS:
    case SETTING_RATE:
    case SETTING_SIZE:
    case SETTING_BYTE_RATE:
    case SETTING_TEXTS:
    case SETTING_COMMAND:
    case SETTING_URL:
    case SETTING_MAP:
        break;
    }
    bool is_off =
        setting->enabled != 0 && !*(const bool *)((const char *)client + setting->enabled);
    json_t *map = is_off ? json_null() : json_object();
    for (const struct setting *part = setting->parts; !is_off && part->key != nullptr; part++) {
        json_object_set_new(map, part->key, value_of(part, client));
    }
    return map;
}

/* What a built-in client knows, and no program. */
static const char *options_of(struct arena *arena, const struct client_settings *client)
{
    json_t *options = json_object();
    for (const struct setting *setting = client_keys; setting->key != nullptr; setting++) {
        if ((setting->only & IN_RESILIENT) && strcmp(setting->key, "instances") != 0) {
            json_object_set_new(options, setting->key, value_of(setting, client));
        }
    }
    char *text = json_dumps(options, JSON_COMPACT | JSON_REAL_PRECISION(15)); /* 0.1 stays 0.1 */
    CHECK(text != nullptr);
    const char *kept = arena_copy(arena, text, strlen(text));
    free(text);
    json_decref(options);
    return kept;
}

/* ---- both ---- */

void client_override_apply(struct reader *reader, const char *line)
{
    struct client_settings *client = &reader->scenario->client;
    struct source_at at = {.file = arena_printf(reader->arena, "--client %s", line)};
    size_t count = 0;
    const char *const *words = words_of(reader->arena, line, &count);
    if (words == nullptr) {
        reader_complain_at(reader, at, "a program is wanted, and the end of every quote");
        return;
    }
    if (client->profile == PROFILE_DIRECT) {
        reader_complain_at(reader, at,
                           "the client of this scenario is one URL ('direct'): what stands there "
                           "is under test, and no other client can take its place");
        return;
    }
    if (client->page.given) {
        reader_complain_at(
            reader, at, "the client of this scenario is a page, and no program can take its place");
        return;
    }
    struct client_settings program = defaults_client(PROFILE_EXEC, reader->scenario->node_count);
    program.exec = (struct command_line){.words = words, .count = count, .at = at};
    program.exec_here = true;
    program.options =
        client->profile == PROFILE_EXEC ? client->options : options_of(reader->arena, client);
    program.order = client->order;
    program.instances = client->instances;
    program.at = client->at;
    *client = program;
}
