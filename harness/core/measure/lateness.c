/* How late was the harness itself? It may begin requests late, apply faults late, or wake late from
   its sleep. What it measured meanwhile may be wrong by as much: the largest delay that touches a
   disturbance, or its aftermath, is the error of its figures. */
#include "base/search.h"
#include "core/measure/parts.h"
#include "core/stats.h"

/* From the moment at which something was to happen until it did. */
struct delay {
    nanos from;
    nanos to;
};

static void add_delay(struct measure_state *m, struct delay delay)
{
    struct measurement *ret = m->ret;

    for (size_t i =
             COUNT_BEFORE(ret->disturbances, ret->disturbance_count, aftermath_end, delay.from);
         i < ret->disturbance_count && ret->disturbances[i].onset <= delay.to; i++) {
        nanos *lateness_max = &ret->disturbances[i].lateness_max;
        *lateness_max = nanos_max(*lateness_max, delay.to - delay.from);
    }
}

static struct lateness summarise(int64_t *samples, size_t count)
{
    if (count == 0) {
        return (struct lateness){};
    }
    stats_sort(samples, count);
    return (struct lateness){
        .p50 = stats_rank(samples, count, 500),
        .p99 = stats_rank(samples, count, 990),
        .max = samples[count - 1],
    };
}

static void fill_starts(struct measure_state *m)
{
    struct measurement *ret = m->ret;
    int64_t *samples = ARENA_ARRAY(m->scratch, int64_t, ret->request_count + 1);
    size_t count = 0;

    for (size_t i = 0; i < ret->request_count; i++) {
        const struct request_record *record = &ret->requests[i];
        if (record->started != NANOS_NEVER) {
            samples[count++] = nanos_max(record->started - record->due, 0);
            add_delay(m, (struct delay){.from = record->due, .to = record->started});
        }
    }
    ret->start_lateness = summarise(samples, count);
}

static nanos planned_at(const struct measure_state *m, const struct event *applied)
{
    const struct event_list *list = &m->events[EVENT_FAULT_PLANNED];
    nanos planned = applied->at;

    for (size_t i = 0; i < list->count && list->events[i]->at <= applied->at; i++) {
        if (list->events[i]->fault.fault == applied->fault.fault &&
            list->events[i]->node == applied->node) {
            planned = list->events[i]->at;
        }
    }
    return planned;
}

/* A disturbance may begin only when its fault is seen to be effective, so that the delay of the
   fault does not touch it. */
static void add_delay_of_fault(struct measure_state *m, const struct event *applied, nanos lateness)
{
    const struct fault_record *own = nullptr;

    for (size_t i = 0; i < m->ret->fault_count && m->ret->faults[i].applied <= applied->at; i++) {
        if (m->ret->faults[i].fault == applied->fault.fault) {
            own = &m->ret->faults[i]; /* the latest: a flap has a record for each down phase */
        }
    }
    if (own != nullptr && own->disturbance != DISTURBANCE_NONE) {
        struct disturbance *disturbance = &m->ret->disturbances[own->disturbance];
        if (own->effective != NANOS_NEVER &&
            measure_is_call(m, &m->scenario->faults[own->fault], applied->node)) {
            lateness += own->effective - applied->at;
        }
        disturbance->lateness_max = nanos_max(disturbance->lateness_max, lateness);
    }
}

static void fill_faults(struct measure_state *m)
{
    const struct event_list *list = &m->events[EVENT_FAULT_APPLIED];
    int64_t *samples = ARENA_ARRAY(m->scratch, int64_t, list->count + 1);

    for (size_t i = 0; i < list->count; i++) {
        struct delay delay = {.from = planned_at(m, list->events[i]), .to = list->events[i]->at};
        samples[i] = delay.to - delay.from;
        add_delay(m, delay);
        add_delay_of_fault(m, list->events[i], samples[i]);
    }
    m->ret->fault_lateness = summarise(samples, list->count);
}

static size_t add_turns(struct measure_state *m, enum event_kind kind, int64_t *samples,
                        size_t count)
{
    const struct event_list *list = &m->events[kind];

    for (size_t i = 0; i < list->count; i++) {
        const struct event *event = list->events[i];
        if (event->at >= 0) {
            samples[count++] = event->turn.lateness;
            add_delay(m, (struct delay){.from = event->at - event->turn.lateness, .to = event->at});
        }
    }
    return count;
}

void measure_lateness_fill(struct measure_state *m)
{
    size_t turns = m->events[EVENT_TURN].count + m->events[EVENT_STALL].count;
    int64_t *samples = ARENA_ARRAY(m->scratch, int64_t, turns + 1);
    size_t count = add_turns(m, EVENT_TURN, samples, 0);

    count = add_turns(m, EVENT_STALL, samples, count);
    m->ret->turn_lateness = summarise(samples, count);
    fill_starts(m);
    fill_faults(m);
}
