/* Did the page that lay open for a fault sit at another node, since each load draws its own?

     loads       b   a   c   a ┤ kill a ├  b   c   b
     lies open   c ─────────────────────────── click: c      nobody saw an open page leave a node */
#include "core/measure/page/parts.h"

/* Under a fault the page may move once for good, as to a new leader. */
enum { MOVES_UNDER_A_FAULT = 2 };

/* Returns how often a task that was done in that time ended at another node than the one before. */
static size_t count_moves(const struct measure_state *m, struct interval time)
{
    const struct event_list *list = &m->events[EVENT_CLIENT];
    uint16_t last = NODE_NONE;
    size_t moves = 0;

    for (size_t i = 0; i < list->count && list->events[i]->at < time.to; i++) {
        const struct event *event = list->events[i];
        if (event->program.page.sign == PAGE_DONE && event->at >= time.from &&
            event->node != NODE_NONE) {
            moves += last != NODE_NONE && event->node != last;
            last = event->node;
        }
    }
    return moves;
}

static bool draws_its_node(const struct measure_state *m, size_t fault)
{
    const struct measurement *ret = m->ret;
    const nanos next = fault + 1 < ret->fault_count ? ret->faults[fault + 1].applied : NANOS_NEVER;
    const struct interval held = {nanos_add(ret->faults[fault].onset, QUIET_NS),
                                  nanos_min(next, ret->faults[fault].cleared)};

    return count_moves(m, (struct interval){INT64_MIN, ret->first_fault}) > 0 ||
           count_moves(m, held) >= MOVES_UNDER_A_FAULT;
}

/* Was an open page clicked under the fault, and were all such pages at nodes that it had spared? */
static bool has_missed_open_pages(const struct measure_state *m, const struct fault_record *fault)
{
    const struct event_list *list = &m->events[EVENT_CLIENT];
    bool any = false;

    for (size_t i = 0; i < list->count; i++) {
        const struct event *event = list->events[i];
        const nanos clicked = event->at - event->program.page.span;
        if (event->program.page.sign != PAGE_STAYED || clicked < fault->applied ||
            clicked >= fault->cleared) {
            continue;
        }
        if (measure_is_among(fault->targets, fault->target_count, event->node)) {
            return false;
        }
        any = true;
    }
    return any;
}

void measure_page_find_bystander(struct measure_state *m)
{
    for (size_t i = 0; i < m->ret->fault_count && m->ret->page.missed_open_page == NULL; i++) {
        const struct fault_record *fault = &m->ret->faults[i];
        if (fault->opens && fault->was_active &&
            scenario_count_nodes(m->scenario, fault->targets, fault->target_count) > 0 &&
            has_missed_open_pages(m, fault) && draws_its_node(m, i)) {
            m->ret->page.missed_open_page = m->scenario->faults[fault->fault].id;
        }
    }
}
