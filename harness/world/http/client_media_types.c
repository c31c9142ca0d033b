#include "world/http/client_media_types.h"

#include <ctype.h>
#include <string.h>
#include <strings.h>

static const char *add(struct http_client_media_types *types, const char *name, size_t length)
{
    if (types->count == MEDIA_TYPES_MAX) {
        return MEDIA_TYPE_OTHER;
    }
    char *copy = arena_copy(types->arena, name, length);
    for (char *letter = copy; *letter != '\0'; letter++) {
        *letter = (char)tolower((unsigned char)*letter);
    }
    types->items[types->count++] = copy;
    return copy;
}

const char *http_client_media_type(struct http_client_media_types *types, const char *content_type)
{
    if (types->arena == nullptr || content_type == nullptr) {
        return nullptr;
    }
    size_t length = strcspn(content_type, ";, \t");
    length = length < MEDIA_TYPE_BYTES_MAX ? length : MEDIA_TYPE_BYTES_MAX;
    for (size_t i = 0; i < types->count; i++) {
        const char *known = types->items[i];
        if (strncasecmp(known, content_type, length) == 0 && known[length] == '\0') {
            return known;
        }
    }
    return length == 0 ? nullptr : add(types, content_type, length);
}
