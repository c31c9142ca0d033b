/* Did the faults spare the node on which the task depends? A status bar that asks every node feels
   each fault, and shows no failover:

     GET /role    a b   a b   a b ┤ kill b ├  a x   a x
     GET /items      a     a      ┤ kill b ├     a     a      nobody knows what it does without a */
#include "core/measure/page/parts.h"
#include "core/measure/presence/presence.h"

#include <string.h>

/* Answers of several nodes to one call that lie so close belong to one round of a poll. */
#define ROUND_NS (250 * NANOS_PER_MS)

struct call_places {
    size_t answers;
    size_t at_targets; /* before the first fault */
    size_t in_rounds;  /* of these */
    uint16_t node;     /* that gave all answers; NODE_NONE: several, or nobody knows */
    bool was_answered_since;
};

static bool is_in_a_round(const struct event_list *list, const struct event *answer)
{
    for (size_t i = measure_events_before(list, (struct moment){.at = answer->at - ROUND_NS});
         i < list->count && list->events[i]->at <= answer->at + ROUND_NS; i++) {
        const struct event *other = list->events[i];
        if (other->program.page.sign == PAGE_DATA && other->node != answer->node &&
            strcmp(other->program.page.text, answer->program.page.text) == 0) {
            return true;
        }
    }
    return false;
}

static void add_answer(const struct measure_state *m, struct call_places *call,
                       const struct event *answer)
{
    const bool is_target = measure_presence_is_ever_hit(m, answer->node);

    call->node = call->answers++ == 0 || call->node == answer->node ? answer->node : NODE_NONE;
    /* What a target had sent just before the fault may come a moment after it. */
    if (answer->at >= nanos_add(m->ret->first_fault, is_target ? ROUND_NS : 0)) {
        call->was_answered_since = true;
    } else if (answer->at < m->ret->first_fault && is_target) {
        call->at_targets++;
        call->in_rounds += is_in_a_round(&m->events[EVENT_CLIENT], answer);
    }
}

/* A fault of a service, or one that takes the leader away, may concern any node. */
static bool may_concern_all(const struct measure_state *m)
{
    for (size_t i = 0; i < m->ret->fault_count; i++) {
        const struct fault_record *fault = &m->ret->faults[i];
        if (scenario_fault_deposes(m->scenario, &m->scenario->faults[fault->fault]) ||
            fault->target_count == 0 ||
            scenario_count_nodes(m->scenario, fault->targets, fault->target_count) <
                fault->target_count) {
            return true;
        }
    }
    return false;
}

void measure_page_find_spared(struct measure_state *m)
{
    const struct event_list *list = &m->events[EVENT_CLIENT];
    struct call_places *calls = ARENA_ARRAY(m->scratch, struct call_places, PAGE_CALLS_MAX);
    struct page_measurement *page = &m->ret->page;
    struct call_names names = {.count = 0};
    bool has_asked = false;
    bool has_tried = false;

    if (m->ret->fault_count == 0 || may_concern_all(m)) {
        return;
    }
    for (size_t i = 0; i < list->count && list->events[i]->at < m->ret->traffic_end; i++) {
        const struct page_facts *told = &list->events[i]->program.page;
        size_t k =
            told->sign == PAGE_DATA ? measure_page_find_call(&names, told->text) : PAGE_CALLS_MAX;
        if (k < PAGE_CALLS_MAX) {
            names.count += k == names.count;
            names.items[k] = told->text;
            add_answer(m, &calls[k], list->events[i]);
        }
    }
    for (size_t k = 0; k < names.count; k++) {
        const struct call_places *call = &calls[k];
        has_asked |= call->at_targets > 0;
        has_tried |= call->was_answered_since && call->at_targets > 2 * call->in_rounds;
        if (page->spared == nullptr && call->answers > 1 && call->was_answered_since &&
            call->node != NODE_NONE && !measure_presence_is_ever_hit(m, call->node)) {
            page->spared = arena_copy(m->arena, names.items[k], strlen(names.items[k]));
            page->spared_node = call->node;
        }
    }
    page->has_only_polled_targets = has_asked && !has_tried;
}
