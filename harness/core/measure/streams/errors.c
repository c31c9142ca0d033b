/* Finds error messages which neither `stream_gap` nor `stream_lost` shows.

     1 2 3 4 5 6 ┤ fault ├ 7 8 {"error":"db","event":9} 10 11 {"error":"db","event":12}

   docs/metrics.md, "Streams". */
#include "core/measure/answers/answers.h"
#include "core/measure/streams/streams.h"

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

enum { SIGN_NONE, SIGN_HINT, SIGN_ERROR };

/* Some servers give each message a sign, so a long row alone says nothing: their share has to rise
   by half. */
static bool have_become_more(const struct measure_state *m, const struct series *signs,
                             uint8_t sign)
{
    size_t before = 0;
    size_t since = 0;

    for (size_t i = 0; i < signs->count; i++) {
        before += signs->kinds[i] == sign && i < signs->before;
        since += signs->kinds[i] == sign && i >= signs->before;
    }
    return 2 * since * signs->before >= 3 * before * (signs->count - signs->before) &&
           measure_answers_have_grown(signs, 1U << sign, FALSE_DOUBT_LEVEL / m->caller_count);
}

/* Are messages with that sign new or more than before, and do they go on to the end? */
static bool keeps_coming(const struct measure_state *m, const struct caller *caller,
                         const struct series *signs, uint8_t sign)
{
    const struct event_list *all = &caller->messages;
    nanos opened = caller->opening_count > 0 ? caller->openings[caller->opening_count - 1].from : 0;
    struct recurrence recurrence = {.count = 0};

    /* A stream stays where a fault has sent it, whatever becomes of that fault. */
    if (opened > m->ret->first_fault) {
        recurrence.head_start = nanos_max(m->ret->settled - opened - QUIET_NS, 0);
    }

    for (size_t i = 0; i < all->count; i++) {
        if (signs->kinds[i] == sign) {
            measure_recurrence_add(m, &recurrence, all->events[i]->at);
        }
    }
    if (recurrence.before > 0 && !have_become_more(m, signs, sign)) {
        return false;
    }
    recurrence.before = 0;
    return measure_recurrence_goes_on(m, &recurrence);
}

/* What was broken from the start has no past to differ from. The first message of an opening may be
   a greeting, and one with a number that only hints at an error is an event. */
static bool has_only_erred(const struct event_list *all)
{
    size_t errors = 0;
    size_t greetings = 0;

    for (size_t i = 0; i < all->count; i++) {
        const struct event *event = all->events[i];
        bool is_head = i == 0 || all->events[i - 1]->stream.opening != event->stream.opening;
        if (event->stream.is_error ||
            (event->stream.hint == ERROR_HINT_PLAIN && event->stream.number == 0)) {
            errors++;
        } else if (!event->stream.is_heartbeat) {
            if (!is_head || event->stream.number > 0) {
                return false;
            }
            greetings++;
        }
    }
    return errors > 0 && errors >= greetings;
}

static void find_errors(struct measure_state *m, const struct caller *caller)
{
    const struct event_list *all = &caller->messages;
    size_t past = measure_events_before(all, (struct moment){.at = m->ret->first_fault});
    uint8_t *kinds = ARENA_ARRAY(m->scratch, uint8_t, all->count + 1);
    const struct series signs = {.kinds = kinds, .count = all->count, .before = past};
    uint64_t usual = 0;

    for (size_t i = 0; i < all->count; i++) {
        if (all->events[i]->stream.is_error) {
            kinds[i] = SIGN_ERROR;
            usual += i < past;
        } else if (all->events[i]->stream.hint != ERROR_HINT_NONE) {
            kinds[i] = SIGN_HINT;
        }
    }
    uint64_t taken = count_numbers_taken(all, past);
    if (taken >= REGULAR_EVENTS && taken * past >= GROWTH_MAX * usual * (all->count - past)) {
        m->ret->streams.lost_to_errors += taken;
    }
    m->ret->streams.has_only_erred |= has_only_erred(all);
    m->ret->streams.keeps_erring |=
        keeps_coming(m, caller, &signs, SIGN_ERROR) || keeps_coming(m, caller, &signs, SIGN_HINT);
}

void measure_stream_errors_fill(struct measure_state *m)
{
    for (uint32_t i = 0; i < m->caller_count; i++) {
        if (!m->scenario->traffic.streams[m->callers[i].entry].takes_any_kind) {
            find_errors(m, &m->callers[i]);
        }
    }
}
