/* Runs one scenario and writes its journal, its report and the files drawn from it. */
#include "cli/run/scenario.h"

#include "base/check.h"
#include "base/text.h"
#include "base/utf8.h"
#include "cli/run/browser.h"
#include "cli/run/logs.h"
#include "cli/run/options.h"
#include "cli/run/programs.h"
#include "cli/run/scenario_programs.h"
#include "cli/run/simulation.h"
#include "core/cause/cause.h"
#include "core/trace/trace.h"
#include "engine/runner.h"
#include "ipc/loop.h"
#include "report/json/journal_event.h"
#include "report/json/journal_jsonl.h"
#include "report/json/report_causes.h"
#include "report/json/report_json.h"
#include "report/text/terminal.h"
#include "world/container/find.h"
#include "world/process/disk_calls.h"
#include "world/real/real.h"

#include <inttypes.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

/* One scenario under way. */
struct scenario_run {
    struct run_command *command;
    struct arena arena;
    const struct scenario *scenario;
    struct journal_jsonl journal;
    struct cause_list causes;
    struct command_line page_driver;
    const char *logs_path; /* nullptr: nobody writes logs */
    nanos shown_at;        /* of a simulation, in real time */
    bool journal_open;
    bool journal_broken; /* told once, then left alone */
    bool journal_written;
};

int64_t run_scenario_clock(void)
{
    struct timespec now;

    CHECK(clock_gettime(CLOCK_REALTIME, &now) == 0);
    return now.tv_sec * NANOS_PER_S + now.tv_nsec;
}

/* Returns why the scenario has to be skipped, or nullptr. */
static const char *find_required(struct scenario_run *run)
{
    struct arena *arena = &run->arena;
    const struct scenario *scenario = run->scenario;
    const char *folder = scenario_programs_folder(arena, scenario);
    const char *missing = scenario_programs_missing(arena, scenario);

    if (missing != nullptr) {
        return arena_printf(arena, "'%s' is not on PATH", missing);
    }
    missing = find_lack(arena, scenario);
    if (missing != nullptr) {
        return missing;
    }
    return scenario->client.page.given ? browser_find(arena, scenario, folder, &run->page_driver)
                                       : nullptr;
}

/* The result of a scenario that was never begun. */
static void not_run(struct scenario_run *run, struct scenario_result *ret, enum verdict verdict,
                    const char *code, const char *text)
{
    const struct run_command *command = run->command;
    bool own_seed = !command->has_seed && run->scenario->has_seed;

    *ret = (struct scenario_result){
        .scenario = run->scenario,
        .seed = own_seed ? run->scenario->seed : command->seed,
        .verdict = verdict,
        .simulated = command->simulated,
        .started_realtime = command->simulated ? 0 : run_scenario_clock(),
    };
    reason_list_add(&ret->reasons, &run->arena, REASONS, code, text);
}

static void show_progress(void *context, const struct progress *progress)
{
    struct scenario_run *run = context;
    struct run_command *command = run->command;

    if (command->watcher != nullptr) {
        command->watcher->news(command->watcher->context, progress->journal, progress->now);
    }
    if (command->simulated) { /* its progress is so fast that the line would flicker */
        nanos now = loop_clock();
        if (now < run->shown_at + PROGRESS_PERIOD) {
            return;
        }
        run->shown_at = now;
    }
    command->listener.progress(command->listener.context, progress);
}

void run_scenario_unwritten(struct run_command *command, const struct error *error)
{
    struct arena arena;

    arena_init(&arena, 0);
    command->listener.complain(command->listener.context,
                               arena_printf(&arena, "%s: %s", reason_code(REASON_REPORT_UNWRITTEN),
                                            utf8_printable(&arena, error->text)));
    arena_done(&arena);
    command->write_failed = true;
}

/* If the journal cannot be written, the run goes on: its report is worth more. */
static void write_journal(struct scenario_run *run, const struct run_result *run_result,
                          const struct journal *journal)
{
    struct error error = {.text = ""};

    if (run->journal_broken) {
        return;
    }
    if (!run->journal_open) {
        const char *path = arena_printf(&run->arena, "%s/%s.journal.jsonl", run->command->folder,
                                        run->scenario->name);
        run->journal_open = journal_jsonl_open(&run->journal, &run->arena, path, &error) == 0;
    }
    if (!run->journal_open ||
        journal_jsonl_add(&run->journal, run_result->scenario, run_result, journal, &error) < 0) {
        run->journal_broken = true;
        run_scenario_unwritten(run->command, &error);
    }
}

static void print_trace_line(void *context, const char *text)
{
    (void)context;
    (void)puts(text);
}

static void print_trace(struct scenario_run *run, const struct run_result *run_result,
                        const struct journal *journal)
{
    struct arena scratch;

    arena_init(&scratch, 0);
    (void)printf("%s, run %" PRIu32 ", seed %" PRIu64 "\n", run->scenario->name, run_result->index,
                 run_result->seed);
    trace(&scratch, run_result, journal, print_trace_line, nullptr);
    (void)printf("journal: %zu events, digest %016" PRIx64 "\n\n", journal->count,
                 journal_event_digest(&scratch, run_result->scenario, journal));
    arena_done(&scratch);
}

static int take_journal(void *context, const struct scenario_result *result,
                        const struct run_result *run_result, const struct journal *journal,
                        struct error *reterr)
{
    struct scenario_run *run = context;

    (void)result;
    (void)reterr;
    cause_find(&run->arena, run_result, journal, &run->causes);
    if (run->command->journal) {
        write_journal(run, run_result, journal);
    }
    if (run->command->watcher != nullptr) {
        run->command->watcher->result(run->command->watcher->context, run_result, journal);
    }
    if (run->command->trace) {
        print_trace(run, run_result, journal);
    }
    return 0;
}

static void finish_journal(struct scenario_run *run)
{
    struct error error = {.text = ""};

    if (!run->journal_open) {
        return;
    }
    if (run->journal_broken) {
        journal_jsonl_abandon(&run->journal);
        return;
    }
    run->journal_written = journal_jsonl_commit(&run->journal, &error) == 0;
    if (!run->journal_written) {
        run_scenario_unwritten(run->command, &error);
    }
}

static struct world *open_world(void *context, const struct world_settings *settings,
                                struct error *reterr)
{
    struct scenario_run *run = context;
    const struct run_command *command = run->command;
    if (command->simulated) {
        return simulation_open(context, settings, reterr);
    }
    struct real_programs programs = {
        .stub = command->stub_program,
        .proxy = command->proxy_program,
        .page_driver = run->page_driver,
        .logs_folder = run->logs_path,
        .images = command->environment.images,
        .are_attached = command->watcher != nullptr,
    };
    scenario_programs_find(&run->arena, run->scenario, &programs);
    return real_new(settings, &programs, reterr);
}

static int prepare_logs(struct scenario_run *run, struct error *reterr)
{
    if (run->command->simulated || !scenario_programs_need_logs(run->scenario)) {
        return 0;
    }
    run->logs_path = run_logs_prepare(&run->arena, run->command->folder, run->scenario, reterr);
    return run->logs_path != nullptr ? 0 : -1;
}

static void execute(struct scenario_run *run, struct scenario_result *ret)
{
    struct run_command *command = run->command;
    struct error error = {.text = ""};
    const struct runner_options options = {
        .open = open_world,
        .virtual_time = command->simulated,
        .schedules = command->schedules,
        .lacks_runs = command->lacks_runs,
        .has_seed = command->has_seed || !run->scenario->has_seed,
        .seed = command->seed,
        .repeat = command->repeat,
        .progress = command->simulated && !command->view.live ? nullptr : show_progress,
        .journal = take_journal,
        .is_drill = command->watcher != nullptr && run->scenario->fault_count == 0,
        .context = run,
    };

    if (prepare_logs(run, &error) < 0 ||
        runner_run(&run->arena, run->scenario, &options, ret, &command->signal, &error) < 0) {
        not_run(run, ret, VERDICT_INCONCLUSIVE, "harness",
                arena_copy(&run->arena, error.text, strlen(error.text)));
    }
    finish_journal(run);
    for (size_t i = 0; i < ret->run_count; i++) {
        command->virtual_ns += simulation_span(&ret->runs[i]);
        command->turns += ret->runs[i].turns;
    }
}

/* A journal of an earlier run is removed, so that nobody takes it for that of the new report. */
static void remove_old_journal(const struct scenario_run *run)
{
    char path[PATH_MAX];
    struct text text;

    text_init(&text, path, sizeof(path));
    text_printf(&text, "%s/%s.journal.jsonl", run->command->folder, run->scenario->name);
    if (!text.overflowed && !run->journal_written) {
        (void)unlink(path);
    }
}

/* Returns the report's file name in the folder, nullptr if it could not be written. */
static const char *write_report(struct scenario_run *run, const struct scenario_result *result)
{
    struct run_command *command = run->command;
    struct error error = {.text = ""};
    const char *name = arena_printf(command->arena, "%s.json", run->scenario->name);
    const char *path = arena_printf(&run->arena, "%s/%s", command->folder, name);

    if (!command->report) {
        return nullptr;
    }
    const char *logs =
        run->logs_path != nullptr ? run_logs_name(&run->arena, run->scenario) : nullptr;
    if (report_json_write(path, result, &command->environment, logs, &error) < 0) {
        run_scenario_unwritten(command, &error);
        return nullptr;
    }
    remove_old_journal(run);
    if (formats_render(command->formats, command->folder, run->scenario->name, &error) < 0) {
        run_scenario_unwritten(command, &error);
    }
    return name;
}

static const char *details_of(struct scenario_run *run, const struct story *story)
{
    struct run_command *command = run->command;
    char *text = nullptr;
    size_t length = 0;
    FILE *out = open_memstream(&text, &length);

    CHECK(out != nullptr);
    report_text_story(out, &run->arena, story, command->colour);
    CHECK(fclose(out) == 0);
    const char *kept = arena_copy(command->arena, text, length);
    free(text);
    return kept;
}

/* Returns how the client broke, or "". */
static const char *breakage_of(const struct story *story)
{
    for (size_t i = 0; i < story->reason_count; i++) {
        if (text_equal(story->reasons[i].code, reason_code(REASON_CLIENT_DIED)) ||
            text_equal(story->reasons[i].code, reason_code(REASON_CLIENT_PROTOCOL))) {
            return story->reasons[i].text;
        }
    }
    return "";
}

/* What was missed, why it has shown nothing, or what its pass does not show. */
static const char *brief_of(struct arena *arena, const struct story *story)
{
    const char *text = breakage_of(story);

    for (size_t i = 0; i < story->missed_count; i++) {
        text = arena_printf(arena, "%s%s%s", text, text[0] == '\0' ? "" : "; ", story->missed[i]);
    }
    for (size_t i = 0; i < story->reason_count && text[0] == '\0'; i++) {
        text = story->reasons[i].text;
    }
    if (text[0] == '\0' && story->remark != nullptr) {
        text = story->remark;
    }
    if (text[0] == '\0' && story->told == TOLD_PASSED && story->caveats != nullptr) {
        text = story->caveats;
    }
    for (size_t i = 0; story->told == TOLD_PASSED && i < story->notes.count; i++) {
        text =
            arena_printf(arena, "%s%s%s", text, text[0] == '\0' ? "" : "; ", story->notes.items[i]);
    }
    return utf8_printable(arena, text);
}

static uint64_t metrics_with(const struct scenario_result *result, enum verdict verdict)
{
    uint64_t metrics = 0;

    for (size_t i = 0; i < result->result_count; i++) {
        if (result->results[i].verdict == verdict) {
            metrics |= UINT64_C(1) << result->results[i].expectation->metric;
        }
    }
    return metrics;
}

static struct scenario_ending ending_of(struct scenario_run *run,
                                        const struct scenario_result *result, const char *report)
{
    const char *path = report == nullptr
                           ? nullptr
                           : arena_printf(&run->arena, "%s/%s", run->command->folder, report);
    const char *causes = report_causes_text(run->command->arena, result);
    struct document document;

    document_of_result(&document, &run->arena, result, path == nullptr ? "" : path);
    struct story story = story_of(&run->arena, &document);
    story_run_again(&run->arena, &story, result, path);

    return (struct scenario_ending){
        .headline = story_headline(run->command->arena, &document),
        .verdict = result->verdict,
        .must_unmet = result->must_unmet,
        .report = report,
        .details = details_of(run, &story),
        .brief = brief_of(run->command->arena, &story),
        .causes = causes,
        .diagnosis = diagnosis_of_text(run->command->arena, causes),
        .client_broke = breakage_of(&story)[0] != '\0',
        .missed = metrics_with(result, VERDICT_FAIL),
        .set_aside = result->verdict == VERDICT_PASS ? metrics_with(result, VERDICT_SKIPPED) : 0,
    };
}

/* The end of the run: from the result to what is kept of it. */
static struct scenario_ending ended(struct scenario_run *run, struct scenario_result *result)
{
    const struct run_command *command = run->command;

    result->options = run_options_to_repeat(command, run->scenario, &run->arena);
    result->again = command->again;
    result->causes = &run->causes;
    result->settings = command->overrides.settings;
    result->setting_count = command->overrides.setting_count;
    result->port_base = command->overrides.port_base;
    result->client = command->overrides.client;
    struct scenario_ending ending = ending_of(run, result, write_report(run, result));
    json_decref(command->environment.images);
    run->command->environment.images = nullptr;
    arena_done(&run->arena);
    return ending;
}

struct scenario_ending run_scenario(struct run_command *command, const struct scenario *scenario)
{
    struct scenario_run run = {.command = command, .scenario = scenario};
    struct scenario_result result;

    arena_init(&run.arena, 0);
    command->environment.images = json_array();
    const char *missing = command->simulated ? nullptr : find_required(&run);
    int refusal = scenario_has_fault(scenario, FAULT_DISK) ? disk_calls_try() : 0;
    if (missing != nullptr) {
        not_run(&run, &result, VERDICT_SKIPPED, "requires", missing);
    } else if (refusal != 0) {
        not_run(
            &run, &result, VERDICT_SKIPPED, "seccomp",
            arena_printf(&run.arena,
                         "faults of disks need seccomp notification, which cannot be had here: %s",
                         strerror(refusal)));
    } else {
        execute(&run, &result);
    }
    return ended(&run, &result);
}

struct scenario_ending run_scenario_not_run(struct run_command *command,
                                            const struct scenario *scenario, enum verdict verdict,
                                            const char *code, const char *text)
{
    struct scenario_run run = {.command = command, .scenario = scenario};
    struct scenario_result result;

    arena_init(&run.arena, 0);
    not_run(&run, &result, verdict, code, text);
    return ended(&run, &result);
}
