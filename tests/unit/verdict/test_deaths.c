/* Nodes that end by themselves, and checks that can never pass. */
#include "unit/verdict/fixture.h"

#include <signal.h>

static struct scenario_node nodes[] = {{.name = "primary"}, {.name = "balancer"}};

static void balancer_ends(nanos at, int signal, bool out_of_memory)
{
    fixture.scenario.nodes = nodes;
    fixture.scenario.node_count = 1;
    fixture.scenario.process_count = 2;
    fixture_event((struct event){.at = at,
                                 .node = 1,
                                 .kind = EVENT_NODE,
                                 .node_change = {.why = "ended",
                                                 .state = NODE_STATE_EXITED,
                                                 .signal = (uint8_t)signal,
                                                 .out_of_memory = out_of_memory}});
    fixture_event(
        (struct event){.at = at,
                       .node = 1,
                       .kind = EVENT_PROBLEM,
                       .problem = {.text = "node 'balancer' ended", .reason = REASON_NODE_DIED}});
}

static const struct {
    nanos at; /* the fault comes at 3.001 s */
    int signal;
    bool out_of_memory;
    bool may_end;
    enum verdict kept;   /* of a run that keeps its bound */
    enum verdict missed; /* of one that misses it */
    const char *text;    /* nullptr: not a word */
} cases[] = {
    {2, 0, false, false, VERDICT_INCONCLUSIVE, VERDICT_INCONCLUSIVE, "node 'balancer' ended"},
    {2, SIGSEGV, false, true, VERDICT_INCONCLUSIVE, VERDICT_INCONCLUSIVE, "node 'balancer' ended"},
    {5, 0, false, false, VERDICT_INCONCLUSIVE, VERDICT_FAIL, "may_end: true"},
    {5, SIGSEGV, false, false, VERDICT_INCONCLUSIVE, VERDICT_FAIL, "may_end: true"},
    {5, SIGPIPE, false, false, VERDICT_INCONCLUSIVE, VERDICT_FAIL, "may_end: true"},
    {5, SIGABRT, false, true, VERDICT_PASS, VERDICT_FAIL, nullptr},
    {5, SIGKILL, false, false, VERDICT_INCONCLUSIVE, VERDICT_INCONCLUSIVE, "outside this run"},
    {5, SIGKILL, true, false, VERDICT_INCONCLUSIVE, VERDICT_INCONCLUSIVE, "out of memory"},
    {5, SIGTERM, false, true, VERDICT_PASS, VERDICT_FAIL, nullptr},
};

TEST(a_node_that_ends_by_itself)
{
    for (size_t i = 0; i < 2 * sizeof(cases) / sizeof(cases[0]); i++) {
        bool misses = i % 2 == 1;
        fixture_init();
        nodes[1].may_end = cases[i / 2].may_end;
        balancer_ends(cases[i / 2].at * S, cases[i / 2].signal, cases[i / 2].out_of_memory);
        fixture_expect(METRIC_SLOW_REQUESTS, COMPARISON_AT_MOST, misses ? 0 : 5);
        assert_int_equal(fixture_judge(), misses ? cases[i / 2].missed : cases[i / 2].kept);
        const char *text = fixture_reason(&fixture.run.reasons, "node_died");
        assert_true(cases[i / 2].text == nullptr ? text == nullptr
                                                 : strstr(text, cases[i / 2].text) != nullptr);
    }
}

static void is_checked(nanos at, uint16_t status)
{
    fixture_event((struct event){
        .at = at,
        .kind = EVENT_ATTEMPT_END,
        .attempt_end = {.request = REQUEST_NONE, .status = status, .outcome = OUTCOME_ANSWER}});
}

TEST(checks_that_never_pass)
{
    static const struct {
        uint16_t first;
        uint16_t second;
        bool given; /* the scenario names the path */
        bool doubt;
    } rows[] = {
        {404, 404, true, true},  {302, 404, true, true},  {503, 503, true, true},
        {404, 200, true, false}, {200, 503, true, false}, {404, 404, false, false},
    };

    for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
        fixture_init();
        fixture.scenario.client.health_check = (struct health_check_settings){
            .enabled = true, .path = "/healthz", .path_is_given = rows[i].given};
        is_checked(1 * S, rows[i].first);
        is_checked(2 * S, rows[i].second);
        is_checked(5 * S, 503); /* that is the fault's doing */
        assert_int_equal(fixture_judge(), rows[i].doubt ? VERDICT_INCONCLUSIVE : VERDICT_PASS);
        assert_int_equal(fixture.run.reasons.count, rows[i].doubt);
    }
}

/* Random faults that hit idle nodes alone. */
TEST(chaos_that_meets_nobody)
{
    for (int active = 0; active < 2; active++) {
        fixture_init();
        fixture.faults[0].by_chance = true;
        fixture.run.measurement.met_nobody = active == 0;
        assert_int_equal(fixture_judge(), active == 1 ? VERDICT_PASS : VERDICT_INCONCLUSIVE);
        const char *text = fixture_reason(&fixture.run.reasons, "fault_unconfirmed");
        assert_true(active == 1 ? text == nullptr
                                : strstr(text, "no fault met a caller") != nullptr);
    }
}
