/* Did the page that lay open for a fault sit at another node, since each load draws its own?

     loads       b   a   c   a ┤ kill a ├  b   c   b
     lies open   c ─────────────────────────── click: c      nobody saw an open page leave a node

   Nor does anybody if the page waits at its node, and the click came late:

     lies open   a ────────┤ pause a ── click ──────┤ a      who clicks at once waits for all of it
 */
#include "core/measure/page/parts.h"

/* Under a fault the page may move once for good, as to a new leader. */
enum { MOVES_UNDER_A_FAULT = 2 };

#define THAW_REACHES_A_PROXY_NS (250 * NANOS_PER_MS)

/* Returns how often a task that was done in that time ended at another node than the one before. */
static size_t count_moves(const struct measure_state *m, struct interval time)
{
    const struct event_list *list = &m->events[EVENT_CLIENT];
    uint16_t last = NODE_NONE;
    size_t moves = 0;

    for (size_t i = 0; i < list->count && list->events[i]->at < time.to; i++) {
        const struct event *event = list->events[i];
        if (event->program.page.sign == PAGE_DONE && event->at >= time.from &&
            event->node != NODE_NONE && !event->program.page.is_early) {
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

/* Returns how long after the onset an open page was served by a target that had let it wait until
   the fault was over, or 0. */
static nanos sat_out_for(const struct measure_state *m, const struct fault_record *fault)
{
    const struct measurement *ret = m->ret;
    nanos longest = 0;

    for (size_t i = 0; i < ret->request_count; i++) {
        const struct request_record *record = &ret->requests[i];
        const bool is_by_target =
            record->node == NODE_NONE
                ? record->ended - THAW_REACHES_A_PROXY_NS < fault->cleared
                : measure_is_among(fault->targets, fault->target_count, record->node);
        if (ret->page.repetitions[i].is_early && ret->page.repetitions[i].may_stand_out &&
            record->success && record->due >= fault->onset && record->due < fault->cleared &&
            record->ended >= fault->cleared && is_by_target) {
            longest = nanos_max(longest, measure_page_light_time(
                                             m, (struct interval){fault->onset, record->ended}));
        }
    }
    return longest;
}

void measure_page_find_sitting_out(struct measure_state *m)
{
    for (size_t i = 0; i < m->ret->fault_count; i++) {
        const struct fault_record *fault = &m->ret->faults[i];
        const struct fault *written = &m->scenario->faults[fault->fault];
        const bool blocks = measure_harm_disables(written) ||
                            measure_harm_blocks_path(written, written->parameters.path);
        const nanos wait = fault->was_active && blocks ? sat_out_for(m, fault) : 0;
        if (wait > m->ret->page.sat_out.wait) {
            m->ret->page.sat_out = (struct sitting_out){wait, fault->disturbance};
        }
    }
}

void measure_page_find_bystander(struct measure_state *m)
{
    for (size_t i = 0; i < m->ret->fault_count && m->ret->page.missed_open_page == nullptr; i++) {
        const struct fault_record *fault = &m->ret->faults[i];
        if (fault->opens && fault->was_active &&
            scenario_count_nodes(m->scenario, fault->targets, fault->target_count) > 0 &&
            has_missed_open_pages(m, fault) && draws_its_node(m, i)) {
            m->ret->page.missed_open_page = m->scenario->faults[fault->fault].id;
        }
    }
}
