#include "world/http/answer_field.h"

#include "file/foreign_json.h"
#include "scenario/register.h"
#include "world/http/json_field.h"

#include <jansson.h>
#include <string.h>

static const char *trimmed(struct arena *arena, const char *bytes, size_t length)
{
    static const char around[] = " \t\r\n\"";

    while (length > 0 && strchr(around, bytes[length - 1]) != nullptr) {
        length--;
    }
    for (; length > 0 && strchr(around, *bytes) != nullptr; length--) {
        bytes++;
    }
    return arena_copy(arena, bytes, length < REGISTER_ID_MAX ? length : REGISTER_ID_MAX);
}

const char *answer_field(struct arena *arena, const char *bytes, size_t length, const char *field)
{
    if (field == nullptr || length == 0) {
        return field == nullptr ? nullptr : "";
    }
    if (field[0] == '\0') {
        return trimmed(arena, bytes, length);
    }
    json_t *root = foreign_json_load(bytes, length);
    if (root == nullptr) {
        return nullptr;
    }
    const char *text = json_field_of(arena, root, field, nullptr);
    json_decref(root);
    return text != nullptr ? text : "";
}
