/* The monitor is the operator of an ordinary run. All its work is done in the turn that the engine
   gives it every 20 ms, so it needs no thread, and what it costs shows as the run's lateness. */
#include "monitor/parts.h"

#include "core/plan/chaos.h"
#include "report/words/human.h"
#include "report/words/monitor_texts.h"

#include <inttypes.h>
#include <string.h>
#include <time.h>

#define TELL_EVERY      (250 * NANOS_PER_MS)
/* A long journal is measured less often, so that this takes a few percent of the time at most. */
#define PAUSE_PER_EVENT (10 * NANOS_PER_US)

static json_t *obey(void *context, const struct monitor_order *order)
{
    struct monitor *monitor = context;

    monitor->tell_at = 0;
    if (strcmp(order->verb, "save") == 0) {
        running_update(&monitor->running, monitor->now);
        monitor->events_seen = monitor->journal.count;
        return save_scenario(monitor, order->what);
    }
    return json_pack("{s:s*}", "refused", hand_obey(monitor, order));
}

static void say_ready(const struct monitor *monitor)
{
    for (size_t i = 0; i < monitor->live.process_count; i++) {
        const struct scenario_node *node = &monitor->live.nodes[i];
        if (node->port != 0) {
            monitor->settings->say(arena_printf(monitor->arena, "  %-12s %s%s:%u", node->name,
                                                scenario_scheme(node->url.is_tls), node->url.host,
                                                node->port));
        }
    }
    monitor->settings->say("");
    monitor->settings->say("Open this page to watch the nodes and break them. Ctrl-C ends it all.");
    monitor->settings->say(
        arena_printf(monitor->arena, "  %s", monitor_server_url(monitor->server)));
    monitor->settings->say("");
}

/* A disturbance gets its line on the terminal once it is decided. */
static void say_disturbances(struct monitor *monitor)
{
    for (; monitor->disturbances_said < monitor->running.past_count; monitor->disturbances_said++) {
        const struct running_disturbance *of =
            &monitor->running.disturbances[monitor->disturbances_said];
        bool is_recovery = of->measured.kind == DISTURBANCE_RECOVERY;
        char buffer[HUMAN_MAX];

        if (!of->is_over && !of->measured.recovered) {
            return;
        }
        bool is_measured = of->measured.recovered && of->measured.was_active && !is_recovery;
        monitor->settings->say(arena_printf(
            monitor->arena, "%-14s switchover %-8s failed %-5" PRId64 " %s",
            is_recovery ? "recovery" : monitor->live.faults[of->faults[0]].id,
            is_measured ? human_time(board_switchover(of), buffer) : "-", of->counts.failed,
            monitor_text(board_standing_word(board_standing(monitor, of)))));
    }
}

static void attend(void *context, struct engine *engine, nanos now)
{
    struct monitor *monitor = context;
    bool is_urgent = board_read(monitor);

    if (monitor->engine == nullptr) {
        monitor->engine = engine;
        say_ready(monitor);
    }
    monitor->now = now;
    if (now >= monitor->measure_at) {
        running_update(&monitor->running, now);
        monitor->events_seen = monitor->journal.count;
        monitor->measure_at =
            now + nanos_max(TELL_EVERY, (nanos)monitor->journal.count * PAUSE_PER_EVENT);
        monitor->tell_at = now;
        say_disturbances(monitor);
    }
    if (is_urgent || now >= monitor->tell_at) {
        monitor_server_tell(monitor->server, state_json(monitor));
        monitor->tell_at = now + TELL_EVERY;
    }
    monitor_server_run(monitor->server);
}

/* Returns the scenario with nothing to do and nothing to prove, for as long as a run can last. */
static struct scenario open_ended(struct arena *arena, const struct scenario *written)
{
    struct scenario live = *written;
    uint64_t rate = live.traffic.rate_micro / RATIO_ONE + 1;

    live.duration =
        nanos_min(SCENARIO_DURATION_MAX, (nanos)(SCENARIO_REQUESTS_MAX / rate) * NANOS_PER_S) -
        live.warmup;
    live.faults = ARENA_ARRAY(arena, struct fault, MONITOR_FAULTS_MAX);
    live.fault_count = live.expectation_count = live.ask_count = live.known_fails_count =
        live.tag_count = 0;
    live.known_why = live.must_reason = nullptr;
    live.description = "";
    live.must = MUST_NOTHING;
    live.verify = (struct verify_settings){};
    live.repeat = 1;
    live.traffic.change_count = 0;
    return live;
}

static int run_attended(struct monitor *monitor, struct error *reterr)
{
    const struct world_settings world = {.arena = monitor->arena,
                                         .scenario = &monitor->live,
                                         .seed = monitor->live.seed,
                                         .keeps_relays = buttons_init(monitor)};
    const struct engine_settings engine = {
        .scenario = &monitor->live,
        .seed = world.seed,
        .run_id = (uint64_t)time(nullptr),
        .world = monitor->settings->open(monitor->settings->context, &world, reterr),
        .journal = &monitor->journal,
        .attend = attend,
        .context = monitor,
    };

    if (engine.world == nullptr) {
        return -1;
    }
    int signal = engine_run(monitor->arena, &engine).signal;
    (void)board_read(monitor);
    if (signal == 0 && monitor->now < monitor->live.duration - NANOS_PER_S &&
        monitor->problem != nullptr) {
        signal = error_plain(reterr, "%s", monitor->problem);
    }
    engine.world->ops->close(engine.world);
    return signal;
}

int monitor_run(struct arena *arena, const struct monitor_settings *settings, struct error *reterr)
{
    struct monitor *monitor = ARENA_NEW(arena, struct monitor);
    uint64_t seed = settings->scenario->has_seed ? settings->scenario->seed : 1;

    monitor->settings = settings;
    monitor->arena = arena;
    monitor->written = chaos_resolve(arena, settings->scenario, seed);
    monitor->live = open_ended(arena, monitor->written);
    monitor->live.has_seed = true;
    monitor->live.seed = seed;
    journal_init(&monitor->journal, arena, SIZE_MAX);
    monitor->running = (struct running_figures){
        .arena = arena, .scenario = &monitor->live, .journal = &monitor->journal};
    for (size_t i = 0; i < monitor->live.process_count; i++) {
        monitor->nodes[i].beliefs = ARENA_ARRAY(arena, uint8_t, monitor->live.client.instances);
    }
    monitor->server = monitor_server_new(arena, settings->port, obey, monitor, reterr);
    if (monitor->server == nullptr) {
        return -1;
    }
    if (settings->scenario->traffic.change_count > 0) {
        settings->say("the rate stays the first of its list: only `run` and `simulate` change it");
    }
    int signal = run_attended(monitor, reterr);
    monitor_server_free(monitor->server);
    return signal;
}
