/* Compares words as people type them: letter case, blanks, hyphens and curly quotes make no
   difference. */
#include "scenario/read/typed.h"

#include "base/encoding.h"
#include "base/text.h"

#include <ctype.h>
#include <string.h>

#define WORD_BYTES_MAX 200

static const char joints[] = " -_.";

char typed_plain(uint32_t code)
{
    static const struct {
        uint32_t first;
        uint32_t last;
        char plain;
    } ranges[] = {
        {'\t', '\n', ' '},      {0x00A0, 0x00A0, ' '},  {0x2000, 0x200A, ' '},
        {0x202F, 0x202F, ' '},  {0x205F, 0x205F, ' '},  {0x3000, 0x3000, ' '},
        {0x2010, 0x2015, '-'},  {0x2212, 0x2212, '-'},  {0x2018, 0x201B, '\''},
        {0x2032, 0x2032, '\''}, {0x2039, 0x203A, '\''}, {0x201C, 0x201F, '"'},
        {0x2033, 0x2033, '"'},  {0x00AB, 0x00AB, '"'},  {0x00BB, 0x00BB, '"'},
    };
    for (size_t i = 0; i < sizeof(ranges) / sizeof(ranges[0]); i++) {
        if (code >= ranges[i].first && code <= ranges[i].last) {
            return ranges[i].plain;
        }
    }
    return '\0';
}

static bool is_quote(char c)
{
    return c == '"' || c == '\'';
}

/* Typographic quotes around a text, and what is blank inside of them, are no part of it. */
static void take_off_quotes(struct text *out)
{
    size_t last = out->length - 1;
    if (out->length < 2 || !is_quote(out->data[0]) || out->data[0] != out->data[last]) {
        return;
    }
    size_t first = out->data[1] == ' ' ? 2 : 1;
    last -= last > first && out->data[last - 1] == ' ' ? 1 : 0;
    out->length = last > first ? last - first : 0;
    memmove(out->data, out->data + first, out->length);
    out->data[out->length] = '\0';
}

bool typed_tidy(const char *text, char *buffer, size_t size)
{
    struct text out;
    size_t length = strnlen(text, 4 * size);
    text_init(&out, buffer, size);
    bool quoted = false;
    for (size_t i = 0; i < length;) {
        uint32_t code = 0;
        size_t count = encoding_decode(text + i, length - i, &code);
        char plain = typed_plain(code);
        if (count == 0) {
            return false;
        }
        quoted = quoted || is_quote(plain);
        bool doubled = out.length == 0 || out.data[out.length - 1] == ' ';
        if (plain == '\0' && code != ' ') {
            text_add_bytes(&out, text + i, count);
        } else if (plain != ' ' && plain != '\0') {
            text_add_bytes(&out, &plain, 1);
        } else if (!doubled) {
            text_add(&out, " ");
        }
        i += count;
    }
    if (out.length > 0 && out.data[out.length - 1] == ' ') {
        out.data[--out.length] = '\0';
    }
    if (quoted) {
        take_off_quotes(&out);
    }
    return !out.overflowed;
}

static int lower(char c)
{
    return tolower((unsigned char)c);
}

/* Of a tidy text and a word that may have something else behind it. */
static bool is_same(const char *text, const char *word, size_t length)
{
    const char *a = text;
    const char *b = word;
    const char *end = word + length;
    for (;;) {
        a += strspn(a, joints);
        while (b < end && strchr(joints, *b) != nullptr) {
            b++;
        }
        if (*a == '\0' || b == end || lower(*a) != lower(*b)) {
            return *a == '\0' && b == end && length > 0;
        }
        a++;
        b++;
    }
}

bool typed_is_word(const char *text, const char *word)
{
    char tidy[WORD_BYTES_MAX];
    bool is_letter = lower(text[0]) >= 'a' && lower(text[0]) <= 'z';
    if (is_letter && lower(text[0]) != lower(word[0])) {
        return false; /* as most are: no need to look closer */
    }
    return typed_tidy(text, tidy, sizeof(tidy)) && is_same(tidy, word, strlen(word));
}

size_t typed_find(const char *text, const char *const *words, size_t count)
{
    char tidy[WORD_BYTES_MAX];
    size_t found = count;
    size_t matches = 0;
    for (size_t i = 0; i < count; i++) {
        if (strcmp(text, words[i]) == 0) {
            return i;
        }
    }
    if (!typed_tidy(text, tidy, sizeof(tidy))) {
        return count;
    }
    for (size_t i = 0; i < count; i++) {
        if (is_same(tidy, words[i], strlen(words[i]))) {
            found = i;
            matches++;
        }
    }
    return matches == 1 ? found : count;
}

bool typed_is_among(const char *text, const char *words)
{
    char tidy[WORD_BYTES_MAX];
    if (!typed_tidy(text, tidy, sizeof(tidy))) {
        return false;
    }
    while (*words != '\0') {
        size_t length = strcspn(words, " ");
        if (is_same(tidy, words, length)) {
            return true;
        }
        words += length;
        words += strspn(words, " ");
    }
    return false;
}

/* What stands for a letter with an accent, of those from U+00C0 to U+00FF. */
static char bare_letter(uint32_t code)
{
    static const char letters[] =
        "AAAAAAACEEEEIIIIDNOOOOO-OUUUUYTsaaaaaaaceeeeiiiidnooooo-ouuuuyty";
    if (code < 0x80) {
        return isalnum((int)code) ? (char)code : '-';
    }
    if (code < 0xC0 || code > 0xFF) {
        return '-';
    }
    return letters[code - 0xC0];
}

bool typed_name(const char *text, char *buffer, size_t size)
{
    struct text out;
    size_t length = strnlen(text, 4 * size);
    text_init(&out, buffer, size);
    for (size_t i = 0; i < length;) {
        uint32_t code = 0;
        size_t count = encoding_decode(text + i, length - i, &code);
        const char letter[] = {bare_letter(code), '\0'};
        bool doubled = out.length == 0 || out.data[out.length - 1] == '-';
        text_add(&out, letter[0] == '-' && doubled ? "" : letter);
        i += count > 0 ? count : 1;
    }
    if (out.length > 0 && out.data[out.length - 1] == '-') {
        out.data[--out.length] = '\0';
    }
    return out.length > 0 && !out.overflowed;
}
