/* Were events of a stream lost, or told twice? Their numbers tell, for as long as they have some
   and each stands for one event:

     numbers   1 2 3 4 ┤ fault ├ 7 8 9        2 lost
               1 2 3 4 ┤ fault ├ 3 4 5        2 duplicated, unless the client drops them
               1 2 3 4 ┤ fault ├ - - -        nobody can tell

   docs/metrics.md, "Streams". */
#include "core/measure/streams/streams.h"
#include "core/stats.h"

struct stream_tally {
    int64_t lost;
    int64_t duplicated;
};

/* The longest time without a number while all was as usual: signs of life may have filled it. */
static nanos usual_lull(const struct measure_state *m, const struct event_list *all)
{
    nanos since = all->events[0]->at;
    nanos until = measure_streams_usual_until(m, all);
    nanos lull = 0;

    for (size_t i = 0; i < all->count && all->events[i]->at < until; i++) {
        lull = nanos_max(lull, all->events[i]->at - since);
        since = all->events[i]->stream.number > 0 ? all->events[i]->at : since;
    }
    return lull;
}

/* Finds for how long events went on without numbers, and whether they did to the end. On one node
   three times the usual lull is allowed. */
static void find_unnumbered(struct measure_state *m, uint32_t index)
{
    const struct event_list *all = &m->callers[index].events;
    const struct event *numbered = nullptr; /* the last one that is */
    nanos allowed = 3 * usual_lull(m, all);
    bool are_owed = !m->scenario->traffic.streams[m->callers[index].entry].takes_any_kind;

    for (size_t i = 0; i < all->count; i++) {
        const struct event *event = all->events[i];
        numbered = event->stream.number > 0 ? event : numbered;
        if (numbered == nullptr) {
            continue;
        }
        if (are_owed && event->at - numbered->at > allowed) {
            m->ret->streams.unnumbered =
                nanos_max(m->ret->streams.unnumbered, event->at - numbered->at);
        }
        nanos since = numbered->at + (event->node == numbered->node ? allowed : 0);
        if (i + 1 == all->count && measure_streams_is_too_long(m, index, event->at - since)) {
            m->ret->streams.is_blind = true;
            m->ret->streams.ends_unnumbered |= are_owed;
        }
    }
}

/* Did a server take its time over numbers that the client knew? What is said again comes at once.
   These may have been new events of one that counts for itself, and the client threw them away. */
static bool were_numbers_reused(const struct measure_state *m)
{
    const struct event_list *all = &m->events[EVENT_STREAM_EVENT];
    const struct event **first_dropped =
        ARENA_ARRAY(m->scratch, const struct event *, m->caller_count + 1);

    for (size_t i = 0; i < all->count; i++) {
        const struct event *event = all->events[i];
        uint32_t caller = event->stream.stream;
        if (caller >= m->caller_count) {
            continue;
        }
        if (!event->stream.dropped || first_dropped[caller] == nullptr ||
            first_dropped[caller]->stream.opening != event->stream.opening) {
            first_dropped[caller] = event->stream.dropped ? event : nullptr;
        } else if (measure_streams_is_too_long(m, caller, event->at - first_dropped[caller]->at)) {
            return true;
        }
    }
    return false;
}

static void find_lasting_damage(struct measure_state *m, const struct event_list *all,
                                bool with_heartbeats)
{
    struct recurrence skips = {.count = 0};
    struct recurrence repeats = {.count = 0};
    uint64_t highest = 0;

    for (size_t i = 0; i < all->count; i++) {
        uint64_t number = all->events[i]->stream.number;
        if (all->events[i]->stream.is_heartbeat && (!with_heartbeats || number != highest + 1)) {
            continue;
        }
        if (number > 0 && highest > 0 && number != highest + 1) {
            measure_recurrence_add(m, number > highest ? &skips : &repeats, all->events[i]->at);
        }
        highest = number > highest ? number : highest;
    }
    m->ret->goes_on[METRIC_STREAM_LOST] |= measure_recurrence_goes_on(m, &skips);
    m->ret->goes_on[METRIC_STREAM_DUPLICATED] |= measure_recurrence_goes_on(m, &repeats);
}

struct numbers_seen {
    int64_t count, distinct, span;
};

static struct numbers_seen count_numbers(const struct measure_state *m,
                                         const struct event_list *all, bool with_heartbeats)
{
    int64_t *numbers = ARENA_ARRAY(m->scratch, int64_t, all->count + 1);
    struct numbers_seen seen = {.count = 0};

    for (size_t i = 0; i < all->count; i++) {
        uint64_t number = all->events[i]->stream.number;
        if (number > 0 && number <= INT64_MAX &&
            (with_heartbeats || !all->events[i]->stream.is_heartbeat)) {
            numbers[seen.count++] = (int64_t)number;
        }
    }
    stats_sort(numbers, (size_t)seen.count);
    for (int64_t i = 0; i < seen.count; i++) {
        seen.distinct += i == 0 || numbers[i] != numbers[i - 1];
        seen.span = numbers[i] - numbers[0] + 1;
    }
    return seen;
}

/* Did heartbeats tell the numbers of events before the first fault, instead of having their own? */
static bool heartbeats_repeat(const struct measure_state *m, const struct event_list *all)
{
    const struct event_list past = {
        .events = all->events,
        .count = measure_events_before(all, (struct moment){.at = m->ret->first_fault})};
    struct numbers_seen both = count_numbers(m, &past, true);
    struct numbers_seen events = count_numbers(m, &past, false);

    return both.count - both.distinct > events.count - events.distinct;
}

/* Do heartbeats count on in a row, where none had a number before the first fault? They may be
   errors in the place of events. */
static bool heartbeats_stand_in(const struct measure_state *m, const struct caller *caller)
{
    const struct event_list all = measure_streams_after_start_up(m, *caller).messages;
    uint64_t last = 0;
    size_t row = 0;

    for (size_t i = 0; i < all.count && row < REGULAR_EVENTS; i++) {
        const struct event *event = all.events[i];
        if (event->stream.number == 0) {
            continue;
        }
        if (event->stream.is_heartbeat && event->at < m->ret->first_fault) {
            return false;
        }
        row = event->stream.is_heartbeat && event->stream.number == last + 1 ? row + 1 : 0;
        last = event->stream.number;
    }
    return row == REGULAR_EVENTS;
}

/* Heartbeats that tell the newest number show a loss that no later event does. Returns how many
   events they announced long before the end that never came. They may always have been ahead. */
static int64_t count_outstanding(const struct measure_state *m, uint32_t index)
{
    const struct event_list *all = &m->callers[index].messages;
    int64_t highest = 0;
    int64_t announced = 0;
    int64_t usual_lead = 0;

    for (size_t i = 0; i < all->count; i++) {
        const struct event *event = all->events[i];
        const int64_t number =
            event->stream.number <= INT64_MAX ? (int64_t)event->stream.number : 0;
        if (!event->stream.is_heartbeat) {
            highest = number > highest ? number : highest;
        } else if (event->at < m->ret->first_fault) {
            usual_lead =
                highest > 0 && number - highest > usual_lead ? number - highest : usual_lead;
        } else if (measure_streams_is_too_long(m, index, m->ret->traffic_end - event->at)) {
            announced = number > announced ? number : announced;
        }
    }
    const int64_t lacking = announced - highest > usual_lead ? announced - highest - usual_lead : 0;

    /* A server may tell any number, and those of all streams are added up. */
    return lacking < INT32_MAX ? lacking : INT32_MAX;
}

/* A node that goes on from an old checkpoint keeps the caller busy with what it knows. */
static void find_repeats(struct measure_state *m, uint32_t index)
{
    const struct event_list *all = &m->callers[index].events;
    struct padding *padding = &m->ret->streams.by_repeats;
    const struct event *newest = nullptr;
    nanos first_repeat = NANOS_NEVER;

    for (size_t i = 0; i < all->count; i++) {
        const struct event *event = all->events[i];
        if (event->stream.number == 0 || event->stream.is_heartbeat) {
            continue;
        }
        if (newest != nullptr && event->at > first_repeat && event->at >= m->ret->first_fault) {
            padding->gap = nanos_max(padding->gap, event->at - newest->at);
            padding->put_off = nanos_max(padding->put_off, event->at - first_repeat);
        }
        const bool is_new = newest == nullptr || event->stream.number > newest->stream.number;
        newest = is_new ? event : newest;
        first_repeat = is_new ? NANOS_NEVER : nanos_min(first_repeat, event->at);
    }
}

static void note_numbered_time(struct stream_oddities *streams, const struct event_list *all)
{
    nanos first = NANOS_NEVER;
    nanos last = INT64_MIN;

    for (size_t i = 0; i < all->count; i++) {
        if (all->events[i]->stream.number > 0 && !all->events[i]->stream.is_heartbeat) {
            last = all->events[i]->at;
            first = nanos_min(first, last);
        }
    }
    streams->numbered_from =
        streams->has_numbers ? nanos_max(streams->numbered_from, first) : first;
    streams->numbered_until =
        streams->has_numbers ? nanos_min(streams->numbered_until, last) : last;
    streams->has_numbers = true;
}

/* Stubs number their events by the clock of the machine, so they begin at 1 only for a client that
   asks for all of the past, and that is far more than their pace would bring. */
static bool counts_for_itself(const struct measure_state *m, const struct caller *caller)
{
    const struct event_list *all = &caller->events;

    return !scenario_client_is_seen(&m->scenario->client) && measure_arrivals_testify(m) &&
           all->count >= REGULAR_EVENTS && all->events[0]->stream.number <= 1 &&
           all->events[1]->stream.number == all->events[0]->stream.number + 1 &&
           (all->events[all->count - 1]->at - all->events[0]->at) / (nanos)(all->count - 1) >=
               m->scenario->traffic.streams[caller->entry].interval / 2;
}

/* A heartbeat with a number of its own fills a gap. None is a duplicate. */
static void tally_numbers(struct measure_state *m, uint32_t index, struct stream_tally *tally)
{
    const struct caller *caller = &m->callers[index];
    bool do_heartbeats_count = !heartbeats_repeat(m, &caller->messages);
    struct numbers_seen all = count_numbers(m, &caller->messages, do_heartbeats_count);
    struct numbers_seen events = count_numbers(m, &caller->messages, false);

    if (events.count == 0) {
        if (caller->events.count > 0) {
            m->ret->numberless_stream = &m->scenario->traffic.streams[caller->entry];
        }
        return;
    }
    m->ret->streams.is_self_counted |= counts_for_itself(m, caller);
    find_unnumbered(m, index);
    note_numbered_time(&m->ret->streams, &caller->messages);
    find_lasting_damage(m, &caller->messages, do_heartbeats_count);
    m->ret->streams.has_stand_ins |= events.span - events.distinct >= REGULAR_EVENTS &&
                                     !m->scenario->traffic.streams[caller->entry].takes_any_kind &&
                                     heartbeats_stand_in(m, caller);
    m->ret->streams.outstanding += do_heartbeats_count ? 0 : count_outstanding(m, index);
    if (events.count > events.distinct &&
        !m->scenario->traffic.streams[caller->entry].takes_any_kind) {
        find_repeats(m, index);
    }
    tally->lost += all.span - all.distinct;
    tally->duplicated += events.count - events.distinct;
}

void measure_stream_numbers_fill(struct measure_state *m)
{
    struct stream_tally tally = {.lost = 0};

    for (uint32_t i = 0; i < m->caller_count; i++) {
        tally_numbers(m, i, &tally);
    }
    if (m->ret->streams.has_numbers) {
        bool is_whole = !m->ret->streams.is_blind && !m->ret->streams.is_self_counted;
        measure_set_count(m, METRIC_STREAM_LOST, tally.lost, is_whole && !were_numbers_reused(m));
        measure_set_count(m, METRIC_STREAM_DUPLICATED, tally.duplicated, is_whole);
    }
}
