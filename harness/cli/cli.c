/* Chooses the command that the first argument names, prints help, and makes sure that the output
   arrived. */
#include "cli/cli.h"

#include "base/arena.h"
#include "base/check.h"
#include "base/text.h"
#include "base/utf8.h"
#include "cli/arguments/command.h"
#include "scenario/read/typed.h"
#include "version.h"

#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

const struct command *const command_list[] = {
    &command_run,      &command_survey,       &command_watch,  &command_monitor,
    &command_check,    &command_init,         &command_heal,   &command_plan,
    &command_simulate, &command_replay,       &command_render, &command_compare,
    &command_history,  &command_client_check, &command_schema, nullptr,
};

#define WORDS_MAX 24 /* commands, and help */

/* ---- Help ---- */

static void print_overview(FILE *out)
{
    (void)fputs(
        "bascule proves that failover works: it starts your nodes, drives traffic through a\n"
        "failover client, breaks things, and measures what callers noticed.\n"
        "\n"
        "Usage: bascule COMMAND [OPTION]... [ARGUMENT]...\n"
        "\n",
        out);
    for (const struct command *const *command = command_list; *command != nullptr; command++) {
        (void)fprintf(out, "  %-8s %s\n", (*command)->name, (*command)->summary);
    }
    (void)fputs("  help     say more about a command\n"
                "\n"
                "  --help, --version\n"
                "\n"
                "Example:\n"
                "  bascule run scenarios/gate/kill-primary.yaml\n",
                out);
}

/* "what to write: json, html, junit, markdown (json)" */
static void print_option(FILE *out, const struct option *option)
{
    const char *takes = option_takes(option);
    char left[64];

    (void)snprintf(left, sizeof(left), "--%s%s%s", option->name, takes != nullptr ? " " : "",
                   takes != nullptr ? takes : "");
    if (option->letter != '\0') {
        (void)fprintf(out, "  -%c, %-18s %s", option->letter, left, option->help);
    } else {
        (void)fprintf(out, "      %-18s %s", left, option->help);
    }
    for (const char *word = option->value != nullptr ? option->words : nullptr; word != nullptr;
         word = strchr(word, '|')) {
        bool is_first = *word != '|';
        word += is_first ? 0 : 1;
        (void)fprintf(out, "%s%.*s", is_first ? ": " : ", ", (int)strcspn(word, "|"), word);
    }
    if (option->usual != nullptr) {
        (void)fprintf(out, " (%s)", option->usual);
    }
    (void)fputs("\n", out);
}

static void print_help(FILE *out, const struct command *command)
{
    (void)fprintf(out, "Usage: bascule %s%s %s\n\n%s\n", command->name,
                  command->options != 0 ? " [OPTION]..." : "", command->operands, command->about);
    for (const struct option *row = option_rows; row->name != nullptr; row++) {
        if (row->of & command->options) {
            print_option(out, row);
        }
    }
    (void)fprintf(out, "%sExample:\n%s", command->options != 0 ? "\n" : "", command->example);
}

/* ---- Usage errors ---- */

int command_misused(const struct command *command, const char *text)
{
    (void)fprintf(stderr, "bascule %s: %s\nTry 'bascule %s --help'.\n", command->name, text,
                  command->name);
    return STATUS_USAGE;
}

/* "bascule t.yaml" lacks its command. A word that names a file is not a misspelt one. */
static int misplaced_file(struct arena *arena, const char *word)
{
    const char *name = utf8_printable(arena, word);

    (void)fprintf(stderr,
                  "bascule: '%s' is no command: write 'bascule run %s' (or 'check', 'simulate')\n"
                  "Try 'bascule --help'.\n",
                  name, name);
    return STATUS_USAGE;
}

static bool is_file(const char *word)
{
    size_t length = strlen(word);
    bool is_yaml = length > 5 && (text_equal_caseless(word + length - 5, ".yaml") ||
                                  text_equal_caseless(word + length - 4, ".yml"));
    return is_yaml || access(word, F_OK) == 0;
}

/* Returns the command that other programs call so, or nullptr. */
static const char *synonym(const char *word)
{
    static const char *const others[][2] = {
        {"validate lint verify", "check"}, {"test start exec", "run"},
        {"show explain", "plan"},          {"diff", "compare"},
        {"html report convert", "render"}, {"rerun repeat again", "replay"},
    };
    for (size_t i = 0; i < sizeof(others) / sizeof(others[0]); i++) {
        if (typed_is_among(word, others[i][0])) {
            return others[i][1];
        }
    }
    return nullptr;
}

static int unknown_word(struct arena *arena, const char *kind, const char *word)
{
    const char *words[WORDS_MAX] = {"help"};
    static const char *const options[] = {"--help", "--version"};
    size_t count = 1;

    for (const struct command *const *command = command_list; *command != nullptr; command++) {
        CHECK(count < WORDS_MAX);
        words[count++] = (*command)->name;
    }
    const char *meant = word[0] == '-'
                            ? text_nearest(word, options, sizeof(options) / sizeof(options[0]))
                            : text_nearest(word, words, count);

    meant = synonym(word) != nullptr ? synonym(word) : meant;
    (void)fprintf(stderr, "bascule: unknown %s '%s'", kind, utf8_printable(arena, word));
    if (meant != nullptr) {
        (void)fprintf(stderr, " (did you mean '%s'?)", meant);
    }
    (void)fputs("\nTry 'bascule --help'.\n", stderr);
    return STATUS_USAGE;
}

/* ---- Dispatch ---- */

static const struct command *find(const char *name)
{
    for (const struct command *const *command = command_list; *command != nullptr; command++) {
        if (text_equal((*command)->name, name)) {
            return *command;
        }
    }
    return nullptr;
}

static int help(struct arena *arena, const char *const *arguments, size_t count)
{
    if (count == 0 || text_equal(arguments[0], "help") || text_equal(arguments[0], "--help")) {
        print_overview(stdout);
        return STATUS_GOOD;
    }
    const struct command *command = find(arguments[0]);
    if (command == nullptr) {
        return unknown_word(arena, "command", arguments[0]);
    }
    print_help(stdout, command);
    return STATUS_GOOD;
}

static int run_command(struct arena *arena, const struct command *command,
                       const char *const *arguments, size_t count)
{
    struct error error = {.text = ""};
    struct options options = {.rows = option_rows, .command = command->options};

    if (options_parse(&options, arena, arguments, count, &error) < 0) {
        return command_misused(command, utf8_printable(arena, error.text));
    }
    if (options.help) {
        print_help(stdout, command);
        return STATUS_GOOD;
    }
    return command->run(arena, &options);
}

static int dispatch(struct arena *arena, const char *const *arguments, size_t count)
{
    if (count == 0) {
        print_overview(stderr);
        return STATUS_USAGE;
    }
    const char *word = arguments[0];
    if (text_equal(word, "--version") || text_equal(word, "-V")) {
        (void)printf("bascule %s (%s)\n", BASCULE_VERSION, BASCULE_COMMIT);
        return STATUS_GOOD;
    }
    if (text_equal(word, "--help") || text_equal(word, "-h") || text_equal(word, "help")) {
        return help(arena, arguments + 1, count - 1);
    }
    const struct command *command = find(word);
    if (command == nullptr && word[0] != '-' && is_file(word)) {
        return misplaced_file(arena, word);
    }
    if (command == nullptr) {
        return unknown_word(arena, word[0] == '-' ? "option" : "command", word);
    }
    return run_command(arena, command, arguments + 1, count - 1);
}

/* A full disk or a reader that went away must not look like success. */
static int close_stdout(int status)
{
    bool lost = ferror(stdout) != 0;

    errno = 0;
    if (fclose(stdout) == 0 && !lost) {
        return status;
    }
    const char *why = errno != 0 ? strerrordesc_np(errno) : "an earlier write failed";
    (void)fprintf(stderr, "bascule: cannot write to the standard output: %s\n", why);
    return status == STATUS_GOOD || status == STATUS_SKIPPED ? STATUS_INCONCLUSIVE : status;
}

int cli_main(int argc, const char *const *argv)
{
    struct arena arena;

    /* Writing must fail with an error that can be told, not end the program. */
    (void)signal(SIGPIPE, SIG_IGN);
    (void)signal(SIGXFSZ, SIG_IGN);
    /* Where this one is ignored, the kernel reaps children before their end can be seen. */
    (void)signal(SIGCHLD, SIG_DFL);
    arena_init(&arena, 0);
    int status = dispatch(&arena, argv + 1, argc > 0 ? (size_t)argc - 1 : 0);
    arena_done(&arena);
    return close_stdout(status);
}
