/* Tests which requests have the same form. */
#include "base/request_form.h"

#include "unit/test.h"

#include <string.h>

static uint32_t form_of(const char *head)
{
    return (uint32_t)request_form_of_head(head, strlen(head), "");
}

static uint64_t digits_of(const char *target)
{
    return request_digits_add(0, target, strlen(target));
}

TEST(form_has_the_numbers_of_path_and_query_apart)
{
    static const char head[] = "GET /v2/seats/1?row=23 HTTP/1.1\r\nAge: 4\r\n\r\n";
    uint64_t digits = request_form_of_head(head, strlen(head), "/v2") & REQUEST_FORM_DIGITS;

    assert_int_equal(digits, digits_of("/seats/1?row=23"));
    assert_int_equal(digits, request_digits_add(digits_of("1"), "23", 2));
    assert_int_not_equal(digits, digits_of("/seats/12?row=3"));
    assert_int_not_equal(digits, digits_of("/seats/23?row=1"));
    assert_int_not_equal(digits_of("/seats/0"), digits_of("/seats/"));
}

TEST(form_ignores_numbers_and_how_a_body_is_announced)
{
    uint64_t form = request_form("POST", "/seats/7", true, true, request_wording_add(0, "?a=b", 4));

    assert_int_equal(form_of("POST /seats/812?a=b HTTP/1.1\r\ncontent-LENGTH: 10\r\n\r\n"), form);
    assert_int_equal(form_of("POST /seats/1?a=b7 HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\n"),
                     form);
}

static uint64_t parameters_of(const char *head)
{
    return request_form_of_head(head, strlen(head), "") & REQUEST_FORM_PARAMETERS;
}

TEST(form_counts_the_parameters_that_have_a_value)
{
    assert_int_equal(parameters_of("GET /a=b HTTP/1.1\r\nA: b=c\r\n\r\n"), 0);
    assert_int_equal(parameters_of("GET /?&a&b=&c=d=e&f HTTP/1.1\r\nA: &b=c\r\n\r\n"),
                     request_parameters_part(2));
    assert_true(request_parameters_part(30) < request_parameters_part(31));
    assert_int_equal(request_parameters_part(32), REQUEST_FORM_PARAMETERS);
}

TEST(form_leaves_out_the_prefix_of_the_node)
{
    static const char head[] = "GET /blue/seats HTTP/1.1\r\n\r\n";

    assert_int_equal(request_form_of_head(head, strlen(head), "/blue"),
                     form_of("GET /seats HTTP/1.1\r\n\r\n"));
    uint64_t without = request_form_of_head(head, strlen(head), "/green");
    assert_int_equal(without & REQUEST_FORM_OUTLINE, form_of(head) & REQUEST_FORM_OUTLINE);
    assert_int_not_equal(without, form_of(head));
}

TEST(form_tells_what_a_retry_may_lose)
{
    uint64_t form = form_of("POST /seats?a HTTP/1.1\r\nContent-Length: 2\r\n\r\n{}");

    assert_int_not_equal(form_of("GET /seats?a HTTP/1.1\r\nContent-Length: 2\r\n\r\n{}"), form);
    assert_int_not_equal(form_of("POST /?a HTTP/1.1\r\nContent-Length: 2\r\n\r\n{}"), form);
    assert_int_not_equal(form_of("POST /seats? HTTP/1.1\r\nContent-Length: 2\r\n\r\n{}"), form);
    assert_int_not_equal(form_of("POST /seats?a HTTP/1.1\r\nContent-Length: 0\r\n\r\n"), form);
}

TEST(form_of_a_part_of_a_head_is_unknown)
{
    assert_int_equal(form_of(""), REQUEST_FORM_UNKNOWN);
    assert_int_equal(form_of("POST /seats HTTP/1.1\r\nHost: a\r\n"), REQUEST_FORM_UNKNOWN);
    assert_int_equal(form_of("X-Request-Id: 0-1\r\n\r\n"), REQUEST_FORM_UNKNOWN);
}
