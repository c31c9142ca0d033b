/* Requests that carried an Idempotency-Key, and what they were answered: who comes again with the
   same key gets the same answer, and nothing is executed. Only the latest are kept, and
   shared with no other node. Keys are told apart by 64 bits of their hash. */
#ifndef BASCULE_STUB_REPLAYS_H
#define BASCULE_STUB_REPLAYS_H

#include "base/arena.h"
#include "base/id_map.h"

#include <stddef.h>

/* A generation is full at either limit. Then the one before it is forgotten. */
#define REPLAYS_KEYS  32000
#define REPLAYS_BYTES ((size_t)14 << 20)

struct replay {
    const char *body; /* nullptr: none */
    size_t body_length;
    const char *type; /* is not copied */
    unsigned status;
};

struct replay_generation {
    struct arena arena;
    struct id_map answers; /* by the hash of their key */
};

struct replays {
    struct replay_generation generations[2];
    unsigned young; /* the one that takes new keys */
};

void replays_init(struct replays *replays);
/* Returns the answer to that key, good until the next is kept; nullptr if it is new or forgotten.
 */
const struct replay *replays_find(const struct replays *replays, const char *key);
/* Keeps a copy of the body for a key that is new. */
void replays_keep(struct replays *replays, const char *key, struct replay answer);
void replays_done(struct replays *replays);

#endif
