/* Tests the connections of the client: which are reused, what libcurl may not do on them, and when
   they close. */
#include "http_fixture.h"
#include "unit/test.h"

#include <sys/resource.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

TEST(connections_are_reused)
{
    struct http_fixture *fixture = *state;

    for (int i = 0; i < 5; i++) {
        fixture_answered(fixture, i % 2 == 0 ? GET_THING : POST_REPEATABLE, 1);
        assert_int_equal(fixture->reports[fixture->report_count - 1].attempt.reused, i > 0);
    }
    fixture_answered(fixture, POST_THING, 2);
    assert_false(fixture->reports[fixture->report_count - 1].attempt.reused);
}

TEST(without_keepalive_each_has_its_own)
{
    struct http_fixture *fixture = *state;

    fixture->scenario.client.keepalive = false;
    fixture_renew_client(fixture);
    for (unsigned i = 1; i <= 3; i++) {
        fixture_answered(fixture, GET_THING, i);
        FIXTURE_UNTIL(fixture, fixture->server[0].ended == i);
    }
}

/* A request that must not run twice never depends on an idle connection, and leaves none behind. */
TEST(not_repeatable_has_its_own)
{
    struct http_fixture *fixture = *state;

    fixture_answered(fixture, GET_THING, 1);
    fixture_answered(fixture, POST_THING, 2);
    FIXTURE_UNTIL(fixture, fixture->server[0].ended == 1);
    fixture_answered(fixture, POST_THING, 3);
    fixture_answered(fixture, GET_THING, 3);
    assert_int_equal(fixture->server[0].connections->next->next->requests, 2);
}

TEST(clients_and_nodes_share_nothing)
{
    struct http_fixture *fixture = *state;

    for (int round = 0; round < 2; round++) {
        for (uint16_t pair = 0; pair < 4; pair++) {
            struct world_attempt attempt = fixture_attempt(fixture, GET_THING);
            attempt.client = pair / 2;
            attempt.node = pair % 2;
            (void)http_client_start(fixture->http, &attempt);
            const struct world_event *report = fixture_end(fixture);
            assert_int_equal(report->attempt.client, attempt.client);
            assert_int_equal(report->node, attempt.node);
        }
    }
    assert_int_equal(fixture->server[0].accepted, 2);
    assert_int_equal(fixture->server[1].accepted, 2);
    assert_int_equal(fixture->server[0].requests, 4);
}

static void answer_once_then_close(struct raw_connection *connection)
{
    if (connection->requests == 1) {
        raw_answer(connection);
        return;
    }
    raw_close(connection);
}

static void answer_once_then_reset(struct raw_connection *connection)
{
    if (connection->requests == 1) {
        raw_answer(connection);
        return;
    }
    raw_reset(connection);
}

/* libcurl would send the request again on a new connection, and nobody would know that it ran
   twice. */
static void assert_not_sent_again(struct http_fixture *fixture,
                                  void (*serve)(struct raw_connection *), size_t thing)
{
    struct raw_server *server = &fixture->server[0];
    unsigned accepted = server->accepted;
    unsigned requests = server->requests;

    server->serve = serve;
    http_client_drop(fixture->http, 0, 0);
    fixture_answered(fixture, GET_THING, accepted + 1);
    (void)fixture_start(fixture, thing);
    const struct world_event *report = fixture_end(fixture);
    assert_int_equal(report->attempt.outcome, OUTCOME_RESET);
    assert_true(report->attempt.sent);
    assert_true(report->attempt.reused);
    assert_false(report->attempt.begun);
    fixture_settle(fixture);
    assert_int_equal(server->requests, requests + 2);
    assert_int_equal(server->accepted, accepted + 1);
    fixture_answered(fixture, GET_THING, accepted + 2);
}

TEST(nothing_is_sent_again)
{
    static const size_t reusing[] = {GET_THING, HEAD_THING, PUT_NOTHING, POST_REPEATABLE};

    for (size_t i = 0; i < sizeof reusing / sizeof *reusing; i++) {
        assert_not_sent_again(*state, answer_once_then_close, reusing[i]);
        assert_not_sent_again(*state, answer_once_then_reset, reusing[i]);
    }
}

/* If the node is gone by then, that is no proof that the request was never sent. */
TEST(a_refusal_after_sending_is_a_reset)
{
    struct http_fixture *fixture = *state;

    fixture->server[0].serve = answer_once_then_close;
    fixture_answered(fixture, GET_THING, 1);
    raw_server_close_listener(&fixture->server[0]);
    (void)fixture_start(fixture, GET_THING);
    const struct world_event *report = fixture_end(fixture);
    assert_int_equal(report->attempt.outcome, OUTCOME_RESET);
    assert_true(report->attempt.sent);
}

/* Of several idle connections each may be dead, and not one may hide it. */
TEST(other_idle_connections_do_not_help)
{
    struct http_fixture *fixture = *state;
    struct attempt_ref refs[3];

    fixture_hold(fixture, 3, refs);
    for (size_t i = 0; i < 3; i++) {
        raw_answer(fixture->held[i]);
        (void)fixture_end(fixture);
    }
    fixture->server[0].serve = answer_once_then_close;
    (void)fixture_start(fixture, GET_THING);
    assert_int_equal(fixture_end(fixture)->attempt.outcome, OUTCOME_RESET);
    fixture_settle(fixture);
    assert_int_equal(fixture->server[0].requests, 4);
    assert_int_equal(fixture->server[0].accepted, 3);
}

static time_t seconds_ahead;

/* This replaces the function of the C library, so that libcurl believes it, too. */
/* NOLINTNEXTLINE(readability-inconsistent-declaration-parameter-name): theirs are reserved names */
int clock_gettime(clockid_t clock, struct timespec *time)
{
    int result = (int)syscall(SYS_clock_gettime, clock, time);
    time->tv_sec += seconds_ahead;
    return result;
}

/* libcurl would give it up after 118 s, and the node be asked for another one. */
TEST(idle_connection_of_any_age)
{
    struct http_fixture *fixture = *state;

    fixture_answered(fixture, GET_THING, 1);
    seconds_ahead = 3600;
    (void)fixture_start(fixture, GET_THING);
    seconds_ahead = 0;
    assert_int_equal(fixture_end(fixture)->attempt.outcome, OUTCOME_ANSWER);
    assert_int_equal(fixture->server[0].accepted, 1);
}

TEST(idle_connection_closed_by_the_node)
{
    struct http_fixture *fixture = *state;

    fixture_answered(fixture, GET_THING, 1);
    raw_close(fixture->server[0].connections);
    fixture_answered(fixture, GET_THING, 2);
    raw_close(fixture->server[0].connections);
    fixture_settle(fixture);
    fixture_answered(fixture, GET_THING, 3);
}

/* libcurl alone would use these two, and fail. */
TEST(idle_connection_reset_by_the_node)
{
    struct http_fixture *fixture = *state;

    fixture_answered(fixture, GET_THING, 1);
    raw_reset(fixture->server[0].connections);
    fixture_settle(fixture);
    fixture_answered(fixture, GET_THING, 2);
}

TEST(idle_connection_with_unasked_bytes)
{
    struct http_fixture *fixture = *state;

    fixture_answered(fixture, GET_THING, 1);
    raw_send(fixture->server[0].connections, "HTTP/1.1 408 Request Timeout\r\n\r\n");
    fixture_settle(fixture);
    fixture_answered(fixture, GET_THING, 2);
    assert_int_equal(fixture->server[0].ended, 1);
}

TEST(drop_closes_idle_connections_now)
{
    struct http_fixture *fixture = *state;

    http_client_drop(fixture->http, 0, 0);
    fixture_answered(fixture, GET_THING, 1);
    http_client_drop(fixture->http, 1, 0);
    http_client_drop(fixture->http, 0, 1);
    fixture_settle(fixture);
    assert_int_equal(fixture->server[0].ended, 0);
    http_client_drop(fixture->http, 0, 0);
    FIXTURE_UNTIL(fixture, fixture->server[0].ended == 1);
    fixture_answered(fixture, GET_THING, 2);
    fixture_answered(fixture, GET_THING, 2);
}

TEST(drop_lets_busy_ones_finish)
{
    struct http_fixture *fixture = *state;
    struct raw_server *server = &fixture->server[0];
    struct attempt_ref refs[3];

    fixture_hold(fixture, 3, refs);
    raw_answer(fixture->held[0]);
    (void)fixture_end(fixture);
    http_client_drop(fixture->http, 0, 0);
    /* The idle connection closes now, although others are busy. */
    FIXTURE_UNTIL(fixture, fixture->held[0]->ended);
    assert_int_equal(server->ended, 1);

    server->serve = raw_answer;
    fixture_answered(fixture, GET_THING, 4);
    for (size_t i = 1; i < 3; i++) {
        raw_answer(fixture->held[i]);
        const struct world_event *report = fixture_end(fixture);
        assert_int_equal(report->attempt.outcome, OUTCOME_ANSWER);
        assert_int_equal(report->attempt.ref.id, refs[i].id);
        /* Each closes as soon as its own attempt is over. */
        FIXTURE_UNTIL(fixture, fixture->held[i]->ended);
        assert_int_equal(server->ended, 1 + i);
    }
    fixture_answered(fixture, GET_THING, 4);
}

static unsigned most_attempts(void)
{
    struct rlimit limit;
    assert_int_equal(getrlimit(RLIMIT_NOFILE, &limit), 0);
    limit.rlim_cur = limit.rlim_max;
    assert_int_equal(setrlimit(RLIMIT_NOFILE, &limit), 0);
    return limit.rlim_cur >= 4500 ? 2000 : (unsigned)(limit.rlim_cur - 200) / 2;
}

static void keep_quiet(struct raw_connection *connection)
{
    (void)connection;
}

TEST(two_thousand_at_once)
{
    struct http_fixture *fixture = *state;
    struct raw_server *server = &fixture->server[0];
    unsigned count = most_attempts();
    unsigned char told[2001] = {};

    server->serve = keep_quiet;
    for (unsigned i = 0; i < count; i++) {
        (void)fixture_start(fixture, i % 10 == 0 ? POST_THING : GET_THING);
    }
    assert_int_equal(http_client_in_flight(fixture->http), count);
    FIXTURE_UNTIL(fixture, server->requests == count);
    assert_int_equal(server->accepted, count);
    for (struct raw_connection *each = server->connections; each != nullptr; each = each->next) {
        raw_answer(each);
    }
    FIXTURE_UNTIL(fixture, fixture->report_count == count);
    for (unsigned i = 0; i < count; i++) {
        assert_int_equal(fixture->reports[i].attempt.outcome, OUTCOME_ANSWER);
        assert_int_equal(fixture->reports[i].attempt.body_hash, HASH_OF_HELLO);
        told[fixture->reports[i].attempt.ref.id]++;
    }
    for (unsigned id = 1; id <= count; id++) {
        assert_int_equal(told[id], 1);
    }
    server->serve = raw_answer;
    fixture_answered(fixture, GET_THING, count);
    http_client_drop(fixture->http, 0, 0);
    FIXTURE_UNTIL(fixture, server->ended == count);
}

EACH_TEST(http_fixture_setup, http_fixture_teardown)
