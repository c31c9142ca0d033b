/* How long people waited for a page, what excuses that, and what bounds it. */
#include "unit/page/page_builder.h"
#include "unit/test.h"

TEST(a_wait_is_unwell_once_it_is_overdue)
{
    begin_with_a_wait();
    sign(3100 * MS, PAGE_BLANK);
    sign(4 * S, PAGE_WAITING);
    repetition(6 * S, 6100 * MS, BACKUP_1);
    const struct measurement *measured = builder_measure();

    assert_int_equal(measured->metrics[METRIC_PAGE_WAIT].value, 2 * S);
    assert_int_equal(measured->metrics[METRIC_PAGE_BLANK].value, 50000);
    assert_int_equal(measured->metrics[METRIC_PAGE_BROKEN].value, 100000);
    assert_int_equal(measured->metrics[METRIC_PAGE_WELL].value, 850000);
    assert_int_equal(measured->disturbances[0].figures[METRIC_SWITCHOVER].value, 3 * S);
    assert_verdict(METRIC_SWITCHOVER, 3 * S, VERDICT_PASS, REASONS);
}

TEST(people_have_not_recovered_until_the_task_went_well_again)
{
    begin_with_a_wait();
    assert_verdict(METRIC_SWITCHOVER, 5 * S, VERDICT_FAIL, REASON_PAGE_HANGS);
}

TEST(only_starving_that_explains_the_wait_excuses_it)
{
    begin_with_a_wait();
    tell(4 * S, NODE_NONE,
         (struct page_facts){.sign = PAGE_STARVED, .length = 500 * MS, .span = S});
    assert_verdict(METRIC_PAGE_WAIT, S, VERDICT_FAIL, REASON_PAGE_HANGS);
    assert_verdict(METRIC_PAGE_WAIT, 1800 * MS, VERDICT_INCONCLUSIVE, REASON_WITHIN_ERROR);
    tell(5 * S, NODE_NONE, (struct page_facts){.sign = PAGE_STARVED, .length = S, .span = S});
    assert_verdict(METRIC_PAGE_WAIT, 100 * MS, VERDICT_INCONCLUSIVE, REASON_BROWSER_STARVED);
}

TEST(only_starving_before_an_error_excuses_it)
{
    begin_with_a_wait();
    tell(4500 * MS, NODE_NONE, (struct page_facts){.sign = PAGE_STARVED, .length = S, .span = S});
    sign(4600 * MS, PAGE_BROKEN);
    assert_verdict(METRIC_FAILED_REQUESTS, 0, VERDICT_INCONCLUSIVE, REASON_BROWSER_STARVED);
    sign(3200 * MS, PAGE_BROKEN);
    assert_verdict(METRIC_FAILED_REQUESTS, 0, VERDICT_FAIL, REASON_PAGE_HANGS);
}

TEST(a_bound_on_waiting_allows_no_error)
{
    begin_with_a_wait();
    assert_verdict(METRIC_PAGE_WAIT, 5 * S, VERDICT_PASS, REASONS);
    assert_verdict(METRIC_PAGE_RELOADS, 0, VERDICT_INCONCLUSIVE, REASON_UNBOUNDED_HARM);
    sign(4 * S, PAGE_BROKEN);
    assert_verdict(METRIC_PAGE_WAIT, 5 * S, VERDICT_INCONCLUSIVE, REASON_UNBOUNDED_HARM);
}

TEST(a_wait_that_the_end_cuts_off_is_no_pass)
{
    begin_with_a_wait();
    sign(9 * S, PAGE_BEGAN);
    assert_verdict(METRIC_PAGE_WAIT, 5 * S, VERDICT_INCONCLUSIVE, REASON_NOT_MEASURED);
}

TEST(nor_is_one_that_is_beyond_its_bound_and_not_yet_overdue)
{
    begin();
    builder_fault(FAULT_PAUSE, 1U << PRIMARY, 2 * S, NANOS_NEVER);
    repetition(1 * S, 1100 * MS, PRIMARY);
    repetition(3 * S, 3100 * MS, BACKUP_1);
    sign(builder.scenario.duration - 400 * MS, PAGE_BEGAN);
    assert_verdict(METRIC_PAGE_WAIT, 450 * MS, VERDICT_INCONCLUSIVE, REASON_NOT_MEASURED);
    /* Else it might hang for ever. */
    tell(builder.scenario.duration + 10 * MS, BACKUP_1, (struct page_facts){.sign = PAGE_DONE});
    assert_verdict(METRIC_PAGE_WAIT, 450 * MS, VERDICT_PASS, REASONS);
    assert_verdict(METRIC_PAGE_WAIT, 300 * MS, VERDICT_INCONCLUSIVE, REASON_NOT_MEASURED);
}

TEST(one_path_that_fails_everywhere_excuses_no_page)
{
    begin();
    builder_fault(FAULT_RESPOND, 1U << PRIMARY | 1U << BACKUP_1 | 1U << BACKUP_2, 2 * S, 5 * S);
    builder.faults[0].parameters =
        (struct fault_parameters){.statuses = {503}, .status_count = 1, .ratio_ppm = RATIO_ONE};
    repetition(1 * S, 1100 * MS, PRIMARY);
    repetition(3 * S, 5100 * MS, PRIMARY);
    assert_int_equal(builder_measure()->metrics[METRIC_PAGE_WAIT].value, 100 * MS);
    builder.faults[0].parameters.path = builder.scenario.traffic.requests[0].path;
    assert_int_equal(builder_measure()->metrics[METRIC_PAGE_WAIT].value, 2100 * MS);
    assert_null(scenario_common_get(&builder.scenario));
}

TEST(a_reload_that_happens_to_end_dark_time_is_no_pass)
{
    begin();
    builder_fault(FAULT_KILL, 1U << PRIMARY | 1U << BACKUP_1 | 1U << BACKUP_2, 2 * S, 5 * S);
    repetition(1 * S, 1100 * MS, PRIMARY);
    repetition(3 * S, 5300 * MS, PRIMARY);
    repetition(6 * S, 6100 * MS, PRIMARY);
    sign(4 * S, PAGE_RELOADED);
    assert_verdict(METRIC_PAGE_BROKEN, RATIO_ONE / 2, VERDICT_PASS, REASONS);
    builder.scenario.client.page.changes = "#figure";
    assert_verdict(METRIC_PAGE_WAIT, S, VERDICT_INCONCLUSIVE, REASON_NOT_MEASURED);
    builder.scenario.client.page.changes = nullptr;
    sign(5200 * MS, PAGE_RELOADED);
    assert_verdict(METRIC_PAGE_WAIT, S, VERDICT_INCONCLUSIVE, REASON_NOT_MEASURED);
}

TEST(a_failure_that_lasts_long_is_a_wait_too)
{
    begin();
    builder_fault(FAULT_PAUSE, 1U << PRIMARY, 2 * S, NANOS_NEVER);
    repetition(1 * S, 1100 * MS, PRIMARY);
    repetition(3 * S, 9 * S, BACKUP_1);
    sign(8500 * MS, PAGE_RELOADED);
    repetition(9500 * MS, 9600 * MS, BACKUP_1);
    assert_verdict(METRIC_FAILED_REQUESTS, 1, VERDICT_INCONCLUSIVE, REASON_UNBOUNDED_HARM);
    assert_verdict(METRIC_PAGE_BROKEN, RATIO_ONE * 9 / 10, VERDICT_PASS, REASONS);
    sign(3100 * MS, PAGE_BLANK);
    assert_verdict(METRIC_PAGE_BROKEN, RATIO_ONE * 9 / 10, VERDICT_INCONCLUSIVE,
                   REASON_UNBOUNDED_HARM);
}

TEST(dark_time_excuses_no_error_that_came_before_it)
{
    begin();
    builder_fault(FAULT_KILL, 1U << PRIMARY, 2 * S, 5 * S);
    builder_fault(FAULT_KILL, 1U << BACKUP_1 | 1U << BACKUP_2, 3300 * MS, 5 * S);
    repetition(1 * S, 1100 * MS, PRIMARY);
    repetition(3 * S, 5100 * MS, PRIMARY);
    sign(3400 * MS, PAGE_BROKEN);
    assert_int_equal(builder_measure()->metrics[METRIC_FAILED_REQUESTS].value, 0);
    sign(3100 * MS, PAGE_BROKEN);
    assert_verdict(METRIC_FAILED_REQUESTS, 0, VERDICT_FAIL, REASONS);
}

TEST(a_known_wait_excuses_no_error)
{
    begin_with_a_wait();
    builder.scenario.known_why = "it is slow";
    assert_verdict(METRIC_PAGE_WAIT, S, VERDICT_FAIL, REASON_PAGE_HANGS);
    sign(4 * S, PAGE_BROKEN);
    assert_verdict(METRIC_PAGE_WAIT, S, VERDICT_FAIL, REASON_UNBOUNDED_HARM);
}

TEST(a_fault_is_not_blamed_for_what_began_before_it)
{
    begin();
    builder_fault(FAULT_PAUSE, 1U << PRIMARY, 3 * S, NANOS_NEVER);
    repetition(1 * S, 1100 * MS, PRIMARY);
    sign(2 * S, PAGE_BEGAN);
    assert_verdict(METRIC_PAGE_WAIT, 5 * S, VERDICT_INCONCLUSIVE, REASON_BASELINE_UNHEALTHY);
}

TEST(dark_time_is_no_wait_and_a_reload_in_it_hides_whether_the_page_comes_back)
{
    begin();
    builder_fault(FAULT_PAUSE, (1U << BUILDER_NODES) - 1, 2 * S, 7 * S);
    repetition(1 * S, 1100 * MS, PRIMARY);
    repetition(3 * S, 7200 * MS, PRIMARY);
    assert_verdict(METRIC_PAGE_WAIT, 200 * MS, VERDICT_PASS, REASONS);
    sign(6 * S, PAGE_RELOADED);
    assert_verdict(METRIC_FAILED_REQUESTS, 1, VERDICT_INCONCLUSIVE, REASON_UNBOUNDED_HARM);
    assert_verdict(METRIC_PAGE_RELOADS, 0, VERDICT_INCONCLUSIVE, REASON_NOT_MEASURED);
}

TEST(long_dark_time_needs_a_bound_that_counts_it)
{
    begin();
    builder_fault(FAULT_PAUSE, (1U << BUILDER_NODES) - 1, 2 * S, 9 * S);
    repetition(1 * S, 1100 * MS, PRIMARY);
    repetition(3 * S, 9200 * MS, PRIMARY);
    assert_verdict(METRIC_PAGE_WAIT, 200 * MS, VERDICT_INCONCLUSIVE, REASON_UNBOUNDED_HARM);
    assert_verdict(METRIC_PAGE_WELL, RATIO_ONE, VERDICT_PASS, REASONS);
}

TEST(and_so_does_dark_time_that_comes_in_parts)
{
    begin();
    builder_fault(FAULT_PAUSE, (1U << BUILDER_NODES) - 1, 2 * S, 5 * S);
    repetition(1 * S, 1100 * MS, PRIMARY);
    repetition(2100 * MS, 5100 * MS, PRIMARY);
    assert_verdict(METRIC_PAGE_WAIT, 200 * MS, VERDICT_PASS, REASONS);
    builder_fault(FAULT_PAUSE, (1U << BUILDER_NODES) - 1, 6 * S, 9 * S);
    repetition(6100 * MS, 9100 * MS, PRIMARY);
    assert_verdict(METRIC_PAGE_WAIT, 200 * MS, VERDICT_INCONCLUSIVE, REASON_UNBOUNDED_HARM);
}

/* From 6 s on each repetition shows an error for 250 of 800 ms: 12.5 % of the run. */
TEST(the_time_before_a_fault_does_not_pay_for_harm_that_goes_on)
{
    begin();
    hit_primary(FAULT_SLOW, 6 * S);
    repetition(1 * S, 1100 * MS, PRIMARY);
    for (nanos from = 6 * S; from < 10 * S; from += 800 * MS) {
        repetition(from, from + 750 * MS, PRIMARY);
        sign(from + 500 * MS, PAGE_BROKEN);
    }
    assert_verdict(METRIC_PAGE_BROKEN, RATIO_ONE / 5, VERDICT_INCONCLUSIVE, REASON_NOT_MEASURED);
}

TEST(a_pause_that_outlasts_the_baseline_is_not_unhealthy)
{
    begin();
    builder_fault(FAULT_KILL, 1U << PRIMARY, 2 * S, NANOS_NEVER);
    repetition(-900 * MS, -800 * MS, PRIMARY);
    repetition(3 * S, 3100 * MS, BACKUP_1);
    assert_verdict(METRIC_SWITCHOVER, 3 * S, VERDICT_PASS, REASONS);
}

TEST(a_page_that_waits_through_the_baseline_has_not_paused)
{
    begin();
    builder_fault(FAULT_KILL, 1U << PRIMARY, 2 * S, NANOS_NEVER);
    builder.scenario.traffic.slow = 3 * S;
    repetition(0, 2500 * MS, BACKUP_1);
    repetition(3 * S, 3100 * MS, BACKUP_1);
    assert_verdict(METRIC_SWITCHOVER, 3 * S, VERDICT_INCONCLUSIVE, REASON_BASELINE_UNHEALTHY);
}
