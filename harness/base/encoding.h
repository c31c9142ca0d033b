/* UTF-8 as a scenario file must be written: decoding, and the place of the first byte that does not
   belong there. */
#ifndef BASCULE_BASE_ENCODING_H
#define BASCULE_BASE_ENCODING_H

#include "base/error.h"

#include <stddef.h>
#include <stdint.h>

/* The shape of a text, in lines and characters from 1; a final line break opens no further line. */
struct encoding_extent {
    uint32_t lines;
    uint32_t last_columns; /* characters of the last line */
};

/* Returns how many bytes the first character has (length above 0), or 0 if it is not well-formed
   UTF-8. */
size_t encoding_decode(const char *bytes, size_t length, uint32_t *ret_code);

/* Returns the length of the byte order mark at the start: 3 or 0. */
size_t encoding_mark_length(const char *bytes, size_t length);

/* Returns whether an editor has saved the text as UTF-16. */
bool encoding_is_utf16(const char *bytes, size_t length);

/* Writes the same text without a byte order mark and with lines that end in "\n" to buffer, which
   has room for length bytes. Returns how many it needed. */
size_t encoding_plain_lines(const char *bytes, size_t length, char *buffer);

/* Refuses NUL bytes, UTF-16, malformed UTF-8, and the control characters and line separators that
   editors and YAML count differently. file is for the place of the error. */
int encoding_check(const char *file, const char *bytes, size_t length,
                   struct encoding_extent *ret_extent, struct error *reterr);

#endif
