/* From when to when did something disturb callers?

   A fault that takes effect opens a disturbance. So does the end of dark time, when all callers
   come back at once: that is a recovery. A disturbance ends when its faults are over, or when the
   next one opens, and each is judged by itself:

     kill primary     x──────────── down ─────┤
     kill backup-1                  x── down ─────────┤
     callers          x x ✓ ✓ ✓ ✓ ✓ x x ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓
     disturbances     ├───── 1 ─────┼─────── 2 ───────┤

   But a fault that comes before callers have recovered joins the disturbance that is under way,
   since nobody could tell from which of the two faults they suffer:

     kill primary     x──────────── down ─────┤
     kill backup-1        x── down ───────────────────┤
     callers          x x x x x ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓
     disturbance      ├──────────── 1 ────────────────┤

   docs/metrics.md, "Disturbances", states the rules. */
#include "core/measure/presence/presence.h"
#include "core/stats.h"

#include <stdlib.h>

/* Ends of dark time that are so close together are one. */
#define SAME_END_NS NANOS_PER_MS

/* The disturbance that is under way while the openings are gone through in order of time. */
struct running {
    enum disturbance_kind kind;
    bool is_open;
    nanos onset;
    uint32_t *faults;
    size_t fault_count;
    uint16_t *targets;
    size_t target_count;
};

/* What opens a disturbance. */
struct opening_event {
    nanos at;
    uint32_t fault; /* FAULT_NONE: the end of dark time */
};

static int by_time(const void *left, const void *right)
{
    const struct opening_event *a = left;
    const struct opening_event *b = right;

    if (a->at != b->at) {
        return a->at < b->at ? -1 : 1;
    }
    /* Recoveries come before faults. */
    return (a->fault + 1 > b->fault + 1) - (a->fault + 1 < b->fault + 1);
}

/* Finds the faults that open a disturbance, and the ends of dark time of all entries in use. Of
   ends that are one the last counts. */
static struct opening_event *find_openings(const struct measure_state *m, size_t *ret_count)
{
    size_t most = m->ret->fault_count;
    size_t end_count = 0;
    size_t count = 0;

    for (size_t mix = 0; mix < m->dark_count; mix++) {
        most += m->dark[mix].count;
    }
    struct opening_event *openings = ARENA_ARRAY(m->scratch, struct opening_event, most + 1);
    int64_t *ends = ARENA_ARRAY(m->scratch, int64_t, most + 1);
    for (size_t mix = 0; mix < m->dark_count; mix++) {
        for (size_t i = 0; i < m->dark[mix].count; i++) {
            nanos to = m->dark[mix].items[i].to;
            if (to > 0 && to < m->ret->traffic_end) {
                ends[end_count++] = to;
            }
        }
    }
    stats_sort(ends, end_count);
    for (size_t i = 0; i < end_count; i++) {
        if (i + 1 == end_count || ends[i + 1] - ends[i] > SAME_END_NS) {
            openings[count++] = (struct opening_event){.at = ends[i], .fault = FAULT_NONE};
        }
    }
    for (uint32_t i = 0; i < m->ret->fault_count; i++) {
        const struct fault_record *fault = &m->ret->faults[i];
        bool is_left_out = m->whole != nullptr && m->whole->faults[i].is_bystander;
        if (fault->opens && fault->onset < m->ret->traffic_end && !is_left_out) {
            openings[count++] = (struct opening_event){.at = fault->onset, .fault = i};
        }
    }
    qsort(openings, count, sizeof(*openings), by_time);
    *ret_count = count;
    return openings;
}

static void add_target(struct running *running, uint16_t node)
{
    if (!measure_is_among(running->targets, running->target_count, node)) {
        running->targets[running->target_count++] = node;
    }
}

static void add_fault(struct measure_state *m, struct running *running, uint32_t index)
{
    struct fault_record *fault = &m->ret->faults[index];

    running->faults[running->fault_count++] = index;
    for (size_t i = 0; i < fault->target_count; i++) {
        add_target(running, fault->targets[i]);
    }
    fault->disturbance = (uint32_t)m->ret->disturbance_count;
}

/* Did something that weighed on the node end just then? After a drain it is only worse off. */
static bool came_back(const struct measure_state *m, uint16_t node, nanos at)
{
    for (size_t i = 0; i < m->effect_count; i++) {
        const struct effect *effect = &m->effects[i];
        if (effect->node == node && !effect->drains && effect->to <= at &&
            effect->to >= at - SAME_END_NS) {
            return true;
        }
    }
    return false;
}

/* The faults of a recovery are those whose end ended the dark: of each node that came back the ones
   that were cleared last. */
static void add_cleared_faults(struct measure_state *m, struct running *running, nanos at)
{
    bool *is_in = ARENA_ARRAY(m->scratch, bool, m->ret->fault_count + 1);

    for (uint16_t node = 0; node < m->scenario->node_count; node++) {
        nanos latest = INT64_MIN;

        if (!came_back(m, node, at)) {
            continue;
        }
        add_target(running, node);
        for (size_t i = 0; i < m->effect_count; i++) {
            const struct effect *effect = &m->effects[i];
            if (effect->fault != FAULT_NONE && effect->node == node && effect->to <= at) {
                latest = nanos_max(latest, effect->to);
            }
        }
        for (size_t i = 0; i < m->effect_count; i++) {
            const struct effect *effect = &m->effects[i];
            if (effect->fault != FAULT_NONE && effect->node == node && effect->to == latest) {
                is_in[effect->fault] = true;
            }
        }
    }
    for (uint32_t i = 0; i < m->ret->fault_count; i++) {
        if (is_in[i]) {
            running->faults[running->fault_count++] = i;
        }
    }
}

static void open_running(struct measure_state *m, struct running *running,
                         struct opening_event opening)
{
    running->is_open = true;
    running->onset = opening.at;
    running->fault_count = 0;
    running->target_count = 0;
    if (opening.fault == FAULT_NONE) {
        running->kind = DISTURBANCE_RECOVERY;
        add_cleared_faults(m, running, opening.at);
    } else {
        running->kind = DISTURBANCE_FAULT;
        add_fault(m, running, opening.fault);
    }
}

static nanos natural_end(const struct measure_state *m, const struct running *running)
{
    nanos end = running->onset;

    if (running->kind == DISTURBANCE_RECOVERY) {
        return m->ret->traffic_end;
    }
    for (size_t i = 0; i < running->fault_count; i++) {
        end = nanos_max(end, m->ret->faults[running->faults[i]].cleared);
    }
    return nanos_min(end, m->ret->traffic_end);
}

/* When was it first dark in the disturbance? NANOS_NEVER if it never was. */
static nanos first_dark(const struct intervals *dark, const struct disturbance *disturbance)
{
    size_t i = measure_dark_after(dark, disturbance->onset);

    return i < dark->count && dark->items[i].from < disturbance->end ? dark->items[i].from
                                                                     : NANOS_NEVER;
}

/* If it soon became dark for everybody, nobody could show to have recovered: the recovery that
   follows is judged instead. If it was dark only for some callers, the others are judged, provided
   that any of them was disturbed. */
static bool is_swallowed(const struct measure_state *m, const struct disturbance *disturbance,
                         bool any_disturbed)
{
    nanos from = first_dark(&m->dark_all, disturbance);

    if (disturbance->recovered) {
        return false;
    }
    if (measure_carried(m, disturbance->onset) != nullptr) {
        return !m->past->last->was_active && m->past->met_callers;
    }
    if (from == NANOS_NEVER) {
        return !any_disturbed && first_dark(&m->dark_any, disturbance) != NANOS_NEVER;
    }
    return from - disturbance->onset < QUIET_NS ||
           measure_requests_countable(m, disturbance->onset, from) < QUIET_REQUESTS;
}

static void fill_recovery(const struct measure_state *m, struct disturbance *disturbance,
                          struct recovery recovery)
{
    disturbance->recovered = recovery.recovered;
    disturbance->quiet_from = recovery.quiet_found ? recovery.quiet_from : NANOS_NEVER;
    disturbance->hurt_until = recovery.last_end;
    if (recovery.recovered) {
        disturbance->figures[METRIC_SWITCHOVER] = figure_of(recovery.last_end - disturbance->onset);
    } else {
        disturbance->figures[METRIC_SWITCHOVER] = (struct figure){.state = FIGURE_UNRECOVERED};
        disturbance->unrecovered_why =
            recovery.quiet_found ? unrecovered_open_request : unrecovered_no_quiet;
    }
    disturbance->figures[METRIC_RELAPSES] = figure_of(recovery.relapses);
    disturbance->was_active = !is_swallowed(m, disturbance, recovery.last_end > disturbance->onset);
    if (!disturbance->was_active) {
        disturbance->unrecovered_why = unrecovered_dark;
    }
}

/* A program that is told to end may serve on for most of the time that its fault lasts. Then less
   than a second may be left to show that nobody misses it, and callers count as quiet from the
   signal on:

     signal                        onset            back
       ├── serves ───────────────────┤ away ──────────┤
       ├──────────────── nobody was disturbed ────────┤ */
static struct recovery judge_recovery(const struct measure_state *m,
                                      struct disturbance *disturbance, bool cut)
{
    const struct fault_record *fault = &m->ret->faults[disturbance->faults[0]];
    nanos signal = fault->applied;
    size_t dark = measure_dark_after(&m->dark_any, signal);
    bool is_dark = dark < m->dark_any.count && m->dark_any.items[dark].from < disturbance->end;
    struct recovery recovery = {.recovered = false};

    if (disturbance->kind == DISTURBANCE_FAULT && signal >= 0 && signal < disturbance->onset &&
        measure_carried(m, signal) == nullptr &&
        measure_may_drain(m->scenario->faults[fault->fault].kind) && !is_dark) {
        recovery = measure_quiet_judge(m, signal, disturbance->end, cut);
    }
    if (recovery.recovered && recovery.relapses == 0 && recovery.last_end == signal) {
        disturbance->calm_from = signal;
        recovery.last_end = disturbance->onset;
        return recovery;
    }
    return measure_quiet_judge(m, disturbance->onset, disturbance->end, cut);
}

static void close_running(struct measure_state *m, struct running *running, nanos end, bool cut)
{
    uint32_t *faults = ARENA_ARRAY(m->arena, uint32_t, running->fault_count + 1);
    uint16_t *targets = ARENA_ARRAY(m->arena, uint16_t, running->target_count + 1);
    uint32_t index = (uint32_t)m->ret->disturbance_count++;
    struct disturbance *disturbance = &m->ret->disturbances[index];

    for (size_t i = 0; i < running->fault_count; i++) {
        faults[i] = running->faults[i];
    }
    for (size_t i = 0; i < running->target_count; i++) {
        targets[i] = running->targets[i];
    }
    *disturbance = (struct disturbance){
        .kind = running->kind,
        .faults = faults,
        .fault_count = running->fault_count,
        .targets = targets,
        .target_count = running->target_count,
        .onset = running->onset,
        .end = end,
        .calm_from = running->onset,
        .aftermath_end = end,
    };
    fill_recovery(m, disturbance, judge_recovery(m, disturbance, cut));
    measure_quiet_claim(m, index, cut);
    running->is_open = false;
}

/* A fault that comes before callers have recovered belongs to the disturbance that is under way. If
   that one met nobody and disturbed nobody, there is nothing to recover from. */
static bool joins_running(const struct measure_state *m, const struct running *running,
                          struct opening_event opening, nanos end)
{
    bool has_met_callers = running->kind == DISTURBANCE_RECOVERY;

    if (opening.fault == FAULT_NONE || opening.at >= end) {
        return false;
    }
    for (size_t i = 0; i < running->fault_count; i++) {
        has_met_callers |= m->ret->faults[running->faults[i]].was_active;
    }
    struct recovery recovery = measure_quiet_judge(m, running->onset, opening.at, true);
    return !recovery.recovered && (has_met_callers || recovery.last_end > running->onset);
}

/* A fault that has joined only slight ones, before anybody was disturbed, leads the disturbance:
   the clock starts with it. */
static void let_last_lead(const struct measure_state *m, struct running *running)
{
    uint32_t last = running->faults[running->fault_count - 1];
    const struct fault_record *record = &m->ret->faults[last];

    for (size_t i = 0; i < running->fault_count; i++) {
        const struct fault *fault = &m->scenario->faults[m->ret->faults[running->faults[i]].fault];
        if (scenario_fault_is_slight(m->scenario, fault) == (running->faults[i] == last)) {
            return;
        }
    }
    if (running->kind == DISTURBANCE_FAULT && record->was_active &&
        measure_quiet_judge(m, running->onset, record->onset, true).last_end == running->onset) {
        running->onset = record->onset;
        running->faults[running->fault_count - 1] = running->faults[0];
        running->faults[0] = last;
    }
}

/* All until an operation is over is its disturbance, other faults and dark time too. */
static bool is_operating(const struct measure_state *m, const struct running *running, nanos at)
{
    for (size_t i = 0; i < running->fault_count; i++) {
        const struct fault_record *fault = &m->ret->faults[running->faults[i]];
        if (m->scenario->faults[fault->fault].kind == FAULT_RUN && at < fault->cleared) {
            return true;
        }
    }
    return false;
}

static void take_opening(struct measure_state *m, struct running *running,
                         struct opening_event opening)
{
    if (running->is_open) {
        nanos end = natural_end(m, running);
        bool is_amid_operation = opening.at < end && is_operating(m, running, opening.at);
        if (is_amid_operation && opening.fault == FAULT_NONE) {
            return;
        }
        if (is_amid_operation || joins_running(m, running, opening, end)) {
            add_fault(m, running, opening.fault);
            let_last_lead(m, running);
            return;
        }
        close_running(m, running, nanos_min(end, opening.at), opening.at <= end);
    }
    open_running(m, running, opening);
}

/* Goes on with the disturbance that was under way where the journal begins. */
static void resume_running(struct measure_state *m, struct running *running)
{
    const struct disturbance *last = m->past->last;

    running->is_open = true;
    running->kind = last->kind;
    running->onset = last->onset;
    for (size_t i = 0; i < last->fault_count; i++) {
        struct fault_record *fault = &m->ret->faults[last->faults[i]];
        if (fault->applied < m->past->until) {
            add_fault(m, running, last->faults[i]);
            fault->was_active = m->past->met_callers;
        }
    }
}

void measure_disturbances_find(struct measure_state *m)
{
    struct measurement *ret = m->ret;
    size_t count = 0;
    struct running running = {
        .faults = ARENA_ARRAY(m->scratch, uint32_t, 2 * ret->fault_count + 1),
        .targets = ARENA_ARRAY(m->scratch, uint16_t, m->scenario->process_count + 1),
    };

    measure_presence_of_faults(m);
    const struct opening_event *openings = find_openings(m, &count);
    ret->disturbances = ARENA_ARRAY(m->arena, struct disturbance, count + 1);
    if (m->past != nullptr && m->past->last != nullptr) {
        resume_running(m, &running);
    }
    for (size_t i = 0; i < count; i++) {
        if (m->past == nullptr || openings[i].at >= m->past->until) {
            take_opening(m, &running, openings[i]);
        }
    }
    if (running.is_open) {
        close_running(m, &running, natural_end(m, &running), false);
    }
    measure_quiet_add_aftermaths(m);
    measure_presence_of_disturbances(m);
}
