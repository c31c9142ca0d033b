/* Tests whether a body says anything, and whether it holds what a scenario calls right. */
#include "world/http/answer_body.h"

#include "unit/test.h"

#include <stdlib.h>
#include <string.h>

/* The judgement must be the same however the body is cut. */
static enum body_judgement judge_pieces(struct answer_body *body, const struct right_answer *right,
                                        const char *text, size_t piece)
{
    answer_body_begin(body, right);
    for (size_t at = 0; at < strlen(text); at += piece) {
        size_t left = strlen(text) - at;
        answer_body_add(body, text + at, left < piece ? left : piece);
    }
    assert_int_equal(body->length, strlen(text));
    return answer_body_judge(body);
}

TEST(what_is_hollow)
{
    static const char *const hollow[] = {
        "",       "[]",   " [\n ]\r\n",     "{}",        "{ }",        "null",
        "null\n", " \n ", "\xef\xbb\xbf[]", ")]}',\n[]", "while(1);{}"};
    static const char *const full[] = {"0", "[0]", "[[]]", "{\"a\":1}", "nul", "nulls", "[}", "x"};
    struct answer_body body = {.right = nullptr};
    for (size_t piece = 1; piece < 4; piece++) {
        for (size_t i = 0; i < sizeof hollow / sizeof *hollow; i++) {
            assert_int_equal(judge_pieces(&body, nullptr, hollow[i], piece), BODY_UNJUDGED);
            assert_true(answer_body_is_hollow(&body));
        }
        for (size_t i = 0; i < sizeof full / sizeof *full; i++) {
            assert_int_equal(judge_pieces(&body, nullptr, full[i], piece), BODY_UNJUDGED);
            assert_false(answer_body_is_hollow(&body));
        }
    }
    assert_null(body.kept);
}

static bool is_unclosed(const char *text, size_t length, uint16_t status, const char *type)
{
    struct answer_body body = {.right = nullptr};

    for (size_t i = 0; i < length; i++) {
        answer_body_add(&body, text + i, 1);
    }
    return answer_body_is_unclosed(&body, status, type);
}

TEST(json_is_unclosed_wherever_it_is_cut)
{
    static const char text[] = "{\"a}\": [1, {\"b\": \"\\\"]}\\\\\"}], \"c\": \"[{\"}";

    for (size_t length = 1; length <= strlen(text); length++) {
        assert_int_equal(is_unclosed(text, length, 200, "application/json"), length < strlen(text));
    }
    assert_true(is_unclosed("[1,\0\0", 5, 200, "application/json"));
    assert_true(is_unclosed("{}\n{", 4, 200, "application/x-ndjson"));
    assert_true(is_unclosed(")]}',\n[1", 8, 200, "application/json"));
    assert_false(is_unclosed(")]}',\n[1]", 9, 200, "application/json"));
    assert_true(is_unclosed("\xef\xbb\xbf [", 5, 201, "application/hal+json"));
}

TEST(other_texts_are_never_unclosed)
{
    assert_false(is_unclosed("[1", 2, 206, "application/json"));
    assert_false(is_unclosed("[1", 2, 200, "text/plain"));
    assert_false(is_unclosed("[1", 2, 200, nullptr));
    assert_false(is_unclosed("\"[\"", 3, 200, "application/json"));
}

static bool shows_end(const char *text, const char *type)
{
    struct answer_body body = {.right = nullptr};

    answer_body_add(&body, text, strlen(text));
    return answer_body_shows_end(&body, 200, type);
}

TEST(only_json_that_was_opened_and_closed_shows_its_end)
{
    assert_true(shows_end(" [1]", "application/json"));
    assert_true(shows_end("while(1);{}", "application/hal+json"));
    assert_false(shows_end("[1", "application/json"));
    assert_false(shows_end("12", "application/json"));
    assert_false(shows_end("name,seat\n", "application/json"));
    assert_false(shows_end("\x1e{}\n", "application/json-seq"));
    assert_false(shows_end("{}\n", "application/x-ndjson"));
}

static bool has_flaw(const char *text, enum json_flaw flaw)
{
    struct json_syntax syntax = {.open = 0};

    for (; *text != '\0'; text++) {
        json_syntax_add(&syntax, text, 1);
    }
    return (json_syntax_flaws(&syntax, false) & 1U << flaw) != 0;
}

TEST(json_complains_by_an_outermost_member_that_holds_an_error)
{
    static const char *const errors[] = {
        "{\"data\": {\"seats\": [1]}, \"errors\": [ {\"message\": \"no\"} ]}",
        "{\"id\":1,\"error\":{\"code\":-32000}}",
        "{\n \"error\" : \"] is missing\"}",
        "{\"errors\":true}",
        "{\"ok\":false}",
        "{\"success\": false}",
        "{\"status\":\"error\"}",
    };
    static const char *const others[] = {
        "{\"error\":null,\"errors\":[ ],\"ok\":true}",
        "{\"error\":\"\",\"errors\":{},\"a\":\"b\"}",
        "{\"errors\":false,\"error\":0.5}",
        "{\"job\":{\"error\":\"old\"}}",
        "[{\"error\":\"old\"}]",
        "{\"error_page\":\"/oops\",\"status\":\"errorless\"}",
        "{\"note\":\"\\\"error\\\":true\"}",
    };

    for (size_t i = 0; i < sizeof errors / sizeof *errors; i++) {
        assert_true(has_flaw(errors[i], JSON_COMPLAINS));
    }
    for (size_t i = 0; i < sizeof others / sizeof *others; i++) {
        assert_false(has_flaw(others[i], JSON_COMPLAINS));
    }
}

TEST(what_a_strict_reader_refuses_is_lax)
{
    static const char *const texts[] = {"[1,]",
                                        "[1 2]",
                                        "{\"a\":}",
                                        "{\"a\":1,5}",
                                        "{a:1}",
                                        "{\"a\" 1}",
                                        "[1}",
                                        "[1]]",
                                        "[1]0",
                                        "{}\n{}",
                                        "[NaN]",
                                        "[nan]",
                                        "[01]",
                                        "[1.]",
                                        "[1e+]",
                                        "[-]",
                                        "[\"\\'\"]",
                                        "[\"\\u12\"]",
                                        "[\"\xfc\"]",
                                        "[\"\xed\xa0\xbd\"]",
                                        "[\"\xe0\x80\x80\"]",
                                        "[\"\xe9t\"]",
                                        "[\"\n\"]",
                                        "no healthy upstream"};

    for (size_t i = 0; i < sizeof texts / sizeof *texts; i++) {
        if (!has_flaw(texts[i], JSON_LAX)) {
            fail_msg("%s", texts[i]);
        }
    }
    assert_false(has_flaw(
        ")]}',\n{\"a\":[-0.5e+3, 10E2, true, false, null, {}, []], \"é€😀\":\"\\u00e9\\\"\"}\n",
        JSON_LAX));
}

TEST(json_may_break_off_behind_a_mistake_or_at_any_depth)
{
    char deep[201] = "";

    assert_true(is_unclosed("[NaN,\"]\"", 8, 200, "application/json"));
    assert_false(is_unclosed("[\"\xe9\",\"[\"]", 9, 200, "application/json"));
    memset(deep, '[', 100);
    memset(deep + 100, ']', 100);
    assert_true(is_unclosed(deep, 199, 200, "application/json"));
    assert_false(is_unclosed(deep, 200, 200, "application/json"));
    assert_false(has_flaw(deep, JSON_LAX));
}

static void assert_judged(const struct right_answer *right, const char *text,
                          enum body_judgement judgement)
{
    struct answer_body body = {.right = nullptr};

    for (size_t piece = 1; piece < 8; piece += 3) {
        assert_int_equal(judge_pieces(&body, right, text, piece), judgement);
    }
    answer_body_done(&body);
}

TEST(has_and_field)
{
    const struct right_answer nothing = {.given = true};
    const struct right_answer has = {.given = true, .has = "seat 7"};
    const struct right_answer field = {.given = true, .field = "data.id"};
    const struct right_answer both = {.given = true, .has = "seat 7", .field = "data.id"};
    assert_judged(&nothing, "seat 7", BODY_UNJUDGED);
    assert_judged(&has, "here is seat 7.", BODY_RIGHT);
    assert_judged(&has, "seat 77", BODY_RIGHT);
    assert_judged(&has, "seat 6, and 7", BODY_WRONG);
    assert_judged(&has, "", BODY_WRONG);
    assert_judged(&field, "{\"data\":{\"id\":\"7\"}}", BODY_RIGHT);
    assert_judged(&field, "{\"data\":{\"id\":0}}", BODY_WRONG);
    assert_judged(&field, "{\"data\":{\"id\":\"\"}}", BODY_WRONG);
    assert_judged(&field, "{\"data\":[]}", BODY_WRONG);
    assert_judged(&field, "<html>data.id</html>", BODY_WRONG);
    assert_judged(&field, "", BODY_WRONG);
    assert_judged(&both, "{\"data\":{\"id\":7},\"text\":\"seat 7\"}", BODY_RIGHT);
    assert_judged(&both, "{\"data\":{\"id\":7}}", BODY_WRONG);
    assert_judged(&both, "{\"text\":\"seat 7\"}", BODY_WRONG);
}

/* The text lies at the very end of the longest body that is kept, and past it nobody can tell. */
TEST(too_long_to_judge)
{
    const struct right_answer has = {.given = true, .has = "end"};
    struct answer_body body = {.right = nullptr};
    char *block = calloc(1, ANSWER_BODY_KEPT_MAX);
    assert_non_null(block);
    memset(block, 'x', ANSWER_BODY_KEPT_MAX);
    answer_body_begin(&body, &has);
    answer_body_add(&body, block, ANSWER_BODY_KEPT_MAX - 3);
    answer_body_add(&body, "end", 3);
    assert_int_equal(answer_body_judge(&body), BODY_RIGHT);
    assert_null(body.kept); /* So much is not held on to. */
    answer_body_begin(&body, &has);
    answer_body_add(&body, "end", 3);
    answer_body_add(&body, block, ANSWER_BODY_KEPT_MAX);
    answer_body_add(&body, "end", 3);
    assert_int_equal(answer_body_judge(&body), BODY_UNJUDGED);
    assert_int_equal(body.length, ANSWER_BODY_KEPT_MAX + 6);
    assert_int_equal(judge_pieces(&body, &has, "the end", 2), BODY_RIGHT);
    answer_body_done(&body);
    free(block);
}

TEST(json_is_read_behind_an_endless_loop)
{
    assert_true(is_unclosed("while(1);[1", 11, 200, "application/json"));
    assert_true(is_unclosed("for (;;);{", 10, 200, "application/json"));
    assert_false(has_flaw("while(1);[1]", JSON_LAX));
    assert_false(has_flaw("false", JSON_LAX));
    assert_true(has_flaw("for(;;);[NaN]", JSON_LAX));
    assert_true(has_flaw("warning [1]", JSON_LAX));
    assert_true(has_flaw("fatal", JSON_LAX));
}

static bool is_garbled(const char *bytes, const char *media_type)
{
    struct answer_body body = {.right = nullptr};
    struct answer_facts facts = {.media_type = media_type};

    (void)judge_pieces(&body, nullptr, bytes, 1);
    answer_body_tell_mistakes(&body, 200, &facts);
    return answer_has_flaw(&facts, JSON_GARBLED);
}

TEST(only_text_is_garbled_by_being_binary)
{
    assert_true(is_garbled("\x1f\x8b\x08", "text/html"));
    assert_true(is_garbled("(\xb5/\xfd\x04", "image/svg+xml"));
    assert_true(is_garbled("\x1f\x8b\x08", "application/x-javascript"));
    assert_true(is_garbled("\x1f\x8b\x08", "application/ecmascript"));
    assert_false(is_garbled("\x1f\x8b\x08", "application/gzip"));
    assert_false(is_garbled("\x1f\x8b\x08", nullptr));
    assert_false(is_garbled("\t\033[1mcaf\xe9\r\n", "text/plain"));
}
