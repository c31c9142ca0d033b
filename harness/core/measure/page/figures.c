/* What does the whole run of a page measure, and what do reports show of it? */
#include "core/measure/page/parts.h"

#include <string.h>

static void fill_waits(struct measurement *ret)
{
    for (size_t i = 0; i < ret->request_count; i++) {
        const struct repetition *repetition = &ret->page.repetitions[i];
        ret->metrics[METRIC_PAGE_WAIT] =
            measure_figures_worse(ret->metrics[METRIC_PAGE_WAIT], figure_of(repetition->wait));
        ret->page.starved_max = nanos_max(ret->page.starved_max, repetition->starved);
    }
}

/* Shares are rounded up, so that no moment that was not well gets lost. */
static int64_t share_of(const struct measure_state *m, enum page_sign look, nanos from)
{
    const struct page_measurement *page = &m->ret->page;
    int64_t all_us = (m->ret->traffic_end - from) / NANOS_PER_US * m->scenario->client.page.tabs;
    nanos sum = 0;

    for (size_t i = 0; i < page->stretch_count; i++) {
        const struct page_stretch *stretch = &page->stretches[i];
        sum +=
            stretch->look == look ? nanos_max(0, stretch->to - nanos_max(stretch->from, from)) : 0;
    }
    return all_us == 0 ? 0 : (sum / NANOS_PER_US * RATIO_ONE + all_us - 1) / all_us;
}

static struct page_shares shares_since(const struct measure_state *m, nanos from)
{
    int64_t broken = share_of(m, PAGE_BROKEN, from);
    int64_t blank = share_of(m, PAGE_BLANK, from);

    return (struct page_shares){.broken = broken,
                                .blank = blank,
                                .well =
                                    broken + blank < RATIO_ONE ? RATIO_ONE - broken - blank : 0};
}

/* A reload that dark time forced may have cured a page that would never have come back. Then it is
   not known that none was needed. */
static void fill_counts(struct measure_state *m)
{
    const struct event_list *list = &m->events[EVENT_CLIENT];
    struct measurement *ret = m->ret;
    int64_t told[REASONS] = {};
    int64_t needed = 0;
    int64_t reloads = 0;

    for (size_t i = 0; i < list->count && list->events[i]->at < ret->traffic_end; i++) {
        const struct page_facts *facts = &list->events[i]->program.page;
        nanos at = list->events[i]->at;
        if (facts->sign == PAGE_FLAW && told[facts->reason]++ == 0) {
            ret->page.first_told[facts->reason] =
                arena_copy(m->arena, facts->text, strlen(facts->text));
        }
        if (facts->sign == PAGE_RELOADED && at > 0) {
            reloads++;
            needed += !measure_dark_excuses(&m->dark_all, at, measure_page_allowed_wait(m));
        }
    }
    if (ret->request_count == 0 && told[REASON_PAGE_REQUEST_LOOP] == 0) {
        return; /* Without a repetition a count of 0 says nothing; a loop may be why none ended. */
    }
    if (needed > 0 || reloads == 0) {
        ret->metrics[METRIC_PAGE_RELOADS] = figure_of(needed);
    }
    ret->metrics[METRIC_PAGE_INVENTED] = figure_of(told[REASON_PAGE_INVENTS]);
    ret->metrics[METRIC_PAGE_LOOPS] = figure_of(told[REASON_PAGE_REQUEST_LOOP]);
}

static void keep_notes(struct measure_state *m)
{
    const struct event_list *list = &m->events[EVENT_CLIENT];
    struct page_measurement *page = &m->ret->page;

    page->notes = ARENA_ARRAY(m->arena, struct page_note, PAGE_NOTES_MAX);
    for (size_t i = 0; i < list->count; i++) {
        const struct event *event = list->events[i];
        enum page_sign sign = event->program.page.sign;
        const char *text = event->program.page.text;
        bool is_note = (sign == PAGE_CONSOLE || sign == PAGE_FAILED || sign == PAGE_RELOADED) &&
                       event->at >= 0 && event->at < m->ret->traffic_end;
        if (is_note && page->note_count == PAGE_NOTES_MAX) {
            page->notes_left_out++;
        } else if (is_note || sign >= PAGE_BEFORE) {
            *(is_note ? &page->notes[page->note_count++] : &page->pictures[sign - PAGE_BEFORE]) =
                (struct page_note){.at = event->at,
                                   .text = arena_copy(m->arena, text, strlen(text)),
                                   .tab = event->program.client,
                                   .sign = sign};
        }
    }
}

void measure_page_figures(struct measure_state *m)
{
    struct figure *metrics = m->ret->metrics;

    keep_notes(m);
    m->ret->page.ends_in_failure = measure_page_ends_in_failure(m);
    measure_page_find_sources(m);
    measure_page_find_cut(m);
    measure_page_find_early_data(m);
    measure_page_find_emptied(m);
    measure_page_find_missed(m);
    measure_page_find_unsent(m);
    measure_page_find_bystander(m);
    measure_page_find_sitting_out(m);
    measure_page_find_spared(m);
    measure_page_find_lag(m);
    measure_page_find_queue(m);
    fill_counts(m);
    if (m->ret->request_count == 0) {
        return;
    }
    struct page_shares shares = shares_since(m, 0);
    metrics[METRIC_PAGE_BROKEN] = figure_of(shares.broken);
    metrics[METRIC_PAGE_BLANK] = figure_of(shares.blank);
    metrics[METRIC_PAGE_WELL] = figure_of(shares.well);
    if (m->ret->settled < m->ret->traffic_end) {
        m->ret->page.since_settled = shares_since(m, m->ret->settled);
    }
    fill_waits(m->ret);
}
