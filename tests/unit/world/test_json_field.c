/* Tests the look-up of fields of JSON texts. */
#include "unit/test.h"

#include "world/http/json_field.h"

#include <stdio.h>
#include <string.h>

static const char text[] =
    "{\"role\":\"LEADER\",\"up\":true,\"down\":false,\"none\":null,\"term\":7,\"load\":0.1,"
    "\"big\":18446744073709551615,\"odd\":\"say \\\"99999999999999999999\\\" "
    "\\\\\",\"empty\":\"\",\"header\":{\"member_id\":\"42\"},"
    "\"kvs\":[{\"value\":\"a\"},{\"value\": [1, {\"x\": 2}]}],\"list\":[],\"map\":{}}";

static void expect(const char *path, const char *wanted)
{
    const char *value = json_field(&test_arena, text, strlen(text), path, nullptr);
    assert_non_null(value);
    assert_string_equal(value, wanted);
}

static void expect_nothing(const char *path)
{
    assert_null(json_field(&test_arena, text, strlen(text), path, nullptr));
}

TEST(scalars)
{
    expect("role", "LEADER");
    expect("up", "true");
    expect("down", "false");
    expect("load", "0.1");
    expect("big", "18446744073709551615"); /* That is more than the library takes. */
    expect("term", "7");
    expect("odd", "say \"99999999999999999999\" \\");
    expect("empty", "");
}

TEST(inside)
{
    expect("header.member_id", "42");
    expect("kvs.0.value", "a");
    expect("kvs.1.value", "[1,{\"x\":2}]");
    expect("kvs.1.value.1.x", "2");
    expect("list", "[]");
    expect("map", "{}");
}

TEST(not_there)
{
    expect_nothing("none");
    expect_nothing("other");
    expect_nothing("role.x");
    expect_nothing("kvs.2.value");
    expect_nothing("kvs.x");
    expect_nothing("kvs.-1");
    expect_nothing("header.member_id.0");
}

TEST(numbers)
{
    static const char numbers[] = "{\"term\":7,\"id\":9223372036854775807}";
    assert_string_equal(json_field(&test_arena, numbers, strlen(numbers), "term", nullptr), "7");
    assert_string_equal(json_field(&test_arena, numbers, strlen(numbers), "id", nullptr),
                        "9223372036854775807");
}

TEST(no_json)
{
    assert_null(json_field(&test_arena, "<html>", 6, "role", nullptr));
    assert_null(json_field(&test_arena, "99999999999999999999", 20, "role", nullptr));
    assert_null(json_field(&test_arena, "{\"a\\\"1", 6, "a", nullptr));
    assert_null(json_field(&test_arena, "{\"role\":1", 9, "role", nullptr));
    assert_null(json_field(&test_arena, "", 0, "role", nullptr));
    assert_null(json_field(&test_arena, "7", 1, "role", nullptr));
}

static bool holds(const char *value)
{
    char bytes[100];
    bool result = true;
    int length = snprintf(bytes, sizeof bytes, "{\"a\":%s}", value);
    (void)json_field(&test_arena, bytes, (size_t)length, "a", &result);
    return result;
}

TEST(what_holds_nothing)
{
    static const char *const nothing[] = {"null", "false", "0", "-0", "0.0", "\"\"", "[]", "{}"};
    static const char *const something[] = {
        "true", "1", "-1", "0.5", "\"0\"", "\"false\"", "[0]", "{\"b\":null}",
    };
    bool there = true;
    for (size_t i = 0; i < sizeof nothing / sizeof nothing[0]; i++) {
        assert_false(holds(nothing[i]));
    }
    for (size_t i = 0; i < sizeof something / sizeof something[0]; i++) {
        assert_true(holds(something[i]));
    }
    (void)json_field(&test_arena, text, strlen(text), "other", &there);
    assert_false(there);
    (void)json_field(&test_arena, "<html>", 6, "role", &there);
    assert_false(there);
}

TEST(a_long_value_is_cut_off)
{
    static char long_text[3 * JSON_FIELD_TEXT_MAX];
    int length =
        snprintf(long_text, sizeof long_text, "{\"a\":\"%*s\"}", 2 * JSON_FIELD_TEXT_MAX, "x");
    const char *value = json_field(&test_arena, long_text, (size_t)length, "a", nullptr);
    assert_int_equal(strlen(value), JSON_FIELD_TEXT_MAX);
}
