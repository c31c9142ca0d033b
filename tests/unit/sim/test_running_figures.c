/* Running figures agree with those of the whole journal, of which they keep only a little. Each
   simulated run has two journals: the engine's own, and a copy that is thinned while it grows.
   SEEDS=N in the environment tries more random runs. */
#include "unit/sim/bench.h"

#include "core/measure/running/running.h"
#include "core/plan/chaos.h"
#include "engine/engine.h"
#include "scenario/read/scenario_read.h"

#include <glob.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

struct twins {
    struct arena arena;
    struct journal whole;
    struct journal thin;
    struct running_figures running;
    size_t copied;
    size_t largest; /* size of the thin one */
    nanos update_at;
};

static void copy_news(struct twins *twins)
{
    while (twins->copied < twins->whole.count) {
        journal_append(&twins->thin, *journal_at(&twins->whole, twins->copied++));
    }
    twins->largest = twins->thin.count > twins->largest ? twins->thin.count : twins->largest;
}

static void attend(void *context, struct engine *engine, nanos now)
{
    struct twins *twins = context;
    (void)engine;
    if (now >= twins->update_at && now < twins->running.scenario->duration) {
        twins->update_at = now + 330 * NANOS_PER_MS;
        copy_news(twins);
        running_update(&twins->running, now);
    }
}

static void run_twins(struct twins *twins, const struct scenario *written, uint64_t seed)
{
    *twins = (struct twins){};
    const struct scenario *scenario = chaos_resolve(&twins->arena, written, seed);
    const struct world_settings world = {
        .arena = &twins->arena, .scenario = scenario, .seed = seed};
    const struct engine_settings settings = {.scenario = scenario,
                                             .seed = seed,
                                             .world = sim_new(&world),
                                             .journal = &twins->whole,
                                             .attend = attend,
                                             .context = twins};

    journal_init(&twins->whole, &twins->arena, SIZE_MAX);
    journal_init(&twins->thin, &twins->arena, SIZE_MAX);
    twins->running = (struct running_figures){
        .arena = &twins->arena, .scenario = scenario, .journal = &twins->thin};
    (void)engine_run(&twins->arena, &settings);
    size_t largest = twins->largest; /* The simulator gives all its logs at the end. */
    copy_news(twins);
    twins->largest = largest;
    running_update(&twins->running, scenario->duration);
}

static const char *told(struct arena *arena, const struct disturbance *disturbance,
                        struct running_counts counts)
{
    const struct figure *switchover = &disturbance->figures[METRIC_SWITCHOVER];
    return arena_printf(arena,
                        "onset %" PRId64 ", %zu faults, active %d, switchover %d %" PRId64
                        ", failed %" PRId64 ", slow %" PRId64 ", worst %" PRId64,
                        disturbance->onset, disturbance->fault_count, disturbance->was_active,
                        switchover->state, switchover->value, counts.failed, counts.slow,
                        counts.worst_latency);
}

/* Returns the number of disturbances that were compared. */
static size_t assert_agree(const struct scenario *scenario, uint64_t seed)
{
    static struct twins twins;
    struct measurement whole;

    run_twins(&twins, scenario, seed);
    measure(&twins.arena, &twins.arena, twins.running.scenario, &twins.whole, &whole);
    for (size_t i = 0; i < whole.disturbance_count && i < twins.running.disturbance_count; i++) {
        const struct running_disturbance *running = &twins.running.disturbances[i];
        const struct figure *figures = whole.disturbances[i].figures;
        const char *got = told(&twins.arena, &running->measured, running->counts);
        const char *wanted =
            told(&twins.arena, &whole.disturbances[i],
                 (struct running_counts){.failed = figures[METRIC_FAILED_REQUESTS].value,
                                         .slow = figures[METRIC_SLOW_REQUESTS].value,
                                         .worst_latency = figures[METRIC_WORST_LATENCY].value});
        if (strcmp(got, wanted) != 0) {
            fail_msg("%s, seed %" PRIu64 "\nrunning: %s\nwhole:   %s", scenario->name, seed, got,
                     wanted);
        }
    }
    assert_int_equal(twins.running.disturbance_count, whole.disturbance_count);
    assert_int_equal(twins.running.counts.requests, whole.metrics[METRIC_REQUESTS].value);
    assert_int_equal(twins.running.counts.failed, whole.metrics[METRIC_FAILED_REQUESTS].value);
    assert_int_equal(twins.running.counts.unavoidable, whole.metrics[METRIC_UNAVOIDABLE].value);
    arena_done(&twins.arena);
    return whole.disturbance_count;
}

static struct scenario read_text(struct arena *arena, const char *text)
{
    const struct scenario_source source = {
        .file = "test.yaml", .bytes = text, .length = strlen(text)};
    struct diagnostics diagnostics;
    struct scenario scenario;

    diagnostics_init(&diagnostics, arena);
    if (scenario_read(arena, &source, &(struct scenario_overrides){}, &diagnostics, &scenario) <
        0) {
        fail_msg("%s", diagnostics.items[0].text);
    }
    return scenario;
}

TEST(they_agree_on_the_gate_and_the_findings)
{
    struct arena arena = {};
    size_t compared = 0;
    glob_t files;

    assert_int_equal(glob("scenarios/{gate,findings}/*.yaml", GLOB_BRACE, nullptr, &files), 0);
    for (size_t i = 0; i < files.gl_pathc; i++) {
        struct diagnostics diagnostics;
        struct scenario scenario;
        diagnostics_init(&diagnostics, &arena);
        assert_int_equal(scenario_load(&arena, files.gl_pathv[i], &(struct scenario_overrides){},
                                       &diagnostics, &scenario),
                         0);
        if (scenario_client_is_seen(&scenario.client) &&
            !scenario_has_node(&scenario, NODE_COMMAND)) {
            compared += assert_agree(&scenario, 1);
        }
    }
    assert_true(compared > 60);
    globfree(&files);
    arena_done(&arena);
}

TEST(they_agree_under_random_faults)
{
    static const char *const clients[] = {"profile: resilient", "profile: apiservice",
                                          "profile: none", "order: round-robin, instances: 2"};
    const char *wanted = getenv("SEEDS");
    uint64_t seeds = wanted != nullptr ? strtoull(wanted, nullptr, 10) : 60;
    size_t compared = 0;

    for (uint64_t seed = 0; seed < seeds; seed++) {
        struct arena arena = {};
        struct scenario scenario = read_text(
            &arena,
            arena_printf(&arena,
                         "name: random\nduration: 80s\nclient: {%s}\ntraffic: {rate: 40/s}\n"
                         "chaos: {every: %ds, heal: %ds, keep_healthy: 0, faults: {kill: 1, pause: "
                         "1, slow: 1, respond: 1, cut_off: 1}}\n",
                         clients[seed % 4], 2 + (int)(seed % 3) * 4, 1 + (int)(seed % 5) * 4));
        compared += assert_agree(&scenario, seed);
        arena_done(&arena);
    }
    assert_true(compared > 3 * seeds);
}

TEST(the_journal_stays_small_while_callers_fail_for_minutes)
{
    static struct twins twins;
    struct arena arena = {};
    struct scenario scenario =
        read_text(&arena, "name: long\nduration: 5m\nclient: {profile: none}\n"
                          "faults: [{at: 1m, kill: primary}]\n");

    run_twins(&twins, &scenario, 1);
    assert_true(twins.whole.count > 100000);
    assert_in_range(twins.largest, 500, 2500);
    assert_int_equal(twins.running.disturbances[0].counts.failed, 24000);
    assert_false(twins.running.disturbances[0].measured.recovered);
    arena_done(&twins.arena);
    arena_done(&arena);
}

TEST(requests_that_never_end_do_not_hold_the_journal)
{
    struct arena arena = {};
    struct scenario scenario =
        read_text(&arena, "name: stuck\nduration: 1h\ntraffic: {rate: 1000/s}\n");
    struct journal journal;
    struct running_figures running = {.arena = &arena, .scenario = &scenario, .journal = &journal};

    journal_init(&journal, &arena, SIZE_MAX);
    for (uint32_t i = 0; i < RUNNING_EVENTS_MAX; i++) {
        nanos due = i * NANOS_PER_MS;
        journal_append(&journal, (struct event){.at = due,
                                                .kind = EVENT_REQUEST,
                                                .request = {.started = due, .request = i}});
    }
    running_update(&running, RUNNING_EVENTS_MAX * NANOS_PER_MS);
    assert_int_equal(journal.count, RUNNING_EVENTS_MAX / 2);
    assert_int_equal(running.counts.failed, RUNNING_EVENTS_MAX / 2);
    arena_done(&arena);
}
