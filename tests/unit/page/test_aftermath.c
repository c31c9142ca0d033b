/* Harm that comes when a node is back is in no figure of its disturbance. */
#include "unit/page/page_builder.h"
#include "unit/test.h"

/* Nobody notices the fault. Then so many people wait for so long each, and see an error if failures
   are bounded. */
static bool is_missed(enum metric metric, int64_t at_most, nanos count, nanos wait)
{
    struct expectation bound = {.metric = metric,
                                .comparison = COMPARISON_AT_MOST,
                                .limit = at_most,
                                .node = NODE_NONE,
                                .fault = metric == METRIC_FAILED_REQUESTS ? 0 : FAULT_NONE,
                                .name = metric_word(metric),
                                .limit_text = "less"};
    struct expectation both[] = {bound, bound};

    both[1].metric = metric == METRIC_FAILED_REQUESTS ? metric : METRIC_PAGE_WAIT;
    both[1].fault = FAULT_NONE;
    both[1].limit = metric == METRIC_FAILED_REQUESTS ? count : 5 * S;
    begin();
    builder_fault(FAULT_PAUSE, 1U << PRIMARY, 2 * S, 4 * S);
    repetition(1 * S, 1100 * MS, PRIMARY);
    repetition(2100 * MS, 2200 * MS, BACKUP_1);
    for (nanos i = 0; i < count; i++) {
        repetition((5 + i) * S, (5 + i) * S + wait, PRIMARY);
        if (metric == METRIC_FAILED_REQUESTS) {
            sign((5 + i) * S + wait / 2, PAGE_BROKEN);
        }
    }
    repetition(9 * S, 9100 * MS, PRIMARY);
    builder.scenario.expectations = both;
    builder.scenario.expectation_count = 2;
    struct run_result run = {.measurement = *builder_measure()};
    verdict_run(&builder.arena, &builder.scenario, &builder.journal, &run);
    builder.scenario.expectations = nullptr;
    assert_true(run.verdict == VERDICT_PASS ||
                reason_list_has(&run.reasons, REASON_UNBOUNDED_HARM));
    return run.verdict != VERDICT_PASS;
}

TEST(later_waits_add_up_against_switchover)
{
    assert_false(is_missed(METRIC_SWITCHOVER, S, 1, 800 * MS));
    assert_true(is_missed(METRIC_SWITCHOVER, S, 2, 800 * MS));
}

TEST(they_count_against_slow_requests)
{
    assert_false(is_missed(METRIC_SLOW_REQUESTS, 1, 1, 800 * MS));
    assert_true(is_missed(METRIC_SLOW_REQUESTS, 1, 2, 800 * MS));
}

TEST(later_errors_count_against_the_failures_of_the_fault)
{
    assert_false(is_missed(METRIC_FAILED_REQUESTS, 1, 1, 100 * MS));
    assert_true(is_missed(METRIC_FAILED_REQUESTS, 1, 2, 100 * MS));
}

TEST(worst_latency_is_missed_by_one_overdue_wait_or_by_three_others)
{
    assert_true(is_missed(METRIC_WORST_LATENCY, 300 * MS, 1, 800 * MS));
    assert_false(is_missed(METRIC_WORST_LATENCY, 300 * MS, 2, 400 * MS));
    assert_true(is_missed(METRIC_WORST_LATENCY, 300 * MS, 3, 400 * MS));
}

/* The primary is gone for good, and the page is tried only at 3 s and at 7 s. The first try is
   harmed, by an error if failures are bounded and else by a wait. */
static bool is_budget_proved(enum metric metric, bool is_second_harmed)
{
    struct expectation bounds[2] = {{.metric = metric,
                                     .comparison = COMPARISON_AT_MOST,
                                     .limit = 50,
                                     .node = NODE_NONE,
                                     .fault = FAULT_NONE,
                                     .name = metric_word(metric),
                                     .limit_text = "less"}};

    bounds[1] = bounds[0];
    bounds[1].metric = METRIC_PAGE_WAIT;
    bounds[1].limit = 5 * S;
    begin();
    hit_primary(FAULT_PAUSE, 2 * S);
    repetition(1 * S, 1100 * MS, PRIMARY);
    for (nanos at = 3 * S; at <= 7 * S; at += 4 * S) {
        bool is_harmed = at == 3 * S || is_second_harmed;
        repetition(at, at + (is_harmed ? 800 * MS : 100 * MS), BACKUP_1);
        if (is_harmed && metric == METRIC_FAILED_REQUESTS) {
            sign(at + 50 * MS, PAGE_BROKEN);
        }
    }
    builder.scenario.expectations = bounds;
    builder.scenario.expectation_count = 2;
    struct run_result run = {.measurement = *builder_measure()};
    verdict_run(&builder.arena, &builder.scenario, &builder.journal, &run);
    builder.scenario.expectations = nullptr;
    assert_true(run.verdict == VERDICT_PASS || reason_list_has(&run.reasons, REASON_NOT_MEASURED));
    return run.verdict == VERDICT_PASS;
}

TEST(few_tries_prove_no_budget_of_failures_if_the_last_one_failed)
{
    assert_true(is_budget_proved(METRIC_FAILED_REQUESTS, false));
    assert_false(is_budget_proved(METRIC_FAILED_REQUESTS, true));
}

TEST(nor_one_of_waits_if_the_last_one_was_slow)
{
    assert_true(is_budget_proved(METRIC_SLOW_REQUESTS, false));
    assert_false(is_budget_proved(METRIC_SLOW_REQUESTS, true));
}
