#include "world/http/json_field.h"

#include "file/foreign_json.h"

#include <ctype.h>
#include <jansson.h>
#include <stdlib.h>
#include <string.h>

#define REAL_DIGITS JSON_REAL_PRECISION(15) /* 0.1 stays 0.1 */

static bool is_index(const char *name, size_t length)
{
    for (size_t i = 0; i < length; i++) {
        if (!isdigit((unsigned char)name[i])) {
            return false;
        }
    }
    return length > 0 && length < 10;
}

static const json_t *step(const json_t *value, const char *name, size_t length)
{
    if (json_is_array(value)) {
        return is_index(name, length) ? json_array_get(value, strtoul(name, nullptr, 10)) : nullptr;
    }
    return json_object_getn(value, name, length);
}

static const json_t *find(const json_t *value, const char *path)
{
    while (value != nullptr && path[0] != '\0') {
        size_t length = strcspn(path, ".");
        value = step(value, path, length);
        path += length;
        path += path[0] == '.';
    }
    return value;
}

static const char *kept(struct arena *arena, const char *text)
{
    size_t length = strlen(text);
    return arena_copy(arena, text, length < JSON_FIELD_TEXT_MAX ? length : JSON_FIELD_TEXT_MAX);
}

static const char *text_of(struct arena *arena, const json_t *value)
{
    if (value == nullptr || json_is_null(value)) {
        return nullptr;
    }
    if (json_is_string(value)) {
        return kept(arena, json_string_value(value));
    }
    char *text = json_dumps(value, JSON_COMPACT | JSON_ENCODE_ANY | REAL_DIGITS);
    const char *result = text == nullptr ? nullptr : kept(arena, text);
    free(text);
    return result;
}

static bool holds(const json_t *value)
{
    if (json_is_string(value)) {
        return json_string_length(value) > 0;
    }
    if (json_is_number(value)) {
        return json_number_value(value) != 0;
    }
    return json_is_true(value) || json_array_size(value) > 0 || json_object_size(value) > 0;
}

const char *json_field_of(struct arena *arena, const json_t *root, const char *path,
                          bool *ret_holds)
{
    const json_t *value = find(root, path);
    if (ret_holds != nullptr) {
        *ret_holds = holds(value);
    }
    return arena == nullptr ? nullptr : text_of(arena, value);
}

const char *json_field(struct arena *arena, const char *bytes, size_t length, const char *path,
                       bool *ret_holds)
{
    json_t *root = foreign_json_load(bytes, length);
    const char *text = json_field_of(arena, root, path, ret_holds);
    json_decref(root);
    return text;
}
