/* Repeats a run as often as the scenario says, and again where noise spoiled it; each run gets a
   journal, a measurement and a verdict. What counts as noise is a column of scenario/reasons.def,
   which core/verdict/run.c reads. */
#include "engine/runner.h"

#include "base/check.h"
#include "core/plan/chaos.h"
#include "engine/engine.h"
#include "ipc/loop.h"

#include <time.h>

/* Events of a run: enough for 20 million requests with a few attempts each; past it the run is
   log_full. */
#define JOURNAL_EVENTS_MAX (UINT64_C(256) * 1024 * 1024)
/* Noise may be cured by another run, but not for ever: at most 2 + repeat / 4 reruns a scenario. */
#define RERUNS_MIN         2
#define RERUNS_PART        4

struct runner {
    struct arena *arena; /* what stays */
    const struct scenario *scenario;
    const struct runner_options *options;
    struct scenario_result *result;
    uint32_t planned;  /* runs, reruns included */
    bool shuns_relays; /* since they have spoiled a run */
    int signal;
};

static nanos wall_now(const struct runner *runner)
{
    return runner->options->virtual_time ? 0 : loop_clock();
}

static int64_t realtime_now(const struct runner *runner)
{
    struct timespec now;

    if (runner->options->virtual_time) {
        return 0;
    }
    clock_gettime(CLOCK_REALTIME, &now);
    return now.tv_sec * NANOS_PER_S + now.tv_nsec;
}

static void show(void *context, struct progress *progress)
{
    const struct runner *runner = context;
    progress->run = (uint32_t)runner->result->run_count;
    progress->run_count = runner->planned;
    runner->options->progress(runner->options->context, progress);
}

static int drive(struct runner *runner, struct arena *arena, struct run_result *run,
                 struct journal *journal, struct error *reterr)
{
    const struct world_settings settings = {
        .arena = arena,
        .scenario = run->scenario,
        .run = run->index,
        .seed = run->seed,
        .shuns_relays = runner->shuns_relays,
    };
    struct world *world = runner->options->open(runner->options->context, &settings, reterr);
    if (world == nullptr) {
        return -1;
    }
    const struct engine_settings engine = {
        .scenario = run->scenario,
        .seed = run->seed,
        .run_id = (uint64_t)run->started_realtime,
        .world = world,
        .journal = journal,
        .progress = runner->options->progress == nullptr ? nullptr : show,
        .context = runner,
        .is_drill = runner->options->is_drill,
    };
    struct engine_end end = engine_run(arena, &engine);
    runner->signal = end.signal;
    run->turns = end.turns;
    run->was_changed_by_relay = world->has_changed_a_fault;
    world->ops->close(world);
    return 0;
}

/* One run, measured and judged; its journal lives no longer than that. */
static int run_once(struct runner *runner, struct run_result *run, struct error *reterr)
{
    struct arena run_arena;
    struct arena scratch;
    struct journal journal;
    arena_init(&run_arena, 0);
    arena_init(&scratch, 0);
    journal_init(&journal, &run_arena, JOURNAL_EVENTS_MAX);
    run->started_realtime = realtime_now(runner);
    nanos begin = wall_now(runner);
    int status = drive(runner, &run_arena, run, &journal, reterr);
    if (status == 0) {
        run->wall_ns = wall_now(runner) - begin;
        measure(runner->arena, &scratch, run->scenario, &journal, &run->measurement);
        verdict_run(runner->arena, run->scenario, &journal, run);
        if (run->rerun_of != UINT32_MAX) {
            verdict_recall_doubt(runner->arena, run, &runner->result->runs[run->rerun_of]);
        }
        verdict_take_notes(runner->arena, &journal, run);
        verdict_note_disks(runner->arena, &journal, run);
        if (runner->options->journal != nullptr) {
            status = runner->options->journal(runner->options->context, runner->result, run,
                                              &journal, reterr);
        }
        measure_forget_requests(&run->measurement);
    }
    arena_done(&scratch);
    arena_done(&run_arena);
    return status;
}

static struct run_result *add_run(struct runner *runner, uint32_t number, uint32_t rerun_of)
{
    struct scenario_result *result = runner->result;
    const struct scenario *const *schedules = runner->options->schedules;
    uint64_t seed = result->seed + number;
    struct run_result *run = &result->runs[result->run_count];
    *run = (struct run_result){
        .index = (uint32_t)result->run_count,
        .rerun_of = rerun_of,
        .seed = seed,
        .scenario = schedules != nullptr ? schedules[number]
                                         : chaos_resolve(runner->arena, runner->scenario, seed),
    };
    return run;
}

/* A rerun repeats the seed of the run that it replaces: only the noise shall differ. What was
   unwell before any fault may be so by itself, and every other time, so a pass right after that
   has to be repeated, which is not taken from the reruns that are left. Neither is the one run
   that does without relays. */
static int run_with_reruns(struct runner *runner, uint32_t number, uint32_t *reruns_left,
                           struct error *reterr)
{
    struct run_result *run = add_run(runner, number, UINT32_MAX);
    bool was_unwell = false;
    for (;;) {
        if (run_once(runner, run, reterr) < 0) {
            return -1;
        }
        runner->result->run_count++;
        bool wants_proof = was_unwell && run->verdict == VERDICT_PASS;
        bool blames_relay = verdict_may_be_due_to_relay(run);
        bool is_spoiled = !blames_relay && *reruns_left > 0 && verdict_wants_rerun(run);
        if (runner->signal != 0 || !(wants_proof || blames_relay || is_spoiled)) {
            return 0;
        }
        was_unwell = reason_list_has(&run->reasons, REASON_BASELINE_UNHEALTHY);
        *reruns_left -= is_spoiled;
        runner->shuns_relays |= blames_relay;
        runner->planned++;
        verdict_replace_run(runner->arena, run);
        run = add_run(runner, number, run->index);
    }
}

int runner_run(struct arena *arena, const struct scenario *scenario,
               const struct runner_options *options, struct scenario_result *ret, int *ret_signal,
               struct error *reterr)
{
    uint32_t repeat = options->repeat > 0 ? options->repeat : scenario->repeat;
    /* There is no noise in virtual time, and an operation is started once, whatever came of it. */
    uint32_t reruns =
        options->virtual_time || options->is_drill || scenario_has_fault(scenario, FAULT_RUN)
            ? 0
            : RERUNS_MIN + repeat / RERUNS_PART;
    CHECK(options->has_seed || scenario->has_seed);
    *ret = (struct scenario_result){
        .scenario = scenario,
        .seed = options->has_seed ? options->seed : scenario->seed,
        .simulated = options->virtual_time,
        .runs = ARENA_ARRAY(arena, struct run_result, repeat + 2 * ((size_t)reruns + 1)),
    };
    struct runner runner = {
        .arena = arena,
        .scenario = scenario,
        .options = options,
        .result = ret,
        .planned = repeat,
    };
    ret->started_realtime = realtime_now(&runner);
    nanos begin = wall_now(&runner);
    for (uint32_t i = 0; i < repeat && runner.signal == 0; i++) {
        if (run_with_reruns(&runner, i, &reruns, reterr) < 0) {
            return -1;
        }
        if (reason_list_has(&ret->runs[ret->run_count - 1].reasons, REASON_OPERATION_FAILED)) {
            break; /* Nobody knows in which state the next run would find things. */
        }
    }
    ret->interrupted = runner.signal != 0 || options->lacks_runs;
    ret->wall_ns = wall_now(&runner) - begin;
    verdict_scenario(arena, ret);
    *ret_signal = runner.signal;
    return 0;
}
