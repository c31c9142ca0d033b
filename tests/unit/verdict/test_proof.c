/* Runs that keep every bound and prove nothing by it. */
#include "unit/verdict/fixture.h"

static void without_success(void)
{
    for (size_t i = 0; i < FIXTURE_REQUESTS; i++) {
        fixture.requests[i].success = false;
    }
    fixture.run.measurement.first_fault = 0; /* no baseline to ask for one */
}

static void without_faults(void)
{
    fixture.scenario.fault_count = 0;
    fixture.run.measurement.fault_count = 0;
    fixture.run.measurement.disturbance_count = 0;
    fixture.run.measurement.first_fault = NANOS_NEVER;
}

TEST(without_a_success)
{
    for (int failing = 0; failing < 2; failing++) {
        fixture_init();
        fixture_expect(METRIC_FAILED_REQUESTS, COMPARISON_EQUAL, 0);
        fixture.run.measurement.metrics[METRIC_FAILED_REQUESTS] = figure_of(failing);
        without_success();
        assert_int_equal(fixture_judge(), failing == 1 ? VERDICT_FAIL : VERDICT_INCONCLUSIVE);
        const char *text = fixture_reason(&fixture.run.reasons, "baseline_unhealthy");
        assert_int_equal(text != nullptr, failing == 0);
        assert_true(text == nullptr || strstr(text, "not one request succeeded") != nullptr);
        assert_int_equal(fixture.run.hollow, failing == 0);
    }
}

/* Streams are callers too. */
TEST(events_are_successes)
{
    fixture_init();
    without_success();
    fixture.run.measurement.stream_events = 1;
    assert_int_equal(fixture_judge(), VERDICT_PASS);
}

static void fail_one(struct measurement *measurement)
{
    measurement->baseline_failed = 1;
}

static void slow_down(struct measurement *measurement)
{
    measurement->baseline_slow = 4; /* of 300: 1.3 % */
}

static void silence(struct measurement *measurement)
{
    measurement->baseline_silences = 2;
}

/* A bound counts if more of that harm would miss it. A median does not: half of the callers may be
   slow behind it. */
static const struct {
    void (*spoil)(struct measurement *measurement);
    const char *text;
    enum metric metric;
    bool is_bound;
} cases[] = {
    {fail_one, "1 of 300 requests failed without any fault", METRIC_FAILED_REQUESTS, true},
    {fail_one, "1 of 300 requests failed", METRIC_SUCCESS_RATIO, true},
    {fail_one, "1 of 300 requests failed", METRIC_SUCCESSES, true},
    {fail_one, "1 of 300 requests failed", METRIC_LATENCY_P99, false},
    {fail_one, "1 of 300 requests failed", METRIC_ANSWERED_4XX, false},
    {slow_down, "4 of 300 requests were slow without any fault, more than 1 %", METRIC_LATENCY_P50,
     false},
    {slow_down, "4 of 300 requests were slow", METRIC_LATENCY_OK_P90, false},
    {slow_down, "4 of 300 requests were slow", METRIC_SUCCESS_RATIO, false},
    {slow_down, "4 of 300 requests were slow", METRIC_LATENCY_P99, true},
    {slow_down, "4 of 300 requests were slow", METRIC_SERVICE_MAX, true},
    {silence, "silent for too long without any fault (silences: 2)", METRIC_STREAM_GAP, true},
    {silence, "silent for too long without any fault", METRIC_STREAM_LOST, false},
};

TEST(undisturbed_and_unhealthy)
{
    for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
        fixture_init();
        without_faults();
        cases[i].spoil(&fixture.run.measurement);
        fixture_expect(cases[i].metric, COMPARISON_AT_MOST,
                       metric_unit(cases[i].metric) == UNIT_NANOS ? S : 0);
        fixture.run.measurement.metrics[cases[i].metric] = figure_of(0);
        assert_int_equal(fixture_judge(), cases[i].is_bound ? VERDICT_PASS : VERDICT_INCONCLUSIVE);
        const char *text = fixture_reason(&fixture.run.reasons, "baseline_unhealthy");
        assert_true(cases[i].is_bound ? text == nullptr : strstr(text, cases[i].text) != nullptr);
    }
}

TEST(at_the_limit)
{
    fixture_init();
    without_faults();
    fixture.run.measurement.baseline_slow = 3; /* of 300: 1 % */
    assert_int_equal(fixture_judge(), VERDICT_PASS);
}

/* What fails needs no baseline to be believed, whether in a run or pooled. */
TEST(a_fail_stays_a_fail)
{
    for (int pooled = 0; pooled < 2; pooled++) {
        series_init(2);
        without_faults();
        fixture_expect(METRIC_LATENCY_P99, COMPARISON_LESS, 10 * MS)->pooled =
            pooled == 1 ? POOLED_P95 : POOLED_NONE;
        for (size_t i = 0; i < 2; i++) {
            series.runs[i].measurement = fixture.run.measurement;
            series.runs[i].measurement.baseline_failed = 5;
            series.runs[i].measurement.metrics[METRIC_LATENCY_P99] = figure_of(20 * MS);
        }
        assert_int_equal(series_judge(), VERDICT_FAIL);
        assert_int_equal(series.result.results[0].verdict, VERDICT_FAIL);
    }
}

/* Its node died a second before the end: that the silence is below two seconds nobody knows. */
TEST(a_silence_that_did_not_end)
{
    static const struct {
        enum comparison comparison;
        enum verdict verdict;
        int64_t limit;
        nanos gap;
    } bounds[] = {
        {COMPARISON_LESS, VERDICT_INCONCLUSIVE, 2 * NANOS_PER_S, NANOS_PER_S},
        {COMPARISON_LESS, VERDICT_FAIL, NANOS_PER_S / 2, NANOS_PER_S},
        {COMPARISON_AT_LEAST, VERDICT_PASS, 6 * NANOS_PER_S, 7 * NANOS_PER_S},
    };

    for (size_t i = 0; i < sizeof(bounds) / sizeof(bounds[0]); i++) {
        fixture_init();
        fixture.run.measurement.metrics[METRIC_STREAM_GAP] = figure_of(bounds[i].gap);
        fixture.run.measurement.silent_at_end = bounds[i].gap;
        fixture_expect(METRIC_STREAM_GAP, bounds[i].comparison, bounds[i].limit);
        assert_int_equal(fixture_judge(), bounds[i].verdict);
    }
}

/* An order that was refused beside a fault that bit is a fact; alone it leaves nothing tested. */
TEST(refused_orders)
{
    for (size_t count = 1; count <= 2; count++) {
        fixture_init();
        fixture.records[0].refusal = "backup-1 is ejected";
        fixture.run.measurement.fault_count = fixture.scenario.fault_count = count;
        assert_int_equal(fixture_judge(), count == 1 ? VERDICT_INCONCLUSIVE : VERDICT_PASS);
    }
}
