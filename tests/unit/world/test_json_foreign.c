/* Tests JSON as others write it. Each case has the input and what is read, or nullptr if it is not
   JSON. */
#include "unit/test.h"

#include "file/foreign_json.h"

#include <jansson.h>
#include <stdlib.h>
#include <string.h>

struct reading {
    const char *bytes;
    size_t length;
    const char *read; /* It is spelled as jansson writes it. */
};

#define READ(bytes, read) {bytes, sizeof(bytes) - 1, read}

static void check_all(const struct reading *readings, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        const struct reading *reading = &readings[i];
        json_t *value = foreign_json_load(reading->bytes, reading->length);
        char *text = json_dumps(value, JSON_ENCODE_ANY | JSON_COMPACT | JSON_REAL_PRECISION(15));
        if (reading->read == nullptr) {
            assert_null(text);
        } else {
            assert_non_null(text);
            assert_string_equal(text, reading->read);
        }
        free(text);
        json_decref(value);
    }
}

TEST(what_jansson_takes_is_left_alone)
{
    static const struct reading readings[] = {
        READ("{\"a\":[1,-2.5,true,null,\"\\u00e9\\ud83d\\ude80\"]}\r\n",
             "{\"a\":[1,-2.5,true,null,\"\u00e9\U0001F680\"]}"),
        READ("9223372036854775807", "9223372036854775807"),
    };
    check_all(readings, sizeof readings / sizeof readings[0]);
}

TEST(texts)
{
    static const struct reading readings[] = {
        READ("\xEF\xBB\xBF{\"a\":1}", "{\"a\":1}"),
        READ("\xEF\xBB\xBF \r\n{\"a\":\"\\ud83d\"}", "{\"a\":\"\uFFFD\"}"),
        READ("[\"a\\u0000b\"]", "[\"a\uFFFDb\"]"),
        READ("{\"a\\u0000b\":1}", "{\"a\uFFFDb\":1}"),
        READ("[\"\\uDE80x\", \"\\ud83d\\u0041\", \"\\ud83d\\ud83d\\ude80\"]",
             "[\"\uFFFDx\",\"\uFFFDA\",\"\uFFFD\U0001F680\"]"),
        /* An escaped backslash begins no surrogate, and half a surrogate escapes no quote. */
        READ("[\"\\\\ud83d\", \"\\ud83d\\\"\"]", "[\"\\\\ud83d\",\"\uFFFD\\\"\"]"),
        READ("[\"caf\xE9\", \"\xED\xA0\xBD\"]", "[\"caf\uFFFD\",\"\uFFFD\uFFFD\uFFFD\"]"),
        READ("[\"a\tb\nc\x1B\"]", "[\"a\\tb\\nc\\u001B\"]"),
        READ("[\"a\0b\"]", "[\"a\uFFFDb\"]"),
        /* What looks like a number inside a text is none. */
        READ("[\"NaN 99999999999999999999 [[\", \"\\ud83d\"]",
             "[\"NaN 99999999999999999999 [[\",\"\uFFFD\"]"),
    };
    check_all(readings, sizeof readings / sizeof readings[0]);
}

TEST(numbers)
{
    static const struct reading readings[] = {
        READ("[9223372036854775807, 9223372036854775808]",
             "[9223372036854775807,\"9223372036854775808\"]"),
        READ("[-9223372036854775808, -9223372036854775809]",
             "[-9223372036854775808,\"-9223372036854775809\"]"),
        READ("340282366920938463463374607431768211455",
             "\"340282366920938463463374607431768211455\""),
        READ("[1e999, -1E+999, 0.5]", "[1e308,-1e308,0.5]"),
        READ("[NaN, Infinity, -Infinity, nan, -inf, true]", "[null,1e308,-1e308,null,-1e308,true]"),
    };
    check_all(readings, sizeof readings / sizeof readings[0]);
}

TEST(no_json)
{
    static const struct reading readings[] = {
        READ("", nullptr),           READ("\xEF\xBB\xBF", nullptr),
        READ("<html>", nullptr),     READ("{\"a\":1} x", nullptr),
        READ("{'a':1}", nullptr),    READ("{\"a\":1", nullptr),
        READ("[\"a\\", nullptr),     READ("[\"\\ud83", nullptr),
        READ("[\"\\ud83d", nullptr), READ("None", nullptr),
        READ("}]", nullptr),         READ("{\0\"\0a\0", nullptr),
        READ("1-2-3", nullptr),      READ("\xFF\xFE{", nullptr),
    };
    check_all(readings, sizeof readings / sizeof readings[0]);
}

/* Neither the stack nor memory runs out, and what lies beside it is read. */
TEST(nesting_without_end)
{
    static const char begin[] = "{\"a\":1,\"deep\":";
    static const char end[] = ",\"b\":2}";
    size_t depth = 1000000;
    size_t length = sizeof begin - 1 + 2 * depth + sizeof end - 1;
    char *text = malloc(length + 1);
    assert_non_null(text);
    char *at = stpcpy(text, begin);
    memset(at, '[', depth);
    memset(at + depth, ']', depth);
    memcpy(at + 2 * depth, end, sizeof end);
    json_t *value = foreign_json_load(text, length);
    assert_int_equal(json_integer_value(json_object_get(value, "a")), 1);
    assert_int_equal(json_integer_value(json_object_get(value, "b")), 2);
    assert_true(json_is_array(json_object_get(value, "deep")));
    json_decref(value);
    assert_null(foreign_json_load(text, length / 2)); /* The text is cut off. */
    free(text);
}

static bool count_of(const char *text, uint64_t *ret)
{
    json_t *value = foreign_json_load(text, strlen(text));
    bool is_count = foreign_json_count(value, ret);
    json_decref(value);
    return is_count;
}

TEST(counts)
{
    static const char *const none[] = {"-1", "-1.0", "1.5",   "\"1\"", "null", "true",
                                       "[]", "1e17", "1e999", "NaN",   "x"};
    uint64_t count = 0;
    assert_true(count_of("17", &count) && count == 17);
    assert_true(count_of("17.0", &count) && count == 17);
    assert_true(count_of("1.7e1", &count) && count == 17);
    assert_true(count_of("0.0", &count) && count == 0);
    assert_true(count_of("9223372036854775807", &count) && count == INT64_MAX);
    for (size_t i = 0; i < sizeof none / sizeof none[0]; i++) {
        assert_false(count_of(none[i], &count));
    }
}
