/* Tests how the end of a scenario is told from its report. */
#include "report/text/story.h"

#include "report/document/words.h"

#include "fixture.h"
#include "unit/test.h"

#include <string.h>

static struct story told(struct fixture *fixture)
{
    struct document document;

    document_of_result(&document, &fixture->arena, &fixture->result, "r/a b.json");
    return story_of(&fixture->arena, &document);
}

TEST_WITH(what_was_missed_and_why, fixture_setup, fixture_teardown)
{
    struct fixture *fixture = *state;
    struct reason_text reasons[] = {{REASON_NO_TRAFFIC, "no_traffic", "none"},
                                    {REASON_INTERRUPTED, "interrupted", "SIGINT"}};

    fixture->scenario.expectations[1].limit_text = "at least 99.9%";
    fixture->result.results[1].why = "it came again";
    struct story story = told(fixture);
    assert_int_equal(story.missed_count, 2);
    assert_string_equal(story.missed[1],
                        "success_ratio: 0.994, expected at least 99.9%; it came again");
    assert_int_equal(story.reason_count, 0);
    fixture->result.reasons = (struct reason_list){.items = reasons, .count = 1};
    assert_int_equal(told(fixture).reason_count, 1);
    /* All else follows from an interruption. */
    fixture->result.reasons.count = 2;
    story = told(fixture);
    assert_int_equal(story.reason_count, 1);
    assert_string_equal(story.reasons[0].text, "SIGINT");
}

TEST_WITH(a_pass_that_was_demanded, fixture_setup, fixture_teardown)
{
    struct fixture *fixture = *state;
    struct reason_text must[] = {{REASONS, "must", "failed, as it must: x"}};
    struct document document;

    fixture->scenario.must = MUST_FAIL;
    fixture->result.verdict = VERDICT_PASS;
    fixture->result.reasons = (struct reason_list){.items = must, .count = 1};
    document_of_result(&document, &fixture->arena, &fixture->result, "");
    struct headline headline = story_headline(&fixture->arena, &document);
    assert_string_equal(headline.note, "must fail");
    assert_int_equal(headline.told, TOLD_PASSED);
}

/* Such a pass says little, and says so. */
TEST_WITH(a_pass_that_proves_little, fixture_setup, fixture_teardown)
{
    struct fixture *fixture = *state;
    struct measurement *measurement = &fixture->result.runs[0].measurement;

    fixture->result.verdict = VERDICT_PASS;
    assert_null(told(fixture).remark);
    for (size_t i = 0; i < measurement->disturbance_count; i++) {
        measurement->disturbances[i].was_active = false;
    }
    assert_null(told(fixture).remark); /* Callers have failed all the same. */
    for (size_t i = 0; i < measurement->disturbance_count; i++) {
        measurement->disturbances[i].figures[METRIC_FAILED_REQUESTS] = figure_of(0);
    }
    assert_non_null(strstr(told(fixture).remark, "no fault met a caller"));
    struct disturbance met = measurement->disturbances[0];
    met.was_active = true;
    struct run_result runs[] = {fixture->result.runs[0], fixture->result.runs[0]};
    runs[1].index = 1;
    runs[1].measurement.disturbances = &met;
    runs[1].measurement.disturbance_count = 1;
    fixture->result.runs = runs;
    fixture->result.run_count = 2;
    assert_non_null(strstr(told(fixture).remark, "in 1 of 2 runs no fault met a caller"));
    fixture->result.result_count = 0;
    assert_null(told(fixture).remark);
    fixture->result.verdict = VERDICT_SKIPPED;
    assert_null(told(fixture).remark);
}

TEST_WITH(what_to_type, fixture_setup, fixture_teardown)
{
    struct fixture *fixture = *state;
    struct document document;

    document_of_result(&document, &fixture->arena, &fixture->result, "r/a b.json");
    struct story story = story_of(&fixture->arena, &document);
    assert_int_equal(story.again_count, 2);
    assert_string_equal(story.again[0].text, "bascule replay 'r/a b.json'");
    assert_string_equal(story.again[1].text, "r/a b.json");
    document.isolation = "simulation";
    story = story_of(&fixture->arena, &document);
    assert_int_equal(story.again_count, 3);
    assert_string_equal(story.again[0].text, "bascule replay --simulate 'r/a b.json'");
    assert_string_equal(story.again[1].text, "bascule replay 'r/a b.json'");
    document.run_count = 0;
    assert_int_equal(story_of(&fixture->arena, &document).again_count, 1);
    /* Right after a run, its own command takes the place of a replay. */
    story_run_again(&fixture->arena, &story, &fixture->result, nullptr);
    assert_int_equal(story.again_count, 1);
    assert_string_equal(story.again[0].text, "bascule run --seed 42 dir/sample.yaml");
}

TEST(units)
{
    const struct document_figure huge = {.value = 0x1p53, .state = DOCUMENT_VALUE};
    const struct document_figure half = {.value = 0.5, .state = DOCUMENT_VALUE};

    assert_int_equal(document_words_unit("switchover"), UNIT_NANOS);
    assert_int_equal(document_words_unit("switchover.p95"), UNIT_NANOS);
    assert_int_equal(document_words_unit("latency.p999"), UNIT_NANOS);
    assert_int_equal(document_words_unit("share.backup-1"), UNIT_RATIO);
    assert_int_equal(document_words_unit("failed_requests.max"), UNIT_COUNT);
    assert_int_equal(document_words_unit("nothing.like.it"), UNIT_RATIO);
    assert_int_equal(document_words_unit(""), UNIT_RATIO);
    assert_int_equal(document_words_number(UNIT_NANOS, half).value, 500 * NANOS_PER_US);
    assert_int_equal(document_words_number(UNIT_RATIO, half).value, RATIO_ONE / 2);
    assert_true(document_words_number(UNIT_NANOS, huge).value > INT64_C(8000000000000000000));
    assert_true(document_words_number(UNIT_RATIO, huge).value > INT64_C(8000000000000000000));
}

TEST_WITH(a_pass_after_a_try_in_which_callers_failed, fixture_setup, fixture_teardown)
{
    struct fixture *fixture = *state;
    struct run_result runs[] = {fixture->result.runs[0], fixture->result.runs[0]};

    runs[0].superseded = true;
    runs[0].measurement.metrics[METRIC_FAILED_REQUESTS] = figure_of(0);
    runs[1].index = 1;
    runs[1].rerun_of = 0;
    fixture->result.runs = runs;
    fixture->result.run_count = 2;
    fixture->result.verdict = VERDICT_PASS;
    assert_null(told(fixture).remark);
    runs[0].measurement.metrics[METRIC_FAILED_REQUESTS] = figure_of(101);
    assert_non_null(
        strstr(told(fixture).remark, "bascule itself had spoiled, 101 requests failed"));
}
