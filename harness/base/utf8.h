/* Makes strings of unknown origin fit for JSON and for a terminal. What is not UTF-8 becomes
   U+FFFD. */
#ifndef BASCULE_BASE_UTF8_H
#define BASCULE_BASE_UTF8_H

#include "base/arena.h"
#include "base/text.h"

#include <stddef.h>
#include <stdint.h>

/* Returns a well-formed copy. */
char *utf8_repaired(struct arena *arena, const char *string);

/* Returns true for control characters, for characters that only change the order in which others
   are shown, and for those that no text has. */
bool utf8_misleads(uint32_t code);

/* Returns a well-formed copy in which each character that misleads is shown as '?', so that a file
   cannot move the cursor. */
char *utf8_printable(struct arena *arena, const char *string);

/* Returns the number of characters. Each malformed byte counts as one. */
size_t utf8_width(const char *string);

/* Returns how many bytes the first `width` characters have. */
size_t utf8_prefix(const char *string, size_t width);

/* Adds the string as a JSON string, quotes included. */
void utf8_add_json(struct text *text, const char *string);

#endif
