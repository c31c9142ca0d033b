/* Text as keyboards, wikis and word processors leave it: blanks that are none to a program, curly
   quotes, long dashes, words in other letters. It knows the characters and refuses to know any word
   of a scenario. */
#ifndef BASCULE_SCENARIO_READ_TYPED_H
#define BASCULE_SCENARIO_READ_TYPED_H

#include <stddef.h>
#include <stdint.h>

/* The ASCII character that this one stands for: a blank (of tabs and line ends, too), a quote or a
   hyphen; 0 if it stands for itself. */
char typed_plain(uint32_t code);

/* The text in plain characters, with single blanks inside and none at its ends, without typographic
   quotes around it. False if it does not fit into size bytes, the NUL included. */
bool typed_tidy(const char *text, char *buffer, size_t size);

/* The same word, but for letter case and what joins its parts: "Failed requests" is
   "failed_requests", "attemptTimeout" is "attempt_timeout". */
bool typed_is_word(const char *text, const char *word);

/* The word that is meant: the one that is written so, else the only one that typed_is_word. count
   if there is none. */
size_t typed_find(const char *text, const char *const *words, size_t count);

/* Is it one of the words, which have blanks between them? */
bool typed_is_among(const char *text, const char *words);

/* The letters a-z, digits and '-' that come nearest: "Éteindre le primaire" gives
   "Eteindre-le-primaire". False if nothing is left, or too much. */
bool typed_name(const char *text, char *buffer, size_t size);

#endif
