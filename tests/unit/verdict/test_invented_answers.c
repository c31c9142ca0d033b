/* Client programs that make up answers, or events of streams. */
#include "base/text.h"
#include "unit/verdict/fixture.h"

/* Its nodes keep logs, and some answers are in none of them. */
static void invent(uint32_t first, uint32_t end)
{
    static struct scenario_node nodes[] = {{.name = "a"}, {.name = "b"}};

    fixture.scenario.client.profile = PROFILE_EXEC;
    fixture.scenario.nodes = nodes;
    fixture.scenario.node_count = fixture.scenario.process_count = 2;
    fixture.scenario.traffic.rate_micro = 1000000;
    fixture.scenario.traffic.slow = S;
    for (uint32_t i = 0; i < FIXTURE_REQUESTS; i++) {
        fixture.requests[i].attempts = i < first || i >= end;
        fixture.requests[i].explained = i < first || i >= end;
    }
}

TEST(client_that_invents_answers)
{
    static const struct {
        uint32_t first, end;
        enum verdict verdict;
    } cases[] = {
        {0, 0, VERDICT_PASS},
        {4, 6, VERDICT_FAIL},         /* once the fault was there */
        {1, 2, VERDICT_INCONCLUSIVE}, /* undisturbed */
        {2, 6, VERDICT_INCONCLUSIVE},
    };

    for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
        fixture_init();
        invent(cases[i].first, cases[i].end);
        assert_int_equal(fixture_judge(), cases[i].verdict);
        const char *text = fixture_reason(&fixture.run.reasons, "client_protocol");
        if (cases[i].verdict == VERDICT_PASS) {
            assert_null(text);
        } else {
            char wanted[100];
            struct text out;
            text_init(&out, wanted, sizeof(wanted));
            text_printf(&out, "the client answered %u requests that no node has seen",
                        cases[i].end - cases[i].first);
            assert_non_null(strstr(text, wanted));
        }
    }
}

/* As if the nodes had seen them, and answered otherwise than the client says. */
static void misquote(uint32_t first, uint32_t end, uint16_t status)
{
    invent(first, end);
    for (uint32_t i = first; i < end; i++) {
        struct request_record *record = &fixture.requests[i];
        record->attempts = status < 400;
        record->request = 100 + i;
        record->outcome = OUTCOME_ANSWER;
        record->status = status;
        record->success = status < 400;
        record->failed = status >= 500;
    }
}

TEST(client_that_tells_other_statuses)
{
    static const struct {
        uint32_t first, end;
        uint16_t status;
        enum verdict verdict;
        const char *text;
    } cases[] = {
        {4, 6, 404, VERDICT_FAIL,
         "2 requests with a status that no node gave in a whole answer, the first of them request "
         "104 with 404"},
        {5, 6, 200, VERDICT_FAIL,
         "1 requests with a status that no node gave in a whole answer, the first of them request "
         "105 with 200"},
        {1, 2, 302, VERDICT_INCONCLUSIVE, "request 101 with 302"},
    };

    for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
        fixture_init();
        misquote(cases[i].first, cases[i].end, cases[i].status);
        assert_int_equal(fixture_judge(), cases[i].verdict);
        const char *text = fixture_reason(&fixture.run.reasons, "client_protocol");
        assert_non_null(text);
        assert_non_null(strstr(text, cases[i].text));
    }
}

/* A 5xx may be the client's own; behind a service and on a damaged wire no status is proof. */
TEST(statuses_that_prove_nothing)
{
    for (int i = 0; i < 3; i++) {
        fixture_init();
        misquote(4, 6, i == 0 ? 503 : 404);
        if (i == 1) {
            fixture.scenario.process_count = 3;
        } else if (i == 2) {
            fixture.faults[0].kind = FAULT_CORRUPT;
        }
        (void)fixture_judge();
        assert_false(reason_list_has(&fixture.run.reasons, REASON_CLIENT_PROTOCOL));
    }
}

TEST(client_that_invents_events)
{
    for (int i = 0; i < 3; i++) {
        fixture_init();
        invent(0, 0);
        fixture.run.measurement.sourceless_events = i == 2 ? 0 : 4;
        fixture.run.measurement.first_sourceless_event = (i == 1 ? 4 : 1) * S;
        enum verdict verdict = fixture_judge();
        const char *text = fixture_reason(&fixture.run.reasons, "client_protocol");
        assert_int_equal(verdict, i == 0   ? VERDICT_INCONCLUSIVE
                                  : i == 1 ? VERDICT_FAIL
                                           : VERDICT_PASS);
        assert_true(i == 2 ? text == nullptr : strstr(text, "4 events of streams") != nullptr);
    }
}

TEST(events_that_were_read_late_are_not_held_against_the_client)
{
    fixture_init();
    invent(0, 0);
    fixture.run.measurement.sourceless_events = 4;
    fixture.run.measurement.first_sourceless_event = 4 * S;
    fixture.run.measurement.turn_lateness.max = S;
    assert_int_equal(fixture_judge(), VERDICT_INCONCLUSIVE);
}

/* Nobody can say so where a node keeps no log, a log is full, or a load balancer may answer
   itself. */
TEST(answers_that_may_not_be_invented)
{
    for (int i = 0; i < 3; i++) {
        fixture_init();
        invent(4, 6);
        if (i == 0) {
            fixture.scenario.nodes[1].kind = NODE_COMMAND;
        } else if (i == 1) {
            fixture_problem(13 * S, REASON_LOG_FULL, "full");
        } else {
            fixture.scenario.client.profile = PROFILE_DIRECT;
        }
        assert_int_not_equal(fixture_judge(), VERDICT_FAIL);
        assert_false(reason_list_has(&fixture.run.reasons, REASON_CLIENT_PROTOCOL));
        fixture.scenario.nodes[1].kind = NODE_STUB;
    }
}
