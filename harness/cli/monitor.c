/* `bascule monitor`: reads a scenario, or takes the usual one, and keeps its nodes up. */
#include "monitor/monitor.h"
#include "base/utf8.h"
#include "cli/arguments/command.h"
#include "cli/run/all.h"
#include "cli/run/logs.h"
#include "cli/run/options.h"
#include "cli/run/programs.h"
#include "cli/run/scenario_programs.h"
#include "scenario/read/units.h"

#include <stdio.h>

#define TARGET_USUAL (5 * NANOS_PER_S)

static int take_options(struct run_command *command, struct monitor_settings *settings,
                        struct error *reterr)
{
    const char *target = options_value(command->options, "target");
    uint64_t port = 0;

    if (target != nullptr && (!units_parse_duration(target, &settings->target) ||
                              settings->target <= 0 || settings->target > NANOS_PER_HOUR)) {
        return error_plain(
            reterr, "option '--target' wants a duration up to 1h, like 5s or 800ms, not '%s'",
            target);
    }
    if (options_number(command->options, "port", &port, reterr) < 0) {
        return -1;
    }
    settings->port = (uint16_t)port;
    return run_options_take(command, reterr);
}

static bool read_scenario(struct run_command *command)
{
    static const char usual[] = "name: monitor\n";
    const struct scenario_source source = {
        .file = "monitor", .bytes = usual, .length = sizeof usual - 1};
    const struct options *options = command->options;
    struct diagnostics diagnostics;

    if (options->operand_count > 0) {
        return inputs_read(&command->inputs, command->arena, options->operands,
                           options->operand_count, &command->overrides);
    }
    command->inputs =
        (struct inputs){.scenarios = ARENA_NEW(command->arena, struct scenario *), .count = 1};
    command->inputs.scenarios[0] = ARENA_NEW(command->arena, struct scenario);
    diagnostics_init(&diagnostics, command->arena);
    if (scenario_read(command->arena, &source, &command->overrides, &diagnostics,
                      command->inputs.scenarios[0]) < 0) {
        (void)fputs(diagnostics_render(command->arena, &diagnostics, nullptr, 0), stderr);
        return false;
    }
    return true;
}

static int check_fits(struct arena *arena, const struct inputs *inputs, struct error *reterr)
{
    const struct scenario *scenario = inputs->scenarios[0];
    const char *missing = scenario_programs_missing(arena, scenario);

    if (inputs->count > 1) {
        return error_plain(reterr, "these are %zu scenarios; name one file", inputs->count);
    }
    if (scenario->client.page.given) {
        return error_plain(reterr, "a page as the client is for 'bascule run'; take 'client' out "
                                   "of the scenario, and open the page beside the monitor");
    }
    if (scenario->host_count > 0) {
        return error_plain(reterr, "'names' exist only in a network of their own, and the monitor "
                                   "is on the host's; use 'bascule run'");
    }
    if (scenario->process_count > MONITOR_NODES_MAX) {
        return error_plain(reterr, "the page has room for %d nodes and services, not for %zu",
                           MONITOR_NODES_MAX, scenario->process_count);
    }
    return missing == nullptr ? 0 : error_plain(reterr, "'%s' is not on PATH", missing);
}

static nanos target_of(const struct scenario *scenario)
{
    for (size_t i = 0; i < scenario->expectation_count; i++) {
        const struct expectation *expectation = &scenario->expectations[i];
        if (expectation->metric == METRIC_SWITCHOVER &&
            expectation->comparison <= COMPARISON_AT_MOST) {
            return expectation->limit;
        }
    }
    return TARGET_USUAL;
}

static void say(const char *line)
{
    (void)puts(line);
    (void)fflush(stdout);
}

static struct world *open_world(void *context, const struct world_settings *settings,
                                struct error *reterr)
{
    struct run_command *command = context;
    struct real_programs programs = {.proxy = programs_find_proxy(command->arena, reterr)};

    command->report = scenario_programs_need_logs(settings->scenario); /* They need its folder. */
    if (programs.proxy == nullptr || run_all_prepare(command, reterr) < 0) {
        return nullptr;
    }
    if (command->report) {
        struct scenario named = *settings->scenario; /* The logs of a report stay as they are. */
        named.name = "monitor";
        programs.logs_folder = run_logs_prepare(command->arena, command->folder, &named, reterr);
        if (programs.logs_folder == nullptr) {
            return nullptr;
        }
    }
    programs.stub = command->stub_program;
    scenario_programs_find(command->arena, settings->scenario, &programs);
    return real_new(settings, &programs, reterr);
}

static int run(struct arena *arena, const struct options *options)
{
    struct run_command command = {.name = "monitor",
                                  .arena = arena,
                                  .options = options,
                                  .folder = "reports",
                                  .jobs = 1,
                                  .isolate = ISOLATE_NEVER};
    struct monitor_settings settings = {.open = open_world, .say = say, .context = &command};
    struct error error = {.text = ""};

    if (take_options(&command, &settings, &error) < 0) {
        return command_misused(&command_monitor, utf8_printable(arena, error.text));
    }
    if (!read_scenario(&command) || !scenario_programs_check(&command.inputs) ||
        !(options_has(options, "allow-remote") || scenario_programs_are_local(&command.inputs))) {
        (void)fputs("nothing was started\n", stderr);
        return STATUS_USAGE;
    }
    if (check_fits(arena, &command.inputs, &error) < 0) {
        return command_misused(&command_monitor, utf8_printable(arena, error.text));
    }
    settings.scenario = command.inputs.scenarios[0];
    settings.folder = scenario_programs_folder(arena, settings.scenario);
    settings.target = settings.target > 0 ? settings.target : target_of(settings.scenario);
    int signal = monitor_run(arena, &settings, &error);
    if (signal < 0) {
        (void)fprintf(stderr, "bascule monitor: %s\n", utf8_printable(arena, error.text));
        return STATUS_INCONCLUSIVE;
    }
    if (signal == 0) {
        say("A run cannot last any longer. Start the monitor again to go on.");
    }
    return signal == 0 ? STATUS_GOOD : STATUS_SIGNAL + signal;
}

const struct command command_monitor = {
    .name = "monitor",
    .summary = "keep nodes up, and break them by hand on a live page",
    .operands = "[SCENARIO]",
    .about = "Starts the nodes and the traffic of the scenario, or three stubs on ports 8080\n"
             "to 8082, and prints the address of a page that shows them and breaks them. The\n"
             "scenario's faults wait until they are asked for. What was done can be saved as\n"
             "a scenario.\n"
             "\n"
             "Exit status 130, 143: ended by a signal; 2: usage, or an invalid scenario;\n"
             "3: a node or the page could not be started, or the client died.\n",
    .example = "  bascule monitor\n"
               "  bascule monitor --set client.profile=apiservice --target 2s\n",
    .options = OF_MONITOR,
    .run = run,
};
