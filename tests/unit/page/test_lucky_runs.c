/* A page may keep its bounds only by the moment at which the fault came, or the run ended. */
#include "unit/page/page_builder.h"
#include "unit/test.h"

static void begin_with_a_kill(nanos until)
{
    begin();
    builder.scenario.traffic.slow = 2 * S;
    builder_fault(FAULT_KILL, 1U << PRIMARY, 2 * S, until);
    repetition(1 * S, 1100 * MS, PRIMARY);
}

static void read_seats(nanos from, nanos time, uint16_t node)
{
    sign(from, PAGE_BEGAN);
    answer(from, from + time, node, "GET /seats", 200);
    tell(from + time, node, (struct page_facts){.sign = PAGE_DONE});
}

TEST(reads_do_not_vouch_for_a_write)
{
    begin_with_a_kill(5 * S);
    read_seats(1500 * MS, 100 * MS, PRIMARY);
    read_seats(3 * S, 100 * MS, BACKUP_1);
    assert_verdict(METRIC_PAGE_WAIT, S, VERDICT_INCONCLUSIVE, REASON_FAULT_UNCONFIRMED);
    repetition(4 * S, 4100 * MS, BACKUP_1);
    assert_verdict(METRIC_PAGE_WAIT, S, VERDICT_PASS, REASONS);
}

TEST(a_page_that_stays_open_need_not_log_in_again)
{
    begin_with_a_kill(5 * S);
    builder.scenario.client.page.changes = "#seats";
    read_seats(1500 * MS, 100 * MS, PRIMARY);
    read_seats(3 * S, 100 * MS, BACKUP_1);
    assert_verdict(METRIC_PAGE_WAIT, S, VERDICT_PASS, REASONS);
}

TEST(a_quick_first_try_does_not_vouch_for_later_ones)
{
    begin_with_a_kill(NANOS_NEVER);
    repetition(2100 * MS, 2200 * MS, BACKUP_1);
    repetition(3 * S, 4500 * MS, BACKUP_1);
    assert_verdict(METRIC_SWITCHOVER, S, VERDICT_INCONCLUSIVE, REASON_UNBOUNDED_HARM);
    assert_verdict(METRIC_SWITCHOVER, 1600 * MS, VERDICT_PASS, REASONS);
}

/* A click on a page that has lain open. */
static void visit(nanos from, uint16_t node)
{
    tell(from, NODE_NONE, (struct page_facts){.sign = PAGE_BEGAN, .is_early = true});
    tell(from + 100 * MS, node, (struct page_facts){.sign = PAGE_DONE, .is_early = true});
}

TEST(an_open_page_at_another_node_does_not_take_the_tab_away_from_the_fault)
{
    begin_with_a_kill(NANOS_NEVER);
    visit(1500 * MS, BACKUP_1);
    repetition(2100 * MS, 2200 * MS, BACKUP_1);
    assert_verdict(METRIC_SWITCHOVER, S, VERDICT_PASS, REASONS);
}

TEST(nor_does_it_bring_the_tab_to_a_spare)
{
    begin();
    builder_fault(FAULT_KILL, 1U << BACKUP_1, 2 * S, NANOS_NEVER);
    repetition(1 * S, 1100 * MS, PRIMARY);
    visit(1500 * MS, BACKUP_1);
    repetition(2100 * MS, 2200 * MS, PRIMARY);
    assert_true(builder_measure()->met_nobody);
}

TEST(starving_makes_no_pass_of_a_later_wait)
{
    begin_with_a_kill(NANOS_NEVER);
    repetition(2100 * MS, 2200 * MS, BACKUP_1);
    repetition(3 * S, 4500 * MS, BACKUP_1);
    starve(4 * S, 700 * MS);
    assert_verdict(METRIC_SWITCHOVER, S, VERDICT_INCONCLUSIVE, REASON_BROWSER_STARVED);
    assert_verdict(METRIC_SWITCHOVER, 1600 * MS, VERDICT_PASS, REASONS);
}

TEST(nor_does_it_by_making_a_long_wait_usual)
{
    begin_with_a_kill(NANOS_NEVER);
    repetition(100 * MS, 950 * MS, PRIMARY);
    repetition(2100 * MS, 2200 * MS, BACKUP_1);
    repetition(3 * S, 4500 * MS, BACKUP_1);
    assert_verdict(METRIC_SWITCHOVER, S, VERDICT_PASS, REASONS);
    starve(900 * MS, 700 * MS);
    assert_verdict(METRIC_SWITCHOVER, S, VERDICT_INCONCLUSIVE, REASON_BROWSER_STARVED);
}

TEST(nor_by_leaving_time_for_only_two_tries)
{
    begin_with_a_kill(NANOS_NEVER);
    repetition(2100 * MS, 2200 * MS, BACKUP_1);
    repetition(8 * S, 8100 * MS, BACKUP_1);
    assert_verdict(METRIC_PAGE_WAIT, S, VERDICT_PASS, REASONS);
    starve(7 * S, 4 * S);
    assert_verdict(METRIC_PAGE_WAIT, S, VERDICT_INCONCLUSIVE, REASON_BROWSER_STARVED);
    repetition(9 * S, 9100 * MS, BACKUP_1);
    assert_verdict(METRIC_PAGE_WAIT, S, VERDICT_PASS, REASONS);
}

TEST(nor_by_growing_with_the_waits)
{
    begin_with_a_kill(NANOS_NEVER);
    for (nanos i = 1; i <= 4; i++) {
        repetition((2 + i) * S, (2 + i) * S + i * 200 * MS, BACKUP_1);
        starve((2 + i) * S + i * 200 * MS, i * 190 * MS);
    }
    assert_verdict(METRIC_PAGE_WAIT, S, VERDICT_INCONCLUSIVE, REASON_BROWSER_STARVED);
    repetition(8 * S, 8100 * MS, BACKUP_1);
    assert_verdict(METRIC_PAGE_WAIT, S, VERDICT_PASS, REASONS);
}

TEST(nor_by_leaving_the_page_in_use_too_few_clicks)
{
    begin_with_a_kill(NANOS_NEVER);
    builder.scenario.client.page.every = 300 * MS;
    for (nanos at = 2100 * MS; at < 7 * S; at += S) {
        repetition(at, at + 100 * MS, BACKUP_1);
        visit(at + 200 * MS, BACKUP_1);
    }
    assert_verdict(METRIC_PAGE_WAIT, S, VERDICT_PASS, REASONS);
    starve(9900 * MS, 2800 * MS);
    assert_verdict(METRIC_PAGE_WAIT, S, VERDICT_INCONCLUSIVE, REASON_BROWSER_STARVED);
    repetition(9900 * MS, 9950 * MS, BACKUP_1);
    assert_verdict(METRIC_PAGE_WAIT, S, VERDICT_PASS, REASONS);
}

TEST(answers_that_get_ever_slower_prove_no_bound)
{
    begin_with_a_kill(NANOS_NEVER);
    repetition(2100 * MS, 2200 * MS, BACKUP_1);
    for (nanos i = 1; i <= 6; i++) {
        read_seats((2 + i) * S, i * 80 * MS, BACKUP_1);
    }
    assert_verdict(METRIC_PAGE_WAIT, S, VERDICT_INCONCLUSIVE, REASON_NOT_MEASURED);
    read_seats(9 * S, 80 * MS, BACKUP_1);
    assert_verdict(METRIC_PAGE_WAIT, S, VERDICT_PASS, REASONS);
}

TEST(nor_do_they_if_they_scatter)
{
    begin_with_a_kill(NANOS_NEVER);
    repetition(2100 * MS, 2200 * MS, BACKUP_1);
    for (nanos i = 1; i <= 15; i++) {
        read_seats(2 * S + i * 490 * MS, (i * 25 + i % 2 * 40) * MS, BACKUP_1);
    }
    assert_verdict(METRIC_PAGE_WAIT, S, VERDICT_INCONCLUSIVE, REASON_NOT_MEASURED);
}

static void try_in_second_tab(nanos at, bool shows_error)
{
    const enum page_sign signs[] = {PAGE_BEGAN, shows_error ? PAGE_BROKEN : PAGE_WAITING,
                                    PAGE_DONE};

    for (nanos i = 0; i < 3; i++) {
        builder_event((struct event){
            .at = at + i * 50 * MS,
            .node = BACKUP_1,
            .kind = EVENT_CLIENT,
            .program = {.client = 1, .page = {.sign = (uint8_t)signs[i], .text = "so it was"}}});
    }
}

TEST(a_tab_that_is_well_does_not_end_the_harm_of_another)
{
    begin_with_a_kill(NANOS_NEVER);
    builder.scenario.client.page.tabs = 2;
    try_in_second_tab(4 * S, true);
    repetition(6 * S, 6100 * MS, BACKUP_1);
    assert_verdict(METRIC_FAILED_REQUESTS, 5, VERDICT_INCONCLUSIVE, REASON_NOT_MEASURED);
    try_in_second_tab(8 * S, false);
    assert_verdict(METRIC_FAILED_REQUESTS, 5, VERDICT_PASS, REASONS);
}

TEST(a_bound_in_minutes_is_taken_for_a_slip)
{
    begin_with_a_kill(NANOS_NEVER);
    repetition(3 * S, 4 * S, BACKUP_1);
    assert_verdict(METRIC_PAGE_WAIT, 30000 * S, VERDICT_PASS, REASONS);
    struct expectation *bound = ARENA_NEW(&builder.arena, struct expectation);
    *bound = builder.scenario.expectations[0];
    bound->limit_text = "500m";
    builder.scenario.expectations = bound;
    struct run_result run = {.measurement = *builder_measure()};

    verdict_run(&builder.arena, &builder.scenario, &builder.journal, &run);
    assert_int_equal(run.verdict, VERDICT_INCONCLUSIVE);
}

TEST(a_moment_of_dark_time_does_not_excuse_the_missing_write)
{
    begin_with_a_kill(6 * S);
    builder_fault(FAULT_PAUSE, 1U << BACKUP_1 | 1U << BACKUP_2, 5 * S, 5200 * MS);
    read_seats(3 * S, 100 * MS, BACKUP_1);
    assert_true(builder_measure()->faults[0].spared_writes);
}

TEST(the_whole_task_may_get_slower_while_its_calls_do_not)
{
    begin_with_a_kill(NANOS_NEVER);
    for (nanos i = 1; i <= 4; i++) {
        repetition((2 + i) * S, (2 + i) * S + i * 200 * MS, BACKUP_1);
    }
    assert_verdict(METRIC_PAGE_WAIT, S, VERDICT_INCONCLUSIVE, REASON_NOT_MEASURED);
    repetition(8 * S, 8810 * MS, BACKUP_1);
    assert_verdict(METRIC_PAGE_WAIT, S, VERDICT_PASS, REASONS);
}

TEST(a_node_that_gave_nothing_but_an_empty_list_is_doubted)
{
    begin_with_a_kill(5 * S);
    read_seats(1500 * MS, 100 * MS, PRIMARY);
    repetition(3 * S, 3100 * MS, BACKUP_1);
    answer(3200 * MS, 3300 * MS, BACKUP_1, "GET /seats", 2);
    read_seats(6 * S, 100 * MS, PRIMARY);
    assert_verdict(METRIC_PAGE_WAIT, S, VERDICT_INCONCLUSIVE, REASON_UNBOUNDED_HARM);
    read_seats(7 * S, 100 * MS, BACKUP_1);
    assert_verdict(METRIC_PAGE_WAIT, S, VERDICT_PASS, REASONS);
}

TEST(harm_that_came_back_once_may_come_again)
{
    begin_with_a_kill(NANOS_NEVER);
    for (nanos at = 4 * S; at <= 7 * S; at += 3 * S) {
        repetition(at, at + 200 * MS, BACKUP_1);
        sign(at + 100 * MS, PAGE_BROKEN);
    }
    repetition(8 * S, 8100 * MS, BACKUP_1);
    assert_verdict(METRIC_FAILED_REQUESTS, 5, VERDICT_PASS, REASONS);
    repetition(5 * S, 5100 * MS, BACKUP_1);
    assert_verdict(METRIC_FAILED_REQUESTS, 5, VERDICT_INCONCLUSIVE, REASON_NOT_MEASURED);
}

static void head_of_seats(nanos at, enum page_sign head)
{
    tell(at, BACKUP_1, (struct page_facts){.sign = (uint8_t)head, .text = "GET /seats"});
}

TEST(refusals_under_short_faults_add_up)
{
    begin();
    head_of_seats(1 * S, PAGE_ACCEPTED);
    for (nanos at = 2 * S; at <= 6 * S; at += 2 * S) {
        builder_fault(FAULT_KILL, 1U << PRIMARY, at, at + S);
        assert_null(builder_measure()->page.emptied);
        head_of_seats(at + 500 * MS, PAGE_REFUSED);
        head_of_seats(at + 1500 * MS, PAGE_ACCEPTED);
    }
    assert_non_null(builder_measure()->page.emptied);
    /* A page that renews its session gets in while the fault holds. */
    head_of_seats(4600 * MS, PAGE_ACCEPTED);
    assert_null(builder_measure()->page.emptied);
}

static void click_on_early_page(nanos at)
{
    tell(at, NODE_NONE, (struct page_facts){.sign = PAGE_BEGAN, .is_early = true});
    tell(at + 50 * MS, BACKUP_1, (struct page_facts){.sign = PAGE_DONE});
}

TEST(a_page_that_was_loaded_before_the_fault_does_not_vouch_for_new_loads)
{
    begin_with_a_wait();
    click_on_early_page(5100 * MS);
    assert_int_equal(builder_measure()->disturbances[0].figures[METRIC_SWITCHOVER].state,
                     FIGURE_UNRECOVERED);
    assert_true(builder_measure()->goes_on[METRIC_SLOW_REQUESTS]);
    repetition(6 * S, 6100 * MS, BACKUP_1);
    assert_verdict(METRIC_SWITCHOVER, 4 * S, VERDICT_PASS, REASONS);
}

/* The fault lasts from 2 s to 6 s, and new loads take 1.5 s. The open page is clicked at 4.1 s. */
static void begin_with_a_late_click(enum fault_kind kind, uint16_t served_by, nanos served_at)
{
    begin();
    builder.scenario.traffic.slow = 3 * S;
    builder_fault(kind, 1U << PRIMARY, 2 * S, 6 * S);
    repetition(1 * S, 1100 * MS, PRIMARY);
    repetition(2500 * MS, 4 * S, BACKUP_1);
    tell(4100 * MS, NODE_NONE, (struct page_facts){.sign = PAGE_BEGAN, .is_early = true});
    answer(4100 * MS, served_at, served_by, "POST /login", 200);
    tell(served_at, served_by, (struct page_facts){.sign = PAGE_DONE});
    repetition(7 * S, 7100 * MS, PRIMARY);
}

TEST(nor_has_it_failed_over_if_it_sat_the_fault_out)
{
    begin_with_a_late_click(FAULT_PAUSE, PRIMARY, 6004 * MS);
    assert_verdict(METRIC_PAGE_WAIT, 3 * S, VERDICT_INCONCLUSIVE, REASON_NOT_MEASURED);
    assert_verdict(METRIC_PAGE_WAIT, 5 * S, VERDICT_PASS, REASONS);
    begin_with_a_late_click(FAULT_PAUSE, BACKUP_1, 6004 * MS);
    assert_verdict(METRIC_PAGE_WAIT, 3 * S, VERDICT_PASS, REASONS);
}

TEST(behind_a_proxy_it_sat_the_fault_out_if_it_was_served_just_as_that_ended)
{
    begin_with_a_late_click(FAULT_PAUSE, NODE_NONE, 6004 * MS);
    assert_true(builder_measure()->page.sat_out.wait == 4004 * MS);
    begin_with_a_late_click(FAULT_PAUSE, NODE_NONE, 6500 * MS);
    assert_true(builder_measure()->page.sat_out.wait == 0);
}

TEST(a_fault_that_only_delays_is_not_sat_out)
{
    begin_with_a_late_click(FAULT_SLOW, PRIMARY, 6004 * MS);
    assert_true(builder_measure()->page.sat_out.wait == 0);
}

TEST(nor_does_it_end_a_row_of_ever_slower_tasks)
{
    begin_with_a_kill(NANOS_NEVER);
    for (nanos i = 1; i <= 4; i++) {
        repetition((2 + i) * S, (2 + i) * S + i * 200 * MS, BACKUP_1);
    }
    click_on_early_page(4500 * MS);
    assert_verdict(METRIC_PAGE_WAIT, S, VERDICT_INCONCLUSIVE, REASON_NOT_MEASURED);
}

static bool is_browser_blamed(void)
{
    struct run_result run = {.measurement = *builder_measure()};

    verdict_run(&builder.arena, &builder.scenario, &builder.journal, &run);
    assert_true(reason_list_has(&run.reasons, REASON_FAULT_UNCONFIRMED));
    return reason_list_has(&run.reasons, REASON_BROWSER_STARVED);
}

TEST(starving_is_named_where_the_page_never_got_to_try_the_fault)
{
    begin_with_a_kill(NANOS_NEVER);
    builder.scenario.traffic.slow = 9 * S;
    sign(4 * S, PAGE_BEGAN);
    assert_false(is_browser_blamed());
    starve(9 * S, 4 * S);
    assert_true(is_browser_blamed());
}
