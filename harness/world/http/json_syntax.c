#include "world/http/json_syntax.h"

#include "base/encoding.h"
#include "base/text.h"
#include "core/journal/journal.h"

#include <ctype.h>
#include <string.h>

enum { DEPTH_MAX = 64, HTTP_PARTIAL_CONTENT = 206 };

/* What the next byte has to be, or to be part of. */
enum syntax_state {
    START,
    GUARD,
    VALUE,
    FIRST_VALUE,
    NAME,
    FIRST_NAME,
    COLON,
    COMMA,
    STRING,
    LETTER,
    ESCAPE,
    HEX,
    WORD,
    FIRST_DIGIT,
    DIGITS,
    POINT,
    FIRST_DECIMAL,
    DECIMALS,
    SIGN,
    FIRST_POWER,
    POWER,
    TOO_DEEP,
    WRONG,
};

static bool is_in_string(enum syntax_state state)
{
    return state == STRING || state == LETTER || state == ESCAPE || state == HEX;
}

static bool is_digit(uint8_t byte)
{
    return byte >= '0' && byte <= '9';
}

static bool is_space(uint8_t byte)
{
    return byte == ' ' || byte == '\n' || byte == '\t' || byte == '\r';
}

/* Some servers put )]}', before JSON, so that no page can run it as a script. */
static bool may_precede(uint8_t byte)
{
    return text_is_json_blank((char)byte) || (byte != 0 && strchr(")]}',", byte) != nullptr);
}

static enum syntax_state begin_number(uint8_t byte)
{
    if (byte == '0') {
        return POINT;
    }
    return is_digit(byte) ? DIGITS : WRONG;
}

static enum syntax_state begin_value(struct json_syntax *syntax, uint8_t byte)
{
    switch (byte) {
    case '{':
    case '[':
        if (syntax->open == DEPTH_MAX) {
            return TOO_DEEP;
        }
        syntax->open++;
        syntax->objects = syntax->objects << 1 | (byte == '{');
        return byte == '{' ? FIRST_NAME : FIRST_VALUE;
    case '"':
        syntax->is_name = false;
        return STRING;
    case 't':
        syntax->word = "rue";
        return WORD;
    case 'f':
        syntax->word = "alse";
        return WORD;
    case 'n':
        syntax->word = "ull";
        return WORD;
    case '-':
        return FIRST_DIGIT;
    default:
        return begin_number(byte);
    }
}

static enum syntax_state after_value(struct json_syntax *syntax, uint8_t byte)
{
    bool is_in_object = (syntax->objects & 1) != 0;

    if (is_space(byte)) {
        return COMMA;
    }
    if (syntax->open == 0) {
        syntax->has_several = true;
        return begin_value(syntax, byte);
    }
    if (byte == ',') {
        return is_in_object ? NAME : VALUE;
    }
    if (byte != (is_in_object ? '}' : ']')) {
        return WRONG;
    }
    syntax->open--;
    syntax->objects >>= 1;
    return COMMA;
}

static enum syntax_state before_value(struct json_syntax *syntax, enum syntax_state state,
                                      uint8_t byte)
{
    if (is_space(byte) || (state == START && may_precede(byte))) {
        syntax->is_guarded |= !text_is_json_blank((char)byte);
        syntax->has_bom |= text_is_json_blank((char)byte) && !is_space(byte);
        return state;
    }
    if (state == START && (byte == 'w' || byte == 'f')) {
        syntax->word = byte == 'w' ? "hile(1);" : "or(;;);";
        return GUARD;
    }
    if ((state == FIRST_NAME && byte == '}') || (state == FIRST_VALUE && byte == ']')) {
        return after_value(syntax, byte);
    }
    if (state == NAME || state == FIRST_NAME) {
        syntax->is_name = true;
        if (syntax->open == 1) {
            json_complaint_begin_member(&syntax->complaint);
        }
        return byte == '"' ? STRING : WRONG;
    }
    if (state == COLON) {
        return byte == ':' ? VALUE : WRONG;
    }
    return begin_value(syntax, byte);
}

static enum syntax_state in_string(struct json_syntax *syntax, uint8_t byte)
{
    if (byte == '"') {
        return syntax->is_name ? COLON : COMMA;
    }
    if (byte >= ' ' && byte < 0x80) {
        return byte == '\\' ? ESCAPE : STRING;
    }
    syntax->letter[0] = (char)byte;
    syntax->taken = 1;
    syntax->owed = (uint8_t)(1 + (byte >= 0xe0) + (byte >= 0xf0));
    return byte >= 0xc2 && byte <= 0xf4 ? LETTER : WRONG;
}

/* A letter takes several bytes in UTF-8, or as an escape. */
static enum syntax_state in_letter(struct json_syntax *syntax, enum syntax_state state,
                                   uint8_t byte)
{
    if (state == ESCAPE && byte == 'u') {
        syntax->owed = 4;
        return HEX;
    }
    if (state == ESCAPE) {
        return byte != 0 && strchr("\"\\/bfnrt", byte) != nullptr ? STRING : WRONG;
    }
    if (state == HEX ? !isxdigit(byte) : (byte & 0xc0) != 0x80) {
        return WRONG;
    }
    if (state == LETTER) {
        syntax->letter[syntax->taken++] = (char)byte;
    }
    if (--syntax->owed > 0) {
        return state;
    }
    /* A surrogate is no UTF-8, and neither is a letter in more bytes than it needs. */
    uint32_t code = 0;
    return state == HEX || encoding_decode(syntax->letter, syntax->taken, &code) > 0 ? STRING
                                                                                     : WRONG;
}

static enum syntax_state in_word(struct json_syntax *syntax, uint8_t byte)
{
    if (byte != (uint8_t)*syntax->word++) {
        return WRONG;
    }
    return *syntax->word == '\0' ? COMMA : WORD;
}

/* Other servers put an endless loop there. The one with `for` begins as `false` does. */
static enum syntax_state in_guard(struct json_syntax *syntax, uint8_t byte)
{
    if (*syntax->word == 'o' && byte == 'a') {
        syntax->word = "lse";
        return WORD;
    }
    if (*syntax->word == '(' && byte == ' ') {
        return GUARD;
    }
    if (byte != (uint8_t)*syntax->word++) {
        return WRONG;
    }
    syntax->is_guarded = *syntax->word == '\0';
    return syntax->is_guarded ? VALUE : GUARD;
}

static enum syntax_state after_digit(struct json_syntax *syntax, enum syntax_state state,
                                     uint8_t byte)
{
    if (is_digit(byte) && state != POINT) {
        return state;
    }
    if (byte == '.' && (state == DIGITS || state == POINT)) {
        return FIRST_DECIMAL;
    }
    return (byte == 'e' || byte == 'E') && state != POWER ? SIGN : after_value(syntax, byte);
}

static enum syntax_state next_state(struct json_syntax *syntax, enum syntax_state state,
                                    uint8_t byte)
{
    switch (state) {
    case START:
    case VALUE:
    case FIRST_VALUE:
    case NAME:
    case FIRST_NAME:
    case COLON:
        return before_value(syntax, state, byte);
    case COMMA:
        return after_value(syntax, byte);
    case STRING:
        return in_string(syntax, byte);
    case LETTER:
    case ESCAPE:
    case HEX:
        return in_letter(syntax, state, byte);
    case GUARD:
        return in_guard(syntax, byte);
    case WORD:
        return in_word(syntax, byte);
    case FIRST_DIGIT:
        return begin_number(byte);
    case FIRST_DECIMAL:
        return is_digit(byte) ? DECIMALS : WRONG;
    case SIGN:
    case FIRST_POWER:
        if (state == SIGN && (byte == '+' || byte == '-')) {
            return FIRST_POWER;
        }
        return is_digit(byte) ? POWER : WRONG;
    case DIGITS:
    case POINT:
    case DECIMALS:
    case POWER:
        return after_digit(syntax, state, byte);
    case TOO_DEEP:
    case WRONG:
        break;
    }
    return state;
}

static bool is_foreign(enum syntax_state state, uint8_t byte)
{
    if (byte < ' ') {
        return is_in_string(state) || !is_space(byte);
    }
    return !is_in_string(state) && strchr("\",:{}[] 0123456789.+-Eaeflnrstu", byte) == nullptr;
}

/* After a mistake only brackets and strings are followed, since such a text may break off, too. */
static enum syntax_state skim(struct json_syntax *syntax, enum syntax_state state, uint8_t byte)
{
    if (state == ESCAPE) {
        return STRING;
    }
    if (is_in_string(state)) {
        if (byte == '"') {
            return VALUE;
        }
        return byte == '\\' ? ESCAPE : STRING;
    }
    if (byte == '{' || byte == '[') {
        syntax->open++;
    } else if (syntax->open == 0) {
        return may_precede(byte) ? VALUE : WRONG;
    } else if (byte == '}' || byte == ']') {
        syntax->open--;
    }
    return byte == '"' ? STRING : VALUE;
}

void json_syntax_add(struct json_syntax *syntax, const char *bytes, size_t length)
{
    enum syntax_state state = syntax->state;
    size_t i = 0;

    for (; i < length && !syntax->skims; i++) {
        enum syntax_state next = next_state(syntax, state, (uint8_t)bytes[i]);
        if (next == WRONG || next == TOO_DEEP) {
            syntax->has_mistake = next == WRONG;
            syntax->skims = true;
            break;
        }
        state = next;
        if (syntax->complaint.is_open) {
            json_complaint_add(&syntax->complaint, bytes[i]);
        }
    }
    for (; i < length && !(state == WRONG && syntax->is_garbled); i++) {
        syntax->is_garbled = syntax->is_garbled || is_foreign(state, (uint8_t)bytes[i]);
        state = state == WRONG ? WRONG : skim(syntax, state, (uint8_t)bytes[i]);
    }
    syntax->state = (uint8_t)state;
}

bool json_is_claimed(uint16_t status, const char *media_type)
{
    return status != HTTP_PARTIAL_CONTENT && media_type != nullptr &&
           strcasestr(media_type, "json") != nullptr;
}

bool json_allows_several(const char *media_type)
{
    static const char *const parts[] = {"ndjson", "jsonl", "lines", "stream"};

    for (size_t i = 0; media_type != nullptr && i < sizeof parts / sizeof *parts; i++) {
        if (strcasestr(media_type, parts[i]) != nullptr) {
            return true;
        }
    }
    return false;
}

unsigned json_syntax_flaws(const struct json_syntax *syntax, bool allows_several)
{
    bool is_lax = syntax->has_mistake || (syntax->has_several && !allows_several);

    return (unsigned)(is_lax << JSON_LAX | syntax->is_garbled << JSON_GARBLED |
                      syntax->has_bom << JSON_BOM | syntax->is_guarded << JSON_GUARDED |
                      syntax->complaint.was_found << JSON_COMPLAINS);
}

bool json_syntax_is_unclosed(const struct json_syntax *syntax)
{
    return syntax->open > 0 || is_in_string(syntax->state);
}

bool json_syntax_is_behind_guard(const struct json_syntax *syntax)
{
    return syntax->is_guarded && !syntax->skims && syntax->open == 0 &&
           (syntax->state == START || syntax->state == VALUE);
}
