#include "core/verdict/parts.h"

#include "unit/verdict/fixture.h"

static bool holds(struct figure actual, enum comparison comparison, int64_t limit)
{
    return verdict_shortfall(actual, comparison, limit) <= 0;
}

TEST(holds)
{
    static const struct {
        enum comparison comparison;
        bool below, same, above, unrecovered; /* against 100: 99, 100, 101 */
    } cases[] = {
        {COMPARISON_LESS, true, false, false, false},
        {COMPARISON_AT_MOST, true, true, false, false},
        {COMPARISON_EQUAL, false, true, false, false},
        {COMPARISON_AT_LEAST, false, true, true, true},
        {COMPARISON_GREATER, false, false, true, true},
    };
    struct figure unrecovered = {.state = FIGURE_UNRECOVERED};

    for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
        enum comparison comparison = cases[i].comparison;
        assert_int_equal(holds(figure_of(99), comparison, 100), cases[i].below);
        assert_int_equal(holds(figure_of(100), comparison, 100), cases[i].same);
        assert_int_equal(holds(figure_of(101), comparison, 100), cases[i].above);
        assert_int_equal(holds(unrecovered, comparison, 100), cases[i].unrecovered);
    }
}

TEST(holds_at_the_ends_of_the_range)
{
    assert_true(holds(figure_of(INT64_MIN), COMPARISON_LESS, INT64_MAX));
    assert_false(holds(figure_of(INT64_MAX), COMPARISON_AT_MOST, INT64_MIN));
    assert_false(holds(figure_of(INT64_MIN), COMPARISON_AT_LEAST, INT64_MAX));
    assert_true(holds(figure_of(INT64_MAX), COMPARISON_GREATER, INT64_MIN));
}

TEST(words)
{
    assert_string_equal(verdict_word(VERDICT_PASS), "pass");
    assert_string_equal(verdict_word(VERDICT_FAIL), "fail");
    assert_string_equal(verdict_word(VERDICT_KNOWN), "known");
    assert_string_equal(verdict_word(VERDICT_INCONCLUSIVE), "inconclusive");
    assert_string_equal(verdict_word(VERDICT_SKIPPED), "skipped");
}

TEST(reason_list_grows_and_says_each_thing_once)
{
    struct reason_list list = {};
    struct arena arena;

    arena_init(&arena, 0);
    for (int i = 0; i < 100; i++) {
        const char *text = arena_printf(&arena, "number %d", i / 2);
        reason_list_add(&list, &arena, REASON_NODE_DIED, "node_died", text);
    }
    assert_int_equal(list.count, 50);
    assert_string_equal(list.items[49].text, "number 49");
    assert_true(reason_list_has(&list, REASON_NODE_DIED));
    assert_false(reason_list_has(&list, REASON_NO_TRAFFIC));
    arena_done(&arena);
}

TEST(healthy_run_passes)
{
    fixture_init();
    fixture_expect(METRIC_SWITCHOVER, COMPARISON_LESS, 5 * S);
    assert_int_equal(fixture_judge(), VERDICT_PASS);
    assert_int_equal(fixture.run.reasons.count, 0);
    assert_int_equal(fixture.run.result_count, 1);
    assert_int_equal(fixture.run.results[0].verdict, VERDICT_PASS);
    assert_int_equal(fixture.run.results[0].actual.value, 20 * MS);
    assert_int_equal(fixture.run.results[0].disturbance, 0);
    assert_false(verdict_wants_rerun(&fixture.run));
}

TEST(run_without_expectations_passes)
{
    fixture_init();
    assert_int_equal(fixture_judge(), VERDICT_PASS);
}
