/* `bascule watch`: how long were callers hurt while this ran? */
#include "cli/watch/parts.h"

#include "base/utf8.h"
#include "cli/arguments/command.h"
#include "cli/run/all.h"
#include "cli/run/jobs.h"
#include "cli/run/options.h"
#include "cli/run/programs.h"
#include "report/words/texts.h"

#include <stdio.h>
#include <stdlib.h>

static int take_arguments(struct watch_command *watch, struct run_command *command,
                          struct error *reterr)
{
    const struct options *options = watch->options;
    const struct scenario *scenario = &watch->scenario;

    if (watch->url_count == 0 || watch->url_count > WATCH_URLS_MAX) {
        return error_plain(
            reterr, "name 1 to %d URLs, as in: bascule watch http://localhost:3000/ -- ./deploy.sh",
            WATCH_URLS_MAX);
    }
    if (options->has_dashes && options->dashed_count == 0) {
        return error_plain(reterr, "no command follows '--' (is a variable empty?); to watch "
                                   "without one, leave it out");
    }
    if (run_options_take(command, reterr) < 0 || watch_scenario_make(watch, reterr) < 0) {
        return -1;
    }
    watch->asked = ARENA_ARRAY(watch->arena, uint8_t, scenario_request_count(scenario) + 1);
    for (size_t i = 0; i < scenario->node_count && !options_has(options, "allow-remote"); i++) {
        if (!scenario_url_is_local(&scenario->nodes[i].url)) {
            return error_plain(reterr,
                               "'%s' is not on this machine: --allow-remote would permit it",
                               scenario->nodes[i].url.text);
        }
    }
    if (scenario->fault_count > 0 &&
        !programs_exists(options->operands[watch->url_count], ".", getenv("PATH"))) {
        return error_plain(reterr,
                           "there is no program '%s' (is it executable, and on PATH?); a line for "
                           "a shell needs sh -c",
                           options->operands[watch->url_count]);
    }
    return 0;
}

static int run(struct arena *arena, const struct options *options)
{
    struct watch_command watch = {.arena = arena,
                                  .options = options,
                                  .url_count = options->operand_count - options->dashed_count};
    struct scenario *scenario = &watch.scenario;
    const struct run_watcher watcher = {
        .news = watch_tell_news, .result = watch_tell_result, .context = &watch};
    struct run_command command = {
        .name = "watch",
        .arena = arena,
        .options = options,
        .inputs = {.scenarios = &scenario, .count = 1},
        .folder = "reports",
        .jobs = 1,
        .isolate = ISOLATE_NEVER,
        .report = true,
        .latest = true,
        .again = "",
        .watcher = &watcher,
    };
    struct error error = {.text = ""};

    if (take_arguments(&watch, &command, &error) < 0) {
        return command_misused(&command_watch, utf8_printable(arena, error.text));
    }
    if (run_all_prepare(&command, &error) < 0) {
        (void)fprintf(stderr, "bascule watch: %s\nnothing was started\n",
                      utf8_printable(arena, error.text));
        return STATUS_INCONCLUSIVE;
    }
    run_all_begin(&command);
    /* The terminal is the command's: no line is drawn over what it writes. */
    command.view.live = command.view.rows = false;
    command.view.terse = true;
    if (scenario->fault_count == 0) {
        (void)puts(TEXT_WATCH_LEARNING);
        watch.is_learning = true;
    }
    run_jobs(&command);
    command.endings.command_failed = watch.command_failed;
    run_all_finish(&command);
    run_all_print_totals(&command);
    run_all_print_folder(&command);
    return ending_exit_status(&command.endings);
}

const struct command command_watch = {
    .name = "watch",
    .summary = "tell how long callers of a URL are hurt while a command runs",
    .operands = "URL... [-- COMMAND [ARGUMENT]...]",
    .about = "Sends steady requests before, during and after the command: a deploy, a\n"
             "rollout, a reload. It is over when the command, what it started and --until\n"
             "are, and callers have been undisturbed for --settle. Without a command it\n"
             "watches until Ctrl-C or --for.\n"
             "\n"
             "Exit status 1: the budget is broken; else 4: the command failed; 3:\n"
             "inconclusive, as when callers were not served before the start; 2: usage;\n"
             "130, 143: the command was interrupted; else 0.\n",
    .example = "  bascule watch http://localhost:3000/ -- systemctl --user restart shop\n"
               "  bascule watch http://localhost:3000/ --expect 'downtime < 1s' -- ./deploy.sh\n"
               "  bascule watch http://localhost:3000/ --for 10m\n",
    .options = OF_WATCH,
    .run = run,
};
