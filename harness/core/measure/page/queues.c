/* Were the answers to a call still getting slower when the run ended? Then any bound on waits holds
   only in a run that is short enough.

     GET /seats   ├┤  ├┤  ┤ fault ├  ├─┤  ├──┤  ├───┤  ├────┤  ├─────┤  ├──────┤  ┤ end */
#include "base/text.h"
#include "core/measure/page/parts.h"
#include "core/trend.h"

#include <string.h>

/* Chance puts so many answers in order once in 720 runs. */
enum { ROW_MIN = 6 };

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

static bool is_growing(const struct measure_state *m, const char *call)
{
    struct trend_point points[TREND_POINTS_MAX];
    size_t count = collect_times(m, call, points);

    if (count < ROW_MIN) {
        return false;
    }
    const struct trend_point *last = &points[count - 1];
    const struct trend_point *from = last;
    while (from > points && from[-1].value < from->value) {
        from--;
    }
    /* One slow answer behind quick ones is no queue, so the last does not count for the rise. */
    return (last - from + 1 >= ROW_MIN && last[-1].value - from->value >= RISE_MIN) ||
           (double)trend_growth(points, count) * (double)(last->at - points->at) / NANOS_PER_S >=
               (double)RISE_MIN;
}

void measure_page_find_queue(struct measure_state *m)
{
    const struct event_list *list = &m->events[EVENT_CLIENT];
    struct call_names names = {.count = 0};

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
        if (is_growing(m, call)) {
            m->ret->page.queued = arena_copy(m->arena, call, strlen(call));
            return;
        }
    }
}
