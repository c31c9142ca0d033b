/* Finds something by its number: a hash table from ids to pointers, which knows neither what an id
   counts nor what it leads to.

   An id lies at its own place or, where that is taken, at the next free one behind it. A removal
   moves those that follow up, so that any number of ids can pass through without leaving marks. The
   table is never more than half full; it doubles from the arena. */
#ifndef BASCULE_BASE_ID_MAP_H
#define BASCULE_BASE_ID_MAP_H

#include "base/arena.h"

#include <stddef.h>
#include <stdint.h>

struct id_map_entry {
    void *value; /* nullptr: the place is free */
    uint64_t id;
};

struct id_map {
    struct arena *arena;
    struct id_map_entry *entries; /* mask + 1 of them */
    size_t mask;
    size_t count;
};

void id_map_init(struct id_map *map, struct arena *arena);
/* CHECKs that the id is new. The value is not nullptr. */
void id_map_add(struct id_map *map, uint64_t id, void *value);
/* Returns nullptr if the id is not there. */
void *id_map_find(const struct id_map *map, uint64_t id);
/* Returns the value that the id had; CHECKs that it is there. */
void *id_map_remove(struct id_map *map, uint64_t id);

#endif
