/* Sound runs are left alone, and wrong answers are found: the tests behind "kinds of answers",
   tried on random answers. */
#include "base/prng.h"
#include "core/measure/answers/answers.h"

#include "unit/test.h"

#include <string.h>

#define LEVEL 0.001 /* of a run with one entry, and one kind beside the usual one */

enum { ANSWERS_MAX = 26000, OTHER = 1, CASES = 4 * 3 * 3 };

static uint8_t kinds[ANSWERS_MAX];

static bool is_odd(size_t count, size_t before)
{
    const struct series series = {.kinds = kinds, .count = count, .before = before};

    return measure_answers_have_grown(&series, 1 << OTHER, LEVEL);
}

static void fill(struct prng *prng, size_t count, uint32_t share_ppm)
{
    for (size_t i = 0; i < count; i++) {
        kinds[i] = prng_chance(prng, share_ppm) ? OTHER : 0;
    }
}

/* 8 s after the fault, at four rates, with honest shares of 0, 1 and 10 %, and warm-ups from 400 ms
   on. Ten wrong ones in a row, anywhere since the fault, are found in each of these runs. */
TEST(chance_is_told_from_harm)
{
    static const struct {
        size_t rate, runs;
    } rates[] = {{5, 2000}, {50, 400}, {500, 60}, {2000, 15}};
    static const uint32_t shares[] = {0, 10000, 100000};
    static const size_t tenths[] = {4, 10, 50}; /* of a second, before the fault */
    struct prng prng;
    size_t odd = 0;
    size_t runs = 0;

    prng_init(&prng, 11, 1);
    for (size_t i = 0; i < CASES; i++) {
        size_t rate = rates[i / 9].rate;
        size_t before = rate * tenths[i % 3] / 10;
        size_t count = before + 8 * rate;

        for (size_t run = 0; run < rates[i / 9].runs; run++) {
            fill(&prng, count, shares[i / 3 % 3]);
            odd += is_odd(count, before);
            runs++;
            memset(kinds + before + prng_below(&prng, count - before - 9), OTHER, 10);
            assert_true(is_odd(count, before));
        }
    }
    assert_true(runs > 20000);
    assert_in_range(odd, 1, runs / 1000); /* none would mean that nothing is asked */
}

/* Of `found` others among the answers since the fault every so many-th is one, beginning with the
   first. */
static bool spread(size_t before, size_t since, size_t found, size_t every)
{
    memset(kinds, 0, sizeof kinds);
    for (size_t i = 0; i < found; i++) {
        kinds[before + i * every] = OTHER;
    }
    return is_odd(before + since, before);
}

TEST(growth_is_found)
{
    assert_false(spread(50, 450, 3, 150));
    assert_false(spread(50, 450, 60, 7));
    assert_true(spread(50, 450, 90, 5));
    assert_true(spread(1000, 9000, 100, 90));
    assert_false(spread(1000, 9000, 89, 100)); /* by less than 1 % */
}

TEST(rows_are_found)
{
    assert_false(spread(5, 45, 1, 1));
    assert_false(spread(5, 45, 2, 1));
    assert_true(spread(5, 45, 5, 1));
    assert_true(spread(2, 18, 10, 1));
    assert_false(spread(100000 / 10, 5, 1, 1)); /* one alone, in the last moment */
}

/* A standby without data serves in each of three failovers, and the primary for a moment between
   them. Where half of the answers were such before, that is chance. */
TEST(rows_do_not_vouch_for_each_other)
{
    enum { BEFORE = 4, PERIOD = 12, COUNT = BEFORE + 3 * PERIOD };

    memset(kinds, 0, sizeof kinds);
    for (size_t row = BEFORE; row < COUNT; row += PERIOD) {
        memset(kinds + row, OTHER, 10);
    }
    assert_true(is_odd(COUNT, BEFORE));
    kinds[0] = kinds[2] = OTHER;
    assert_false(is_odd(COUNT, BEFORE));
}

/* One of three nodes that take turns is wrong for a while. */
TEST(heaps_are_found)
{
    assert_true(spread(100, 900, 33, 3));
    assert_false(spread(100, 900, 33, 27));
    assert_false(spread(100, 900, 4, 3));
}

/* Cold for the first 60 answers and well for 60 more: that excuses no 404 of a cold standby. */
TEST(what_had_ceased_comes_back)
{
    for (size_t peace = 0; peace <= 60; peace += 60) {
        memset(kinds, 0, sizeof kinds);
        memset(kinds, OTHER, 60);
        for (size_t i = 0; i < 120; i += 2) {
            kinds[60 + peace + i] = OTHER;
        }
        assert_int_equal(is_odd(60 + peace + 120, 60 + peace), peace > 0);
    }
}

/* A resource that was missing and has come into being: fewer 404s than before. */
TEST(what_becomes_less_is_no_harm)
{
    memset(kinds, 0, sizeof kinds);
    memset(kinds, OTHER, 90);
    assert_false(is_odd(1000, 100));
}
