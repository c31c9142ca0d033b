/* Tests what "$(...)" stands for in the words, the environment and the folder of a process. */
#include "unit/test.h"

#include "world/process/command_line.h"

#include <stdlib.h>
#include <string.h>

static struct scenario_node nodes[] = {
    {.name = "a", .port = 8080},
    {.name = "b", .port = 8081},
    {.name = "tool"},
};
static const struct scenario scenario = {.nodes = nodes, .node_count = 2, .process_count = 3};
static struct node_places places;

static int set_up(void **state)
{
    (void)state;
    struct error error = {.text = ""};
    return node_places_init(&places, &scenario, nullptr, false, &test_arena, &error);
}

static struct command_line_values values_of(uint16_t node)
{
    return (struct command_line_values){
        .scenario = &scenario, .places = &places, .private_folder = "/tmp/own", .node = node};
}

static void expect(uint16_t node, const char *text, const char *wanted)
{
    const struct command_line_values values = values_of(node);
    struct error error = {.text = ""};
    const char *result = command_line_replace(text, &values, &test_arena, &error);
    assert_non_null(result);
    assert_string_equal(result, wanted);
}

static void refuse(uint16_t node, const char *text, const char *quoted)
{
    const struct command_line_values values = values_of(node);
    struct error error = {.text = ""};
    assert_null(command_line_replace(text, &values, &test_arena, &error));
    assert_non_null(strstr(error.text, quoted));
}

TEST(own_values)
{
    expect(0, "--listen=$(address):$(port)", "--listen=127.0.0.1:8080");
    expect(1, "$(name)-$(name)", "b-b");
    expect(0, "$(dir)/$(name).data", "/tmp/own/a.data");
    expect(0, "nothing", "nothing");
    expect(0, "", "");
    expect(0, "a $ and ( and ) and $x", "a $ and ( and ) and $x");
}

TEST(values_of_others)
{
    expect(0, "a=http://$(address.a):$(port.a),b=http://$(address.b):$(port.b)",
           "a=http://127.0.0.1:8080,b=http://127.0.0.1:8081");
    expect(2, "$(port.b)", "8081");
}

TEST(what_stands_for_nothing)
{
    refuse(0, "x $(prot) y", "'$(prot)'");
    refuse(0, "$(port.c)", "'$(port.c)'");
    refuse(0, "$(port.)", "'$(port.)'");
    refuse(0, "$(port", "'$(port'");
    refuse(0, "$()", "'$()'");
    refuse(2, "$(port)", "'$(port)'"); /* It has no port. */
    refuse(0, "$(port.tool)", "'$(port.tool)'");
}

TEST(of_nobody_there_is_only_the_folder)
{
    expect(NODE_NONE, "{\"dir\":\"$(dir)\"}", "{\"dir\":\"/tmp/own\"}");
    refuse(NODE_NONE, "$(port)", "'$(port)'");
    refuse(NODE_NONE, "$(name)", "'$(name)'");
    refuse(NODE_NONE, "$(port.a)", "'$(port.a)'");
}

TEST(words)
{
    static const char *const line[] = {"serve", "", "$(port)", nullptr};
    const struct command_line command = {.words = line, .count = 3};
    const struct command_line_values values = values_of(1);
    struct error error = {.text = ""};
    const char *const *words = command_line_words(&command, &values, &test_arena, &error);
    assert_string_equal(words[0], "serve");
    assert_string_equal(words[1], "");
    assert_string_equal(words[2], "8081");
    assert_null(words[3]);
}

static const char *find(const char *const *environment, const char *name)
{
    size_t length = strlen(name);
    for (; *environment != nullptr; environment++) {
        if (strncmp(*environment, name, length) == 0 && (*environment)[length] == '=') {
            return *environment + length + 1;
        }
    }
    return nullptr;
}

TEST(environment)
{
    const struct environment_variable variables[] = {
        {.name = "DATA", .value = "$(dir)/$(name)"},
        {.name = "TOKEN"},
        {.name = "NOT_THERE"},
        {.name = "HOME", .value = "/elsewhere"},
    };
    const struct command_line_values values = values_of(0);
    struct error error = {.text = ""};
    setenv("TOKEN", "secret", 1);
    setenv("UNRELATED", "x", 1);
    setenv("HOME", "/here", 1);
    setenv("LANG", "C.UTF-8", 1);
    unsetenv("NOT_THERE");
    unsetenv("TMPDIR");
    const char *const *environment =
        command_line_environment(variables, 4, &values, &test_arena, &error);
    assert_string_equal(find(environment, "DATA"), "/tmp/own/a");
    assert_string_equal(find(environment, "TOKEN"), "secret");
    assert_string_equal(find(environment, "HOME"), "/elsewhere");
    assert_string_equal(find(environment, "LANG"), "C.UTF-8");
    assert_string_equal(find(environment, "PATH"), getenv("PATH"));
    assert_null(find(environment, "NOT_THERE"));
    assert_null(find(environment, "TMPDIR"));
    assert_null(find(environment, "UNRELATED"));
    size_t count = 0;
    while (environment[count] != nullptr) {
        count++;
    }
    assert_int_equal(count, 5); /* HOME is there only once. */
}

ALL_TESTS(set_up, nullptr)
