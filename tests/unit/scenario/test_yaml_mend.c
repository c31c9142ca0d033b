/* Tests the mending of text that is almost YAML. */
#include "base/arena.h"
#include "scenario/read/yaml_mend.h"
#include "unit/scenario/reading.h"
#include "unit/test.h"

#include <string.h>

/* If `expected` is nullptr, there must be nothing to mend. */
static void check(const char *text, const char *expected)
{
    size_t length = 0;
    const char *mended = yaml_mend(&test_arena, text, strlen(text), &length);
    if (expected == nullptr) {
        assert_null(mended);
    } else {
        assert_non_null(mended);
        assert_string_equal(mended, expected);
        assert_int_equal(length, strlen(expected));
    }
}

TEST(what_is_mended)
{
    check("\u00A0\u00A0- {\u00A0at:\u00A02s}\n", "  - { at: 2s}\n");
    check("a: \u201Cb c\u201D\n", "a: \"b c\"\n");
    check("a: [\u2018b\u2019, \u201Cc, d\u201D]\n", "a: ['b', \"c, d\"]\n");
    check("\u2013 a: 1\n", "- a: 1\n");
    check("-\ta: 1\n", "- a: 1\n");
    check("a: >5\n", "a: " YAML_MEND_GREATER "5\n");
    check("a: > 5\n", "a: " YAML_MEND_GREATER " 5\n");
    check("a: {b: >= 5%}\n", "a: {b: " YAML_MEND_GREATER "= 5%}\n");
}

TEST(what_is_left_alone)
{
    check("", nullptr);
    check("a: b\n", nullptr);
    check("a: '\u00A0'\nb: \"\u201C \\\" \u00A0\"\n", nullptr);
    check("a: l\u2019h\u00F4te\n", nullptr);
    check("a: \u201Cb\u201D c\n", nullptr);
    check("a: b \u2013 c\n", nullptr);
    check("a: b # \u00A0 \u201Cc\u201D\n", nullptr);
    check("a: |\n  b:\u00A0c\n\n  \u201Cd\u201D\n", nullptr);
    check("a: >-\n  b:\u00A0c\n", nullptr);
    check("a:\n  b: |\n    x:\u00A0y\n  c:\u00A0d\n", "a:\n  b: |\n    x:\u00A0y\n  c: d\n");
    check("\tname: a\n", nullptr);
    check("a: 'never closed\n", nullptr);
}

TEST(a_file_that_can_be_read_keeps_its_characters)
{
    reading_valid("description: \u201CTu\u00E9\u00A0!\u201D\n");
    assert_string_equal(valid.scenario.description, "\u201CTu\u00E9\u00A0!\u201D");
    reading_valid("description: > 5\nseed:\u00A05\n");
    assert_string_equal(valid.scenario.description, "> 5");
    assert_int_equal(valid.scenario.seed, 5);
}
