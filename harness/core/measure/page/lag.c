/* Does a figure that a stream feeds keep its pace? If each change comes a little too late to keep
   it, people see ever older figures.

     due      1  2  3  4  5  6  7  8  9
     shown    1  2  3        4        5       at the time of 9

   A page that asks anew, or opens another stream, gets what is current, unless its polls queue up.
 */
#include "core/measure/page/parts.h"

#include "core/measure/streams/streams.h"

#define TIMED_WITHIN_NS (50 * NANOS_PER_MS)

/* The changes of the figure in one tab. */
struct figure_changes {
    nanos first, last; /* before the first fault */
    nanos count;
    nanos latest;
    nanos stream_since; /* the call that brought the latest data; NANOS_NEVER: it has ended */
    nanos lag;
    bool was_overdue; /* Once, that is an outage. */
};

static void see_change(const struct measure_state *m, struct figure_changes *seen, nanos at)
{
    nanos wait = at - seen->latest;
    bool is_overdue = wait > measure_page_allowed_wait(m);

    if (at < m->ret->first_fault) {
        seen->first = seen->count++ == 0 ? at : seen->first;
        seen->last = at;
    } else if (seen->stream_since > seen->latest) {
        seen->lag = 0;
    } else if (!is_overdue || seen->was_overdue) {
        nanos pace = nanos_max(m->scenario->client.page.every,
                               (seen->last - seen->first) / nanos_max(seen->count - 1, 1));
        seen->lag = measure_lag_after(seen->lag, wait, pace);
    }
    seen->latest = at;
    seen->was_overdue = is_overdue;
}

/* Returns by how much the last polls of a call have grown, each begun before the one before it was
   answered and longer than that; 0 if too few did. */
static nanos growth_of_polls(const struct measure_state *m, uint32_t tab)
{
    enum { GROWN_FROM = 4 };
    const struct event_list *list = &m->events[EVENT_CLIENT];
    const struct event *last = nullptr;
    const struct event *later = nullptr;
    size_t row = 0;

    for (size_t i = list->count; i-- > 0 && list->events[i]->at >= m->ret->first_fault;) {
        const struct event *event = list->events[i];
        const struct page_facts *told = &event->program.page;
        if (event->program.client != tab || told->sign != PAGE_DATA || told->bytes < 0 ||
            event->at >= m->ret->traffic_end ||
            (last != nullptr && told->question != last->program.page.question)) {
            continue;
        }
        if (later != nullptr && (later->program.page.span <= told->span ||
                                 later->at - later->program.page.span >= event->at)) {
            break;
        }
        /* Calls that were made at once are no polls. */
        row +=
            later != nullptr && (later->at - later->program.page.span) - (event->at - told->span) >
                                    m->scenario->client.page.every / 2;
        last = last != nullptr ? last : event;
        later = event;
    }
    return row >= GROWN_FROM ? last->program.page.span - later->program.page.span : 0;
}

/* The browser may time an event of a stream a moment later than the change that it brought about,
   which then must not be taken for the fruit of some poll before it. */
static const struct event *find_late_event(const struct event_list *list, size_t change)
{
    const struct event *done = list->events[change];

    for (size_t i = change + 1; i < list->count && list->events[i]->at - done->at < TIMED_WITHIN_NS;
         i++) {
        const struct event *event = list->events[i];
        if (event->program.client == done->program.client &&
            event->program.page.sign == PAGE_DATA && event->program.page.bytes < 0) {
            return event;
        }
    }
    return nullptr;
}

static struct lag find_lag(const struct measure_state *m, enum starving starving)
{
    const struct event_list *list = &m->events[EVENT_CLIENT];
    struct lag worst = {};

    for (uint32_t tab = 0; tab < m->scenario->client.page.tabs; tab++) {
        struct figure_changes seen = {.stream_since = NANOS_NEVER};
        for (size_t i = 0; i < list->count && list->events[i]->at < m->ret->traffic_end; i++) {
            const struct event *event = list->events[i];
            const struct page_facts *told = &event->program.page;
            if (event->program.client == tab && told->sign == PAGE_DATA) {
                seen.stream_since = told->bytes < 0 ? event->at - told->span : NANOS_NEVER;
            } else if (event->program.client == tab && told->sign == PAGE_DONE) {
                const struct event *late =
                    seen.stream_since == NANOS_NEVER ? find_late_event(list, i) : nullptr;
                seen.stream_since =
                    late != nullptr ? late->at - late->program.page.span : seen.stream_since;
                see_change(m, &seen, event->at);
                worst.most = nanos_max(worst.most, seen.lag);
            } else if (told->sign == PAGE_STARVED && starving == STARVING_EXCUSES) {
                /* A browser that starves draws fewer figures, and those are new. */
                seen.lag = nanos_max(0, seen.lag - told->length);
            }
        }
        worst.at_end = nanos_max(worst.at_end, nanos_max(seen.lag, growth_of_polls(m, tab)));
    }
    worst.most = nanos_max(worst.most, worst.at_end);
    return worst;
}

void measure_page_find_lag(struct measure_state *m)
{
    if (m->scenario->client.page.changes != nullptr) {
        m->ret->streams.lag = find_lag(m, STARVING_EXCUSES);
        m->ret->page.unexcused.lag = find_lag(m, STARVING_COUNTS);
    }
}
