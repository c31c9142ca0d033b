/* The sort against the plain search. tests/bench/register runs this with larger numbers. */
#include "base/prng.h"
#include "core/measure/register/order.h"
#include "unit/register/plain_search.h"
#include "unit/test.h"

#include <stdlib.h>
#include <time.h>

#define SHORT_MAX 14
#define KEYS      2

static size_t wanted(const char *name, size_t usual)
{
    const char *text = getenv(name);
    return text != nullptr ? strtoul(text, nullptr, 10) : usual;
}

static int by_end(const void *left, const void *right)
{
    return (int)(((const struct register_access *)left)->end -
                 ((const struct register_access *)right)->end);
}

/* Access i takes effect at 2 i, and lasts a while around that, so that many overlap or touch. An
   open write may end before it takes effect. Some reads give an earlier value, and a few give
   any. */
static void invent(struct prng *prng, struct register_access *accesses, uint32_t count)
{
    uint32_t values[KEYS][SHORT_MAX + 1] = {{REGISTER_NOTHING}, {REGISTER_NOTHING}};
    size_t last[KEYS] = {};
    const int64_t reach = prng_between(prng, 1, 7);

    for (uint32_t i = 0; i < count; i++) {
        const uint32_t key = prng_below(prng, 8) == 0;
        struct register_access *access = &accesses[i];
        *access = (struct register_access){.key = key, .value = values[key][last[key]]};
        access->start = 2 * (nanos)i - prng_between(prng, 0, reach);
        access->end = 2 * (nanos)i + prng_between(prng, 0, reach);
        access->is_write = prng_below(prng, 5) < 2;
        if (access->is_write) {
            access->value = i;
            access->is_open = prng_below(prng, 4) == 0;
            access->end = access->is_open ? access->start : access->end;
            if (!access->is_open || prng_below(prng, 3) > 0) {
                values[key][++last[key]] = i;
            }
        } else if (prng_below(prng, 2) == 0) {
            access->value = prng_below(prng, 30) == 0
                                ? (uint32_t)prng_below(prng, count + 1)
                                : values[key][prng_below(prng, last[key] + 1)];
        }
    }
    qsort(accesses, count, sizeof *accesses, by_end);
}

static bool search_allows(const struct register_history *history, nanos staleness)
{
    struct deed deeds[KEYS][SHORT_MAX];
    size_t counts[KEYS] = {};

    for (size_t i = 0; i < history->count; i++) {
        const struct register_access *access = &history->accesses[i];
        const int value = access->value == REGISTER_NOTHING ? DEED_NIL : (int)access->value;
        deeds[access->key][counts[access->key]++] = (struct deed){
            .start = access->start - (access->is_write ? 0 : staleness),
            .end = access->is_open ? NANOS_NEVER : access->end,
            .kind = access->is_write ? DEED_WRITE : DEED_READ,
            .seen = value,
            .written = value,
        };
    }
    return plain_search(deeds[0], counts[0]) && plain_search(deeds[1], counts[1]);
}

TEST(the_sort_agrees_with_the_search_on_verdict_and_staleness)
{
    const size_t rounds = wanted("REGISTER_HISTORIES", 30000);
    struct register_access accesses[SHORT_MAX];
    struct arena scratch = {};
    struct prng prng;
    size_t good = 0;

    prng_init(&prng, 1, 1);
    for (size_t round = 0; round < rounds; round++) {
        const uint32_t count = (uint32_t)prng_between(&prng, 4, SHORT_MAX);
        const struct register_history history = {accesses, count, KEYS, count};
        invent(&prng, accesses, count);
        const struct register_order order = register_order_judge(&scratch, &history);
        assert_int_equal(order.stale_reads == 0, search_allows(&history, 0));
        assert_int_equal(order.stale_reads == 0, order.read == nullptr);
        assert_true(order.staleness == NANOS_NEVER || search_allows(&history, order.staleness));
        assert_true(order.staleness == 0 ||
                    !search_allows(&history, nanos_min(order.staleness - 1, 1000)));
        good += order.stale_reads == 0;
        if (round % 100 == 0) {
            arena_done(&scratch);
        }
    }
    arena_done(&scratch);
    print_message("# %zu of %zu histories are linearizable\n", good, rounds);
    assert_in_range(good, rounds * 3 / 10, rounds * 7 / 10);
}

TEST(one_stale_read_is_found_among_many_and_no_other_is_blamed)
{
    const uint32_t count = (uint32_t)wanted("REGISTER_ACCESSES", 100000);
    struct register_access *accesses = ARENA_ARRAY(&test_arena, struct register_access, count);
    struct register_access *stale = &accesses[count / 2 | 1];

    for (uint32_t i = 0; i < count; i++) {
        accesses[i] = (struct register_access){.start = 10 * (nanos)i,
                                               .end = 10 * (nanos)i + 15,
                                               .value = i & ~1U,
                                               .is_write = i % 2 == 0};
    }
    stale->value -= 100;
    const clock_t began = clock();
    const struct register_order order =
        register_order_judge(&test_arena, &(struct register_history){accesses, count, 1, count});
    print_message("# %u accesses in %d ms of the processor\n", count,
                  (int)((clock() - began) * 1000 / CLOCKS_PER_SEC));
    assert_int_equal(order.stale_reads, 1);
    assert_ptr_equal(order.read, stale);
    assert_ptr_equal(order.newer, stale - 99);
    assert_int_equal(order.staleness, 975);
}
