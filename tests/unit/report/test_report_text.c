/* Tests the tables and paragraphs on a terminal. */
#include "report/text/terminal.h"

#include "base/utf8.h"
#include "report/words/advice.h"

#include "fixture.h"
#include "unit/test.h"

#include <stdlib.h>
#include <string.h>

/* Collects what is printed to a stream. */
struct printed {
    FILE *out;
    char *text;
    size_t length;
};

static void printed_begin(struct printed *printed)
{
    printed->out = open_memstream(&printed->text, &printed->length);
    assert_non_null(printed->out);
}

static const char *printed_end(struct printed *printed)
{
    assert_int_equal(fclose(printed->out), 0);
    return printed->text;
}

static struct headline headline_of(struct fixture *fixture)
{
    struct document document;

    document_of_result(&document, &fixture->arena, &fixture->result, "");
    return story_headline(&fixture->arena, &document);
}

static void print_details(FILE *out, struct fixture *fixture, const char *path, bool colour)
{
    struct document document;

    document_of_result(&document, &fixture->arena, &fixture->result, "");
    struct story story = story_of(&fixture->arena, &document);
    story_run_again(&fixture->arena, &story, &fixture->result, path);
    report_text_story(out, &fixture->arena, &story, colour);
}

/* Returns what is said of the fixture's end, in its arena. */
static const char *details_of(struct fixture *fixture, const char *path)
{
    struct printed printed;

    printed_begin(&printed);
    print_details(printed.out, fixture, path, false);
    const char *text = printed_end(&printed);
    text = arena_copy(&fixture->arena, text, printed.length);
    free(printed.text);
    return text;
}

static void assert_fits_terminal(const char *text)
{
    while (*text != '\0') {
        size_t length = strcspn(text, "\n");
        char line[512];
        assert_true(length < sizeof(line));
        memcpy(line, text, length);
        line[length] = '\0';
        if (utf8_width(line) > 80) {
            fail_msg("%zu characters: %s", utf8_width(line), line);
        }
        text += length + (text[length] == '\n' ? 1 : 0);
    }
}

TEST_WITH(headline_takes_the_worst, fixture_setup, fixture_teardown)
{
    struct fixture *fixture = *state;
    struct headline headline = headline_of(fixture);

    assert_string_equal(headline.name, "sample");
    assert_int_equal(headline.switchover.state, FIGURE_UNRECOVERED);
    assert_int_equal(headline.outage.value, 12 * NANOS_PER_MS);
    assert_int_equal(headline.failed_requests.value, 12);
    assert_string_equal(headline.note, "");
}

TEST_WITH(table, fixture_setup, fixture_teardown)
{
    struct fixture *fixture = *state;
    struct report_table table = {.name_width = 10};
    struct printed printed;

    struct headline headline = headline_of(fixture);
    headline.downtime = figure_of(12 * NANOS_PER_MS);
    printed_begin(&printed);
    report_text_table_head(printed.out, &table);
    report_text_table_row(printed.out, &table, &headline);
    headline.note = "must fail";
    headline.told = TOLD_PASSED;
    headline.switchover = (struct figure){.state = FIGURE_ABSENT};
    headline.unavoidable = figure_of(1601);
    report_text_table_row(printed.out, &table, &headline);
    assert_string_equal(printed_end(&printed),
                        "scenario    switchover  downtime worst latency  failed  verdict\n"
                        "sample           never   12.0 ms        4.2 ms      12  FAIL\n"
                        "sample               -   12.0 ms        4.2 ms      12  PASS *\n"
                        "                                     1,601 unavoidable\n");
    free(printed.text);
}

/* Widths count characters, not bytes. */
TEST(table_with_a_name_beyond_ascii)
{
    struct report_table table = {.name_width = 8};
    const struct headline headline = {.name = "\xC3\xA9t\xC3\xA9", .note = ""};
    struct printed printed;

    printed_begin(&printed);
    report_text_table_row(printed.out, &table, &headline);
    assert_string_equal(
        printed_end(&printed),
        "\xC3\xA9t\xC3\xA9                -         -             -       -  PASS\n");
    free(printed.text);
}

TEST(table_fits_80_columns)
{
    static const char *const names[] = {"a", "cold-start-dead-primary", "apiservice-wrong-ejectio"};

    for (size_t i = 0; i < sizeof(names) / sizeof(names[0]); i++) {
        struct report_table table = {.name_width = strlen(names[i])};
        const struct headline headline = {
            .name = names[i],
            .note = "",
            .verdict = VERDICT_INCONCLUSIVE,
            .switchover = figure_of(12345 * NANOS_PER_MS),
            .downtime = figure_of(12345 * NANOS_PER_MS),
            .worst_latency = figure_of(12345 * NANOS_PER_MS),
            .failed_requests = figure_of(123456),
        };
        struct printed printed;
        printed_begin(&printed);
        report_text_table_head(printed.out, &table);
        report_text_table_row(printed.out, &table, &headline);
        assert_fits_terminal(printed_end(&printed));
        free(printed.text);
    }
}

TEST_WITH(one_line, fixture_setup, fixture_teardown)
{
    struct fixture *fixture = *state;
    struct headline headline = headline_of(fixture);
    struct printed printed;

    printed_begin(&printed);
    report_text_line(printed.out, &headline, false);
    assert_string_equal(printed_end(&printed),
                        "FAIL sample  switchover never  outage 12.0 ms  worst latency 4.2 ms  "
                        "failed 12\n");
    free(printed.text);
}

TEST_WITH(colours_only_when_asked, fixture_setup, fixture_teardown)
{
    struct fixture *fixture = *state;
    struct headline headline = headline_of(fixture);

    for (int colour = 0; colour < 2; colour++) {
        struct report_table table = {.name_width = 8, .colour = colour == 1};
        struct printed printed;
        printed_begin(&printed);
        report_text_table_head(printed.out, &table);
        report_text_table_row(printed.out, &table, &headline);
        report_text_line(printed.out, &headline, colour == 1);
        print_details(printed.out, fixture, "x", colour == 1);
        assert_int_equal(strchr(printed_end(&printed), '\033') != nullptr, colour);
        free(printed.text);
    }
}

TEST_WITH(details_of_a_failure, fixture_setup, fixture_teardown)
{
    struct fixture *fixture = *state;

    assert_string_equal(details_of(fixture, "reports/sample.json"),
                        "\nFAIL sample\n"
                        "  switchover: never, expected < 3s, fault kill-1\n"
                        "  success_ratio: 0.994, expected >= 99.9%\n"
                        "  -> again: bascule run --seed 42 dir/sample.yaml\n"
                        "  -> all of it: reports/sample.json\n");
}

TEST_WITH(a_near_miss_does_not_look_like_a_hit, fixture_setup, fixture_teardown)
{
    struct fixture *fixture = *state;

    fixture->result.results[0].actual = figure_of(3 * NANOS_PER_S + 100 * NANOS_PER_US);
    assert_non_null(
        strstr(details_of(fixture, nullptr), "switchover: 3.0001s, expected < 3s, fault kill-1\n"));
}

TEST_WITH(reasons_come_with_advice_once, fixture_setup, fixture_teardown)
{
    struct fixture *fixture = *state;
    struct reason_text reasons[] = {
        {REASON_NODE_DIED, "node_died", "node a exited with status 1"},
        {REASON_NODE_DIED, "node_died", "node b ended by \x1b[2J\xC3\xA9"},
    };

    fixture->result.verdict = VERDICT_INCONCLUSIVE;
    fixture->result.result_count = 0;
    fixture->result.reasons = (struct reason_list){.items = reasons, .count = 2};
    const char *text = details_of(fixture, nullptr);
    assert_non_null(strstr(text, "  node_died: node a exited with status 1\n"));
    assert_non_null(strstr(text, "by ?[2J\xC3\xA9\n"));
    const char *advice = strstr(text, advice_for("node_died", ""));
    assert_non_null(advice);
    assert_null(strstr(advice + 1, advice_for("node_died", "")));
}

TEST_WITH(long_reasons_are_wrapped, fixture_setup, fixture_teardown)
{
    struct fixture *fixture = *state;
    char *text = arena_alloc(&fixture->arena, 1001);
    struct reason_text reason = {REASON_NODE_DIED, "node_died", text};

    for (size_t i = 0; i < 1000; i++) {
        text[i] = i % 7 == 6 ? ' ' : 'x';
    }
    fixture->result.reasons = (struct reason_list){.items = &reason, .count = 1};
    const char *details = details_of(fixture, nullptr);
    assert_fits_terminal(details);
    assert_true(strlen(details) > 1000);
}

/* A quotation on one line can be copied. */
TEST_WITH(what_is_quoted_stays_on_one_line, fixture_setup, fixture_teardown)
{
    struct fixture *fixture = *state;
    const char *text = "eight hundred requests failed, and that is why this line is full: "
                       "'unavoidable: at most 890' settles it";
    struct reason_text reason = {REASON_UNBOUNDED_HARM, "unbounded_harm", text};

    fixture->result.reasons = (struct reason_list){.items = &reason, .count = 1};
    const char *details = details_of(fixture, nullptr);
    assert_non_null(strstr(details, "'unavoidable: at most 890'"));
    assert_fits_terminal(details);
}

TEST_WITH(a_pass_needs_no_details, fixture_setup, fixture_teardown)
{
    struct fixture *fixture = *state;

    fixture->result.verdict = VERDICT_PASS;
    assert_string_equal(details_of(fixture, "x"), "");
}

TEST_WITH(a_known_issue_tells_why_and_what, fixture_setup, fixture_teardown)
{
    struct fixture *fixture = *state;
    struct reason_text reason = {REASON_STARTS_LATE, "starts_late", "late"};

    fixture->scenario.known_why = "it waits";
    fixture->result.verdict = VERDICT_KNOWN;
    fixture->result.reasons = (struct reason_list){.items = &reason, .count = 1};
    assert_string_equal(details_of(fixture, "x"),
                        "\nKNOWN sample\n"
                        "  known issue: it waits\n"
                        "  switchover: never, expected < 3s, fault kill-1\n"
                        "  success_ratio: 0.994, expected >= 99.9%\n");
}

TEST(totals)
{
    const size_t counts[TOLDS] = {
        [TOLD_PASSED] = 18, [TOLD_MEASURED] = 1, [TOLD_FAILED] = 2, [TOLD_NOT_SHOWN] = 9};
    struct printed printed;

    for (int visitor = 0; visitor < 2; visitor++) {
        printed_begin(&printed);
        told_totals(printed.out, counts, visitor == 1);
        assert_string_equal(printed_end(&printed),
                            visitor == 1 ? "18 kept, 1 measured, 2 broken, 9 not shown"
                                         : "18 passed, 1 measured, 2 failed, 9 not shown");
        free(printed.text);
    }
}

TEST(an_unconfirmed_fault_with_advice_of_its_own_gets_no_other)
{
    assert_non_null(advice_for("fault_unconfirmed", "it hit no request"));
    assert_null(advice_for("fault_unconfirmed", "it had not ended; lengthen 'duration'"));
}
