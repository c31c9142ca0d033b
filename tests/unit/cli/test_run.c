/* Tests the commands that take scenarios, with a fake in the place of the runner. */
#include "cli/arguments/command.h"
#include "cli/cli.h"

#include "fake_runner.h"
#include "unit/test.h"

#include <fcntl.h>
#include <ftw.h>
#include <jansson.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

/* Holds a folder of scenarios, one of reports, and what the command printed. */
struct place {
    char folder[64];
    char reports[96];
    char output[65536]; /* stdout, then stderr */
};

static int setup(void **state)
{
    struct place *place = calloc(1, sizeof(*place));

    assert_non_null(place);
    (void)snprintf(place->folder, sizeof(place->folder), "/tmp/bascule-test-XXXXXX");
    assert_non_null(mkdtemp(place->folder));
    (void)snprintf(place->reports, sizeof(place->reports), "%s/reports", place->folder);
    fake_runner = (struct fake_runner){.block_folder = place->reports};
    assert_int_equal(setenv("BASCULE_STUB", "/bin/true", 1), 0);
    assert_int_equal(setenv("BASCULE_PROXY", "/bin/true", 1), 0);
    assert_int_equal(setenv("CI", "true", 1), 0);
    *state = place;
    return 0;
}

static int remove_entry(const char *path, const struct stat *status, int type, struct FTW *place)
{
    (void)status;
    (void)type;
    (void)place;
    return remove(path);
}

static int teardown(void **state)
{
    struct place *place = *state;

    assert_int_equal(nftw(place->folder, remove_entry, 8, FTW_DEPTH | FTW_PHYS), 0);
    free(place);
    return 0;
}

static void add(const struct place *place, const char *name, const char *more)
{
    char path[256];

    (void)snprintf(path, sizeof(path), "%s/%s.yaml", place->folder, name);
    FILE *file = fopen(path, "we");
    assert_non_null(file);
    (void)fprintf(file, "name: %s\n%s", name, more);
    assert_int_equal(fclose(file), 0);
}

/* Runs the command in a child, since it closes stdout. The fake's notes come back through a
   pipe. */
static int run(struct place *place, const char *const *arguments)
{
    char path[128];
    int notes[2];
    int status = 0;
    int argc = 0;

    while (arguments[argc] != nullptr) {
        argc++;
    }
    (void)snprintf(path, sizeof(path), "%s/.output", place->folder);
    assert_int_equal(pipe2(notes, O_CLOEXEC), 0);
    (void)fflush(nullptr);
    pid_t child = fork();
    assert_true(child >= 0);
    if (child == 0) {
        int output = open(path, O_RDWR | O_CREAT | O_TRUNC | O_APPEND | O_CLOEXEC, 0600);
        (void)dup2(output, STDOUT_FILENO);
        (void)dup2(output, STDERR_FILENO);
        status = cli_main(argc, arguments);
        (void)!write(notes[1], &fake_runner, sizeof(fake_runner));
        _exit(status);
    }
    (void)close(notes[1]);
    char *into = (char *)&fake_runner;
    size_t have = 0;
    for (ssize_t count = 1; count > 0 && have < sizeof(fake_runner); have += (size_t)count) {
        count = read(notes[0], into + have, sizeof(fake_runner) - have);
        assert_true(count >= 0);
    }
    (void)close(notes[0]);
    assert_int_equal(waitpid(child, &status, 0), child);
    assert_true(WIFEXITED(status));
    int file = open(path, O_RDONLY | O_CLOEXEC);
    ssize_t length = read(file, place->output, sizeof(place->output) - 1);
    assert_true(length >= 0);
    place->output[length] = '\0';
    (void)close(file);
    assert_int_equal(unlink(path), 0);
    return WEXITSTATUS(status);
}

/* Runs the scenarios without workers, so that the fake sees what it was asked. Workers have tests
   of their own. */
#define RUN(place, ...)                                                                            \
    run((place), (const char *const[]){"bascule", "run", "--isolate", "never", "-o",               \
                                       (place)->reports, __VA_ARGS__, nullptr})

static void assert_says(const struct place *place, const char *text)
{
    if (strstr(place->output, text) == nullptr) {
        fail_msg("'%s' is not in:\n%s", text, place->output);
    }
}

static bool exists(const struct place *place, const char *name)
{
    char path[256];

    (void)snprintf(path, sizeof(path), "%s/%s", place->reports, name);
    return access(path, F_OK) == 0;
}

static json_t *latest(const struct place *place)
{
    char path[256];

    (void)snprintf(path, sizeof(path), "%s/latest.json", place->reports);
    json_t *value = json_load_file(path, 0, nullptr);
    assert_non_null(value);
    return value;
}

TEST(runs_in_order_and_writes_reports)
{
    struct place *place = *state;

    add(place, "pass-b", "seed: 5\n");
    add(place, "pass-a", "seed: 6\n");
    assert_int_equal(RUN(place, place->folder), 0);
    assert_int_equal(fake_runner.count, 2);
    assert_string_equal(fake_runner.names[0], "pass-a");
    assert_int_equal(fake_runner.seeds[0], 6);
    assert_int_equal(fake_runner.repeats[0], 0);
    assert_true(exists(place, "pass-a.json"));
    assert_true(exists(place, "pass-b.json"));
    assert_false(exists(place, "pass-a.journal.jsonl"));
    assert_says(place, "MEASURED pass-a");
    assert_says(place, "2 measured; reports in ");
    json_t *value = latest(place);
    assert_int_equal(json_integer_value(json_object_get(value, "exit")), 0);
    assert_int_equal(json_array_size(json_object_get(value, "reports")), 2);
    json_decref(value);
}

TEST(the_same_file_twice_runs_once)
{
    struct place *place = *state;
    char direct[128];
    char around[128];

    add(place, "pass", "");
    (void)snprintf(direct, sizeof(direct), "%s/pass.yaml", place->folder);
    (void)snprintf(around, sizeof(around), "%s/../%s/./pass.yaml", place->folder,
                   strrchr(place->folder, '/') + 1);
    assert_int_equal(RUN(place, direct, around, place->folder), 0);
    assert_int_equal(fake_runner.count, 1);
}

TEST(one_mistake_starts_nothing)
{
    struct place *place = *state;

    add(place, "a", "");
    add(place, "b", "colour: red\n");
    add(place, "c", "duration: 5\n");
    assert_int_equal(RUN(place, place->folder), 2);
    assert_int_equal(fake_runner.count, 0);
    assert_int_equal(access(place->reports, F_OK), -1);
    assert_says(place, "b.yaml:2:1: error: ");
    assert_says(place, "c.yaml:2:11: error: ");
    assert_says(place, "nothing was started");
}

TEST(names_must_differ)
{
    struct place *place = *state;
    char path[128];

    add(place, "a", "");
    (void)snprintf(path, sizeof(path), "%s/a2.yml", place->folder);
    FILE *file = fopen(path, "we");
    assert_non_null(file);
    (void)fputs("name: a\n", file);
    assert_int_equal(fclose(file), 0);
    assert_int_equal(RUN(place, place->folder), 2);
    assert_says(place, "a2.yml: error: scenario 'a' is also the name of ");
    assert_says(place, "/a.yaml");
}

TEST(latest_is_no_name)
{
    struct place *place = *state;

    add(place, "latest", "");
    assert_int_equal(RUN(place, place->folder), 2);
    assert_says(place, "latest.yaml:1:7: error: ");
}

TEST(folders_are_searched_and_hidden_files_left_out)
{
    struct place *place = *state;
    struct place inner = *place;
    struct place hidden = *place;

    assert_int_equal(RUN(place, place->folder), 2);
    assert_says(place, "no scenario (*.yaml, *.yml) in this folder");
    (void)snprintf(inner.folder, sizeof(inner.folder), "%.40s/deep", place->folder);
    (void)snprintf(hidden.folder, sizeof(hidden.folder), "%.40s/.git", place->folder);
    assert_int_equal(mkdir(inner.folder, 0777), 0);
    assert_int_equal(mkdir(hidden.folder, 0777), 0);
    add(&inner, "pass", "");
    add(&hidden, "fail", "");
    add(place, ".fail", "");
    assert_int_equal(RUN(place, place->folder), 0);
    assert_int_equal(fake_runner.count, 1);
}

TEST(tags_choose)
{
    struct place *place = *state;

    add(place, "a", "tags: [gate, slow]\n");
    add(place, "b", "tags: [slow]\n");
    add(place, "c", "");
    assert_int_equal(RUN(place, "--tag", "slow", place->folder), 0);
    assert_int_equal(fake_runner.count, 2);
    assert_int_equal(RUN(place, "--tag", "nothing", place->folder), 2);
    assert_says(place, "no scenario has the tag 'nothing' (3 read)");
}

TEST(options_reach_the_runner)
{
    struct place *place = *state;

    add(place, "pass", "seed: 1\n");
    assert_int_equal(RUN(place, "--seed", "77", "--repeat", "3", place->folder), 0);
    assert_int_equal(fake_runner.seeds[0], 77);
    assert_int_equal(fake_runner.repeats[0], 3);
}

TEST(a_drawn_seed_is_printed_and_recorded)
{
    struct place *place = *state;
    char line[64];
    char path[256];

    add(place, "pass-a", "");
    add(place, "pass-b", "seed: 9\n");
    assert_int_equal(RUN(place, place->folder), 0);
    assert_int_equal(fake_runner.seeds[1], 9);
    (void)snprintf(line, sizeof(line), "seed %llu, drawn",
                   (unsigned long long)fake_runner.seeds[0]);
    assert_says(place, line);
    (void)snprintf(path, sizeof(path), "%s/pass-a.json", place->reports);
    json_t *report = json_load_file(path, 0, nullptr);
    json_t *scenario = json_object_get(report, "scenario");
    assert_int_equal(json_integer_value(json_object_get(scenario, "seed")), fake_runner.seeds[0]);
    json_decref(report);
}

TEST(a_missing_program_skips)
{
    struct place *place = *state;

    add(place, "needy", "requires: [sh, no-such-program]\n");
    assert_int_equal(RUN(place, place->folder), 77);
    assert_int_equal(fake_runner.count, 0);
    assert_true(exists(place, "needy.json"));
    assert_says(place, "SKIPPED needy");
    assert_says(place, "requires: 'no-such-program' is not on PATH");
    assert_int_equal(RUN(place, "--strict", place->folder), 3);
}

TEST(an_interruption_ends_it)
{
    struct place *place = *state;

    add(place, "fail", "");
    add(place, "stop", "");
    add(place, "zzz", "");
    assert_int_equal(RUN(place, place->folder), 143);
    assert_int_equal(fake_runner.count, 2);
    assert_true(exists(place, "stop.json"));
    assert_false(exists(place, "zzz.json"));
    assert_says(place, "interrupted by SIGTERM, 1 of 3 scenarios not begun");
    json_t *value = latest(place);
    assert_int_equal(json_integer_value(json_object_get(value, "exit")), 143);
    json_decref(value);
}

TEST(a_report_that_cannot_be_written)
{
    struct place *place = *state;

    add(place, "block", "");
    add(place, "pass", "");
    assert_int_equal(RUN(place, place->folder), 3);
    assert_int_equal(fake_runner.count, 2);
    assert_true(exists(place, "pass.json"));
    assert_says(place, "report_unwritten: cannot write '");
    json_t *value = latest(place);
    assert_int_equal(json_array_size(json_object_get(value, "reports")), 1);
    json_decref(value);
}

TEST(a_folder_that_cannot_be_written)
{
    struct place *place = *state;

    add(place, "pass", "");
    (void)snprintf(place->reports, sizeof(place->reports), "/dev/null/reports");
    assert_int_equal(RUN(place, place->folder), 3);
    assert_int_equal(fake_runner.count, 0);
    assert_says(place, "report_unwritten: cannot create the folder '/dev/null/reports'");
}

TEST(no_stub_program)
{
    struct place *place = *state;

    add(place, "pass", "");
    assert_int_equal(setenv("BASCULE_STUB", "/no/such/stub", 1), 0);
    assert_int_equal(RUN(place, place->folder), 3);
    assert_int_equal(fake_runner.count, 0);
    assert_says(place, "BASCULE_STUB names '/no/such/stub'");
}

TEST(a_broken_harness_is_inconclusive)
{
    struct place *place = *state;

    add(place, "broken", "");
    add(place, "pass", "");
    assert_int_equal(RUN(place, place->folder), 3);
    assert_int_equal(fake_runner.count, 2);
    assert_says(place, "harness: the world is out of order");
    assert_true(exists(place, "broken.json"));
}

TEST(journal)
{
    struct place *place = *state;

    add(place, "pass", "");
    assert_int_equal(RUN(place, "--journal", place->folder), 0);
    assert_true(exists(place, "pass.journal.jsonl"));
}

TEST(bad_usage)
{
    static const char *const bad[][2] = {
        {"--seed=x", "--seed"},
        {"--repeat=0", "--repeat"},
        {"--port-base=0", "--port-base"},
        {"--port-base=65536", "--port-base"},
        {"--format=pdf", "json, html, junit or markdown"},
        {"--format=json,htlm", "did you mean 'html'?"},
        {"--format=", "wants json, html, junit or markdown, not ''"},
        {"--set=rate", "KEY=VALUE"},
        {"--set==1", "KEY=VALUE"},
        {"-j0", "--jobs"},
        {"--isolate=maybe", "auto, always or never"},
    };
    struct place *place = *state;

    add(place, "pass", "");
    for (size_t i = 0; i < sizeof(bad) / sizeof(bad[0]); i++) {
        assert_int_equal(RUN(place, bad[i][0], place->folder), 2);
        assert_says(place, bad[i][1]);
        assert_says(place, "Try 'bascule run --help'.");
    }
    assert_int_equal(RUN(place, "--strict"), 2);
    assert_int_equal(fake_runner.count, 0);
}

TEST(other_commands)
{
    static const struct {
        const char *arguments[4];
        int status;
        const char *says;
    } cases[] = {
        {{"bascule"}, 2, "Usage: bascule COMMAND"},
        {{"bascule", "--help"}, 0, "Usage: bascule COMMAND"},
        {{"bascule", "help", "run"}, 0, "--port-base N"},
        {{"bascule", "plan", "--help"}, 0, "bascule plan --seed 7"},
        {{"bascule", "help", "rum"}, 2, "did you mean 'run'?"},
        {{"bascule", "--version"}, 0, "bascule "},
        {{"bascule", "juggle"}, 2, "unknown command 'juggle'"},
        {{"bascule", "chek"}, 2, "did you mean 'check'?"},
        {{"bascule", "--hepl"}, 2, "did you mean '--help'?"},
        {{"bascule", "schema", "scenario"}, 0, ""},
        {{"bascule", "schema", "jurnal"}, 2, "did you mean 'journal'?"},
        {{"bascule", "schema"}, 2, "which schema?"},
        {{"bascule", "check"}, 2, "which scenario?"},
        {{"bascule", "check", "/no/such.yaml"}, 2, "/no/such.yaml: error: "},
        {{"bascule", "plan", "/no/such.yaml"}, 2, "/no/such.yaml: error: "},
    };
    struct place *place = *state;

    for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
        assert_int_equal(run(place, cases[i].arguments), cases[i].status);
        assert_says(place, cases[i].says);
    }
}

TEST(check_and_plan)
{
    struct place *place = *state;
    char path[128];

    add(place, "sample",
        "seed: 3\nduration: 9s\nfaults: [{at: 2s..3s, for: 2500ms, pause: current, id: x}]\n");
    (void)snprintf(path, sizeof(path), "%s/sample.yaml", place->folder);
    assert_int_equal(run(place, (const char *const[]){"bascule", "check", path, nullptr}), 0);
    assert_string_equal(place->output, "1 scenario is valid\n");
    assert_int_equal(run(place, (const char *const[]){"bascule", "plan", path, nullptr}), 0);
    assert_says(place, "pause the current node for 2.5s  x, drawn from 2s..3s\n");
    assert_says(place, "  end of x\n");
    assert_says(place, "9s  traffic ends\n");
    assert_says(place, "14.5s  the last request is over, at the latest\n"); /* 4.5 s and 1 s */
    assert_int_equal(fake_runner.count, 0);
}

EACH_TEST(setup, teardown)
