/* Do calls of a page that brought something before the first fault come back empty since, or
   refused?

     GET /providers   412  412  412  412 ┤ fault ├ 2  2  2  2  2  2      bytes; no pass

   A heading over an empty list looks well, so people's waits do not show that. */
#include "base/text.h"
#include "core/measure/answers/answers.h"
#include "core/measure/page/parts.h"

#include <string.h>

enum { HOLLOW_BYTES_MAX = 4 /* "[]", "{}", "null" */ };
enum { HOLLOW_LINE_MAX = 6 /* with the end of a line; "false" is as short */ };
enum { ROW_BEYOND_CHANCE = 10 };
enum { TRIES_OF_A_TAB = 2 /* It may be refused, and renew its session. */ };
enum { GROWN_FROM = 3 /* so many long answers in a row */ };
enum { KIND_FULL, KIND_HOLLOW };

/* The sizes of the whole answers to one call, from its first full one on: a list may be empty at
   first, and then fill. */
struct call_history {
    const char *name;
    uint32_t question; /* 0: all of them together */
    struct call_answer {
        nanos at;
        int32_t bytes;
        uint16_t node;
    } *answers;
    size_t count, capacity;
    size_t before;    /* so many came before the first fault */
    int32_t shortest; /* of the full ones among them */
};

static void add_answer(struct arena *arena, struct call_history *call, struct call_answer answer,
                       bool is_before)
{
    int32_t bytes = answer.bytes;
    bool is_full = bytes > HOLLOW_BYTES_MAX;

    if (call->count == 0 && !(is_full && is_before)) {
        return;
    }
    if (is_full && is_before && (call->count == 0 || bytes < call->shortest)) {
        call->shortest = bytes;
    }
    ARENA_GROW(arena, call->answers, call->count, call->capacity);
    call->answers[call->count++] = answer;
    call->before += is_before;
}

/* A page makes few calls, so this asks less than is asked of requests: where none was hollow
   before, their share counts as 1 / (before + 1), and chance must not explain the longest row.
   However short the past, it explains no more than a few tries of each tab. */
static bool has_first_row(const struct series *series, size_t tabs)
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
    return longest >= ROW_BEYOND_CHANCE || longest > TRIES_OF_A_TAB * tabs ||
           (longest > 0 && chance < FALSE_DOUBT_LEVEL);
}

/* Faults may be too short for a row. Did one node give all the hollow bodies, and no other body?
   One is enough if a full one follows, since then the list has not just run empty. Heads are of no
   node here: a follower may rightly refuse all. */
static bool has_empty_node(const struct call_history *call, const uint8_t *kinds)
{
    const uint8_t *first = memchr(kinds, KIND_HOLLOW, call->count);

    if (first == nullptr || first < kinds + call->before || first == kinds + call->count - 1) {
        return false;
    }
    uint16_t node = call->answers[first - kinds].node;
    for (size_t i = 0; i < call->count; i++) {
        if ((call->answers[i].node == node) != (kinds[i] == KIND_HOLLOW)) {
            return false;
        }
    }
    return node != NODE_NONE;
}

static bool is_under_fault(const struct measurement *ret, nanos at)
{
    for (size_t i = 0; i < ret->fault_count; i++) {
        if (ret->faults[i].opens && ret->faults[i].applied <= at && at < ret->faults[i].cleared) {
            return true;
        }
    }
    return false;
}

/* Do hollow answers form a row once those between the faults are left out? */
static bool has_row_across_faults(const struct measure_state *m, const struct call_history *call,
                                  const uint8_t *kinds)
{
    size_t row = 0;

    if (memchr(kinds, KIND_HOLLOW, call->before) != nullptr) {
        return false;
    }
    for (size_t i = call->before; i < call->count; i++) {
        if (is_under_fault(m->ret, call->answers[i].at)) {
            row = kinds[i] == KIND_HOLLOW ? row + 1 : 0;
        }
        if (row > (size_t)TRIES_OF_A_TAB * m->scenario->client.page.tabs) {
            return true;
        }
    }
    return false;
}

/* Drops the first answers if they are hollow beside all later ones before the fault. */
static void forget_outgrown(struct call_history *call)
{
    int32_t longest = 0;
    int32_t shortest = INT32_MAX;
    size_t first = 0;

    while (first < call->before &&
           (first == 0 || call->answers[first].bytes / HOLLOW_PART <= longest)) {
        longest = (int32_t)nanos_max(longest, call->answers[first++].bytes);
    }
    for (size_t i = first; i < call->before; i++) {
        shortest = (int32_t)nanos_min(shortest, call->answers[i].bytes);
    }
    if (first + GROWN_FROM <= call->before && longest < shortest / HOLLOW_PART) {
        call->answers += first;
        call->count -= first;
        call->before -= first;
        call->shortest = shortest;
    }
}

static bool has_emptied(const struct measure_state *m, const struct call_history *call,
                        double level)
{
    uint8_t *kinds = ARENA_ARRAY(m->scratch, uint8_t, call->count);
    const struct series series = {.kinds = kinds, .count = call->count, .before = call->before};

    for (size_t i = 0; i < call->count; i++) {
        bool is_hollow =
            call->answers[i].bytes <=
                (call->shortest > 2 * HOLLOW_LINE_MAX ? HOLLOW_LINE_MAX : HOLLOW_BYTES_MAX) ||
            call->answers[i].bytes < call->shortest / HOLLOW_PART;
        kinds[i] = is_hollow ? KIND_HOLLOW : KIND_FULL;
    }
    return has_empty_node(call, kinds) || has_row_across_faults(m, call, kinds) ||
           has_first_row(&series, m->scenario->client.page.tabs) ||
           measure_answers_have_grown(&series, 1U << KIND_HOLLOW, level);
}

/* Answers are compared in each of these ways. A page need not read a body, and a 204 has none, so
   heads count too. One path may take all kinds of questions, as with GraphQL. */
static const struct call_view {
    bool of_heads, by_question;
} views[] = {{false, false}, {true, false}, {false, true}, {true, true}};

/* A head counts as a full answer or an empty one. Returns -1 if the sign tells of no answer. */
static int32_t size_in(struct call_view view, const struct page_facts *told)
{
    if (!view.of_heads) {
        return told->sign == PAGE_DATA || told->sign == PAGE_SERVED ? told->bytes : -1;
    }
    return told->sign == PAGE_ACCEPTED ? INT32_MAX : told->sign == PAGE_REFUSED ? 0 : -1;
}

static size_t find_histories(const struct measure_state *m, struct call_view view,
                             struct call_history *calls)
{
    const struct event_list *list = &m->events[EVENT_CLIENT];
    size_t count = 0;

    for (size_t i = 0; i < list->count && list->events[i]->at < m->ret->traffic_end; i++) {
        const struct page_facts *told = &list->events[i]->program.page;
        uint32_t question = view.by_question ? told->question : 0;
        bool is_before = list->events[i]->at < m->ret->first_fault;
        size_t k = 0;
        if (size_in(view, told) < 0) {
            continue;
        }
        while (k < count &&
               (calls[k].question != question || !text_equal(calls[k].name, told->text))) {
            k++;
        }
        if (k == count && is_before && count < PAGE_CALLS_MAX) {
            calls[count++] = (struct call_history){.name = told->text, .question = question};
        }
        if (k < count) {
            const struct call_answer answer = {
                .at = list->events[i]->at,
                .bytes = size_in(view, told),
                .node = view.of_heads ? NODE_NONE : list->events[i]->node,
            };
            add_answer(m->scratch, &calls[k], answer, is_before);
        }
    }
    return count;
}

void measure_page_find_emptied(struct measure_state *m)
{
    struct call_history *calls = ARENA_ARRAY(m->scratch, struct call_history, PAGE_CALLS_MAX);

    for (size_t i = 0; i < sizeof views / sizeof views[0]; i++) {
        size_t count = find_histories(m, views[i], calls);
        for (size_t k = 0; k < count; k++) {
            forget_outgrown(&calls[k]);
            if (has_emptied(m, &calls[k], FALSE_DOUBT_LEVEL / (double)count)) {
                m->ret->page.emptied = arena_copy(m->arena, calls[k].name, strlen(calls[k].name));
                return;
            }
        }
    }
}
