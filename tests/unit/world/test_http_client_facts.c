/* Tests what is told of an answer beside its status. */
#include "world/http/client.h"

#include "http_fixture.h"
#include "unit/test.h"
#include "world/http/client_media_types.h"

#include <stdio.h>
#include <string.h>

enum { GET_PLAIN, HEAD_PLAIN, GET_RIGHT, HEAD_RIGHT, REQUESTS };

static const struct traffic_request requests[REQUESTS] = {
    [GET_PLAIN] = {.method = METHOD_GET, .path = "/kv/a", .idempotent = true},
    [HEAD_PLAIN] = {.method = METHOD_HEAD, .path = "/kv/a", .idempotent = true},
    [GET_RIGHT] = {.method = METHOD_GET,
                   .path = "/kv/a",
                   .idempotent = true,
                   .right = {.given = true, .has = "seat", .field = "id"}},
    [HEAD_RIGHT] = {.method = METHOD_HEAD,
                    .path = "/kv/a",
                    .idempotent = true,
                    .right = {.given = true, .has = "seat"}},
};

static struct arena journal; /* Texts of events live there. */

static int set_up(void **state)
{
    struct http_fixture *fixture;

    if (http_fixture_setup(state) != 0) {
        return -1;
    }
    fixture = *state;
    fixture->scenario.traffic = (struct traffic){.requests = requests, .request_count = REQUESTS};
    fixture_renew_client(fixture);
    arena_init(&journal, 0);
    http_client_tell_media_types(fixture->http, &journal);
    return 0;
}

static int tear_down(void **state)
{
    int result = http_fixture_teardown(state);
    arena_done(&journal);
    return result;
}

static struct answer_facts facts_of(struct http_fixture *fixture, size_t request,
                                    void (*serve)(struct raw_connection *))
{
    struct world_attempt attempt = fixture_attempt(fixture, 0);
    attempt.what = &requests[request];
    fixture->server[0].serve = serve;
    (void)http_client_start(fixture->http, &attempt);
    const struct world_event *report = fixture_end(fixture);
    assert_int_equal(report->attempt.outcome, OUTCOME_ANSWER);
    assert_true((report->attempt.answer.flags & ANSWER_TOLD) != 0);
    return report->attempt.answer;
}

static struct answer_facts ask(struct http_fixture *fixture, size_t request, const char *answer)
{
    fixture->server[0].answer = answer;
    return facts_of(fixture, request, raw_answer);
}

static struct answer_facts ask_and_close(struct http_fixture *fixture, size_t request,
                                         const char *answer)
{
    fixture->server[0].answer = answer;
    return facts_of(fixture, request, raw_answer_and_close);
}

TEST(media_type_and_length)
{
    struct answer_facts page = ask(*state, GET_PLAIN,
                                   "HTTP/1.1 200 OK\r\nContent-Type: Text/HTML; charset=utf-8\r\n"
                                   "Content-Length: 5\r\n\r\nhello");
    assert_string_equal(page.media_type, "text/html");
    assert_int_equal(page.length, 5);
    assert_int_equal(page.flags, ANSWER_TOLD);
    assert_int_equal(page.body, BODY_UNJUDGED);
    struct answer_facts other = ask(*state, GET_PLAIN,
                                    "HTTP/1.1 404 X\r\nContent-Type: text/html\r\n"
                                    "Transfer-Encoding: chunked\r\n\r\n2\r\nno\r\n0\r\n\r\n");
    assert_ptr_equal(other.media_type, page.media_type);
    assert_int_equal(other.length, 2);
    assert_int_equal(other.flags, ANSWER_TOLD);
    assert_null(ask(*state, GET_PLAIN, "HTTP/1.1 200 OK\r\nContent-Length: 1\r\n\r\nx").media_type);
}

/* A server that names a new media type each time gets no more memory for it. */
TEST(media_types_without_end)
{
    char answer[512];
    size_t used = 0;

    for (int i = 0; i < MEDIA_TYPES_MAX + 20; i++) {
        (void)snprintf(answer, sizeof answer,
                       "HTTP/1.1 200 OK\r\nContent-Length: 0\r\nContent-Type: a/%0300d\r\n\r\n", i);
        memcpy(strstr(answer, "a/") + 2, &(char[]){(char)('0' + i / 10), (char)('0' + i % 10)}, 2);
        struct answer_facts facts = ask(*state, GET_PLAIN, answer);
        assert_int_equal(strcmp(facts.media_type, MEDIA_TYPE_OTHER) == 0, i >= MEDIA_TYPES_MAX);
        assert_true(strlen(facts.media_type) <= MEDIA_TYPE_BYTES_MAX);
        if (i == MEDIA_TYPES_MAX) {
            used = journal.used;
        }
    }
    assert_int_equal(journal.used, used);
}

TEST(hollow)
{
    static const char empty[] = "HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n";
    static const char array[] = "HTTP/1.1 200 OK\r\nContent-Length: 3\r\n\r\n[ ]";

    assert_int_equal(ask(*state, GET_PLAIN, empty).flags, ANSWER_TOLD | ANSWER_HOLLOW);
    assert_int_equal(ask(*state, GET_PLAIN, array).flags, ANSWER_TOLD | ANSWER_HOLLOW);
    assert_int_equal(ask(*state, HEAD_PLAIN, array).flags, ANSWER_TOLD);
    assert_int_equal(ask(*state, GET_PLAIN, "HTTP/1.1 204 No\r\n\r\n").flags, ANSWER_TOLD);
    assert_int_equal(ask(*state, GET_PLAIN, "HTTP/1.1 304 Same\r\n\r\n").flags, ANSWER_TOLD);
}

TEST(open_ended)
{
    static const char open[] = "HTTP/1.0 200 OK\r\n\r\nhello";
    static const char closed[] = "HTTP/1.0 200 OK\r\nContent-Length: 5\r\n\r\nhello";

    struct answer_facts facts = ask_and_close(*state, GET_PLAIN, open);
    assert_int_equal(facts.flags, ANSWER_TOLD | ANSWER_OPEN_ENDED);
    assert_int_equal(facts.length, 5);
    assert_int_equal(ask_and_close(*state, GET_PLAIN, closed).flags, ANSWER_TOLD);
    assert_int_equal(ask(*state, HEAD_PLAIN, "HTTP/1.1 200 OK\r\n\r\n").flags, ANSWER_TOLD);
}

TEST(encoded)
{
    static const char gzip[] =
        "HTTP/1.1 200 OK\r\nContent-Encoding: gzip\r\nContent-Length: 4\r\n\r\nseat";
    static const char identity[] =
        "HTTP/1.1 200 OK\r\nContent-Encoding: Identity\r\nContent-Length: 4\r\n\r\nseat";

    assert_int_equal(ask(*state, GET_PLAIN, gzip).flags, ANSWER_TOLD | ANSWER_ENCODED);
    assert_int_equal(ask(*state, GET_PLAIN, identity).flags, ANSWER_TOLD);
    assert_int_equal(ask(*state, GET_RIGHT, gzip).body, BODY_UNJUDGED);
    assert_int_equal(ask(*state, GET_RIGHT, identity).body, BODY_WRONG);
}

TEST(right_body)
{
    static const char right[] =
        "HTTP/1.1 200 OK\r\nContent-Length: 20\r\n\r\n{\"id\":1,\"is\":\"seat\"}";
    static const char wrong[] =
        "HTTP/1.1 200 OK\r\nContent-Length: 20\r\n\r\n{\"id\":0,\"is\":\"seat\"}";

    assert_int_equal(ask(*state, GET_RIGHT, right).body, BODY_RIGHT);
    assert_int_equal(ask(*state, GET_RIGHT, wrong).body, BODY_WRONG);
    assert_int_equal(ask(*state, GET_PLAIN, wrong).body, BODY_UNJUDGED);
    assert_int_equal(ask(*state, GET_RIGHT, "HTTP/1.1 204 No\r\n\r\n").body, BODY_WRONG);
    assert_int_equal(ask(*state, HEAD_RIGHT, right).body, BODY_UNJUDGED);
    assert_int_equal(ask(*state, GET_RIGHT, "HTTP/1.1 304 Same\r\n\r\n").body, BODY_UNJUDGED);
}

/* Returns the node that a 307 with such a Location leads to, or NODE_NONE. */
static uint16_t redirected(struct http_fixture *fixture, const char *location)
{
    char answer[512];

    (void)snprintf(answer, sizeof answer,
                   "HTTP/1.1 307 X\r\nLocation: %s\r\nContent-Length: 0\r\n\r\n", location);
    struct answer_facts facts = ask(fixture, GET_PLAIN, answer);
    return (facts.flags & ANSWER_LEADS_ON) != 0 ? facts.leads_to : NODE_NONE;
}

static uint16_t redirected_to(struct http_fixture *fixture, const char *host, unsigned port)
{
    char location[256];

    (void)snprintf(location, sizeof location, "http://%s:%u/kv/a?b=c", host, port);
    return redirected(fixture, location);
}

TEST(leads_to_a_node)
{
    struct http_fixture *fixture = *state;
    unsigned first = fixture->server[0].port;
    unsigned second = fixture->server[1].port;

    assert_int_equal(redirected_to(fixture, "127.0.0.1", second), 1);
    assert_int_equal(redirected_to(fixture, "LocalHost", second), 1);
    assert_int_equal(redirected_to(fixture, "[::1]", second), 1);
    assert_int_equal(redirected_to(fixture, "127.0.0.1", first), 0);
    assert_int_equal(redirected(fixture, "/login"), 0);
    assert_int_equal(redirected(fixture, "../b"), 0);
    assert_int_equal(redirected_to(fixture, "127.0.0.1", 1), NODE_NONE);
    assert_int_equal(redirected_to(fixture, "0.0.0.0", second), 1);
    assert_int_equal(redirected_to(fixture, "its-own-name", second), 1);
    assert_int_equal(redirected(fixture, "http://127.0.0.1/"), NODE_NONE);
    assert_int_equal(redirected(fixture, "http://:::/"), NODE_NONE);
    assert_int_equal(redirected(fixture, ""), NODE_NONE);
    struct answer_facts created =
        ask(fixture, GET_PLAIN, "HTTP/1.1 201 X\r\nLocation: /kv/b\r\nContent-Length: 1\r\n\r\n1");
    assert_int_equal(created.flags, ANSWER_TOLD);
}

EACH_TEST(set_up, tear_down)
