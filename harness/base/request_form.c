#include "base/request_form.h"

#include "base/fnv.h"

#include <string.h>

enum { HEAD_MAX = 8192 };

static bool is_digit(char c)
{
    return c >= '0' && c <= '9';
}

uint64_t request_wording_add(uint64_t wording, const char *bytes, size_t size)
{
    for (size_t i = 0; i < size; i++) {
        wording = is_digit(bytes[i]) ? wording : fnv_add(wording, &bytes[i], 1);
    }
    return wording;
}

uint64_t request_digits_add(uint64_t digits, const char *bytes, size_t size)
{
    /* Each number ends with an eleventh digit. Modulo a prime, one changed digit always shows. */
    enum { END = 10, BASE = 11, PRIME = 65521 };
    uint64_t sum = digits >> 32;

    for (size_t i = 0; i < size; i++) {
        if (is_digit(bytes[i])) {
            sum = sum * BASE + (uint64_t)(bytes[i] - '0');
            sum = (i + 1 < size && is_digit(bytes[i + 1]) ? sum : sum * BASE + END) % PRIME;
        }
    }
    return sum << 32;
}

uint64_t request_parameters_part(size_t count)
{
    const uint64_t one = REQUEST_FORM_PARAMETERS & -REQUEST_FORM_PARAMETERS;

    return count < REQUEST_FORM_PARAMETERS / one ? count * one : REQUEST_FORM_PARAMETERS;
}

/* The query begins with its question mark, and ends at a blank. */
static size_t count_parameters(const char *query)
{
    size_t count = 0;

    while (*query == '?' || *query == '&') {
        size_t length = strcspn(++query, "& ");
        count += memchr(query, '=', length) != nullptr;
        query += length;
    }
    return count;
}

static uint32_t fold_to_part(uint64_t hash)
{
    return (uint16_t)(hash ^ hash >> 16 ^ hash >> 32 ^ hash >> 48);
}

uint32_t request_form(const char *method, const char *path, bool has_query, bool has_body,
                      uint64_t wording)
{
    const char parts[] = {has_query ? '?' : ' ', has_body ? '+' : ' '};
    uint64_t hash = fnv_add(FNV_START, parts, sizeof parts);

    hash = fnv_add(hash, method, strlen(method));
    hash = request_wording_add(hash, path, strcspn(path, "?"));
    return fold_to_part(wording) << 16 | fold_to_part(hash) | 1;
}

/* Changes the headers to small letters. */
static bool announces_body(char *headers)
{
    static const char name[] = "\ncontent-length:";

    for (char *c = headers; *c != '\0'; c++) {
        *c = (char)(*c >= 'A' && *c <= 'Z' ? *c - 'A' + 'a' : *c);
    }
    const char *length = strstr(headers, name);
    if (length == nullptr) {
        return strstr(headers, "\ntransfer-encoding:") != nullptr;
    }
    length += sizeof name - 1;
    length += strspn(length, " \t0");
    return *length >= '1' && *length <= '9';
}

uint64_t request_form_of_head(const char *bytes, size_t size, const char *prefix)
{
    char head[HEAD_MAX + 1];

    size = size < HEAD_MAX ? size : HEAD_MAX;
    memcpy(head, bytes, size);
    head[size] = '\0';

    char *end = strstr(head, "\r\n\r\n");
    char *path = head + strspn(head, "ABCDEFGHIJKLMNOPQRSTUVWXYZ");
    if (end == nullptr || path == head || strncmp(path, " /", 2) != 0) {
        return REQUEST_FORM_UNKNOWN;
    }
    *end = '\0';
    *path++ = '\0';
    bool has_prefix = strncmp(path, prefix, strlen(prefix)) == 0;
    path += has_prefix ? strlen(prefix) : 0;

    char *rest = path + strcspn(path, "? ");
    bool has_query = rest[0] == '?' && rest[1] != ' ';
    uint64_t wording = has_query ? request_wording_add(0, rest, strcspn(rest, " ")) : 0;
    wording = has_prefix ? wording : request_wording_add(wording, "/", 1);
    uint64_t digits = request_digits_add(0, path, strcspn(path, " "));
    uint64_t parameters = request_parameters_part(count_parameters(rest));
    bool has_body = announces_body(rest);
    *rest = '\0';
    return request_form(head, path, has_query, has_body, wording) | digits | parameters;
}
