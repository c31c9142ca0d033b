/* How expectations are judged in one run, and together with its doubts. */
#include "unit/verdict/fixture.h"

/* ---- Fail, inconclusive and what beats what ---- */

TEST(real_fail_beats_the_doubt_about_another_expectation)
{
    fixture_init();
    fixture_expect(METRIC_SWITCHOVER, COMPARISON_LESS, 19 * MS);
    fixture_expect(METRIC_SLOW_REQUESTS, COMPARISON_EQUAL, 0);
    assert_int_equal(fixture_judge(), VERDICT_FAIL);
    assert_int_equal(fixture.run.results[0].verdict, VERDICT_INCONCLUSIVE);
    assert_int_equal(fixture.run.results[0].reason, REASON_WITHIN_ERROR);
    assert_int_equal(fixture.run.results[1].verdict, VERDICT_FAIL);
    assert_false(verdict_wants_rerun(&fixture.run));
}

TEST(doubt_about_the_run_softens_fails)
{
    fixture_init();
    fixture_expect(METRIC_SLOW_REQUESTS, COMPARISON_EQUAL, 0);
    fixture.run.measurement.start_lateness.p99 = S;
    assert_int_equal(fixture_judge(), VERDICT_INCONCLUSIVE);
    assert_int_equal(fixture.run.results[0].verdict, VERDICT_INCONCLUSIVE);
    assert_int_equal(fixture.run.results[0].reason, REASON_STARTS_LATE);
}

TEST(what_noise_cannot_fake_fails_all_the_same)
{
    static const struct {
        enum metric metric;
        enum comparison comparison;
        int64_t limit;
        int64_t actual;
        enum reason doubt;
        enum verdict verdict;
    } cases[] = {
        {METRIC_DUPLICATES, COMPARISON_EQUAL, 0, 1, REASON_STARTS_LATE, VERDICT_FAIL},
        {METRIC_DUPLICATES, COMPARISON_LESS, 1, 1, REASON_STARTS_LATE, VERDICT_FAIL},
        {METRIC_LOST, COMPARISON_AT_MOST, 0, 1, REASON_STARTS_LATE, VERDICT_FAIL},
        {METRIC_STALENESS, COMPARISON_LESS, S, 4 * S, REASON_STARTS_LATE, VERDICT_FAIL},
        {METRIC_CORRUPTED, COMPARISON_EQUAL, 0, 1, REASON_INTERRUPTED, VERDICT_FAIL},
        {METRIC_LOST, COMPARISON_EQUAL, 0, 1, REASON_LOG_FULL, VERDICT_INCONCLUSIVE},
        {METRIC_DUPLICATES, COMPARISON_EQUAL, 0, 1, REASON_LOG_FULL, VERDICT_FAIL},
        {METRIC_DUPLICATES, COMPARISON_AT_LEAST, 1, 0, REASON_STARTS_LATE, VERDICT_INCONCLUSIVE},
        {METRIC_DUPLICATES, COMPARISON_GREATER, 1, 1, REASON_STARTS_LATE, VERDICT_INCONCLUSIVE},
        {METRIC_FAILED_REQUESTS, COMPARISON_EQUAL, 0, 1, REASON_STARTS_LATE, VERDICT_INCONCLUSIVE},
        {METRIC_DUPLICATES, COMPARISON_EQUAL, 0, 0, REASON_STARTS_LATE, VERDICT_INCONCLUSIVE},
    };

    for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
        fixture_init();
        fixture_expect(cases[i].metric, cases[i].comparison, cases[i].limit);
        fixture.run.measurement.metrics[cases[i].metric] = figure_of(cases[i].actual);
        fixture_problem(0, cases[i].doubt, "doubt");
        assert_int_equal(fixture_judge(), cases[i].verdict);
    }
}

TEST(no_rerun_wipes_out_damage_that_is_unbounded_or_pooled)
{
    static const struct {
        enum metric bounded;
        int64_t lost;
        bool wants_rerun;
    } cases[] = {
        {METRIC_FAILED_REQUESTS, 0, true},
        {METRIC_FAILED_REQUESTS, 1, false},
        {METRIC_LOST, 2, true},
        {METRIC_LOST, 3, false},
    };

    for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
        fixture_init();
        fixture_expect(cases[i].bounded, COMPARISON_AT_MOST, 2);
        fixture.expectations[0].pooled = POOLED_MAX;
        fixture.run.measurement.metrics[METRIC_LOST] = figure_of(cases[i].lost);
        fixture_problem(0, REASON_STARTS_LATE, "doubt");
        assert_int_equal(fixture_judge(), VERDICT_INCONCLUSIVE);
        assert_int_equal(verdict_wants_rerun(&fixture.run), cases[i].wants_rerun);
    }
}

TEST(no_rerun_wipes_out_writes_that_were_sent_twice)
{
    fixture_init();
    fixture_expect(METRIC_SWITCHOVER, COMPARISON_LESS, 5 * S);
    fixture.run.measurement.writes_sent_twice = 1;
    fixture_problem(0, REASON_STARTS_LATE, "doubt");
    assert_int_equal(fixture_judge(), VERDICT_INCONCLUSIVE);
    assert_false(verdict_wants_rerun(&fixture.run));
}

TEST(only_a_late_harness_gets_another_run_for_a_missed_fault)
{
    static const struct {
        enum reason beside[2];
        bool wants_rerun;
    } cases[] = {
        {{REASON_STARTS_LATE, REASON_BASELINE_UNHEALTHY}, true},
        {{REASON_FAULT_LATE, REASON_BASELINE_UNHEALTHY}, true},
        {{REASON_BROWSER_STARVED, REASON_BASELINE_UNHEALTHY}, false},
        {{REASON_STARTS_LATE, REASON_NOT_MEASURED}, false},
        {{REASON_STARTS_LATE, REASON_NODE_DIED}, false},
    };

    for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
        fixture_init();
        fixture_expect(METRIC_FAILBACK, COMPARISON_LESS, 5 * S);
        fixture_problem(0, REASON_FAULT_UNCONFIRMED, "missed");
        fixture_problem(0, cases[i].beside[0], "one doubt");
        fixture_problem(0, cases[i].beside[1], "another");
        assert_int_equal(fixture_judge(), VERDICT_INCONCLUSIVE);
        assert_int_equal(verdict_wants_rerun(&fixture.run), cases[i].wants_rerun);
    }
}

TEST(a_replaced_run_names_its_unbounded_harm)
{
    fixture_init();
    fixture_expect(METRIC_SWITCHOVER, COMPARISON_LESS, 5 * S);
    fixture.run.scenario = &fixture.scenario;
    fixture.run.measurement.metrics[METRIC_STREAM_LOST] = figure_of(5);
    fixture_problem(0, REASON_STARTS_LATE, "doubt");
    assert_int_equal(fixture_judge(), VERDICT_INCONCLUSIVE);
    assert_true(verdict_wants_rerun(&fixture.run));
    verdict_replace_run(&fixture.arena, &fixture.run);
    assert_int_equal(fixture.run.notes.count, 1);
    assert_non_null(strstr(fixture.run.notes.items[0].text, "5 events of streams were lost"));
}

TEST(a_replaced_run_names_the_bound_that_it_missed)
{
    fixture_init();
    fixture_expect(METRIC_SWITCHOVER, COMPARISON_LESS, 5 * S);
    fixture_expect(METRIC_STREAM_LOST, COMPARISON_EQUAL, 0);
    fixture.run.scenario = &fixture.scenario;
    fixture.run.measurement.metrics[METRIC_STREAM_LOST] = figure_of(5);
    verdict_replace_run(&fixture.arena, &fixture.run);
    assert_int_equal(fixture.run.notes.count, 1);
    assert_non_null(strstr(fixture.run.notes.items[0].text, "'stream_lost' with 5"));
}

TEST(client_that_breaks_after_the_fault_fails)
{
    static const enum reason reasons[] = {REASON_CLIENT_DIED, REASON_CLIENT_PROTOCOL};

    for (size_t i = 0; i < 2; i++) {
        fixture_init();
        fixture_problem(3 * S + MS, reasons[i], "exit status 1");
        assert_int_equal(fixture_judge(), VERDICT_FAIL);
        assert_true(reason_list_has(&fixture.run.reasons, reasons[i]));
    }
}

/* A restart of a user's program may be over before anybody can show anything. */
TEST(restart_that_was_over_too_soon)
{
    static struct scenario_node nodes[] = {{.name = "a"}, {.name = "b"}};
    static const uint16_t first_node[] = {0};
    static const struct {
        enum node_kind kind;
        nanos length;
        enum verdict verdict;
    } cases[] = {
        {NODE_COMMAND, 5999 * MS, VERDICT_INCONCLUSIVE},
        {NODE_COMMAND, 6000 * MS, VERDICT_FAIL},
        {NODE_STUB, 5999 * MS, VERDICT_FAIL},
    };

    for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
        fixture_init();
        nodes[0].kind = cases[i].kind;
        fixture.scenario.nodes = nodes;
        fixture.scenario.node_count = fixture.scenario.process_count = 2;
        fixture.faults[0].kind = FAULT_RESTART;
        fixture.records[0].targets = (uint16_t *)(uintptr_t)first_node;
        fixture.records[0].target_count = 1;
        fixture.disturbances[0].faults = (uint32_t[]){0};
        fixture.disturbances[0].fault_count = 1;
        fixture.disturbances[0].end = fixture.disturbances[0].onset + cases[i].length;
        fixture.disturbances[0].recovered = false;
        fixture.disturbances[0].figures[METRIC_SWITCHOVER] =
            (struct figure){.state = FIGURE_UNRECOVERED};
        fixture_expect(METRIC_SWITCHOVER, COMPARISON_LESS, 5 * S);
        assert_int_equal(fixture_judge(), cases[i].verdict);
        if (cases[i].verdict == VERDICT_INCONCLUSIVE) {
            assert_int_equal(fixture.run.results[0].reason, REASON_NOT_MEASURED);
            assert_non_null(strstr(fixture_reason(&fixture.run.reasons, "not_measured"),
                                   "the node was back after 5.999s"));
            fixture.run.measurement.traffic_end = fixture.disturbances[0].end;
            assert_int_equal(fixture_judge(), VERDICT_INCONCLUSIVE);
            assert_non_null(strstr(fixture.run.results[0].why, "the run was over after 5.999s"));
        }
    }
}

TEST(client_that_breaks_leaves_real_fails_standing)
{
    fixture_init();
    fixture_expect(METRIC_SLOW_REQUESTS, COMPARISON_EQUAL, 0);
    fixture_problem(4 * S, REASON_CLIENT_DIED, "exit status 1");
    assert_int_equal(fixture_judge(), VERDICT_FAIL);
    assert_int_equal(fixture.run.results[0].verdict, VERDICT_FAIL);
}

TEST(client_that_breaks_in_a_run_in_doubt)
{
    fixture_init();
    fixture_expect(METRIC_SLOW_REQUESTS, COMPARISON_EQUAL, 0);
    fixture_problem(4 * S, REASON_CLIENT_PROTOCOL, "not JSON");
    fixture_problem(5 * S, REASON_PROXY_DIED, "by itself");
    assert_int_equal(fixture_judge(), VERDICT_FAIL);
    assert_int_equal(fixture.run.results[0].verdict, VERDICT_INCONCLUSIVE);
    assert_int_equal(fixture.run.results[0].reason, REASON_PROXY_DIED);
}

/* ---- Time bounds and the error bar ---- */

TEST(error_bar_of_times)
{
    static const struct {
        enum metric metric; /* switchover: error 2 ms; latency.p99: error 4 ms */
        enum comparison comparison;
        nanos limit;
        nanos actual;
        enum verdict verdict;
    } cases[] = {
        {METRIC_SWITCHOVER, COMPARISON_AT_MOST, 100, 100, VERDICT_PASS},
        {METRIC_SWITCHOVER, COMPARISON_AT_MOST, 100, 100 + 2000000, VERDICT_INCONCLUSIVE},
        {METRIC_SWITCHOVER, COMPARISON_AT_MOST, 100, 101 + 2000000, VERDICT_FAIL},
        {METRIC_SWITCHOVER, COMPARISON_LESS, 100, 100, VERDICT_INCONCLUSIVE},
        {METRIC_SWITCHOVER, COMPARISON_LESS, 100, 99 + 2000000, VERDICT_INCONCLUSIVE},
        {METRIC_SWITCHOVER, COMPARISON_LESS, 100, 100 + 2000000, VERDICT_FAIL},
        {METRIC_SWITCHOVER, COMPARISON_AT_LEAST, 9000000, 7000000, VERDICT_INCONCLUSIVE},
        {METRIC_SWITCHOVER, COMPARISON_AT_LEAST, 9000000, 6999999, VERDICT_FAIL},
        {METRIC_SWITCHOVER, COMPARISON_GREATER, 9000000, 9000001, VERDICT_PASS},
        {METRIC_SWITCHOVER, COMPARISON_GREATER, 9000000, 7000001, VERDICT_INCONCLUSIVE},
        {METRIC_SWITCHOVER, COMPARISON_GREATER, 9000000, 7000000, VERDICT_FAIL},
        {METRIC_SWITCHOVER, COMPARISON_EQUAL, 9000000, 7000000, VERDICT_INCONCLUSIVE},
        {METRIC_SWITCHOVER, COMPARISON_EQUAL, 9000000, 11000001, VERDICT_FAIL},
        {METRIC_LATENCY_P99, COMPARISON_AT_MOST, 100, 100 + 4000000, VERDICT_INCONCLUSIVE},
        {METRIC_LATENCY_P99, COMPARISON_AT_MOST, 100, 101 + 4000000, VERDICT_FAIL},
        {METRIC_SLOW_REQUESTS, COMPARISON_AT_MOST, 100, 101, VERDICT_FAIL},
        {METRIC_SUCCESS_RATIO, COMPARISON_AT_LEAST, 1000000, 999999, VERDICT_FAIL},
    };

    for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
        fixture_init();
        fixture_expect(cases[i].metric, cases[i].comparison, cases[i].limit);
        fixture.disturbances[0].figures[METRIC_SWITCHOVER] = figure_of(cases[i].actual);
        fixture.disturbances[0].figures[METRIC_SLOW_REQUESTS] = figure_of(cases[i].actual);
        fixture.run.measurement.metrics[cases[i].metric] = figure_of(cases[i].actual);
        assert_int_equal(fixture_judge(), cases[i].verdict);
    }
}

TEST(error_is_shown_for_times_only)
{
    fixture_init();
    fixture_expect(METRIC_SWITCHOVER, COMPARISON_LESS, 5 * S);
    fixture_expect(METRIC_SWITCH_TIME, COMPARISON_LESS, 5 * S);
    fixture_expect(METRIC_SLOW_REQUESTS, COMPARISON_LESS, 5);
    fixture.run.measurement.metrics[METRIC_SWITCH_TIME] = figure_of(MS);
    assert_int_equal(fixture_judge(), VERDICT_PASS);
    assert_int_equal(fixture.run.results[0].error, 2 * MS);
    assert_int_equal(fixture.run.results[1].error, 4 * MS);
    assert_int_equal(fixture.run.results[2].error, 0);
}

TEST(unrecovered_is_never_within_error)
{
    fixture_init();
    fixture_expect(METRIC_SWITCHOVER, COMPARISON_LESS, 5 * S);
    fixture.disturbances[0].figures[METRIC_SWITCHOVER].state = FIGURE_UNRECOVERED;
    fixture.disturbances[0].lateness_max = S;
    assert_int_equal(fixture_judge(), VERDICT_FAIL);
    fixture.expectations[0].comparison = COMPARISON_GREATER;
    assert_int_equal(fixture_judge(), VERDICT_PASS);
}

/* ---- Which disturbance ---- */

static void with_three_disturbances(void)
{
    fixture_init();
    fixture.scenario.fault_count = 3;
    fixture.run.measurement.fault_count = 3;
    fixture.run.measurement.disturbance_count = 3;
    for (uint32_t i = 0; i < 3; i++) {
        fixture.records[i].disturbance = i;
        fixture.records[i].hits = 1;
    }
}

TEST(worst_active_disturbance_is_shown)
{
    static const struct {
        nanos limit_ms;
        nanos actual_ms[3];
        enum comparison comparison;
        enum verdict verdict;
        uint32_t shown;
        bool active[3];
    } cases[] = {
        {5000, {20, 900, 30}, COMPARISON_LESS, VERDICT_PASS, 1, {true, true, true}},
        {500, {20, 900, 3000}, COMPARISON_LESS, VERDICT_FAIL, 2, {true, true, true}},
        {500, {20, 900, 3000}, COMPARISON_LESS, VERDICT_FAIL, 1, {true, true, false}},
        {500, {20, 900, 3000}, COMPARISON_LESS, VERDICT_PASS, 0, {true, false, false}},
        {500, {900, 20, 3000}, COMPARISON_GREATER, VERDICT_FAIL, 1, {true, true, true}},
        {500, {500, 400, 650}, COMPARISON_EQUAL, VERDICT_FAIL, 2, {true, true, true}},
        {500, {-1, 900, 20}, COMPARISON_LESS, VERDICT_FAIL, 1, {true, true, true}},
        {500, {20, -1, 30}, COMPARISON_LESS, VERDICT_INCONCLUSIVE, 1, {true, true, true}},
        {500, {20, -1, 30}, COMPARISON_LESS, VERDICT_PASS, 2, {true, false, true}},
    };

    for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
        with_three_disturbances();
        fixture.scenario.traffic.rate_micro = RATIO_ONE; /* as its requests come */
        fixture_expect(METRIC_OUTAGE, cases[i].comparison, cases[i].limit_ms * MS);
        for (size_t k = 0; k < 3; k++) {
            struct disturbance *disturbance = &fixture.disturbances[k];
            disturbance->figures[METRIC_OUTAGE] = figure_of(cases[i].actual_ms[k] * MS);
            if (cases[i].actual_ms[k] < 0) {
                disturbance->figures[METRIC_OUTAGE].state = FIGURE_ABSENT;
            }
            disturbance->was_active = cases[i].active[k];
        }
        assert_int_equal(fixture_judge(), cases[i].verdict);
        assert_int_equal(fixture.run.results[0].disturbance, cases[i].shown);
    }
}

TEST(recovery_is_not_asked_for_what_it_cannot_have)
{
    with_three_disturbances();
    fixture_expect(METRIC_FAILBACK, COMPARISON_LESS, S);
    fixture_expect(METRIC_SWITCHOVER, COMPARISON_LESS, S);
    fixture.records[2].disturbance = DISTURBANCE_NONE;
    fixture.disturbances[2].kind = DISTURBANCE_RECOVERY;
    fixture.disturbances[2].figures[METRIC_FAILBACK].state = FIGURE_ABSENT;
    assert_int_equal(fixture_judge(), VERDICT_PASS);
    fixture.disturbances[2].figures[METRIC_SWITCHOVER] = figure_of(2 * S);
    assert_int_equal(fixture_judge(), VERDICT_FAIL);
    assert_int_equal(fixture.run.results[1].disturbance, 2);
}

TEST(expectation_of_a_fault_is_judged_at_its_disturbance)
{
    struct expectation *expectation;

    with_three_disturbances();
    expectation = fixture_expect(METRIC_WORST_LATENCY, COMPARISON_LESS, S);
    expectation->fault = 1;
    fixture.disturbances[0].figures[METRIC_WORST_LATENCY] = figure_of(9 * S);
    fixture.disturbances[1].figures[METRIC_WORST_LATENCY] = figure_of(7 * MS);
    assert_int_equal(fixture_judge(), VERDICT_PASS);
    assert_int_equal(fixture.run.results[0].actual.value, 7 * MS);
    fixture.disturbances[1].figures[METRIC_WORST_LATENCY] = figure_of(2 * S);
    assert_int_equal(fixture_judge(), VERDICT_FAIL);
    fixture.disturbances[1].was_active = fixture.records[1].was_active = false;
    assert_int_equal(fixture_judge(), VERDICT_INCONCLUSIVE);
    assert_non_null(strstr(fixture_reason(&fixture.run.reasons, "not_measured"), "'restart-2'"));
}

TEST(failed_requests_of_run_and_of_fault)
{
    fixture_init();
    fixture_expect(METRIC_FAILED_REQUESTS, COMPARISON_EQUAL, 9);
    fixture_expect(METRIC_FAILED_REQUESTS, COMPARISON_EQUAL, 2)->fault = 0;
    fixture.run.measurement.metrics[METRIC_FAILED_REQUESTS] = figure_of(9);
    assert_int_equal(fixture_judge(), VERDICT_PASS);
    assert_int_equal(fixture.run.results[0].disturbance, DISTURBANCE_NONE);
    assert_int_equal(fixture.run.results[1].disturbance, 0);
}

TEST(run_metric_of_a_fault_needs_no_disturbance)
{
    fixture_init();
    fixture_expect(METRIC_SWITCH_TIME, COMPARISON_LESS, S)->fault = 0;
    fixture.records[0].disturbance = DISTURBANCE_NONE;
    fixture.run.measurement.disturbance_count = 0;
    fixture.run.measurement.metrics[METRIC_SWITCH_TIME] = figure_of(30 * MS);
    assert_int_equal(fixture_judge(), VERDICT_PASS);
}

TEST(share_is_that_of_its_node)
{
    fixture_init();
    fixture_expect(METRIC_SHARE, COMPARISON_AT_LEAST, 300000)->node = 1;
    fixture.share[0] = figure_of(100000);
    fixture.share[1] = figure_of(400000);
    assert_int_equal(fixture_judge(), VERDICT_PASS);
    fixture.expectations[0].node = 0;
    assert_int_equal(fixture_judge(), VERDICT_FAIL);
}

/* ---- Relapses ---- */

TEST(relapses_fail_a_switchover_bound)
{
    static const struct {
        enum comparison comparison;
        uint32_t bound_by; /* FAULT_NONE: the scenario; else that fault; 99: nobody */
        enum verdict verdict;
    } cases[] = {
        {COMPARISON_LESS, 99, VERDICT_FAIL},         {COMPARISON_AT_MOST, 99, VERDICT_FAIL},
        {COMPARISON_AT_LEAST, 99, VERDICT_PASS},     {COMPARISON_GREATER, 99, VERDICT_PASS},
        {COMPARISON_LESS, FAULT_NONE, VERDICT_PASS}, {COMPARISON_LESS, 0, VERDICT_PASS},
        {COMPARISON_LESS, 1, VERDICT_FAIL},
    };

    for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
        bool is_lower = cases[i].comparison >= COMPARISON_AT_LEAST;
        with_three_disturbances();
        fixture_expect(METRIC_SWITCHOVER, cases[i].comparison, is_lower ? MS : S);
        if (cases[i].bound_by != 99) {
            fixture_expect(METRIC_RELAPSES, COMPARISON_AT_MOST, 3)->fault = cases[i].bound_by;
        }
        fixture.disturbances[0].figures[METRIC_RELAPSES] = figure_of(1);
        assert_int_equal(fixture_judge(), cases[i].verdict);
        if (cases[i].verdict == VERDICT_FAIL) {
            assert_non_null(strstr(fixture.run.results[0].why, "1 relapse"));
        }
    }
}

TEST(relapses_fail_no_other_metric)
{
    fixture_init();
    fixture.scenario.traffic.rate_micro = RATIO_ONE; /* as its requests come */
    fixture_expect(METRIC_OUTAGE, COMPARISON_LESS, S);
    fixture.disturbances[0].figures[METRIC_RELAPSES] = figure_of(1);
    assert_int_equal(fixture_judge(), VERDICT_PASS);
}
