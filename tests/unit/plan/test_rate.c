/* Due times at a rate that changes, against figures worked out on paper. */
#include "scenario/rate.h"
#include "unit/scenario_of.h"

TEST(steps_and_ramps_have_their_areas)
{
    struct scenario scenario = scenario_of("name: x\ntraffic: {rate: [100/s, {at: 2s, rate: "
                                           "400/s}, {at: 4s, rate: 100/s, over: 2s}]}");
    static const int64_t due_ms[][2] = {{-100, -1000}, {199, 1990},  {200, 2000},  {202, 2005},
                                        {1000, 4000},  {1325, 5000}, {1500, 6000}, {1501, 6010}};

    for (size_t i = 0; i < sizeof(due_ms) / sizeof(due_ms[0]); i++) {
        assert_int_equal(rate_due(&scenario.traffic, due_ms[i][0]), due_ms[i][1] * NANOS_PER_MS);
    }
    assert_int_equal(scenario_request_count(&scenario), 2000);
    assert_int_equal(rate_span(&scenario.traffic, 1990 * NANOS_PER_MS, 3), 15 * NANOS_PER_MS);
    assert_int_equal(rate_next_rise(&scenario.traffic, 0), 2 * NANOS_PER_S);
}

TEST(numbers_and_times_agree_at_the_limits)
{
    const uint64_t most = 1000000 * (uint64_t)RATIO_ONE;
    const struct rate_change changes[] = {
        {.at = 0, .over = 7, .rate_micro = most},
        {.at = 7, .over = 12 * NANOS_PER_HOUR + 1, .rate_micro = 1},
        {.at = 13 * NANOS_PER_HOUR, .over = SCENARIO_DURATION_MAX, .rate_micro = most},
    };
    const struct traffic traffic = {.rate_micro = 3, .changes = changes, .change_count = 3};

    for (nanos time = 0; time < SCENARIO_DURATION_MAX; time += time / 100 + 1) {
        int64_t first = rate_first_from(&traffic, time);
        assert_true(rate_due(&traffic, first - 1) < time);
        assert_true(rate_due(&traffic, first) >= time);
    }
}
