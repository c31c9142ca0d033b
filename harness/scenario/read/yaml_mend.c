/* Repairs characters that a word processor has put into YAML. It is only used for files that
   cannot be read as they are.

     name: “kill”      becomes   name: "kill"
     requests: > 100   becomes   requests: (a private character) 100, which the tree turns back

   The text is read once from left to right. `begins` tells whether a value may begin at the
   current place, for only there do quotes and '>' mean something to YAML. Comments, quoted text
   and blocks of text are copied as they are. One character always becomes one character, so the
   places in complaints stay right. */
#include "scenario/read/yaml_mend.h"

#include "base/encoding.h"
#include "base/text.h"
#include "scenario/read/typed.h"

#include <string.h>

#define GROWTH_MAX 3 /* '>' becomes a character of three bytes */

struct mending {
    const char *at;
    const char *end;
    struct text out;
    bool begins;  /* a value, a key or an item may begin here */
    size_t line;  /* blanks before the first word of this line */
    size_t count; /* of what was mended */
};

static char next_byte(const struct mending *m, size_t ahead)
{
    if ((size_t)(m->end - m->at) <= ahead) {
        return '\n';
    }
    return m->at[ahead];
}

/* So many of these characters follow. */
static size_t span(const struct mending *m, size_t ahead, const char *set)
{
    size_t count = 0;
    while ((size_t)(m->end - m->at) > ahead + count && m->at[ahead + count] != '\0' &&
           strchr(set, m->at[ahead + count]) != nullptr) {
        count++;
    }
    return count;
}

static bool is_line_end(char c)
{
    return c == '\n' || c == '\r';
}

static void copy(struct mending *m, size_t length)
{
    text_add_bytes(&m->out, m->at, length);
    m->at += length;
}

static void replace(struct mending *m, const char *by, size_t length)
{
    text_add(&m->out, by);
    m->at += length;
    m->count++;
}

/* The plain character at a place, or what is typed instead of it. */
static char plain_at(const char *at, const char *end, size_t *ret_length)
{
    uint32_t code = 0;
    *ret_length = at < end ? encoding_decode(at, (size_t)(end - at), &code) : 0;
    *ret_length += *ret_length == 0;
    if (code < 0x80) {
        return '\0';
    }
    return typed_plain(code);
}

/* ---- what is left alone ---- */

static void copy_quoted(struct mending *m)
{
    char quote = *m->at;
    copy(m, 1);
    while (m->at < m->end && *m->at != quote) {
        copy(m, quote == '"' && *m->at == '\\' && m->end - m->at > 1 ? 2 : 1);
    }
    copy(m, m->at < m->end ? 1 : 0);
}

static void copy_line(struct mending *m)
{
    while (m->at < m->end && !is_line_end(*m->at)) {
        copy(m, 1);
    }
}

/* Does a block of text begin here: | or >, perhaps with digits and signs, and nothing else? One
   that begins with ">5" nobody writes. */
static bool is_block(const struct mending *m)
{
    if (*m->at == '>' && span(m, 1, "0123456789") > 0) {
        return false;
    }
    size_t i = 1 + span(m, 1, "+-0123456789");
    i += span(m, i, " ");
    return is_line_end(next_byte(m, i)) || next_byte(m, i) == '#';
}

/* Lines that are indented deeper than the one where it began. */
static void copy_block(struct mending *m)
{
    size_t parent = m->line;
    copy_line(m);
    while (m->at < m->end) {
        size_t breaks = span(m, 0, "\r\n");
        size_t blanks = span(m, breaks, " ");
        if (blanks <= parent && !is_line_end(next_byte(m, breaks + blanks))) {
            return;
        }
        copy(m, breaks + blanks);
        copy_line(m);
    }
}

/* ---- what is mended ---- */

/* Where a typographic quote closes what one opened here: before something that ends a value.
   nullptr if nowhere on the line, or if the text has plain quotes of its own. */
static const char *find_close(const struct mending *m, size_t opening, char quote)
{
    size_t length = 1;
    for (const char *at = m->at + opening; at < m->end && !is_line_end(*at); at += length) {
        char plain = plain_at(at, m->end, &length);
        if (*at == quote || *at == '\\') {
            return nullptr;
        }
        const char *behind = at + length;
        while (behind < m->end && *behind == ' ') {
            behind++;
        }
        if (plain == quote && (behind >= m->end || strchr(",]}:#\r\n", *behind) != nullptr)) {
            return at;
        }
    }
    return nullptr;
}

static bool mend_quotes(struct mending *m, size_t opening, char quote)
{
    const char text[] = {quote, '\0'};
    const char *close = find_close(m, opening, quote);
    if (close == nullptr) {
        return false;
    }
    replace(m, text, opening);
    copy(m, (size_t)(close - m->at));
    size_t closing = 1;
    (void)plain_at(m->at, m->end, &closing);
    replace(m, text, closing);
    return true;
}

static void mend_other(struct mending *m)
{
    size_t length = 1;
    char plain = plain_at(m->at, m->end, &length);
    bool is_quote = plain == '"' || plain == '\'';
    char behind = next_byte(m, length);
    if (plain == ' ' && behind != '#') {
        replace(m, " ", length);
        return;
    }
    if (is_quote && m->begins && mend_quotes(m, length, plain)) {
        m->begins = false;
        return;
    }
    if (plain == '-' && m->begins && behind == ' ') {
        replace(m, "-", length);
        return;
    }
    copy(m, length);
    m->begins = false;
}

static void mend_next(struct mending *m)
{
    char c = *m->at;
    const char *before = m->out.length > 0 ? m->out.data + m->out.length - 1 : "\n";
    bool is_apart = *before == ' ' || is_line_end(*before);
    if (is_line_end(c)) {
        copy(m, 1);
        m->line = span(m, 0, " ");
        m->begins = true;
    } else if (c == '#' && is_apart) {
        copy_line(m);
    } else if (m->begins && (c == '"' || c == '\'')) {
        copy_quoted(m);
        m->begins = false;
    } else if (m->begins && (c == '|' || c == '>') && is_block(m)) {
        copy_block(m);
    } else if (m->begins && c == '>') {
        replace(m, YAML_MEND_GREATER, 1);
        m->begins = false;
    } else if (c == '\t' && !is_apart) {
        replace(m, " ", 1);
    } else if ((unsigned char)c >= 0x80) {
        mend_other(m);
    } else {
        m->begins = strchr(":,[{-?", c) != nullptr || (m->begins && c == ' ');
        copy(m, 1);
    }
}

const char *yaml_mend(struct arena *arena, const char *bytes, size_t length, size_t *ret_length)
{
    size_t capacity = GROWTH_MAX * length + 1;
    struct mending m = {.at = bytes, .end = bytes + length, .begins = true};
    m.line = span(&m, 0, " ");
    text_init(&m.out, arena_alloc(arena, capacity), capacity);
    while (m.at < m.end) {
        mend_next(&m);
    }
    *ret_length = m.out.length;
    return m.count > 0 ? m.out.data : nullptr;
}
