/* Callers that were harmed in a way that no expectation is about: no pass, and the line of YAML
   that is missing. With that line, or without any expectation, there is nothing to hide. */
#include "core/verdict/proof/proof.h"
#include "unit/verdict/fixture.h"

static void fail_at(size_t index)
{
    struct request_record *record = &fixture.requests[index];

    record->success = false;
    record->failed = true;
    record->disturbed = true;
    record->outcome = OUTCOME_REFUSED;
    record->disturbance = 0;
}

static void one_failed(void)
{
    fail_at(4);
}

/* Requests 4 and 5: nobody is answered from 3.001 s to 6.001 s. */
static void two_in_the_dark(void)
{
    fail_at(4);
    fail_at(5);
    fixture.requests[4].unavoidable = fixture.requests[5].unavoidable = true;
    fixture.scenario.traffic.rate_micro = 10000000;
}

/* The others are answered all the while: that is no outage. */
static void one_in_the_dark_alone(void)
{
    two_in_the_dark();
    fixture.scenario.traffic.rate_micro = 1000000;
}

static void one_gave_up(void)
{
    fixture.requests[4].success = false;
    fixture.requests[4].cancelled = true;
    fixture.requests[4].outcome = OUTCOME_CANCELLED;
    fixture.requests[4].disturbance = 0;
}

static void one_waited(void)
{
    fixture.requests[4].ended = fixture.requests[4].due + 7 * S;
    fixture.requests[4].disturbance = 0;
}

static void some_were_lied_to(void)
{
    fixture.run.measurement.metrics[METRIC_CORRUPTED] = figure_of(3);
}

static void some_were_promised(void)
{
    fixture.run.measurement.metrics[METRIC_LOST] = figure_of(3);
}

static void some_were_served_twice(void)
{
    fixture.run.measurement.metrics[METRIC_DUPLICATES] = figure_of(3);
}

static void events_were_lost(void)
{
    fixture.run.measurement.metrics[METRIC_STREAM_LOST] = figure_of(3);
}

/* An operator's command opens no disturbance, and the callers leave all the same. */
static void one_left_unserved(void)
{
    one_gave_up();
    fixture.requests[4].disturbance = DISTURBANCE_NONE;
    fixture.requests[4].disturbed = true;
}

/* Three in a row, each below the patience of one. */
static void most_were_slow(void)
{
    for (size_t i = 3; i < 6; i++) {
        fixture.requests[i].ended = fixture.requests[i].due + 4 * S;
        fixture.requests[i].disturbed = true;
        fixture.requests[i].disturbance = 0;
    }
}

static void a_stream_was_silent(void)
{
    fixture.run.measurement.metrics[METRIC_STREAM_GAP] = figure_of(6 * S);
}

/* One that says nothing of how callers fared. */
#define BYSTANDER METRIC_STATUS_STALE

static const struct {
    void (*harm)(void);
    const char *line;   /* that is missing */
    enum metric enough; /* with this one it is not */
} cases[] = {
    {one_failed, "'failed_requests: at most 1'", METRIC_FAILED_REQUESTS},
    {one_failed, "'failed_requests: at most 1'", METRIC_SUCCESSES},
    {one_failed, "'failed_requests: at most 1'", METRIC_SUCCESS_RATIO},
    {two_in_the_dark, "'unavoidable: at most 2'", METRIC_UNAVOIDABLE},
    {two_in_the_dark, "'unavoidable: at most 2'", METRIC_SUCCESS_RATIO},
    {two_in_the_dark, "'unavoidable: at most 2'", METRIC_OUTAGE},
    {one_gave_up, "'cancelled: at most 1'", METRIC_CANCELLED},
    {one_waited, "'latency.max: < 8s'", METRIC_LATENCY_P99},
    {one_waited, "'latency.max: < 8s'", METRIC_SLOW_REQUESTS},
    {one_waited, "'latency.max: < 8s'", METRIC_SWITCHOVER},
    {some_were_lied_to, "'corrupted: 0'", METRIC_CORRUPTED},
    {some_were_promised, "'lost: 0'", METRIC_LOST},
    {some_were_served_twice, "'duplicates: 0'", METRIC_DUPLICATES},
    {events_were_lost, "'stream_lost: 0'", METRIC_STREAM_LOST},
    {one_left_unserved, "'cancelled: at most 1'", METRIC_CANCELLED},
    {most_were_slow, "'latency.max: < 5s'", METRIC_WORST_LATENCY},
    {a_stream_was_silent, "'stream_gap: < 7s'", METRIC_STREAM_GAP},
};

/* An expectation that any run of the fixture keeps. */
static void expect_anything(enum metric metric)
{
    bool is_time = metric_unit(metric) == UNIT_NANOS;

    fixture_expect(metric, is_time ? COMPARISON_LESS : COMPARISON_AT_LEAST,
                   is_time ? NANOS_NEVER : 0);
    if (fixture.run.measurement.metrics[metric].state == FIGURE_ABSENT) {
        fixture.run.measurement.metrics[metric] = figure_of(0);
    }
}

TEST(what_nothing_bounds)
{
    for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
        for (int is_bounded = 0; is_bounded < 2; is_bounded++) {
            fixture_init();
            cases[i].harm();
            expect_anything(BYSTANDER);
            if (is_bounded == 1) {
                expect_anything(cases[i].enough);
            }
            assert_int_equal(fixture_judge(), is_bounded ? VERDICT_PASS : VERDICT_INCONCLUSIVE);
            const char *text = fixture_reason(&fixture.run.reasons, "unbounded_harm");
            assert_true(is_bounded ? text == nullptr : strstr(text, cases[i].line) != nullptr);
        }
    }
}

/* What is not expected is not judged: such a run is measured, and nothing else. */
TEST(without_expectations)
{
    for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
        fixture_init();
        cases[i].harm();
        assert_int_equal(fixture_judge(), VERDICT_PASS);
    }
}

TEST(an_outage_is_a_gap_for_everybody)
{
    fixture_init();
    one_in_the_dark_alone();
    expect_anything(METRIC_OUTAGE);
    assert_int_equal(fixture_judge(), VERDICT_INCONCLUSIVE);
}

/* `expect` of a fault speaks of its own disturbance. */
TEST(a_bound_of_another_fault)
{
    for (uint32_t fault = 0; fault < 2; fault++) {
        fixture_init();
        one_failed();
        fixture.scenario.fault_count = fixture.run.measurement.fault_count = 2;
        fixture.run.measurement.disturbance_count = 2;
        fixture.records[1].disturbance = 1;
        fixture_expect(METRIC_FAILED_REQUESTS, COMPARISON_AT_MOST, 5)->fault = fault;
        assert_int_equal(fixture_judge(), fault == 0 ? VERDICT_PASS : VERDICT_INCONCLUSIVE);
    }
}

/* Half of the callers may wait for ever behind a median, and nobody counts as slow below `slow`. */
TEST(bounds_that_cannot_see_who_waits)
{
    static const struct {
        enum metric metric;
        enum verdict verdict;
        nanos slow;
    } bounds[] = {
        {METRIC_LATENCY_P50, VERDICT_INCONCLUSIVE, 0},
        {METRIC_LATENCY_P90, VERDICT_INCONCLUSIVE, 0},
        {METRIC_LATENCY_P99, VERDICT_PASS, 0},
        {METRIC_SLOW_REQUESTS, VERDICT_PASS, 5 * S},
        {METRIC_SLOW_REQUESTS, VERDICT_INCONCLUSIVE, 6 * S},
        {METRIC_SWITCHOVER, VERDICT_INCONCLUSIVE, 6 * S},
    };

    for (size_t i = 0; i < sizeof(bounds) / sizeof(bounds[0]); i++) {
        fixture_init();
        one_waited();
        fixture.scenario.traffic.slow = bounds[i].slow;
        expect_anything(bounds[i].metric);
        assert_int_equal(fixture_judge(), bounds[i].verdict);
    }
}

/* To wait for at least a moment is no bound on waiting; to wait for at least 6 s is expected. */
TEST(a_lower_bound_that_says_nothing)
{
    for (nanos limit = 1 * MS; limit <= 6 * S; limit += 6 * S - 1 * MS) {
        fixture_init();
        one_waited();
        fixture_expect(METRIC_LATENCY_MAX, COMPARISON_GREATER, limit);
        fixture.run.measurement.metrics[METRIC_LATENCY_MAX] = figure_of(7 * S);
        assert_int_equal(fixture_judge(), limit > 5 * S ? VERDICT_PASS : VERDICT_INCONCLUSIVE);
    }
}

/* Of several runs the best one says nothing of the others. */
TEST(a_bound_of_the_best_run)
{
    static const struct {
        enum metric metric;
        enum pooled pooled;
        enum verdict verdict;
    } bounds[] = {
        {METRIC_FAILED_REQUESTS, POOLED_MIN, VERDICT_INCONCLUSIVE},
        {METRIC_FAILED_REQUESTS, POOLED_P50, VERDICT_INCONCLUSIVE},
        {METRIC_FAILED_REQUESTS, POOLED_MAX, VERDICT_PASS},
        {METRIC_SUCCESS_RATIO, POOLED_MAX, VERDICT_INCONCLUSIVE},
        {METRIC_SUCCESS_RATIO, POOLED_MIN, VERDICT_PASS},
    };

    for (size_t i = 0; i < sizeof(bounds) / sizeof(bounds[0]); i++) {
        fixture_init();
        one_failed();
        expect_anything(bounds[i].metric);
        fixture.expectations[0].pooled = bounds[i].pooled;
        assert_int_equal(fixture_judge(), bounds[i].verdict);
    }
}

/* A cache, or a queue that nobody empties. Only of a read is the right answer enough. */
TEST(successes_that_reached_no_node)
{
    static const struct {
        struct traffic_request entry;
        enum verdict verdict;
    } asked[] = {
        {{.method = METHOD_GET}, VERDICT_INCONCLUSIVE},
        {{.method = METHOD_GET, .right.has = "seat"}, VERDICT_PASS},
        {{.method = METHOD_POST, .right.has = "seat"}, VERDICT_INCONCLUSIVE},
        {{.method = METHOD_POST, .right.has = "seat", .idempotent = true}, VERDICT_PASS},
        {{.method = METHOD_PUT, .right.has = "seat", .idempotent = true}, VERDICT_INCONCLUSIVE},
    };

    for (size_t i = 0; i < sizeof(asked) / sizeof(asked[0]); i++) {
        struct traffic_request entry = asked[i].entry;
        entry.path = "/seats";
        fixture_init();
        fixture.scenario.traffic.requests = &entry;
        fixture.scenario.traffic.request_count = 1;
        fixture.requests[4].disturbance = 0;
        fixture.disturbances[0].unreached = true;
        expect_anything(METRIC_FAILED_REQUESTS);
        assert_int_equal(fixture_judge(), asked[i].verdict);
    }
}

/* Bits were flipped on the wire, and nobody keeps what the node had sent. */
TEST(damage_that_nobody_can_see)
{
    for (int is_told = 0; is_told < 2; is_told++) {
        fixture_init();
        fixture.faults[0].kind = FAULT_CORRUPT;
        fixture.records[0].hits = 7;
        fixture.run.measurement.unproven_bodies = 7;
        fixture.run.measurement.metrics[METRIC_CORRUPTED] =
            is_told ? figure_of(0) : (struct figure){.state = FIGURE_ABSENT};
        expect_anything(METRIC_FAILED_REQUESTS);
        assert_int_equal(fixture_judge(), is_told ? VERDICT_PASS : VERDICT_INCONCLUSIVE);
    }
}

/* Its events are 3 s apart: a silence of 6 s is one that it may have had in any case. */
TEST(a_stream_that_speaks_seldom)
{
    for (nanos interval = 100 * MS; interval <= 3 * S; interval += 2900 * MS) {
        struct traffic_stream stream = {.path = "/", .count = 1, .interval = interval};
        fixture_init();
        fixture.scenario.traffic.streams = &stream;
        fixture.scenario.traffic.stream_count = 1;
        a_stream_was_silent();
        expect_anything(BYSTANDER);
        assert_int_equal(fixture_judge(), interval > S ? VERDICT_PASS : VERDICT_INCONCLUSIVE);
    }
}

TEST(a_rare_entry_that_is_refused_slowly_needs_a_bound_on_its_wait)
{
    static const struct traffic_request mix[] = {{.path = "/seats"}, {.path = "/rare"}};

    fixture_init();
    fixture.scenario.traffic.requests = mix;
    fixture.scenario.traffic.request_count = 2;
    fixture_expect(METRIC_DOWNTIME, COMPARISON_LESS, S);
    fixture_expect(METRIC_ANSWERED_4XX, COMPARISON_AT_MOST, 9);
    for (size_t i = 3; i < FIXTURE_REQUESTS; i++) {
        fixture.requests[i].mix = 1;
        fixture.requests[i].success = false;
        fixture.requests[i].answered_4xx = fixture.requests[i].disturbed = true;
    }
    const struct review review = {.arena = &fixture.arena,
                                  .scenario = &fixture.scenario,
                                  .measurement = &fixture.run.measurement};
    const char *text = verdict_diluted_downtime(&review);
    assert_true(text != nullptr && strstr(text, "'latency.max: <") != nullptr);
    fixture_expect(METRIC_LATENCY_MAX, COMPARISON_LESS, 2 * S);
    assert_null(verdict_diluted_downtime(&review));
}
