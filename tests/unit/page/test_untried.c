/* A fault that the page never met proves nothing. */
#include "unit/page/page_builder.h"
#include "unit/test.h"

#include <string.h>

TEST(a_fault_between_two_calls_proves_nothing)
{
    begin_with_a_short_fault(3100 * MS, 3300 * MS);
    tell(3200 * MS, NODE_NONE, (struct page_facts){.sign = PAGE_FAILED});
    assert_verdict(METRIC_PAGE_WAIT, 5 * S, VERDICT_INCONCLUSIVE, REASON_FAULT_UNCONFIRMED);
    answer(3200 * MS, 3250 * MS, BACKUP_1, "GET /news", 200);
    assert_verdict(METRIC_PAGE_WAIT, 5 * S, VERDICT_INCONCLUSIVE, REASON_FAULT_UNCONFIRMED);
    answer(3200 * MS, 3350 * MS, BACKUP_1, "POST /login", 200);
    assert_verdict(METRIC_PAGE_WAIT, 5 * S, VERDICT_PASS, REASONS);
}

TEST(nor_does_one_that_a_page_misses_which_takes_turns_with_its_nodes)
{
    begin();
    builder_fault(FAULT_PAUSE, 1U << PRIMARY, 2 * S, NANOS_NEVER);
    repetition(200 * MS, 300 * MS, BACKUP_1);
    repetition(1 * S, 1100 * MS, PRIMARY);
    repetition(4 * S, 4100 * MS, BACKUP_1);
    assert_verdict(METRIC_PAGE_WAIT, 5 * S, VERDICT_INCONCLUSIVE, REASON_FAULT_UNCONFIRMED);
    tell(4020 * MS, NODE_NONE, (struct page_facts){.sign = PAGE_FAILED, .is_relayed = true});
    assert_verdict(METRIC_PAGE_WAIT, 5 * S, VERDICT_INCONCLUSIVE, REASON_FAULT_UNCONFIRMED);
    tell(4050 * MS, NODE_NONE, (struct page_facts){.sign = PAGE_FAILED}); /* a health check */
    assert_verdict(METRIC_PAGE_WAIT, 5 * S, VERDICT_PASS, REASONS);
}

/* It asks both nodes for their role, and logs in at the backup, or at the primary while it can. */
TEST(nor_does_one_that_only_a_status_bar_feels)
{
    for (int node = PRIMARY; node <= BACKUP_1; node++) {
        begin();
        builder_fault(FAULT_PAUSE, 1U << PRIMARY, 2 * S, NANOS_NEVER);
        answer(900 * MS, 910 * MS, PRIMARY, "GET /role", 20);
        answer(910 * MS, 920 * MS, BACKUP_1, "GET /role", 20);
        repetition(1 * S, 1100 * MS, (uint16_t)node);
        tell(3 * S, PRIMARY, (struct page_facts){.sign = PAGE_FAILED, .text = "GET /role"});
        answer(3 * S, 3010 * MS, BACKUP_1, "GET /role", 20);
        repetition(4 * S, 4100 * MS, BACKUP_1);
        assert_verdict(METRIC_PAGE_WAIT, S, node == PRIMARY ? VERDICT_PASS : VERDICT_INCONCLUSIVE,
                       node == PRIMARY ? REASONS : REASON_FAULT_UNCONFIRMED);
    }
}

TEST(a_fault_that_takes_the_leader_away_spares_no_call)
{
    for (int is_leader = 0; is_leader <= 1; is_leader++) {
        begin();
        builder.nodes[PRIMARY].kind = NODE_COMMAND;
        uint32_t fault = builder_fault(FAULT_PAUSE, 1U << PRIMARY, 2 * S, NANOS_NEVER);
        builder.faults[fault].target = is_leader ? TARGET_LEADER : builder.faults[fault].target;
        repetition(1 * S, 1100 * MS, BACKUP_1);
        repetition(4 * S, 4100 * MS, BACKUP_1);
        assert_int_equal(builder_measure()->page.spared == nullptr, is_leader);
    }
}

/* Somebody waits from the freeze to the end of the run, at 10 s, and is served just after it. */
TEST(data_that_come_with_the_last_thaw_end_no_wait)
{
    for (int node = PRIMARY; node <= BACKUP_1; node++) {
        begin();
        builder.scenario.traffic.slow = 5 * S;
        builder_fault(FAULT_PAUSE, 1U << PRIMARY, 7 * S, NANOS_NEVER);
        repetition(1 * S, 1100 * MS, PRIMARY);
        repetition(7 * S, 7100 * MS, BACKUP_1);
        repetition(7200 * MS, 10 * S + MS, (uint16_t)node);
        assert_verdict(METRIC_PAGE_WAIT, 5 * S,
                       node == PRIMARY ? VERDICT_INCONCLUSIVE : VERDICT_PASS,
                       node == PRIMARY ? REASON_NOT_MEASURED : REASONS);
    }
}

TEST(data_through_a_proxy_do_if_the_target_is_dead)
{
    for (int is_dead = 0; is_dead <= 1; is_dead++) {
        begin();
        builder.scenario.traffic.slow = 5 * S;
        builder_fault(is_dead ? FAULT_KILL : FAULT_PAUSE, 1U << PRIMARY, 7 * S, NANOS_NEVER);
        repetition(1 * S, 1100 * MS, NODE_NONE);
        repetition(7200 * MS, 10 * S + MS, NODE_NONE);
        assert_int_equal(builder_measure()->page.unended_wait, is_dead ? 0 : 2800 * MS);
    }
}

TEST(nobody_is_told_to_hold_a_restart_longer)
{
    begin();
    builder_fault(FAULT_RESTART, 1U << PRIMARY, 2 * S, 2100 * MS);
    repetition(1 * S, 1100 * MS, PRIMARY);
    repetition(5 * S, 5100 * MS, PRIMARY);
    assert_verdict(METRIC_PAGE_WAIT, S, VERDICT_INCONCLUSIVE, REASON_FAULT_UNCONFIRMED);
    struct run_result run = {.measurement = *builder_measure()};

    verdict_run(&builder.arena, &builder.scenario, &builder.journal, &run);
    assert_non_null(strstr(run.reasons.items[0].text, "start more slowly"));
}

TEST(a_new_version_that_the_page_never_asks_proves_nothing)
{
    begin();
    builder_fault(FAULT_UPGRADE, 1U << PRIMARY, 2 * S, 4 * S);
    repetition(1 * S, 1100 * MS, PRIMARY);
    repetition(3 * S, 3100 * MS, BACKUP_1);
    repetition(5 * S, 5100 * MS, BACKUP_1);
    assert_verdict(METRIC_PAGE_WAIT, S, VERDICT_INCONCLUSIVE, REASON_FAULT_UNCONFIRMED);
    repetition(6 * S, 6100 * MS, PRIMARY);
    assert_verdict(METRIC_PAGE_WAIT, S, VERDICT_PASS, REASONS);
}

TEST(nor_does_a_bad_disk_under_a_page_that_only_reads)
{
    begin();
    builder_fault(FAULT_DISK, 1U << PRIMARY, 2 * S, NANOS_NEVER);
    builder_event((struct event){
        .at = 4 * S, .node = PRIMARY, .kind = EVENT_FAULT_CLEARED, .fault = {.hits = 1}});
    repetition(1 * S, 1100 * MS, PRIMARY);
    sign(3 * S, PAGE_BEGAN);
    answer(3 * S, 3100 * MS, PRIMARY, "GET /seats", 200);
    tell(3100 * MS, PRIMARY, (struct page_facts){.sign = PAGE_DONE});
    assert_verdict(METRIC_PAGE_WAIT, S, VERDICT_INCONCLUSIVE, REASON_FAULT_UNCONFIRMED);
    repetition(3500 * MS, 3600 * MS, PRIMARY);
    assert_verdict(METRIC_PAGE_WAIT, S, VERDICT_PASS, REASONS);
}

TEST(nor_does_a_silenced_share_for_which_nobody_waited)
{
    for (int has_waited = 0; has_waited <= 1; has_waited++) {
        begin();
        hit_primary(FAULT_CUT_OFF, 2 * S);
        builder.faults[0].parameters.of_ppm = RATIO_ONE / 10;
        repetition(1 * S, 1100 * MS, PRIMARY);
        repetition(3 * S, has_waited ? 3400 * MS : 3100 * MS, PRIMARY);
        repetition(5 * S, 5100 * MS, PRIMARY);
        assert_verdict(METRIC_PAGE_WAIT, S, has_waited ? VERDICT_PASS : VERDICT_INCONCLUSIVE,
                       has_waited ? REASONS : REASON_FAULT_UNCONFIRMED);
    }
}

TEST(a_fault_on_a_spare_node_proves_nothing)
{
    begin();
    builder_fault(FAULT_PAUSE, 1U << BACKUP_2, 2 * S, NANOS_NEVER);
    repetition(1 * S, 1100 * MS, PRIMARY);
    repetition(3 * S, 3100 * MS, PRIMARY);
    assert_verdict(METRIC_PAGE_WAIT, 5 * S, VERDICT_INCONCLUSIVE, REASON_FAULT_UNCONFIRMED);
}

TEST(a_switchover_is_not_proved_if_nobody_tried_within_its_bound)
{
    begin();
    builder_fault(FAULT_KILL, 1U << PRIMARY, 2 * S, NANOS_NEVER);
    repetition(1 * S, 1100 * MS, PRIMARY);
    repetition(6 * S, 6100 * MS, BACKUP_1);
    assert_verdict(METRIC_SWITCHOVER, 3 * S, VERDICT_INCONCLUSIVE, REASON_NOT_MEASURED);
    assert_verdict(METRIC_SWITCHOVER, 5 * S, VERDICT_PASS, REASONS);
}

TEST(nor_if_the_first_try_was_kept_waiting_beyond_it)
{
    begin();
    builder_fault(FAULT_KILL, 1U << PRIMARY, 2 * S, NANOS_NEVER);
    repetition(1 * S, 1100 * MS, PRIMARY);
    repetition(2800 * MS, 3250 * MS, BACKUP_1);
    assert_verdict(METRIC_SWITCHOVER, S, VERDICT_INCONCLUSIVE, REASON_NOT_MEASURED);
    assert_verdict(METRIC_SWITCHOVER, 1300 * MS, VERDICT_PASS, REASONS);
}

static void repeat_through_a_proxy(nanos at, uint16_t node)
{
    sign(at, PAGE_BEGAN);
    tell(at + MS, node, (struct page_facts){.sign = PAGE_DATA, .is_relayed = true, .bytes = 200});
    tell(at + MS, node, (struct page_facts){.sign = PAGE_DONE});
}

TEST(a_proxy_that_takes_turns_has_to_come_to_the_turn_of_the_node)
{
    begin();
    builder_fault(FAULT_KILL, 1U << PRIMARY, 2 * S, NANOS_NEVER);
    repeat_through_a_proxy(500 * MS, BACKUP_1);
    repeat_through_a_proxy(1500 * MS, PRIMARY);
    for (nanos i = 1; i < BUILDER_NODES; i++) {
        repeat_through_a_proxy((2 + i) * S, (uint16_t)i);
    }
    assert_verdict(METRIC_PAGE_WAIT, S, VERDICT_INCONCLUSIVE, REASON_FAULT_UNCONFIRMED);
    repeat_through_a_proxy(9 * S, BACKUP_1);
    assert_verdict(METRIC_PAGE_WAIT, S, VERDICT_PASS, REASONS);
}

TEST(a_page_that_lay_open_and_was_never_clicked_is_no_pass)
{
    begin_with_a_short_fault(2 * S, NANOS_NEVER);
    tell(1500 * MS, NODE_NONE, (struct page_facts){.sign = PAGE_STARVED, .span = S, .length = S});
    assert_verdict(METRIC_PAGE_WAIT, 5 * S, VERDICT_PASS, REASONS);
    tell(10 * S, NODE_NONE, (struct page_facts){.sign = PAGE_UNCLICKED, .span = 8 * S});
    assert_verdict(METRIC_PAGE_WAIT, 5 * S, VERDICT_INCONCLUSIVE, REASON_NOT_MEASURED);
    tell(9 * S, NODE_NONE, (struct page_facts){.sign = PAGE_STARVED, .span = S, .length = S});
    assert_verdict(METRIC_PAGE_WAIT, 5 * S, VERDICT_INCONCLUSIVE, REASON_BROWSER_STARVED);
}

static void begin_with_an_open_page(uint16_t first_load, uint16_t stayed_at)
{
    begin();
    builder_fault(FAULT_PAUSE, 1U << PRIMARY, 2 * S, NANOS_NEVER);
    repetition(200 * MS, 300 * MS, first_load);
    repetition(1 * S, 1100 * MS, PRIMARY);
    repetition(4 * S, 4100 * MS, BACKUP_1);
    tell(4050 * MS, NODE_NONE, (struct page_facts){.sign = PAGE_FAILED});
    tell(10 * S, stayed_at, (struct page_facts){.sign = PAGE_STAYED, .span = 5 * S});
}

TEST(a_page_that_draws_its_node_and_lay_open_at_another_is_no_pass)
{
    begin_with_an_open_page(BACKUP_1, BACKUP_1);
    assert_verdict(METRIC_PAGE_WAIT, 5 * S, VERDICT_INCONCLUSIVE, REASON_FAULT_UNCONFIRMED);
    tell(10 * S, PRIMARY, (struct page_facts){.sign = PAGE_STAYED, .span = 4 * S});
    assert_verdict(METRIC_PAGE_WAIT, 5 * S, VERDICT_PASS, REASONS);
}

TEST(one_whose_loads_all_begin_alike_has_moved_by_itself)
{
    begin_with_an_open_page(PRIMARY, BACKUP_1);
    repetition(6 * S, 6100 * MS, BACKUP_2);
    assert_verdict(METRIC_PAGE_WAIT, 5 * S, VERDICT_PASS, REASONS);
    repetition(7 * S, 7100 * MS, BACKUP_1);
    assert_verdict(METRIC_PAGE_WAIT, 5 * S, VERDICT_INCONCLUSIVE, REASON_FAULT_UNCONFIRMED);
}
