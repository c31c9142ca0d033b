/* Turns durations, sizes, rates, ratios and counts into integers. Nothing is ever rounded.

   A text is read in its usual form first: "1m30s" is 90 s, "64KiB" is 65536 bytes, "0.5" is
   500000 parts per million. If it is in no such form it is respelled, and read once more:

     "5 seconds"   number "5", unit "seconds", which units.def knows as "s"   -> "5s"
     "1,5 s"       a comma with one digit behind it can only be a point       -> "1.5s"
     "1,000"       this may be one or a thousand                              -> no value */
#include "scenario/read/units.h"

#include "base/text.h"
#include "scenario/read/typed.h"

#include <stdckdint.h>
#include <stddef.h>
#include <string.h>
#include <strings.h>

#define MICRO_DIGITS 6
#define TEXT_MAX     40 /* no number of ours is longer; longer text is not even looked at */

/* ---- the usual forms ---- */

static bool is_digit(char c)
{
    return c >= '0' && c <= '9';
}

static bool append_digit(int64_t *value, char digit)
{
    return !ckd_mul(value, *value, 10) && !ckd_add(value, *value, digit - '0');
}

/* Digits with at most `places` after a point, as a whole number of 10^-places. */
static bool parse_fixed(const char *text, size_t length, unsigned places, int64_t *ret)
{
    int64_t value = 0;
    size_t i = 0;
    for (; i < length && is_digit(text[i]); i++) {
        if (!append_digit(&value, text[i])) {
            return false;
        }
    }
    if (i == 0) {
        return false;
    }
    unsigned used = 0;
    if (i < length && text[i] == '.') {
        size_t first = ++i;
        for (; i < length && is_digit(text[i]) && used < places; i++, used++) {
            if (!append_digit(&value, text[i])) {
                return false;
            }
        }
        if (i == first) {
            return false;
        }
    }
    for (; used < places; used++) {
        if (!append_digit(&value, '0')) {
            return false;
        }
    }
    if (i != length) {
        return false;
    }
    *ret = value;
    return true;
}

/* The length of text without that ending, 0 if it has another one. */
static size_t length_before(const char *text, const char *ending)
{
    size_t length = strnlen(text, TEXT_MAX);
    size_t tail = strlen(ending);
    if (length == TEXT_MAX || length <= tail || strcmp(text + length - tail, ending) != 0) {
        return 0;
    }
    return length - tail;
}

bool units_parse_decimal(const char *text, int64_t *ret_micro)
{
    return parse_fixed(text, length_before(text, ""), MICRO_DIGITS, ret_micro);
}

bool units_parse_whole(const char *text, int64_t *ret)
{
    bool padded = text[0] == '0' && text[1] != '\0';
    return !padded && parse_fixed(text, length_before(text, ""), 0, ret);
}

static bool parse_duration(const char *text, int64_t *ret)
{
    return nanos_parse(text, strnlen(text, TEXT_MAX), ret);
}

static bool parse_ratio(const char *text, int64_t *ret)
{
    size_t length = length_before(text, "%");
    return length > 0 ? parse_fixed(text, length, MICRO_DIGITS - 2, ret)
                      : units_parse_decimal(text, ret);
}

static bool parse_rate(const char *text, int64_t *ret)
{
    return parse_fixed(text, length_before(text, "/s"), MICRO_DIGITS, ret);
}

static bool parse_bytes(const char *text, const char *after, int64_t *ret)
{
    static const struct {
        const char *word;
        int64_t bytes;
    } units[] = {
        {"KiB", INT64_C(1) << 10},
        {"MiB", INT64_C(1) << 20},
        {"GiB", INT64_C(1) << 30},
        {"B", 1},
    };
    for (size_t i = 0; i < sizeof(units) / sizeof(units[0]); i++) {
        char ending[8];
        struct text built;
        text_init(&built, ending, sizeof(ending));
        text_add(&built, units[i].word);
        text_add(&built, after);
        int64_t count = 0;
        int64_t bytes = 0;
        if (parse_fixed(text, length_before(text, ending), 0, &count)) {
            bool fits = !ckd_mul(&bytes, count, units[i].bytes);
            *ret = fits ? bytes : *ret;
            return fits;
        }
    }
    return false;
}

static bool parse_usual(enum quantity quantity, const char *text, int64_t *ret)
{
    switch (quantity) {
    case QUANTITY_DURATION:
        return parse_duration(text, ret);
    case QUANTITY_RATE:
        return parse_rate(text, ret);
    case QUANTITY_RATIO:
        return parse_ratio(text, ret);
    case QUANTITY_SIZE:
        return parse_bytes(text, "", ret);
    case QUANTITY_BYTE_RATE:
        return parse_bytes(text, "/s", ret);
    case QUANTITY_COUNT:
        break;
    }
    return units_parse_whole(text, ret);
}

/* ---- other spellings ---- */

static const struct {
    enum quantity quantity;
    const char *usual;
    const char *others;
} units[] = {
#define UNIT(quantity, usual, others) {QUANTITY_##quantity, (usual), (others)},
#include "scenario/read/units.def"
#undef UNIT
};

static size_t count_digits(const char *text)
{
    return strspn(text, "0123456789");
}

/* The number at *text, without what parts thousands and with a point: "1 000" is 1000, "1,5"
   is 1.5. "1,000" may be either, so it is none. */
static bool respell_number(const char **text, struct text *out)
{
    const char *at = *text;
    size_t whole = count_digits(at);
    bool is_zero = whole == 1 && at[0] == '0';
    text_add_bytes(out, at, whole);
    at += whole;
    while ((*at == ' ' || *at == '_') && whole > 0 && count_digits(at + 1) == 3) {
        text_add_bytes(out, at + 1, 3);
        at += 4;
    }
    if (*at == '.' || *at == ',') {
        size_t places = count_digits(at + 1);
        if (whole + places == 0 || (*at == ',' && places == 3 && !is_zero)) {
            return false;
        }
        text_add(out, whole == 0 ? "0" : "");
        text_add(out, places > 0 ? "." : "");
        text_add_bytes(out, at + 1, places);
        whole += places;
        at += 1 + places;
    }
    *text = at;
    return whole > 0;
}

/* Is it one of the words, which have blanks between them? */
static bool is_among(enum quantity quantity, const char *typed, const char *words)
{
    size_t length = strlen(typed);
    while (*words != '\0') {
        size_t word = strcspn(words, " ");
        bool is_same = quantity == QUANTITY_BYTE_RATE ? strncmp(typed, words, word) == 0
                                                      : strncasecmp(typed, words, word) == 0;
        if (is_same && word == length) {
            return true;
        }
        words += word;
        words += strspn(words, " ");
    }
    return false;
}

/* What stands between two numbers, or behind the last one. */
static const char *respell_unit(enum quantity quantity, const char **text)
{
    char typed[UNITS_TEXT_MAX];
    struct text word;
    text_init(&word, typed, sizeof(typed));
    for (; **text != '\0' && !is_digit(**text); (*text)++) {
        text_add_bytes(&word, *text, **text != ' ' ? 1 : 0);
    }
    if (word.length > 2 && typed[word.length - 1] == '.') {
        typed[--word.length] = '\0'; /* "sec." */
    }
    for (size_t i = 0; word.length > 0 && i < sizeof(units) / sizeof(units[0]); i++) {
        if (units[i].quantity == quantity && (is_among(quantity, typed, units[i].usual) ||
                                              is_among(quantity, typed, units[i].others))) {
            return units[i].usual;
        }
    }
    return word.length == 0 ? "" : nullptr;
}

/* The unit of a number that has none, if there can be only one. */
static const char *lone_unit(enum quantity quantity, const char *number)
{
    switch (quantity) {
    case QUANTITY_DURATION:
        return strspn(number, "0.") == strlen(number) ? "s" : "";
    case QUANTITY_RATE:
        return "/s";
    case QUANTITY_SIZE:
        return "B";
    case QUANTITY_RATIO:
    case QUANTITY_BYTE_RATE:
    case QUANTITY_COUNT:
        break;
    }
    return "";
}

/* "3.0" is 3, "3.000" may be three thousand. */
static bool cut_fraction(struct text *number)
{
    char *point = strchr(number->data, '.');
    if (point == nullptr) {
        return true;
    }
    size_t places = strlen(point + 1);
    *point = '\0';
    number->length = (size_t)(point - number->data);
    return places != 3 && strspn(point + 1, "0") == places;
}

bool units_respell(enum quantity quantity, const char *text, char buffer[static UNITS_TEXT_MAX])
{
    char tidy[UNITS_TEXT_MAX];
    struct text out;
    text_init(&out, buffer, UNITS_TEXT_MAX);
    if (!typed_tidy(text, tidy, sizeof(tidy)) || tidy[0] == '\0') {
        return false;
    }
    const char *at = tidy + (tidy[0] == '+');
    while (*at != '\0') {
        bool is_number = respell_number(&at, &out);
        const char *unit = is_number ? respell_unit(quantity, &at) : nullptr;
        if (unit == nullptr || (unit[0] == '\0' && *at != '\0')) {
            return false;
        }
        text_add(&out, unit[0] != '\0' ? unit : lone_unit(quantity, buffer));
    }
    return !out.overflowed && (quantity != QUANTITY_COUNT || cut_fraction(&out));
}

static bool parse(enum quantity quantity, const char *text, int64_t *ret)
{
    char usual[UNITS_TEXT_MAX];
    return parse_usual(quantity, text, ret) ||
           (units_respell(quantity, text, usual) && parse_usual(quantity, usual, ret));
}

bool units_parse_duration(const char *text, nanos *ret)
{
    return parse(QUANTITY_DURATION, text, ret);
}

/* "2..3s" is from 2s on. */
static bool parse_beginning(const char *from, const char *to, nanos *ret)
{
    char whole[UNITS_TEXT_MAX];
    struct text text;
    text_init(&text, whole, sizeof(whole));
    bool has_unit = from[strspn(from, "0123456789. ")] != '\0';
    text_printf(&text, "%s%s", from, has_unit ? "" : to + strspn(to, "0123456789. "));
    return !text.overflowed && units_parse_duration(whole, ret);
}

bool units_parse_range(const char *text, nanos *ret_from, nanos *ret_to)
{
    static const char *const gaps[] = {"...", "..", "-", " to "};
    char from[UNITS_TEXT_MAX];
    nanos first = 0;
    nanos last = 0;
    if (units_parse_duration(text, &first)) {
        *ret_from = first;
        *ret_to = first;
        return true;
    }
    bool is_short = typed_tidy(text, from, sizeof(from));
    for (size_t i = 0; is_short && i < sizeof(gaps) / sizeof(gaps[0]); i++) {
        char *gap = strstr(from, gaps[i]);
        if (gap == nullptr) {
            continue;
        }
        *gap = '\0';
        const char *to = gap + strlen(gaps[i]);
        if (!parse_beginning(from, to, &first) || !units_parse_duration(to, &last)) {
            return false;
        }
        *ret_from = first;
        *ret_to = last;
        return true;
    }
    return false;
}

bool units_parse_count(const char *text, int64_t *ret)
{
    return parse(QUANTITY_COUNT, text, ret);
}

bool units_parse_ratio(const char *text, int64_t *ret_ppm)
{
    return parse(QUANTITY_RATIO, text, ret_ppm);
}

bool units_parse_rate(const char *text, int64_t *ret_micro)
{
    return parse(QUANTITY_RATE, text, ret_micro);
}

bool units_parse_size(const char *text, int64_t *ret_bytes)
{
    return parse(QUANTITY_SIZE, text, ret_bytes);
}

bool units_parse_byte_rate(const char *text, int64_t *ret_bytes)
{
    return parse(QUANTITY_BYTE_RATE, text, ret_bytes);
}
