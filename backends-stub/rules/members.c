/* Walks over the tokens of a JSON object, and looks at those of its first level. */
#include "backends-stub/rules/members.h"

#include <string.h>

#define BETWEEN  " \t\r\n,:"
#define BRACKETS "{}[]"

/* Returns the next bracket or scalar and moves *at behind it; none at the end. */
static struct piece next_token(struct piece json, size_t *at)
{
    while (*at < json.length && strchr(BETWEEN, json.bytes[*at]) != nullptr) {
        ++*at;
    }
    if (*at >= json.length) {
        return piece_of(nullptr);
    }
    size_t first = (*at)++;
    if (json.bytes[first] == '"') {
        while (*at < json.length && json.bytes[*at] != '"') {
            *at += json.bytes[*at] == '\\' ? 2 : 1;
        }
        ++*at;
    } else if (strchr(BRACKETS, json.bytes[first]) == nullptr) {
        while (*at < json.length && strchr(BETWEEN BRACKETS, json.bytes[*at]) == nullptr) {
            ++*at;
        }
    }
    return *at > json.length ? piece_of(nullptr) : (struct piece){json.bytes + first, *at - first};
}

static struct piece unquoted(struct piece token, struct piece otherwise)
{
    bool is_text = token.bytes != nullptr && token.bytes[0] == '"';

    return is_text ? (struct piece){token.bytes + 1, token.length - 2} : otherwise;
}

struct piece member_scalar(struct piece object, const char *key)
{
    size_t at = 0;
    int depth = 0;
    bool is_key = true;
    bool is_wanted = false;

    for (struct piece token = next_token(object, &at); token.bytes != nullptr;
         token = next_token(object, &at)) {
        if (strchr(BRACKETS, token.bytes[0]) != nullptr) {
            depth += token.bytes[0] == '{' || token.bytes[0] == '[' ? 1 : -1;
            is_key = true;
            is_wanted = false;
        } else if (is_wanted) {
            return token;
        } else if (depth == 1) {
            is_wanted = is_key && piece_is(unquoted(token, token), key);
            is_key = !is_key;
        }
    }
    return piece_of(nullptr);
}

struct piece member_text(struct piece object, const char *key, struct piece otherwise)
{
    return unquoted(member_scalar(object, key), otherwise);
}
