/* For how long did people notice each fault?

   A person who waits begins nothing new, so there is no quiet second of many requests to wait for.
   People have recovered when the last thing that each tab did was to go through its task
   undisturbed:

     primary    ── serves ──┤ frozen ─────────────────────────────┤
     tab        ├─┤  ├─┤    ·├──── disturbed ────┤  ├─┤  ├─┤  ├─┤
     switchover             ├────────────────────┤

   As elsewhere, a fault that comes before that joins the disturbance, and the end of dark time
   opens a recovery. */
#include "core/measure/page/parts.h"

#include <stdlib.h>

/* What people went through in a disturbance. */
struct experience {
    nanos switchover;
    nanos worst;    /* -1: no repetition touched it */
    nanos tried_at; /* when the first repetition began that tells of it */
    nanos held_for; /* since the onset, if a first good repetition took longer than is usual */
    int64_t failed, slow;
    bool is_stuck; /* a tab was disturbed, and not well after that */
    bool is_shown; /* each tab went through its task */
};

/* What became unwell only after the end is no harm of this disturbance. */
static bool is_harmed_in(const struct measurement *ret, size_t index, nanos end)
{
    return ret->requests[index].disturbed && ret->page.repetitions[index].unwell_from < end;
}

static bool touches(const struct request_record *record, const struct disturbance *disturbance)
{
    return record->ended > disturbance->onset && record->due < disturbance->end;
}

/* Data that a node sent before it became unable say nothing of what came after. */
static bool shows_recovery(const struct measure_state *m, const struct request_record *record,
                           const struct disturbance *disturbance)
{
    return record->success && record->ended <= disturbance->end &&
           (record->due >= disturbance->onset ||
            (record->node < m->scenario->node_count &&
             !measure_is_among(disturbance->targets, disturbance->target_count, record->node)));
}

static void mark_long_waits(const struct measurement *ret)
{
    struct repetition *repetitions = ret->page.repetitions;
    nanos usual = 0;
    nanos usual_unstarved = 0;

    for (size_t i = 0; i < ret->request_count; i++) {
        if (ret->requests[i].ended <= ret->first_fault) {
            usual = nanos_max(usual, repetitions[i].wait);
            usual_unstarved =
                nanos_max(usual_unstarved, repetitions[i].wait - repetitions[i].starved);
        }
    }
    for (size_t i = 0; i < ret->request_count; i++) {
        repetitions[i].stands_out =
            page_wait_stands_out(repetitions[i].wait - repetitions[i].starved, usual);
        repetitions[i].may_stand_out = page_wait_stands_out(repetitions[i].wait, usual_unstarved);
    }
}

static void add_tab(const struct measure_state *m, const struct disturbance *disturbance,
                    uint16_t tab, struct experience *all)
{
    bool is_stuck = false;
    bool is_shown = false;

    for (size_t i = 0; i < m->ret->request_count; i++) {
        const struct request_record *record = &m->ret->requests[i];
        if (record->client != tab || !touches(record, disturbance)) {
            continue;
        }
        nanos since_onset = record->ended - disturbance->onset;
        all->worst = nanos_max(all->worst, m->ret->page.repetitions[i].wait);
        if (is_harmed_in(m->ret, i, disturbance->end)) {
            is_stuck = true;
            all->switchover = nanos_max(all->switchover, since_onset);
            all->failed += record->failed;
            all->slow += !record->failed;
        } else if (record->unavoidable && record->ended <= disturbance->end) {
            all->switchover = nanos_max(all->switchover, since_onset);
        } else if (shows_recovery(m, record, disturbance) &&
                   !m->ret->page.repetitions[i].is_early) {
            nanos first = is_shown ? 0 : nanos_min(since_onset, record->ended - record->due);
            all->switchover = nanos_max(all->switchover, first);
            if (!is_shown && !is_stuck && m->ret->page.repetitions[i].may_stand_out) {
                all->held_for = nanos_max(all->held_for, since_onset);
            }
            is_stuck = false;
            is_shown = true;
        } else {
            continue;
        }
        all->tried_at = nanos_min(all->tried_at, record->due);
    }
    all->is_stuck |= is_stuck;
    all->is_shown &= is_shown;
}

static struct experience experience_of(const struct measure_state *m,
                                       const struct disturbance *disturbance)
{
    struct experience all = {.worst = -1, .tried_at = disturbance->end, .is_shown = true};

    for (uint16_t tab = 0; tab < m->scenario->client.page.tabs; tab++) {
        add_tab(m, disturbance, tab, &all);
    }
    return all;
}

/* Did a tab have its last data from a target, or ask one while the fault held? Where nobody tells
   which node answered, any may have. */
static bool meets_page(const struct measure_state *m, const struct fault_record *fault)
{
    const struct event_list *list = &m->events[EVENT_CLIENT];
    uint32_t tabs_there = 0; /* a bit each */

    for (size_t i = 0; i < list->count && list->events[i]->at < fault->cleared; i++) {
        const struct event *event = list->events[i];
        if (event->program.page.sign == PAGE_STAYED) {
            continue; /* It tells of an earlier time. */
        }
        if (event->program.page.is_early && event->at < fault->onset) {
            continue; /* That page is not where the tab is. */
        }
        bool is_done = event->program.page.sign == PAGE_DONE;
        bool is_there = measure_is_among(fault->targets, fault->target_count, event->node) ||
                        (is_done && event->node == NODE_NONE);
        if (is_done && event->at < fault->onset) {
            tabs_there &= ~(1U << event->program.client);
        }
        if (is_there && (is_done || event->at >= fault->onset)) {
            tabs_there |= 1U << event->program.client;
        }
    }
    return tabs_there != 0 ||
           scenario_fault_deposes(m->scenario, &m->scenario->faults[fault->fault]);
}

static void claim_repetitions(struct measure_state *m, struct disturbance *disturbance)
{
    uint16_t *served_by = ARENA_ARRAY(m->arena, uint16_t, m->scenario->node_count + 1);

    for (size_t i = 0; i < m->ret->request_count; i++) {
        struct request_record *record = &m->ret->requests[i];
        if (!touches(record, disturbance)) {
            continue;
        }
        if (is_harmed_in(m->ret, i, disturbance->end)) {
            record->disturbance = (uint32_t)(disturbance - m->ret->disturbances);
        }
        if (shows_recovery(m, record, disturbance) && record->node != NODE_NONE &&
            !measure_is_among(served_by, disturbance->served_by_count, record->node)) {
            served_by[disturbance->served_by_count++] = record->node;
        }
        disturbance->lateness_max =
            nanos_max(disturbance->lateness_max, m->ret->page.repetitions[i].starved);
    }
    disturbance->served_by = served_by;
}

/* If it became dark for everybody before people could have been disturbed, the recovery that
   follows is judged instead. */
static bool is_swallowed(const struct measure_state *m, const struct disturbance *disturbance)
{
    size_t i = measure_dark_after(&m->dark_all, disturbance->onset);
    nanos soon = nanos_min(disturbance->end, disturbance->onset + measure_page_allowed_wait(m));

    return !disturbance->recovered && i < m->dark_all.count && m->dark_all.items[i].from < soon;
}

static void judge(struct measure_state *m, struct disturbance *disturbance)
{
    struct experience all = experience_of(m, disturbance);
    struct figure *figures = disturbance->figures;

    disturbance->calm_from = disturbance->onset;
    disturbance->aftermath_end = disturbance->end;
    disturbance->untried_for = nanos_max(0, all.tried_at - disturbance->onset);
    disturbance->held_for = all.held_for;
    disturbance->untouched = all.worst < 0;
    disturbance->recovered = all.is_shown && !all.is_stuck;
    disturbance->was_active = disturbance->kind == DISTURBANCE_RECOVERY;
    for (size_t i = 0; disturbance->kind == DISTURBANCE_FAULT && i < disturbance->fault_count;
         i++) {
        struct fault_record *fault = &m->ret->faults[disturbance->faults[i]];
        fault->was_active = all.failed + all.slow > 0 || meets_page(m, fault);
        fault->was_met = fault->was_active && measure_page_has_felt(m, fault);
        disturbance->was_active |= fault->was_active;
    }
    if (disturbance->recovered) {
        figures[METRIC_SWITCHOVER] = figure_of(all.switchover);
    } else if (all.is_stuck) {
        figures[METRIC_SWITCHOVER].state = FIGURE_UNRECOVERED;
        disturbance->unrecovered_why = unrecovered_page_unwell;
    } else {
        disturbance->unrecovered_why = unrecovered_task_undone;
    }
    if (is_swallowed(m, disturbance)) {
        disturbance->was_active = false;
        disturbance->unrecovered_why = unrecovered_dark;
    }
    if (!disturbance->untouched) {
        figures[METRIC_WORST_LATENCY] = figure_of(all.worst);
    }
    figures[METRIC_FAILED_REQUESTS] = figure_of(all.failed);
    figures[METRIC_SLOW_REQUESTS] = figure_of(all.slow);
    claim_repetitions(m, disturbance);
}

/* ---- From when to when ---- */

static void add_fault(struct measure_state *m, struct disturbance *disturbance, uint32_t index)
{
    const struct fault_record *fault = &m->ret->faults[index];
    uint32_t *faults = ARENA_ARRAY(m->arena, uint32_t, disturbance->fault_count + 1);
    uint16_t *targets = ARENA_ARRAY(m->arena, uint16_t, m->scenario->process_count);
    size_t count = 0;

    for (size_t i = 0; i < disturbance->fault_count; i++) {
        faults[i] = disturbance->faults[i];
    }
    for (uint16_t node = 0; node < m->scenario->process_count; node++) {
        if (measure_is_among(disturbance->targets, disturbance->target_count, node) ||
            measure_is_among(fault->targets, fault->target_count, node)) {
            targets[count++] = node;
        }
    }
    faults[disturbance->fault_count++] = index;
    disturbance->faults = faults;
    disturbance->targets = targets;
    disturbance->target_count = count;
}

/* What opens a disturbance. A recovery is named after the last fault before it. */
struct page_opening {
    nanos at;
    uint32_t fault;
    enum disturbance_kind kind;
};

static int by_time(const void *left, const void *right)
{
    const struct page_opening *a = left;
    const struct page_opening *b = right;

    return a->at != b->at ? (a->at > b->at) - (a->at < b->at)
                          : (a->fault > b->fault) - (a->fault < b->fault);
}

static size_t find_openings(const struct measure_state *m, struct page_opening *openings)
{
    const struct measurement *ret = m->ret;
    size_t count = 0;

    for (uint32_t i = 0; i < ret->fault_count; i++) {
        if (ret->faults[i].opens) {
            openings[count++] = (struct page_opening){ret->faults[i].onset, i, DISTURBANCE_FAULT};
        }
    }
    for (size_t i = 0; i < m->dark_all.count; i++) {
        nanos at = m->dark_all.items[i].to;
        uint32_t before = 0;
        while (before < ret->fault_count && ret->faults[before].applied < at) {
            before++;
        }
        if (at > 0 && before > 0) {
            openings[count++] = (struct page_opening){at, before - 1, DISTURBANCE_RECOVERY};
        }
    }
    qsort(openings, count, sizeof(*openings), by_time);
    return count;
}

static bool joins(const struct measure_state *m, struct disturbance running,
                  struct page_opening opening)
{
    if (opening.kind != DISTURBANCE_FAULT || running.kind != DISTURBANCE_FAULT ||
        opening.at >= running.end) {
        return false;
    }
    running.end = opening.at;
    struct experience all = experience_of(m, &running);
    return all.is_stuck || !all.is_shown;
}

void measure_page_disturbances(struct measure_state *m)
{
    struct measurement *ret = m->ret;
    size_t most = ret->fault_count + m->dark_all.count + 1;
    struct page_opening *openings = ARENA_ARRAY(m->scratch, struct page_opening, most);
    size_t count = find_openings(m, openings);
    struct disturbance *running = nullptr;

    mark_long_waits(ret);
    ret->disturbances = ARENA_ARRAY(m->arena, struct disturbance, most);
    for (size_t i = 0; i < count && openings[i].at < ret->traffic_end; i++) {
        struct page_opening opening = openings[i];
        nanos end = ret->traffic_end;
        if (running == nullptr || !joins(m, *running, opening)) {
            if (running != nullptr) {
                running->end = nanos_min(running->end, opening.at);
            }
            running = &ret->disturbances[ret->disturbance_count++];
            *running =
                (struct disturbance){.kind = opening.kind, .onset = opening.at, .end = opening.at};
        }
        if (opening.kind == DISTURBANCE_FAULT) {
            ret->faults[opening.fault].disturbance = (uint32_t)ret->disturbance_count - 1;
            end = nanos_min(end, ret->faults[opening.fault].cleared);
        }
        running->end = nanos_max(running->end, end);
        add_fault(m, running, opening.fault);
    }
    ret->met_nobody = ret->disturbance_count > 0;
    for (size_t i = 0; i < ret->disturbance_count; i++) {
        judge(m, &ret->disturbances[i]);
        ret->met_nobody &= !ret->disturbances[i].was_active;
    }
    for (size_t i = 0; i < ret->fault_count; i++) {
        ret->faults[i].was_shunned = measure_page_has_shunned(m, &ret->faults[i]);
        ret->faults[i].spared_writes = measure_page_has_spared_writes(m, &ret->faults[i]);
    }
}
