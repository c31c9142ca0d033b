/* A scenario that is written and read again runs the same, event by event. */
#include "core/plan/chaos.h"
#include "core/trace/trace.h"
#include "engine/runner.h"
#include "report/json/journal_event.h"
#include "scenario/read/scenario_read.h"
#include "scenario/write/scenario_write.h"
#include "unit/test.h"
#include "world/sim/sim.h"

#include <glob.h>
#include <stdio.h>
#include <string.h>

#define SEED 5

/* Holds the run's trace, and the digest of all its events. */
struct told {
    uint64_t digest;
    uint32_t lines;
    char last[200];
};

static struct arena arena;

static struct world *open_world(void *context, const struct world_settings *settings,
                                struct error *reterr)
{
    (void)context;
    (void)reterr;
    return sim_new(settings);
}

static void take_line(void *context, const char *text)
{
    struct told *told = context;
    told->lines++;
    (void)snprintf(told->last, sizeof(told->last), "%s", text);
}

static int take_journal(void *context, const struct scenario_result *result,
                        const struct run_result *run, const struct journal *journal,
                        struct error *reterr)
{
    struct told *told = context;
    struct arena scratch;
    (void)result;
    (void)reterr;
    arena_init(&scratch, 0);
    trace(&scratch, run, journal, take_line, told);
    told->digest = journal_event_digest(&scratch, run->scenario, journal);
    arena_done(&scratch);
    return 0;
}

static struct told tell(const struct scenario *scenario)
{
    struct told told = {.lines = 0};
    struct scenario_result result;
    struct error error = {.os_errno = 0};
    int signal = 0;
    struct runner_options options = {
        .open = open_world,
        .virtual_time = true,
        .has_seed = true,
        .seed = SEED,
        .repeat = 1,
        .journal = take_journal,
        .context = &told,
    };
    assert_int_equal(runner_run(&arena, scenario, &options, &result, &signal, &error), 0);
    return told;
}

static void written_runs_the_same(const char *path)
{
    struct diagnostics diagnostics;
    struct scenario scenario;
    struct scenario again;
    arena_init(&arena, 0);
    diagnostics_init(&diagnostics, &arena);
    assert_int_equal(scenario_load(&arena, path, nullptr, &diagnostics, &scenario), 0);
    const struct scenario *drawn = chaos_resolve(&arena, &scenario, SEED);
    const char *text = scenario_write(&arena, drawn, "A comment.", nullptr);
    struct scenario_source source = {.file = path, .bytes = text, .length = strlen(text)};
    assert_int_equal(scenario_read(&arena, &source, nullptr, &diagnostics, &again), 0);
    for (size_t i = 0; i < again.fault_count; i++) { /* A file does not say who chose its faults. */
        again.faults[i].by_chance = drawn->faults[i].by_chance;
    }
    struct told first = tell(&scenario);
    struct told second = tell(&again);
    if (first.digest != second.digest || first.lines != second.lines) {
        fail_msg("%s runs otherwise once it is written:\n%s\n%s\n%s", path, text, first.last,
                 second.last);
    }
    assert_true(first.lines > 5);
    arena_done(&arena);
}

TEST(written_runs_the_same)
{
    glob_t files = {.gl_pathc = 0};
    /* The scenarios of page/ and real/ cannot be simulated. */
    assert_int_equal(glob("scenarios/[!pr]*/*.yaml", 0, nullptr, &files), 0);
    assert_true(files.gl_pathc > 30);
    for (size_t i = 0; i < files.gl_pathc; i++) {
        written_runs_the_same(files.gl_pathv[i]);
    }
    globfree(&files);
}
