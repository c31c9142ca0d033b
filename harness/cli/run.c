/* `bascule run`: runs scenarios for real. What it does alike with simulate and replay is in
   run/. */
#include "base/utf8.h"
#include "cli/arguments/command.h"
#include "cli/run/all.h"
#include "cli/run/jobs.h"
#include "cli/run/options.h"
#include "cli/run/scenario_programs.h"

#include <inttypes.h>
#include <stdio.h>

/* ---- Options ---- */

static int take_options(struct run_command *command, struct error *reterr)
{
    if (command->options->operand_count == 0) {
        return error_plain(reterr, "which scenario?");
    }
    return run_options_take(command, reterr);
}

/* All scenarios without a seed get the same one, so that a single --seed repeats the run. */
static void settle_seed(struct run_command *command)
{
    bool wanted = false;

    for (size_t i = 0; i < command->inputs.count; i++) {
        wanted = wanted || !command->inputs.scenarios[i]->has_seed;
    }
    if (command->has_seed || !wanted) {
        return;
    }
    command->seed = options_drawn_seed();
    (void)printf("seed %" PRIu64 ", drawn; the same again with --seed %" PRIu64 "\n", command->seed,
                 command->seed);
}

/* ---- All of them ---- */

static bool may_reach(const struct run_command *command)
{
    return options_has(command->options, "allow-remote") ||
           scenario_programs_are_local(&command->inputs);
}

static bool may_repeat(const struct run_command *command)
{
    for (size_t i = 0; i < command->inputs.count && command->repeat > 1; i++) {
        const struct scenario *scenario = command->inputs.scenarios[i];
        for (size_t k = 0; k < scenario->fault_count; k++) {
            const struct fault *fault = &scenario->faults[k];
            if (fault->kind == FAULT_RUN && fault->operation.undo.count == 0) {
                (void)fprintf(stderr, "%s:%u: error: --repeat needs an 'undo' of this operation\n",
                              utf8_printable(command->arena, scenario->file), fault->source.line);
                return false;
            }
        }
    }
    return true;
}

static int run_with(struct run_command *command)
{
    struct error error = {.text = ""};

    if (take_options(command, &error) < 0) {
        return command_misused(&command_run, utf8_printable(command->arena, error.text));
    }
    if (!inputs_read(&command->inputs, command->arena, command->options->operands,
                     command->options->operand_count, &command->overrides) ||
        !run_options_choose_by_tag(command) || !may_reach(command) || !may_repeat(command) ||
        !scenario_programs_check(&command->inputs) ||
        !scenario_programs_ask_engine(&command->inputs)) {
        (void)fputs("nothing was started\n", stderr);
        return STATUS_USAGE;
    }
    if (run_all_prepare(command, &error) < 0) {
        (void)fprintf(stderr, "bascule run: %s\nnothing was started\n",
                      utf8_printable(command->arena, error.text));
        return STATUS_INCONCLUSIVE;
    }
    run_all_begin(command);
    settle_seed(command);
    run_view_begin(&command->view);
    run_jobs(command);
    run_all_finish(command);
    run_all_print_totals(command);
    run_all_print_folder(command);
    return ending_exit_status(&command->endings);
}

static int run(struct arena *arena, const struct options *options)
{
    struct run_command command = {
        .name = "run",
        .arena = arena,
        .options = options,
        .folder = "reports",
        .cures = CURES_SIMULATED,
        .jobs = 1,
        .report = true,
        .latest = true,
    };

    return run_with(&command);
}

const struct command command_run = {
    .name = "run",
    .summary = "run scenarios and write a report of each",
    .operands = "SCENARIO|DIR...",
    .about = "Runs the scenarios one after the other and writes DIR/NAME.json of each. A folder\n"
             "is searched for *.yaml and *.yml. Nothing is started unless all are valid.\n"
             "\n"
             "Exit status 0: all passed, or failed as known; 1: one failed; 2: usage, or an\n"
             "invalid scenario; 3: inconclusive, or a report could not be written; 77: all\n"
             "were skipped; 130, 143: interrupted.\n",
    .example = "  bascule run scenarios/gate/kill-primary.yaml\n"
               "  bascule run --repeat 20 --seed 7 -o /tmp/reports scenarios/gate\n"
               "  bascule run --format json,html,junit,markdown scenarios/gate\n"
               "  bascule run -j 4 --client 'node my-client.mjs' scenarios/gate\n",
    .options = OF_RUN,
    .run = run,
};
