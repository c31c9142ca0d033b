/* Tests the exit status of a set of scenarios, and the search for programs. */
#include "cli/arguments/ending.h"

#include "cli/run/programs.h"

#include "unit/test.h"

#include <signal.h>
#include <stdlib.h>
#include <string.h>

/* Each letter makes a scenario: passed, failed, known, inconclusive or skipped by its initial, and
   m for one that passed although it must not. */
static struct ending_list list_of(const char *letters, struct scenario_ending *endings)
{
    static const char order[] = "pfkis";
    struct ending_list list = {.items = endings, .count = strlen(letters)};

    for (size_t i = 0; i < list.count; i++) {
        const char *place = strchr(order, letters[i]);
        endings[i] = (struct scenario_ending){
            .verdict = place == nullptr ? VERDICT_PASS : (enum verdict)(place - order),
            .must_unmet = letters[i] == 'm',
        };
    }
    return list;
}

TEST(precedence)
{
    static const struct {
        const char *letters;
        int plain;
        int strict;
        int write_failed;
        int interrupted;
    } cases[] = {
        {"p", 0, 0, 3, 130},      {"pk", 0, 0, 3, 130}, {"kk", 0, 0, 3, 130},  {"pf", 1, 1, 1, 130},
        {"fi", 1, 1, 1, 130},     {"m", 1, 1, 1, 130},  {"pi", 3, 3, 3, 130},  {"is", 3, 3, 3, 130},
        {"ps", 0, 3, 3, 130},     {"s", 77, 3, 3, 130}, {"ss", 77, 3, 3, 130}, {"sf", 1, 1, 1, 130},
        {"pfkism", 1, 1, 1, 130}, {"", 3, 3, 3, 130},
    };
    struct scenario_ending endings[8];

    for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
        struct ending_list list = list_of(cases[i].letters, endings);
        assert_int_equal(ending_exit_status(&list), cases[i].plain);
        list.strict = true;
        assert_int_equal(ending_exit_status(&list), cases[i].strict);
        list.write_failed = true;
        assert_int_equal(ending_exit_status(&list), cases[i].write_failed);
        list.signal = SIGINT;
        assert_int_equal(ending_exit_status(&list), cases[i].interrupted);
        list.signal = SIGTERM;
        assert_int_equal(ending_exit_status(&list), 143);
    }
}

TEST(counts)
{
    struct scenario_ending endings[8];
    struct ending_list list = list_of("ppfs", endings);

    assert_int_equal(ending_count(&list, VERDICT_PASS), 2);
    assert_int_equal(ending_count(&list, VERDICT_SKIPPED), 1);
    assert_int_equal(ending_count(&list, VERDICT_KNOWN), 0);
}

TEST(programs_on_a_path)
{
    assert_true(programs_exists("sh", "/nowhere", "/nowhere:/bin"));
    assert_true(programs_exists("sh", "/nowhere", nullptr));
    assert_false(programs_exists("sh", "/nowhere", "/nowhere:/etc"));
    assert_false(programs_exists("sh", "/bin", ""));
    assert_false(programs_exists("no-such-program", "/bin", "/bin:/usr/bin"));
    /* Neither a folder nor a file that may not be executed is a program. */
    assert_false(programs_exists("ssl", "/", "/etc"));
    assert_false(programs_exists("passwd", "/", "/etc"));
    assert_true(programs_exists("./sh", "/bin", ""));
    assert_true(programs_exists("/bin/sh", "/nowhere", ""));
    assert_false(programs_exists("../no/such", "/bin", ""));
}

TEST(programs_beside_the_scenario)
{
    char here[4096];

    assert_string_equal(programs_find(&test_arena, "sh", "/usr/bin", "/bin"), "/usr/bin/sh");
    assert_string_equal(programs_find(&test_arena, "sh", "/nowhere", "/nowhere:/bin"), "/bin/sh");
    assert_null(programs_find(&test_arena, "./sh", "/nowhere", "/bin"));
    assert_string_equal(programs_find(&test_arena, "/bin/sh", "/nowhere", ""), "/bin/sh");
    assert_null(programs_find(&test_arena, "passwd", "/etc", "/etc"));
    assert_non_null(getcwd(here, sizeof(here)));
    assert_string_equal(programs_find(&test_arena, "./deps", "tools", "/bin"),
                        arena_printf(&test_arena, "%s/tools/./deps", here));
}

TEST(the_stub_that_is_named_must_be_there)
{
    struct error error = {.text = ""};

    assert_int_equal(setenv("BASCULE_STUB", "/bin/sh", 1), 0);
    assert_string_equal(programs_find_stub(&test_arena, &error), "/bin/sh");
    assert_int_equal(setenv("BASCULE_STUB", "/etc/passwd", 1), 0);
    assert_null(programs_find_stub(&test_arena, &error));
    assert_non_null(strstr(error.text, "/etc/passwd"));
    /* No such program lies beside this test program. */
    error = (struct error){.text = ""};
    assert_int_equal(unsetenv("BASCULE_STUB"), 0);
    assert_null(programs_find_stub(&test_arena, &error));
    assert_non_null(strstr(error.text, "tests/bascule-stub"));
}
