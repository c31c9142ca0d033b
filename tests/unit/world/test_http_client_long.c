/* Tests answers that are very long: a body is read to its end, headers are not. */
#include "world/http/client.h"

#include "http_fixture.h"
#include "unit/test.h"

#include <openssl/evp.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum {
    BLOCK = 64 * 1024,
    BODY_BLOCKS = 300, /* That makes 19 MiB. */
};

static struct raw_connection *asker;

static void keep_asker(struct raw_connection *connection)
{
    asker = connection;
}

static struct attempt_ref asked(struct http_fixture *fixture)
{
    unsigned before = fixture->server[0].requests;

    fixture->server[0].serve = keep_asker;
    struct attempt_ref ref = fixture_start(fixture, GET_THING);
    FIXTURE_UNTIL(fixture, fixture->server[0].requests == before + 1);
    return ref;
}

/* Sends all of it, or as much as the client takes before its attempt has ended. */
static void pour(struct http_fixture *fixture, const char *bytes, size_t length)
{
    nanos limit = loop_clock() + 30 * NANOS_PER_S;
    size_t reports = fixture->report_count;
    size_t sent = 0;

    while (sent < length && fixture->report_count == reports) {
        assert_true(loop_clock() < limit);
        long taken = raw_send_some(asker, bytes + sent, length - sent);
        sent += taken > 0 ? (size_t)taken : 0;
        fixture_turn(fixture, 0);
    }
}

static uint64_t first_bytes_of(const unsigned char *hash)
{
    uint64_t first_bytes = 0;

    for (size_t i = 0; i < sizeof first_bytes; i++) {
        first_bytes = first_bytes << 8 | hash[i];
    }
    return first_bytes;
}

/* The body is only hashed, which takes no memory. */
TEST(body)
{
    struct http_fixture *fixture = *state;
    EVP_MD_CTX *digest = EVP_MD_CTX_new();
    unsigned char hash[EVP_MAX_MD_SIZE];
    char head[128];
    char *block = calloc(1, BLOCK);

    assert_non_null(block);
    assert_int_equal(EVP_DigestInit_ex(digest, EVP_sha256(), nullptr), 1);
    (void)snprintf(head, sizeof head, "HTTP/1.1 200 OK\r\nContent-Length: %d\r\n\r\n",
                   BODY_BLOCKS * BLOCK);
    struct attempt_ref ref = asked(fixture);
    raw_send(asker, head);
    for (int i = 0; i < BODY_BLOCKS; i++) {
        memset(block, i, BLOCK);
        assert_int_equal(EVP_DigestUpdate(digest, block, BLOCK), 1);
        assert_int_equal(fixture->report_count, 0);
        pour(fixture, block, BLOCK);
    }
    FIXTURE_UNTIL(fixture, fixture->report_count == 1);
    assert_int_equal(fixture->reports[0].attempt.ref.id, ref.id);
    assert_int_equal(fixture->reports[0].attempt.outcome, OUTCOME_ANSWER);
    assert_int_equal(fixture->reports[0].attempt.answer.length, BODY_BLOCKS * BLOCK);
    assert_int_equal(EVP_DigestFinal_ex(digest, hash, nullptr), 1);
    assert_int_equal(fixture->reports[0].attempt.body_hash, first_bytes_of(hash));
    EVP_MD_CTX_free(digest);
    free(block);
}

/* Whatever a node pours out, a turn of the world ends, and the next one comes at once. */
TEST(flood)
{
    struct http_fixture *fixture = *state;
    char *block = calloc(1, BLOCK);
    size_t waiting = 0;

    assert_non_null(block);
    (void)asked(fixture);
    raw_send(asker, "HTTP/1.1 200 OK\r\n\r\n");
    for (long taken = 1; taken > 0; waiting += (size_t)taken) {
        taken = raw_send_some(asker, block, BLOCK);
        assert_true(taken >= 0);
    }
    free(block);
    raw_close(asker);
    while (loop_wait(fixture->loop, 0) > 0) {
    }
    assert_int_equal(http_client_deadline(fixture->http), 0);
    http_client_poll(fixture->http, loop_clock());
    assert_int_equal(fixture->report_count, 0);
    assert_int_equal(fixture_end(fixture)->attempt.outcome, OUTCOME_ANSWER);
    assert_int_equal(fixture->reports[0].attempt.answer.length, waiting);
    assert_true(http_client_deadline(fixture->http) > 0);
}

static enum outcome outcome_of_headers(struct http_fixture *fixture, const char *headers)
{
    (void)asked(fixture);
    size_t before = fixture->report_count;
    pour(fixture, headers, strlen(headers));
    if (fixture->report_count == before) {
        raw_send(asker, "\r\n");
    }
    FIXTURE_UNTIL(fixture, fixture->report_count == before + 1);
    return fixture->reports[before].attempt.outcome;
}

static enum outcome outcome_of_line(struct http_fixture *fixture, size_t length)
{
    static const char beginning[] = "HTTP/1.1 200 OK\r\nContent-Length: 0\r\nX-Long: ";
    size_t room = sizeof beginning + length + 2;
    char *headers = calloc(1, room);

    assert_non_null(headers);
    (void)snprintf(headers, room, "%s%0*d\r\n", beginning, (int)length, 0);
    enum outcome outcome = outcome_of_headers(fixture, headers);
    free(headers);
    return outcome;
}

/* The node has answered, and this client cannot read it: that is no reset. */
TEST(header_line)
{
    assert_int_equal(outcome_of_line(*state, 60000), OUTCOME_ANSWER);
    assert_int_equal(outcome_of_line(*state, 110000), OUTCOME_TRUNCATED);
    assert_int_equal(outcome_of_line(*state, 1000000), OUTCOME_TRUNCATED);
}

/* Sends many short lines, then one longer one. */
static enum outcome outcome_of_lines(struct http_fixture *fixture, size_t count, size_t last)
{
    char *headers = calloc(1, 128 + count * 100 + last);
    char *at = headers;

    assert_non_null(headers);
    at += sprintf(at, "HTTP/1.1 200 OK\r\nContent-Length: 0\r\n");
    for (size_t i = 0; i < count; i++) {
        at += sprintf(at, "X-Header: %088zu\r\n", i);
    }
    (void)sprintf(at, "X-Last: %0*d\r\n", (int)last, 0);
    enum outcome outcome = outcome_of_headers(fixture, headers);
    free(headers);
    return outcome;
}

TEST(many_header_lines)
{
    assert_int_equal(outcome_of_lines(*state, 2000, 1), OUTCOME_ANSWER);
    assert_int_equal(outcome_of_lines(*state, 10000, 1), OUTCOME_TRUNCATED);
    assert_int_equal(outcome_of_lines(*state, 2040, 102000), OUTCOME_TRUNCATED);
}

EACH_TEST(http_fixture_setup, http_fixture_teardown)
