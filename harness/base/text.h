/* A string builder in a buffer of the caller's, which remembers whether something did not fit; and
   small questions about strings. */
#ifndef BASCULE_BASE_TEXT_H
#define BASCULE_BASE_TEXT_H

#include <stddef.h>

struct text {
    char *data; /* always NUL-terminated */
    size_t length;
    size_t capacity; /* bytes at data, the NUL included */
    bool overflowed; /* sticky: later additions are ignored */
};

void text_init(struct text *text, char *buffer, size_t capacity);
void text_add(struct text *text, const char *string);
void text_add_bytes(struct text *text, const char *bytes, size_t length);
[[gnu::format(printf, 2, 3)]]
void text_printf(struct text *text, const char *format, ...);

bool text_equal(const char *a, const char *b); /* nullptr equals only nullptr */
/* Neither nullptr; upper and lower case of ASCII letters are the same. */
bool text_equal_caseless(const char *a, const char *b);
bool text_has_prefix(const char *string, const char *prefix);
/* A space, a tab, the end of a line, or a part of a byte-order mark. */
bool text_is_json_blank(char byte);
/* Is that nothing, or JSON that holds nothing: [], {} or null? Blanks do not count. */
bool text_is_hollow(const char *bytes, size_t length);
/* Returns where the first value of that name begins in the query of a target, or nullptr. */
const char *text_query_value(const char *target, const char *name);

/* Edits (insert, delete, replace, swap of neighbours) between two short words; for "did you mean".
   Source: Damerau-Levenshtein, optimal string alignment. Words over 63 bytes count as infinitely
   far (SIZE_MAX). */
size_t text_distance(const char *a, const char *b);

/* Returns the nearest of count words if it is near enough to be meant (a distance of a quarter of
   its length at most, rounded up), else nullptr. */
const char *text_nearest(const char *word, const char *const *words, size_t count);

#endif
