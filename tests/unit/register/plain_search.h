/* Linearizability by its definition: tries every order (Wing and Gong), and remembers dead ends. It
   knows nothing of the product's sort, and values may repeat. */
#ifndef BASCULE_TESTS_UNIT_REGISTER_PLAIN_SEARCH_H
#define BASCULE_TESTS_UNIT_REGISTER_PLAIN_SEARCH_H

#include "base/nanos.h"

#include <stddef.h>

#define DEEDS_MAX 128
#define DEED_NIL  (-1) /* what the register holds at first */

struct deed {
    nanos start;
    nanos end; /* NANOS_NEVER: it may happen at any time, or never */
    enum { DEED_READ, DEED_WRITE, DEED_SWAP, DEED_FAILED_SWAP } kind;
    int seen; /* or compared with */
    int written;
};

bool plain_search(const struct deed *deeds, size_t count);

#endif
