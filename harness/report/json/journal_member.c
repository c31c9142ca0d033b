#include "report/json/journal_member.h"

#include "base/utf8.h"

#include <string.h>

static void add_digits(struct text *line, uint64_t number)
{
    char digits[20];
    size_t at = sizeof(digits);

    do {
        digits[--at] = (char)('0' + number % 10);
        number /= 10;
    } while (number > 0);
    text_add_bytes(line, digits + at, sizeof(digits) - at);
}

void member_add_name(struct text *line, const char *name)
{
    text_add_bytes(line, ",\"", 2);
    text_add(line, name);
    text_add_bytes(line, "\":", 2);
}

void member_add_number(struct text *line, const char *name, uint64_t number)
{
    member_add_name(line, name);
    add_digits(line, number);
}

void member_add_index(struct text *line, const char *name, uint32_t index, uint32_t none)
{
    member_add_name(line, name);
    if (index == none) {
        text_add(line, "null");
    } else {
        add_digits(line, index);
    }
}

static void add_signed(struct text *line, nanos number)
{
    if (number < 0) {
        text_add_bytes(line, "-", 1);
    }
    add_digits(line, number < 0 ? 0 - (uint64_t)number : (uint64_t)number);
}

void member_begin_line(struct text *line, nanos at)
{
    text_add(line, "{\"at\":");
    add_signed(line, at);
}

void member_add_time(struct text *line, const char *name, nanos time)
{
    member_add_name(line, name);
    if (time == NANOS_NEVER) {
        text_add(line, "null");
    } else {
        add_signed(line, time);
    }
}

void member_add_bool(struct text *line, const char *name, bool value)
{
    member_add_name(line, name);
    text_add(line, value ? "true" : "false");
}

void member_add_word(struct text *line, const char *name, const char *word)
{
    member_add_name(line, name);
    text_add_bytes(line, "\"", 1);
    text_add(line, word);
    text_add_bytes(line, "\"", 1);
}

void member_add_string(struct text *line, const char *name, const char *string)
{
    char cut[MEMBER_STRING_MAX + 1];

    member_add_name(line, name);
    if (string == nullptr) {
        text_add(line, "null");
        return;
    }
    size_t length = strnlen(string, MEMBER_STRING_MAX);
    memcpy(cut, string, length);
    cut[length] = '\0';
    utf8_add_json(line, cut);
}

void member_add_hash(struct text *line, const char *name, uint64_t hash)
{
    static const char hexadecimal[] = "0123456789abcdef";
    char digits[16];

    for (size_t i = sizeof(digits); i-- > 0; hash >>= 4) {
        digits[i] = hexadecimal[hash & 0xF];
    }
    member_add_name(line, name);
    text_add_bytes(line, "\"", 1);
    text_add_bytes(line, digits, sizeof(digits));
    text_add_bytes(line, "\"", 1);
}
