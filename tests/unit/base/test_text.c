/* Tests the string builder, and the search for the word that was meant. */
#include "base/text.h"

#include "unit/aborts.h"
#include "unit/test.h"

#include <string.h>

TEST(text_grows_until_full)
{
    char buffer[8];
    struct text text;

    memset(buffer, 'x', sizeof(buffer));
    text_init(&text, buffer, sizeof(buffer));
    assert_string_equal(text.data, "");
    text_add(&text, "abc");
    text_add(&text, "");
    text_printf(&text, "%d", 4567);
    assert_string_equal(text.data, "abc4567");
    assert_int_equal(text.length, 7);
    assert_false(text.overflowed);
    text_add(&text, "");
    text_printf(&text, "%s", "");
    assert_false(text.overflowed);
}

TEST(overflow_is_sticky)
{
    char buffer[6];
    struct text text;

    text_init(&text, buffer, sizeof(buffer));
    text_add(&text, "abcdefgh");
    assert_true(text.overflowed);
    assert_string_equal(text.data, "abcde");
    assert_int_equal(text.length, 5);
    text.length = 2; /* There is room again, but the text must still refuse. */
    buffer[2] = '\0';
    text_add(&text, "z");
    text_add_bytes(&text, "z", 1);
    text_printf(&text, "z");
    assert_string_equal(text.data, "ab");
}

TEST(printf_overflow_keeps_what_fits)
{
    char buffer[6];
    struct text text;

    text_init(&text, buffer, sizeof(buffer));
    text_add(&text, "ab");
    text_printf(&text, "%d", 123);
    assert_false(text.overflowed);
    text_init(&text, buffer, sizeof(buffer));
    text_add(&text, "ab");
    text_printf(&text, "%d", 1234);
    assert_true(text.overflowed);
    assert_string_equal(text.data, "ab123");
    assert_int_equal(text.length, 5);
}

TEST(smallest_buffer_holds_nothing)
{
    char buffer[2] = {'x', 'y'};
    struct text text;

    text_init(&text, buffer, 1);
    text_add(&text, "");
    assert_false(text.overflowed);
    text_add(&text, "a");
    assert_true(text.overflowed);
    assert_string_equal(text.data, "");
    assert_int_equal(buffer[1], 'y');
}

static void init_without_room(void *argument)
{
    text_init(argument, (char[1]){'x'}, 0);
}

TEST(no_buffer_is_a_check_failure)
{
    struct text text;

    assert_true(call_aborts(init_without_room, &text));
}

TEST(bytes_may_hold_nul)
{
    char buffer[8];
    struct text text;

    text_init(&text, buffer, sizeof(buffer));
    text_add_bytes(&text, "a\0bcd", 3);
    text_add_bytes(&text, nullptr, 0);
    assert_int_equal(text.length, 3);
    assert_memory_equal(text.data, "a\0b", 4);
}

TEST(equal_and_prefix)
{
    assert_true(text_equal("kill", "kill"));
    assert_false(text_equal("kill", "kil"));
    assert_false(text_equal(nullptr, ""));
    assert_false(text_equal("", nullptr));
    assert_true(text_equal(nullptr, nullptr));
    assert_true(text_has_prefix("bascule/report", "bascule/"));
    assert_true(text_has_prefix("any", ""));
    assert_false(text_has_prefix("bas", "bascule"));
    assert_false(text_has_prefix("Bascule", "bas"));
}

TEST(distance_counts_edits)
{
    assert_int_equal(text_distance("", ""), 0);
    assert_int_equal(text_distance("kill", "kill"), 0);
    assert_int_equal(text_distance("", "abc"), 3);
    assert_int_equal(text_distance("abc", ""), 3);
    assert_int_equal(text_distance("kill", "kil"), 1);
    assert_int_equal(text_distance("kill", "skill"), 1);
    assert_int_equal(text_distance("kill", "bill"), 1);
    assert_int_equal(text_distance("kill", "ikll"), 1);
    assert_int_equal(text_distance("abcd", "badc"), 2);
    assert_int_equal(text_distance("kitten", "sitting"), 3);
    assert_int_equal(text_distance("Kill", "kill"), 1);
    /* This is the restricted distance, in which a swapped pair is not edited again. */
    assert_int_equal(text_distance("ca", "abc"), 3);
}

TEST(distance_is_symmetric_and_bounded)
{
    char long_word[65];

    assert_int_equal(text_distance("blackhole", "blakchoel"),
                     text_distance("blakchoel", "blackhole"));
    memset(long_word, 'a', sizeof(long_word));
    long_word[64] = '\0';
    assert_int_equal(text_distance(long_word, long_word), SIZE_MAX);
    assert_int_equal(text_distance(long_word, ""), SIZE_MAX);
    assert_int_equal(text_distance("", long_word), SIZE_MAX);
    long_word[63] = '\0';
    assert_int_equal(text_distance(long_word, long_word), 0);
    assert_int_equal(text_distance(long_word, ""), 63);
    assert_int_equal(text_distance("b", long_word), 63);
}

TEST(nearest_suggests_only_what_is_near)
{
    static const char *const words[] = {"kill", "hang", "restart", "slow", "slew"};
    static const size_t count = sizeof(words) / sizeof(words[0]);

    assert_string_equal(text_nearest("kil", words, count), "kill");
    assert_string_equal(text_nearest("kill", words, count), "kill");
    assert_string_equal(text_nearest("khlil", words, count), "kill");
    assert_string_equal(text_nearest("rsetatr", words, count), "restart");
    assert_null(text_nearest("rxyzart", words, count));
    assert_null(text_nearest("partition", words, count));
    /* The first of two equally near words wins. */
    assert_string_equal(text_nearest("slw", words, count), "slow");
    assert_null(text_nearest("kill", words, 0));
    assert_null(text_nearest("", words, count));
}

TEST(equal_caseless)
{
    assert_true(text_equal_caseless("Idempotency-Key", "idempotency-kEY"));
    assert_true(text_equal_caseless("", ""));
    assert_false(text_equal_caseless("key", "keys"));
    assert_false(text_equal_caseless("keys", "key"));
    assert_false(text_equal_caseless("[", "{"));
}
