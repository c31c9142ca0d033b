/* Runs the tests that are linked to it, a file at a time: PROGRAM [PART-OF-A-NAME]... takes those
   whose file or title has one of the parts in it. */
#include "unit/test.h"

#include "base/check.h"

#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

enum { TESTS_MAX = 2000 };

struct arena test_arena;

static struct test *tests;
static struct test_file *files;

void test_register(struct test *test)
{
    test->next = tests;
    tests = test;
}

void test_register_file(struct test_file *file)
{
    file->next = files;
    files = file;
}

static bool is_wanted(const struct test *test, char **parts)
{
    bool wanted = *parts == nullptr;
    for (; *parts != nullptr && !wanted; parts++) {
        wanted =
            strstr(test->file, *parts) != nullptr || strstr(test->unit.name, *parts) != nullptr;
    }
    return wanted;
}

static const struct test_file *file_of(const char *name)
{
    static const struct test_file plain;
    for (const struct test_file *file = files; file != nullptr; file = file->next) {
        if (strcmp(file->file, name) == 0) {
            return file;
        }
    }
    return &plain;
}

/* Collects the wanted tests of a file, in the order in which they stand there: the list has the
   last one first. */
static size_t gather(struct CMUnitTest units[static TESTS_MAX], const char *name, char **parts)
{
    const struct test_file *file = file_of(name);
    size_t count = 0;
    for (const struct test *test = tests; test != nullptr; test = test->next) {
        count += strcmp(test->file, name) == 0 && is_wanted(test, parts);
    }
    CHECK(count <= TESTS_MAX);
    size_t at = count;
    for (const struct test *test = tests; test != nullptr; test = test->next) {
        if (strcmp(test->file, name) == 0 && is_wanted(test, parts)) {
            struct CMUnitTest *unit = &units[--at];
            *unit = test->unit;
            if (unit->setup_func == nullptr && unit->teardown_func == nullptr) {
                unit->setup_func = file->set_up;
                unit->teardown_func = file->tear_down;
            }
        }
    }
    return count;
}

/* Returns whether all passed. */
static bool run_file(const char *name, char **parts)
{
    static struct CMUnitTest units[TESTS_MAX];
    const struct test_file *file = file_of(name);
    size_t count = gather(units, name, parts);
    int status = 0;
    if (count == 0) {
        return true;
    }
    (void)fflush(stdout);
    pid_t child = fork();
    CHECK(child >= 0);
    if (child == 0) {
        int failed = _cmocka_run_group_tests(name, units, count, file->begin, file->end);
        arena_done(&test_arena);
        exit(failed != 0);
    }
    CHECK(waitpid(child, &status, 0) == child);
    if (WIFSIGNALED(status)) {
        (void)printf("not ok - %s ended by signal %d\n", name, WTERMSIG(status));
    }
    return status == 0;
}

static int by_name(const void *left, const void *right)
{
    return strcmp(*(const char *const *)left, *(const char *const *)right);
}

/* The tests of one file are registered one after the other. */
static size_t list_files(const char *names[static TESTS_MAX])
{
    size_t count = 0;
    for (const struct test *test = tests; test != nullptr && count < TESTS_MAX; test = test->next) {
        if (count == 0 || strcmp(names[count - 1], test->file) != 0) {
            names[count++] = test->file;
        }
    }
    qsort(names, count, sizeof names[0], by_name);
    return count;
}

int main(int argc, char **argv)
{
    static const char *names[TESTS_MAX];
    size_t count = list_files(names);
    bool passed = argc > 0;
    for (size_t i = 0; i < count; i++) {
        passed = run_file(names[i], argv + 1) && passed;
    }
    return !passed;
}
