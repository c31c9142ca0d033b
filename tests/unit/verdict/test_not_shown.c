/* Scenarios that meet a client from the command line: what it cannot show is set aside, or is what
   they asked. */
#include "unit/verdict/fixture.h"

static const char *const asks[] = {"known_bad"};

/* `known_bad` has no figure, `slow_requests` has 3 and may have as many as `slow`. */
static void ask(bool visitor, bool asked, int64_t slow)
{
    fixture.scenario.client.profile = PROFILE_EXEC;
    fixture.scenario.client.exec_here = visitor;
    for (size_t i = 0; i < FIXTURE_REQUESTS; i++) {
        fixture.requests[i].attempts = 1; /* the nodes have seen them */
    }
    fixture.scenario.asks = asks;
    fixture.scenario.ask_count = 1;
    fixture_expect(METRIC_KNOWN_BAD, COMPARISON_EQUAL, 0)->name =
        asked ? "known_bad" : "known_bad.max";
    fixture_expect(METRIC_SLOW_REQUESTS, COMPARISON_AT_MOST, slow);
}

static const struct {
    int64_t slow;
    enum verdict verdict;
    bool visitor;
    bool asked;
} cases[] = {
    {3, VERDICT_INCONCLUSIVE, false, true}, /* the scenario's own client has to be measured */
    {3, VERDICT_PASS, true, false},         {3, VERDICT_SKIPPED, true, true},
    {2, VERDICT_FAIL, true, false}, /* what is broken is broken */
    {2, VERDICT_FAIL, true, true},
};

TEST(what_a_client_does_not_tell)
{
    for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
        series_init(2);
        ask(cases[i].visitor, cases[i].asked, cases[i].slow);
        assert_int_equal(series_judge(), cases[i].verdict);
        const char *text = fixture_reason(&series.result.reasons, "not_shown");
        bool is_told = cases[i].verdict == VERDICT_SKIPPED;
        assert_true(is_told ? strstr(text, "would have to tell each attempt") != nullptr
                            : text == nullptr);
    }
}

/* Without `asks` every expectation is the question. */
TEST(all_is_asked)
{
    fixture_init();
    ask(true, false, 3);
    fixture.scenario.ask_count = 0;
    assert_int_equal(fixture_judge(), VERDICT_SKIPPED);
}

/* Doubt about the run is doubt whoever the client is. */
TEST(doubt_stays_doubt)
{
    fixture_init();
    ask(true, true, 3);
    fixture.run.measurement.start_lateness.p99 = NANOS_PER_S;
    assert_int_equal(fixture_judge(), VERDICT_INCONCLUSIVE);
}

/* It lacks a feature that the scenario needs, so there was no traffic. */
TEST(what_a_client_cannot_do)
{
    static const char text[] = "it has the operator switch";

    fixture_init();
    ask(true, true, 2);
    fixture_event((struct event){.node = NODE_NONE,
                                 .kind = EVENT_PROBLEM,
                                 .problem = {.text = text, .reason = REASON_NOT_SHOWN}});
    assert_int_equal(fixture_judge(), VERDICT_SKIPPED);
    assert_string_equal(fixture_reason(&fixture.run.reasons, "not_shown"), text);
    assert_int_equal(fixture.run.reasons.count, 1);
    for (size_t i = 0; i < fixture.run.result_count; i++) {
        assert_int_equal(fixture.run.results[i].verdict, VERDICT_SKIPPED);
    }
}
