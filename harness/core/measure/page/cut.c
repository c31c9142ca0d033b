/* Did the page take a part for a whole answer? A browser cannot know that one without a length or
   chunks was cut, and a proxy may give it a proper end. Only its length tells:

     bytes of one call    6000  6000  6000  ┤ kill ├ 3600  6000  6000

   A node may also break answers off by itself. Then short ones come between those of the usual
   length. */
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

static bool is_whole_later(const struct event_list *list, const bool *is_short, size_t place)
{
    for (size_t i = place + 1; i < list->count; i++) {
        if (!is_short[i] && is_whole_data(list->events[i]) &&
            list->events[i]->program.page.question == list->events[place]->program.page.question) {
            return true;
        }
    }
    return false;
}

/* Returns a relayed answer since the fault that is short, though a whole one follows. */
static const struct page_facts *find_dip(const struct measure_state *m,
                                         const struct event_list *list)
{
    const struct event_list past = {
        list->events, measure_events_before(list, (struct moment){.at = m->ret->first_fault})};
    const bool *is_exposed = ARENA_ARRAY(m->scratch, bool, past.count + 1);
    bool *is_short = ARENA_ARRAY(m->scratch, bool, list->count + 1);

    for (size_t i = list->count; i-- > past.count;) {
        const struct page_facts *answer = &list->events[i]->program.page;
        is_short[i] = is_whole_data(list->events[i]) && answer->is_relayed &&
                      answer->question != 0 && is_plainly_short(&past, is_exposed, answer);
        if (is_short[i] && is_whole_later(list, is_short, i)) {
            return answer;
        }
    }
    return nullptr;
}

void measure_page_find_cut(struct measure_state *m)
{
    const struct event_list *list = &m->events[EVENT_CLIENT];
    bool *is_exposed = ARENA_ARRAY(m->scratch, bool, list->count + 1);

    for (size_t i = 0; i < list->count; i++) {
        is_exposed[i] = is_whole_data(list->events[i]) && may_have_met_a_fault(m, list->events[i]);
    }
    const struct page_facts *cut = find_dip(m, list);
    for (size_t i = 0; i < list->count && cut == nullptr; i++) {
        const struct page_facts *answer = &list->events[i]->program.page;
        if (is_exposed[i] && answer->question != 0 && is_plainly_short(list, is_exposed, answer)) {
            cut = answer;
        }
    }
    if (cut != nullptr) {
        m->ret->page.maybe_cut = arena_copy(m->arena, cut->text, strlen(cut->text));
    }
}
