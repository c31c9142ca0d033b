/* Reads the little that is known of the messages of other people's streams. */
#include "world/http/stream_message.h"

#include "file/foreign_json.h"

#include <jansson.h>
#include <string.h>
#include <strings.h>

const char *const stream_message_heartbeats[] = {"ping",       "pong",  "heartbeat", "keepalive",
                                                 "keep-alive", "error", NULL};

static bool is_heartbeat(const char *text, size_t length)
{
    for (const char *const *word = stream_message_heartbeats; *word != NULL; word++) {
        if (length == strlen(*word) && strncasecmp(text, *word, length) == 0) {
            return true;
        }
    }
    return false;
}

struct stream_message stream_message_read(const char *type, const char *bytes, size_t length)
{
    json_t *value = foreign_json_load(bytes, length);
    const json_t *member = json_object_get(value, "type");
    struct stream_message message = {.has_resumed = json_object_get(value, "resumed") != NULL};

    if (!foreign_json_count(json_object_get(value, "event"), &message.number)) {
        message.number = 0;
    }
    message.is_heartbeat =
        message.number == 0 &&
        (length == 0 || is_heartbeat(type, strlen(type)) || is_heartbeat(bytes, length) ||
         is_heartbeat(json_string_value(member), json_string_length(member)));
    json_decref(value);
    return message;
}
