/* Did the page take a part for a whole answer? A browser cannot know that one without a length or
   chunks was cut, and a proxy may give it a proper end. Only its length tells:

     bytes of one call    6000  6000  6000  ┤ kill ├ 3600  6000  6000
 */
#include "core/measure/answers/lengths.h"
#include "core/measure/page/parts.h"

#include <string.h>

static bool is_whole_data(const struct event *event)
{
    return event->program.page.sign == PAGE_DATA && event->program.page.bytes > 0;
}

/* Was it under way at a target when a fault struck? */
static bool may_have_met_a_fault(const struct measure_state *m, const struct event *event)
{
    for (size_t i = 0; i < m->ret->fault_count; i++) {
        const struct fault_record *fault = &m->ret->faults[i];
        if (event->at >= fault->applied &&
            event->at - event->program.page.span <= fault->effective &&
            fault->effective != NANOS_NEVER && measure_page_may_be_at_target(fault, event)) {
            return true;
        }
    }
    return false;
}

/* Is it farther below the answers to its question that met no fault than these differ? */
static bool is_plainly_short(const struct event_list *list, const bool *is_exposed,
                             const struct page_facts *answer)
{
    int64_t least = INT64_MAX;
    int64_t most = 0;
    size_t count = 0;

    for (size_t i = 0; i < list->count; i++) {
        const struct page_facts *other = &list->events[i]->program.page;
        if (!is_exposed[i] && is_whole_data(list->events[i]) &&
            other->question == answer->question) {
            least = other->bytes < least ? other->bytes : least;
            most = other->bytes > most ? other->bytes : most;
            count++;
        }
    }
    return count > 1 &&
           measure_answers_is_far_below((uint64_t)answer->bytes, (uint32_t)least, (uint32_t)most);
}

void measure_page_find_cut(struct measure_state *m)
{
    const struct event_list *list = &m->events[EVENT_CLIENT];
    bool *is_exposed = ARENA_ARRAY(m->scratch, bool, list->count + 1);

    for (size_t i = 0; i < list->count; i++) {
        is_exposed[i] = is_whole_data(list->events[i]) && may_have_met_a_fault(m, list->events[i]);
    }
    for (size_t i = 0; i < list->count && m->ret->page.maybe_cut == nullptr; i++) {
        const struct page_facts *answer = &list->events[i]->program.page;
        if (is_exposed[i] && answer->question != 0 && is_plainly_short(list, is_exposed, answer)) {
            m->ret->page.maybe_cut = arena_copy(m->arena, answer->text, strlen(answer->text));
        }
    }
}
