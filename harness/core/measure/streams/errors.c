/* Finds error messages that began with a fault, which neither `stream_gap` nor `stream_lost` shows.

     1 2 3 4 5 6 ┤ fault ├ 7 8 {"error":"db","event":9} 10 11 {"error":"db","event":12}

   docs/metrics.md, "Streams". */
#include "core/measure/parts.h"

/* Errors are suspect once their share is so many times what it was before the fault. */
enum { GROWTH_MAX = 3 };

/* Counts the errors that took a new number, less those whose event the server sent after all. */
static uint64_t count_numbers_taken(const struct event_list *all, size_t past)
{
    uint64_t highest = 0;
    uint64_t taken = 0;
    uint64_t row = 0;

    for (size_t i = 0; i < all->count; i++) {
        uint64_t number = all->events[i]->stream.number;
        if (all->events[i]->stream.is_error) {
            row += i >= past && number > highest;
        } else if (number > 0 && !all->events[i]->stream.is_heartbeat) {
            uint64_t resent = number > highest ? 0 : highest - number + 1;
            taken += row > resent ? row - resent : 0;
            row = 0;
        }
        highest = number > highest ? number : highest;
    }
    return taken + row;
}

static void find_errors(struct measure_state *m, const struct event_list *all)
{
    size_t past = measure_events_before(all, (struct moment){.at = m->ret->first_fault});
    struct recurrence errors = {.count = 0};
    uint64_t usual = 0;

    for (size_t i = 0; i < all->count; i++) {
        if (all->events[i]->stream.is_error) {
            measure_recurrence_add(m, &errors, all->events[i]->at);
            usual += i < past;
        }
    }
    uint64_t taken = count_numbers_taken(all, past);
    if (taken >= REGULAR_EVENTS && taken * past >= GROWTH_MAX * usual * (all->count - past)) {
        m->ret->streams.lost_to_errors += taken;
    }
    m->ret->streams.keeps_erring |= measure_recurrence_goes_on(m, &errors);
}

void measure_stream_errors_fill(struct measure_state *m)
{
    for (uint32_t i = 0; i < m->caller_count; i++) {
        if (!m->scenario->traffic.streams[m->callers[i].entry].takes_any_kind) {
            find_errors(m, &m->callers[i].messages);
        }
    }
}
