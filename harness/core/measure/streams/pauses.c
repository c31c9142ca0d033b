/* Did a fault come and go while its streams had nothing to say?

     events   ·           ·   ┤ frozen ├   ·           ·      each one in its time */
#include "core/measure/parts.h"

static bool was_pausing(const struct measure_state *m, const struct caller *caller,
                        const struct fault_record *fault)
{
    const struct event_list *all = &caller->messages;
    size_t next = measure_events_before(all, (struct moment){.at = fault->applied});

    if (next == 0 || next == all->count) {
        return false;
    }
    nanos last = all->events[next - 1]->at;
    nanos pace = m->scenario->traffic.streams[caller->entry].interval;
    if (next > 1) {
        pace = nanos_min(pace, last - all->events[next - 2]->at);
    }
    for (size_t i = 0; i < caller->opening_count; i++) {
        if (caller->openings[i].from <= last && caller->openings[i].to >= all->events[next]->at) {
            return nanos_min(nanos_add(last, pace), all->events[next]->at) > fault->cleared;
        }
    }
    return false;
}

void measure_stream_pauses_fill(struct measure_state *m)
{
    for (size_t i = 0; i < m->ret->fault_count; i++) {
        struct fault_record *fault = &m->ret->faults[i];
        fault->fell_between_events = m->caller_count > 0;
        for (uint32_t k = 0; fault->fell_between_events && k < m->caller_count; k++) {
            fault->fell_between_events = was_pausing(m, &m->callers[k], fault);
        }
    }
}
