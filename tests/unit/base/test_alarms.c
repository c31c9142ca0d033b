/* Tests that alarms ring in the order of their times. */
#include "base/alarms.h"

#include "base/prng.h"
#include "unit/test.h"

#define SLEEPERS 200

static int setup(void **state)
{
    static struct alarms alarms;

    alarms_init(&alarms, &test_arena);
    *state = &alarms;
    return 0;
}

TEST(earliest_leaves_first_and_not_before_its_time)
{
    struct alarms *alarms = *state;
    struct alarm late = {};
    struct alarm early = {};
    struct alarm middle = {};

    assert_int_equal(alarms_next(alarms), NANOS_NEVER);
    assert_null(alarms_take(alarms, NANOS_NEVER));
    alarms_set(alarms, &late, 30);
    alarms_set(alarms, &early, -10);
    alarms_set(alarms, &middle, 20);
    assert_int_equal(alarms_next(alarms), -10);
    assert_null(alarms_take(alarms, -11));
    assert_ptr_equal(alarms_take(alarms, 20), &early);
    assert_int_equal(early.place, 0);
    assert_ptr_equal(alarms_take(alarms, 20), &middle);
    assert_null(alarms_take(alarms, 20));
    alarms_set(alarms, &late, NANOS_NEVER);
    assert_null(alarms_take(alarms, 1000));
}

/* The order of arrival decides, and an alarm that is set again arrives again. */
TEST(equal_times_leave_in_the_order_in_which_they_were_set)
{
    struct alarms *alarms = *state;
    struct alarm many[100] = {};

    for (size_t i = 0; i < 100; i++) {
        alarms_set(alarms, &many[i], 1);
    }
    alarms_set(alarms, &many[7], 1);
    for (size_t i = 0; i < 99; i++) {
        assert_ptr_equal(alarms_take(alarms, 1), &many[i < 7 ? i : i + 1]);
    }
    assert_ptr_equal(alarms_take(alarms, 1), &many[7]);
}

static size_t earliest(const nanos *wanted)
{
    size_t first = 0;

    for (size_t i = 1; i < SLEEPERS; i++) {
        first = wanted[i] < wanted[first] ? i : first;
    }
    return first;
}

/* Whatever changes, the first alarm is the earliest one of a plain list. */
TEST(random_changes)
{
    struct alarms *alarms = *state;
    struct alarm sleepers[SLEEPERS] = {};
    nanos wanted[SLEEPERS];
    struct prng prng;

    prng_init(&prng, 3, 0);
    for (size_t i = 0; i < SLEEPERS; i++) {
        wanted[i] = NANOS_NEVER;
    }
    for (int step = 0; step < 20000; step++) {
        size_t i = (size_t)prng_below(&prng, SLEEPERS);
        wanted[i] = prng_chance(&prng, 300000) ? NANOS_NEVER : prng_between(&prng, 0, 500);
        alarms_set(alarms, &sleepers[i], wanted[i]);
        assert_int_equal(alarms_next(alarms), wanted[earliest(wanted)]);
        if (prng_chance(&prng, 300000) && alarms_next(alarms) != NANOS_NEVER) {
            const struct alarm *taken = alarms_take(alarms, 500);
            assert_int_equal(taken->at, wanted[earliest(wanted)]);
            wanted[taken - sleepers] = NANOS_NEVER;
        }
    }
}

EACH_TEST(setup, nullptr)
