/* What speaks against trusting a run as a whole. */
#include "unit/verdict/fixture.h"

DOUBT(none_sent, "no_traffic", "not one request was sent", NO_NOISE)
{
    for (size_t i = 0; i < FIXTURE_REQUESTS; i++) {
        fixture.requests[i].started = NANOS_NEVER;
    }
}

DOUBT(none_due, "no_traffic", "no request was due", NO_NOISE)
{
    fixture.run.measurement.request_count = 0;
}

/* Nodes that answer wrong do so on an idle machine, too. */
DOUBT(baseline_rejected, "baseline_unhealthy", "1 of 300 requests failed", NO_NOISE)
{
    fixture.run.measurement.baseline_failed = 1;
    fixture.run.measurement.baseline_rejected = 1;
}

DOUBT(baseline_failed, "baseline_unhealthy", "1 of 300 requests failed", NOISE)
{
    fixture.run.measurement.baseline_failed = 1;
}

DOUBT(baseline_disturbed, "baseline_unhealthy", "4 of 300 requests were disturbed", NOISE)
{
    fixture.run.measurement.baseline_slow = 4; /* of 300: 1.3 % */
}

DOUBT(no_success_before, "baseline_unhealthy", "no request succeeded in the 3.001s", NOISE)
{
    for (size_t i = 0; i < 4; i++) {
        fixture.requests[i].success = false;
    }
}

DOUBT(starts_late, "starts_late", "1 % of the requests started 50ms late", NOISE)
{
    fixture.run.measurement.start_lateness.p99 = 50 * MS + 1;
}

DOUBT(overload, "overload", "with 10000 in flight", NO_NOISE)
{
    fixture.run.measurement.overload_before_fault = true;
}

/* All requests wait for a program, until after everything. */
static void fall_behind(void)
{
    fixture.scenario.client.profile = PROFILE_EXEC;
    fixture.scenario.traffic.rate_micro = 1000000;
    fixture.scenario.traffic.slow = 500 * MS;
    for (size_t i = 0; i < FIXTURE_REQUESTS; i++) {
        fixture.requests[i].ended = 20 * S;
        fixture.requests[i].attempts = 1;
    }
}

DOUBT(client_falls_behind, "baseline_unhealthy", "4 waited for the client by then", NOISE)
{
    fall_behind();
    fixture.run.measurement.baseline_slow = 4;
}

DOUBT(client_falls_behind_without_a_fault, "overload", "the client is the bottleneck; 8 waited",
      NO_NOISE)
{
    fall_behind();
    fixture.scenario.fault_count = 0;
    fixture.run.measurement.fault_count = 0;
    fixture.run.measurement.disturbance_count = 0;
    fixture.run.measurement.first_fault = NANOS_NEVER;
}

DOUBT(journal_full, "log_full", "the journal was full after 1 events", NO_NOISE)
{
    fixture.journal.full = true;
}

DOUBT(node_died, "node_died", "node 'primary' ended by itself", NO_NOISE)
{
    fixture_problem(5 * S, REASON_NODE_DIED, "node 'primary' ended by itself");
}

DOUBT(interrupted, "interrupted", "SIGINT", NO_NOISE)
{
    fixture_problem(5 * S, REASON_INTERRUPTED, "SIGINT");
}

DOUBT(client_died_early, "client_died", "exit status 1", NO_NOISE)
{
    fixture_problem(3 * S, REASON_CLIENT_DIED, "exit status 1");
}

DOUBT(never_measured, "not_measured", "'switchover' could not be measured", NO_NOISE)
{
    fixture.disturbances[0].figures[METRIC_SWITCHOVER].state = FIGURE_ABSENT;
}

DOUBT(none_active, "not_measured", "no fault disturbed a node that was serving", NO_NOISE)
{
    fixture.disturbances[0].was_active = fixture.records[0].was_active = false;
}

DOUBT(swallowed, "not_measured", "no node was left that could answer", NO_NOISE)
{
    fixture.disturbances[0].was_active = false;
}

DOUBT(missed_within_error, "within_error", "'switchover' was 5.001s against < 5s: missed by", NOISE)
{
    fixture.disturbances[0].figures[METRIC_SWITCHOVER] = figure_of(5 * S + MS);
}

TEST(client_that_ends_late_fails_unless_the_machine_was_busy)
{
    static const struct {
        nanos at, lateness;
        enum verdict verdict;
    } cases[] = {
        {12 * S, 0, VERDICT_FAIL},
        {12 * S, 80 * MS, VERDICT_INCONCLUSIVE},
        {5 * S, 80 * MS, VERDICT_FAIL},
    };

    for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
        fixture_init();
        fixture.run.measurement.first_fault = 3 * S;
        fixture.run.measurement.drain_end = 10 * S;
        fixture.run.measurement.start_lateness.p99 = cases[i].lateness;
        fixture_problem(cases[i].at, REASON_CLIENT_PROTOCOL, "still there 2 s after 'stop'");
        assert_int_equal(fixture_judge(), cases[i].verdict);
    }
}

TEST(no_rerun_if_one_reason_is_no_noise)
{
    fixture_init();
    starts_late();
    fixture_problem(0, REASON_LOG_FULL, "full");
    assert_int_equal(fixture_judge(), VERDICT_INCONCLUSIVE);
    assert_int_equal(fixture.run.reasons.count, 2);
    assert_false(verdict_wants_rerun(&fixture.run));
}

NO_DOUBT(at_the_limits)
{
    fixture.run.measurement.baseline_slow = 3; /* of 300: 1 % */
    fixture.run.measurement.start_lateness.p99 = 50 * MS;
    fixture.records[0].applied = fixture.records[0].planned + 100 * MS;
}

NO_DOUBT(no_fault_at_all)
{
    fixture.scenario.fault_count = 0;
    fixture.run.measurement.fault_count = 0;
    fixture.run.measurement.disturbance_count = 0;
    fixture.run.measurement.first_fault = NANOS_NEVER;
}

TEST(doubts_of_journal_and_figures_are_united)
{
    fixture_init();
    node_died();
    starts_late();
    assert_int_equal(fixture_judge(), VERDICT_INCONCLUSIVE);
    assert_int_equal(fixture.run.reasons.count, 2);
    assert_true(reason_list_has(&fixture.run.reasons, REASON_NODE_DIED));
    assert_true(reason_list_has(&fixture.run.reasons, REASON_STARTS_LATE));
}

TEST(run_that_never_began_says_only_why)
{
    fixture_init();
    fixture_expect(METRIC_SWITCHOVER, COMPARISON_LESS, 5 * S);
    journal_init(&fixture.journal, &fixture.arena, 100);
    none_due();
    fixture.run.measurement.fault_count = 0;
    fixture.run.measurement.disturbance_count = 0;
    fixture_problem(0, REASON_PORT_TAKEN, "port 8080 belongs to nginx");
    assert_int_equal(fixture_judge(), VERDICT_INCONCLUSIVE);
    assert_int_equal(fixture.run.reasons.count, 1);
    assert_string_equal(fixture.run.reasons.items[0].code, "port_taken");
}
