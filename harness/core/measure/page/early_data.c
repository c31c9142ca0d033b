/* A node that was started again may serve the page long before it says that it is ready. Was a wait
   left out as dark time although that node was there to end it?

     a     ─────────────x killed ·····························
     b     restart ├─── says 503 ─── o o o o o ───┤ ready          o: the page gets data there
     tab                ├──────── waits ──────┤

   docs/metrics.md, "Dark time". */
#include "core/measure/page/parts.h"

/* Has the node not been able at that time since its process last ended? */
static bool is_starting(const struct measure_state *m, uint16_t node, nanos at)
{
    const nanos ended = measure_last_entered(m, node, NODE_STATE_EXITED, at);

    for (size_t i = 0; ended > 0 && i < m->effect_count; i++) {
        const struct effect *effect = &m->effects[i];
        if (effect->node == node && effect->unable && effect->from <= ended && effect->to > at) {
            return true;
        }
    }
    return false;
}

/* Returns when the node last left a question without any answer, or the beginning of that time. */
static nanos listening_since(const struct measure_state *m, uint16_t node, struct interval time)
{
    const struct event_list *asked = &m->events[EVENT_ASKED];

    for (size_t i = 0; i < asked->count && asked->events[i]->at < time.to; i++) {
        if (asked->events[i]->node == node && asked->events[i]->asked.outcome != OUTCOME_ANSWER) {
            time.from = nanos_max(time.from, asked->events[i]->at);
        }
    }
    return time.from;
}

/* Returns the part of that dark time from the node's last failure to its last data, or none. */
static struct interval time_of_service(const struct measure_state *m, uint16_t node,
                                       struct interval dark)
{
    const struct event_list *list = &m->events[EVENT_CLIENT];
    struct interval served = {dark.from, dark.from};

    for (size_t i = 0; i < list->count && list->events[i]->at < dark.to - DARK_EDGE_NS; i++) {
        const struct event *event = list->events[i];
        const struct page_facts *told = &event->program.page;
        if (event->node != node || event->at < dark.from) {
            continue;
        }
        if (told->sign == PAGE_FAILED) {
            served = (struct interval){event->at, event->at};
        } else if (told->sign == PAGE_DATA && told->bytes != 0 && is_starting(m, node, event->at)) {
            served.to = event->at;
        }
    }
    served.from = listening_since(m, node, served);
    return served;
}

static void add_hidden_waits(struct measurement *ret, uint16_t node, struct interval served)
{
    for (size_t i = 0; i < ret->request_count; i++) {
        const struct request_record *record = &ret->requests[i];
        const nanos hidden =
            nanos_min(record->ended, served.to) - nanos_max(record->due, served.from);
        const nanos wait = ret->page.repetitions[i].wait + hidden;
        if (hidden > DARK_EDGE_NS && wait > ret->page.wait_in_false_dark) {
            ret->page.wait_in_false_dark = wait;
            ret->page.early_node = node;
        }
    }
}

void measure_page_find_early_data(struct measure_state *m)
{
    for (size_t i = 0; i < m->dark_all.count; i++) {
        for (uint16_t node = 0; node < m->scenario->node_count; node++) {
            add_hidden_waits(m->ret, node, time_of_service(m, node, m->dark_all.items[i]));
        }
    }
}
