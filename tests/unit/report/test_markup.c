/* Tests the escaping of text for HTML and XML. */
#include "report/words/markup.h"

#include "unit/test.h"

TEST(characters_of_html_become_references)
{
    assert_string_equal(markup_text(&test_arena, "a<b>&\"'`c"), "a&lt;b&gt;&amp;&quot;&#39;&#96;c");
    assert_string_equal(markup_text(&test_arena, nullptr), "");
    assert_string_equal(markup_text(&test_arena, ""), "");
    assert_string_equal(markup_text(&test_arena, "Größe 5\n\tµs"), "Größe 5\n\tµs");
}

TEST(what_could_hide_or_reorder_is_replaced)
{
    assert_string_equal(markup_text(&test_arena, "a\x01\x7F\x1B[b"), "a\uFFFD\uFFFD\uFFFD[b");
    assert_string_equal(markup_text(&test_arena, "a\r\nb"), "a\uFFFD\nb");
    assert_string_equal(markup_text(&test_arena, "\u202Ea\u2066b\u2028c\uFEFF"),
                        "\uFFFDa\uFFFDb\uFFFDc\uFFFD");
    assert_string_equal(markup_text(&test_arena, "\xC2\x85x"), "\uFFFDx");
    assert_string_equal(markup_text(&test_arena, "\xEF\xBF\xBFx"), "\uFFFDx");
}

TEST(what_is_not_utf8_is_replaced_byte_by_byte)
{
    assert_string_equal(markup_text(&test_arena, "a\xFF<"), "a\uFFFD&lt;");
    assert_string_equal(markup_text(&test_arena, "\xC3\x28"), "\uFFFD(");
    assert_string_equal(markup_text(&test_arena, "x\xE2\x82"), "x\uFFFD\uFFFD");
}

TEST(json_cannot_end_its_script)
{
    assert_string_equal(markup_json(&test_arena, "a\"\\</script>\n\x01é"),
                        "\"a\\u0022\\u005c\\u003c/script>\\u000a\uFFFDé\"");
}

TEST(a_link_stays_within_its_folder)
{
    assert_string_equal(markup_link(&test_arena, "kill-primary.html"), "./kill-primary.html");
    assert_string_equal(markup_link(&test_arena, "javascript:x"), "./javascript%3Ax");
    assert_string_equal(markup_link(&test_arena, "../a b"), "./..%2Fa%20b");
    assert_string_equal(markup_link(&test_arena, "\"\xC3\xA4"), "./%22%C3%A4");
}
