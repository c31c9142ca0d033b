/* The media types of answers, each text kept once. */
#ifndef BASCULE_WORLD_HTTP_CLIENT_MEDIA_TYPES_H
#define BASCULE_WORLD_HTTP_CLIENT_MEDIA_TYPES_H

#include "base/arena.h"

#include <stddef.h>

#define MEDIA_TYPE_OTHER "other" /* what a run meets after so many different ones */

enum {
    MEDIA_TYPES_MAX = 64,
    MEDIA_TYPE_BYTES_MAX = 127, /* a longer one is cut off */
};

struct http_client_media_types {
    struct arena *arena; /* nullptr: none is told */
    const char *items[MEDIA_TYPES_MAX];
    size_t count;
};

/* Of "Text/HTML; charset=utf-8" it is "text/html", the same text each time; nullptr if there is
   none. content_type may be nullptr. */
const char *http_client_media_type(struct http_client_media_types *types, const char *content_type);

#endif
