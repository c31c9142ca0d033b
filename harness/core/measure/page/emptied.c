/* Do calls of a page that brought something before the first fault come back empty since, or not at
   all?

     GET /providers   412  412  412  412 ┤ fault ├ 2  2  2  2  2  2      bytes; no pass

   A heading over an empty list looks well, so people's waits do not show that. */
#include "core/measure/page/parts.h"

#include <string.h>

enum { HOLLOW_BYTES_MAX = 4 /* "[]", "{}", "null" */ };
enum { UNANSWERED_FROM = 2 /* once, the page may only wait for its next turn to ask */ };
enum { HABIT_FROM = 3 /* answers between the warm-up and the first fault */ };
enum { ROW_BEYOND_CHANCE = 10 };
enum { KIND_FULL, KIND_HOLLOW };

/* The sizes of the whole answers to one call, from its first full one on: a list may be empty at
   first, and then fill. */
struct call_history {
    int32_t *sizes;
    size_t count, capacity;
    size_t before;                  /* so many came before the first fault */
    int32_t shortest;               /* of the full ones among them */
    size_t made_before, made_since; /* after the warm-up, whatever they brought */
    struct absences {
        bool is_usual;    /* there was one before the first fault */
        size_t since;     /* while a node could answer */
    } unanswered, failed; /* A long poll is always late, which must not excuse that it fails. */
};

static void add_answer(struct arena *arena, struct call_history *call, int32_t bytes,
                       bool is_before)
{
    bool is_full = bytes > HOLLOW_BYTES_MAX;

    if (call->count == 0 && !(is_full && is_before)) {
        return;
    }
    if (is_full && is_before && (call->count == 0 || bytes < call->shortest)) {
        call->shortest = bytes;
    }
    ARENA_GROW(arena, call->sizes, call->count, call->capacity);
    call->sizes[call->count++] = bytes;
    call->before += is_before;
}

static void add_absence(const struct measure_state *m, struct absences *absences,
                        const struct event *event)
{
    size_t k = measure_dark_after(&m->dark_all, event->at - event->program.page.span);
    bool touches_dark = k < m->dark_all.count && m->dark_all.items[k].from < event->at;

    absences->is_usual |= event->at < m->ret->first_fault;
    absences->since += event->at >= m->ret->first_fault && !touches_dark;
}

static bool are_new(const struct absences *absences)
{
    return !absences->is_usual && absences->since >= UNANSWERED_FROM;
}

/* A page makes few calls, so this asks less than is asked of requests: where none was hollow
   before, their share counts as 1 / (before + 1), and chance must not explain the longest row. */
static bool has_first_row(const struct series *series)
{
    double chance = (double)(series->count - series->before);
    size_t row = 0;
    size_t longest = 0;

    for (size_t i = 0; i < series->count; i++) {
        if (series->kinds[i] == KIND_HOLLOW && i < series->before) {
            return false;
        }
        row = series->kinds[i] == KIND_HOLLOW ? row + 1 : 0;
        if (row > longest) {
            longest = row;
            chance /= (double)(series->before + 1);
        }
    }
    return longest >= ROW_BEYOND_CHANCE || (longest > 0 && chance < FALSE_DOUBT_LEVEL);
}

static bool has_emptied(struct arena *arena, const struct call_history *call, double level)
{
    uint8_t *kinds = ARENA_ARRAY(arena, uint8_t, call->count);
    const struct series series = {.kinds = kinds, .count = call->count, .before = call->before};

    for (size_t i = 0; i < call->count; i++) {
        bool is_hollow =
            call->sizes[i] <= HOLLOW_BYTES_MAX || call->sizes[i] < call->shortest / HOLLOW_PART;
        kinds[i] = is_hollow ? KIND_HOLLOW : KIND_FULL;
    }
    return has_first_row(&series) || measure_answers_have_grown(&series, 1U << KIND_HOLLOW, level);
}

void measure_page_find_emptied(struct measure_state *m)
{
    const struct event_list *list = &m->events[EVENT_CLIENT];
    struct call_history *calls = ARENA_ARRAY(m->scratch, struct call_history, PAGE_CALLS_MAX);
    struct page_measurement *page = &m->ret->page;
    struct call_names names = {.count = 0};
    nanos noticed = nanos_add(m->ret->first_fault, QUIET_NS); /* by then the page knows of it */

    for (size_t i = 0; i < list->count && list->events[i]->at < m->ret->traffic_end; i++) {
        const struct page_facts *told = &list->events[i]->program.page;
        if (told->sign != PAGE_UNANSWERED && (told->sign != PAGE_DATA || told->bytes < 0)) {
            continue;
        }
        size_t k = measure_page_find_call(&names, told->text);
        if (k == PAGE_CALLS_MAX) {
            continue;
        }
        names.count += k == names.count;
        names.items[k] = told->text;
        nanos begun = list->events[i]->at - told->span;
        calls[k].made_before += begun >= 0 && begun < m->ret->first_fault;
        calls[k].made_since += begun >= noticed;
        if (told->sign == PAGE_UNANSWERED) {
            add_absence(m, &calls[k].unanswered, list->events[i]);
            if (told->bytes == 0) {
                add_absence(m, &calls[k].failed, list->events[i]);
            }
        } else {
            add_answer(m->scratch, &calls[k], told->bytes,
                       list->events[i]->at < m->ret->first_fault);
        }
    }
    for (size_t k = 0; k < names.count; k++) {
        const struct call_history *call = &calls[k];
        if (call->made_before >= HABIT_FROM && call->made_since == 0 &&
            noticed < m->ret->traffic_end - QUIET_NS) {
            page->abandoned = arena_copy(m->arena, names.items[k], strlen(names.items[k]));
        }
        if (page->emptied == NULL &&
            has_emptied(m->scratch, call, FALSE_DOUBT_LEVEL / (double)names.count)) {
            page->emptied = arena_copy(m->arena, names.items[k], strlen(names.items[k]));
        } else if (page->unanswered == NULL &&
                   (are_new(&call->unanswered) || are_new(&call->failed))) {
            page->unanswered = arena_copy(m->arena, names.items[k], strlen(names.items[k]));
        }
    }
}
