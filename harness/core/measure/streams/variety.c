/* A feed may have more types than kinds.c can learn. Is next to nothing left of them?

     paid moved sold paid born lost sent ┤ fault ├ status status status status status status

   docs/metrics.md, "Streams". */
#include "core/measure/streams/streams.h"

enum { FEW_TYPES = 3 };

/* Events in a row, other than heartbeats, that are of few types. */
struct monotony {
    const struct event *types[FEW_TYPES];
    size_t type_count;
    size_t first; /* index into the events */
    size_t count;
    nanos length;
};

static bool has_type(const struct monotony *row, const struct event *event)
{
    for (size_t i = 0; i < row->type_count; i++) {
        if (row->types[i]->stream.family == event->stream.family &&
            row->types[i]->stream.traits == event->stream.traits) {
            return true;
        }
    }
    return false;
}

/* Returns the longest such row that ends before that index. */
static struct monotony row_before(const struct event_list *all, size_t end)
{
    struct monotony row = {.first = end};

    for (; row.first > 0; row.first--) {
        const struct event *event = all->events[row.first - 1];
        if (event->stream.is_heartbeat) {
            continue;
        }
        if (!has_type(&row, event)) {
            if (row.type_count == FEW_TYPES) {
                break;
            }
            row.types[row.type_count++] = event;
        }
        row.count++;
        row.length = all->events[end - 1]->at - event->at;
    }
    return row;
}

/* A snapshot may have many types too, so only the later half of the past counts. */
static bool had_many_others(const struct event_list *all, size_t past, const struct monotony *row)
{
    const nanos middle = all->events[0]->at + (all->events[past - 1]->at - all->events[0]->at) / 2;
    size_t others = 0;
    size_t same = 0;

    for (size_t i = past; i > 0 && all->events[i - 1]->at > middle; i--) {
        if (!all->events[i - 1]->stream.is_heartbeat) {
            *(has_type(row, all->events[i - 1]) ? &same : &others) += 1;
        }
    }
    return others >= QUIET_REQUESTS && 3 * others > same;
}

static bool has_lost_its_variety(const struct measure_state *m, uint32_t index)
{
    const struct caller *caller = &m->callers[index];
    const struct event_list *all = &caller->events;
    const size_t past =
        measure_events_before(all, (struct moment){.at = measure_streams_usual_until(m, all)});
    const struct monotony last = row_before(all, all->count);
    size_t most = 0;
    nanos longest = 0;

    if (past == 0 || last.first == 0 || last.count < (size_t)2 * QUIET_REQUESTS ||
        !had_many_others(all, past, &last)) {
        return false;
    }
    for (size_t end = past; end > 0;) {
        const struct monotony row = row_before(all, end);
        most = row.count > most ? row.count : most;
        longest = nanos_max(longest, row.length);
        end = row.first;
    }
    return last.count > 3 * most &&
           measure_streams_is_too_long(m, index, last.length - 3 * longest) &&
           measure_streams_comes_of_a_fault(m, caller, all->events[last.first]->at);
}

void measure_stream_variety_fill(struct measure_state *m)
{
    for (uint32_t i = 0; i < m->caller_count; i++) {
        m->ret->streams.has_lost_a_kind |=
            !m->scenario->traffic.streams[m->callers[i].entry].takes_any_kind &&
            has_lost_its_variety(m, i);
    }
}
