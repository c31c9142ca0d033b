/* The words of a register on the wire: its keys and values as text, and requests filled with them.
   Keys and values are letters and digits in fours, so they pass for base64, and values for numbers
   as well. */
#ifndef BASCULE_SCENARIO_REGISTER_H
#define BASCULE_SCENARIO_REGISTER_H

#include "base/arena.h"

#include <stdint.h>

#define REGISTER_ID_MAX 100

/* A value is the number of the request that wrote it, or one of these. */
#define REGISTER_UNKNOWN UINT32_MAX       /* there was no answer, or nobody can read it */
#define REGISTER_NOTHING (UINT32_MAX - 1) /* the key is not there */
#define REGISTER_FOREIGN (UINT32_MAX - 2) /* something that bascule never writes */

/* What stands for "$(key)", "$(id)" and "$(value)". */
struct register_words {
    uint64_t run_id;
    const char *id;
    uint32_t key;
    uint32_t value;
};

/* Memory that is used again and again. It is all zero at first. */
struct register_buffer {
    char *bytes;
    size_t capacity;
};

/* Returns the pattern with the words in it, good until the buffer is used again; nullptr of
 * nullptr. */
const char *register_fill(struct arena *arena, struct register_buffer *buffer, const char *pattern,
                          const struct register_words *words);

/* What does the answer to a read say? text: its field; "" if that is not there, nullptr if the body
   cannot be read. */
uint32_t register_value_of(uint16_t status, const char *text);

/* Can this text of a server's stand in a path and in JSON as it is? */
bool register_is_id(const char *text);

struct traffic_request;

/* Does a word like "$(id)" stand in the path or the body? */
bool register_step_has(const struct traffic_request *step, const char *word);

#endif
