/* tests/invalid/CASE/scenario.yaml must be refused with exactly the words of CASE/expected. A case
   more needs no code. */
#include "scenario/read/scenario_read.h"
#include "unit/scenario/reading.h"
#include "unit/test.h"

#include <dirent.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define CASES_MAX  1000
#define CASES_MIN  75
#define PATH_BYTES 600

static const char folder[] = "tests/invalid";

static struct test cases[CASES_MAX];
static size_t case_count;

static void path_of(char path[static PATH_BYTES], const char *name, const char *file)
{
    int length = snprintf(path, PATH_BYTES, "%s/%s/%s", folder, name, file);
    assert_in_range(length, 1, PATH_BYTES - 1);
}

static void test_case(void **state)
{
    const char *name = *state;
    char path[PATH_BYTES];
    size_t length = 0;
    size_t expected_length = 0;
    path_of(path, name, "scenario.yaml");
    char *bytes = reading_file(path, &length);
    path_of(path, name, "expected");
    char *expected = reading_file(path, &expected_length);

    struct reading reading;
    reading_take(&reading, bytes, length, nullptr);
    assert_int_equal(reading.result, -1);
    assert_string_equal(diagnostics_render(&reading.arena, &reading.diagnostics, bytes, length),
                        expected);
    reading_done(&reading);
    free(bytes);
    free(expected);
}

TEST(there_are_many)
{
    assert_in_range(case_count, CASES_MIN, CASES_MAX);
}

static int is_case(const struct dirent *entry)
{
    return entry->d_name[0] != '.';
}

[[gnu::constructor]] static void find_cases(void)
{
    struct dirent **entries = nullptr;
    int count = scandir(folder, &entries, is_case, alphasort);
    for (int i = 0; i < count; i++) {
        if (case_count < CASES_MAX) {
            char *name = strdup(entries[i]->d_name);
            struct test *test = &cases[case_count++];
            *test =
                (struct test){.file = __FILE__, .unit = {name, test_case, nullptr, nullptr, name}};
            test_register(test);
        }
        free(entries[i]);
    }
    free(entries);
}
