/* How long did people wait each time, and what did they see meanwhile?

   A repetition lasts until the person has what they came for, however often they try and reload:

     signs    began  done     began  broken        reloaded  blank  waiting  done
     waits      ├─────┤         ├──────────────────────────────────────────────┤
     page     ──────── well ───────────┤ broken ───────────────┤ blank ┤ broken ┤ well

   While the wait is not longer than allowed, only an error makes the page unwell. */
#include "core/measure/page/parts.h"

#include <string.h>

static nanos overlap_of(struct interval a, struct interval b)
{
    return nanos_max(nanos_min(a.to, b.to) - nanos_max(a.from, b.from), 0);
}

nanos measure_page_light_time(const struct measure_state *m, struct interval time)
{
    nanos light = time.to - time.from;

    for (size_t i = measure_dark_after(&m->dark_all, time.from);
         i < m->dark_all.count && m->dark_all.items[i].from < time.to; i++) {
        light -= overlap_of(time, m->dark_all.items[i]);
    }
    return light;
}

/* Nobody knows when within a span the browser starved, so as much as fits counts. */
nanos measure_page_starved_time(const struct measure_state *m, struct interval time)
{
    const struct event_list *list = &m->events[EVENT_CLIENT];
    nanos starved = 0;

    for (size_t i = measure_events_before(list, (struct moment){.at = time.from}); i < list->count;
         i++) {
        const struct event *event = list->events[i];
        const struct page_facts *told = &event->program.page;
        if (told->sign != PAGE_STARVED) {
            continue;
        }
        struct interval span = {.from = event->at - told->span, .to = event->at};
        starved += nanos_min(told->length, overlap_of(time, span));
        if (event->at >= time.to) {
            break;
        }
    }
    return starved;
}

/* One repetition while its signs are gone through. */
struct sign_walk {
    struct request_record record;
    struct repetition repetition;
    nanos now;
    enum page_sign look;
    const struct page_facts *flaw; /* that was told last, nullptr */
    const struct page_facts *main_flaw;
    nanos held[REASONS]; /* for so long each flaw was the one told last */
};

static void pass_time(struct measure_state *m, struct sign_walk *walk, nanos to)
{
    struct page_measurement *page = &m->ret->page;
    nanos overdue = walk->record.due + measure_page_allowed_wait(m);
    nanos from = walk->look == PAGE_BROKEN ? walk->now : nanos_max(walk->now, overdue);

    if (to <= walk->now) {
        return;
    }
    if (from < to) {
        walk->repetition.unwell_from = nanos_min(walk->repetition.unwell_from, from);
        if (walk->look == PAGE_BROKEN) {
            walk->repetition.error_at = nanos_min(walk->repetition.error_at, from);
            walk->record.failed = true;
        }
        page->stretches[page->stretch_count++] = (struct page_stretch){
            .from = from,
            .to = to,
            .tab = walk->record.client,
            .look = walk->look == PAGE_BLANK ? PAGE_BLANK : PAGE_BROKEN,
        };
    }
    if (walk->flaw != nullptr) {
        nanos *held = &walk->held[walk->flaw->reason];
        *held += measure_page_light_time(m, (struct interval){walk->now, to});
        if (walk->main_flaw == nullptr || *held > walk->held[walk->main_flaw->reason]) {
            walk->main_flaw = walk->flaw;
        }
    }
    walk->now = to;
}

/* Goes from the sign `began` to the tab's next `done`, or to the end of traffic. */
static void follow(struct measure_state *m, struct sign_walk *walk, size_t began)
{
    const struct event_list *list = &m->events[EVENT_CLIENT];

    for (size_t i = began + 1; i < list->count && list->events[i]->at < m->ret->traffic_end; i++) {
        const struct event *event = list->events[i];
        enum page_sign sign = event->program.page.sign;
        if (event->program.client != walk->record.client || sign < PAGE_BEGAN || sign > PAGE_FLAW) {
            continue;
        }
        pass_time(m, walk, event->at);
        if (sign == PAGE_DONE || sign == PAGE_BEGAN) {
            walk->record.outcome = sign == PAGE_DONE ? OUTCOME_ANSWER : OUTCOME_UNFINISHED;
            walk->record.node = event->node;
            return;
        }
        if (sign == PAGE_RELOADED) {
            walk->record.failed |= event->at > 0;
            walk->repetition.reloaded_at = event->at;
        } else if (sign == PAGE_FLAW) {
            walk->flaw = &event->program.page;
        } else {
            walk->look = sign;
        }
    }
    pass_time(m, walk, m->ret->traffic_end);
}

/* A node that is dead has answered nobody. */
static bool may_be_held_to_the_end(const struct measurement *ret, const struct event *done)
{
    for (size_t i = 0; i < ret->fault_count; i++) {
        const struct fault_record *fault = &ret->faults[i];
        if (fault->cleared >= ret->traffic_end && fault->confirmed_by != CONFIRMED_BY_EXIT &&
            measure_page_may_be_at_target(fault, done)) {
            return true;
        }
    }
    return false;
}

/* The driver lets the last repetition go on for a moment past the end. Faults end then too, so what
   comes from their nodes shows nothing. */
static bool is_ever_done(const struct measure_state *m, size_t began)
{
    const struct event_list *list = &m->events[EVENT_CLIENT];

    for (size_t i = began; i < list->count; i++) {
        const struct event *event = list->events[i];
        if (event->program.page.sign == PAGE_DONE &&
            event->program.client == list->events[began]->program.client) {
            return event->at < m->ret->traffic_end || !may_be_held_to_the_end(m->ret, event);
        }
    }
    return false;
}

static void add_repetition(struct measure_state *m, size_t began)
{
    const struct event *event = m->events[EVENT_CLIENT].events[began];
    struct measurement *ret = m->ret;
    nanos due = nanos_max(event->at, 0);
    nanos allowed = measure_page_allowed_wait(m);
    struct sign_walk walk = {
        .record = {.due = due,
                   .started = due,
                   .request = (uint32_t)ret->request_count,
                   .disturbance = DISTURBANCE_NONE,
                   .client = event->program.client,
                   .node = NODE_NONE,
                   .outcome = OUTCOME_UNFINISHED,
                   .maybe_cached = true}, /* no log of a node knows it by a number */
        .repetition = {.error_at = NANOS_NEVER,
                       .reloaded_at = NANOS_NEVER,
                       .unwell_from = NANOS_NEVER,
                       .is_early = event->program.page.is_early},
        .now = due,
        .look = PAGE_WAITING,
    };
    struct request_record *record = &walk.record;
    struct repetition *repetition = &walk.repetition;

    follow(m, &walk, began);
    bool is_harmed = record->failed || repetition->unwell_from != NANOS_NEVER;
    bool is_done = record->outcome == OUTCOME_ANSWER;
    if (walk.now == due || (!is_done && !is_harmed)) {
        const struct interval time = {due, walk.now};
        ret->page.open_wait = nanos_max(ret->page.open_wait, measure_page_light_time(m, time));
        if (!is_ever_done(m, began)) {
            ret->page.unended_wait =
                nanos_max(ret->page.unended_wait,
                          measure_page_light_time(m, time) - measure_page_starved_time(m, time));
        }
        return; /* it was over in the warm-up, or had hardly begun at the end */
    }
    record->ended = walk.now;
    record->failed |= !is_done;
    record->success = !record->failed;
    record->outcome = is_done && record->failed ? OUTCOME_CLIENT_ERROR : record->outcome;
    repetition->wait = measure_page_light_time(m, (struct interval){due, record->ended});
    repetition->starved = measure_page_starved_time(m, (struct interval){due, record->ended});
    if (repetition->error_at != NANOS_NEVER) {
        repetition->starved_before_error =
            measure_page_starved_time(m, (struct interval){due, repetition->error_at});
    }
    repetition->is_error_excused =
        repetition->error_at == NANOS_NEVER ||
        measure_dark_excuses(&m->dark_all, repetition->error_at, allowed);
    record->unavoidable = is_harmed && repetition->is_error_excused &&
                          repetition->wait <= allowed &&
                          measure_dark_excuses(&m->dark_all, record->ended, allowed);
    record->disturbed = is_harmed && !record->unavoidable;
    if (walk.main_flaw != nullptr) {
        const char *text = walk.main_flaw->text;
        repetition->flaw = walk.main_flaw->reason;
        repetition->flaw_text = arena_copy(m->arena, text, strlen(text));
    }
    ret->page.repetitions[ret->request_count] = *repetition;
    ret->requests[ret->request_count++] = *record;
}

void measure_page_repetitions(struct measure_state *m)
{
    const struct event_list *list = &m->events[EVENT_CLIENT];
    struct measurement *ret = m->ret;

    ret->requests = ARENA_ARRAY(m->arena, struct request_record, list->count + 1);
    ret->page.repetitions = ARENA_ARRAY(m->arena, struct repetition, list->count + 1);
    ret->page.stretches = ARENA_ARRAY(m->arena, struct page_stretch, list->count + 1);
    /* Dark time is found for the entries of the mix that requests use: here the only one. */
    ret->request_count = 1;
    measure_dark_find(m);
    ret->request_count = 0;
    for (size_t i = 0; i < list->count; i++) {
        const struct event *event = list->events[i];
        if (event->program.page.sign == PAGE_BEGAN) {
            add_repetition(m, i);
        } else if (event->program.page.sign == PAGE_UNREPEATED) {
            ret->page.is_unrepeated = true;
        } else if (event->program.page.sign == PAGE_UNWELCOME) {
            const char *text = event->program.page.text;
            ret->page.unwelcome = arena_copy(m->arena, text, strlen(text));
        } else if (event->program.page.sign == PAGE_UNCLICKED) {
            const struct interval since_fault = {event->at - event->program.page.span, event->at};
            ret->page.has_unclicked = true;
            ret->page.starved_unclicked = measure_page_starved_time(m, since_fault);
        }
    }
    if (ret->first_fault < ret->traffic_end) {
        ret->page.starved_since_fault =
            measure_page_starved_time(m, (struct interval){ret->first_fault, ret->traffic_end});
    }
}
