/* Does a page go without calls that were answered before the first fault? */
#include "core/measure/page/parts.h"

#include <string.h>

enum { UNANSWERED_FROM = 2 /* once, the page may only wait for its next turn to ask */ };
enum { HABIT_FROM = 3 /* answers between the warm-up and the first fault */ };

#define THAWING     (100 * NANOS_PER_MS)
/* Every browser waits for a processor now and then, and misses no answer for that. */
#define STARVED_MIN (250 * NANOS_PER_MS)

struct call_account {
    size_t made_before, made_since; /* after the warm-up, whatever they brought */
    size_t heads_before;
    bool has_no_heads; /* a stream, a font or the like, of whose answers only those after an absence
                     are told */
    nanos last_head, longest_pause; /* between two of those */
    struct absences {
        bool is_usual; /* there was one before the first fault */
        size_t since;  /* while a node could answer */
        size_t row;    /* since the last answer */
        size_t longest_row;
        size_t hiccup; /* the longest row that was over before the first fault */
        nanos last, last_began;
        nanos lasts_until; /* the end of a fault under which one was not made good; 0: none */
    } unanswered, failed;  /* A long poll is always late, which must not excuse that it fails. */
};

static void add_absence(const struct measure_state *m, struct absences *absences,
                        const struct event *event)
{
    size_t k = measure_dark_after(&m->dark_all, event->at - event->program.page.span);
    bool touches_dark = k < m->dark_all.count && m->dark_all.items[k].from < event->at;

    absences->is_usual |= event->at < m->ret->first_fault;
    absences->last = event->at;
    absences->last_began = event->at - event->program.page.span;
    absences->since += event->at >= m->ret->first_fault && !touches_dark;
    absences->row += !touches_dark;
    absences->longest_row =
        absences->row > absences->longest_row ? absences->row : absences->longest_row;
    /* The person waits for what is missing, so a short fault may leave no time for a second
       absence. A call is missed from its start, which may lie just before the fault. */
    for (size_t i = 0; !touches_dark && absences->lasts_until == 0 && i < m->ret->fault_count;
         i++) {
        const struct fault_record *fault = &m->ret->faults[i];
        if (fault->applied <= nanos_min(absences->last_began + QUIET_NS, event->at) &&
            absences->last_began < fault->cleared) {
            absences->lasts_until = fault->cleared;
        }
    }
}

/* A head has a span if it answers the very call that was missed. A node that thaws may answer
   before that is seen. */
static void end_row(const struct measure_state *m, struct absences *absences,
                    const struct event *head)
{
    bool is_before = head->at < m->ret->first_fault;

    if (head->program.page.span > 0 && head->at < absences->lasts_until - THAWING) {
        absences->lasts_until = 0;
    }
    absences->hiccup = is_before ? absences->longest_row : absences->hiccup;
    absences->row = 0;
}

static void add_head(const struct measure_state *m, struct call_account *call,
                     const struct event *head)
{
    nanos at = head->at;

    if (at < m->ret->first_fault && call->heads_before++ > 0) {
        call->longest_pause = nanos_max(call->longest_pause, at - call->last_head);
    }
    call->last_head = at;
    end_row(m, &call->unanswered, head);
    end_row(m, &call->failed, head);
}

/* One absence is enough if a poll has ended with it, and has left out turns since. */
static bool are_new(const struct measure_state *m, const struct call_account *call,
                    const struct absences *absences)
{
    bool has_ended = call->heads_before >= HABIT_FROM && absences->last > call->last_head &&
                     m->ret->traffic_end - absences->last_began > 2 * call->longest_pause;
    bool has_lasted = (call->heads_before > 0 || call->has_no_heads) && absences->lasts_until != 0;

    if (absences->is_usual) {
        return absences->hiccup > 0 &&
               absences->longest_row >= 2 * absences->hiccup + UNANSWERED_FROM;
    }
    return absences->since >= (has_ended || has_lasted ? 1 : UNANSWERED_FROM);
}

/* An absence before the fault excuses those after it, but it may have been the browser's own. */
static bool is_excuse_by_starving(const struct measure_state *m, const struct event *absence)
{
    const struct interval time = {absence->at - absence->program.page.span, absence->at};

    return absence->at < m->ret->first_fault &&
           measure_page_starved_time(m, time) >= nanos_max(STARVED_MIN, (time.to - time.from) / 2);
}

/* Fills in the account of each call that has a name, and returns them. */
static const struct call_account *keep_accounts(const struct measure_state *m,
                                                enum starving starving, nanos noticed,
                                                struct call_names *names)
{
    const struct event_list *list = &m->events[EVENT_CLIENT];
    struct call_account *calls = ARENA_ARRAY(m->scratch, struct call_account, PAGE_CALLS_MAX);

    for (size_t i = 0; i < list->count && list->events[i]->at < m->ret->traffic_end; i++) {
        const struct page_facts *told = &list->events[i]->program.page;
        if (told->sign != PAGE_UNANSWERED && told->sign != PAGE_ACCEPTED &&
            (told->sign != PAGE_DATA || told->bytes < 0)) {
            continue;
        }
        size_t k = measure_page_find_call(names, told->text);
        if (k == PAGE_CALLS_MAX) {
            continue;
        }
        names->count += k == names->count;
        names->items[k] = told->text;
        if (told->sign == PAGE_ACCEPTED) {
            add_head(m, &calls[k], list->events[i]);
            continue;
        }
        nanos begun = list->events[i]->at - told->span;
        calls[k].made_before += begun >= 0 && begun < m->ret->first_fault;
        calls[k].made_since += begun >= noticed;
        if (told->sign == PAGE_UNANSWERED &&
            (starving == STARVING_EXCUSES || !is_excuse_by_starving(m, list->events[i]))) {
            calls[k].has_no_heads |= told->question != 0;
            add_absence(m, &calls[k].unanswered, list->events[i]);
            if (told->bytes == 0) {
                add_absence(m, &calls[k].failed, list->events[i]);
            }
        }
    }
    return calls;
}

static const char *first_unanswered(const struct measure_state *m, const struct call_account *calls,
                                    const struct call_names *names)
{
    for (size_t k = 0; k < names->count; k++) {
        if (are_new(m, &calls[k], &calls[k].unanswered) ||
            are_new(m, &calls[k], &calls[k].failed)) {
            return arena_copy(m->arena, names->items[k], strlen(names->items[k]));
        }
    }
    return nullptr;
}

void measure_page_find_missed(struct measure_state *m)
{
    struct page_measurement *page = &m->ret->page;
    struct call_names names = {.count = 0};
    nanos noticed = nanos_add(m->ret->first_fault, QUIET_NS); /* by then the page knows of it */
    const struct call_account *calls = keep_accounts(m, STARVING_EXCUSES, noticed, &names);

    for (size_t k = 0; k < names.count; k++) {
        if (calls[k].made_before >= HABIT_FROM && calls[k].made_since == 0 &&
            noticed < m->ret->traffic_end - QUIET_NS) {
            page->abandoned = arena_copy(m->arena, names.items[k], strlen(names.items[k]));
        }
    }
    page->unanswered = first_unanswered(m, calls, &names);
    calls = keep_accounts(m, STARVING_COUNTS, noticed, &names);
    page->unexcused.unanswered = first_unanswered(m, calls, &names);
}
