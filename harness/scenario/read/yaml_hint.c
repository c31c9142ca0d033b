/* Finds the slip behind a syntax error of libyaml, such as a missing blank in "at:2s". */
#include "scenario/read/yaml_hint.h"

#include "base/encoding.h"
#include "base/text.h"

#include <string.h>

/* A line of the text, without its end. */
struct line {
    const char *text;
    size_t indent; /* blanks at its beginning */
};

static struct line line_of(struct arena *arena, const struct yaml_slip *slip, size_t number)
{
    const char *at = slip->bytes;
    const char *end = slip->bytes + slip->length;
    for (size_t i = 0; i < number && at < end; at++) {
        i += *at == '\n';
    }
    size_t length = 0;
    while (at + length < end && at[length] != '\n' && at[length] != '\r') {
        length++;
    }
    struct line line = {.text = arena_copy(arena, at, length)};
    line.indent = strspn(line.text, " ");
    return line;
}

static const char *text_from(const struct line *line, size_t column)
{
    const char *at = line->text;
    for (size_t i = 0; i < column && *at != '\0'; i++) {
        uint32_t code = 0;
        size_t count = encoding_decode(at, strlen(at), &code);
        at += count > 0 ? count : 1;
    }
    return at;
}

/* The last character before a place that is no blank; '\n' if there is none. */
static char last_before(const struct line *line, const char *place)
{
    while (place > line->text && place[-1] == ' ') {
        place--;
    }
    if (place == line->text) {
        return '\n';
    }
    return place[-1];
}

static bool says(const char *sentence, const char *part)
{
    return strstr(sentence, part) != nullptr;
}

/* ---- lines that are no YAML at all ---- */

static const char *foreign_line(const struct line *line)
{
    const char *text = line->text + line->indent;
    if (text_has_prefix(text, "<<<<<<<") || text_has_prefix(text, "=======") ||
        text_has_prefix(text, ">>>>>>>")) {
        return ": a merge conflict is not resolved here";
    }
    if (text_has_prefix(text, "```")) {
        return ": this is the fence of a Markdown block: remove the lines with ```";
    }
    return text_has_prefix(text, "//") ? ": a comment begins with '#'" : nullptr;
}

/* ---- keys ---- */

/* "duration:30s", "seed = 1", "faults": a line that was to be a key with its value. */
static const char *slip_of_key(struct arena *arena, const struct line *line)
{
    const char *text = line->text + line->indent;
    text += text_has_prefix(text, "- ") ? 2 : 0;
    size_t word = strcspn(text, ":= ");
    const char *behind = text + word + strspn(text + word, " ");
    if (text[0] == '-' && text[1] != ' ' && text[1] != '\0') {
        return ": a blank must follow the '-'";
    }
    if (word == 0 || strpbrk(text, "\"'") == text) {
        return nullptr;
    }
    if (text[word] == ':' && text[word + 1] != ' ' && text[word + 1] != '\0') {
        return arena_printf(arena, ": a blank must follow the ':' of '%.40s'", text);
    }
    if (*behind == '=') {
        return arena_printf(arena, ": write '%.*s: ...', with a ':'", (int)(word < 40 ? word : 40),
                            text);
    }
    return text[word] == '\0' || *behind == '\0'
               ? arena_printf(arena, ": a ':' must follow the key '%.40s'", text)
               : nullptr;
}

static const char *unexpected_value(struct arena *arena, const struct yaml_slip *slip)
{
    struct line line = line_of(arena, slip, slip->at.line);
    struct line above = line_of(arena, slip, slip->at.line > 0 ? slip->at.line - 1 : 0);
    const char *place = text_from(&line, slip->at.column);
    const char *first = strstr(line.text, ": ");
    bool is_first = first == nullptr || place <= first;
    const char *slipped = is_first && slip->at.line > 0 ? slip_of_key(arena, &above) : nullptr;
    if (text_has_prefix(line.text + line.indent, "-") && line.text[line.indent + 1] != ' ') {
        return ": a blank must follow the '-'";
    }
    if (slipped != nullptr) {
        return arena_printf(arena, "%s in the line above", slipped);
    }
    if (is_first && line.indent > above.indent) {
        return ": this line is indented deeper than the one above, which has its value already: "
               "the "
               "keys of a mapping begin in one column";
    }
    return ": text that holds ': ' must be quoted, and each key has a line of its own";
}

/* ---- what ends too early or too late ---- */

static const char *unexpected_end(struct arena *arena, const struct yaml_slip *slip)
{
    struct line line = line_of(arena, slip, slip->at.line);
    const char *place = text_from(&line, slip->at.column);
    char before = last_before(&line, place);
    if (*place == '}' || *place == ']') {
        return arena_printf(arena, ": nothing is open that this '%c' could close", *place);
    }
    if (before == '\'') {
        return ": the quote before it ends the text: write '' for an apostrophe, or put the text "
               "in "
               "\"double quotes\"";
    }
    if (before == '"') {
        return ": the quote before it ends the text: write \\\" for one inside of it";
    }
    if (before == ']' || before == '}') {
        return ": text that begins with '[' or '{' must be quoted";
    }
    if (text_has_prefix(place, "- ")) {
        return ": the items of a list begin in one column";
    }
    return says(slip->context, "block collection")
               ? ": the keys of an item begin in one column, behind the '- '"
               : ": the keys of a mapping begin in one column";
}

static const char *unclosed(struct arena *arena, const struct yaml_slip *slip)
{
    struct line line = line_of(arena, slip, slip->at.line);
    const char *place = text_from(&line, slip->at.column);
    bool is_map = says(slip->context, "mapping");
    if (text_has_prefix(place, "//")) {
        return ": a comment begins with '#'";
    }
    if ((*place == '{' || *place == '[') && place > line.text && place[-1] != ' ') {
        return arena_printf(arena, ": text that holds '%c' must be quoted here", *place);
    }
    if (slip->at.line != slip->began.line) {
        return arena_printf(arena, ": the '%c' of line %zu is not closed, or a ',' is missing",
                            is_map ? '{' : '[', slip->began.line + 1);
    }
    return arena_printf(arena, ": a ',' is missing between two %s, or the '%c' at the end",
                        is_map ? "keys" : "items", is_map ? '}' : ']');
}

/* ---- signs that mean something else ---- */

static const char *quote_sign(struct arena *arena, const struct yaml_slip *slip)
{
    struct line line = line_of(arena, slip, slip->at.line);
    const char *rest = text_from(&line, slip->at.column);
    if (*rest == '\t') {
        return ": YAML is indented with spaces, not with tabs";
    }
    if (*rest == '>') {
        return ": a comparison that begins with '>' must be quoted, or written 'at least 1'";
    }
    return arena_printf(arena, ": text that begins with '%.1s' must be quoted", rest);
}

static const char *block_header(struct arena *arena, const struct yaml_slip *slip)
{
    struct line line = line_of(arena, slip, slip->began.line);
    const char *began = text_from(&line, slip->began.column);
    if (says(slip->problem, "tab")) {
        return arena_printf(arena, ": a block whose text begins with a tab begins with '%.1s2'",
                            began);
    }
    return *began == '>'
               ? ": a comparison that begins with '>' must be quoted, or written 'at least 1'"
               : ": the text of a block begins in the next line; else quote it";
}

const char *yaml_hint(struct arena *arena, const struct yaml_slip *slip, bool *ret_is_before)
{
    struct line line = line_of(arena, slip, slip->at.line);
    struct line began = line_of(arena, slip, slip->began.line);
    bool is_key = says(slip->context, "simple key");
    const char *foreign = foreign_line(is_key ? &began : &line);
    *ret_is_before = is_key;
    if (foreign != nullptr) {
        return foreign;
    }
    if (is_key) {
        const char *slipped = slip_of_key(arena, &began);
        return slipped != nullptr ? slipped : ": a key needs a ':' and a blank behind it";
    }
    if (says(slip->context, "block scalar")) {
        return block_header(arena, slip);
    }
    if (says(slip->context, "scanning a tag")) {
        return ": text that begins with '!' must be quoted";
    }
    if (says(slip->context, "an alias")) {
        return ": text that begins with '*' must be quoted";
    }
    if (says(slip->context, "an anchor")) {
        return ": text that begins with '&' must be quoted; an anchor has letters a-z, digits, '-' "
               "and "
               "'_' only";
    }
    if (says(slip->problem, "mapping values are not allowed")) {
        return unexpected_value(arena, slip);
    }
    if (says(slip->problem, "unexpected ':'")) {
        return ": a blank must follow the ':'";
    }
    if (says(slip->problem, "block sequence entries")) {
        return ": text that begins with '- ' must be quoted, and a list begins in the next line";
    }
    if (says(slip->problem, "violates indentation")) {
        return ": YAML is indented with spaces, not with tabs";
    }
    if (says(slip->problem, "cannot start any token")) {
        return quote_sign(arena, slip);
    }
    if (says(slip->context, "parsing a flow")) {
        return unclosed(arena, slip);
    }
    if (says(slip->context, "parsing a block")) {
        return unexpected_end(arena, slip);
    }
    if (says(slip->problem, "escape character") || says(slip->problem, "decimal number")) {
        return ": a backslash is written \\\\ in \"double quotes\", and as it is in 'single "
               "quotes'";
    }
    if (says(slip->context, "quoted scalar")) {
        return ": the quote is not closed";
    }
    if (says(slip->problem, "<document start>")) {
        return ": the keys of a scenario begin in one column, and nothing follows '...'";
    }
    return "";
}
