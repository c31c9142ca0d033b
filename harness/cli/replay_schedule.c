/* Makes each run of a report explicit: where the scenario says "pause one node between 3s and
   4s", the report knows that it was backup-1 at 3.412s, and the replay does exactly that.

   The seed decides all such choices, so they are drawn again and compared with the report. If the
   seed gives backup-2, somebody has edited the report, and it is refused:

     scenario + seed ---> plan, drawn targets --+
                                                +--> the same? --> scenario with explicit faults
     report -----------> times and targets -----+

   Only `current` and `leader` do not follow from the seed. They are asked for again: another node
   may serve this time, and if it were spared, nothing would be tried. A fault that waited for
   another waits again, as its moment is what matters. */
#include "cli/replay_schedule.h"

#include "base/text.h"
#include "base/utf8.h"
#include "core/plan/chaos.h"
#include "core/plan/plan.h"
#include "report/json/report_params.h"
#include "report/words/human.h"

#include <inttypes.h>

/* One run under examination. */
struct matching {
    struct arena *arena;
    const char *path;
    struct error *reterr;
    const struct scenario *scenario; /* resolved */
    struct plan plan;
    bool *taken; /* one a step of the plan */
    const struct recorded_run *run;
    size_t run_index;
    struct fault *faults; /* explicit copies */
    uint16_t **drawn;     /* of each fault those that the seed chose; nullptr: it did not */
    uint16_t **nodes;     /* of each fault those that were hit; nullptr: not yet known */
};

static int edited(const struct matching *m, size_t fault, const char *key, const char *why)
{
    return error_plain(m->reterr, "%s: error: the report was edited: runs[%zu].faults[%zu].%s %s",
                       m->path, m->run_index, fault, key, why);
}

static const char *shown(const struct matching *m, const char *text)
{
    return utf8_printable(m->arena, text);
}

/* Reports have times in microseconds. */
static int64_t microseconds(nanos time)
{
    nanos half = time < 0 ? -NANOS_PER_US / 2 : NANOS_PER_US / 2;

    return (time + half) / NANOS_PER_US;
}

static const char *time_text(const struct matching *m, int64_t us)
{
    char text[NANOS_TEXT_MAX];

    return arena_printf(m->arena, "%s", nanos_text(us * NANOS_PER_US, text));
}

/* ---- One fault ---- */

static int find_fault(const struct matching *m, size_t index, uint32_t *ret)
{
    const struct recorded_fault *recorded = &m->run->faults[index];

    for (uint32_t i = 0; i < m->scenario->fault_count; i++) {
        if (text_equal(m->scenario->faults[i].id, recorded->id)) {
            *ret = i;
            return 0;
        }
    }
    return edited(m, index, "id",
                  arena_printf(m->arena, "is '%s', which neither the scenario nor its seed has",
                               shown(m, recorded->id)));
}

static int check_kind(const struct matching *m, size_t index, const struct fault *fault)
{
    const struct recorded_fault *recorded = &m->run->faults[index];
    const char *kind = fault_kind_word(fault->kind);
    const char *params = report_params_text(m->arena, m->scenario, fault);

    if (!text_equal(recorded->kind, kind)) {
        return edited(m, index, "kind",
                      arena_printf(m->arena, "is '%s', but the scenario says '%s'",
                                   shown(m, recorded->kind), kind));
    }
    if (!text_equal(recorded->params, params)) {
        return edited(m, index, "params",
                      arena_printf(m->arena, "are %s, but the scenario says %s",
                                   shown(m, recorded->params), params));
    }
    return 0;
}

/* Finds the step of the plan that the report tells of. Each step may be told once. */
static int take_step(const struct matching *m, size_t index, uint32_t fault)
{
    const struct recorded_fault *recorded = &m->run->faults[index];

    if (fault_waits(&m->scenario->faults[fault])) {
        return 0;
    }
    for (size_t i = 0; i < m->plan.step_count; i++) {
        const struct plan_step *step = &m->plan.steps[i];
        int64_t later_us = recorded->planned_us - microseconds(step->at);
        bool may_wait = m->scenario->faults[fault].kind == FAULT_UPGRADE && step->phase > 0;
        if (step->fault == fault && !step->undo && !m->taken[i] &&
            (later_us == 0 || (may_wait && later_us > 0))) {
            m->taken[i] = true;
            return 0;
        }
    }
    return edited(m, index, "planned_ms",
                  arena_printf(m->arena, "is %s, but seed %" PRIu64 " gives '%s' another time",
                               time_text(m, recorded->planned_us), m->run->seed, recorded->id));
}

/* ---- Its targets ---- */

static bool holds(const uint16_t *nodes, size_t count, uint16_t node)
{
    for (size_t i = 0; i < count; i++) {
        if (nodes[i] == node) {
            return true;
        }
    }
    return false;
}

/* Turns the names of the targets into node numbers. None may come twice, and the scenario must
   permit them. */
static int read_targets(const struct matching *m, size_t index, const struct fault *fault,
                        const struct recorded_fault *recorded, uint16_t *ret_nodes)
{
    for (size_t i = 0; i < recorded->target_count; i++) {
        uint16_t node = scenario_node_index(m->scenario, recorded->targets[i]);
        bool meant = fault->target == TARGET_NODES ? holds(fault->nodes, fault->node_count, node)
                                                   : node < m->scenario->node_count;
        bool foreign = node == NODE_NONE || holds(ret_nodes, i, node) || !meant;
        if (foreign) {
            return edited(m, index, "targets",
                          arena_printf(m->arena, "has '%s', which cannot be",
                                       shown(m, recorded->targets[i])));
        }
        ret_nodes[i] = node;
    }
    return 0;
}

/* The first so many turns of an upgrade, as one fault with the targets of them all. */
static const struct recorded_fault *join_turns(const struct matching *m, const char *id,
                                               size_t count)
{
    struct recorded_fault *joined = ARENA_NEW(m->arena, struct recorded_fault);
    const char **targets = ARENA_ARRAY(m->arena, const char *, count);

    for (size_t i = 0; i < m->run->fault_count && joined->target_count < count; i++) {
        if (text_equal(m->run->faults[i].id, id) && m->run->faults[i].target_count == 1) {
            targets[joined->target_count++] = m->run->faults[i].targets[0];
        }
    }
    joined->targets = targets;
    return joined;
}

static int check_targets(const struct matching *m, size_t index, uint32_t number)
{
    const struct recorded_fault *recorded = &m->run->faults[index];
    const struct fault *fault = &m->scenario->faults[number];
    size_t wanted = scenario_fault_target_count(m->scenario, fault);

    if (fault->kind == FAULT_UPGRADE) {
        recorded = join_turns(m, fault->id, wanted);
        if (recorded->target_count < wanted && m->run->inconclusive) {
            return 0; /* It stopped half-way. */
        }
    }
    if (fault->target == TARGET_LEADER && recorded->target_count == 0) {
        return 0; /* nobody led then: it is asked for again */
    }
    if (recorded->target_count != wanted) {
        return edited(m, index, "targets",
                      arena_printf(m->arena, "has %zu nodes, but there must be %zu",
                                   recorded->target_count, wanted));
    }
    uint16_t *nodes = ARENA_ARRAY(m->arena, uint16_t, wanted);
    if (read_targets(m, index, fault, recorded, nodes) < 0) {
        return -1;
    }
    for (size_t i = 0; m->drawn[number] != nullptr && i < wanted; i++) {
        if (!holds(m->drawn[number], wanted, nodes[i])) {
            return edited(m, index, "targets",
                          arena_printf(m->arena, "has '%s', which seed %" PRIu64 " does not choose",
                                       recorded->targets[i], m->run->seed));
        }
    }
    for (size_t i = 0; m->nodes[number] != nullptr && i < wanted; i++) {
        if (!holds(m->nodes[number], wanted, nodes[i])) {
            return edited(m, index, "targets", "differ from those of the first time");
        }
    }
    m->nodes[number] = nodes;
    return 0;
}

/* ---- All faults of a run ---- */

/* Draws the targets of all faults in the order of the plan, as the run did. */
static void draw_targets(struct matching *m)
{
    const struct scenario *scenario = m->scenario;
    struct prng prng;

    m->drawn = ARENA_ARRAY(m->arena, uint16_t *, scenario->fault_count);
    prng_init(&prng, m->run->seed, PRNG_STREAM_TARGETS);
    for (size_t i = 0; i < m->plan.step_count; i++) {
        uint32_t number = m->plan.steps[i].fault;
        const struct fault *fault = &scenario->faults[number];
        if (plan_target_is_drawn(fault->target) && m->drawn[number] == nullptr) {
            m->drawn[number] = ARENA_ARRAY(m->arena, uint16_t, scenario->node_count);
            (void)plan_targets(scenario, fault, NODE_NONE, &prng, m->drawn[number]);
        }
    }
}

static int match_fault(const struct matching *m, size_t index)
{
    uint32_t number = FAULT_NONE;

    if (find_fault(m, index, &number) < 0 ||
        check_kind(m, index, &m->scenario->faults[number]) < 0 || take_step(m, index, number) < 0) {
        return -1;
    }
    return check_targets(m, index, number);
}

/* Are all steps of the plan in the report? A run that ended early may lack some. */
static int check_complete(const struct matching *m)
{
    for (size_t i = 0; i < m->plan.step_count && !m->run->inconclusive; i++) {
        const struct plan_step *step = &m->plan.steps[i];
        if (!step->undo && !m->taken[i]) {
            return error_plain(
                m->reterr, "%s: error: %s: runs[%zu].faults has no '%s' at %s", m->path,
                m->run->skipped
                    ? "it was skipped or not shown, and only 'bascule run' can try it again"
                    : "the report was edited",
                m->run_index, m->scenario->faults[step->fault].id,
                time_text(m, microseconds(step->at)));
        }
    }
    return 0;
}

/* Copies the scenario with the recorded times and targets. Faults that were not recorded stay as
   they are. */
static const struct scenario *make_explicit(const struct matching *m)
{
    struct scenario *copy = ARENA_NEW(m->arena, struct scenario);

    *copy = *m->scenario;
    copy->faults = ARENA_ARRAY(m->arena, struct fault, copy->fault_count);
    for (size_t i = 0; i < copy->fault_count; i++) {
        struct fault *fault = &copy->faults[i];
        *fault = m->scenario->faults[i];
        fault->at_from = m->plan.fault_at[i];
        fault->at_to = m->plan.fault_at[i];
        if (m->nodes[i] != nullptr && fault->target != TARGET_NODES &&
            fault->target != TARGET_CURRENT && fault->target != TARGET_LEADER) {
            fault->node_count = scenario_fault_target_count(copy, fault);
            fault->nodes = m->nodes[i];
            fault->target = TARGET_NODES;
        }
    }
    return copy;
}

static int match_run(struct matching *m, const struct scenario **ret)
{
    plan_make(&m->plan, m->arena, m->scenario, m->run->seed);
    m->taken = ARENA_ARRAY(m->arena, bool, m->plan.step_count);
    m->nodes = ARENA_ARRAY(m->arena, uint16_t *, m->scenario->fault_count);
    draw_targets(m);
    for (size_t i = 0; i < m->run->fault_count; i++) {
        if (match_fault(m, i) < 0) {
            return -1;
        }
    }
    if (check_complete(m) < 0) {
        return -1;
    }
    *ret = make_explicit(m);
    return 0;
}

/* ---- All runs ---- */

/* Run i has the scenario's seed + i. A rerun has the seed of the run that it replaces. */
static int check_seed(const struct recorded_report *report, size_t index, uint64_t expected,
                      const char *path, struct error *reterr)
{
    const struct recorded_run *run = &report->runs[index];

    if (run->rerun_of != UINT32_MAX) {
        expected = report->runs[run->rerun_of].seed;
    }
    if (run->seed == expected) {
        return 0;
    }
    return error_plain(reterr,
                       "%s: error: the report was edited: runs[%zu].seed is %" PRIu64
                       ", but from scenario.seed follows %" PRIu64,
                       path, index, run->seed, expected);
}

int replay_schedule_make(struct replay_schedule *ret, struct arena *arena,
                         const struct scenario *scenario, const struct recorded_report *report,
                         const char *path, struct error *reterr)
{
    uint64_t seed = report->seed;

    *ret =
        (struct replay_schedule){.runs = ARENA_ARRAY(arena, struct replay_run, report->run_count)};
    for (size_t i = 0; i < report->run_count; i++) {
        struct matching m = {
            .arena = arena,
            .path = path,
            .reterr = reterr,
            .run = &report->runs[i],
            .run_index = i,
        };
        const struct scenario *explicit;
        if (check_seed(report, i, seed, path, reterr) < 0) {
            return -1;
        }
        seed += m.run->rerun_of == UINT32_MAX ? 1 : 0;
        m.scenario = chaos_resolve(arena, scenario, m.run->seed);
        if (match_run(&m, &explicit) < 0) {
            return -1;
        }
        if (!m.run->superseded) {
            ret->runs[ret->count++] = (struct replay_run){
                .index = (uint32_t)i, .seed = m.run->seed, .scenario = explicit};
        }
    }
    return 0;
}
