/* What keeps a run from passing whose callers were answered, and may not have been served. */
#include "core/verdict/proof/proof.h"

#include "unit/verdict/fixture.h"

static const struct traffic_request mix[] = {
    {.method = METHOD_GET, .path = "/data"},
    {.method = METHOD_POST, .path = "/orders", .right = {.given = true, .has = "id"}},
};

/* The text of the doubt, nullptr if there is none. */
static const char *doubt(const char *code)
{
    struct review review = {
        .arena = &fixture.arena,
        .scenario = &fixture.scenario,
        .measurement = &fixture.run.measurement,
        .reasons = &fixture.run.reasons,
    };

    fixture.scenario.traffic.requests = mix;
    fixture.scenario.traffic.request_count = 2;
    bool doubted = verdict_find_wrong_answers(&review);
    const char *text = fixture_reason(&fixture.run.reasons, code);

    assert_int_equal(doubted, text != nullptr);
    assert_int_equal(fixture.run.reasons.count, doubted);
    return text;
}

static void check_text(const struct answer_change *change, enum metric bounded,
                       const char *expected)
{
    fixture_init();
    fixture_expect(bounded, COMPARISON_AT_MOST, 1000);
    fixture.run.measurement.answer_changes = change;
    fixture.run.measurement.answer_change_count = 1;
    fixture.run.measurement.metrics[METRIC_ANSWERED_4XX] = figure_of(304);
    const char *text = doubt("unbounded_harm");

    if (expected == nullptr) {
        assert_null(text);
    } else {
        assert_non_null(text);
        assert_string_equal(text, expected);
    }
}

TEST(the_line_that_is_missing_is_told)
{
    static const struct answer_change missing = {.status = 404,
                                                 .usual_status = 200,
                                                 .found = "404",
                                                 .usual = "200",
                                                 .count = 300,
                                                 .answers = 400};
    static const struct answer_change page = {.status = 200,
                                              .usual_status = 200,
                                              .found = "200 text/html",
                                              .usual = "200 application/json",
                                              .count = 300,
                                              .answers = 400};
    static const struct answer_change emptied = {.status = 204,
                                                 .usual_status = 200,
                                                 .found = "204",
                                                 .usual = "200",
                                                 .count = 300,
                                                 .answers = 400};
    static const struct answer_change typo = {
        .status = 404, .found = "404", .count = 400, .answers = 400};
    static const char allowed_text[] =
        "300 of 400 answers to 'GET /data' since the first fault were 404 instead of 200; add "
        "'right: {status: 200}' to that request, or, if it is allowed, 'answered_4xx: at most 340' "
        "to expect";
    static const char page_text[] =
        "300 of 400 answers to 'GET /data' since the first fault were 200 text/html instead of 200 "
        "application/json; add 'right: {has: TEXT}' to that request, with a text that every right "
        "answer holds";
    static const char emptied_text[] =
        "300 of 400 answers to 'GET /data' since the first fault were 204 instead of 200; add "
        "'right: {status: 200}' to that request, or, if 204 is right as well, 'right: {status: "
        "[200, 204]}'";
    static const char typo_text[] =
        "'GET /data' never got a 2xx: 400 callers were answered 404, and served by nobody; mend "
        "the "
        "request, or, if that is right, add 'right: {status: 404}' to it";

    check_text(&missing, METRIC_FAILED_REQUESTS, allowed_text);
    check_text(&page, METRIC_FAILED_REQUESTS, page_text);
    check_text(&emptied, METRIC_FAILED_REQUESTS, emptied_text);
    check_text(&typo, METRIC_FAILED_REQUESTS, typo_text);
    /* What the scenario bounds itself is its own business. */
    check_text(&missing, METRIC_ANSWERED_4XX, nullptr);
    check_text(&missing, METRIC_SUCCESS_RATIO, nullptr);
    check_text(&typo, METRIC_ANSWERED_4XX, nullptr);
    check_text(&typo, METRIC_SUCCESS_RATIO, typo_text);
    check_text(&page, METRIC_ANSWERED_4XX, page_text);
}

/* It never had the data, whatever faults came later. */
TEST(a_node_that_differs_from_the_others_is_named)
{
    static const struct answer_change differs = {.only_node = "b",
                                                 .status = 404,
                                                 .usual_status = 200,
                                                 .found = "404",
                                                 .usual = "200",
                                                 .count = 300,
                                                 .answers = 400};

    fixture_init();
    fixture_expect(METRIC_LATENCY_P99, COMPARISON_LESS, S);
    fixture.run.measurement.answer_changes = &differs;
    fixture.run.measurement.answer_change_count = 1;
    assert_non_null(
        strstr(doubt("unbounded_harm"), "300 of 400 answers of node 'b' to 'GET /data' were 404"));
}

TEST(nothing_is_judged_without_expectations)
{
    static const struct answer_change typo = {.status = 404, .found = "404", .count = 400};

    fixture_init();
    fixture.run.measurement.answer_changes = &typo;
    fixture.run.measurement.answer_change_count = 1;
    fixture.scenario.traffic.requests = mix;
    fixture.scenario.traffic.request_count = 2;
    assert_int_equal(fixture_judge(), VERDICT_PASS);
    assert_int_equal(fixture.run.reasons.count, 0);
    assert_non_null(fixture.run.false_successes);
}

TEST(writes_that_came_twice_are_told_without_expectations)
{
    fixture_init();
    assert_int_equal(fixture_judge(), VERDICT_PASS);
    assert_null(fixture.run.false_successes);
    fixture.run.measurement.writes_sent_twice = 20;
    assert_int_equal(fixture_judge(), VERDICT_PASS);
    assert_non_null(strstr(fixture.run.false_successes, "20 writes reached the nodes twice"));
}

TEST(bodies_that_nobody_saw_are_never_right)
{
    fixture_init();
    fixture_expect(METRIC_SUCCESS_RATIO, COMPARISON_AT_LEAST, 0);
    fixture.run.measurement.unjudged_answers = 7;
    fixture.run.measurement.unjudged_mix = 1;
    const char *text = doubt("not_measured");

    assert_non_null(text);
    assert_string_equal(
        text,
        "whether 7 answers were right was not to be seen, the first of them to "
        "'POST /orders': nobody told what their bodies hold, or they came compressed unasked");
}
