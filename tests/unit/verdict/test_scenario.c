#include "core/verdict/verdict.h"

#include "unit/verdict/fixture.h"

/* ---- The runs together -------------------------------------------------------------------------
 */

TEST(fail_beats_inconclusive_beats_pass)
{
    series_init(3);
    fixture_expect(METRIC_SWITCHOVER, COMPARISON_LESS, S);
    assert_int_equal(series_judge(), VERDICT_PASS);
    assert_int_equal(series.result.reasons.count, 0);

    series_init(3);
    fixture_expect(METRIC_SWITCHOVER, COMPARISON_LESS, S);
    series_put_in_doubt(1);
    assert_int_equal(series_judge(), VERDICT_INCONCLUSIVE);
    assert_ptr_equal(strstr(series_reason("starts_late"), "run 1: "), series_reason("starts_late"));

    series_init(3);
    fixture_expect(METRIC_SWITCHOVER, COMPARISON_LESS, S);
    series_put_in_doubt(1);
    series_set_switchover(2, 9 * S);
    assert_int_equal(series_judge(), VERDICT_FAIL);
    assert_false(series.result.must_unmet);
}

TEST(superseded_runs_do_not_count)
{
    series_init(2);
    fixture_expect(METRIC_SWITCHOVER, COMPARISON_LESS, S);
    series_set_switchover(0, 9 * S);
    series.runs[0].superseded = true;
    series.runs[1].rerun_of = 0;
    series_put_in_doubt(0);
    assert_int_equal(series_judge(), VERDICT_PASS);
    assert_int_equal(series.result.reasons.count, 0);
    assert_int_equal(series.result.results[0].run, 1);
}

TEST(worst_run_of_each_expectation_is_shown)
{
    series_init(3);
    fixture_expect(METRIC_SWITCHOVER, COMPARISON_LESS, S);
    fixture_expect(METRIC_SLOW_REQUESTS, COMPARISON_LESS, 100);
    series_set_switchover(1, 700 * MS);
    series.disturbances[2][0].figures[METRIC_SLOW_REQUESTS] = figure_of(50);
    assert_int_equal(series_judge(), VERDICT_PASS);
    assert_int_equal(series.result.result_count, 2);
    assert_int_equal(series.result.results[0].run, 1);
    assert_int_equal(series.result.results[0].actual.value, 700 * MS);
    assert_int_equal(series.result.results[1].run, 2);
}

TEST(no_run_is_no_pass)
{
    series_init(0);
    fixture_expect(METRIC_SWITCHOVER, COMPARISON_LESS, S);
    assert_int_equal(series_judge(), VERDICT_INCONCLUSIVE);
    assert_non_null(series_reason("no_traffic"));
    assert_int_equal(series.result.results[0].verdict, VERDICT_INCONCLUSIVE);
}

TEST(interrupted_series_is_inconclusive)
{
    series_init(2);
    series.result.interrupted = true;
    assert_int_equal(series_judge(), VERDICT_INCONCLUSIVE);
    assert_non_null(series_reason("interrupted"));
}

/* Random faults that meet nobody in one run show nothing there; the verdict is that of the
   others. */
TEST(runs_whose_random_faults_met_nobody)
{
    for (size_t idle = 0; idle <= 3; idle++) {
        series_init(3);
        fixture.faults[0].by_chance = true;
        fixture_expect(METRIC_SWITCHOVER, COMPARISON_LESS, S);
        fixture_expect(METRIC_SWITCHOVER, COMPARISON_LESS, S);
        fixture.expectations[1].pooled = POOLED_MAX;
        for (size_t i = 0; i < idle; i++) {
            series.runs[i].measurement.met_nobody = true;
            series.disturbances[i][0].was_active = false;
        }
        assert_int_equal(series_judge(), idle < 3 ? VERDICT_PASS : VERDICT_INCONCLUSIVE);
        assert_true((series_reason("fault_unconfirmed") != nullptr) == (idle == 3));
        assert_true(idle == 0 || series.runs[0].verdict == VERDICT_INCONCLUSIVE);
    }
}

/* ---- known_issue and must ----------------------------------------------------------------------
 */

/* The two expectations of the cases below: switchover < 1 s, slow_requests < 10. */
static void expect_two(void)
{
    fixture_expect(METRIC_SWITCHOVER, COMPARISON_LESS, S);
    fixture_expect(METRIC_SLOW_REQUESTS, COMPARISON_LESS, 10);
}

enum spoiling {
    SPOIL_SWITCHOVER = 1 << 0,
    SPOIL_SLOW = 1 << 1,
    SPOIL_DOUBT = 1 << 2,     /* starts_late */
    SPOIL_TRAFFIC = 1 << 3,   /* no_traffic */
    SPOIL_CLIENT = 1 << 4,    /* breaks after the fault */
    SPOIL_INTERRUPT = 1 << 5, /* no doubt of a run, but of the series */
};

static void spoil(size_t run, unsigned spoiling)
{
    if (spoiling & SPOIL_SWITCHOVER) {
        series_set_switchover(run, 9 * S);
    }
    if (spoiling & SPOIL_SLOW) {
        series.disturbances[run][0].figures[METRIC_SLOW_REQUESTS] = figure_of(99);
    }
    if (spoiling & SPOIL_DOUBT) {
        series_put_in_doubt(run);
    }
    if (spoiling & SPOIL_TRAFFIC) {
        series.runs[run].measurement.request_count = 0;
    }
    if (spoiling & SPOIL_CLIENT) {
        fixture_problem(4 * S, REASON_CLIENT_DIED, "exit status 1");
    }
    series.result.interrupted |= (spoiling & SPOIL_INTERRUPT) != 0;
}

TEST(known_issue)
{
    static const char *const fails[] = {"switchover"};
    static const struct {
        unsigned first, second; /* what is spoiled in which run */
        enum verdict verdict;
        const char *text;
    } cases[] = {
        {SPOIL_SWITCHOVER, SPOIL_SWITCHOVER, VERDICT_KNOWN, nullptr},
        {SPOIL_SWITCHOVER, 0, VERDICT_KNOWN, nullptr},
        {0, 0, VERDICT_FAIL, "remove known_issue"},
        {SPOIL_SLOW, 0, VERDICT_FAIL, "announced: slow_requests; announced but did not fail: swi"},
        {SPOIL_SWITCHOVER, SPOIL_SLOW, VERDICT_FAIL, "without being announced: slow_requests"},
        {SPOIL_SWITCHOVER, SPOIL_CLIENT, VERDICT_FAIL, "without being announced: the client"},
        {SPOIL_DOUBT, SPOIL_DOUBT, VERDICT_INCONCLUSIVE, nullptr},
        {SPOIL_DOUBT, 0, VERDICT_INCONCLUSIVE, nullptr},
        {SPOIL_SWITCHOVER, SPOIL_INTERRUPT, VERDICT_INCONCLUSIVE, nullptr},
    };

    for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
        series_init(2);
        expect_two();
        fixture.scenario.known_why = "it waits for its timeout";
        fixture.scenario.known_fails = fails;
        fixture.scenario.known_fails_count = 1;
        spoil(0, cases[i].first);
        spoil(1, cases[i].second);
        assert_int_equal(series_judge(), cases[i].verdict);
        assert_int_equal(series.result.must_unmet, cases[i].text != nullptr);
        if (cases[i].text != nullptr) {
            assert_non_null(strstr(series_reason("known_issue"), cases[i].text));
        }
    }
}

TEST(known_issue_that_fails_less_than_announced)
{
    static const char *const fails[] = {"switchover", "slow_requests"};

    series_init(1);
    expect_two();
    fixture.scenario.known_why = "it waits for its timeout";
    fixture.scenario.known_fails = fails;
    fixture.scenario.known_fails_count = 2;
    spoil(0, SPOIL_SWITCHOVER);
    assert_int_equal(series_judge(), VERDICT_FAIL);
    assert_string_equal(series_reason("known_issue"),
                        "announced as failing but did not fail: slow_requests");
}

/* Of one announcement nobody can tell whether it came true. */
TEST(known_issue_in_doubt)
{
    static const char *const fails[] = {"switchover", "slow_requests"};

    series_init(1);
    expect_two();
    fixture.scenario.known_why = "it waits for its timeout";
    fixture.scenario.known_fails = fails;
    fixture.scenario.known_fails_count = 2;
    spoil(0, SPOIL_SWITCHOVER);
    series.disturbances[0][0].figures[METRIC_SLOW_REQUESTS] =
        (struct figure){.state = FIGURE_ABSENT};
    assert_int_equal(series_judge(), VERDICT_INCONCLUSIVE);
}

/* It excuses the switchover that it names, and not that callers fail. */
TEST(known_issue_hides_no_other_harm)
{
    static const char *const fails[] = {"switchover"};

    series_init(1);
    fixture_expect(METRIC_SWITCHOVER, COMPARISON_LESS, S);
    fixture.scenario.known_why = "it waits for its timeout";
    fixture.scenario.known_fails = fails;
    fixture.scenario.known_fails_count = 1;
    spoil(0, SPOIL_SWITCHOVER);
    fixture.requests[4].success = false;
    fixture.requests[4].failed = true;
    fixture.requests[4].disturbance = 0;
    assert_int_equal(series_judge(), VERDICT_INCONCLUSIVE);
    assert_non_null(series_reason("unbounded_harm"));
}

TEST(must)
{
    static const struct {
        const char *code;
        const char *text;
        enum must must;
        unsigned first, second;
        bool met;
    } cases[] = {
        {nullptr, "failed, as it must: switchover was 9s (limit < 5s)", MUST_FAIL, SPOIL_SWITCHOVER,
         SPOIL_SLOW, true},
        {nullptr, "failed, as it must: the client broke", MUST_FAIL, SPOIL_CLIENT, SPOIL_CLIENT,
         true},
        {nullptr, "it had to fail in every run, but run 1 passed", MUST_FAIL, SPOIL_SLOW, 0, false},
        {nullptr, "it had to fail in every run, but run 0 was inconclusive", MUST_FAIL, SPOIL_DOUBT,
         SPOIL_SLOW, false},
        {nullptr, "it had to fail, but it passed", MUST_FAIL, 0, 0, false},
        {nullptr, "but it was inconclusive: starts_late", MUST_FAIL, SPOIL_DOUBT, 0, false},
        {nullptr, "inconclusive, as it must", MUST_INCONCLUSIVE, SPOIL_DOUBT, SPOIL_TRAFFIC, true},
        {nullptr, "it had to be inconclusive, but", MUST_INCONCLUSIVE, SPOIL_DOUBT, 0, false},
        {nullptr, "it had to be inconclusive, but it passed", MUST_INCONCLUSIVE, 0, 0, false},
        {nullptr, "but it failed: slow_requests was 99", MUST_INCONCLUSIVE, SPOIL_SLOW, 0, false},
        {"no_traffic", "inconclusive for 'no_traffic', as it must", MUST_INCONCLUSIVE,
         SPOIL_TRAFFIC, SPOIL_TRAFFIC, true},
        {"no_traffic", "for 'no_traffic', but", MUST_INCONCLUSIVE, SPOIL_TRAFFIC, SPOIL_DOUBT,
         false},
    };

    for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
        series_init(2);
        expect_two();
        fixture.scenario.must = cases[i].must;
        fixture.scenario.must_reason = cases[i].code;
        spoil(0, cases[i].first);
        spoil(1, cases[i].second);
        assert_int_equal(series_judge(), cases[i].met ? VERDICT_PASS : VERDICT_FAIL);
        assert_int_equal(series.result.must_unmet, !cases[i].met);
        assert_non_null(strstr(series_reason("must"), cases[i].text));
    }
}

/* That is about all runs together, whatever each of them did. */
TEST(must_fail_is_met_by_a_pooled_failure)
{
    series_init(2);
    fixture_expect(METRIC_SWITCHOVER, COMPARISON_LESS, 10 * NANOS_PER_MS)->pooled = POOLED_P50;
    fixture.scenario.must = MUST_FAIL;
    assert_int_equal(series_judge(), VERDICT_PASS);
}

TEST(must_tells_figures_in_their_unit)
{
    series_init(1);
    fixture_expect(METRIC_SUCCESS_RATIO, COMPARISON_AT_LEAST, RATIO_ONE);
    fixture_expect(METRIC_ATTEMPTS_PER_REQUEST, COMPARISON_LESS, RATIO_ONE);
    series.runs[0].measurement.metrics[METRIC_SUCCESS_RATIO] = figure_of(980100);
    series.runs[0].measurement.metrics[METRIC_ATTEMPTS_PER_REQUEST] = figure_of(2 * RATIO_ONE);
    fixture.scenario.must = MUST_FAIL;
    assert_int_equal(series_judge(), VERDICT_PASS);
    assert_string_equal(series_reason("must"),
                        "failed, as it must: success_ratio was 0.9801 (limit < 5s), "
                        "attempts_per_request was 2 (limit < 5s)");
}

TEST(reason_of_a_single_run_needs_no_number)
{
    series_init(1);
    fixture_problem(S, REASON_NODE_DIED, "by itself");
    assert_int_equal(series_judge(), VERDICT_INCONCLUSIVE);
    assert_string_equal(series_reason("node_died"), "by itself");
}

TEST(interrupted_canary_is_not_judged)
{
    series_init(1);
    fixture.scenario.must = MUST_FAIL;
    series.result.interrupted = true;
    assert_int_equal(series_judge(), VERDICT_INCONCLUSIVE);
    assert_null(series_reason("must"));
    assert_false(series.result.must_unmet);
}
