/* Which events belong together, and what had happened before a moment? */
#include "core/measure/parts.h"

struct event_list *measure_group_events(const struct measure_state *m, struct event_list all,
                                        size_t group_count, event_group group_of)
{
    /* One more group takes the events that belong to none. */
    struct event_list *groups = ARENA_ARRAY(m->scratch, struct event_list, group_count + 1);
    const struct event **events = ARENA_ARRAY(m->scratch, const struct event *, all.count + 1);
    uint32_t *places = ARENA_ARRAY(m->scratch, uint32_t, all.count + 1);

    for (size_t i = 0; i < all.count; i++) {
        size_t group = group_of(m, all.events[i]);
        places[i] = (uint32_t)(group < group_count ? group : group_count);
        groups[places[i]].count++;
    }
    for (size_t i = 0; i <= group_count; i++) {
        groups[i].events = events;
        events += groups[i].count;
        groups[i].count = 0;
    }
    for (size_t i = 0; i < all.count; i++) {
        struct event_list *list = &groups[places[i]];
        list->events[list->count++] = all.events[i];
    }
    return groups;
}

size_t measure_events_before(const struct event_list *list, struct moment moment)
{
    size_t low = 0;
    size_t high = list->count;

    while (low < high) {
        size_t middle = low + (high - low) / 2;
        if (moment_is_after(moment, list->events[middle])) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low;
}

nanos measure_last_entered(const struct measure_state *m, uint16_t node, enum node_state state,
                           nanos until)
{
    const struct event_list *changes = &m->events[EVENT_NODE];
    nanos last = 0;

    for (size_t i = 0; i < changes->count && changes->events[i]->at <= until; i++) {
        const struct event *event = changes->events[i];
        if (event->node == node && event->node_change.state == state) {
            last = event->at;
        }
    }
    return last;
}
