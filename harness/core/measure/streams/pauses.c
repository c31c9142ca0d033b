/* Did a fault come and go while its streams had nothing to say, or without their noticing?

     events   ·           ·   ┤ frozen ├   ·           ·      each one in its time */
#include "core/measure/streams/streams.h"

static bool was_pausing(const struct measure_state *m, const struct caller *caller,
                        const struct fault_record *fault, size_t next)
{
    const struct event_list *all = &caller->messages;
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

/* The events on both sides of the fault's beginning came from one node, which it did not hit. */
static bool was_elsewhere(const struct measure_state *m, const struct caller *caller,
                          const struct fault_record *fault, size_t next)
{
    const struct event_list *all = &caller->messages;
    uint16_t node = all->events[next]->node;
    return node < m->scenario->node_count && node == all->events[next - 1]->node &&
           !measure_is_among(fault->targets, fault->target_count, node);
}

static bool fell_between_events(const struct measure_state *m, const struct fault_record *fault)
{
    bool may_reach_all = scenario_fault_deposes(m->scenario, &m->scenario->faults[fault->fault]) ||
                         scenario_count_nodes(m->scenario, fault->targets, fault->target_count) <
                             fault->target_count;
    bool was_any_pausing = false;

    for (uint32_t i = 0; i < m->caller_count; i++) {
        const struct event_list *all = &m->callers[i].messages;
        size_t next = measure_events_before(all, (struct moment){.at = fault->applied});
        if (next == 0 || next == all->count) {
            return false;
        }
        if (was_pausing(m, &m->callers[i], fault, next)) {
            was_any_pausing = true;
        } else if (may_reach_all || !was_elsewhere(m, &m->callers[i], fault, next)) {
            return false;
        }
    }
    return was_any_pausing;
}

/* A client program need not tell that it opens a stream again, but the log of a stub does. */
static bool was_any_broken(const struct measure_state *m, struct interval time)
{
    const struct event_list *ends = &m->events[EVENT_STREAM_END];
    const struct event_list *executed = &m->events[EVENT_EXECUTED];
    const struct moment from = {.at = time.from};

    for (size_t i = measure_events_before(executed, from);
         i < executed->count && executed->events[i]->at < time.to; i++) {
        if (executed->events[i]->executed.request == REQUEST_NONE) {
            return true;
        }
    }
    return measure_events_before(ends, from) <
           measure_events_before(ends, (struct moment){.at = time.to});
}

static nanos longest_hold_up(const struct measure_state *m, struct interval time)
{
    nanos longest = 0;

    for (uint32_t i = 0; i < m->caller_count; i++) {
        const struct event_list *all = &m->callers[i].messages;
        const nanos interval = m->scenario->traffic.streams[m->callers[i].entry].interval;
        size_t next = measure_events_before(all, (struct moment){.at = time.from});
        for (nanos last = next > 0 ? all->events[next - 1]->at : time.from; last < time.to;
             next++) {
            const nanos at = next < all->count ? all->events[next]->at : m->ret->traffic_end;
            longest = nanos_max(longest, at - last - interval);
            last = at;
        }
    }
    return longest;
}

void measure_stream_pauses_fill(struct measure_state *m)
{
    for (size_t i = 0; i < m->ret->fault_count; i++) {
        struct fault_record *fault = &m->ret->faults[i];
        const struct interval held = {fault->applied,
                                      nanos_min(fault->cleared, m->ret->traffic_end)};
        fault->fell_between_events = fell_between_events(m, fault);
        fault->stream_hold_up =
            m->caller_count > 0 && was_any_broken(m, held) ? NANOS_NEVER : longest_hold_up(m, held);
    }
}
