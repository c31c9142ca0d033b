/* JSON as programs of others write it: answers of nodes, lines of clients, events of streams. What
   jansson alone refuses, though a reader of it knows what is meant, is read all the same: a
   byte-order mark, "\u0000", half a surrogate pair, bytes that are not UTF-8, control characters in
   a text, numbers beyond 64 bits or beyond a double, NaN, and nesting without end. It refuses to
   guess at texts that are no JSON. */
#ifndef BASCULE_FILE_FOREIGN_JSON_H
#define BASCULE_FILE_FOREIGN_JSON_H

#include <stddef.h>
#include <stdint.h>

struct json_t;

/* nullptr: it is no JSON. Whatever no C string can hold stands as U+FFFD in it, an integer beyond
   64 bits is a string of its digits, a number beyond a double is 1e308, NaN is null, and so is what
   lies more than 1,000 levels deep. Takes time and memory in proportion to length. */
struct json_t *foreign_json_load(const char *bytes, size_t length);

/* A whole number from 0 on; 3.0 is one, too. */
bool foreign_json_count(const struct json_t *value, uint64_t *ret);

#endif
