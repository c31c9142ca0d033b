/* Makes the body of an answer from a shape and facts; it refuses to know routes and state.

   A shape is JSON with ' for ". In it <name> stands for the fact of that name, and what is in
   (parentheses) is written once for each item of a list, with commas between. */
#ifndef BASCULE_STUB_RULES_SHAPE_H
#define BASCULE_STUB_RULES_SHAPE_H

#include <stddef.h>
#include <stdint.h>

#define FACTS_MAX 48

/* Bytes of JSON, escaped already, that need not end with a NUL. */
struct piece {
    const char *bytes; /* nullptr: none */
    size_t length;
};

struct piece piece_of(const char *text);
bool piece_is(struct piece piece, const char *text);
/* FNV-1a, 64 bits. */
uint64_t piece_hash(struct piece piece);

struct shape_fact {
    const char *name;
    struct piece text; /* none: it is the number */
    uint64_t number;
};

/* Texts are not copied. Of two facts with one name the later counts. */
struct shape_facts {
    size_t count;
    struct shape_fact items[FACTS_MAX];
};

void fact_piece(struct shape_facts *facts, const char *name, struct piece text);
void fact_text(struct shape_facts *facts, const char *name, const char *text);
void fact_number(struct shape_facts *facts, const char *name, uint64_t number);

/* As with snprintf, the length goes on counting where the bytes do not fit. There is no NUL. */
struct shape_output {
    char *bytes;
    size_t capacity;
    size_t length;
};

void shape_put(struct shape_output *output, struct piece piece);
/* Writes the shape up to its end or its next parenthesis, and returns that place. */
const char *shape_fill(struct shape_output *output, const char *shape,
                       const struct shape_facts *facts);

#endif
