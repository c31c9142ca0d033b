/* Makes each slip of tests/typing/slips in every quick scenario of tests/typing/templates.yaml
   where it fits. The result must be read as if there were no slip, or refused with its cause. A new
   slip needs no code. */
#include "unit/scenario/reading.h"
#include "unit/scenario/same.h"
#include "unit/test.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define TEMPLATES_MAX 50
#define SLIPS_MAX     1000
#define MADE_MIN      500

struct slip {
    char *text;
    char *instead;
    char *outcome;
};

static const char *templates[TEMPLATES_MAX];
static size_t template_count;
static struct slip slips[SLIPS_MAX];
static struct test tests[SLIPS_MAX];
static size_t slip_count;
static size_t made;

/* ---- the files ---- */

static void split_templates(char *bytes)
{
    static char line[] = "\n---\n";
    for (char *at = strstr(bytes, line); at != nullptr; at = strstr(at, line)) {
        *at = '\0';
        at += strlen(line);
        assert_in_range(template_count, 0, TEMPLATES_MAX - 1);
        templates[template_count++] = at;
    }
}

/* "\t", "\n" and "\uFEFF" become what they say. */
static void unescape(char *text)
{
    char *to = text;
    for (const char *from = text; *from != '\0';) {
        static const char *const escapes[][2] = {
            {"\\t", "\t"}, {"\\n", "\n"}, {"\\uFEFF", "\uFEFF"}, {"\\u00A0", "\u00A0"}};
        size_t i = 0;
        while (i < 4 && strncmp(from, escapes[i][0], strlen(escapes[i][0])) != 0) {
            i++;
        }
        if (i == 4) {
            *to++ = *from++;
            continue;
        }
        from += strlen(escapes[i][0]);
        memcpy(to, escapes[i][1], strlen(escapes[i][1]));
        to += strlen(escapes[i][1]);
    }
    *to = '\0';
}

static void take_slip(char *line)
{
    char *instead = strstr(line, " => ");
    char *outcome = strstr(line, " | ");
    if (line[0] == '#' || line[0] == '\0') {
        return;
    }
    assert_non_null(instead);
    assert_non_null(outcome);
    *instead = '\0';
    *outcome = '\0';
    struct slip *slip = &slips[slip_count];
    *slip = (struct slip){.text = line, .instead = instead + 4, .outcome = outcome + 3};
    unescape(slip->text);
    unescape(slip->instead);
    slip_count++;
}

static void split_slips(char *bytes)
{
    char *rest = nullptr;
    for (char *line = strtok_r(bytes, "\n", &rest); line != nullptr;
         line = strtok_r(nullptr, "\n", &rest)) {
        take_slip(line);
    }
}

/* ---- one slip ---- */

/* Finds where the text stands as a whole: "path: /" is no part of "path: /api". */
static const char *find(const char *template, const char *text)
{
    size_t length = strlen(text);
    const char *at = strstr(template, text);
    while (at != nullptr && (isalnum((unsigned char)at[length]) || at[length] == '/')) {
        at = strstr(at + 1, text);
    }
    return at;
}

static void check_same(const char *template, struct reading *slipped)
{
    struct reading right;
    reading_take(&right, template, strlen(template), nullptr);
    assert_int_equal(right.result, 0);
    assert_int_equal(right.scenario.expectation_count, slipped->scenario.expectation_count);
    same_when_written(&slipped->scenario);
    for (size_t i = 0; i < right.scenario.expectation_count; i++) {
        /* "at most 5" and "<= 5" are the same bound. */
        slipped->scenario.expectations[i].limit_text = right.scenario.expectations[i].limit_text;
    }
    same_scenario(&right.scenario, &slipped->scenario);
    reading_done(&right);
}

static void make(const struct slip *slip, const char *template, const char *at)
{
    struct reading reading;
    char *text = nullptr;
    int length = asprintf(&text, "%.*s%s%s", (int)(at - template), template, slip->instead,
                          at + strlen(slip->text));
    assert_true(length > 0);
    reading_take(&reading, text, (size_t)length, nullptr);
    const char *complaints =
        diagnostics_render(&reading.arena, &reading.diagnostics, text, (size_t)length);
    bool is_same = strcmp(slip->outcome, "same") == 0;
    if (is_same ? reading.result != 0
                : reading.result == 0 || strstr(complaints, slip->outcome) == nullptr) {
        fail_msg("expected: %s, but\n%s%s", slip->outcome, complaints,
                 reading.result == 0 ? text : "");
    }
    if (is_same) {
        check_same(template, &reading);
    }
    reading_done(&reading);
    free(text);
    made++;
}

static void test_slip(void **state)
{
    const struct slip *slip = *state;
    size_t before = made;
    for (size_t i = 0; i < template_count; i++) {
        const char *at = find(templates[i], slip->text);
        if (at != nullptr) {
            make(slip, templates[i], at);
        }
    }
    assert_true(made > before); /* Otherwise the slip fits nowhere. */
}

[[gnu::constructor]] static void find_slips(void)
{
    size_t length = 0;
    split_templates(reading_file("tests/typing/templates.yaml", &length));
    split_slips(reading_file("tests/typing/slips", &length));
    for (size_t i = 0; i < slip_count; i++) {
        tests[i] = (struct test){
            .file = __FILE__, .unit = {slips[i].instead, test_slip, nullptr, nullptr, &slips[i]}};
        test_register(&tests[i]);
    }
}

TEST(there_are_many)
{
    print_message("%zu scenarios\n", made);
    assert_true(made >= MADE_MIN);
}
