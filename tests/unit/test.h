/* A test registers itself: TEST(what_holds) { ... } is all that it takes. The files of a folder are
   one program, which runs each file in a process of its own, so that its leftovers or its crash
   reach no other. */
#ifndef BASCULE_TESTS_UNIT_TEST_H
#define BASCULE_TESTS_UNIT_TEST_H

#include "base/arena.h"

/* cmocka expects these headers before itself, in this order. */
/* clang-format off */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <cmocka.h>
/* clang-format on */

/* Any test may take memory from here. It is freed when the tests of the file have run. */
extern struct arena test_arena;

struct test {
    const char *file;
    struct CMUnitTest unit;
    struct test *next;
};

struct test_file {
    const char *file;
    CMFixtureFunction begin; /* This pair runs once for all tests of the file. */
    CMFixtureFunction end;
    CMFixtureFunction set_up; /* This pair runs around each of them. */
    CMFixtureFunction tear_down;
    struct test_file *next;
};

void test_register(struct test *test);
void test_register_file(struct test_file *file);

#define TEST_WITH(title, up, down)                                                                 \
    static void test_##title(void **state);                                                        \
    [[gnu::constructor]] static void register_##title(void)                                        \
    {                                                                                              \
        static struct test self = {                                                                \
            .file = __FILE__,                                                                      \
            .unit = {#title, test_##title, up, down, nullptr},                                     \
        };                                                                                         \
        test_register(&self);                                                                      \
    }                                                                                              \
    static void test_##title([[maybe_unused]] void **state)

#define TEST(title) TEST_WITH(title, nullptr, nullptr)

#define TEST_FILE(...)                                                                             \
    [[gnu::constructor]] static void register_file(void)                                           \
    {                                                                                              \
        static struct test_file self = {.file = __FILE__, __VA_ARGS__};                            \
        test_register_file(&self);                                                                 \
    }

/* Runs the pair around each test of this file that names none of its own. */
#define EACH_TEST(up, down) TEST_FILE(.set_up = (up), .tear_down = (down))
/* Runs the pair once for all tests of this file. */
#define ALL_TESTS(up, down) TEST_FILE(.begin = (up), .end = (down))

#endif
