/* Tests streams over real sockets to a node that says what it is told to, good or not. */
#include "world/http/stream_client.h"

#include "ipc/websocket_key.h"
#include "raw_server.h"
#include "unit/test.h"
#include "unit/world/until.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define MS          NANOS_PER_MS
#define REPORTS_MAX 64
#define ALIVE_MAX   8
#define SSE_HEAD    "HTTP/1.1 200 OK\r\nContent-Type: text/event-stream\r\n\r\n"
#define BIG         (2U << 20)

enum { SSE, WEBSOCKET };

static const struct traffic_stream entries[] = {
    [SSE] = {.kind = STREAM_SSE, .path = "/events", .count = 1, .interval = 100 * MS},
    [WEBSOCKET] = {.kind = STREAM_WEBSOCKET, .path = "/ws?a=b", .count = 1, .interval = 100 * MS},
};

struct fixture {
    struct arena arena;
    struct loop *loop;
    struct raw_server server;
    struct scenario_node node;
    struct scenario scenario;
    struct http_client *http;
    struct stream_client *streams;
    struct world_event reports[REPORTS_MAX];
    size_t count;
    uint32_t next_id;
    char request[RAW_REQUEST_MAX];
    struct raw_connection *connection; /* Its request came last. */
    const char *bytes;                 /* These follow the opening of a WebSocket. */
    size_t length;
};

static struct fixture fixture;

static size_t seen(enum world_event_kind kind)
{
    size_t count = 0;
    for (size_t i = 0; i < fixture.count; i++) {
        count += fixture.reports[i].kind == kind;
    }
    return count;
}

/* Signs of life may be many: some will do. */
static void keep(void *context, const struct world_event *event)
{
    (void)context;
    if (event->kind == WORLD_EVENT_STREAM_ALIVE && seen(WORLD_EVENT_STREAM_ALIVE) == ALIVE_MAX) {
        return;
    }
    assert_true(fixture.count < REPORTS_MAX);
    fixture.reports[fixture.count++] = *event;
}

static int set_up(void **state)
{
    struct error error = {.text = ""};

    memset(&fixture, 0, sizeof fixture);
    arena_init(&fixture.arena, 0);
    fixture.loop = loop_new(&error);
    raw_server_init(&fixture.server, fixture.loop, 16);
    fixture.node.port = fixture.server.port;
    fixture.scenario = (struct scenario){
        .nodes = &fixture.node,
        .node_count = 1,
        .process_count = 1,
        .client = {.instances = 1, .keepalive = true},
        .traffic = {.streams = entries, .stream_count = 2},
    };
    const struct http_client_settings http = {
        .loop = fixture.loop, .scenario = &fixture.scenario, .report = keep};
    fixture.http = http_client_new(&http, &error);
    assert_non_null(fixture.http);
    static struct node_places places;
    assert_int_equal(
        node_places_init(&places, &fixture.scenario, nullptr, false, &fixture.arena, &error), 0);
    const struct stream_client_settings streams = {
        .arena = &fixture.arena,
        .loop = fixture.loop,
        .http = fixture.http,
        .scenario = &fixture.scenario,
        .places = &places,
        .report = keep,
    };
    fixture.streams = stream_client_new(&streams);
    *state = &fixture;
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    stream_client_free(fixture.streams);
    http_client_free(fixture.http);
    raw_server_done(&fixture.server);
    loop_free(fixture.loop);
    arena_done(&fixture.arena);
    return 0;
}

/* ---- Steps ---- */

static struct stream_ref open_one(uint32_t stream, uint64_t last_event)
{
    const struct world_stream what = {
        .ref = {.id = fixture.next_id++, .stream = stream},
        .connect_limit = loop_clock() + 500 * MS,
        .path = entries[stream].path,
        .interval = entries[stream].interval,
        .last_event = last_event,
        .kind = entries[stream].kind,
    };
    assert_true(stream_client_start(fixture.streams, &what) <= loop_clock());
    return what.ref;
}

static void turn(nanos until)
{
    nanos limit =
        nanos_min(http_client_deadline(fixture.http), stream_client_deadline(fixture.streams));
    (void)loop_wait(fixture.loop, nanos_min(until, limit));
    while (loop_wait(fixture.loop, 0) > 0) {
    }
    http_client_poll(fixture.http, loop_clock());
    stream_client_poll(fixture.streams, loop_clock());
}

static const struct world_event *nth(enum world_event_kind kind, size_t number)
{
    for (size_t i = 0; i < fixture.count; i++) {
        if (fixture.reports[i].kind == kind && number-- == 0) {
            return &fixture.reports[i];
        }
    }
    fail();
    return nullptr;
}

static void assert_ends(enum outcome outcome, uint16_t status, const char *why)
{
    UNTIL(seen(WORLD_EVENT_STREAM_ENDED) > 0);
    const struct world_event *end = nth(WORLD_EVENT_STREAM_ENDED, 0);
    assert_string_equal(outcome_word(end->stream.outcome), outcome_word(outcome));
    assert_int_equal(end->stream.status, status);
    if (why == nullptr) {
        assert_null(end->stream.why);
    } else {
        assert_non_null(end->stream.why);
        assert_non_null(strstr(end->stream.why, why));
    }
}

static void remember(struct raw_connection *connection)
{
    memcpy(fixture.request, connection->request, sizeof fixture.request);
    fixture.connection = connection;
}

static void answer(struct raw_connection *connection)
{
    remember(connection);
    raw_answer(connection);
}

static void answer_and_close(struct raw_connection *connection)
{
    answer(connection);
    raw_close(connection);
}

static void sse(void (*serve)(struct raw_connection *), const char *bytes)
{
    fixture.server.serve = serve;
    fixture.server.answer = bytes;
    open_one(SSE, 0);
}

static void accept_with(struct raw_connection *connection, const char *proof)
{
    char head[300];
    (void)snprintf(head, sizeof head,
                   "HTTP/1.1 101 Switching Protocols\r\nUpgrade: websocket\r\n"
                   "Connection: Upgrade\r\nSec-WebSocket-Accept: %s\r\n\r\n",
                   proof);
    raw_send(connection, head);
    if (fixture.length > 0) {
        assert_int_equal(raw_send_some(connection, fixture.bytes, fixture.length),
                         (long)fixture.length);
    }
}

static void upgrade(struct raw_connection *connection)
{
    char key[WEBSOCKET_KEY_MAX];
    char proof[WEBSOCKET_ACCEPT_MAX];
    remember(connection);
    const char *at = strstr(fixture.request, "Sec-WebSocket-Key: ");
    assert_non_null(at);
    memcpy(key, at + strlen("Sec-WebSocket-Key: "), sizeof key - 1);
    key[sizeof key - 1] = '\0';
    websocket_key_accept(key, proof);
    accept_with(connection, proof);
}

static void upgrade_falsely(struct raw_connection *connection)
{
    remember(connection);
    accept_with(connection, "AAAAAAAAAAAAAAAAAAAAAAAAAAA=");
}

static void websocket(void (*serve)(struct raw_connection *), const char *bytes, size_t length)
{
    fixture.server.serve = serve;
    fixture.bytes = bytes;
    fixture.length = length;
    open_one(WEBSOCKET, 0);
}

/* ---- Server-Sent Events ---- */

TEST(sse_asks_for_its_interval)
{
    sse(answer, SSE_HEAD "id: 7\ndata: x\n\n");
    UNTIL(seen(WORLD_EVENT_STREAM_EVENT) == 1);
    assert_non_null(strstr(fixture.request, "GET /events?interval=100ms HTTP/1.1\r\n"));
    assert_non_null(strstr(fixture.request, "Accept: text/event-stream\r\n"));
    assert_null(strstr(fixture.request, "Last-Event-ID"));
    assert_int_equal(nth(WORLD_EVENT_STREAM_OPENED, 0)->stream.status, 200);
    assert_int_equal(nth(WORLD_EVENT_STREAM_EVENT, 0)->stream.number, 7);
}

TEST(sse_resumes_by_last_event_id)
{
    fixture.server.serve = answer;
    fixture.server.answer = SSE_HEAD ": hello\n\n";
    open_one(SSE, UINT64_MAX - 1);
    UNTIL(seen(WORLD_EVENT_STREAM_ALIVE) == 1);
    assert_non_null(strstr(fixture.request, "Last-Event-ID: 18446744073709551614\r\n"));
}

TEST(sse_events_may_be_cut_anywhere)
{
    static const char rest[] = "\r\ndata: y\r\n\r\nid: nine\ndata: z\n\ndata: w\n\n";
    sse(answer, SSE_HEAD "retry: 250\n\nid: 8");
    UNTIL(seen(WORLD_EVENT_STREAM_ALIVE) == 1);
    for (size_t i = 0; i < sizeof rest - 1; i++) {
        assert_int_equal(raw_send_some(fixture.connection, rest + i, 1), 1);
        turn(loop_clock() + MS);
    }
    UNTIL(seen(WORLD_EVENT_STREAM_EVENT) == 3);
    assert_int_equal(nth(WORLD_EVENT_STREAM_EVENT, 0)->stream.number, 8);
    /* "nine" is not a number. */
    assert_int_equal(nth(WORLD_EVENT_STREAM_EVENT, 1)->stream.number, 0);
    raw_close(fixture.connection);
    UNTIL(seen(WORLD_EVENT_STREAM_ENDED) == 1);
    assert_int_equal(nth(WORLD_EVENT_STREAM_ENDED, 0)->stream.retry, 250 * MS);
}

TEST(sse_ends_as_the_body_does)
{
    sse(answer, "HTTP/1.1 200 OK\r\nContent-Type: text/event-stream;charset=utf-8\r\n"
                "Transfer-Encoding: chunked\r\n\r\n5\r\nid: 1\r\n0\r\n\r\n");
    assert_ends(OUTCOME_ANSWER, 200, nullptr);
}

TEST(sse_that_breaks_off_is_truncated)
{
    sse(answer_and_close, "HTTP/1.1 200 OK\r\nContent-Type: text/event-stream\r\n"
                          "Content-Length: 100\r\n\r\nid: 1\ndata: x\n\n");
    assert_ends(OUTCOME_TRUNCATED, 200, nullptr);
    assert_int_equal(seen(WORLD_EVENT_STREAM_EVENT), 1);
}

TEST(sse_takes_no_other_answer)
{
    sse(answer, "HTTP/1.1 503 No\r\nContent-Length: 100\r\n\r\nid: 1\ndata: x\n\n");
    assert_ends(OUTCOME_ANSWER, 503, nullptr);
    assert_int_equal(seen(WORLD_EVENT_STREAM_OPENED), 0);
}

TEST(sse_takes_no_other_type)
{
    sse(answer, "HTTP/1.1 200 OK\r\nContent-Type: text/event-streams\r\n\r\nid: 1\n\n");
    assert_ends(OUTCOME_TRUNCATED, 200, "no event stream");
}

static void endless(struct raw_connection *connection)
{
    char line[1024];
    remember(connection);
    memset(line, 'x', sizeof line);
    raw_send(connection, fixture.server.answer);
    while (raw_send_some(connection, line, sizeof line) > 0) {
    }
}

/* Sends more than any event may have, unless the stream ends before. */
static void flood(void)
{
    char *bytes = malloc(BIG);
    size_t sent = 0;
    assert_non_null(bytes);
    memset(bytes, 'x', BIG);
    while (seen(WORLD_EVENT_STREAM_ENDED) == 0 && sent < BIG) {
        long some = raw_send_some(fixture.connection, bytes + sent, BIG - sent);
        sent += some > 0 ? (size_t)some : 0;
        turn(loop_clock() + MS);
    }
    free(bytes);
}

TEST(sse_bounds_an_event)
{
    sse(answer, SSE_HEAD "data: ");
    UNTIL(fixture.connection != nullptr);
    flood();
    UNTIL(seen(WORLD_EVENT_STREAM_ENDED) == 1);
    const struct world_event *end = nth(WORLD_EVENT_STREAM_ENDED, 0);
    assert_int_equal(end->stream.outcome, OUTCOME_TRUNCATED);
    assert_non_null(end->stream.why);
}

TEST(sse_bounds_the_headers)
{
    sse(endless, "HTTP/1.1 200 OK\r\nX-Long: ");
    UNTIL(fixture.connection != nullptr);
    char line[1024];
    memset(line, 'x', sizeof line);
    for (int i = 0; i < 4096 && seen(WORLD_EVENT_STREAM_ENDED) == 0; i++) {
        (void)raw_send_some(fixture.connection, line, sizeof line);
        turn(loop_clock());
    }
    UNTIL(seen(WORLD_EVENT_STREAM_ENDED) == 1);
    assert_int_equal(seen(WORLD_EVENT_STREAM_OPENED), 0);
}

TEST(what_is_closed_is_never_heard_of)
{
    for (uint32_t stream = SSE; stream <= WEBSOCKET; stream++) {
        unsigned ended = fixture.server.ended;
        fixture.server.serve = stream == SSE ? answer : upgrade;
        fixture.server.answer = SSE_HEAD ":\n\n";
        struct stream_ref ref = open_one(stream, 0);
        UNTIL(seen(WORLD_EVENT_STREAM_OPENED) == stream + 1);
        size_t before = fixture.count;
        stream_client_close(fixture.streams, ref);
        UNTIL(fixture.server.ended == ended + 1);
        assert_int_equal(seen(WORLD_EVENT_STREAM_ENDED), 0);
        assert_true(fixture.count <= before + 1);
    }
}

TEST(a_port_that_refuses)
{
    raw_server_close_listener(&fixture.server);
    open_one(SSE, 0);
    open_one(WEBSOCKET, 0);
    UNTIL(seen(WORLD_EVENT_STREAM_ENDED) == 2);
    for (size_t i = 0; i < 2; i++) {
        assert_int_equal(nth(WORLD_EVENT_STREAM_ENDED, i)->stream.outcome, OUTCOME_REFUSED);
        assert_int_equal(nth(WORLD_EVENT_STREAM_ENDED, i)->stream.status, 0);
    }
}

/* ---- WebSocket ---- */

static const char event_5[] = "\x81\x16{\"event\":5,\"node\":\"a\"}";

TEST(websocket_opens_and_hears)
{
    websocket(upgrade, event_5, 2 + 0x16 - 1);
    UNTIL(seen(WORLD_EVENT_STREAM_OPENED) == 1);
    assert_non_null(strstr(fixture.request, "GET /ws?a=b&interval=100ms HTTP/1.1\r\n"));
    assert_int_equal(seen(WORLD_EVENT_STREAM_EVENT), 0);
    assert_int_equal(raw_send_some(fixture.connection, event_5 + 2 + 0x16 - 1, 1), 1);
    UNTIL(seen(WORLD_EVENT_STREAM_EVENT) == 1);
    assert_int_equal(nth(WORLD_EVENT_STREAM_OPENED, 0)->stream.status, 101);
    assert_int_equal(nth(WORLD_EVENT_STREAM_EVENT, 0)->stream.number, 5);
}

/* What comes before the node says that it has resumed is not after the event that was named. */
TEST(websocket_waits_for_its_resume)
{
    static const char resumed[] = "\x81\x0d{\"resumed\":3}";
    fixture.server.serve = upgrade;
    fixture.bytes = event_5;
    fixture.length = sizeof event_5 - 1;
    open_one(WEBSOCKET, 3);
    UNTIL(seen(WORLD_EVENT_STREAM_ALIVE) == 1);
    assert_int_equal(seen(WORLD_EVENT_STREAM_EVENT), 0);
    raw_send(fixture.connection, resumed);
    raw_send(fixture.connection, event_5);
    UNTIL(seen(WORLD_EVENT_STREAM_EVENT) == 1);
    /* The frame is masked. */
    UNTIL(fixture.connection->length == 2 + 4 + strlen("{\"resume\":3}"));
}

TEST(websocket_checks_the_proof)
{
    websocket(upgrade_falsely, nullptr, 0);
    assert_ends(OUTCOME_TRUNCATED, 101, "Accept");
    assert_int_equal(seen(WORLD_EVENT_STREAM_OPENED), 0);
}

TEST(websocket_takes_a_no)
{
    fixture.server.answer = "HTTP/1.1 503 No\r\nContent-Length: 0\r\n\r\n";
    websocket(answer, nullptr, 0);
    assert_ends(OUTCOME_ANSWER, 503, nullptr);
}

TEST(websocket_bounds_the_headers)
{
    fixture.server.answer = "HTTP/1.1 101 Switching Protocols\r\nX-Long: ";
    websocket(endless, nullptr, 0);
    UNTIL(seen(WORLD_EVENT_STREAM_ENDED) == 1);
    assert_int_equal(nth(WORLD_EVENT_STREAM_ENDED, 0)->stream.outcome, OUTCOME_TRUNCATED);
}

TEST(websocket_refuses_masked_frames)
{
    static const char masked[] = "\x81\x82\x01\x02\x03\x04\x69\x6b";
    websocket(upgrade, masked, sizeof masked - 1);
    assert_ends(OUTCOME_TRUNCATED, 101, "rules");
}

TEST(websocket_bounds_a_message)
{
    static const char huge[] = "\x81\x7f\x00\x00\x00\x00\x40\x00\x00\x00";
    websocket(upgrade, huge, sizeof huge - 1);
    UNTIL(seen(WORLD_EVENT_STREAM_OPENED) == 1);
    flood();
    assert_ends(OUTCOME_TRUNCATED, 101, "too long");
}

TEST(websocket_says_goodbye)
{
    static const char goodbye[] = "\x88\x02\x03\xe9"; /* The code is 1001. */
    websocket(upgrade, goodbye, sizeof goodbye - 1);
    assert_ends(OUTCOME_ANSWER, 101, "closed");
}

TEST(websocket_pings_are_signs_of_life)
{
    static const char ping[] = "\x89\x00";
    websocket(upgrade, ping, sizeof ping - 1);
    UNTIL(seen(WORLD_EVENT_STREAM_ALIVE) == 1);
    UNTIL(fixture.connection->length == 2 + 4); /* This is the client's masked pong. */
}

TEST(websocket_that_breaks_off_is_truncated)
{
    websocket(upgrade, nullptr, 0);
    UNTIL(seen(WORLD_EVENT_STREAM_OPENED) == 1);
    raw_reset(fixture.connection);
    assert_ends(OUTCOME_TRUNCATED, 101, nullptr);
}

TEST(websocket_text_need_not_be_an_event)
{
    static const char junk[] = "\x81\x02{}\x81\x03[1]\x81\x01x\x82\x01x";
    websocket(upgrade, junk, sizeof junk - 1);
    UNTIL(seen(WORLD_EVENT_STREAM_ALIVE) == 4);
    assert_int_equal(seen(WORLD_EVENT_STREAM_EVENT), 0);
}

TEST(websocket_events_in_json_that_is_odd)
{
    static const char *const events[] = {
        "{\"event\":1,\"trace\":18446744073709551615}",
        "{\"event\":2.0,\"load\":1e999,\"mean\":NaN}",
        "\xEF\xBB\xBF{\"event\":3,\"text\":\"\\u0000 \\ud83d\"}\r\n",
    };
    char frames[256];
    size_t length = 0;
    for (size_t i = 0; i < 3; i++) {
        length += (size_t)snprintf(frames + length, sizeof frames - length, "\x81%c%s",
                                   (int)strlen(events[i]), events[i]);
    }
    websocket(upgrade, frames, length);
    UNTIL(seen(WORLD_EVENT_STREAM_EVENT) == 3);
    for (size_t i = 0; i < 3; i++) {
        assert_int_equal(nth(WORLD_EVENT_STREAM_EVENT, i)->stream.number, i + 1);
    }
}

TEST(a_thousand_openings_leave_nothing)
{
    fixture.server.serve = upgrade_falsely;
    for (int i = 0; i < 1000; i++) {
        fixture.count = 0;
        open_one(WEBSOCKET, 0);
        UNTIL(seen(WORLD_EVENT_STREAM_ENDED) == 1);
    }
    assert_true(fixture.arena.used < 65536);
}

EACH_TEST(set_up, tear_down)
