/* For how long did callers stay with a program that was told to end? Until then its fault has tried
   nothing of them, although it may have closed its port, which is the onset:

                 signal   onset                  exit
     callers     a  a  a  a  a  a  a  a  a  a  a  x  x  x  b  b  b
                                               ^ served_until
                                               ├────────┤ hurt_for

   docs/metrics.md, "Faults". */
#include "core/measure/shutdown.h"

/* A caller was served in that time, by a node that may be unknown. Any may have gone through a
   service. */
static void add_serving(const struct measure_state *m, struct fault_record *fault, uint16_t node,
                        struct interval time)
{
    bool is_unknown =
        node >= m->scenario->node_count || fault->targets[0] >= m->scenario->node_count;
    bool is_target = measure_is_among(fault->targets, fault->target_count, node);

    if (time.to <= fault->applied) {
        return;
    }
    if ((is_target || is_unknown) && time.from < fault->effective) {
        fault->drain.served_until =
            nanos_max(fault->drain.served_until, nanos_min(time.to, fault->effective));
    }
    /* A node may have been back since the question before the one that found it so. A stream that
       has moved may wait a while for its next event. */
    fault->drain.was_relieved |=
        is_unknown
            ? time.from > fault->effective && time.to < fault->cleared - MEASURE_SHUTDOWN_ASKED_NS
            : !is_target && time.from < nanos_add(fault->cleared, QUIET_NS);
}

/* Returns for how long callers were disturbed from then on, until there was a quiet second. */
static nanos hurt_since(const struct measure_state *m, const struct fault_record *fault, nanos from)
{
    nanos until = from;

    for (size_t i = 0; i < m->disturbed_count && m->disturbed[i].due < until + QUIET_NS; i++) {
        if (m->disturbed[i].disturbance == fault->disturbance) {
            until = nanos_max(until, nanos_min(m->disturbed[i].ended, m->ret->traffic_end));
        }
    }
    return until - from;
}

static void fill_drain(const struct measure_state *m, struct fault_record *fault)
{
    const struct event_list *events = &m->events[EVENT_STREAM_EVENT];

    for (size_t i = 0; i < m->ret->request_count; i++) {
        const struct request_record *record = &m->ret->requests[i];
        if (record->success) {
            add_serving(m, fault, record->place, (struct interval){record->started, record->ended});
        }
    }
    for (size_t i = 0; i < events->count; i++) {
        const struct event *event = events->events[i];
        add_serving(m, fault, event->node, (struct interval){event->at, event->at});
    }
    fault->drain.hurt_for = hurt_since(m, fault, fault->drain.served_until);
}

void measure_drains_fill(struct measure_state *m)
{
    for (size_t i = 0; i < m->ret->fault_count; i++) {
        struct fault_record *fault = &m->ret->faults[i];
        if (fault->opens && fault->applied != NANOS_NEVER && fault->target_count > 0 &&
            measure_may_drain(m->scenario->faults[fault->fault].kind) &&
            m->scenario->nodes[fault->targets[0]].kind != NODE_STUB) {
            fill_drain(m, fault);
        }
    }
}
