/* `bascule replay`: runs again what a report recorded. The schedule comes from replay_schedule.c.
   A report may come from anybody, so programs that it would start are only shown unless the user
   vouches for them. */
#include "base/encoding.h"
#include "base/shell_word.h"
#include "base/text.h"
#include "base/utf8.h"
#include "cli/arguments/command.h"
#include "cli/replay_schedule.h"
#include "cli/run/all.h"
#include "cli/run/jobs.h"
#include "cli/run/options.h"
#include "cli/run/scenario_programs.h"
#include "cli/run/simulation.h"
#include "report/document/report_read.h"
#include "scenario/read/scenario_read.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>

/* It is not the folder of the report, which would be replaced. */
/* It is not below `reports` either: `compare` and `history` are to see real runs there. */
#define FOLDER_DEFAULT "replays"

struct replaying {
    struct run_command *command;
    const char *path;
    const char *local; /* the scenario's own file, whose programs may be started; nullptr */
    struct recorded_report report;
    struct replay_schedule schedule;
    bool has_run;
    uint64_t run; /* --run: index in the report */
};

/* ---- Options ---- */

static int take_options(struct replaying *replay, struct error *reterr)
{
    struct run_command *command = replay->command;
    const struct options *options = command->options;

    if (options->operand_count < 1 || options->operand_count > 2) {
        return error_plain(reterr, options->operand_count == 0
                                       ? "which report?"
                                       : "one report, and its scenario's file, at a time");
    }
    replay->path = options->operands[0];
    replay->local = options->operand_count == 2 ? options->operands[1] : nullptr;
    replay->has_run = options_has(options, "run");
    command->simulated = options_has(options, "simulate");
    if (options_number(options, "run", &replay->run, reterr) < 0) {
        return -1;
    }
    return run_options_take(command, reterr);
}

/* ---- The scenario ---- */

static int read_scenario(struct replaying *replay, struct scenario **ret)
{
    struct arena *arena = replay->command->arena;
    const struct recorded_report *report = &replay->report;
    const struct scenario_source source = {
        .file = arena_printf(arena, "%s: %s", replay->path, report->file),
        .bytes = report->text,
        .length = report->text_length,
    };
    const struct scenario_overrides overrides = {
        .settings = report->settings,
        .setting_count = report->setting_count,
        .port_base = report->port_base,
        .client = report->client,
    };
    struct diagnostics diagnostics;

    *ret = ARENA_NEW(arena, struct scenario);
    diagnostics_init(&diagnostics, arena);
    if (scenario_read(arena, &source, &overrides, &diagnostics, *ret) < 0) {
        (void)fputs(diagnostics_render(arena, &diagnostics, source.bytes, source.length), stderr);
        return -1;
    }
    (*ret)->file = replay->local != nullptr ? replay->local : report->file;
    replay->command->overrides = overrides;
    return 0;
}

/* Without their session callers are guests, whom a server may well serve while it fails others. */
static int check_headers(const struct replaying *replay, const struct traffic *traffic,
                         struct error *reterr)
{
    struct arena *arena = replay->command->arena;

    for (size_t i = 0; i < traffic->request_count; i++) {
        for (size_t k = 0; k < traffic->requests[i].header_count; k++) {
            const struct http_header *header = &traffic->requests[i].headers[k];
            if (text_equal(header->value, REPORT_HIDDEN_VALUE)) {
                return error_plain(reterr,
                                   "%s: error: it lacks the value of the header '%s', which may be "
                                   "secret; run the same 'bascule watch' again instead",
                                   utf8_printable(arena, replay->path),
                                   utf8_printable(arena, header->name));
            }
        }
    }
    return 0;
}

/* ---- The runs ---- */

static int choose_run(struct replaying *replay, struct error *reterr)
{
    struct replay_schedule *schedule = &replay->schedule;

    if (schedule->count == 0) {
        return error_plain(reterr,
                           "%s: error: its scenario was not run: there is nothing to replay",
                           utf8_printable(replay->command->arena, replay->path));
    }
    for (size_t i = 0; replay->has_run && i < schedule->count; i++) {
        if (schedule->runs[i].index == replay->run) {
            schedule->runs[0] = schedule->runs[i];
            schedule->count = 1;
            return 0;
        }
    }
    if (replay->has_run) {
        return error_plain(reterr, "%s: error: there is no run %" PRIu64 " that counts",
                           utf8_printable(replay->command->arena, replay->path), replay->run);
    }
    return 0;
}

static int settle(struct replaying *replay, struct error *reterr)
{
    struct run_command *command = replay->command;
    struct arena *arena = command->arena;
    struct scenario *scenario;

    if (report_read(&replay->report, arena, replay->path, reterr) < 0 ||
        read_scenario(replay, &scenario) < 0 ||
        check_headers(replay, &scenario->traffic, reterr) < 0 ||
        replay_schedule_make(&replay->schedule, arena, scenario, &replay->report,
                             utf8_printable(arena, replay->path), reterr) < 0 ||
        choose_run(replay, reterr) < 0) {
        return -1;
    }
    size_t count = replay->schedule.count;
    const struct scenario **schedules = ARENA_ARRAY(arena, const struct scenario *, count);
    for (size_t i = 0; i < count; i++) {
        schedules[i] = replay->schedule.runs[i].scenario;
    }
    command->schedules = schedules;
    command->lacks_runs = replay->report.was_interrupted && !replay->has_run;
    command->repeat = (uint32_t)count;
    command->has_seed = true;
    command->seed = replay->schedule.runs[0].seed;
    command->inputs.scenarios = ARENA_NEW(arena, struct scenario *);
    command->inputs.scenarios[command->inputs.count++] = scenario;
    return 0;
}

/* ---- Programs ---- */

/* The very scenario of the report, as the user has it; a checkout may have changed the line
   ends. */
static bool is_same_file(const struct replaying *replay, const struct scenario *local)
{
    char *told = arena_alloc(replay->command->arena, replay->report.text_length + 1);
    size_t length = encoding_plain_lines(replay->report.text, replay->report.text_length, told);

    return local->text_length == length && memcmp(local->text, told, length) == 0;
}

/* The programs of the report must be those of the user's own file, word for word. */
static bool is_vouched_for(const struct replaying *replay)
{
    static const struct scenario_overrides no_overrides;
    struct arena *arena = replay->command->arena;
    struct diagnostics diagnostics;
    struct scenario local;

    diagnostics_init(&diagnostics, arena);
    if (scenario_load(arena, replay->local, &no_overrides, &diagnostics, &local) < 0) {
        inputs_complain(replay->local, &diagnostics);
        return false;
    }
    if (!is_same_file(replay, &local)) {
        (void)fprintf(stderr, "bascule replay: %s is not the scenario of the report\n",
                      utf8_printable(arena, replay->local));
        return false;
    }
    if (!scenario_programs_are_same(&local, replay->command->inputs.scenarios[0])) {
        (void)fputs("bascule replay: settings of the report change what would be started\n",
                    stderr);
        return false;
    }
    return true;
}

/* A report may come from anybody, so its programs are shown and not started, unless the user
   permits them. */
static bool may_start(const struct replaying *replay)
{
    const struct run_command *command = replay->command;
    const struct scenario *scenario = command->inputs.scenarios[0];

    if (replay->local != nullptr && !is_vouched_for(replay)) {
        return false;
    }
    if (command->simulated || !scenario_programs_any(scenario)) {
        return true;
    }
    if (replay->local != nullptr || options_has(command->options, "allow-commands")) {
        return scenario_programs_check(&command->inputs);
    }
    (void)fputs("bascule replay: it would start\n", stderr);
    scenario_programs_show(stderr, scenario);
    (void)fputs("if that is as it should be, say --allow-commands, or name the scenario's file\n",
                stderr);
    return false;
}

static bool may_reach(const struct replaying *replay)
{
    const struct run_command *command = replay->command;
    return command->simulated || options_has(command->options, "allow-remote") ||
           scenario_programs_are_local(&command->inputs);
}

static bool can_simulate(const struct replaying *replay)
{
    const struct run_command *command = replay->command;
    const char *unfit =
        command->simulated ? simulation_cannot(command->inputs.scenarios[0]) : nullptr;
    if (unfit != nullptr) {
        (void)fprintf(stderr, "bascule replay: it cannot be simulated: %s\n", unfit);
    }
    return unfit == nullptr;
}

/* The report that is replayed must outlive its replay. */
static int check_folder(const struct replaying *replay, struct error *reterr)
{
    const struct run_command *command = replay->command;
    const char *target = arena_printf(command->arena, "%s/%s.json", command->folder,
                                      command->inputs.scenarios[0]->name);
    struct stat here;
    struct stat there;

    if (command->report && stat(target, &there) == 0 && stat(replay->path, &here) == 0 &&
        here.st_dev == there.st_dev && here.st_ino == there.st_ino) {
        return error_plain(reterr,
                           "%s: error: the replay's report would take its place: another folder, "
                           "with -o, would not",
                           utf8_printable(command->arena, replay->path));
    }
    return 0;
}

/* ---- All of it ---- */

static const char *again(const struct replaying *replay)
{
    const struct run_command *command = replay->command;
    const char *run =
        replay->has_run ? arena_printf(command->arena, " --run %" PRIu64, replay->run) : "";
    const char *allow = options_has(command->options, "allow-commands") ? " --allow-commands" : "";

    const char *remote = options_has(command->options, "allow-remote") ? " --allow-remote" : "";
    const char *local =
        replay->local == nullptr
            ? ""
            : arena_printf(command->arena, " %s", shell_word(command->arena, replay->local));

    return arena_printf(command->arena, "bascule replay%s%s%s%s %s%s",
                        command->simulated ? " --simulate" : "", allow, remote, run,
                        shell_word(command->arena, replay->path), local);
}

static void print_beginning(const struct replaying *replay)
{
    const struct run_command *command = replay->command;
    size_t count = replay->schedule.count;

    (void)printf("%s: %zu run%s, seed %" PRIu64 ", recorded as %s by bascule %s\n",
                 utf8_printable(command->arena, replay->path), count, count == 1 ? "" : "s",
                 command->seed, utf8_printable(command->arena, replay->report.verdict),
                 replay->report.version);
    if (command->lacks_runs) {
        (void)puts(
            "it was interrupted, so runs may be missing; for all of them run the scenario again");
    }
}

static int run_it(struct replaying *replay)
{
    struct run_command *command = replay->command;

    command->again = again(replay);
    run_all_begin(command);
    print_beginning(replay);
    run_view_begin(&command->view);
    run_jobs(command);
    run_all_finish(command);
    run_all_print_totals(command);
    if (command->report) {
        run_all_print_folder(command);
    } else {
        (void)puts("");
    }
    return ending_exit_status(&command->endings);
}

static int replay_with(struct replaying *replay)
{
    struct run_command *command = replay->command;
    struct error error = {.text = ""};

    if (take_options(replay, &error) < 0) {
        return command_misused(&command_replay, utf8_printable(command->arena, error.text));
    }
    if (settle(replay, &error) < 0 || check_folder(replay, &error) < 0 || !can_simulate(replay) ||
        !may_reach(replay) || !may_start(replay)) {
        if (error_is_set(&error)) { /* else all is said */
            (void)fprintf(stderr, "%s\n", error.text);
        }
        (void)fputs("nothing was replayed\n", stderr);
        return STATUS_USAGE;
    }
    if (run_all_prepare(command, &error) < 0) {
        (void)fprintf(stderr, "bascule replay: %s\nnothing was replayed\n",
                      utf8_printable(command->arena, error.text));
        return STATUS_INCONCLUSIVE;
    }
    return run_it(replay);
}

static int replay(struct arena *arena, const struct options *options)
{
    struct run_command command = {
        .name = "replay",
        .cures = CURES_SIMULATED,
        .arena = arena,
        .options = options,
        .folder = FOLDER_DEFAULT,
        .jobs = 1,
        .report = true,
    };
    struct replaying replaying = {.command = &command};

    return replay_with(&replaying);
}

const struct command command_replay = {
    .name = "replay",
    .summary = "run again what a report recorded",
    .operands = "REPORT.json [SCENARIO]",
    .about =
        "Runs the scenario that a report holds with the recorded seeds, settings, times and\n"
        "drawn targets, for real or in virtual time, and judges it anew. Runs that a rerun took\n"
        "the place of are left out. A report whose schedule does not follow from its scenario\n"
        "and its seed was edited, and is refused. Programs that it would start are only shown,\n"
        "unless they are allowed, or the scenario's own unchanged file is named as well.\n"
        "\n"
        "Exit status as of bascule run; 2 also: no report, of another version, or edited, or\n"
        "one that would start programs and may not.\n",
    .example = "  bascule replay reports/kill-primary.json\n"
               "  bascule replay --simulate --run 3 reports/kill-primary.json\n",
    .options = OF_REPLAY,
    .run = replay,
};
