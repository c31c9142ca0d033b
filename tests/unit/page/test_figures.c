/* Figures and verdicts of pages, from journals whose times are known. A wait of 500 ms is
   allowed. */
#include "core/verdict/verdict.h"
#include "unit/measure/journal_builder.h"
#include "unit/test.h"

static void begin(void)
{
    builder_init(1, 10 * S);
    builder.scenario.traffic.rate_micro = 0;
    builder.scenario.client.profile = PROFILE_EXEC;
    builder.scenario.client.page = (struct page_settings){.given = true, .tabs = 1};
}

static void tell(nanos at, uint16_t node, struct page_facts facts)
{
    facts.text = facts.text != NULL ? facts.text : "so it was";
    builder_event(
        (struct event){.at = at, .node = node, .kind = EVENT_CLIENT, .program = {.page = facts}});
}

static void sign(nanos at, enum page_sign what)
{
    tell(at, NODE_NONE, (struct page_facts){.sign = (uint8_t)what});
}

static void answer(nanos from, nanos to, uint16_t node, const char *call, int32_t bytes)
{
    tell(to, node,
         (struct page_facts){.sign = PAGE_DATA,
                             .is_relayed = node == NODE_NONE,
                             .span = to - from,
                             .text = call,
                             .bytes = bytes});
}

static void repetition(nanos from, nanos to, uint16_t node)
{
    sign(from, PAGE_BEGAN);
    answer(to - MS, to, node, "POST /login", 200);
    tell(to, node, (struct page_facts){.sign = PAGE_DONE});
}

/* The primary freezes at 2 s, and somebody waits from 3 s to 5 s. */
static void begin_with_a_wait(void)
{
    begin();
    builder_fault(FAULT_PAUSE, 1U << PRIMARY, 2 * S, NANOS_NEVER);
    repetition(1 * S, 1100 * MS, PRIMARY);
    repetition(3 * S, 5 * S, BACKUP_1);
    tell(3500 * MS, NODE_NONE, (struct page_facts){.sign = PAGE_FLAW, .reason = REASON_PAGE_HANGS});
}

static void assert_verdict(enum metric metric, int64_t at_most, enum verdict verdict,
                           enum reason reason)
{
    struct expectation *expectation = ARENA_NEW(&builder.arena, struct expectation);
    *expectation = (struct expectation){.metric = metric,
                                        .comparison = COMPARISON_AT_MOST,
                                        .limit = at_most,
                                        .node = NODE_NONE,
                                        .fault = FAULT_NONE,
                                        .name = metric_word(metric),
                                        .limit_text = "less"};
    builder.scenario.expectations = expectation;
    builder.scenario.expectation_count = 1;
    struct run_result run = {.measurement = *builder_measure()};

    verdict_run(&builder.arena, &builder.scenario, &builder.journal, &run);
    assert_int_equal(run.reasons.count > 0 ? run.reasons.items[0].reason : REASONS, reason);
    assert_int_equal(run.verdict, verdict);
}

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
    sign(builder.scenario.duration + 10 * MS, PAGE_DONE); /* Else it might hang for ever. */
    assert_verdict(METRIC_PAGE_WAIT, 450 * MS, VERDICT_PASS, REASONS);
    assert_verdict(METRIC_PAGE_WAIT, 300 * MS, VERDICT_INCONCLUSIVE, REASON_NOT_MEASURED);
}

/* The page loads from 3 s on, and asks only at 3.4 s. */
static void begin_with_a_short_fault(nanos from, nanos to)
{
    begin();
    builder_fault(FAULT_PAUSE, 1U << PRIMARY, from, to);
    repetition(1 * S, 1100 * MS, PRIMARY);
    repetition(3 * S, 3400 * MS, PRIMARY);
}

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

static void check_lists(int32_t once, int32_t since, int count, enum verdict verdict)
{
    begin_with_a_short_fault(2 * S, NANOS_NEVER);
    for (int64_t i = 0; i < 9; i++) {
        answer(i * 100 * MS, (i + 1) * 100 * MS, PRIMARY, "GET /seats",
               i == 4   ? once
               : i == 0 ? 2
                        : 400);
    }
    for (int64_t i = 0; i < count; i++) {
        answer(4 * S + i * 100 * MS, 4 * S + (i + 1) * 100 * MS, BACKUP_1, "GET /seats", since);
    }
    assert_verdict(METRIC_PAGE_WAIT, 5 * S, verdict,
                   verdict == VERDICT_PASS ? REASONS : REASON_UNBOUNDED_HARM);
}

TEST(lists_that_are_empty_since_the_fault_are_no_pass)
{
    check_lists(400, 2, 4, VERDICT_INCONCLUSIVE);
    check_lists(400, 39, 4, VERDICT_INCONCLUSIVE);
    check_lists(400, 2, 0, VERDICT_PASS);
    check_lists(400, 40, 20, VERDICT_PASS);
    check_lists(400, 2, 3, VERDICT_PASS); /* chance may bring so few */
    check_lists(2, 2, 3, VERDICT_PASS);   /* it was empty before, too */
    check_lists(2, 2, 20, VERDICT_INCONCLUSIVE);
}

/* Twenty lists before the fault and forty since, of which each so-manyth is empty. */
static void check_mixed_lists(int before, int since, enum verdict verdict)
{
    begin_with_a_short_fault(2 * S, NANOS_NEVER);
    for (int64_t i = 1; i <= 60; i++) {
        nanos at = i * 50 * MS + (i > 20 ? 3 * S : 0);
        answer(at - MS, at, i > 20 ? BACKUP_1 : PRIMARY, "GET /seats",
               i % (i > 20 ? since : before) == 0 ? 2 : 400);
    }
    assert_verdict(METRIC_PAGE_WAIT, 5 * S, verdict,
                   verdict == VERDICT_PASS ? REASONS : REASON_UNBOUNDED_HARM);
}

TEST(nor_is_every_second_one_unless_it_was_so_before)
{
    check_mixed_lists(99, 2, VERDICT_INCONCLUSIVE);
    check_mixed_lists(2, 2, VERDICT_PASS);
    check_mixed_lists(99, 20, VERDICT_PASS);
}

static void leave_unanswered(nanos at, const char *call)
{
    tell(at, NODE_NONE, (struct page_facts){.sign = PAGE_UNANSWERED, .span = S, .text = call});
}

TEST(a_call_that_the_page_does_without_since_the_fault_is_no_pass)
{
    begin_with_a_short_fault(2 * S, NANOS_NEVER);
    leave_unanswered(4 * S, "GET /seats");
    leave_unanswered(5 * S, "GET /news");
    assert_verdict(METRIC_PAGE_WAIT, S, VERDICT_PASS, REASONS);
    leave_unanswered(6 * S, "GET /seats");
    assert_verdict(METRIC_PAGE_WAIT, S, VERDICT_INCONCLUSIVE, REASON_UNBOUNDED_HARM);
    leave_unanswered(1500 * MS, "GET /seats");
    assert_verdict(METRIC_PAGE_WAIT, S, VERDICT_PASS, REASONS);
}

TEST(a_cache_that_answers_for_a_path_that_fails_is_no_pass)
{
    begin();
    builder_fault(FAULT_HANG, 1U << PRIMARY, 2 * S, NANOS_NEVER);
    builder.faults[0].parameters =
        (struct fault_parameters){.ratio_ppm = RATIO_ONE, .path = "/seats"};
    builder_event((struct event){
        .at = 5 * S, .node = PRIMARY, .kind = EVENT_FAULT_CLEARED, .fault = {.hits = 1}});
    repetition(1 * S, 1100 * MS, PRIMARY);
    repetition(3 * S, 3100 * MS, PRIMARY);
    struct page_facts relayed = {
        .sign = PAGE_DATA, .is_relayed = true, .text = "GET /news", .bytes = 400};
    tell(3500 * MS, PRIMARY, relayed);
    relayed.text = "GET /seats";
    tell(3600 * MS, BACKUP_1, relayed);
    assert_verdict(METRIC_PAGE_WAIT, S, VERDICT_PASS, REASONS);
    tell(3700 * MS, PRIMARY, relayed);
    assert_verdict(METRIC_PAGE_WAIT, S, VERDICT_INCONCLUSIVE, REASON_UNBOUNDED_HARM);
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

TEST(data_that_come_in_dark_time_are_no_pass)
{
    begin();
    builder_fault(FAULT_KILL, 1U << PRIMARY | 1U << BACKUP_1 | 1U << BACKUP_2, 2 * S, 4 * S);
    repetition(1 * S, 1100 * MS, PRIMARY);
    repetition(3850 * MS, 3900 * MS, NODE_NONE);
    repetition(5 * S, 5100 * MS, NODE_NONE);
    assert_verdict(METRIC_PAGE_WAIT, S, VERDICT_PASS, REASONS);
    repetition(3 * S, 3100 * MS, NODE_NONE);
    assert_verdict(METRIC_PAGE_WAIT, S, VERDICT_INCONCLUSIVE, REASON_UNBOUNDED_HARM);
}

TEST(a_reload_that_happens_to_end_dark_time_is_no_pass)
{
    begin();
    builder_fault(FAULT_KILL, 1U << PRIMARY | 1U << BACKUP_1 | 1U << BACKUP_2, 2 * S, 5 * S);
    repetition(1 * S, 1100 * MS, PRIMARY);
    repetition(3 * S, 5300 * MS, PRIMARY);
    repetition(6 * S, 6100 * MS, PRIMARY);
    sign(4 * S, PAGE_RELOADED);
    assert_verdict(METRIC_PAGE_WAIT, S, VERDICT_PASS, REASONS);
    builder.scenario.client.page.changes = "#figure";
    assert_verdict(METRIC_PAGE_WAIT, S, VERDICT_INCONCLUSIVE, REASON_NOT_MEASURED);
    builder.scenario.client.page.changes = NULL;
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

TEST(a_proxy_that_answers_under_the_name_of_a_dead_node_is_no_pass)
{
    struct page_facts data = {.sign = PAGE_DATA, .bytes = 200};

    begin_with_a_short_fault(2 * S, NANOS_NEVER);
    tell(4 * S, PRIMARY, data); /* A node that is asked itself may serve before it is ready. */
    assert_verdict(METRIC_PAGE_WAIT, S, VERDICT_PASS, REASONS);
    data.is_relayed = true;
    tell(5 * S, BACKUP_1, data);
    assert_verdict(METRIC_PAGE_WAIT, S, VERDICT_PASS, REASONS);
    tell(6 * S, PRIMARY, data);
    assert_verdict(METRIC_PAGE_WAIT, S, VERDICT_INCONCLUSIVE, REASON_UNBOUNDED_HARM);
}

TEST(a_page_that_never_shows_the_name_of_a_stub_proves_nothing)
{
    begin();
    builder_fault(FAULT_KILL, 1U << PRIMARY, 2 * S, NANOS_NEVER);
    repetition(1 * S, 1100 * MS, NODE_NONE);
    repetition(3 * S, 3100 * MS, NODE_NONE);
    assert_verdict(METRIC_PAGE_WAIT, S, VERDICT_INCONCLUSIVE, REASON_PAGE_UNREACHED);
}

TEST(a_known_wait_excuses_no_error)
{
    begin_with_a_wait();
    builder.scenario.known_why = "it is slow";
    assert_verdict(METRIC_PAGE_WAIT, S, VERDICT_FAIL, REASON_PAGE_HANGS);
    sign(4 * S, PAGE_BROKEN);
    assert_verdict(METRIC_PAGE_WAIT, S, VERDICT_FAIL, REASON_UNBOUNDED_HARM);
}

TEST(a_failure_that_nothing_follows_is_no_pass_although_nobody_is_overdue)
{
    begin_with_a_wait();
    sign(builder.scenario.duration - 300 * MS, PAGE_BEGAN);
    tell(builder.scenario.duration - 200 * MS, BACKUP_1, (struct page_facts){.sign = PAGE_FAILED});
    assert_verdict(METRIC_PAGE_WAIT, 5 * S, VERDICT_INCONCLUSIVE, REASON_NOT_MEASURED);
    tell(builder.scenario.duration + 100 * MS, BACKUP_2, (struct page_facts){.sign = PAGE_DONE});
    assert_verdict(METRIC_PAGE_WAIT, 5 * S, VERDICT_PASS, REASONS);
}

TEST(old_data_that_are_drawn_after_a_failure_do_not_make_it_good)
{
    begin();
    builder.scenario.client.page.changes = "#figure";
    builder.scenario.client.page.every = 9 * S;
    sign(1 * S, PAGE_BEGAN);
    answer(1 * S, 1990 * MS, PRIMARY, "GET /events", -1);
    tell(2 * S, PRIMARY, (struct page_facts){.sign = PAGE_FAILED});
    tell(2020 * MS, PRIMARY, (struct page_facts){.sign = PAGE_DONE});
    sign(2020 * MS, PAGE_BEGAN);
    assert_true(builder_measure()->page.ends_in_failure);
    answer(2005 * MS, 2010 * MS, BACKUP_1, "GET /events", -1);
    assert_false(builder_measure()->page.ends_in_failure);
}

TEST(a_fault_on_a_spare_node_proves_nothing)
{
    begin();
    builder_fault(FAULT_PAUSE, 1U << BACKUP_2, 2 * S, NANOS_NEVER);
    repetition(1 * S, 1100 * MS, PRIMARY);
    repetition(3 * S, 3100 * MS, PRIMARY);
    assert_verdict(METRIC_PAGE_WAIT, 5 * S, VERDICT_INCONCLUSIVE, REASON_FAULT_UNCONFIRMED);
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
    sign(6 * S, PAGE_RELOADED);
    assert_verdict(METRIC_PAGE_WAIT, 200 * MS, VERDICT_PASS, REASONS);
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

/* The fault holds from then on, and has hit something. */
static void hit_primary(enum fault_kind kind, nanos at)
{
    builder_fault(kind, 1U << PRIMARY, at, NANOS_NEVER);
    builder_event((struct event){
        .at = 11 * S, .node = PRIMARY, .kind = EVENT_FAULT_CLEARED, .fault = {.hits = 1}});
}

static void check_corrupted(uint16_t asked, enum verdict verdict, enum reason reason)
{
    begin();
    hit_primary(FAULT_CORRUPT, 2 * S);
    repetition(1 * S, 1100 * MS, PRIMARY);
    tell(3050 * MS, PRIMARY, (struct page_facts){.sign = PAGE_FAILED, .text = "POST /login"});
    repetition(3 * S, 3100 * MS, asked);
    assert_verdict(METRIC_PAGE_WELL, RATIO_ONE, verdict, reason);
}

TEST(data_from_a_node_whose_bytes_are_changed_are_no_pass)
{
    check_corrupted(PRIMARY, VERDICT_INCONCLUSIVE, REASON_UNBOUNDED_HARM);
    check_corrupted(BACKUP_1, VERDICT_PASS, REASONS);
}

/* A figure is due every 100 ms, and from 2 s on it changes only every `pace`. */
static void check_live_figure(nanos pace, bool is_polled, enum verdict verdict, enum reason reason)
{
    begin();
    builder.scenario.client.page.changes = "#figure";
    builder.scenario.client.page.every = 100 * MS;
    hit_primary(FAULT_SLOW, 2 * S);
    for (nanos from = 0, to = 100 * MS; to < 10 * S;
         from = to, to += to < 2 * S ? 100 * MS : pace) {
        sign(from, PAGE_BEGAN);
        answer(is_polled ? from : 0, to, PRIMARY, "GET /figure", is_polled ? 200 : -1);
        tell(to, PRIMARY, (struct page_facts){.sign = PAGE_DONE});
    }
    assert_verdict(METRIC_PAGE_WAIT, S, verdict, reason);
}

TEST(a_stream_that_falls_ever_further_behind_is_no_pass)
{
    check_live_figure(500 * MS, false, VERDICT_INCONCLUSIVE, REASON_UNBOUNDED_HARM);
    check_live_figure(120 * MS, false, VERDICT_PASS, REASONS);
    check_live_figure(500 * MS, true, VERDICT_PASS, REASONS);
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

TEST(one_of_the_questions_to_a_path_may_be_refused_or_empty_by_itself)
{
    const struct page_facts good = {.sign = PAGE_DATA, .bytes = 400};
    const struct page_facts cases[][2] = {
        {{.sign = PAGE_ACCEPTED}, {.sign = PAGE_REFUSED}},
        {good, {.sign = PAGE_DATA, .bytes = 2}},
        {good, good},
    };

    for (size_t i = 0; i < 3; i++) {
        begin();
        builder_fault(FAULT_KILL, 1U << PRIMARY, 2 * S, NANOS_NEVER);
        for (uint32_t k = 0; k < 36; k++) {
            nanos at = 100 * MS + k * (250 * MS);
            struct page_facts facts = cases[i][at > 2 * S && k % 2 == 1];
            facts.question = 1 + k % 2;
            tell(at, BACKUP_1, facts);
        }
        assert_int_equal(builder_measure()->page.emptied != NULL, i < 2);
    }
}

TEST(a_poll_that_ends_with_its_first_failure_is_missed)
{
    begin();
    builder_fault(FAULT_KILL, 1U << PRIMARY, 4 * S, NANOS_NEVER);
    for (nanos at = S; at < 4 * S; at += S) {
        sign(at, PAGE_ACCEPTED);
    }
    sign(5 * S, PAGE_UNANSWERED);
    assert_non_null(builder_measure()->page.unanswered);
    sign(6 * S, PAGE_ACCEPTED);
    assert_null(builder_measure()->page.unanswered);
}

TEST(it_has_been_away_since_it_failed_and_not_since_that_was_told)
{
    begin();
    builder_fault(FAULT_KILL, 1U << PRIMARY, 6 * S, NANOS_NEVER);
    for (nanos at = S; at < 6 * S; at += S) {
        sign(at, PAGE_ACCEPTED);
    }
    tell(9 * S, NODE_NONE, (struct page_facts){.sign = PAGE_UNANSWERED, .span = 2500 * MS});
    assert_non_null(builder_measure()->page.unanswered);
}

TEST(a_loop_fails_although_it_let_no_repetition_end)
{
    begin();
    builder.scenario.traffic.slow = 9 * S;
    builder_fault(FAULT_KILL, 1U << PRIMARY, 2 * S, NANOS_NEVER);
    sign(1900 * MS, PAGE_BEGAN);
    assert_verdict(METRIC_FAILED_REQUESTS, 0, VERDICT_INCONCLUSIVE, REASON_NOT_MEASURED);
    tell(3 * S, NODE_NONE,
         (struct page_facts){.sign = PAGE_FLAW, .reason = REASON_PAGE_REQUEST_LOOP});
    assert_verdict(METRIC_SWITCHOVER, 4 * S, VERDICT_FAIL, REASON_NOT_MEASURED);
    assert_int_equal(builder_measure()->metrics[METRIC_PAGE_LOOPS].value, 1);
}
