/* Tests how the command line is read, and what is said of mistakes in it. */
#include "cli/arguments/options.h"

#include "unit/test.h"

/* clang-format off */
static const struct option rows[] = {
    {"output", OF_RUN, 'o', .value = "DIR"},
    {"set", OF_RUN, .value = "KEY=VALUE"},
    {"repeat", OF_RUN, 0, "N", .least = 1, .most = 100},
    {"strict", OF_RUN, .letter = 's'},
    {"format", OF_RUN, .value = "LIST", .words = "json|html|junit"},
    {"shrink", .of = OF_SIMULATE},
    {},
};
/* clang-format on */

struct parsed {
    struct options options;
    struct error error;
    int result;
};

static void parse(struct parsed *parsed, const char *const *arguments)
{
    size_t count = 0;

    while (arguments[count] != nullptr) {
        count++;
    }
    *parsed = (struct parsed){.result = -2, .options = {.rows = rows, .command = OF_RUN}};
    parsed->result = options_parse(&parsed->options, &test_arena, arguments, count, &parsed->error);
}

#define PARSE(parsed, ...) parse((parsed), (const char *const[]){__VA_ARGS__, nullptr})

TEST(all_forms)
{
    struct parsed parsed;
    size_t count = 0;

    PARSE(&parsed, "a", "--output", "one", "--set=k=v", "b", "-o", "two", "-othree", "-s", "--set",
          "x=", "--", "-o", "--strict");
    assert_int_equal(parsed.result, 0);
    assert_string_equal(options_value(&parsed.options, "output"), "three");
    assert_true(options_has(&parsed.options, "strict"));
    assert_false(options_has(&parsed.options, "repeat"));
    assert_null(options_value(&parsed.options, "repeat"));
    const char *const *values = options_values(&parsed.options, &test_arena, "set", &count);
    assert_int_equal(count, 2);
    assert_string_equal(values[0], "k=v");
    assert_string_equal(values[1], "x=");
    assert_int_equal(parsed.options.operand_count, 4);
    assert_string_equal(parsed.options.operands[1], "b");
    assert_string_equal(parsed.options.operands[3], "--strict");
}

TEST(a_dash_alone_is_an_operand)
{
    struct parsed parsed;

    PARSE(&parsed, "-", "");
    assert_int_equal(parsed.result, 0);
    assert_int_equal(parsed.options.operand_count, 2);
}

TEST(help_wins_over_mistakes)
{
    struct parsed parsed;

    PARSE(&parsed, "--nonsense", "--output", "--help");
    assert_int_equal(parsed.result, 0);
    assert_true(parsed.options.help);
    PARSE(&parsed, "--", "--help");
    assert_false(parsed.options.help);
    assert_int_equal(parsed.options.operand_count, 1);
}

TEST(mistakes)
{
    static const struct {
        const char *argument;
        const char *error;
    } cases[] = {
        {"--outptu=x", "unknown option '--outptu' (did you mean '--output'?)"},
        {"--strikt", "unknown option '--strikt' (did you mean '--strict'?)"},
        {"--hlep", "unknown option '--hlep' (did you mean '--help'?)"},
        {"--isolate", "unknown option '--isolate'"},
        {"--shrink", "unknown option '--shrink'"},
        {"--out", "unknown option '--out' (did you mean '--output'?)"},
        {"-j", "unknown option '-j'"},
        {"--strict=yes", "option '--strict' takes no value"},
        {"-sx", "option '-s' takes no value"},
        {"--output", "option '--output' needs a value: --output DIR"},
        {"-o", "option '-o' needs a value: -o DIR"},
        {"---", "unknown option '---'"},
    };

    for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
        struct parsed parsed;
        PARSE(&parsed, "x", cases[i].argument);
        assert_int_equal(parsed.result, -1);
        assert_string_equal(parsed.error.text, cases[i].error);
    }
}

static int number_of(const char *text, uint64_t *ret, struct error *reterr)
{
    struct parsed parsed;

    PARSE(&parsed, "--repeat", text);
    int result = options_number(&parsed.options, "repeat", ret, reterr);
    return result;
}

TEST(numbers)
{
    static const char *const bad[] = {"",
                                      "0",
                                      "101",
                                      "-1",
                                      "+1",
                                      "1x",
                                      " 1",
                                      "0x10",
                                      "1e1",
                                      "18446744073709551617",
                                      "99999999999999999999999"};
    uint64_t number = 0;

    for (size_t i = 0; i < sizeof(bad) / sizeof(bad[0]); i++) {
        struct error error = {.text = ""};
        assert_int_equal(number_of(bad[i], &number, &error), -1);
        assert_int_equal(number, 0);
        assert_true(error_is_set(&error));
    }
    struct error error = {.text = ""};
    assert_int_equal(number_of("100", &number, &error), 0);
    assert_int_equal(number, 100);
    assert_int_equal(number_of("007", &number, &error), 0);
    assert_int_equal(number, 7);
}

TEST(a_number_that_was_not_given)
{
    struct parsed parsed;
    uint64_t number = 55;

    PARSE(&parsed, "x");
    assert_int_equal(options_number(&parsed.options, "repeat", &number, &parsed.error), 0);
    assert_int_equal(number, 55);
}

TEST(words)
{
    struct parsed parsed;
    unsigned word = 7;

    PARSE(&parsed, "--format", "junit");
    assert_int_equal(options_word(&parsed.options, "format", &word, &parsed.error), 0);
    assert_int_equal(word, 2);
    assert_int_equal(options_words(&parsed.options, "format", &word, &parsed.error), 0);
    assert_int_equal(word, 1 << 2);
    PARSE(&parsed, "--format", "json,junit");
    assert_int_equal(options_words(&parsed.options, "format", &word, &parsed.error), 0);
    assert_int_equal(word, 1 | 1 << 2);
    assert_int_equal(options_word(&parsed.options, "format", &word, &parsed.error), -1);
    assert_string_equal(parsed.error.text,
                        "option '--format' wants json, html or junit, not 'json,junit'");
    PARSE(&parsed, "--format=html,");
    assert_int_equal(options_words(&parsed.options, "format", &word, &parsed.error), -1);
}
