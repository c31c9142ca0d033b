/* Tests the journal as lines of JSON. */
#include "report/json/journal_jsonl.h"

#include "report/json/journal_event.h"

#include "fixture.h"
#include "unit/test.h"

#include <jansson.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/resource.h>

static char line_buffer[2 * JOURNAL_EVENT_BYTES_MAX];

/* Returns the line of one event; the caller frees it. */
static json_t *line_of(const struct fixture *fixture, struct event event)
{
    struct text line;

    text_init(&line, line_buffer, sizeof(line_buffer));
    journal_event_add(&line, &fixture->scenario, &event);
    assert_false(line.overflowed);
    assert_true(line.length <= JOURNAL_EVENT_BYTES_MAX);
    assert_int_equal(strcspn(line.data, "\n"), line.length - 1);
    json_t *value = json_loads(line.data, JSON_REJECT_DUPLICATES, nullptr);
    assert_non_null(value);
    return value;
}

static void assert_line(struct fixture *fixture, struct event event, const char *expected)
{
    json_decref(line_of(fixture, event));
    line_buffer[strcspn(line_buffer, "\n")] = '\0';
    assert_string_equal(line_buffer, expected);
}

TEST(requests)
{
    assert_line(*state,
                (struct event){.at = -5000000,
                               .sequence = 3,
                               .node = NODE_NONE,
                               .kind = EVENT_REQUEST,
                               .request = {.started = -4999000, .request = 7, .client = 1}},
                "{\"at\":-5000000,\"seq\":3,\"event\":\"request\",\"request\":7,"
                "\"started\":-4999000,\"client\":1,\"mix\":0}");
    assert_line(*state,
                (struct event){
                    .node = NODE_NONE, .kind = EVENT_REQUEST, .request = {.started = NANOS_NEVER}},
                "{\"at\":0,\"seq\":0,\"event\":\"request\",\"request\":0,\"started\":null,"
                "\"client\":0,\"mix\":0}");
    assert_line(
        *state,
        (struct event){
            .node = NODE_NONE,
            .kind = EVENT_REQUEST_END,
            .request_end = {.attempt = ATTEMPT_NONE, .attempts = 2, .outcome = OUTCOME_TIMEOUT}},
        "{\"at\":0,\"seq\":0,\"event\":\"request_end\",\"request\":0,\"attempt\":null,"
        "\"client\":0,\"outcome\":\"timeout\",\"status\":0,\"attempts\":2}");
}

TEST(what_is_known_of_an_answer)
{
    const char *beginning = "{\"at\":0,\"seq\":0,\"event\":\"request_end\",\"node\":\"primary\","
                            "\"request\":0,\"attempt\":0,\"client\":0,\"outcome\":\"answer\","
                            "\"status\":307,\"attempts\":1";
    struct event event = {
        .kind = EVENT_REQUEST_END,
        .request_end = {.status = 307,
                        .attempts = 1,
                        .outcome = OUTCOME_ANSWER,
                        .answer = {.media_type = "text/html",
                                   .length = UINT32_MAX,
                                   .leads_to = 1,
                                   .flags = ANSWER_TOLD | ANSWER_OPEN_ENDED | ANSWER_LEADS_ON,
                                   .body = BODY_WRONG}},
    };
    char expected[1024];

    (void)snprintf(expected, sizeof expected,
                   "%s,\"media_type\":\"text/html\",\"length\":4294967295,\"hollow\":false,"
                   "\"open_ended\":true,\"encoded\":false,\"body_right\":false,"
                   "\"leads_to\":\"backup-1\"}",
                   beginning);
    assert_line(*state, event, expected);
    event.request_end.answer =
        (struct answer_facts){.flags = ANSWER_TOLD | ANSWER_HOLLOW | ANSWER_ENCODED};
    (void)snprintf(expected, sizeof expected,
                   "%s,\"media_type\":null,\"length\":0,\"hollow\":true,\"open_ended\":false,"
                   "\"encoded\":true}",
                   beginning);
    assert_line(*state, event, expected);
    event.request_end.answer = (struct answer_facts){.flags = ANSWER_HOLLOW};
    (void)snprintf(expected, sizeof expected, "%s,\"hollow\":true}", beginning);
    assert_line(*state, event, expected);
    event.request_end.answer = (struct answer_facts){.flags = ANSWER_ENCODED};
    (void)snprintf(expected, sizeof expected, "%s,\"encoded\":true}", beginning);
    assert_line(*state, event, expected);
    event.request_end.answer = (struct answer_facts){.body = BODY_RIGHT};
    (void)snprintf(expected, sizeof expected, "%s,\"body_right\":true}", beginning);
    assert_line(*state, event, expected);
}

TEST(what_the_harness_saw_of_nodes)
{
    assert_line(*state,
                (struct event){.kind = EVENT_NODE,
                               .node_change = {.why = "killed",
                                               .state = NODE_STATE_EXITED,
                                               .signal = SIGKILL,
                                               .out_of_memory = true}},
                "{\"at\":0,\"seq\":0,\"event\":\"node\",\"node\":\"primary\",\"state\":\"exited\","
                "\"planned\":false,\"why\":\"killed\",\"signal\":9,\"out_of_memory\":true}");
    assert_line(*state, (struct event){.kind = EVENT_ARRIVED, .arrived = {.request = 7}},
                "{\"at\":0,\"seq\":0,\"event\":\"arrived\",\"node\":\"primary\",\"request\":7}");
    assert_line(*state, (struct event){.kind = EVENT_ARRIVED, .arrived = {.request = REQUEST_NONE}},
                "{\"at\":0,\"seq\":0,\"event\":\"arrived\",\"node\":\"primary\",\"request\":null}");
    assert_line(*state,
                (struct event){.kind = EVENT_ASKED,
                               .asked = {.end = 5, .status = 503, .outcome = OUTCOME_ANSWER}},
                "{\"at\":0,\"seq\":0,\"event\":\"asked\",\"node\":\"primary\",\"end\":5,"
                "\"outcome\":\"answer\",\"status\":503,\"right\":false}");
}

TEST(a_hint_at_an_error_tells_whether_it_is_vague)
{
    assert_line(*state,
                (struct event){.kind = EVENT_STREAM_EVENT, .stream = {.hint = ERROR_HINT_VAGUE}},
                "{\"at\":0,\"seq\":0,\"event\":\"stream_event\",\"node\":\"primary\",\"stream\":0,"
                "\"opening\":0,\"client\":0,\"number\":0,\"dropped\":false,\"hint\":true,"
                "\"vague\":true}");
}

TEST(attempts)
{
    assert_line(
        *state,
        (struct event){
            .node = 1,
            .kind = EVENT_ATTEMPT,
            .attempt = {.attempt = 4000000000, .request = REQUEST_NONE, .purpose = PURPOSE_PROBE}},
        "{\"at\":0,\"seq\":0,\"event\":\"attempt\",\"node\":\"backup-1\","
        "\"attempt\":4000000000,\"request\":null,\"client\":0,\"purpose\":\"probe\"}");
    assert_line(*state,
                (struct event){.kind = EVENT_ATTEMPT_END,
                               .attempt_end = {.body_hash = 0x00FF,
                                               .status = 200,
                                               .outcome = OUTCOME_ANSWER,
                                               .sent = true,
                                               .reused = true}},
                "{\"at\":0,\"seq\":0,\"event\":\"attempt_end\",\"node\":\"primary\","
                "\"attempt\":0,\"request\":0,\"client\":0,\"outcome\":\"answer\","
                "\"status\":200,\"sent\":true,\"reused\":true,\"body_hash\":\"00000000000000ff\"}");
    assert_line(
        *state,
        (struct event){.kind = EVENT_ATTEMPT_END, .attempt_end = {.outcome = OUTCOME_REFUSED}},
        "{\"at\":0,\"seq\":0,\"event\":\"attempt_end\",\"node\":\"primary\","
        "\"attempt\":0,\"request\":0,\"client\":0,\"outcome\":\"refused\","
        "\"status\":0,\"sent\":false,\"reused\":false,\"body_hash\":null}");
}

TEST(faults)
{
    assert_line(
        *state,
        (struct event){.kind = EVENT_FAULT_CLEARED,
                       .fault = {.fault = 1, .confirmed_by = CONFIRMED_BY_STUB, .hits = INT64_MAX}},
        "{\"at\":0,\"seq\":0,\"event\":\"fault_cleared\",\"node\":\"primary\","
        "\"fault\":1,\"confirmed_by\":\"stub\",\"hits\":9223372036854775807}");
    assert_line(*state, (struct event){.kind = EVENT_FAULT_APPLIED, .fault = {.was_up = true}},
                "{\"at\":0,\"seq\":0,\"event\":\"fault_applied\",\"node\":\"primary\","
                "\"fault\":0,\"was_up\":true}");
    assert_line(*state, (struct event){.kind = EVENT_FAULT_FAILED, .fault = {.text = nullptr}},
                "{\"at\":0,\"seq\":0,\"event\":\"fault_failed\",\"node\":\"primary\","
                "\"fault\":0,\"text\":null}");
}

TEST(what_nodes_executed)
{
    assert_line(*state,
                (struct event){.kind = EVENT_EXECUTED,
                               .executed = {.end = 12,
                                            .body_hash = UINT64_MAX,
                                            .request = 3,
                                            .incarnation = 1,
                                            .status = 201,
                                            .method = METHOD_POST,
                                            .executed = true}},
                "{\"at\":0,\"seq\":0,\"event\":\"executed\",\"node\":\"primary\",\"end\":12,"
                "\"request\":3,\"method\":\"POST\",\"status\":201,\"incarnation\":1,"
                "\"executed\":true,\"cut\":false,\"body_hash\":\"ffffffffffffffff\","
                "\"answer_hash\":\"0000000000000000\"}");
}

TEST(alerts)
{
    assert_line(*state,
                (struct event){.kind = EVENT_ALERT,
                               .alert = {.why = "timeout", .alert = 4, .raised = true}},
                "{\"at\":0,\"seq\":0,\"event\":\"alert\",\"node\":\"primary\","
                "\"alert\":4,\"raised\":true,\"why\":\"timeout\"}");
    assert_line(*state,
                (struct event){.kind = EVENT_ALERT_HOOK, .hook = {.alert = 4, .exit_status = 3}},
                "{\"at\":0,\"seq\":0,\"event\":\"alert_hook\",\"node\":\"primary\","
                "\"alert\":4,\"end\":\"exited\",\"status\":3}");
    assert_line(*state,
                (struct event){.kind = EVENT_ALERT_HOOK, .hook = {.alert = 4, .end = HOOK_CUT}},
                "{\"at\":0,\"seq\":0,\"event\":\"alert_hook\",\"node\":\"primary\","
                "\"alert\":4,\"end\":\"cut\",\"status\":null}");
}

TEST(status)
{
    assert_line(*state,
                (struct event){.at = 12,
                               .node = 1,
                               .kind = EVENT_STATUS,
                               .status = {.asked = 10,
                                          .latency = 1200000,
                                          .client = 3,
                                          .belief = BELIEF_PROBING,
                                          .active = true}},
                "{\"at\":12,\"seq\":0,\"event\":\"status\",\"node\":\"backup-1\","
                "\"client\":3,\"asked\":10,\"belief\":\"probing\",\"latency\":1200000,"
                "\"active\":true}");
    assert_line(*state, (struct event){.kind = EVENT_STATUS},
                "{\"at\":0,\"seq\":0,\"event\":\"status\",\"node\":\"primary\","
                "\"client\":0,\"asked\":0,\"belief\":\"healthy\",\"latency\":null,"
                "\"active\":false}");
}

/* Each kind is a line of valid JSON, and the least time does not overflow. */
TEST(a_call_of_a_page_that_was_made_good_tells_how_long_it_was_owed)
{
    assert_line(*state,
                (struct event){.node = NODE_NONE,
                               .kind = EVENT_CLIENT,
                               .program.page = {.sign = PAGE_ACCEPTED, .span = 7, .text = "GET /"}},
                "{\"at\":0,\"seq\":0,\"event\":\"client\",\"client\":0,\"page\":\"accepted\","
                "\"span\":7,\"text\":\"GET /\"}");
}

TEST(every_kind_has_its_word)
{
    for (unsigned i = 0; i < EVENT_KINDS; i++) {
        struct event event = {.at = INT64_MIN, .node = NODE_NONE, .kind = (uint8_t)i};
        if (i == EVENT_NODE) {
            event.node_change.why = "";
        }
        json_t *line = line_of(*state, event);
        assert_string_equal(json_string_value(json_object_get(line, "event")),
                            event_kind_word((enum event_kind)i));
        assert_int_equal(json_integer_value(json_object_get(line, "at")), INT64_MIN);
        assert_null(json_object_get(line, "node"));
        json_decref(line);
    }
}

TEST(hostile_text)
{
    json_t *line =
        line_of(*state, (struct event){.kind = EVENT_PROBLEM,
                                       .problem = {.text = "\"\\\n\r\t\x01\x7F\xFE\xC3\xA9",
                                                   .reason = REASON_NODE_DIED}});

    assert_string_equal(json_string_value(json_object_get(line, "text")),
                        "\"\\\n\r\t\x01\x7F\xEF\xBF\xBD\xC3\xA9");
    assert_string_equal(json_string_value(json_object_get(line, "reason")), "node_died");
    json_decref(line);
}

TEST(a_very_long_text_is_cut)
{
    struct fixture *fixture = *state;
    char *text = arena_alloc(&fixture->arena, 100000);

    memset(text, '\x01', 99999);
    json_t *line =
        line_of(fixture, (struct event){.kind = EVENT_PROBLEM, .problem = {.text = text}});
    assert_int_equal(json_string_length(json_object_get(line, "text")), MEMBER_STRING_MAX);
    json_decref(line);
}

/* ---- The file ---- */

static void fill_journal(struct journal *journal, struct arena *arena, size_t count)
{
    journal_init(journal, arena, count);
    journal->t0_realtime = 1767268800000000123;
    journal->t0_monotonic = 456;
    for (size_t i = 0; i < count; i++) {
        journal_append(journal, (struct event){.at = (nanos)i,
                                               .kind = EVENT_TURN,
                                               .node = NODE_NONE,
                                               .turn.lateness = 1});
    }
}

TEST(runs_follow_one_another)
{
    enum { EVENTS = 20000 }; /* That takes several flushes. */
    struct fixture *fixture = *state;
    struct error error = {.text = ""};
    struct journal_jsonl writer;
    struct journal journal;
    const char *path = fixture_path(fixture, "sample.journal.jsonl");

    fill_journal(&journal, &fixture->arena, EVENTS);
    assert_int_equal(journal_jsonl_open(&writer, &fixture->arena, path, &error), 0);
    for (uint32_t run = 0; run < 2; run++) {
        fixture->result.runs[0].index = run;
        fixture->result.runs[0].rerun_of = run == 0 ? UINT32_MAX : 0;
        assert_int_equal(journal_jsonl_add(&writer, &fixture->scenario, &fixture->result.runs[0],
                                           &journal, &error),
                         0);
    }
    assert_int_equal(fixture_files(fixture), 0);
    assert_int_equal(journal_jsonl_commit(&writer, &error), 0);

    char *text = fixture_read(fixture, path);
    size_t lines = 0;
    uint32_t runs = 0;
    for (char *line = strtok(text, "\n"); line != nullptr; line = strtok(nullptr, "\n"), lines++) {
        if (strstr(line, "\"event\":\"run\"") != nullptr) {
            assert_int_equal(lines, runs * (EVENTS + 1));
            json_t *head = json_loads(line, JSON_REJECT_DUPLICATES, nullptr);
            assert_int_equal(json_integer_value(json_object_get(head, "run")), runs);
            assert_int_equal(json_is_null(json_object_get(head, "rerun_of")), runs == 0);
            assert_string_equal(json_string_value(json_object_get(head, "seed")),
                                "18446744073709551615");
            assert_int_equal(json_integer_value(json_object_get(head, "t0_realtime")),
                             1767268800000000123);
            assert_string_equal(json_string_value(fixture_at(head, "scenario/faults/1/path")),
                                "/a");
            assert_true(json_is_null(fixture_at(head, "scenario/faults/0/hold_ns")));
            json_decref(head);
            runs++;
        }
    }
    assert_int_equal(runs, 2);
    assert_int_equal(lines, 2 * (EVENTS + 1));
}

/* Whoever computes the figures anew has to know which answers the scenario calls right. */
TEST(the_run_tells_what_is_right)
{
    static const struct traffic_request requests[] = {
        {.path = "/a"},
        {.path = "/b",
         .right = {.given = true, .statuses = {200, 404}, .status_count = 2, .field = "id"}},
    };
    struct fixture *fixture = *state;
    struct error error = {.text = ""};
    struct journal_jsonl writer;
    struct journal journal;
    const char *path = fixture_path(fixture, "sample.journal.jsonl");

    fixture->scenario.traffic.requests = requests;
    fixture->scenario.traffic.request_count = 2;
    fill_journal(&journal, &fixture->arena, 1);
    assert_int_equal(journal_jsonl_open(&writer, &fixture->arena, path, &error), 0);
    assert_int_equal(
        journal_jsonl_add(&writer, &fixture->scenario, &fixture->result.runs[0], &journal, &error),
        0);
    assert_int_equal(journal_jsonl_commit(&writer, &error), 0);
    json_t *head = json_loads(fixture_read(fixture, path), JSON_DISABLE_EOF_CHECK, nullptr);
    assert_true(json_is_null(fixture_at(head, "scenario/requests/0/right")));
    assert_int_equal(json_integer_value(fixture_at(head, "scenario/requests/1/right/statuses/1")),
                     404);
    assert_true(json_is_null(fixture_at(head, "scenario/requests/1/right/has")));
    assert_string_equal(json_string_value(fixture_at(head, "scenario/requests/1/right/field")),
                        "id");
    assert_int_equal(json_integer_value(fixture_at(head, "scenario/faults/1/statuses/1")), 500);
    json_decref(head);
}

TEST(a_full_disk_leaves_nothing)
{
    struct fixture *fixture = *state;
    struct error error = {.text = ""};
    struct journal_jsonl writer;
    struct journal journal;
    struct rlimit limit;
    const char *path = fixture_path(fixture, "sample.journal.jsonl");

    fill_journal(&journal, &fixture->arena, 10000);
    assert_int_equal(getrlimit(RLIMIT_FSIZE, &limit), 0);
    void (*before)(int) = signal(SIGXFSZ, SIG_IGN);
    assert_int_equal(
        setrlimit(RLIMIT_FSIZE, &(struct rlimit){.rlim_cur = 100000, .rlim_max = limit.rlim_max}),
        0);
    assert_int_equal(journal_jsonl_open(&writer, &fixture->arena, path, &error), 0);
    int added =
        journal_jsonl_add(&writer, &fixture->scenario, &fixture->result.runs[0], &journal, &error);
    journal_jsonl_abandon(&writer);
    assert_int_equal(setrlimit(RLIMIT_FSIZE, &limit), 0);
    (void)signal(SIGXFSZ, before);
    assert_int_equal(added, -1);
    assert_non_null(strstr(error.text, path));
    assert_int_equal(fixture_files(fixture), 0);
}

static uint64_t digest_of(struct fixture *fixture, struct event event)
{
    struct journal journal;

    journal_init(&journal, &fixture->arena, 10);
    journal_append(&journal, event);
    return journal_event_digest(&fixture->arena, &fixture->scenario, &journal);
}

TEST(any_change_of_the_journal_shows_in_its_digest)
{
    const struct event base = {
        .at = 1, .kind = EVENT_BELIEF, .belief = {.why = "probe", .belief = BELIEF_FAILED}};
    struct event others[] = {base, base, base, base, base, base};

    others[0].at = 2;
    others[1].node = 1;
    others[2].belief.why = "probes";
    others[3].belief.belief = BELIEF_PROBING;
    others[4].belief.client = 1;
    others[5] = (struct event){.at = 1, .kind = EVENT_ACTIVE};
    assert_true(digest_of(*state, base) == digest_of(*state, base));
    for (size_t i = 0; i < sizeof(others) / sizeof(others[0]); i++) {
        assert_true(digest_of(*state, base) != digest_of(*state, others[i]));
    }
}

EACH_TEST(fixture_setup, fixture_teardown)
