/* What was done by hand, as a scenario that fails if it hurts. The first fault comes at 2 s, and
   the others keep their distances.

   A switchover can be demanded only of a fault that met callers, left them a node to go to, and
   lasted for longer than the target. Where all did, the bound is the scenario's. Otherwise those
   that did carry it themselves, and nobody may wait for as long as the target:

     faults:
       - {at: 2s, for: 9s, kill: primary, expect: {switchover: < 5s}}
       - {at: 14s, for: 1s, pause: primary}
     expect: {worst_latency: < 5s, failed_requests: 0} */
#include "monitor/parts.h"

#include "base/shell_word.h"
#include "base/utf8.h"
#include "file/atomic_file.h"
#include "report/words/monitor_texts.h"
#include "scenario/defaults.h"
#include "scenario/read/scenario_read.h"
#include "scenario/write/scenario_write.h"

#include <string.h>
#include <unistd.h>

/* Before the first fault, and after the target of the last. */
#define MARGIN (2 * NANOS_PER_S)

struct draft {
    const struct monitor *monitor;
    struct arena arena;
    struct scenario scenario;
    bool may_switch[MONITOR_FAULTS_MAX];
    bool has_missed[MONITOR_FAULTS_MAX];
    const char *comments[MONITOR_FAULTS_MAX];
    bool met_callers;
    bool was_dark;
    bool is_weaker; /* not of each fault is a switchover demanded */
};

bool save_is_valid(const struct scenario *scenario, struct error *reterr)
{
    struct arena arena = {};
    struct diagnostics diagnostics;
    struct scenario read;
    const char *text = scenario_write(&arena, scenario, nullptr, nullptr);
    const struct scenario_source source = {
        .file = scenario->file, .bytes = text, .length = strlen(text)};

    diagnostics_init(&diagnostics, &arena);
    bool is_valid =
        scenario_read(&arena, &source, &(struct scenario_overrides){}, &diagnostics, &read) == 0;
    if (!is_valid) {
        (void)error_plain(reterr, "%s", diagnostics.items[0].text);
    }
    arena_done(&arena);
    return is_valid;
}

bool save_takes(const struct monitor *monitor, uint32_t fault)
{
    return fault >= monitor->recorded_from && monitor->faults[fault].is_applied &&
           !monitor->faults[fault].is_void;
}

/* ---- Faults ---- */

/* Notes what the fault did to callers. Returns when the last of them was hurt. */
static nanos note_harm(struct draft *draft, uint32_t fault)
{
    const struct running_figures *running = &draft->monitor->running;
    nanos hurt_until = 0;

    for (size_t i = 0; i < running->disturbance_count; i++) {
        const struct running_disturbance *of = &running->disturbances[i];
        for (size_t k = 0; of->measured.kind == DISTURBANCE_FAULT && k < of->measured.fault_count;
             k++) {
            if (of->faults[k] == fault) {
                draft->may_switch[draft->scenario.fault_count] |= of->measured.was_active;
                draft->has_missed[draft->scenario.fault_count] |=
                    board_switchover(of) >= draft->monitor->settings->target;
                draft->met_callers |= of->met_callers;
                draft->was_dark |= of->counts.unavoidable > 0;
                hurt_until = nanos_max(
                    hurt_until, nanos_max(of->measured.hurt_until, of->counts.unserved_until));
            }
        }
    }
    return hurt_until;
}

/* Chance and the moment chose the targets of some faults. They are named, but for the leader, which
   will be another node next time. */
static void name_targets(struct draft *draft, struct fault *fault, uint32_t targets)
{
    uint16_t *nodes = ARENA_ARRAY(&draft->arena, uint16_t, MONITOR_NODES_MAX);

    if (fault->target == TARGET_NODES || fault->target == TARGET_LEADER) {
        return;
    }
    fault->target = TARGET_NODES;
    fault->nodes = nodes;
    fault->node_count = 0;
    for (uint16_t node = 0; node < MONITOR_NODES_MAX; node++) {
        if (targets >> node & 1) {
            nodes[fault->node_count++] = node;
        }
    }
}

/* Elections may go otherwise next time. Where not every node could suffer that fault, the name
   stays. */
static void aim_at_leader(const struct draft *draft, struct fault *fault)
{
    const struct fault named = *fault;

    fault->target = TARGET_LEADER;
    fault->node_count = 0;
    *fault = save_is_valid(&draft->scenario, &(struct error){}) ? *fault : named;
}

static void take_faults(struct draft *draft)
{
    const struct monitor *monitor = draft->monitor;
    struct scenario *scenario = &draft->scenario;
    nanos first = monitor->now;
    nanos end = monitor->running.silent_until;
    bool hit_leader[MONITOR_FAULTS_MAX] = {};

    scenario->faults = ARENA_ARRAY(&draft->arena, struct fault, monitor->live.fault_count + 1);
    scenario->fault_count = 0;
    for (uint32_t i = 0; i < monitor->live.fault_count; i++) {
        struct fault fault = monitor->live.faults[i];
        if (save_takes(monitor, i)) {
            nanos last = fault.at_from + (fault.hold == NANOS_NEVER ? 0 : fault.hold);
            first = nanos_min(first, fault.at_from);
            end = nanos_max(end, nanos_max(last + monitor->settings->target, note_harm(draft, i)));
            fault.id = defaults_fault_id(&draft->arena, fault.kind, scenario->fault_count);
            name_targets(draft, &fault, monitor->faults[i].targets);
            hit_leader[scenario->fault_count] = monitor->faults[i].hit_leader;
            scenario->faults[scenario->fault_count++] = fault;
        }
    }
    for (size_t i = 0; i < scenario->fault_count; i++) {
        scenario->faults[i].at_from += MARGIN - first;
        scenario->faults[i].at_to = scenario->faults[i].at_from;
    }
    scenario->duration = (end - first + NANOS_PER_S - 1) / NANOS_PER_S * NANOS_PER_S + 2 * MARGIN;
    for (size_t i = 0; i < scenario->fault_count; i++) {
        if (hit_leader[i]) {
            aim_at_leader(draft, &scenario->faults[i]);
        }
    }
}

/* ---- Expectations ---- */

/* Adds it, unless the scenario could not show it, or has a bound on that already. */
static bool expect(struct draft *draft, enum metric metric, const char *limit, uint32_t fault,
                   struct error *reterr)
{
    struct scenario *scenario = &draft->scenario;

    scenario->expectations[scenario->expectation_count++] =
        (struct expectation){.name = metric_word(metric), .limit_text = limit, .fault = fault};
    bool can_be_shown = save_is_valid(scenario, reterr);
    scenario->expectation_count -= !can_be_shown;
    return can_be_shown;
}

/* The scenario's own bounds on harm hold under any faults. Others, as on `share`, were about its
   own faults. Returns whether one says how stale a read may be. */
static bool keep_bounds(struct draft *draft)
{
    const struct scenario *written = draft->monitor->written;
    bool may_be_stale = false;

    for (size_t i = 0; i < written->expectation_count; i++) {
        const struct expectation *own = &written->expectations[i];
        enum metric metric = own->metric;
        bool is_of_harm = (metric >= METRIC_SUCCESS_RATIO && metric <= METRIC_CORRUPTED) ||
                          (metric >= METRIC_STREAM_GAP && metric <= METRIC_STREAM_DUPLICATED) ||
                          metric == METRIC_DOWNTIME || metric == METRIC_OUTAGE ||
                          metric == METRIC_WORST_LATENCY || metric == METRIC_STREAM_SWITCHOVER ||
                          metric == METRIC_STALE_READS || metric == METRIC_STALENESS ||
                          metric == METRIC_DIVERGED;
        if (is_of_harm && own->fault == FAULT_NONE && own->pooled == POOLED_NONE) {
            bool is_kept = expect(draft, metric, own->limit_text, FAULT_NONE, &(struct error){});
            may_be_stale |= is_kept && metric == METRIC_STALENESS;
        }
    }
    return may_be_stale;
}

static void add_expectations(struct draft *draft)
{
    struct scenario *scenario = &draft->scenario;
    struct error ignored = {};
    char buffer[NANOS_TEXT_MAX];
    const char *limit =
        arena_printf(&draft->arena, "< %s", nanos_text(draft->monitor->settings->target, buffer));

    scenario->expectations =
        ARENA_ARRAY(&draft->arena, struct expectation, scenario->fault_count + METRICS);
    bool may_be_stale = keep_bounds(draft);
    draft->is_weaker = !draft->met_callers || draft->was_dark ||
                       !expect(draft, METRIC_SWITCHOVER, limit, FAULT_NONE, &ignored);
    for (uint32_t i = 0; draft->is_weaker && i < scenario->fault_count; i++) {
        struct error why = {};
        if (draft->may_switch[i] && !expect(draft, METRIC_SWITCHOVER, limit, i, &why)) {
            draft->comments[i] = arena_printf(&draft->arena, "%s", why.text);
            /* It hurt for longer than it lasted, and that must not pass for being short. */
            if (draft->has_missed[i]) {
                (void)expect(draft, METRIC_SLOW_REQUESTS, "0", i, &ignored);
            }
        }
    }
    if (draft->is_weaker) {
        (void)expect(draft,
                     draft->met_callers && !draft->was_dark ? METRIC_WORST_LATENCY
                                                            : METRIC_LATENCY_MAX,
                     limit, FAULT_NONE, &ignored);
    }
    if (draft->was_dark) {
        (void)expect(draft, METRIC_UNAVOIDABLE, "0", FAULT_NONE, &ignored);
    }
    if (scenario->registers.enabled && !may_be_stale) {
        (void)expect(draft, METRIC_STALE_READS, "0", FAULT_NONE, &ignored);
    }
    if (scenario->verify.enabled || scenario->registers.enabled) {
        (void)expect(draft, METRIC_LOST, "0", FAULT_NONE, &ignored);
    }
    (void)expect(draft, METRIC_STREAM_GAP, limit, FAULT_NONE, &ignored);
    (void)expect(draft, METRIC_FAILED_REQUESTS, "0", FAULT_NONE, &ignored);
}

/* ---- The file ---- */

static const char *head_of(struct draft *draft)
{
    const struct client_settings *client = &draft->scenario.client;
    bool is_ours = scenario_client_is_seen(client);

    return arena_printf(&draft->arena,
                        "These faults were made by hand, in `bascule monitor`.\nThe client under "
                        "test is %s'%s', see below.\n%s%s%s",
                        is_ours ? "the built-in " : "yours, by ",
                        client_profile_words[client->profile],
                        draft->is_weaker ? monitor_text("saved_weaker") : "",
                        draft->is_weaker ? "\n" : "", is_ours ? monitor_text("page_untested") : "");
}

static json_t *write_draft(struct draft *draft)
{
    const struct monitor_settings *settings = draft->monitor->settings;
    struct arena *arena = &draft->arena;
    struct error error = {};

    take_faults(draft);
    if (draft->scenario.fault_count == 0) {
        return json_pack("{s:s}", "refused", "refused_nothing_done");
    }
    /* The reader allows no name that could lead out of the folder. */
    if (save_is_valid(&draft->scenario, &error)) {
        const char *path =
            arena_printf(arena, "%s/%s.yaml", settings->folder, draft->scenario.name);
        const char *shown = utf8_printable(arena, shell_word(arena, path));
        if (access(path, F_OK) == 0) {
            return json_pack("{s:s, s:s}", "refused", "refused_exists", "detail", shown);
        }
        add_expectations(draft);
        const char *text = scenario_write(arena, &draft->scenario, head_of(draft), draft->comments);
        if (atomic_file_put(path, text, strlen(text), &error) == 0) {
            settings->say(arena_printf(arena, "saved; to repeat it: bascule run %s", shown));
            return json_pack("{s:s, s:s, s:b}", "path", shown, "text", text, "weaker",
                             draft->is_weaker);
        }
    }
    return json_pack("{s:s, s:s}", "refused", "refused_unsaved", "detail",
                     utf8_printable(arena, error.text));
}

json_t *save_scenario(struct monitor *monitor, const char *name)
{
    struct draft draft = {.monitor = monitor, .scenario = monitor->live};

    draft.scenario.name = utf8_printable(&draft.arena, name);
    draft.scenario.verify = monitor->written->verify;
    json_t *answer = write_draft(&draft);
    arena_done(&draft.arena);
    return answer;
}
