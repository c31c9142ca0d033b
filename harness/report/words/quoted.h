/* What stands in quotes within a text for people: names and lines of YAML, which they copy
   whole. */
#ifndef BASCULE_REPORT_WORDS_QUOTED_H
#define BASCULE_REPORT_WORDS_QUOTED_H

#include <stddef.h>

#define QUOTED_MAX 200

/* Bytes of the quoted text that begins here, with both quotes, at most QUOTED_MAX; 0: none does. at
   is the start of a word: within one stands an apostrophe. */
size_t quoted_length(const char *at);

#endif
