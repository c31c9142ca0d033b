#include "world/http/json_complaint.h"

#include <stddef.h>

/* How such members begin; `?` is any byte that does not close the value at once. A number is left
   out, since it may be a count or a measure. */
static const char *const complaints[] = {
    "\"error\":t",  "\"error\":\"?",  "\"error\":{?",         "\"error\":[?",
    "\"errors\":t", "\"errors\":\"?", "\"errors\":{?",        "\"errors\":[?",
    "\"ok\":f",     "\"success\":f",  "\"status\":\"error\"",
};

static bool closes(char opening, char byte)
{
    return opening == '"' ? byte == '"' : byte == '}' || byte == ']';
}

static bool begins_like(const struct json_complaint *complaint, const char *pattern)
{
    for (size_t i = 0; i < complaint->length; i++) {
        const char byte = complaint->head[i];
        if (pattern[i] == '\0' ||
            (pattern[i] == '?' ? closes(pattern[i - 1], byte) : pattern[i] != byte)) {
            return false;
        }
    }
    return true;
}

void json_complaint_begin_member(struct json_complaint *complaint)
{
    complaint->length = 0;
    complaint->is_open = !complaint->was_found;
}

void json_complaint_add(struct json_complaint *complaint, char byte)
{
    if (byte == ' ' || byte == '\n' || byte == '\t' || byte == '\r') {
        return;
    }
    complaint->head[complaint->length++] = byte;
    bool may_be_one = false;
    for (size_t i = 0; i < sizeof complaints / sizeof *complaints; i++) {
        if (begins_like(complaint, complaints[i])) {
            may_be_one = true;
            complaint->was_found |= complaints[i][complaint->length] == '\0';
        }
    }
    complaint->is_open =
        may_be_one && !complaint->was_found && complaint->length < sizeof complaint->head;
}
