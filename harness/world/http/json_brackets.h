/* Tells whether a text that begins as an object or a list of JSON breaks off. It counts brackets
   while the bytes come, so that no answer has to be kept for it, and of other mistakes it
   notes only bytes that JSON cannot have in their place. */
#ifndef BASCULE_WORLD_HTTP_JSON_BRACKETS_H
#define BASCULE_WORLD_HTTP_JSON_BRACKETS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* All is zero before the first byte. */
struct json_brackets {
    uint64_t open;
    bool in_string;
    bool is_escaped;
    bool is_lax;   /* NaN, a warning of PHP, a line break within a string */
    bool is_other; /* text outside all brackets has ended the count */
};

/* Returns whether an answer says that it is a whole text of JSON. The type may be NULL. */
bool json_is_claimed(uint16_t status, const char *media_type);
/* Returns whether the byte is a blank of JSON, or part of a byte-order mark. */
bool json_is_blank(char byte);
void json_brackets_add(struct json_brackets *brackets, const char *bytes, size_t length);

#endif
