#include "world/http/json_brackets.h"

#include <string.h>

enum { HTTP_PARTIAL_CONTENT = 206 };

bool json_is_claimed(uint16_t status, const char *media_type)
{
    return status != HTTP_PARTIAL_CONTENT && media_type != NULL &&
           strcasestr(media_type, "json") != NULL;
}

bool json_is_blank(char byte)
{
    return byte != '\0' && strchr(" \t\r\n\xef\xbb\xbf", byte) != NULL;
}

/* Does JSON have that byte anywhere outside of its strings? */
static bool is_of_json(char byte)
{
    return json_is_blank(byte) ||
           (byte != '\0' && strchr(",:\"0123456789.+-eEtrufalsn", byte) != NULL);
}

static void add_outside_strings(struct json_brackets *brackets, char byte)
{
    if (byte == '{' || byte == '[') {
        brackets->open++;
    } else if (brackets->open == 0) {
        /* Some servers put )]}', before JSON, so that no page can run it as a script. */
        brackets->is_other =
            !json_is_blank(byte) && (byte == '\0' || strchr(")]}',", byte) == NULL);
        brackets->is_lax |= brackets->is_other && !is_of_json(byte);
    } else if (byte == '}' || byte == ']') {
        brackets->open--;
    } else if (byte == '"') {
        brackets->in_string = true;
    } else {
        brackets->is_lax |= !is_of_json(byte);
    }
}

void json_brackets_add(struct json_brackets *brackets, const char *bytes, size_t length)
{
    struct json_brackets now = *brackets;

    for (size_t i = 0; i < length && !now.is_other; i++) {
        if (now.is_escaped) {
            now.is_escaped = false;
        } else if (now.in_string) {
            now.is_escaped = bytes[i] == '\\';
            now.in_string = bytes[i] != '"';
            now.is_lax |= (unsigned char)bytes[i] < ' ';
        } else {
            add_outside_strings(&now, bytes[i]);
        }
    }
    *brackets = now;
}
