/* Tests the hash table that finds things by their ids. */
#include "base/id_map.h"

#include "base/prng.h"
#include "unit/aborts.h"
#include "unit/test.h"

enum { IDS = 5000 };

static int setup(void **state)
{
    static struct id_map map;

    id_map_init(&map, &test_arena);
    *state = &map;
    return 0;
}

/* The map must agree with a plain array. The ids are spaced like those of one of 7 clients. */
TEST(random_adds_and_removals)
{
    struct id_map *map = *state;
    static bool there[IDS];
    static char values[IDS];
    struct prng prng;
    uint32_t count = 0;

    prng_init(&prng, 1, 1);
    for (int step = 0; step < 100000; step++) {
        size_t i = (size_t)prng_below(&prng, step % 20000 < 10000 ? IDS : 50);
        uint64_t id = 3 + 7 * i;
        assert_ptr_equal(id_map_find(map, id), there[i] ? &values[i] : nullptr);
        if (there[i]) {
            assert_ptr_equal(id_map_remove(map, id), &values[i]);
        } else {
            id_map_add(map, id, &values[i]);
        }
        there[i] = !there[i];
        count = there[i] ? count + 1 : count - 1;
        assert_int_equal(map->count, count);
    }
    for (size_t i = 0; i < IDS; i++) {
        assert_ptr_equal(id_map_find(map, 3 + 7 * i), there[i] ? &values[i] : nullptr);
    }
}

TEST(does_not_grow_when_ids_only_pass_through)
{
    struct id_map *map = *state;
    size_t mask = map->mask;

    for (uint64_t id = UINT32_MAX - UINT64_C(100000); id < UINT32_MAX + UINT64_C(100000); id++) {
        id_map_add(map, id, map);
        id_map_remove(map, id);
    }
    assert_int_equal(map->mask, mask);
    assert_int_equal(map->count, 0);
}

static void add_twice(void *map)
{
    id_map_add(map, 1, map);
    id_map_add(map, 1, map);
}

static void remove_nothing(void *map)
{
    id_map_remove(map, 1);
}

TEST(mistakes_are_check_failures)
{
    assert_true(call_aborts(add_twice, *state));
    assert_true(call_aborts(remove_nothing, *state));
}

EACH_TEST(setup, nullptr)
