/* jansson reads the text as it is; only where it refuses, a copy is mended and read again. The
   mending knows no grammar: it goes from token to token, and puts in place of what jansson does not
   take something that it does. */
#include "file/foreign_json.h"

#include "base/check.h"
#include "base/encoding.h"
#include "base/text.h"

#include <errno.h>
#include <jansson.h>
#include <limits.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#define GROWTH_MAX  6    /* a control character of one byte becomes "\u0001" */
#define DEPTH_MAX   1000 /* half of what jansson takes */
#define REPLACEMENT "\\ufffd"
#define TOKEN_BYTES "+-.0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz"
/* Whole numbers up to 2^53 are exact in a double. */
#define EXACT_MAX   9007199254740992.0

struct json_mending {
    const char *at;
    const char *end;
    struct text out;
    size_t depth;
    size_t too_deep; /* where in `out` that begins which is nested deeper than DEPTH_MAX */
};

/* ---- strings ---- */

/* The code unit of the \uXXXX that begins there, or -1. */
static long code_unit(const char *at, const char *end)
{
    char digits[5] = "";
    if (end - at < 6 || at[0] != '\\' || at[1] != 'u') {
        return -1;
    }
    memcpy(digits, at + 2, 4);
    return strspn(digits, "0123456789abcdefABCDEF") == 4 ? strtol(digits, nullptr, 16) : -1;
}

static bool is_surrogate(long unit, long first)
{
    return unit >= first && unit < first + 0x400;
}

static void mend_escape(struct json_mending *m)
{
    long unit = code_unit(m->at, m->end);
    size_t length = unit < 0 ? 2 : 6;
    bool is_pair = is_surrogate(unit, 0xD800) && is_surrogate(code_unit(m->at + 6, m->end), 0xDC00);
    if (is_pair) {
        length = 12;
    } else if (unit == 0 || is_surrogate(unit, 0xD800) || is_surrogate(unit, 0xDC00)) {
        text_add(&m->out, REPLACEMENT);
        m->at += length;
        return;
    }
    length = length < (size_t)(m->end - m->at) ? length : (size_t)(m->end - m->at);
    text_add_bytes(&m->out, m->at, length);
    m->at += length;
}

static void mend_character(struct json_mending *m)
{
    uint32_t code = 0;
    size_t length = encoding_decode(m->at, (size_t)(m->end - m->at), &code);
    if (length == 0 || code == 0) {
        text_add(&m->out, REPLACEMENT);
    } else if (code < 0x20) {
        text_printf(&m->out, "\\u%04x", (unsigned)code);
    } else {
        text_add_bytes(&m->out, m->at, length);
    }
    m->at += length == 0 ? 1 : length;
}

static void mend_string(struct json_mending *m)
{
    text_add_bytes(&m->out, m->at++, 1);
    while (m->at < m->end && *m->at != '"') {
        if (*m->at == '\\') {
            mend_escape(m);
        } else {
            mend_character(m);
        }
    }
    if (m->at < m->end) {
        text_add_bytes(&m->out, m->at++, 1);
    }
}

/* ---- what stands between strings ---- */

static bool is_token_byte(char byte)
{
    return byte != '\0' && strchr(TOKEN_BYTES, byte) != nullptr;
}

static bool is_long_integer(const char *token)
{
    errno = 0;
    long long value = strtoll(token, nullptr, 10);
    bool is_beyond = (value == LLONG_MAX || value == LLONG_MIN) && errno == ERANGE;
    return is_beyond && token[strspn(token, "-0123456789")] == '\0';
}

/* What jansson takes for a token that stands for no finite number; nullptr: the token itself. */
static const char *finite_instead(const char *token)
{
    char *end = nullptr;
    double value = strtod(token, &end);
    if (*end != '\0' || isfinite(value)) {
        return nullptr;
    }
    return isnan(value) ? "null" : value < 0 ? "-1e308" : "1e308";
}

/* Numbers, true, false, null; and what some programs write besides: NaN, -Infinity. */
static void mend_token(struct json_mending *m)
{
    const char *token = m->at;
    size_t begin = m->out.length;
    while (m->at < m->end && is_token_byte(*m->at)) {
        m->at++;
    }
    text_add_bytes(&m->out, token, (size_t)(m->at - token));
    const char *copy = m->out.data + begin; /* it ends in a NUL */
    const char *instead = finite_instead(copy);
    if (is_long_integer(copy)) {
        m->out.length = begin;
        text_add(&m->out, "\"");
        text_add_bytes(&m->out, token, (size_t)(m->at - token));
        text_add(&m->out, "\"");
    } else if (instead != nullptr) {
        m->out.length = begin;
        text_add(&m->out, instead);
    }
}

static void mend_bracket(struct json_mending *m)
{
    bool opens = *m->at == '[' || *m->at == '{';
    if (opens && m->depth++ == DEPTH_MAX) {
        m->too_deep = m->out.length;
    }
    text_add_bytes(&m->out, m->at++, 1);
    if (!opens && m->depth > 0 && --m->depth == DEPTH_MAX) {
        m->out.length = m->too_deep;
        text_add(&m->out, "null");
    }
}

static void mend_text(struct json_mending *m)
{
    while (m->at < m->end) {
        if (*m->at == '"') {
            mend_string(m);
        } else if (is_token_byte(*m->at)) {
            mend_token(m);
        } else if (*m->at != '\0' && strchr("[]{}", *m->at) != nullptr) {
            mend_bracket(m);
        } else {
            text_add_bytes(&m->out, m->at++, 1);
        }
    }
    CHECK(!m->out.overflowed);
}

static json_t *load_mended(const char *bytes, size_t length)
{
    size_t capacity = GROWTH_MAX * length + 1;
    struct json_mending m = {.at = bytes, .end = bytes + length};
    char *copy = malloc(capacity);
    CHECK_MEMORY(copy != nullptr);
    text_init(&m.out, copy, capacity);
    mend_text(&m);
    json_t *value = json_loadb(m.out.data, m.out.length, JSON_DECODE_ANY, nullptr);
    free(copy);
    return value;
}

json_t *foreign_json_load(const char *bytes, size_t length)
{
    if (length == 0) {
        return nullptr;
    }
    size_t mark = encoding_mark_length(bytes, length);
    json_t *value = json_loadb(bytes + mark, length - mark, JSON_DECODE_ANY, nullptr);
    return value != nullptr ? value : load_mended(bytes + mark, length - mark);
}

bool foreign_json_count(const json_t *value, uint64_t *ret)
{
    json_int_t whole = json_integer_value(value);
    double real = json_real_value(value);
    if (json_is_integer(value) && whole >= 0) {
        *ret = (uint64_t)whole;
        return true;
    }
    if (json_is_real(value) && real >= 0 && real <= EXACT_MAX && real == floor(real)) {
        *ret = (uint64_t)real;
        return true;
    }
    return false;
}
