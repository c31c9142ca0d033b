/* What an answer tells a register: a value, or the id of a new key. */
#ifndef BASCULE_WORLD_HTTP_ANSWER_FIELD_H
#define BASCULE_WORLD_HTTP_ANSWER_FIELD_H

#include "base/arena.h"

/* Returns the text of that field of the JSON, or for the field "" the body without blanks and
   quotes around it. "": there is none. nullptr: the body is no JSON, or no field was asked for. */
const char *answer_field(struct arena *arena, const char *bytes, size_t length, const char *field);

#endif
