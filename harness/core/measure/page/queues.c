/* Was a call, or the whole task, still getting slower when the run ended? Then any bound on waits
   holds only in a run that is short enough.

     GET /seats   ├┤  ├┤  ┤ fault ├  ├─┤  ├──┤  ├───┤  ├────┤  ├─────┤  ├──────┤  ┤ end */
#include "base/text.h"
#include "core/measure/page/parts.h"
#include "core/trend.h"

#include <string.h>

/* Chance puts so many answers in order once in 720 runs. Fewer do if each step is steep. */
enum { ROW_MIN = 6, STEEP_ROW_MIN = 4 };

/* A lesser rise may be that of a busy browser. */
#define RISE_MIN (250 * NANOS_PER_MS)

static bool is_whole_answer(const struct event *event)
{
    return event->program.page.sign == PAGE_DATA && event->program.page.bytes >= 0;
}

/* Gives the mean times of the call in equal parts of the time since the first fault. */
static size_t collect_times(const struct measure_state *m, const char *call,
                            struct trend_point *points)
{
    const struct event_list *list = &m->events[EVENT_CLIENT];
    nanos from = m->ret->first_fault;
    nanos step = (m->ret->traffic_end - from) / TREND_POINTS_MAX;
    size_t i = measure_events_before(list, (struct moment){.at = from});
    size_t count = 0;

    for (nanos part = 1; part <= TREND_POINTS_MAX; part++) {
        nanos to = from + part * step;
        nanos sum = 0;
        int64_t answers = 0;
        for (; i < list->count && list->events[i]->at < to; i++) {
            if (is_whole_answer(list->events[i]) &&
                text_equal(list->events[i]->program.page.text, call)) {
                sum += list->events[i]->program.page.span;
                answers++;
            }
        }
        if (answers > 0) {
            points[count++] = (struct trend_point){.at = to, .value = sum / answers};
        }
    }
    return count;
}

/* Gives the last waits of a tab since the first fault. */
static size_t collect_waits(const struct measurement *ret, uint32_t tab, enum starving starving,
                            struct trend_point *points)
{
    size_t count = 0;

    for (size_t i = 0; i < ret->request_count; i++) {
        const struct request_record *record = &ret->requests[i];
        if (record->client != tab || !record->success || record->due < ret->first_fault ||
            ret->page.repetitions[i].is_early) {
            continue;
        }
        if (count == TREND_POINTS_MAX) {
            memmove(points, points + 1, --count * sizeof *points);
        }
        nanos excused = starving == STARVING_COUNTS ? 0 : ret->page.repetitions[i].starved;
        points[count++] = (struct trend_point){.at = record->ended,
                                               .value = ret->page.repetitions[i].wait - excused};
    }
    return count;
}

/* Returns how many of the last points form a row in which each rises by the step at least. */
static size_t last_row(const struct trend_point *points, size_t count, nanos step)
{
    size_t row = 1;

    while (row < count && points[count - row].value - points[count - row - 1].value >= step) {
        row++;
    }
    return row;
}

static bool is_growing(const struct trend_point *points, size_t count)
{
    if (count < STEEP_ROW_MIN) {
        return false;
    }
    size_t row = last_row(points, count, 1);
    double seconds = (double)(points[count - 1].at - points[0].at) / NANOS_PER_S;

    /* One slow answer behind quick ones is no queue, so the last does not count for the rise. */
    return (row >= ROW_MIN && points[count - 2].value - points[count - row].value >= RISE_MIN) ||
           last_row(points, count, RISE_MIN / 2) >= STEEP_ROW_MIN ||
           (double)trend_growth(points, count) * seconds >= (double)RISE_MIN;
}

void measure_page_find_queue(struct measure_state *m)
{
    const struct event_list *list = &m->events[EVENT_CLIENT];
    struct call_names names = {.count = 0};
    struct trend_point points[TREND_POINTS_MAX];

    if (m->ret->first_fault >= m->ret->traffic_end) {
        return;
    }
    for (size_t i = 0; i < list->count && names.count < PAGE_CALLS_MAX; i++) {
        const char *call = list->events[i]->program.page.text;
        if (!is_whole_answer(list->events[i]) ||
            measure_page_find_call(&names, call) < names.count) {
            continue;
        }
        names.items[names.count++] = call;
        if (is_growing(points, collect_times(m, call, points))) {
            m->ret->page.queued = arena_copy(m->arena, call, strlen(call));
            return;
        }
    }
    for (uint32_t tab = 0; tab < m->scenario->client.page.tabs; tab++) {
        /* With starving taken off, steady waits seem to grow while the browser recovers. */
        if (!is_growing(points, collect_waits(m->ret, tab, STARVING_COUNTS, points))) {
            continue;
        }
        m->ret->page.unexcused.is_queued = true;
        if (is_growing(points, collect_waits(m->ret, tab, STARVING_EXCUSES, points))) {
            m->ret->page.queued = "the page";
        }
    }
}
