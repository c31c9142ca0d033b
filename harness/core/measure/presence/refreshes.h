/* When did nodes give a cache new answers, and how long did it use to keep one? */
#ifndef BASCULE_CORE_MEASURE_PRESENCE_REFRESHES_H
#define BASCULE_CORE_MEASURE_PRESENCE_REFRESHES_H

#include "core/measure/cache_keys.h"
#include "core/measure/presence/presence.h"

/* A good answer of a node to a read. */
struct refresh {
    nanos at;
    nanos asked;        /* when its request was due */
    uint64_t body_hash; /* 0: not seen */
    uint32_t request;
    uint16_t mix;
    bool confirms_copy; /* It is a 304. */
    bool was_kept;      /* The cache did not ask for the next one much sooner than it used to. */
};

/* Those that went to one copy. */
struct refreshes {
    struct refresh *items; /* by time */
    size_t count;
    size_t capacity;
    nanos greatest_age; /* that the copy may reach; NANOS_NEVER: the past shows no regular period */
};

/* What went through a cache, if there is one. */
struct cache_traffic {
    const bool
        *reached; /* by request: it was no hit; nullptr: nobody can tell, nor see refreshes */
    /* By entry: may a cache answer it? Of a posted query that has to be seen before the fault. */
    const bool *is_read;
    struct refreshes refreshes; /* of all such entries together, without an age */
};

struct cache_traffic measure_refreshes_find(const struct measure_state *m, const bool *reached);
/* By entry: those of its copy, if the cache has such keys. Where the past speaks against that,
   these have no age. */
const struct refreshes *const *measure_refreshes_sort(const struct measure_state *m,
                                                      const struct cache_traffic *cache,
                                                      enum cache_keying keying);
/* How many came before that time? */
size_t measure_refreshes_before(const struct refreshes *refreshes, nanos time);

void measure_presence_mark_overdue(struct measure_state *m, const struct cache_traffic *cache);
void measure_presence_mark_unchanged(struct measure_state *m, const struct cache_traffic *cache);
void measure_presence_mark_bypassed(struct measure_state *m, const struct cache_traffic *cache);

#endif
