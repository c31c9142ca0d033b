/* Which settings of a service of Compose are the user's own, wherever they are written. */
#include "unit/test.h"
#include "world/container/chosen.h"

#include <string.h>

static void assert_chosen(const char *service, const char *expected)
{
    const struct scenario_node node = {.container.service = service};
    struct error error = {.text = ""};
    json_t *chosen =
        chosen_settings(&test_arena, &node, "tests/containers/chosen/compose.yaml", &error);
    const char *keys = "";

    assert_string_equal(error.text, "");
    for (void *at = json_object_iter(chosen); at != nullptr;
         at = json_object_iter_next(chosen, at)) {
        keys = arena_printf(&test_arena, "%s%s ", keys, json_object_iter_key(at));
    }
    json_decref(chosen);
    assert_string_equal(keys, expected);
}

static void assert_refused(const char *service, const char *file)
{
    const struct scenario_node node = {.container.service = service};
    struct error error = {.text = ""};

    assert_null(
        chosen_settings(&test_arena, &node, "tests/containers/chosen/compose.yaml", &error));
    assert_non_null(strstr(error.text, arena_printf(&test_arena, "%s cannot be read", file)));
}

TEST(a_service_has_chosen_what_it_names)
{
    assert_chosen("bare", "");
    assert_chosen("full", "Cmd Entrypoint User WorkingDir StopSignal A= ");
}

TEST(extends_is_followed_through_files_and_folders)
{
    assert_chosen("child", "User StopSignal B= ");
}

TEST(a_service_may_come_from_an_included_file)
{
    assert_chosen("base", "StopSignal B= ");
}

TEST(only_an_optional_file_may_be_missing)
{
    assert_chosen("optional", "");
    assert_refused("missing", "none.env");
    assert_refused("variable", "${STAGE}.env");
}

TEST(a_circle_is_refused)
{
    assert_refused("circle", ".yaml");
}
