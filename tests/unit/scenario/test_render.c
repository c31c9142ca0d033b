/* Tests how a mistake is shown, with its line and the carets below it. */
#include "scenario/read/scenario_read.h"
#include "unit/test.h"

#include <string.h>

struct board {
    struct diagnostics diagnostics;
};

static int set_up(void **state)
{
    static struct board board;
    diagnostics_init(&board.diagnostics, &test_arena);
    *state = &board;
    return 0;
}

static void add(struct board *board, unsigned line, unsigned column, unsigned width)
{
    struct source_at at = {.file = "s.yaml", .line = line, .column = column, .width = width};
    diagnostics_add(&board->diagnostics, at, "wrong");
}

static const char *render(struct board *board, const char *source, size_t length)
{
    return diagnostics_render(&test_arena, &board->diagnostics, source, length);
}

static void expect(struct board *board, const char *source, const char *expected)
{
    assert_string_equal(render(board, source, strlen(source)), expected);
}

TEST(caret_under_the_word)
{
    add(*state, 2, 6, 3);
    expect(*state, "one\ntwo: abc\nthree\n",
           "s.yaml:2:6: error: wrong\n    2 | two: abc\n      |      ^~~\n");
}

TEST(several_in_order)
{
    add(*state, 1, 1, 1);
    add(*state, 1, 3, 1);
    add(*state, 3, 1, 2);
    expect(*state, "abc\n\nxy",
           "s.yaml:1:1: error: wrong\n    1 | abc\n      | ^\n"
           "s.yaml:1:3: error: wrong\n    1 | abc\n      |   ^\n"
           "s.yaml:3:1: error: wrong\n    3 | xy\n      | ^~\n");
}

TEST(places_past_the_end)
{
    add(*state, 1, 4, 1);
    expect(*state, "abc\n", "s.yaml:1:4: error: wrong\n    1 | abc\n      |    ^\n");
}

TEST(empty_line_has_no_trailing_blank)
{
    add(*state, 1, 1, 1);
    expect(*state, "", "s.yaml:1:1: error: wrong\n    1 |\n      | ^\n");
}

TEST(a_line_that_is_not_there)
{
    add(*state, 9, 1, 1);
    expect(*state, "abc\n", "s.yaml:9:1: error: wrong\n");
}

TEST(width_of_characters)
{
    add(*state, 1, 5, 2);
    /* These characters take one cell, two cells and none. */
    expect(*state, "é日e\xCC\x81日本x\n",
           "s.yaml:1:5: error: wrong\n    1 | é日e\xCC\x81日本x\n      |     ^~~~\n");
}

TEST(tabs_go_to_the_next_stop)
{
    add(*state, 1, 3, 1);
    expect(*state, "a\tb", "s.yaml:1:3: error: wrong\n    1 | a   b\n      |     ^\n");
}

TEST(hidden_characters_are_shown)
{
    static const char source[] = "a\x1B[1m\xE2\x80\xAE\xFF\x00z\r\n";
    struct board *board = *state;
    add(board, 1, 8, 1);
    assert_string_equal(render(board, source, sizeof(source) - 1),
                        "s.yaml:1:8: error: wrong\n"
                        "    1 | a\\x1B[1m<U+202E>\\xFF\\x00z\n"
                        "      |                     ^~~~\n");
}

TEST(long_lines_are_clipped_around_the_place)
{
    char source[3001];
    memset(source, 'a', sizeof(source) - 1);
    source[sizeof(source) - 1] = '\0';
    memcpy(source + 2000, "WRONG", 5);
    add(*state, 1, 2001, 5);
    const char *text = render(*state, source, strlen(source));
    const char *line = strstr(text, "    1 | ...");
    assert_non_null(line);
    const char *carets = strchr(line, '\n') + 1;
    assert_in_range(carets - line, 50, 150);
    assert_memory_equal(carets - 4, "...\n", 4);
    /* The carets stand under the word, wherever the line was cut. */
    assert_int_equal(strchr(carets, '^') - carets, strstr(line, "WRONG") - line);
    assert_non_null(strstr(carets, "^~~~~\n"));
}

TEST(without_source)
{
    struct board *board = *state;
    struct source_at whole = {.file = "gone.yaml"};
    struct source_at setting = {.file = "--set a=b", .line = 1, .column = 1, .width = 1};
    diagnostics_add(&board->diagnostics, whole, "it cannot be opened");
    diagnostics_add(&board->diagnostics, setting, "unknown");
    add(board, 1, 1, 1);
    assert_string_equal(render(board, nullptr, 0), "gone.yaml: error: it cannot be opened\n"
                                                   "--set a=b: error: unknown\n"
                                                   "s.yaml:1:1: error: wrong\n");
}

TEST(the_rest_is_counted)
{
    struct board *board = *state;
    for (unsigned i = 0; i < DIAGNOSTICS_MAX + 7; i++) {
        add(board, 1, 1, 1);
    }
    const char *text = render(board, "abc", 3);
    assert_non_null(strstr(text, "      | ^\nand 7 more mistakes\n"));
}

EACH_TEST(set_up, nullptr)
