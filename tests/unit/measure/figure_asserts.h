/* Assertions on figures and disturbances that name the line of the test. */
#ifndef BASCULE_TESTS_FIGURE_ASSERTS_H
#define BASCULE_TESTS_FIGURE_ASSERTS_H

#include "core/measure/measure.h"

#include "unit/test.h"

static inline void check_value(struct figure actual, int64_t expected, const char *file, int line)
{
    _assert_int_equal(actual.state, FIGURE_VALUE, file, line);
    _assert_int_equal((LargestIntegralType)actual.value, (LargestIntegralType)expected, file, line);
}

/* why nullptr: recovered, by that time. */
static inline void check_recovery(const struct disturbance *disturbance, nanos switchover,
                                  const char *why, const char *file, int line)
{
    _assert_int_equal(disturbance->recovered, why == nullptr, file, line);
    if (why == nullptr) {
        _assert_int_equal(disturbance->unrecovered_why == nullptr, true, file, line);
        check_value(disturbance->figures[METRIC_SWITCHOVER], switchover, file, line);
    } else {
        _assert_string_equal(disturbance->unrecovered_why, why, file, line);
        _assert_int_equal(disturbance->figures[METRIC_SWITCHOVER].state, FIGURE_UNRECOVERED, file,
                          line);
    }
}

#define ASSERT_VALUE(actual, expected) check_value((actual), (expected), __FILE__, __LINE__)
#define ASSERT_ABSENT(actual)          assert_int_equal((actual).state, FIGURE_ABSENT)
#define ASSERT_NEVER(actual)           assert_int_equal((actual).state, FIGURE_UNRECOVERED)
#define ASSERT_RECOVERED(disturbance, switchover)                                                  \
    check_recovery((disturbance), (switchover), nullptr, __FILE__, __LINE__)
#define ASSERT_UNRECOVERED(disturbance, why)                                                       \
    check_recovery((disturbance), 0, (why), __FILE__, __LINE__)

#endif
