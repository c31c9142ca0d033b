/* `bascule survey`: a scenario's nodes, client and traffic under every fault that fits them. */
#include "cli/survey/parts.h"

#include "base/check.h"
#include "base/text.h"
#include "base/utf8.h"
#include "cli/arguments/command.h"
#include "cli/run/all.h"
#include "cli/run/cures.h"
#include "cli/run/jobs.h"
#include "cli/run/options.h"
#include "cli/run/scenario_programs.h"
#include "cli/run/simulation.h"
#include "scenario/write/scenario_write.h"

#include <stdlib.h>
#include <string.h>

enum {
    MOMENTS_SIMULATED = 8,
    MOMENTS_REAL = 3,
    ROWS_CONFIRMED = 6, /* So many simulated rows run for real, even if all have passed. */
    JOBS_A_PROCESSOR = 3,
    JOBS_MAX = 16,
};

/* ---- Arguments ---- */

/* Marks the kinds that an option lists. */
static int take_kinds(struct survey_command *survey, const char *option, bool left_out,
                      struct error *reterr)
{
    size_t count = 0;
    size_t kinds = 0;
    const char *const *lists =
        options_values(survey->command.options, survey->arena, option, &count);
    const char *const *words = fault_kind_words(&kinds);

    for (size_t i = 0; i < count; i++) {
        for (char *rest = arena_printf(survey->arena, "%s", lists[i]); rest != nullptr;) {
            const char *word = strsep(&rest, ",");
            size_t kind = 0;
            word += strspn(word, " ");
            while (kind < kinds && !text_equal(word, words[kind])) {
                kind++;
            }
            if (kind == kinds) {
                const char *near = text_nearest(word, words, kinds);
                return error_plain(reterr,
                                   "option '--%s' wants kinds of faults, such as '%s', not '%s'",
                                   option, near != nullptr ? near : "kill,pause", word);
            }
            survey->left_out[kind] = left_out;
        }
        survey_note(&survey->table, left_out ? "not tried (--skip)" : "no other was tried (--only)",
                    lists[i]);
    }
    return 0;
}

static int take_options(struct survey_command *survey, struct error *reterr)
{
    const struct options *options = survey->command.options;

    if (options->operand_count != 1) {
        return error_plain(reterr, "name one scenario: its nodes, client and traffic are surveyed");
    }
    survey->quick = options_has(options, "quick");
    survey->command.repeat = survey->quick ? 1 : MOMENTS_REAL;
    for (size_t kind = 0; kind < FAULT_KINDS; kind++) {
        survey->left_out[kind] = options_has(options, "only");
    }
    if (take_kinds(survey, "only", false, reterr) < 0 ||
        take_kinds(survey, "skip", true, reterr) < 0) {
        return -1;
    }
    return run_options_take(&survey->command, reterr);
}

/* Stubs mostly wait. Servers and browsers need their processors. */
static uint32_t usual_jobs(const struct scenario *frame)
{
    struct environment environment;

    environment_read(&environment);
    uint32_t jobs = environment.cpus * (frame->nodes[0].kind == NODE_STUB ? JOBS_A_PROCESSOR : 1);
    if (frame->client.page.given) {
        return 1;
    }
    return jobs < JOBS_MAX ? jobs : JOBS_MAX;
}

/* Makes the rows. Returns false after a complaint. */
static bool read_scenario(struct survey_command *survey)
{
    struct run_command *command = &survey->command;
    struct scenario_overrides overrides = command->overrides;
    struct scenario *given = ARENA_NEW(survey->arena, struct scenario);
    const struct inputs inputs = {.scenarios = &given, .count = 1};
    const char *path = command->options->operands[0];
    struct diagnostics diagnostics;

    overrides.faults_follow = true;
    diagnostics_init(&diagnostics, survey->arena);
    int loaded = scenario_load(survey->arena, path, &overrides, &diagnostics, given);
    if (loaded == 0 &&
        (!(options_has(command->options, "allow-remote") || scenario_programs_are_local(&inputs)) ||
         !scenario_programs_check(&inputs))) {
        return false;
    }
    /* The text of a row holds all overrides but --client, which no file can say. */
    if (loaded == 0 && overrides.client != nullptr) {
        const struct scenario_source source = {path, given->text, given->text_length};
        overrides.client = nullptr;
        loaded = scenario_read(survey->arena, &source, &overrides, &diagnostics, given);
    }
    if (loaded < 0) {
        inputs_complain(path, &diagnostics);
        return false;
    }
    command->overrides = (struct scenario_overrides){.client = command->overrides.client};
    survey->table.name = given->name;
    survey_frame(survey, given);
    const char *why = command->overrides.client != nullptr ? "--client names a program"
                                                           : simulation_cannot(&survey->frame);
    survey->can_simulate = why == nullptr;
    if (why != nullptr && options_has(command->options, "simulate")) {
        (void)fprintf(stderr, "%s: error: it cannot be simulated: %s\n",
                      utf8_printable(survey->arena, path), why);
        return false;
    }
    survey_add_ways(survey);
    if (survey->table.count == 0) {
        (void)fprintf(stderr, "%s: error: no fault is left to try\n",
                      utf8_printable(survey->arena, path));
        survey_write_notes(stderr, &survey->table);
    }
    return survey->table.count > 0;
}

/* ---- Runs ---- */

/* Returns the scenario with another name, seed and number of runs, in its text too. */
static struct scenario *varied(const struct survey_command *survey, const struct scenario *scenario,
                               const char *ending, uint64_t seed, uint32_t repeat)
{
    struct scenario draft = *scenario;
    const char *why = nullptr;

    draft.name = arena_printf(survey->arena, "%s%s", scenario->name, ending);
    draft.seed = seed;
    draft.repeat = repeat;
    struct scenario *read =
        survey_read(survey, scenario_write(survey->arena, &draft, nullptr, nullptr), nullptr, &why);
    CHECK(read != nullptr);
    return read;
}

/* Gives the reports of the command's inputs to these rows, and sorts the table anew. */
static void take_reports(struct survey_command *survey, struct run_command *command,
                         struct survey_row *const *rows)
{
    for (size_t i = 0; i < command->endings.count; i++) {
        const struct scenario_ending *ending = &command->endings.items[i];
        struct document *document = ARENA_NEW(survey->arena, struct document);
        struct error error = {.text = ""};
        if (ending->report == nullptr) {
            continue; /* That has been told, and counts in the exit status. */
        }
        const char *path = arena_printf(survey->arena, "%s/%s", command->folder, ending->report);
        if (document_read(document, survey->arena, path, &error) < 0) {
            run_scenario_unwritten(command, &error);
        } else if (!document_has_reason(document, "interrupted")) {
            survey_row_take(survey->arena, rows[i], document, ending);
        }
    }
    survey->command.endings.signal = command->endings.signal;
    survey->command.write_failed = command->write_failed;
    survey_sort(&survey->table);
    survey_find(&survey->table);
}

static void run_rows(struct survey_command *survey, struct run_command *command,
                     struct survey_row *const *rows)
{
    run_all_begin(command);
    command->view.quiet = true;
    run_jobs(command);
    take_reports(survey, command, rows);
}

/* Returns the seed of the run that missed an expectation, or else was nearest to the first. */
static uint64_t worst_seed(const struct survey_row *row)
{
    const struct document *document = row->document;
    int64_t run = -1;

    for (size_t i = 0; i < document->expectation_count; i++) {
        if (i == 0 || text_equal(document->expectations[i].verdict, "fail")) {
            run = document->expectations[i].run;
        }
    }
    return run < 0 ? row->scenario->seed : strtoull(document->runs[run].seed, nullptr, 10);
}

static void simulate_rows(struct survey_command *survey, struct survey_row **rows)
{
    struct survey_table *table = &survey->table;
    struct run_command command = survey->command;
    uint32_t repeat = survey->frame.repeat;
    uint32_t moments = repeat > MOMENTS_SIMULATED ? repeat : MOMENTS_SIMULATED;

    command.simulated = true;
    command.isolated = false;
    environment_simulated(&command.environment);
    for (size_t i = 0; i < table->count; i++) {
        rows[i] = &table->rows[i];
        command.inputs.scenarios[i] =
            varied(survey, rows[i]->scenario, SURVEY_SIMULATED, survey->frame.seed, moments);
    }
    (void)printf("simulating %zu %s at %u moments\n", table->count,
                 table->count == 1 ? "way to fail," : "ways to fail, each", moments);
    (void)fflush(stdout);
    run_rows(survey, &command, rows);
    survey->command.view = command.view;
    survey->command.listener = command.listener;
    survey->command.listener.context = &survey->command;
    for (size_t i = 0; i < table->count; i++) {
        struct survey_row *row = &table->rows[i];
        row->scenario = varied(survey, row->scenario, "", worst_seed(row), repeat);
    }
}

/* Real time goes to what was not simulated, to the findings, and to the worst rows. */
static bool matters(const struct survey_command *survey, size_t index)
{
    const struct survey_row *row = &survey->table.rows[index];
    size_t findings = survey->table.finding_count;

    for (size_t i = 0; i < findings; i++) {
        if (survey->table.findings[i].row == row) {
            return true;
        }
    }
    return row->document == nullptr || row->result == SURVEY_SKIPPED ||
           (row->result < SURVEY_PASS && !survey->quick) ||
           (row->result <= SURVEY_PASS && index + findings < ROWS_CONFIRMED);
}

static void run_for_real(struct survey_command *survey, struct survey_row **rows)
{
    struct run_command *command = &survey->command;
    const struct scenario *frame = &survey->frame;
    nanos total = 0;
    size_t count = 0;

    for (size_t i = 0; i < survey->table.count; i++) {
        if (matters(survey, i)) {
            rows[count] = &survey->table.rows[i];
            total += frame->warmup + rows[count]->scenario->duration + NANOS_PER_S;
            command->inputs.scenarios[count++] = survey->table.rows[i].scenario;
        }
    }
    command->inputs.count = count;
    simulation_leave_signals();
    size_t jobs = command->isolated && !scenario_needs_host(frame) ? command->jobs : 1;
    size_t turns = (count + jobs - 1) / jobs * frame->repeat;
    (void)printf("running %zu for real, which takes about %zu s\n", count,
                 count > 0 ? turns * (size_t)(total / NANOS_PER_S) / count : 0);
    (void)fflush(stdout);
    run_rows(survey, command, rows);
}

static void run_first_node(struct survey_command *survey, struct survey_row **rows)
{
    struct run_command *command = &survey->command;
    size_t done = survey->table.count;

    survey_add_first_node(survey);
    if (survey->table.count == done) {
        return;
    }
    command->inputs.count = command->endings.count = 0;
    for (size_t i = done; i < survey->table.count; i++) {
        rows[i - done] = &survey->table.rows[i];
        command->inputs.scenarios[command->inputs.count++] = survey->table.rows[i].scenario;
    }
    (void)printf("running %zu more, as '%s' was not the node that served\n", command->inputs.count,
                 survey->frame.nodes[0].name);
    (void)fflush(stdout);
    run_rows(survey, command, rows);
}

/* Did it pass by a budget of failures? The survey's own is only for those of a switchover. */
static bool has_passed_by_budget(const struct survey_command *survey, const struct survey_row *row)
{
    return row->result == SURVEY_PASS &&
           document_worst(row->document, "failed_requests").value > 0 &&
           (survey->has_own_budget ||
            document_worst(row->document, "switchover").state == DOCUMENT_VALUE);
}

/* A spare's scenario lacks the bounds on disturbances, so its report may pass while its row is in
   doubt, or hide what the rules on a switchover would find among failures. A second run with all
   bounds replaces that report. */
static void rerun_felt_spares(struct survey_command *survey, struct survey_row **rows)
{
    struct run_command *command = &survey->command;
    size_t count = 0;

    for (size_t i = 0; i < survey->table.count; i++) {
        struct survey_row *row = &survey->table.rows[i];
        if (row->with_all_bounds != nullptr &&
            (row->doubt != nullptr || has_passed_by_budget(survey, row))) {
            rows[count] = row;
            command->inputs.scenarios[count++] = row->scenario = row->with_all_bounds;
        }
    }
    if (count > 0) {
        (void)printf("running %zu again with all bounds, as callers felt the fault of a spare or "
                     "a name\n",
                     count);
        (void)fflush(stdout);
        command->inputs.count = count;
        command->endings.count = 0;
        run_rows(survey, command, rows);
    }
}

/* A cure must make no other row worse, so all rows take part, real and simulated ones. */
static void try_cures(struct survey_command *survey, struct survey_row **rows)
{
    struct run_command *command = &survey->command;
    size_t count = survey->table.count;
    struct scenario *scenarios = ARENA_ARRAY(survey->arena, struct scenario, count + 1);

    command->endings.items = ARENA_ARRAY(survey->arena, struct scenario_ending, count + 1);
    command->endings.count = command->inputs.count = count;
    for (size_t i = 0; i < count; i++) {
        rows[i] = &survey->table.rows[i];
        scenarios[i] = *rows[i]->scenario;
        scenarios[i].name = rows[i]->document->name;
        command->inputs.scenarios[i] = &scenarios[i];
        command->endings.items[i] = *rows[i]->ending;
    }
    cures_try(command);
    take_reports(survey, command, rows);
}

/* ---- The command ---- */

static int prepare(struct survey_command *survey, struct error *reterr)
{
    struct run_command *command = &survey->command;

    if (command->folder == nullptr) {
        command->folder = arena_printf(survey->arena, "surveys/%s", survey->table.name);
    }
    command->jobs = command->jobs != 0 ? command->jobs : usual_jobs(&survey->frame);
    command->simulated = options_has(command->options, "simulate");
    command->has_seed = false; /* Each row has its own seed and number of runs. */
    command->repeat = 0;
    command->inputs.scenarios =
        ARENA_ARRAY(survey->arena, struct scenario *, survey->table.count + SURVEY_LATE_ROWS);
    for (size_t i = 0; i < survey->table.count; i++) {
        command->inputs.scenarios[command->inputs.count++] = survey->table.rows[i].scenario;
    }
    return run_all_prepare(command, reterr);
}

/* The rows of a spare lack bounds, and so cannot speak for others that were skipped or hit
   nothing. */
static bool have_only_spares_passed(const struct survey_table *table)
{
    bool has_others = false;

    for (size_t i = 0; i < table->count; i++) {
        if (table->rows[i].result == SURVEY_PASS && table->rows[i].frame == nullptr) {
            return false;
        }
        has_others |= table->rows[i].frame == nullptr || table->rows[i].result == SURVEY_SKIPPED;
    }
    return has_others && survey_count(table, SURVEY_PASS) > 0;
}

static int exit_status(const struct survey_command *survey)
{
    const struct survey_table *table = &survey->table;
    const struct run_command *command = &survey->command;
    size_t skipped = survey_count(table, SURVEY_SKIPPED);

    if (command->endings.signal != 0) {
        return STATUS_SIGNAL + command->endings.signal;
    }
    if (survey_count(table, SURVEY_FAIL) > 0) {
        return STATUS_FAILED;
    }
    if (command->write_failed || survey_count(table, SURVEY_INCONCLUSIVE) > 0 ||
        (command->endings.strict && skipped > 0)) {
        return STATUS_INCONCLUSIVE;
    }
    if (skipped == table->count || (skipped > 0 && have_only_spares_passed(table))) {
        return STATUS_SKIPPED;
    }
    return survey_count(table, SURVEY_PASS) > 0 && !have_only_spares_passed(table)
               ? STATUS_GOOD
               : STATUS_INCONCLUSIVE;
}

static int run(struct arena *arena, const struct options *options)
{
    struct survey_command survey = {
        .arena = arena,
        .command = {.name = "survey",
                    .arena = arena,
                    .options = options,
                    .seed = 1,
                    .cures = CURES_SIMULATED,
                    .report = true},
        .table = {.arena = arena},
    };
    struct run_command *command = &survey.command;
    struct error error = {.text = ""};

    if (take_options(&survey, &error) < 0) {
        return command_misused(&command_survey, utf8_printable(arena, error.text));
    }
    if (!read_scenario(&survey)) {
        (void)fputs("nothing was started\n", stderr);
        return STATUS_USAGE;
    }
    if (prepare(&survey, &error) < 0) {
        (void)fprintf(stderr, "bascule survey: %s\nnothing was started\n",
                      utf8_printable(arena, error.text));
        return STATUS_INCONCLUSIVE;
    }
    struct survey_row **rows =
        ARENA_ARRAY(arena, struct survey_row *, survey.table.count + SURVEY_LATE_ROWS);
    survey_remove_old(&survey);
    if (survey.can_simulate) {
        simulate_rows(&survey, rows);
    }
    if (!command->simulated && command->endings.signal == 0) {
        run_for_real(&survey, rows);
    }
    if (!survey.can_simulate && !survey.frame.client.page.given && command->endings.signal == 0) {
        run_first_node(&survey, rows);
    }
    if (command->endings.signal == 0) {
        rerun_felt_spares(&survey, rows);
    }
    if (command->endings.signal == 0 && survey.table.finding_count > 0) {
        try_cures(&survey, rows);
    }
    survey_note_doubts(&survey.table);
    if (have_only_spares_passed(&survey.table)) {
        survey_note(&survey.table, "their passes do not speak for the node that serves",
                    "rows of a spare");
    }
    if (command->endings.signal != 0) {
        survey_note(&survey.table, "the table has only what was finished", "interrupted");
    }
    if (survey_write_files(&survey, &error) < 0) {
        (void)fprintf(stderr, "bascule survey: %s\n", utf8_printable(arena, error.text));
        command->write_failed = true;
    }
    survey_write_text(stdout, &survey.table);
    (void)printf("\n%s", survey_totals(&survey.table));
    run_all_print_folder(command);
    return exit_status(&survey);
}

const struct command command_survey = {
    .name = "survey",
    .summary = "try every fault that fits a scenario, and tell the worst",
    .operands = "SCENARIO",
    .about = "Puts the scenario's nodes, client and traffic under each fault that fits them,\n"
             "on the node that serves and on a spare one, in simulation first where that is\n"
             "possible. Prints one table, worst first, and the three worst findings, each\n"
             "with a scenario that shows it again. The scenario's own faults are left out.\n"
             "\n"
             "Exit status 0: nothing missed an expectation; 1: something did; 2: usage, or an\n"
             "invalid scenario; 3: inconclusive; 77: all were skipped, or all but those of a\n"
             "spare; 130, 143: interrupted.\n",
    .example = "  bascule survey --quick scenarios/findings/apiservice-post-twice.yaml\n"
               "  bascule survey --format html scenarios/real/haproxy-defaults-kill.yaml\n",
    .options = OF_SURVEY,
    .run = run,
};
