#include "world/http/json_brackets.h"

#include <string.h>

enum { HTTP_PARTIAL_CONTENT = 206 };

bool json_is_claimed(uint16_t status, const char *media_type)
{
    return status != HTTP_PARTIAL_CONTENT && media_type != NULL &&
           strcasestr(media_type, "json") != NULL;
}

/* What JSON has between its brackets and strings. A search for each byte would delay the turn. */
enum { FOREIGN, BLANK, TOKEN };
static const uint8_t classes[UINT8_MAX + 1] = {
    [' '] = BLANK,  ['\t'] = BLANK, ['\r'] = BLANK, ['\n'] = BLANK, [0xef] = BLANK, [0xbb] = BLANK,
    [0xbf] = BLANK, [','] = TOKEN,  [':'] = TOKEN,  ['"'] = TOKEN,  ['0'] = TOKEN,  ['1'] = TOKEN,
    ['2'] = TOKEN,  ['3'] = TOKEN,  ['4'] = TOKEN,  ['5'] = TOKEN,  ['6'] = TOKEN,  ['7'] = TOKEN,
    ['8'] = TOKEN,  ['9'] = TOKEN,  ['.'] = TOKEN,  ['+'] = TOKEN,  ['-'] = TOKEN,  ['e'] = TOKEN,
    ['E'] = TOKEN,  ['t'] = TOKEN,  ['r'] = TOKEN,  ['u'] = TOKEN,  ['f'] = TOKEN,  ['a'] = TOKEN,
    ['l'] = TOKEN,  ['s'] = TOKEN,  ['n'] = TOKEN,
};

bool json_is_blank(char byte)
{
    return classes[(uint8_t)byte] == BLANK;
}

/* Some servers put )]}', before JSON, so that no page can run it as a script. */
static bool is_of_guard(char byte)
{
    return byte == ')' || byte == '\'' || byte == ',';
}

static void add_outside_strings(struct json_brackets *brackets, char byte)
{
    if (byte == '{' || byte == '[') {
        brackets->open += !brackets->is_other;
    } else if (byte == '}' || byte == ']') {
        brackets->open -= brackets->open > 0;
    } else if (brackets->open > 0 || !is_of_guard(byte)) {
        brackets->is_other |= brackets->open == 0 && !json_is_blank(byte);
        brackets->is_lax |= classes[(uint8_t)byte] == FOREIGN;
        brackets->in_string = byte == '"';
    }
}

void json_brackets_add(struct json_brackets *brackets, const char *bytes, size_t length)
{
    struct json_brackets now = *brackets;

    for (size_t i = 0; i < length && !(now.is_other && now.is_lax); i++) {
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
