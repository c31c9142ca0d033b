/* Reads the little that is known of the messages of other people's streams. */
#include "world/http/stream_message.h"

#include "base/fnv.h"
#include "core/journal/journal.h"
#include "file/foreign_json.h"

#include <jansson.h>
#include <string.h>
#include <strings.h>

enum { TRAIT_BITS = 53 /* so many a number of JSON holds */ };

const char *const stream_message_heartbeats[] = {"ping",       "pong",  "heartbeat", "keepalive",
                                                 "keep-alive", "error", NULL};

const char *const stream_message_type_members[] = {"type", "event", "op", "action", NULL};

static bool is_heartbeat(const char *text, size_t length)
{
    for (const char *const *word = stream_message_heartbeats; *word != NULL; word++) {
        if (length == strlen(*word) && strncasecmp(text, *word, length) == 0) {
            return true;
        }
    }
    return false;
}

static uint64_t add_word(uint64_t hash, const char *word)
{
    return fnv_add(hash, word, strlen(word) + 1);
}

static uint64_t trait_of(uint64_t family, const char *name)
{
    uint64_t hash = add_word(family, name);
    uint64_t bits = 0;

    for (int i = 0; i < STREAM_BITS_A_TRAIT; i++, hash /= TRAIT_BITS) {
        bits |= UINT64_C(1) << hash % TRAIT_BITS;
    }
    return bits;
}

static bool has_digit(const char *bytes, size_t length)
{
    for (size_t i = 0; i < length; i++) {
        if (bytes[i] >= '0' && bytes[i] <= '9') {
            return true;
        }
    }
    return false;
}

static bool tells_an_error(const json_t *value)
{
    const json_t *error = json_object_get(value, "error");

    return json_string_length(error) > 0 || json_object_size(error) > 0 ||
           json_array_size(json_object_get(value, "errors")) > 0;
}

/* A message that names its type is known by that alone, and so is one that tells an error. What is
   no object of JSON has only one trait: figures, or none. Messages of two types share no trait,
   since a kind may lack one. */
static uint64_t traits_of(const char *type, json_t *value, const char *bytes, size_t length)
{
    uint64_t family = add_word(add_word(FNV_START, type), tells_an_error(value) ? "error" : "");
    bool is_named = tells_an_error(value);

    for (const char *const *name = stream_message_type_members; *name != NULL; name++) {
        const char *word = json_string_value(json_object_get(value, *name));
        /* An id or a sentence beside the type would make each message a kind of its own. */
        if (word != NULL && (!is_named || strpbrk(word, " 0123456789") == NULL)) {
            family = add_word(add_word(family, *name), word);
            is_named = true;
        }
    }
    uint64_t traits = trait_of(family, json_is_array(value) ? "[]" : "");
    const char *name = NULL;
    json_t *member = NULL;

    json_object_foreach(value, name, member)
    {
        traits |= is_named ? 0 : trait_of(family, name);
    }
    return json_is_object(value) || !has_digit(bytes, length) ? traits
                                                              : traits | trait_of(family, "0");
}

struct stream_message stream_message_read(const char *type, const char *bytes, size_t length)
{
    json_t *value = foreign_json_load(bytes, length);
    struct stream_message message = {.has_resumed = json_object_get(value, "resumed") != NULL};

    if (!foreign_json_count(json_object_get(value, "event"), &message.number)) {
        message.number = 0;
    }
    message.is_heartbeat =
        length == 0 || is_heartbeat(type, strlen(type)) || is_heartbeat(bytes, length);
    for (const char *const *name = stream_message_type_members; *name != NULL; name++) {
        const json_t *member = json_object_get(value, *name);
        message.is_heartbeat |= is_heartbeat(json_string_value(member), json_string_length(member));
    }
    message.traits = traits_of(type, value, bytes, length);
    json_decref(value);
    return message;
}
