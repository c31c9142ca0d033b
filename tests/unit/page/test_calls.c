/* A page that looks well is no pass if its calls tell otherwise. */
#include "unit/page/page_builder.h"
#include "unit/test.h"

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
    check_lists(20, sizeof "null\n" - 1, 4, VERDICT_INCONCLUSIVE);
    check_lists(6, 5, 20, VERDICT_PASS);
    check_lists(400, 2, 0, VERDICT_PASS);
    check_lists(400, 40, 20, VERDICT_PASS);
    check_lists(400, 2, 3, VERDICT_INCONCLUSIVE);
    check_lists(400, 2, 2, VERDICT_INCONCLUSIVE); /* that node gave nothing else */
    check_lists(400, 2, 1, VERDICT_PASS);         /* chance may bring so few */
    check_lists(2, 2, 3, VERDICT_PASS);           /* it was empty before, too */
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

TEST(an_absence_that_starving_may_have_caused_excuses_no_later_ones)
{
    begin_with_a_short_fault(2 * S, NANOS_NEVER);
    leave_unanswered(1500 * MS, "GET /seats");
    leave_unanswered(4 * S, "GET /seats");
    leave_unanswered(6 * S, "GET /seats");
    starve(900 * MS, 400 * MS);
    assert_verdict(METRIC_PAGE_WAIT, S, VERDICT_PASS, REASONS);
    starve(1400 * MS, 200 * MS);
    assert_verdict(METRIC_PAGE_WAIT, S, VERDICT_INCONCLUSIVE, REASON_BROWSER_STARVED);
}

TEST(a_hiccup_before_the_fault_excuses_only_hiccups)
{
    begin_with_a_short_fault(2 * S, NANOS_NEVER);
    leave_unanswered(1500 * MS, "GET /seats");
    tell(1700 * MS, NODE_NONE, (struct page_facts){.sign = PAGE_ACCEPTED, .text = "GET /seats"});
    for (nanos at = 4 * S; at < 7 * S; at += S) {
        leave_unanswered(at, "GET /seats");
    }
    assert_verdict(METRIC_PAGE_WAIT, S, VERDICT_PASS, REASONS);
    leave_unanswered(7 * S, "GET /seats");
    assert_verdict(METRIC_PAGE_WAIT, S, VERDICT_INCONCLUSIVE, REASON_UNBOUNDED_HARM);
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

TEST(nor_is_it_if_starving_may_explain_that)
{
    check_live_figure(250 * MS, false, VERDICT_INCONCLUSIVE, REASON_UNBOUNDED_HARM);
    starve(9 * S, 3 * S);
    assert_verdict(METRIC_PAGE_WAIT, S, VERDICT_INCONCLUSIVE, REASON_BROWSER_STARVED);
    check_live_figure(120 * MS, false, VERDICT_PASS, REASONS);
    starve(9 * S, 3 * S);
    assert_verdict(METRIC_PAGE_WAIT, S, VERDICT_PASS, REASONS);
}

/* The page asks twice a second, and since the fault each answer takes so much longer. */
static void check_polls(nanos growth, enum verdict verdict, enum reason reason)
{
    begin();
    builder.scenario.client.page.changes = "#figure";
    builder.scenario.client.page.every = 500 * MS;
    hit_primary(FAULT_SLOW, 2 * S);
    nanos shown = 0;
    for (nanos asked = 0, takes = 600 * MS; asked + takes < 10 * S; asked += 500 * MS) {
        sign(shown, PAGE_BEGAN);
        shown = asked + takes;
        answer(asked, shown, PRIMARY, "GET /figure", 200);
        tell(shown, PRIMARY, (struct page_facts){.sign = PAGE_DONE});
        takes += asked < 2 * S ? 0 : growth;
    }
    assert_verdict(METRIC_PAGE_WAIT, 2 * S, verdict, reason);
}

TEST(nor_are_polls_that_queue_up)
{
    check_polls(400 * MS, VERDICT_INCONCLUSIVE, REASON_UNBOUNDED_HARM);
    check_polls(10 * MS, VERDICT_PASS, REASONS);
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
        assert_int_equal(builder_measure()->page.emptied != nullptr, i < 2);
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
    tell(6 * S, NODE_NONE, (struct page_facts){.sign = PAGE_ACCEPTED, .span = S});
    assert_null(builder_measure()->page.unanswered);
}

TEST(one_failure_is_enough_if_the_call_had_no_answer_under_that_fault)
{
    for (nanos answered = 6 * S; answered <= 8 * S; answered += 2 * S) {
        begin();
        builder_fault(FAULT_KILL, 1U << PRIMARY, 4 * S, 7 * S);
        sign(S, PAGE_ACCEPTED);
        sign(5 * S, PAGE_UNANSWERED);
        sign(5500 * MS, PAGE_ACCEPTED); /* This answers another question to the path. */
        tell(answered, NODE_NONE, (struct page_facts){.sign = PAGE_ACCEPTED, .span = S});
        assert_int_equal(builder_measure()->page.unanswered != nullptr, answered > 7 * S);
    }
}

TEST(so_is_one_of_a_script_whose_answers_were_not_told)
{
    begin();
    builder_fault(FAULT_KILL, 1U << PRIMARY, 4 * S, 7 * S);
    tell(5 * S, NODE_NONE, (struct page_facts){.sign = PAGE_UNANSWERED, .question = 1});
    assert_non_null(builder_measure()->page.unanswered);
    tell(6 * S, NODE_NONE, (struct page_facts){.sign = PAGE_ACCEPTED, .span = S});
    assert_null(builder_measure()->page.unanswered);
}

TEST(so_is_one_call_that_hangs_until_its_node_thaws)
{
    begin();
    builder_fault(FAULT_PAUSE, 1U << PRIMARY, 3 * S, 7 * S);
    sign(S, PAGE_ACCEPTED);
    tell(6 * S, NODE_NONE,
         (struct page_facts){.sign = PAGE_UNANSWERED, .span = 2 * S, .bytes = -1});
    tell(7 * S - MS, NODE_NONE, (struct page_facts){.sign = PAGE_ACCEPTED, .span = 3 * S});
    assert_non_null(builder_measure()->page.unanswered);
}

/* The second head is that of an answer which is of no use, as the run ends too soon to tell. */
TEST(so_is_one_that_was_under_way_when_the_fault_came)
{
    for (int is_made_good = 0; is_made_good < 2; is_made_good++) {
        begin();
        builder_fault(FAULT_KILL, 1U << PRIMARY, 3 * S, NANOS_NEVER);
        sign(S, PAGE_ACCEPTED);
        tell(6 * S, NODE_NONE,
             (struct page_facts){.sign = PAGE_UNANSWERED, .span = 3 * S + 5 * MS});
        tell(7 * S, NODE_NONE,
             (struct page_facts){.sign = PAGE_ACCEPTED, .span = is_made_good ? 4 * S : 0});
        assert_int_equal(builder_measure()->page.unanswered == nullptr, is_made_good);
    }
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
