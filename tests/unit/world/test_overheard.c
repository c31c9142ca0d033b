/* What the first packet of an answer tells of its body. */
#include "unit/test.h"

#include "world/http/overheard.h"

#include <string.h>

#define HEAD        "HTTP/1.1 200 OK\r\n"
#define CHUNKED     HEAD "Transfer-Encoding: chunked\r\n\r\n"
#define HASH_OF_ABC UINT64_C(0xba7816bf8f01cfea) /* Source: FIPS 180-2, appendix B.1. */

static void check(const char *bytes, uint32_t length, uint64_t hash, bool may_go_on)
{
    struct overheard_body body = overheard_read_body(bytes, strlen(bytes));

    assert_int_equal(body.length, length);
    assert_int_equal(body.hash, hash);
    assert_int_equal(body.may_go_on, may_go_on);
}

TEST(a_body_that_comes_with_its_head_is_known)
{
    check(HEAD "content-length: 3\r\n\r\nabc" HEAD, 3, HASH_OF_ABC, false);
    check(CHUNKED "3\r\nabc\r\n0\r\n\r\n", 3, HASH_OF_ABC, false);
}

TEST(of_others_the_length_or_the_beginning_is)
{
    check(HEAD "Content-Length: 9\r\n\r\nabc", 9, 0, false);
    check(HEAD "\r\nabc", 3, HASH_OF_ABC, true);
    check(CHUNKED "3\r\nabc", 3, HASH_OF_ABC, true);
}

static bool is_html(const char *bytes)
{
    return overheard_read_body(bytes, strlen(bytes)).is_html;
}

TEST(only_the_head_tells_a_page_for_people)
{
    assert_true(is_html(HEAD "content-type:Text/HTML; charset=utf-8\r\n\r\n"));
    assert_true(is_html(HEAD "Content-Encoding: gzip\r\nContent-Type: text/html\r\n\r\n"));
    assert_false(is_html(HEAD "Content-Type: text/plain\r\n\r\n\nContent-Type: text/html"));
    assert_false(is_html(HEAD "Content-Type:\r\n\r\n"));
}

TEST(what_is_cut_compressed_or_absurd_tells_nothing)
{
    check(HEAD "Content-Length: 3\r\n", 0, 0, false);
    check(HEAD "Content-Length: 3\r\nContent-Encoding: gzip\r\n\r\nabc", 0, 0, false);
    check(HEAD "Content-Length: -1\r\n\r\nabc", 0, 0, false);
    check(CHUNKED, 0, 0, false);
    check(CHUNKED "4\r\nabc", 0, 0, false);
    check(CHUNKED "ffffffffffffffffff\r\nabc", 0, 0, false);
}

TEST(a_head_alone_tells_that_its_body_is_open_ended)
{
    assert_true(overheard_read_body(HEAD "\r\n", strlen(HEAD "\r\n")).is_open_ended);
    assert_false(overheard_read_body(CHUNKED, strlen(CHUNKED)).is_open_ended);
}

static bool is_bare(const char *bytes)
{
    return overheard_is_bare_head(bytes, strlen(bytes));
}

TEST(a_head_is_bare_only_if_a_body_is_owed)
{
    assert_true(is_bare(CHUNKED));
    assert_true(is_bare(HEAD "Content-Length: 2\r\n\r\n"));
    assert_false(is_bare(HEAD "Content-Length: 1\r\n\r\n"));
    assert_false(is_bare(HEAD "Content-Length: 0\r\n\r\n"));
    assert_false(is_bare(HEAD "Content-Length: 2\r\n\r\na"));
    assert_false(is_bare(HEAD "Content-Length: 2\r\n"));
    assert_false(is_bare(HEAD "\r\n"));
    assert_false(is_bare(CHUNKED "0\r\n\r\n"));
}
