/* Faults that were in force and may have tried nothing: which of them spoil a pass, and which get a
   note. */
#include "unit/verdict/fixture.h"

static void silence_a_share(void)
{
    fixture_init();
    fixture_expect(METRIC_SWITCHOVER, COMPARISON_LESS, S);
    fixture.scenario.client.profile = PROFILE_DIRECT;
    fixture.faults[0].kind = FAULT_CUT_OFF;
    fixture.faults[0].parameters.of_ppm = RATIO_ONE / 3;
    fixture.records[0].hits = 4;
}

TEST(stream_without_numbers_is_named_also_where_no_other_has_them)
{
    static const struct traffic_stream prices = {.path = "/prices"};

    fixture_init();
    fixture.run.scenario = &fixture.scenario;
    fixture.run.measurement.numberless_stream = &prices;
    fixture.run.measurement.metrics[METRIC_STREAM_LOST].state = FIGURE_ABSENT;
    verdict_take_notes(&fixture.arena, &fixture.journal, &fixture.run);
    assert_non_null(strstr(fixture_reason(&fixture.run.notes, "stream"), "/prices have no number"));
}

TEST(writes_beside_a_register_are_named_where_no_log_tells_of_them)
{
    static const struct traffic_request pay = {.method = METHOD_POST, .path = "/pay"};

    fixture_init();
    fixture.run.scenario = &fixture.scenario;
    fixture.scenario.registers.enabled = true;
    fixture.scenario.traffic.requests = &pay;
    fixture.scenario.traffic.request_count = 1;
    fixture.run.measurement.metrics[METRIC_DUPLICATES] = figure_of(0);
    verdict_take_notes(&fixture.arena, &fixture.journal, &fixture.run);
    size_t before = fixture.run.notes.count;
    fixture.run.measurement.metrics[METRIC_DUPLICATES].state = FIGURE_ABSENT;
    verdict_take_notes(&fixture.arena, &fixture.journal, &fixture.run);
    assert_true(fixture.run.notes.count > before);
    assert_non_null(strstr(fixture.run.notes.items[before].text, "leaves out POST /pay"));
}

TEST(a_share_of_connections_for_which_nobody_waited)
{
    silence_a_share();
    assert_int_equal(fixture_judge(), VERDICT_INCONCLUSIVE);
    assert_non_null(
        strstr(fixture_reason(&fixture.run.reasons, "fault_unconfirmed"), "only health checks"));
}

TEST(a_share_of_connections_for_which_a_caller_waited)
{
    silence_a_share();
    fixture.requests[4].ended += 250 * MS;
    assert_int_equal(fixture_judge(), VERDICT_PASS);
}

TEST(a_share_of_connections_where_answers_take_long_anyway)
{
    silence_a_share();
    for (size_t i = 0; i < fixture.run.measurement.request_count; i++) {
        fixture.requests[i].ended += 120 * MS;
    }
    assert_int_equal(fixture_judge(), VERDICT_INCONCLUSIVE);
    assert_non_null(
        strstr(fixture_reason(&fixture.run.reasons, "fault_unconfirmed"), "only health checks"));
}

/* A load balancer may leave such a node before any caller comes. */
TEST(all_connections_and_nobody_waited)
{
    silence_a_share();
    fixture.faults[0].parameters.of_ppm = RATIO_ONE;
    assert_int_equal(fixture_judge(), VERDICT_PASS);
}

static void check_note(const char *text)
{
    assert_int_equal(fixture_judge(), VERDICT_PASS);
    verdict_take_notes(&fixture.arena, &fixture.journal, &fixture.run);
    const char *note = fixture_reason(&fixture.run.notes, "fault");
    assert_true(text == nullptr ? note == nullptr
                                : note != nullptr && strstr(note, text) != nullptr);
}

static void open_fault(nanos hold)
{
    fixture_init();
    fixture.run.scenario = &fixture.scenario;
    fixture.records[0].opens = true;
    fixture.faults[0].hold = hold;
    fixture.records[0].hold = hold;
}

TEST(no_note_of_a_fault_that_met_callers)
{
    open_fault(NANOS_NEVER);
    check_note(nullptr);
}

TEST(note_of_a_node_that_did_not_come_back)
{
    open_fault(S);
    check_note("its node was not seen to serve again");
}

TEST(note_of_a_restart_that_never_ended)
{
    open_fault(NANOS_NEVER);
    fixture.faults[0].kind = FAULT_RESTART;
    check_note("its node was not seen to serve again");
}

TEST(note_of_a_fault_between_two_requests)
{
    open_fault(50 * MS);
    fixture.records[0].applied = 3 * S + 10 * MS;
    fixture.records[0].cleared = 3 * S + 60 * MS;
    check_note("between two requests");
}

TEST(note_of_a_fault_that_met_nobody)
{
    open_fault(NANOS_NEVER);
    fixture.records[0].was_active = fixture.records[0].was_met = false;
    fixture.disturbances[0].was_active = false;
    check_note("met no caller");
}

TEST(note_of_a_partition_without_packets)
{
    open_fault(NANOS_NEVER);
    fixture.faults[0].kind = FAULT_PARTITION;
    check_note("stopped no packet");
}

TEST(note_of_a_fault_that_a_later_one_replaced)
{
    static const uint16_t first_node[] = {0};

    open_fault(NANOS_NEVER);
    fixture.scenario.fault_count = fixture.run.measurement.fault_count = 2;
    for (size_t i = 0; i < 2; i++) {
        fixture.faults[i].kind = FAULT_SLOW;
        fixture.records[i].targets = first_node;
        fixture.records[i].target_count = 1;
        fixture.records[i].hits = 9;
    }
    check_note("gave way to a later one");
}
