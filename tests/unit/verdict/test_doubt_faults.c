/* Faults that came late, did nothing, or met nobody. */
#include "unit/verdict/fixture.h"

DOUBT(fault_has_no_effect, "fault_unconfirmed", "'kill-1' was applied at 3.001s", NO_NOISE)
{
    fixture.records[0].effective = NANOS_NEVER;
}

DOUBT(inactive_fault_has_no_effect, "fault_unconfirmed", "nothing confirmed", NO_NOISE)
{
    fixture.disturbances[0].was_active = false;
    fixture.records[0].effective = NANOS_NEVER;
}

DOUBT(fault_failed, "fault_unconfirmed", "fault 'kill-1' failed: no such process", NO_NOISE)
{
    fixture.records[0].failure = "no such process";
}

/* The first fault comes at 3 s, another one at 6 s, for a node that is down since some time. */
static void come_for_a_node_that_is_down(nanos since, const char *why)
{
    static const uint16_t targets[] = {0};
    static struct state_change states[2];

    states[0] = (struct state_change){.at = -1 * S, .state = ABILITY_ABLE, .why = ""};
    states[1] = (struct state_change){.at = since, .state = ABILITY_UNABLE, .why = why};
    fixture.nodes[0] = (struct node_measurement){.states = states, .state_count = 2};
    fixture.records[1].targets = targets;
    fixture.records[1].target_count = 1;
    fixture.records[1].failure = "the node was down already";
    fixture.records[1].applied = fixture.records[1].effective = NANOS_NEVER;
    fixture.run.measurement.fault_count = 2;
    fixture.scenario.fault_count = 2;
}

DOUBT(fault_for_one_that_another_killed, "fault_unconfirmed", "the node was down already", NO_NOISE)
{
    come_for_a_node_that_is_down(4 * S, "kill-1");
}

DOUBT(fault_for_one_that_was_dead_before, "fault_unconfirmed", "the node was down already",
      NO_NOISE)
{
    come_for_a_node_that_is_down(2 * S, "down");
}

DOUBT(fault_not_applied, "fault_unconfirmed", "due at 3s but never applied", NO_NOISE)
{
    fixture.records[0].applied = NANOS_NEVER;
    fixture.records[0].effective = NANOS_NEVER;
}

DOUBT(fault_not_recorded, "fault_unconfirmed", "due by 3s but never applied", NO_NOISE)
{
    fixture.run.measurement.fault_count = 0;
}

DOUBT(active_fault_without_hits, "fault_unconfirmed", "(respond) hit no request", NO_NOISE)
{
    fixture.faults[0].kind = FAULT_RESPOND;
}

/* The client could have sent a request there, but none came while the fault held. */
DOUBT(short_fault_without_hits, "fault_unconfirmed", "no request met fault 'kill-1'", NO_NOISE)
{
    fixture.faults[0].kind = FAULT_RESPOND;
    fixture.records[0].was_met = false;
}

DOUBT(wrong_role_without_hits, "fault_unconfirmed", "did not bite", NO_NOISE)
{
    fixture.faults[0].kind = FAULT_WRONG_ROLE;
}

DOUBT(unhealthy_without_hits, "fault_unconfirmed", "did not bite", NO_NOISE)
{
    fixture.faults[0].kind = FAULT_UNHEALTHY;
}

DOUBT(wire_fault_without_hits, "fault_unconfirmed", "(reset) hit no connection", NO_NOISE)
{
    fixture.faults[0].kind = FAULT_RESET;
}

DOUBT(blackhole_without_hits, "fault_unconfirmed", "(blackhole) hit no packet", NO_NOISE)
{
    fixture.faults[0].kind = FAULT_BLACKHOLE;
}

DOUBT(nobody_asked, "fault_unconfirmed", "no request met fault 'kill-1'", NO_NOISE)
{
    static uint32_t faults[] = {0};

    fixture.disturbances[0].faults = faults;
    fixture.disturbances[0].fault_count = 1;
    fixture.disturbances[0].untouched = true;
}

static void make_flap(nanos every)
{
    fixture.faults[0].kind = FAULT_FLAP;
    fixture.faults[0].hold = NANOS_NEVER;
    fixture.faults[0].parameters.every = every;
}

/* From 3 s of 14 s on every 6 s is twice. */
DOUBT(down_phase_forgotten, "fault_unconfirmed", "due by 9s but never applied", NO_NOISE)
{
    make_flap(6 * S);
}

DOUBT(down_phase_failed, "fault_unconfirmed", "failed at 9s: the node was down already", NO_NOISE)
{
    make_flap(6 * S);
    fixture.records[1].fault = 0;
    fixture.records[1].planned = 9 * S;
    fixture.records[1].failure = "the node was down already";
    fixture.run.measurement.fault_count = 2;
}

DOUBT(fault_applied_late, "fault_late", "'kill-1' was applied 100ms late", NOISE)
{
    fixture.records[0].applied = fixture.records[0].planned + 100 * MS + 1;
}

NO_DOUBT(idle_fault_without_hits)
{
    fixture.faults[0].kind = FAULT_RESPOND;
    fixture.records[0].was_active = false;
    fixture.records[0].was_met = false;
}

/* It died by itself, which is no news, and no doubt about what came of it. */
NO_DOUBT(fault_for_one_that_died)
{
    come_for_a_node_that_is_down(4 * S, "down");
}

/* Nobody aimed it. */
NO_DOUBT(random_fault_without_hits)
{
    fixture.faults[0].kind = FAULT_RESPOND;
    fixture.faults[0].by_chance = true;
}

NO_DOUBT(active_fault_with_hits)
{
    fixture.faults[0].kind = FAULT_RESPOND;
    fixture.records[0].hits = 1;
}

NO_DOUBT(refuse_counts_no_hits)
{
    fixture.faults[0].kind = FAULT_REFUSE;
}

NO_DOUBT(partition_without_hits)
{
    fixture.faults[0].kind = FAULT_PARTITION;
}

NO_DOUBT(streams_asked)
{
    static const struct traffic_stream stream = {.path = "/events", .count = 1};

    nobody_asked();
    fixture.scenario.traffic.stream_count = 1;
    fixture.scenario.traffic.streams = &stream;
}

NO_DOUBT(every_down_phase_applied)
{
    make_flap(11 * S);
}

NO_DOUBT(fault_at_the_start)
{
    fixture.run.measurement.first_fault = 999 * MS;
    for (size_t i = 0; i + 1 < FIXTURE_REQUESTS; i++) {
        fixture.requests[i].success = false;
    }
}

NO_DOUBT(fault_after_an_early_end)
{
    fault_not_recorded();
    fixture.run.measurement.traffic_end = 3 * S;
}

NO_DOUBT(planned_fault_after_an_early_end)
{
    fault_not_applied();
    fixture.run.measurement.traffic_end = 3 * S;
}

/* Nobody knows how often a fault of the proxy hit once the proxy is gone. */
TEST(hits_that_died_with_the_proxy_are_not_missed)
{
    fixture_init();
    wire_fault_without_hits();
    fixture_problem(5 * S, REASON_PROXY_DIED, "bascule-proxy ended by itself");
    assert_int_equal(fixture_judge(), VERDICT_INCONCLUSIVE);
    assert_int_equal(fixture.run.reasons.count, 1);
    assert_string_equal(fixture.run.reasons.items[0].code, "proxy_died");
}

/* One fault bit and hurt callers too much, another one met nobody: the client had never left the
   dead node. That is a failure; too little harm would be doubt. */
TEST(harm_beside_an_unconfirmed_fault)
{
    for (int too_much = 0; too_much < 2; too_much++) {
        fixture_init();
        active_fault_without_hits();
        fixture.run.measurement.metrics[METRIC_FAILED_REQUESTS] = figure_of(800);
        fixture_expect(METRIC_FAILED_REQUESTS, too_much ? COMPARISON_AT_MOST : COMPARISON_AT_LEAST,
                       too_much ? 5 : 900);
        assert_int_equal(fixture_judge(), too_much ? VERDICT_FAIL : VERDICT_INCONCLUSIVE);
    }
}
