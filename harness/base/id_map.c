#include "base/id_map.h"

#include "base/check.h"

#define ENTRIES_MIN 256 /* a power of two, as are all numbers of entries */

static size_t home_of(const struct id_map *map, uint64_t id)
{
    return (id * UINT64_C(2654435769)) & map->mask; /* Knuth's multiplicative hash */
}

/* Where the id is, or else the free place where it belongs. */
static size_t place_of(const struct id_map *map, uint64_t id)
{
    size_t place = home_of(map, id);
    while (map->entries[place].value != nullptr && map->entries[place].id != id) {
        place = (place + 1) & map->mask;
    }
    return place;
}

void id_map_init(struct id_map *map, struct arena *arena)
{
    *map = (struct id_map){
        .arena = arena,
        .entries = ARENA_ARRAY(arena, struct id_map_entry, ENTRIES_MIN),
        .mask = ENTRIES_MIN - 1,
    };
}

static void grow(struct id_map *map)
{
    const struct id_map_entry *old = map->entries;
    size_t old_size = map->mask + 1;
    map->entries = ARENA_ARRAY(map->arena, struct id_map_entry, 2 * old_size);
    map->mask = 2 * old_size - 1;
    for (size_t i = 0; i < old_size; i++) {
        if (old[i].value != nullptr) {
            map->entries[place_of(map, old[i].id)] = old[i];
        }
    }
}

void id_map_add(struct id_map *map, uint64_t id, void *value)
{
    if (map->count == (map->mask + 1) / 2) {
        grow(map);
    }
    size_t place = place_of(map, id);
    CHECK(value != nullptr && map->entries[place].value == nullptr);
    map->entries[place] = (struct id_map_entry){.value = value, .id = id};
    map->count++;
}

void *id_map_find(const struct id_map *map, uint64_t id)
{
    return map->entries[place_of(map, id)].value;
}

void *id_map_remove(struct id_map *map, uint64_t id)
{
    size_t hole = place_of(map, id);
    void *value = map->entries[hole].value;
    CHECK(value != nullptr);
    for (size_t i = (hole + 1) & map->mask; map->entries[i].value != nullptr;
         i = (i + 1) & map->mask) {
        /* Whoever came past the hole on the way from home would no longer be found. */
        size_t from_home = (i - home_of(map, map->entries[i].id)) & map->mask;
        if (from_home >= ((i - hole) & map->mask)) {
            map->entries[hole] = map->entries[i];
            hole = i;
        }
    }
    map->entries[hole].value = nullptr;
    map->count--;
    return value;
}
