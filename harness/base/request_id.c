#include "base/request_id.h"

#include <string.h>

/* Reads digits up to the stop character. Returns what follows it, or nullptr if there is no such
   number. */
static const char *number_parse(const char *text, char stop, uint32_t *ret)
{
    uint64_t value = 0;
    const char *at = text;

    for (; *at >= '0' && *at <= '9'; at++) {
        value = value * 10 + (uint64_t)(*at - '0');
        if (value >= UINT32_MAX) {
            return nullptr;
        }
    }
    if (at == text || *at != stop) {
        return nullptr;
    }
    *ret = (uint32_t)value;
    return at + 1;
}

bool request_id_parse(const char *text, uint32_t *ret_run, uint32_t *ret_number)
{
    const char *number = text == nullptr ? nullptr : number_parse(text, '-', ret_run);

    return number != nullptr && number_parse(number, '\0', ret_number) != nullptr;
}

static int small(int letter)
{
    return letter >= 'A' && letter <= 'Z' ? letter - 'A' + 'a' : letter;
}

static bool is_blank(char letter)
{
    return letter == ' ' || letter == '\t' || letter == '\r';
}

static void go_to(struct request_id_search *search, enum request_id_part part)
{
    search->part = part;
    search->length = 0;
}

/* Returns true if the line ends here and the value is complete. */
static bool take(struct request_id_search *search, char letter)
{
    if (search->part == REQUEST_ID_NAME) {
        if (search->length == 0) {
            search->is_twin = small(letter) == small(REQUEST_ID_TWIN[0]);
        }
        const char *name = search->is_twin ? REQUEST_ID_TWIN ":" : REQUEST_ID_HEADER ":";
        if (small(letter) != small(name[search->length])) {
            go_to(search, letter == '\n' ? REQUEST_ID_NAME : REQUEST_ID_REST);
        } else if (name[++search->length] == '\0') {
            go_to(search, REQUEST_ID_VALUE);
        }
        return false;
    }
    if (letter == '\n') {
        while (search->length > 0 && is_blank(search->value[search->length - 1])) {
            search->length--;
        }
        search->value[search->length] = '\0';
        go_to(search, REQUEST_ID_NAME);
        return true;
    }
    if (search->length == REQUEST_ID_MAX) {
        go_to(search, REQUEST_ID_REST);
    } else if (search->length > 0 || !is_blank(letter)) {
        search->value[search->length++] = letter;
    }
    return false;
}

bool request_id_next(struct request_id_search *search, const char **bytes, const char *end,
                     uint32_t *ret_run, uint32_t *ret_number)
{
    while (*bytes < end) {
        if (search->part == REQUEST_ID_REST) {
            const char *line_end = memchr(*bytes, '\n', (size_t)(end - *bytes));
            if (line_end == nullptr) {
                break;
            }
            *bytes = line_end + 1;
            go_to(search, REQUEST_ID_NAME);
        } else if (take(search, *(*bytes)++) &&
                   request_id_parse(search->value, ret_run, ret_number)) {
            uint64_t before = search->last;
            search->last = ((uint64_t)*ret_run << 32 | *ret_number) + 1;
            if (search->last != before) {
                return true;
            }
        }
    }
    *bytes = end;
    return false;
}
