/* Tests questions to nodes over real sockets, and readiness, which asks with the same means. */
#include "unit/test.h"

#include "raw_server.h"
#include "unit/world/until.h"
#include "world/http/look_up.h"
#include "world/network/port.h"
#include "world/process/readiness.h"

#include <stdlib.h>
#include <string.h>

#define TOLD_MAX 8

static struct fixture {
    struct loop *loop;
    struct raw_server server;
    struct scenario_node node;
    struct scenario scenario;
    struct node_places places;
    struct http_client *http;
    struct look_ups *look_ups;
    struct readiness readiness;
    struct world_event told[TOLD_MAX];
    size_t told_count;
    char heard[RAW_REQUEST_MAX];
} fixture;

static void keep(void *context, const struct world_event *event)
{
    (void)context;
    assert_true(fixture.told_count < TOLD_MAX);
    fixture.told[fixture.told_count++] = *event;
}

static void open_clients(void)
{
    struct error error = {.text = ""};
    assert_int_equal(
        node_places_init(&fixture.places, &fixture.scenario, nullptr, false, &test_arena, &error),
        0);
    const struct http_client_settings http = {.loop = fixture.loop,
                                              .scenario = &fixture.scenario,
                                              .places = &fixture.places,
                                              .report = keep};
    fixture.http = http_client_new(&http, &error);
    assert_non_null(fixture.http);
    const struct look_ups_settings look_ups = {
        .arena = &test_arena, .http = fixture.http, .report = keep};
    fixture.look_ups = look_ups_new(&look_ups);
}

static int set_up(void **state)
{
    (void)state;
    struct error error = {.text = ""};
    fixture = (struct fixture){.told_count = 0};
    fixture.loop = loop_new(&error);
    raw_server_init(&fixture.server, fixture.loop, 16);
    fixture.node =
        (struct scenario_node){.name = "a", .port = fixture.server.port, .url = {.prefix = "/v1"}};
    fixture.scenario = (struct scenario){
        .nodes = &fixture.node,
        .node_count = 1,
        .process_count = 1,
        .client = {.instances = 1, .keepalive = true},
    };
    open_clients();
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    readiness_stop(&fixture.readiness);
    look_ups_free(fixture.look_ups);
    http_client_free(fixture.http);
    raw_server_done(&fixture.server);
    loop_free(fixture.loop);
    return 0;
}

static void turn(nanos until)
{
    nanos limit = nanos_min(until, http_client_deadline(fixture.http));
    limit = nanos_min(limit, look_ups_deadline(fixture.look_ups));
    limit = nanos_min(limit, readiness_deadline(&fixture.readiness));
    (void)loop_wait(fixture.loop, limit);
    http_client_poll(fixture.http, loop_clock());
    look_ups_poll(fixture.look_ups, loop_clock());
}

static const struct world_event *await(size_t count)
{
    UNTIL(fixture.told_count >= count);
    return &fixture.told[count - 1];
}

/* Keeps what was asked and answers. */
static void hear(struct raw_connection *connection)
{
    memcpy(fixture.heard, connection->request, sizeof fixture.heard);
    raw_answer(connection);
}

static void answer_with(const char *head, const char *body)
{
    fixture.server.serve = hear;
    fixture.server.answer = arena_printf(
        &test_arena, "HTTP/1.1 %s\r\nContent-Length: %zu\r\n\r\n%s", head, strlen(body), body);
}

static void ask(const struct question *question, uint32_t number, nanos within)
{
    const struct world_lookup what = {
        .question = question,
        .also = "header.me",
        .limit = loop_clock() + within,
        .lookup = number,
        .request = 1000 + number,
    };
    look_ups_ask(fixture.look_ups, &what);
}

static const struct question get = {.method = METHOD_GET, .path = "/status", .field = "leader"};
static const struct question post = {.method = METHOD_POST,
                                     .path = "/range?n=$(request)",
                                     .body = "{\"key\":\"$(request)-$(request)\"}",
                                     .field = "kvs.0.value"};

TEST(a_field_and_another)
{
    answer_with("200 OK", "{\"leader\":\"17\",\"header\":{\"me\":17}}");
    ask(&get, 3, PATIENCE);
    const struct world_event *told = await(1);
    assert_int_equal(told->kind, WORLD_EVENT_LOOKED_UP);
    assert_int_equal(told->node, 0);
    assert_int_equal(told->looked_up.lookup, 3);
    assert_int_equal(told->looked_up.status, 200);
    assert_string_equal(told->looked_up.value, "17");
    assert_string_equal(told->looked_up.other, "17");
    assert_true(told->looked_up.holds);
    assert_non_null(strstr(fixture.heard, "GET /v1/status HTTP/1.1\r\n"));
}

TEST(a_post_with_the_number_and_the_token_of_its_write)
{
    static const struct http_header headers[] = {{"Authorization", "Bearer t"},
                                                 {"content-type", "text/plain"}};
    static const struct traffic_request write = {.method = METHOD_POST,
                                                 .path = "/",
                                                 .body = "$(request)",
                                                 .headers = headers,
                                                 .header_count = 2};

    look_ups_free(fixture.look_ups);
    http_client_free(fixture.http);
    fixture.scenario.traffic = (struct traffic){.requests = &write, .request_count = 1};
    open_clients();
    answer_with("404 Not Found", "{}");
    ask(&post, 5, PATIENCE);
    const struct world_event *told = await(1);
    assert_int_equal(told->looked_up.status, 404);
    assert_null(told->looked_up.value);
    assert_non_null(strstr(fixture.heard, "POST /v1/range?n=1005 HTTP/1.1\r\n"));
    assert_non_null(strstr(fixture.heard, "Content-Type: application/json\r\n"));
    assert_non_null(strstr(fixture.heard, "Authorization: Bearer t\r\n"));
    assert_non_null(strstr(fixture.heard, "\r\n\r\n{\"key\":\"1005-1005\"}"));
}

TEST(several_at_once)
{
    answer_with("200 OK", "{\"leader\":true}");
    ask(&get, 1, PATIENCE);
    ask(&get, 2, PATIENCE);
    ask(&get, 3, PATIENCE);
    (void)await(3);
    unsigned seen = 0;
    for (size_t i = 0; i < 3; i++) {
        seen |= 1U << fixture.told[i].looked_up.lookup;
        assert_string_equal(fixture.told[i].looked_up.value, "true");
    }
    assert_int_equal(seen, 14);
}

static void stay_silent(struct raw_connection *connection)
{
    (void)connection;
}

TEST(nobody_answers_in_time)
{
    fixture.server.serve = stay_silent;
    ask(&get, 1, 20 * NANOS_PER_MS);
    assert_int_equal(await(1)->looked_up.status, 0);
    assert_null(fixture.told[0].looked_up.value);
    assert_false(fixture.told[0].looked_up.holds);
}

TEST(zero_is_told_as_nothing)
{
    answer_with("200 OK", "{\"leader\":0,\"header\":{\"me\":1}}");
    ask(&get, 1, PATIENCE);
    assert_string_equal(await(1)->looked_up.value, "0");
    assert_false(fixture.told[0].looked_up.holds);
}

static void expect_answer(const char *head, const char *body, uint16_t status, bool holds)
{
    answer_with(head, body);
    ask(&get, 1, PATIENCE);
    const struct world_event *told = await(fixture.told_count + 1);
    assert_int_equal(told->looked_up.status, status);
    assert_true(told->looked_up.holds == holds);
}

TEST(what_cannot_be_read_tells_nothing)
{
    expect_answer("200 OK", "<html>", 0, false);
    expect_answer("200 OK", "{\"leader\":", 0, false);
    expect_answer("200 OK", "", 200, false);
    expect_answer("404 Not Found", "<html>", 404, false);
    expect_answer("200 OK", "\xEF\xBB\xBF{\"leader\":1,\"x\":\"\\u0000\",\"y\":1e999}", 200, true);
}

TEST(a_refusal)
{
    raw_server_close_listener(&fixture.server);
    ask(&get, 1, PATIENCE);
    assert_int_equal(await(1)->looked_up.status, 0);
}

TEST(a_kept_connection_that_died_is_asked_for_anew)
{
    answer_with("200 OK", "{\"leader\":1}");
    ask(&get, 1, PATIENCE);
    (void)await(1);
    fixture.server.serve = raw_reset; /* The second request of that connection is reset. */
    ask(&get, 2, PATIENCE);
    UNTIL(fixture.server.requests >= 2);
    answer_with("200 OK", "{\"leader\":2}");
    assert_string_equal(await(2)->looked_up.value, "2");
    assert_int_equal(fixture.server.accepted, 2);
}

TEST(an_answer_beyond_the_limit_is_none)
{
    size_t length = HTTP_QUESTION_BODY_MAX;
    char *body = arena_alloc(&test_arena, length + 2);
    memset(body, ' ', length + 1);
    const char *head =
        arena_printf(&test_arena, "HTTP/1.1 200 OK\r\nContent-Length: %zu\r\n\r\n", length + 1);
    struct http_question question = {.attempt = nullptr};
    const struct http_question_what what = {.path = "/", .limit = loop_clock() + PATIENCE};
    fixture.server.serve = raw_answer;
    fixture.server.answer = head;
    http_question_ask(&question, fixture.http, &what);
    nanos limit = loop_clock() + PATIENCE;
    UNTIL(question.status != 0);
    for (size_t sent = 0; sent <= length && !question.over;) {
        long more = raw_send_some(fixture.server.connections, body + sent, length + 1 - sent);
        sent += more > 0 ? (size_t)more : 0;
        assert_true(loop_clock() < limit);
        turn(0);
    }
    UNTIL(question.over);
    assert_int_equal(question.outcome, OUTCOME_TRUNCATED);
    http_question_done(&question);
}

/* ---- readiness ---- */

static void begin(const char *path)
{
    const struct readiness_settings settings = {
        .loop = fixture.loop, .http = fixture.http, .place = &fixture.places.own[0], .path = path};
    readiness_begin(&fixture.readiness, &settings, loop_clock());
}

static void await_ready(void)
{
    UNTIL(readiness_poll(&fixture.readiness, loop_clock()));
    assert_true(readiness_deadline(&fixture.readiness) == NANOS_NEVER);
}

static void expect_why(const char *wanted)
{
    char buffer[200];
    struct text text;
    text_init(&text, buffer, sizeof buffer);
    readiness_why(&fixture.readiness, &text);
    if (strstr(buffer, wanted) == nullptr) {
        fail_msg("'%s' is not in '%s'", wanted, buffer);
    }
}

TEST(ready_by_a_connection)
{
    begin(nullptr);
    await_ready();
}

/* Tries until something changes or the reason is known. */
static void try_until(unsigned requests)
{
    nanos limit = loop_clock() + PATIENCE;
    while (fixture.server.requests < requests) {
        assert_true(loop_clock() < limit);
        assert_false(readiness_poll(&fixture.readiness, loop_clock()));
        turn(limit);
    }
}

TEST(ready_by_a_path)
{
    answer_with("503 Not Yet", "");
    begin("/health");
    try_until(3);
    expect_why("GET /health at 127.0.0.1:");
    expect_why("answered 503");
    answer_with("204 Fine", "");
    await_ready();
    assert_non_null(strstr(fixture.heard, "GET /v1/health HTTP/1.1"));
}

TEST(refused_and_then_there)
{
    unsigned port = fixture.server.port;
    raw_server_close_listener(&fixture.server);
    begin(nullptr);
    nanos limit = loop_clock() + PATIENCE;
    while (fixture.readiness.os_errno == 0) {
        assert_true(loop_clock() < limit);
        assert_false(readiness_poll(&fixture.readiness, loop_clock()));
        turn(limit);
    }
    expect_why(arena_printf(&test_arena, "port %u is refused", port));
}

TEST(a_process_without_a_port_is_ready_at_once)
{
    const struct node_place nowhere = {.port = 0};
    const struct readiness_settings settings = {.loop = fixture.loop, .place = &nowhere};
    readiness_begin(&fixture.readiness, &settings, loop_clock());
    assert_true(readiness_poll(&fixture.readiness, loop_clock()));
}

EACH_TEST(set_up, tear_down)
