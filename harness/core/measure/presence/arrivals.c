/* Where did the requests of a client arrive that the harness cannot look into? The execution log of
   a node tells, or a relay before a node that keeps none. */
#include "core/measure/presence/presence.h"

#include <string.h>

struct arrival_presence {
    struct measure_state *m;
    struct presence presence;
    struct event_list arrivals;
    size_t next;
    size_t next_end;
    uint16_t *places; /* by request: where it arrived last, NODE_NONE */
};

struct arrival_presence *measure_presence_arrivals_new(struct measure_state *m)
{
    size_t nodes = m->scenario->node_count;
    struct arrival_presence *arrivals = ARENA_NEW(m->scratch, struct arrival_presence);

    *arrivals = (struct arrival_presence){
        .m = m,
        .presence = {.now = {.at = INT64_MIN},
                     .under_way = ARENA_ARRAY(m->scratch, int64_t, nodes + 1),
                     .last = ARENA_ARRAY(m->scratch, nanos, nodes + 1)},
        .arrivals = m->arrivals,
        .places = ARENA_ARRAY(m->scratch, uint16_t, m->request_ids + 1),
    };
    memset(arrivals->places, 0xff, m->request_ids * sizeof(uint16_t));
    for (size_t node = 0; node < nodes; node++) {
        arrivals->presence.last[node] = INT64_MIN;
    }
    return arrivals;
}

struct presence *measure_presence_arrivals_at(struct arrival_presence *arrivals,
                                              struct moment moment)
{
    const struct event_list *ends = &arrivals->m->events[EVENT_REQUEST_END];
    struct presence *presence = &arrivals->presence;

    presence->now = moment;
    for (; arrivals->next < arrivals->arrivals.count &&
           moment_is_after(moment, arrivals->arrivals.events[arrivals->next]);
         arrivals->next++) {
        const struct event *event = arrivals->arrivals.events[arrivals->next];
        uint16_t *place = &arrivals->places[measure_arrived_request(event)];
        if (*place != NODE_NONE) { /* it was sent again, and its caller waits there now */
            presence->under_way[*place]--;
        }
        *place = event->node;
        presence->under_way[event->node]++;
        presence->last[event->node] = event->at;
    }
    for (; arrivals->next_end < ends->count &&
           moment_is_after(moment, ends->events[arrivals->next_end]);
         arrivals->next_end++) {
        uint32_t request = ends->events[arrivals->next_end]->request_end.request;
        if (request < arrivals->m->request_ids && arrivals->places[request] != NODE_NONE) {
            presence->under_way[arrivals->places[request]]--;
            arrivals->places[request] = NODE_NONE;
        }
    }
    return presence;
}

/* When was a fault last over on one of the targets? Their turns before that say nothing, since a
   load balancer may shun them ever since. */
static nanos last_return(const struct measure_state *m, const struct fault_record *fault)
{
    nanos last = INT64_MIN;

    for (size_t i = 0; i < m->ret->fault_count; i++) {
        const struct fault_record *other = &m->ret->faults[i];
        bool is_over = other->cleared <= fault->applied;
        /* A program that is hit again as soon as it is back has not been seen to answer yet. */
        bool has_ended =
            other->confirmed_by == CONFIRMED_BY_EXIT && other->effective < fault->applied;
        for (size_t k = 0; (is_over || has_ended) && k < other->target_count; k++) {
            if (measure_presence_targets(fault, other->targets[k])) {
                last = nanos_max(last, is_over ? other->cleared : other->effective);
            }
        }
    }
    return last;
}

bool measure_presence_arrivals_hold(const struct arrival_presence *arrivals,
                                    const struct fault_record *fault, bool may_be_elsewhere)
{
    size_t window = WINDOW_PER_NODE * arrivals->m->scenario->node_count;
    size_t first = arrivals->next > window ? arrivals->next - window : 0;
    bool was_elsewhere = false;
    bool was_there = false; /* after that */

    if (arrivals->next == 0) {
        return !may_be_elsewhere && measure_presence_targets(fault, 0);
    }
    if (measure_presence_targets(fault, arrivals->arrivals.events[arrivals->next - 1]->node)) {
        return true;
    }
    nanos returned = last_return(arrivals->m, fault);
    for (size_t i = first; i < arrivals->next; i++) {
        const struct event *event = arrivals->arrivals.events[i];
        bool is_there = measure_presence_targets(fault, event->node) && event->at >= returned;
        if (was_there && !is_there) {
            return true;
        }
        was_there = was_there || (is_there && was_elsewhere);
        was_elsewhere = was_elsewhere || !is_there;
    }
    return false;
}

bool measure_presence_is_ever_hit(const struct measure_state *m, uint16_t node)
{
    for (size_t i = 0; i < m->ret->fault_count; i++) {
        if (measure_presence_targets(&m->ret->faults[i], node)) {
            return true;
        }
    }
    return false;
}
