/* Did a page take its task for done, although its write went only to a node that could not answer?
   A page that sends its order and moves on to say thanks never learns of that, and gives the call
   up too soon for it to be missed.

     repetition   ├── POST at primary ×── GET at backup ── done ──┤
     primary      ────┤ unable ─────────────────────────────────────────├──                    */
#include "core/measure/page/parts.h"

#include <string.h>

static bool is_at_unable_node(const struct measure_state *m, const struct event *event)
{
    nanos since = 0;

    return event->node < m->scenario->node_count &&
           measure_ability_at(m, event->node, event->at, &since) == ABILITY_UNABLE;
}

/* Looks at what its tab told from the event `first` on, which begins the repetition of the failure:
   until the next one has begun, and the node is back. */
static bool was_left_undone(const struct measure_state *m, size_t first,
                            const struct event *failure)
{
    const struct event_list *list = &m->events[EVENT_CLIENT];
    bool is_done = false;
    bool is_over = false;

    for (size_t i = first + 1; i < list->count; i++) {
        const struct event *event = list->events[i];
        const struct page_facts *told = &event->program.page;
        nanos since = 0;
        if (event->program.client != failure->program.client) {
            continue;
        }
        if (is_over && measure_ability_at(m, failure->node, event->at, &since) != ABILITY_UNABLE) {
            break;
        }
        bool may_have_landed =
            told->sign == PAGE_DATA || (told->sign == PAGE_FAILED && !is_at_unable_node(m, event));
        if (may_have_landed && measure_page_is_write(told->text)) {
            return false;
        }
        is_done |= !is_over && told->sign == PAGE_DONE;
        is_over |= told->sign == PAGE_BEGAN;
    }
    return is_done && is_over;
}

void measure_page_find_unsent(struct measure_state *m)
{
    const struct event_list *list = &m->events[EVENT_CLIENT];
    struct page_measurement *page = &m->ret->page;
    size_t *began = ARENA_ARRAY(m->scratch, size_t, m->scenario->client.page.tabs + 1);

    for (size_t i = 0; m->scenario->client.page.changes == nullptr && page->unanswered == nullptr &&
                       i < list->count;
         i++) {
        const struct event *event = list->events[i];
        const struct page_facts *told = &event->program.page;
        if (told->sign == PAGE_BEGAN) {
            began[event->program.client] = i;
        } else if (told->sign == PAGE_FAILED && measure_page_is_write(told->text) &&
                   event->at >= m->ret->first_fault && is_at_unable_node(m, event) &&
                   was_left_undone(m, began[event->program.client], event)) {
            /* The text goes on behind the method and the path, with the place and the failure. */
            size_t path = strcspn(told->text, "/");
            page->unanswered =
                arena_copy(m->arena, told->text, path + strcspn(told->text + path, " "));
        }
    }
}
