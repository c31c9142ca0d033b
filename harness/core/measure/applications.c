/* Which events belong to which application of a fault? Most faults are applied once. A flap has one
   application for each of its down phases, and their events may overlap:

     phase 1    planned  applied  effective         cleared
     phase 2                                planned          applied  effective ...

   docs/metrics.md, "Faults", states the rules. */
#include "core/measure/applications.h"

static struct hit *find_hit(const struct application *application, uint16_t node)
{
    for (size_t i = 0; i < application->count; i++) {
        if (application->hits[i].node == node) {
            return &application->hits[i];
        }
    }
    return nullptr;
}

static struct hit *hit_of(const struct measure_state *m, struct application *application,
                          uint16_t node)
{
    struct hit *hit = find_hit(application, node);

    if (hit != nullptr) {
        return hit;
    }
    ARENA_GROW(m->scratch, application->hits, application->count, application->capacity);
    hit = &application->hits[application->count++];
    *hit = (struct hit){.planned = NANOS_NEVER,
                        .applied = NANOS_NEVER,
                        .effective = NANOS_NEVER,
                        .cleared = NANOS_NEVER,
                        .onset = NANOS_NEVER,
                        .unable = NANOS_NEVER,
                        .node = node};
    return hit;
}

static void note_hit(struct hit *hit, const struct event *event)
{
    if (event->kind == EVENT_FAULT_PLANNED) {
        hit->planned = nanos_min(hit->planned, event->at);
    } else if (event->kind == EVENT_FAULT_APPLIED) {
        hit->applied = nanos_min(hit->applied, event->at);
        hit->was_up = hit->was_up || event->fault.was_up;
        hit->was_used = hit->was_used || event->fault.was_used;
    } else if (event->kind == EVENT_FAULT_EFFECTIVE) {
        hit->effective = nanos_min(hit->effective, event->at);
    } else if (event->kind == EVENT_FAULT_CLEARED) {
        hit->cleared = nanos_min(hit->cleared, event->at);
    } else {
        hit->has_failed = true;
    }
}

static struct application *application_new(const struct measure_state *m, uint32_t fault,
                                           struct application *before)
{
    struct application *application = ARENA_NEW(m->scratch, struct application);

    *application = (struct application){.before = before,
                                        .planned = NANOS_NEVER,
                                        .applied = NANOS_NEVER,
                                        .effective = NANOS_NEVER,
                                        .cleared = NANOS_NEVER,
                                        .fault = fault};
    return application;
}

/* Does this hit still wait for such an event? */
static bool awaits(const struct hit *hit, enum event_kind kind)
{
    if (hit->has_failed) {
        return false;
    }
    if (kind == EVENT_FAULT_APPLIED) {
        return hit->applied == NANOS_NEVER;
    }
    if (hit->applied == NANOS_NEVER) { /* a fault that cannot be applied fails at once */
        return kind == EVENT_FAULT_FAILED;
    }
    if (kind == EVENT_FAULT_EFFECTIVE) {
        return hit->effective == NANOS_NEVER;
    }
    return hit->cleared == NANOS_NEVER;
}

/* An event belongs to the earliest application that still waits for it. But a failure to apply
   belongs to the latest, and once an application is cleared no earlier one waits for anything. */
static struct application *choose_application(struct application *last, uint16_t node,
                                              const struct event *event)
{
    struct application *chosen = last;

    for (struct application *i = last; i != nullptr; i = i->before) {
        const struct hit *hit = find_hit(i, node);
        if (hit == nullptr || hit->cleared != NANOS_NEVER) {
            break;
        }
        if (awaits(hit, event->kind)) {
            chosen = i;
        }
        if (event->kind == EVENT_FAULT_FAILED && hit->applied == NANOS_NEVER && !hit->has_failed) {
            break;
        }
    }
    return chosen;
}

/* If a flap is planned once more for a node, that is its next application. So is each turn of
   an upgrade. */
static struct application *application_of(const struct measure_state *m, struct application **last,
                                          const struct event *event)
{
    const struct hit *hit = *last == nullptr ? nullptr : find_hit(*last, event->node);
    bool is_flap = m->scenario->faults[event->fault.fault].kind == FAULT_FLAP;
    bool is_upgrade = m->scenario->faults[event->fault.fault].kind == FAULT_UPGRADE;
    bool begins = event->kind == EVENT_FAULT_PLANNED && (is_upgrade || (hit != nullptr && is_flap));

    if (*last == nullptr || begins) {
        *last = application_new(m, event->fault.fault, *last);
        return *last;
    }
    return is_flap ? choose_application(*last, event->node, event) : *last;
}

static void note_event(const struct measure_state *m, struct application **last,
                       const struct event *event)
{
    if (event->fault.fault >= m->scenario->fault_count ||
        (m->ignored_faults != nullptr && m->ignored_faults[event->fault.fault])) {
        return;
    }
    struct application *application = application_of(m, &last[event->fault.fault], event);

    if (event->kind == EVENT_FAULT_PLANNED) {
        application->planned = nanos_min(application->planned, event->at);
    } else if (event->kind == EVENT_FAULT_APPLIED) {
        application->applied = nanos_min(application->applied, event->at);
    } else if (event->kind == EVENT_FAULT_EFFECTIVE) {
        application->effective = nanos_min(application->effective, event->at);
        application->confirmed_by = event->fault.confirmed_by;
    } else if (event->kind == EVENT_FAULT_CLEARED) {
        application->cleared = event->at;
        application->hit_count += event->fault.hits;
    } else if (application->failure == nullptr) {
        application->failure = event->fault.text;
        application->is_refusal = event->fault.confirmed_by == CONFIRMED_BY_CLIENT;
    }
    if (event->node < m->scenario->process_count) {
        note_hit(hit_of(m, application, event->node), event);
    }
}

/* Faults that were never applied come last, by the time for which they were planned. */
static bool comes_before(const struct application *a, const struct application *b)
{
    return a->applied != b->applied ? a->applied < b->applied : a->planned < b->planned;
}

static void insert_sorted(struct application **sorted, size_t place,
                          struct application *application)
{
    while (place > 0 && comes_before(application, sorted[place - 1])) {
        sorted[place] = sorted[place - 1];
        place--;
    }
    sorted[place] = application;
}

/* Finds the last application of each fault, from which the earlier ones follow. Events are taken in
   the order in which they were recorded, which is that in which the effects of a fault came
   about. */
static struct application **collect_last(struct measure_state *m)
{
    struct application **last =
        ARENA_ARRAY(m->scratch, struct application *, m->scenario->fault_count + 1);

    for (size_t i = 0; i < m->journal->count; i++) {
        const struct event *event = journal_at(m->journal, i);
        if (event->kind >= EVENT_FAULT_PLANNED && event->kind <= EVENT_FAULT_FAILED) {
            note_event(m, last, event);
        }
    }
    return last;
}

/* All applications in order; sets *ret_count. */
static struct application **sort_applications(const struct measure_state *m,
                                              struct application **last, size_t *ret)
{
    size_t count = 0;
    size_t place = 0;

    for (uint32_t fault = 0; fault < m->scenario->fault_count; fault++) {
        for (const struct application *i = last[fault]; i != nullptr; i = i->before) {
            count++;
        }
    }
    struct application **sorted = ARENA_ARRAY(m->scratch, struct application *, count + 1);
    struct application **of_fault = ARENA_ARRAY(m->scratch, struct application *, count + 1);
    for (uint32_t fault = 0; fault < m->scenario->fault_count; fault++) {
        size_t own = 0;
        for (struct application *i = last[fault]; i != nullptr; i = i->before) {
            of_fault[own++] = i;
        }
        while (own > 0) {
            insert_sorted(sorted, place++, of_fault[--own]);
        }
    }
    *ret = count;
    return sorted;
}

struct application **measure_applications_read(struct measure_state *m, size_t *ret_count)
{
    return sort_applications(m, collect_last(m), ret_count);
}
