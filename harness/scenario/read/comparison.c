/* Splits a comparison like "at most 5 s" into its sign and its limit. */
#include "scenario/read/comparison.h"

#include "base/text.h"
#include "scenario/read/typed.h"

#include <ctype.h>
#include <string.h>
#include <strings.h>

#define COMPARISON_BYTES_MAX 80

/* The longest sign that fits is taken. All are in lower case here, and words end with a blank. */
static const struct {
    const char *sign;
    enum comparison comparison;
    bool is_usual;
} before_limit[] = {
    {"<", COMPARISON_LESS, true},
    {"below", COMPARISON_LESS, true},
    {"under", COMPARISON_LESS, false},
    {"less than", COMPARISON_LESS, false},
    {"lower than", COMPARISON_LESS, false},
    {"fewer than", COMPARISON_LESS, false},
    {"<=", COMPARISON_AT_MOST, true},
    {"at most", COMPARISON_AT_MOST, true},
    {"=<", COMPARISON_AT_MOST, false},
    {"\u2264", COMPARISON_AT_MOST, false},
    {"max", COMPARISON_AT_MOST, false},
    {"max.", COMPARISON_AT_MOST, false},
    {"maximum", COMPARISON_AT_MOST, false},
    {"no more than", COMPARISON_AT_MOST, false},
    {"not more than", COMPARISON_AT_MOST, false},
    {"up to", COMPARISON_AT_MOST, false},
    {"within", COMPARISON_AT_MOST, false},
    {"less than or equal to", COMPARISON_AT_MOST, false},
    {">", COMPARISON_GREATER, true},
    {"above", COMPARISON_GREATER, true},
    {"over", COMPARISON_GREATER, false},
    {"more than", COMPARISON_GREATER, false},
    {"greater than", COMPARISON_GREATER, false},
    {"higher than", COMPARISON_GREATER, false},
    {">=", COMPARISON_AT_LEAST, true},
    {"at least", COMPARISON_AT_LEAST, true},
    {"=>", COMPARISON_AT_LEAST, false},
    {"\u2265", COMPARISON_AT_LEAST, false},
    {"min", COMPARISON_AT_LEAST, false},
    {"min.", COMPARISON_AT_LEAST, false},
    {"minimum", COMPARISON_AT_LEAST, false},
    {"no less than", COMPARISON_AT_LEAST, false},
    {"not less than", COMPARISON_AT_LEAST, false},
    {"greater than or equal to", COMPARISON_AT_LEAST, false},
    {"==", COMPARISON_EQUAL, true},
    {"exactly", COMPARISON_EQUAL, true},
    {"=", COMPARISON_EQUAL, false},
    {"===", COMPARISON_EQUAL, false},
    {"equals", COMPARISON_EQUAL, false},
    {"equal to", COMPARISON_EQUAL, false},
};

/* "5s max"; not "5 min", which are minutes. */
static const struct {
    const char *sign;
    enum comparison comparison;
} behind_limit[] = {
    {" max", COMPARISON_AT_MOST},       {" max.", COMPARISON_AT_MOST},
    {" maximum", COMPARISON_AT_MOST},   {" at most", COMPARISON_AT_MOST},
    {" or less", COMPARISON_AT_MOST},   {" or fewer", COMPARISON_AT_MOST},
    {" at least", COMPARISON_AT_LEAST}, {" minimum", COMPARISON_AT_LEAST},
    {" or more", COMPARISON_AT_LEAST},
};

static bool is_letter(char c)
{
    return isalpha((unsigned char)c) != 0;
}

/* Returns the text behind the sign, or nullptr. */
static const char *skip_sign(const char *text, bool usual_only, enum comparison *ret)
{
    size_t longest = 0;
    for (size_t i = 0; i < sizeof(before_limit) / sizeof(before_limit[0]); i++) {
        const char *sign = before_limit[i].sign;
        size_t length = strlen(sign);
        bool fits = strncasecmp(text, sign, length) == 0;
        bool is_part = fits && is_letter(sign[length - 1]) && is_letter(text[length]);
        if (usual_only) {
            fits = before_limit[i].is_usual && text_has_prefix(text, sign) &&
                   (!is_letter(sign[0]) || text[length] == ' ');
        }
        if (fits && !is_part && length > longest) {
            longest = length;
            *ret = before_limit[i].comparison;
        }
    }
    return longest > 0 ? text + longest + strspn(text + longest, " ") : nullptr;
}

/* Cuts a sign off that stands behind its limit; false if there is none. */
static bool cut_sign(char *text, enum comparison *ret)
{
    size_t length = strlen(text);
    for (size_t i = 0; i < sizeof(behind_limit) / sizeof(behind_limit[0]); i++) {
        size_t tail = strlen(behind_limit[i].sign);
        if (length > tail && strcasecmp(text + length - tail, behind_limit[i].sign) == 0) {
            text[length - tail] = '\0';
            *ret = behind_limit[i].comparison;
            return true;
        }
    }
    return false;
}

const char *comparison_split(struct arena *arena, const char *text, enum comparison *ret)
{
    char tidy[COMPARISON_BYTES_MAX];
    if (!typed_tidy(text, tidy, sizeof(tidy))) {
        return nullptr;
    }
    const char *limit = skip_sign(tidy, false, ret);
    if (limit == nullptr && cut_sign(tidy, ret)) {
        limit = tidy;
    }
    return limit != nullptr ? arena_copy(arena, limit, strlen(limit)) : nullptr;
}

const char *comparison_usual(struct arena *arena, const char *text, enum comparison comparison,
                             enum quantity quantity, const char *limit)
{
    static const char *const signs[] = {
        [COMPARISON_LESS] = "<",        [COMPARISON_AT_MOST] = "at most",
        [COMPARISON_EQUAL] = "==",      [COMPARISON_AT_LEAST] = "at least",
        [COMPARISON_GREATER] = "above",
    };
    char usual[UNITS_TEXT_MAX];
    enum comparison same = comparison;
    const char *written = skip_sign(text, true, &same);
    bool is_usual =
        written != nullptr && units_respell(quantity, written, usual) && text_equal(usual, written);
    if (is_usual) {
        return text;
    }
    bool is_known = units_respell(quantity, limit, usual);
    return arena_printf(arena, "%s %s", signs[comparison], is_known ? usual : limit);
}
