#include "core/verdict/verdict.h"

#include "unit/verdict/fixture.h"

#include <string.h>

TEST(pool_uses_the_nearest_rank)
{
    struct pooled_figure pooled;

    series_init(20);
    for (size_t i = 0; i < 20; i++) {
        series_set_switchover(i, (nanos)(20 - i) * MS);
    }
    pooled = verdict_pool(&fixture.arena, &series.result, METRIC_SWITCHOVER, NODE_NONE);
    assert_int_equal(pooled.n, 20);
    assert_int_equal(pooled.min.value, 1 * MS);
    assert_int_equal(pooled.p50.value, 10 * MS);
    assert_int_equal(pooled.p95.value, 19 * MS);
    assert_int_equal(pooled.max.value, 20 * MS);
}

TEST(pool_takes_active_disturbances_of_counted_runs)
{
    struct pooled_figure pooled;

    series_init(4);
    for (size_t i = 0; i < 4; i++) {
        series.runs[i].measurement.disturbance_count = 2;
        series_set_switchover(i, MS);
        series.disturbances[i][1].figures[METRIC_SWITCHOVER] = figure_of(2 * MS);
    }
    series.disturbances[0][1].was_active = false;
    series.disturbances[1][1].figures[METRIC_SWITCHOVER].state = FIGURE_ABSENT;
    series.disturbances[2][0].figures[METRIC_SWITCHOVER].state = FIGURE_UNRECOVERED;
    series.runs[3].superseded = true;
    pooled = verdict_pool(&fixture.arena, &series.result, METRIC_SWITCHOVER, NODE_NONE);
    assert_int_equal(pooled.n, 4); /* 1, 1, unrecovered, 2 */
    assert_int_equal(pooled.p50.value, MS);
    assert_int_equal(pooled.p50.state, FIGURE_VALUE);
    assert_int_equal(pooled.p95.state, FIGURE_UNRECOVERED);
    assert_int_equal(pooled.max.state, FIGURE_UNRECOVERED);
}

TEST(pool_of_run_metrics_and_shares)
{
    struct figure shares[2] = {figure_of(100), figure_of(200)};

    series_init(2);
    series.runs[0].measurement.metrics[METRIC_LOST] = figure_of(0);
    series.runs[1].measurement.metrics[METRIC_LOST] = figure_of(4);
    series.runs[0].measurement.share = shares;
    series.runs[1].measurement.share = shares;
    struct arena *arena = &fixture.arena;
    struct pooled_figure lost = verdict_pool(arena, &series.result, METRIC_LOST, NODE_NONE);
    struct pooled_figure share = verdict_pool(arena, &series.result, METRIC_SHARE, 1);
    struct pooled_figure herd = verdict_pool(arena, &series.result, METRIC_HERD, NODE_NONE);
    assert_int_equal(lost.n, 2);
    assert_int_equal(lost.min.value, 0);
    assert_int_equal(lost.max.value, 4);
    assert_int_equal(share.max.value, 200);
    assert_int_equal(herd.n, 0);
    assert_int_equal(herd.max.state, FIGURE_ABSENT);
}

TEST(pooled_expectation)
{
    static const struct {
        enum pooled pooled;
        nanos limit_ms;
        bool in_doubt;
        enum verdict verdict;
    } cases[] = {
        /* switchovers: 10, 20, ... 200 ms, error 2 ms */
        {POOLED_P95, 200, false, VERDICT_PASS},
        {POOLED_P95, 180, false, VERDICT_FAIL},
        {POOLED_P95, 189, false, VERDICT_INCONCLUSIVE},
        {POOLED_P95, 180, true, VERDICT_INCONCLUSIVE},
        {POOLED_P50, 101, false, VERDICT_PASS},
        {POOLED_P50, 90, false, VERDICT_FAIL},
        {POOLED_MIN, 11, false, VERDICT_PASS},
        {POOLED_MIN, 5, false, VERDICT_FAIL},
        {POOLED_MAX, 201, false, VERDICT_PASS},
        {POOLED_MAX, 190, false, VERDICT_FAIL},
    };

    for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
        series_init(20);
        nanos limit = cases[i].limit_ms * MS;
        fixture_expect(METRIC_SWITCHOVER, COMPARISON_LESS, limit)->pooled = cases[i].pooled;
        for (size_t k = 0; k < 20; k++) {
            series_set_switchover(k, (nanos)(20 - k) * 10 * MS);
        }
        if (cases[i].in_doubt) {
            series_put_in_doubt(5);
        }
        assert_int_equal(series_judge(), cases[i].verdict);
        assert_int_equal(series.runs[0].result_count, 0);
        assert_int_equal(series.result.result_count, 1);
        assert_int_equal(series.result.results[0].run, UINT32_MAX);
        assert_int_equal(series.result.results[0].verdict, cases[i].verdict);
    }
}

/* The runs have 10, 20, ... successes. */
TEST(the_p95_of_a_floor_spares_one_run_in_twenty)
{
    static const struct {
        size_t runs;
        enum comparison comparison;
        int64_t figure;
    } cases[] = {
        {19, COMPARISON_AT_LEAST, 10}, {20, COMPARISON_AT_LEAST, 20}, {20, COMPARISON_GREATER, 20},
        {20, COMPARISON_EQUAL, 20},    {20, COMPARISON_LESS, 190},
    };

    for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
        series_init(cases[i].runs);
        fixture_expect(METRIC_SUCCESSES, cases[i].comparison, 100)->pooled = POOLED_P95;
        for (size_t k = 0; k < cases[i].runs; k++) {
            series.runs[k].measurement.metrics[METRIC_SUCCESSES] = figure_of(10 * ((int64_t)k + 1));
        }
        assert_int_equal(series_judge(), VERDICT_FAIL);
        assert_int_equal(series.result.results[0].actual.value, cases[i].figure);
    }
}

TEST(pooled_expectation_that_nothing_measured)
{
    series_init(2);
    fixture_expect(METRIC_HERD, COMPARISON_LESS, 500000)->pooled = POOLED_P95;
    assert_int_equal(series_judge(), VERDICT_INCONCLUSIVE);
    assert_non_null(series_reason("not_measured"));
}

/* In one of three runs the fault hit nobody who served: its figure is missed. */
TEST(pooled_expectation_needs_all_runs)
{
    static const struct {
        nanos limit;
        enum verdict verdict;
    } cases[] = {{S, VERDICT_INCONCLUSIVE}, {10 * MS, VERDICT_FAIL}};

    for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
        series_init(3);
        fixture_expect(METRIC_SWITCHOVER, COMPARISON_LESS, cases[i].limit)->pooled = POOLED_P95;
        series.disturbances[1][0].was_active = false;
        assert_int_equal(series_judge(), cases[i].verdict);
        if (i == 0) {
            assert_non_null(strstr(series_reason("not_measured"), "only 2 of 3 runs"));
        } else {
            assert_string_equal(series.result.results[0].why, "pooled from 2");
        }
        series.runs[1].superseded = true; /* nobody misses that one */
        assert_int_equal(series_judge(), i == 0 ? VERDICT_PASS : VERDICT_FAIL);
    }
}

TEST(pooled_switchover_fails_for_relapses)
{
    series_init(3);
    fixture_expect(METRIC_SWITCHOVER, COMPARISON_LESS, S)->pooled = POOLED_P95;
    series.disturbances[2][0].figures[METRIC_RELAPSES] = figure_of(1);
    assert_int_equal(series_judge(), VERDICT_FAIL);
    series.runs[2].superseded = true;
    assert_int_equal(series_judge(), VERDICT_PASS);
}

TEST(pooled_expectation_of_a_fault)
{
    series_init(2);
    struct expectation *expectation = fixture_expect(METRIC_SWITCHOVER, COMPARISON_LESS, S);
    expectation->pooled = POOLED_MAX;
    expectation->fault = 0; /* which opened the first disturbance */
    for (size_t i = 0; i < 2; i++) {
        series.runs[i].measurement.disturbance_count = 2;
        series.disturbances[i][1].figures[METRIC_SWITCHOVER] = figure_of(9 * S);
    }
    assert_int_equal(series_judge(), VERDICT_PASS);
    series_set_switchover(1, 9 * S);
    assert_int_equal(series_judge(), VERDICT_FAIL);
}

TEST(pooled_failed_requests_of_run_and_of_fault)
{
    series_init(2);
    fixture_expect(METRIC_FAILED_REQUESTS, COMPARISON_EQUAL, 9)->pooled = POOLED_MAX;
    struct expectation *of_fault = fixture_expect(METRIC_FAILED_REQUESTS, COMPARISON_EQUAL, 2);
    of_fault->pooled = POOLED_MAX;
    of_fault->fault = 0;
    for (size_t i = 0; i < 2; i++) {
        series.runs[i].measurement.metrics[METRIC_FAILED_REQUESTS] = figure_of(9);
    }
    assert_int_equal(series_judge(), VERDICT_PASS);
    assert_int_equal(series.result.results[0].actual.value, 9);
    assert_int_equal(series.result.results[1].actual.value, 2);
}

TEST(median_counts_a_run_that_proves_nothing_as_the_worst)
{
    static const char *const why[] = {"nobody was there"};

    for (size_t unearned = 0; unearned <= 3; unearned++) {
        series_init(5);
        fixture_expect(METRIC_SWITCHOVER, COMPARISON_LESS, S)->pooled = POOLED_P50;
        for (size_t i = 0; i < 5; i++) {
            series_set_switchover(i, MS);
        }
        assert_int_equal(series_judge(), VERDICT_PASS);
        for (size_t i = 0; i < unearned; i++) {
            series.runs[i].unearned = why;
        }
        verdict_scenario(&fixture.arena, &series.result);
        assert_int_equal(series.result.verdict, unearned < 3 ? VERDICT_PASS : VERDICT_INCONCLUSIVE);
    }
    assert_non_null(strstr(series_reason("not_measured"), why[0]));
    assert_false(verdict_lacks_only_luck(&series.result));
}
