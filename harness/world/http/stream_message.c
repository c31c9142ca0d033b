/* Reads the little that is known of the messages of other people's streams. */
#include "world/http/stream_message.h"

#include "base/fnv.h"
#include "base/text.h"
#include "core/journal/journal.h"
#include "file/foreign_json.h"

#include <jansson.h>
#include <string.h>
#include <strings.h>

enum {
    TRAIT_BITS = 53, /* so many a number of JSON holds */
    ERROR_CODE_MIN = 400,
};

const char *const stream_message_heartbeats[] = {
    "ping", "pong", "heartbeat", "keepalive", "keep-alive", "hb", "ka", "error", nullptr};

const char *const stream_message_type_members[] = {"type",  "event", "op",     "action", "Type",
                                                   "Event", "Op",    "Action", nullptr};

static bool is_heartbeat(const char *text, size_t length)
{
    for (const char *const *word = stream_message_heartbeats; *word != nullptr; word++) {
        if (length == strlen(*word) && strncasecmp(text, *word, length) == 0) {
            return true;
        }
    }
    return false;
}

static uint64_t trait_of(const char *name, const char *word)
{
    uint64_t hash = fnv_add(fnv_add(FNV_START, name, strlen(name) + 1), word, strlen(word));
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

static bool names_a_type(const char *name)
{
    for (const char *const *member = stream_message_type_members; *member != nullptr; member++) {
        if (text_equal(name, *member)) {
            return true;
        }
    }
    return false;
}

/* Go and .NET begin names with a capital. */
static const json_t *either_member(const json_t *value, const char *name, const char *other)
{
    const json_t *member = json_object_get(value, name);

    return member != nullptr ? member : json_object_get(value, other);
}

static bool is_word_error(const json_t *word)
{
    return json_is_string(word) && strcasecmp(json_string_value(word), "error") == 0;
}

static bool holds_something(const json_t *value)
{
    return json_is_true(value) || json_string_length(value) > 0 || json_object_size(value) > 0 ||
           json_array_size(value) > 0;
}

static bool has_error(const json_t *value)
{
    const json_t *error = either_member(value, "error", "Error");
    json_int_t code = json_integer_value(error);

    return holds_something(error) ||
           json_array_size(either_member(value, "errors", "Errors")) > 0 || code < 0 ||
           code >= ERROR_CODE_MIN;
}

/* The subscriptions of GraphQL wrap each result. Socket.IO and Phoenix send lists with a name. */
static bool tells_an_error(const json_t *value)
{
    const char *of_phoenix = json_string_value(json_array_get(value, 3));

    return has_error(value) || has_error(either_member(value, "payload", "Payload")) ||
           (json_is_string(json_array_get(value, 0)) && has_error(json_array_get(value, 1))) ||
           (of_phoenix != nullptr && text_equal(of_phoenix, "phx_error"));
}

enum { HEALTH_ERROR = 'E', HEALTH_FAILED = 'F', HEALTH_DOUBTFUL = '?', HEALTH_WELL = '-' };

/* Some servers say by a small number or by {} that all is well, and others that it is not. So
   such a message is no error, but of another kind than one without it. */
static char health_of(const json_t *value)
{
    const json_t *error = either_member(value, "error", "Error");

    if (tells_an_error(value)) {
        return HEALTH_ERROR;
    }
    if (json_is_false(either_member(value, "ok", "Ok")) ||
        json_is_false(either_member(value, "success", "Success")) ||
        is_word_error(either_member(value, "status", "Status"))) {
        return HEALTH_FAILED;
    }
    bool is_doubtful = json_is_object(error) || json_integer_value(error) != 0 ||
                       holds_something(either_member(value, "errors", "Errors"));
    return is_doubtful ? HEALTH_DOUBTFUL : HEALTH_WELL;
}

/* A kind may lack one trait, but none of these. */
static uint16_t family_of(const char *type, const json_t *value)
{
    const char shape[] = {health_of(value), json_is_array(value) ? 'L' : '-'};
    uint64_t hash = fnv_add(fnv_add(FNV_START, shape, sizeof shape), type, strlen(type) + 1);

    for (const char *const *name = stream_message_type_members; *name != nullptr; name++) {
        const char *word = json_string_value(json_object_get(value, *name));
        hash = word == nullptr ? hash : fnv_add(hash, word, strlen(word) + 1);
        /* Some protocols number their types. The number in "event" is that of the event. */
        json_int_t code =
            strcasecmp(*name, "event") == 0 ? 0 : json_integer_value(json_object_get(value, *name));
        hash = code == 0 ? hash : fnv_add(hash, (const char *)&code, sizeof code);
    }
    return (uint16_t)(hash % UINT16_MAX + 1);
}

/* The traits of a message that names its type, or tells an error, are that alone. What is no object
   of JSON has only one: figures, or none. */
static void set_traits(struct stream_message *message, const char *type, json_t *value,
                       const char *bytes, size_t length)
{
    uint64_t types = 0;
    uint64_t members = json_is_object(value) || !has_digit(bytes, length) ? 0 : trait_of("0", "");
    const char *name = nullptr;
    json_t *member = nullptr;

    json_object_foreach(value, name, member)
    {
        if (names_a_type(name) && json_is_string(member)) {
            types |= trait_of(name, json_string_value(member));
        } else {
            members |= trait_of(name, "");
        }
    }
    if (tells_an_error(value)) {
        members = trait_of("error", "");
    }
    message->members = trait_of("", type) | members;
    message->traits = types != 0 ? trait_of("", type) | types : message->members;
}

/* An event of Socket.IO is 42["price",{...}], with a namespace and a number before the list if it
   has such. This gives the list, or nullptr for any other text. */
static json_t *load_socket_io(const char *bytes, size_t length)
{
    const char *list =
        length > 2 && memcmp(bytes, "42", 2) == 0 ? memchr(bytes, '[', length) : nullptr;

    return list == nullptr ? nullptr : foreign_json_load(list, length - (size_t)(list - bytes));
}

static bool is_heartbeat_word(const json_t *value)
{
    return is_heartbeat(json_string_value(value), json_string_length(value));
}

static bool has_type(const json_t *value, bool (*is_meant)(const json_t *word))
{
    for (const char *const *name = stream_message_type_members; *name != nullptr; name++) {
        if (is_meant(json_object_get(value, *name))) {
            return true;
        }
    }
    return false;
}

static bool is_error_value(json_t *value)
{
    return tells_an_error(value) || has_type(value, is_word_error);
}

static bool is_heartbeat_value(json_t *value)
{
    if (json_object_size(value) == 1) {
        const char *name = json_object_iter_key(json_object_iter(value));
        return is_heartbeat_word(json_object_get(value, name)) ||
               (!is_error_value(value) && is_heartbeat(name, strlen(name)));
    }
    return has_type(value, is_heartbeat_word) ||
           (json_array_size(value) == 2 && is_heartbeat_word(json_array_get(value, 1)));
}

static bool tells_a_failure(json_t *value)
{
    return health_of(value) == HEALTH_FAILED;
}

static bool is_doubtful_value(json_t *value)
{
    return health_of(value) == HEALTH_DOUBTFUL;
}

/* A list of objects is a batch of messages, and is what all of them are. */
static bool holds_for_all(json_t *value, bool (*holds)(json_t *message))
{
    size_t count = 0;

    while (json_is_object(json_array_get(value, count)) && holds(json_array_get(value, count))) {
        count++;
    }
    return holds(value) || (count > 0 && count == json_array_size(value));
}

struct stream_message stream_message_read(const char *type, const char *bytes, size_t length)
{
    /* SignalR ends each message with a record separator, and may send several at once. */
    const char *separator = length > 0 ? memchr(bytes, '\x1e', length) : nullptr;
    json_t *value =
        foreign_json_load(bytes, separator != nullptr ? (size_t)(separator - bytes) : length);
    if (value == nullptr) {
        value = load_socket_io(bytes, length);
        const char *name = json_string_value(json_array_get(value, 0));
        type = name != nullptr ? name : type;
    }
    struct stream_message message = {.has_resumed = json_object_get(value, "resumed") != nullptr};

    if (!foreign_json_count(json_object_get(value, "event"), &message.number)) {
        message.number = 0;
    }
    message.is_heartbeat = length == 0 || is_heartbeat(type, strlen(type)) ||
                           is_heartbeat(bytes, length) || holds_for_all(value, is_heartbeat_value);
    message.is_error = strcasecmp(type, "error") == 0 || holds_for_all(value, is_error_value);
    if (holds_for_all(value, tells_a_failure)) {
        message.hint = ERROR_HINT_PLAIN;
    } else if (holds_for_all(value, is_doubtful_value)) {
        message.hint = ERROR_HINT_VAGUE;
    }
    set_traits(&message, type, value, bytes, length);
    message.family = family_of(type, value);
    json_decref(value);
    return message;
}

struct stream_message stream_message_read_binary(const char *bytes, size_t length)
{
    json_t *value = foreign_json_load(bytes, length);
    bool is_text =
        json_is_object(value) || json_is_array(value) || length == 0 || is_heartbeat(bytes, length);

    json_decref(value);
    return is_text ? stream_message_read("binary", bytes, length)
                   : (struct stream_message){.number = 0};
}
