/* Tests the reading of request numbers, alone and in streams of HTTP that come in pieces. */
#include "base/request_id.h"

#include "unit/test.h"

#include <string.h>

TEST(request_ids)
{
    static const char *const wrong[] = {
        "",    "-",    "1",    "1-",   "-1",           "1-2-3",        "a-1",
        "1-b", "+1-1", " 1-1", "1-1 ", "4294967295-0", "0-4294967295", "18446744073709551616-1"};
    uint32_t run = 9;
    uint32_t number = 9;

    assert_true(request_id_parse("0-0", &run, &number));
    assert_int_equal(run, 0);
    assert_int_equal(number, 0);
    assert_true(request_id_parse("12-4294967294", &run, &number));
    assert_int_equal(run, 12);
    assert_true(number == UINT32_MAX - 1);
    assert_false(request_id_parse(nullptr, &run, &number));
    for (size_t i = 0; i < sizeof wrong / sizeof wrong[0]; i++) {
        assert_false(request_id_parse(wrong[i], &run, &number));
    }
}

#define FOUND_MAX 8

struct found {
    uint32_t runs[FOUND_MAX];
    uint32_t numbers[FOUND_MAX];
    size_t count;
};

static void feed(struct request_id_search *search, struct found *found, const char *at, size_t size)
{
    const char *end = at + size;
    while (request_id_next(search, &at, end, &found->runs[found->count],
                           &found->numbers[found->count])) {
        found->count++;
        assert_true(found->count < FOUND_MAX);
    }
    assert_ptr_equal(at, end);
}

/* The stream must give these numbers whether it comes whole, cut in two anywhere, or byte by
   byte. */
static void expect(const char *stream, size_t count, const uint32_t *numbers)
{
    size_t size = strlen(stream);
    for (size_t cut = 0; cut <= size + 1; cut++) {
        struct request_id_search search = {.length = 0};
        struct found found = {.count = 0};
        if (cut <= size) {
            feed(&search, &found, stream, cut);
            feed(&search, &found, stream + cut, size - cut);
        }
        for (size_t i = 0; cut > size && i < size; i++) {
            feed(&search, &found, stream + i, 1);
        }
        assert_int_equal(found.count, count);
        for (size_t i = 0; i < count; i++) {
            assert_int_equal(found.runs[i], 3);
            assert_int_equal(found.numbers[i], numbers[i]);
        }
    }
}

TEST(found_in_requests_that_follow_each_other)
{
    static const uint32_t numbers[] = {17, 4294967294, 5, 6};
    expect("GET /a HTTP/1.1\r\nHost: x\r\nX-Request-Id: 3-17\r\n\r\n"
           "POST /b HTTP/1.1\r\nx-request-id:3-4294967294\r\nContent-Length: 4\r\n\r\nbody"
           "GET /c HTTP/1.1\nX-REQUEST-ID: \t 3-5 \t\r\nHost: x\r\n\r\n"
           "GET /d HTTP/1.1\r\nX-Request-ID: 3-6\r\n\r\nX-Request-Id: 3-7",
           4, numbers);
}

TEST(the_twin_counts_once_and_also_alone)
{
    static const uint32_t numbers[] = {1, 2};
    expect("GET /a HTTP/1.1\r\nX-Request-Id: 3-1\r\nBascule-Request-Id: 3-1\r\n\r\n"
           "GET /b HTTP/1.1\r\nX-Request-Id: 5f0c8f3a\r\nbascule-request-id: 3-2\r\n\r\n",
           2, numbers);
}

TEST(what_is_no_number_of_ours_is_passed_over)
{
    static const uint32_t one[] = {8};
    expect("GET /?X-Request-Id: 3-1 HTTP/1.1\r\nNot-X-Request-Id: 3-2\r\nX-Request-Idx: 3-3\r\n"
           "X-Request-Id: 5f0c8f3a-8d0b-4a35-9f0e-0123456789ab\r\nX-Request-Id: 3 -4\r\n"
           "X-Request-Id:\r\n\r\n\nX-Request-\nX-Request-Id: 3-8\r\n",
           1, one);
}
