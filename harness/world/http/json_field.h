/* One field of a JSON text, found by a path. */
#ifndef BASCULE_WORLD_HTTP_JSON_FIELD_H
#define BASCULE_WORLD_HTTP_JSON_FIELD_H

#include "base/arena.h"

#include <stddef.h>

#define JSON_FIELD_TEXT_MAX 4096 /* a longer value is cut off */

struct json_t;

/* path: names of members and indexes of arrays with dots between them: "kvs.0.value". Gives text as
   it is, whole numbers as written, others to 15 digits, true and false, objects and arrays without
   blanks, from the arena. nullptr if the text is no JSON, there is no such field, or it is null.
   *ret_holds, if not nullptr: whether it is there and neither null, false, 0, nor empty, as JSON
   has it: the texts "0" and "false" hold something. arena nullptr: only that is wanted, and nullptr
   comes back. */
const char *json_field(struct arena *arena, const char *bytes, size_t length, const char *path,
                       bool *ret_holds);
/* The same for a text that foreign_json_load has read; nullptr holds nothing. */
const char *json_field_of(struct arena *arena, const struct json_t *root, const char *path,
                          bool *ret_holds);

#endif
