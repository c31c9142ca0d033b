/* Tests what counts as a steady rise. */
#include "unit/test.h"

#include "core/trend.h"

#include <string.h>

/* Each letter is a second, and stands for 10 ms more than the one before it in the alphabet. */
static nanos growth_of(const char *letters)
{
    struct trend_point points[TREND_POINTS_MAX];
    size_t count = strlen(letters);

    for (size_t i = 0; i < count; i++) {
        points[i] = (struct trend_point){.at = (nanos)i * NANOS_PER_S,
                                         .value = NANOS_PER_MS * 10 * (letters[i] - 'a')};
    }
    return trend_growth(points, count);
}

TEST(neither_a_dip_nor_an_outlier_hides_a_trend)
{
    assert_int_equal(growth_of("abcdefghij"), 10 * NANOS_PER_MS);
    assert_int_equal(growth_of("abcdefghijklmnopqrspmvwx"), 10 * NANOS_PER_MS);
    assert_int_equal(growth_of("zbcdefghijklmnopqrstuvwa"), 10 * NANOS_PER_MS);
}

TEST(a_step_and_a_rise_that_is_over_are_no_trend)
{
    assert_int_equal(growth_of("abababababababwzwzwzwzwzwzwz"), 0);
    assert_int_equal(growth_of("abcdefghijklmnopqrsttttt"), 0);
    assert_int_equal(growth_of("aabbccddeeffgghhiijjkkllmmnnooppqqrrssttuzyxwvut"), 0);
    assert_int_equal(growth_of("aabbccddeeffgghhiijjkkllmmnnooppqqrrssttuhihihih"), 0);
}

TEST(a_trend_needs_more_than_chance_brings)
{
    assert_int_equal(growth_of(""), 0);
    assert_int_equal(growth_of("abcdefghi"), 0);
    assert_int_equal(growth_of("ambncodpeqfr"), 0);
}
