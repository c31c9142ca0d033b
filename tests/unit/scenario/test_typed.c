/* Tests that words are recognised as people type them. */
#include "base/encoding.h"
#include "scenario/read/typed.h"
#include "unit/test.h"

#include <string.h>

static const char *tidy(const char *text)
{
    static char buffer[40];
    return typed_tidy(text, buffer, sizeof(buffer)) ? buffer : nullptr;
}

TEST(tidy)
{
    assert_string_equal(tidy("at most 5"), "at most 5");
    assert_string_equal(tidy(" at\u00A0most\u202F \t5 "), "at most 5");
    assert_string_equal(tidy("\u201C5s\u201D"), "5s");
    assert_string_equal(tidy("\u00AB\u00A05s\u00A0\u00BB"), "5s");
    assert_string_equal(tidy("\u2013bind"), "-bind");
    assert_string_equal(tidy("\u201C\u201D"), "");
    assert_string_equal(tidy("\u201C \u201D"), "");
    assert_string_equal(tidy("\u201C"), "\"");
    assert_string_equal(tidy("d\u00E9j\u00E0"), "d\u00E9j\u00E0");
    assert_string_equal(tidy(""), "");
    assert_null(tidy("0123456789012345678901234567890123456789"));
    assert_null(tidy("\xFF"));
}

TEST(words_in_other_letters)
{
    static const char *const words[] = {"wrong_role", "backup-1", "a-1", "a1"};
    assert_true(typed_is_word("Wrong-Role", "wrong_role"));
    assert_true(typed_is_word("wrongRole", "wrong_role"));
    assert_true(typed_is_word("WRONG ROLE", "wrong_role"));
    assert_false(typed_is_word("wrong", "wrong_role"));
    assert_false(typed_is_word("wrong_roles", "wrong_role"));
    assert_false(typed_is_word("", "wrong_role"));
    assert_false(typed_is_word("-", "wrong_role"));
    assert_int_equal(typed_find("BACKUP1", words, 4), 1);
    assert_int_equal(typed_find("a1", words, 4), 3);
    assert_int_equal(typed_find("A1", words, 4), 4); /* Two words would fit. */
    assert_int_equal(typed_find("b", words, 4), 4);
    assert_true(typed_is_among("Crash", "die crash stop"));
    assert_false(typed_is_among("die crash", "die crash stop"));
    assert_false(typed_is_among("", "die crash stop"));
    assert_false(typed_is_among("die", ""));
}

TEST(names_that_come_near)
{
    char name[20];
    assert_true(typed_name("\u00E9teindre le primaire", name, sizeof(name)) == false);
    assert_true(typed_name("\u00C9teindre: l\u2019h\u00F4te", name, sizeof(name)));
    assert_string_equal(name, "Eteindre-l-hote");
    assert_true(typed_name("_a_", name, sizeof(name)));
    assert_string_equal(name, "a");
    assert_false(typed_name("!?", name, sizeof(name)));
}

TEST(lines_as_every_system_keeps_them)
{
    char plain[20] = "";
    static const char windows[] = "\xEF\xBB\xBFname: a\r\nb\rc\r\n";
    size_t length = encoding_plain_lines(windows, strlen(windows), plain);
    assert_int_equal(length, strlen("name: a\nb\rc\n"));
    assert_memory_equal(plain, "name: a\nb\rc\n", length);
}
