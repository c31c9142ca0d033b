/* Which entries of the mix may get the same copy from a cache? That depends on what the cache minds
   of a request, which nobody tells us. */
#ifndef BASCULE_CORE_MEASURE_CACHE_KEYS_H
#define BASCULE_CORE_MEASURE_CACHE_KEYS_H

#include "core/measure/parts.h"

/* What a cache minds of a request. Each minds all that the one before it does. */
enum cache_keying {
    KEYED_WITHOUT_QUERY,
    KEYED_BY_PATH,   /* with its query, as most do */
    KEYED_BY_CALLER, /* the body too, and the headers that name a user or a site */
    KEYED_BY_ALL,
};
/* By entry: the first one that is the same to such a cache. A HEAD fills it for a GET. */
const size_t *measure_cache_keys(const struct measure_state *m, enum cache_keying keying);

#endif
