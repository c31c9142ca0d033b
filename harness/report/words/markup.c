/* Text of others as data: in HTML and XML, in JSON within HTML, and in links. */
#include "report/words/markup.h"

#include "base/encoding.h"
#include "base/utf8.h"

#include <stdint.h>
#include <stdio.h>
#include <string.h>

#define REFERENCE_MAX 6 /* bytes of "&quot;" and its like */
#define REPLACEMENT   "\xEF\xBF\xBD"

/* What stands in the place of a character that means something. */
struct reference {
    char character; /* 0 ends a list */
    const char *text;
};

static const struct reference of_markup[] = {{'&', "&amp;"},  {'<', "&lt;"},   {'>', "&gt;"},
                                             {'"', "&quot;"}, {'\'', "&#39;"}, {'`', "&#96;"},
                                             {0, nullptr}};
/* '<' would let the text end the script that it stands in. */
static const struct reference of_json[] = {{'"', "\\u0022"},  {'\\', "\\u005c"}, {'<', "\\u003c"},
                                           {'\n', "\\u000a"}, {'\t', "\\u0009"}, {0, nullptr}};

static bool misleads(uint32_t code)
{
    return code != '\n' && code != '\t' && utf8_misleads(code);
}

static const char *reference_of(const struct reference *references, char character)
{
    while (references->character != 0 && references->character != character) {
        references++;
    }
    return references->text;
}

static const char *escaped(struct arena *arena, const char *string,
                           const struct reference *references)
{
    const char *at = string == nullptr ? "" : string;
    const char *end = at + strlen(at);
    char *result = arena_alloc(arena, (size_t)(end - at) * REFERENCE_MAX + 1);
    char *out = result;

    while (at < end) {
        uint32_t code = 0;
        size_t bytes = encoding_decode(at, (size_t)(end - at), &code);
        const char *reference =
            bytes == 0 || misleads(code) ? REPLACEMENT : reference_of(references, *at);
        size_t length = reference == nullptr ? bytes : strlen(reference);
        memcpy(out, reference == nullptr ? at : reference, length);
        out += length;
        at += bytes == 0 ? 1 : bytes;
    }
    *out = '\0';
    return result;
}

const char *markup_text(struct arena *arena, const char *string)
{
    return escaped(arena, string, of_markup);
}

const char *markup_json(struct arena *arena, const char *string)
{
    return arena_printf(arena, "\"%s\"", escaped(arena, string, of_json));
}

/* In front: "./", so that no colon makes a scheme of it, unless it goes up anyway. */
static const char *encoded(struct arena *arena, const char *text, bool slashes)
{
    static const char plain[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_.";
    size_t length = strlen(text);
    char *result = arena_alloc(arena, 3 * length + sizeof("./"));
    char *out = result;

    if (!slashes || strncmp(text, "../", 3) != 0) {
        memcpy(out, "./", 2);
        out += 2;
    }
    for (size_t i = 0; i < length; i++) {
        if (strchr(plain, text[i]) != nullptr || (slashes && text[i] == '/')) {
            *out++ = text[i];
        } else {
            out += snprintf(out, 4, "%%%02X", (unsigned)(unsigned char)text[i]);
        }
    }
    *out = '\0';
    return result;
}

const char *markup_link(struct arena *arena, const char *file_name)
{
    return encoded(arena, file_name, false);
}

const char *markup_path(struct arena *arena, const char *path)
{
    return encoded(arena, path, true);
}
