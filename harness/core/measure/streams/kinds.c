/* Does a stream go on with other messages in place of its events? No list of heartbeats is whole.

     {"price":7} {"price":8} {"price":8} ┤ fault ├ {"state":"standby"} {"state":"standby"}

   docs/metrics.md, "Streams". */
#include "core/measure/streams/kinds.h"

#include "core/measure/streams/streams.h"
#include "scenario/rate.h"

enum { GREETINGS_MAX = 3, USUAL_FROM = 3 /* events for each kind */ };

static int count_bits(uint64_t bits)
{
    int count = 0;

    for (; bits != 0; bits &= bits - 1) {
        count++;
    }
    return count;
}

/* One member may be optional, if others are left beside the type that every event has. */
bool measure_streams_has_traits(uint64_t kind, uint64_t traits)
{
    int lacking = count_bits(kind & ~traits);

    return lacking == 0 ||
           (lacking <= STREAM_BITS_A_TRAIT && count_bits(kind) - lacking > STREAM_BITS_A_TRAIT + 1);
}

bool measure_streams_is_like(const struct event *example, const struct event *event)
{
    return example->stream.family == event->stream.family &&
           measure_streams_has_traits(example->stream.traits, event->stream.traits);
}

bool kinds_is_of(const struct usual_kinds *usual, size_t index, const struct event *event)
{
    const struct event *example = usual->examples[index];

    if (usual->likeness == BY_TRAITS) {
        return measure_streams_has_traits(example->stream.traits, event->stream.traits);
    }
    if (usual->likeness == BY_MEMBERS) {
        return measure_streams_has_traits(example->stream.members, event->stream.members);
    }
    if (usual->likeness == BY_FAMILY) {
        return example->stream.family == event->stream.family;
    }
    /* What else a heartbeat holds matters to nobody. */
    return measure_streams_is_like(example, event) &&
           (usual->likeness == BY_FAMILY_AND_TRAITS || example->stream.is_heartbeat ||
            measure_streams_has_traits(example->stream.members, event->stream.members));
}

bool kinds_is_usual(const struct usual_kinds *usual, const struct event *event)
{
    for (size_t i = 0; i < usual->count; i++) {
        if (kinds_is_of(usual, i, event)) {
            return true;
        }
    }
    return false;
}

/* A greeting comes once, and again from the next node. So a kind is usual from its second event on.
   Returns false where the events are too few, or too different, to tell. */
static bool learn(const struct event_list *past, struct usual_kinds *ret)
{
    struct usual_kinds seen = {.likeness = ret->likeness};

    for (size_t i = 0; i < past->count; i++) {
        const struct event *event = past->events[i];
        if (kinds_is_usual(ret, event)) {
            continue;
        }
        struct usual_kinds *kinds = kinds_is_usual(&seen, event) ? ret : &seen;
        if (kinds->count == KINDS_MAX) {
            return false;
        }
        kinds->examples[kinds->count++] = event;
    }
    return ret->count > 0 && past->count >= USUAL_FROM * ret->count &&
           seen.count <= ret->count + GREETINGS_MAX;
}

bool measure_streams_comes_of_a_fault(const struct measure_state *m, const struct caller *caller,
                                      nanos last_usual)
{
    for (size_t i = 0; i < caller->opening_count; i++) {
        if (caller->openings[i].from > nanos_max(last_usual - QUIET_NS / 2, m->ret->usual_until)) {
            return true;
        }
    }
    nanos reach = QUIET_NS + m->scenario->traffic.streams[caller->entry].interval;
    for (size_t i = 0; i < m->ret->fault_count; i++) {
        const struct fault_record *fault = &m->ret->faults[i];
        bool is_for_good =
            fault->cleared == NANOS_NEVER && m->scenario->faults[fault->fault].kind != FAULT_RUN;
        if ((is_for_good ? fault->applied : fault->cleared) > last_usual - QUIET_NS &&
            fault->applied < last_usual + reach) {
            return true;
        }
    }
    return m->ret->fault_count == 0 ||
           rate_next_rise(&m->scenario->traffic, 0) < last_usual + reach;
}

/* Since the past, are some events of a new kind, or has a usual kind stayed away? */
static bool is_mixed_otherwise(const struct usual_kinds *usual, const struct event_list *all,
                               size_t past)
{
    size_t strange = 0;
    size_t late = past + (all->count - past) / 2;

    for (size_t i = late; i < all->count; i++) {
        strange += !kinds_is_usual(usual, all->events[i]);
    }
    for (size_t k = 0; k < usual->count && all->count - late >= usual->count * QUIET_REQUESTS;
         k++) {
        size_t before = 0;
        size_t since = 0;
        for (size_t i = 0; i < all->count; i++) {
            before += i < past && kinds_is_of(usual, k, all->events[i]);
            since += i >= late && kinds_is_of(usual, k, all->events[i]);
        }
        if (since == 0 && before >= USUAL_FROM) {
            return true;
        }
    }
    return strange > GREETINGS_MAX;
}

/* Late in the run, are half of the messages of a new kind, and the usual ones further
   apart on average than they ever were? */
static bool is_crowded_out(const struct measure_state *m, uint32_t index,
                           const struct usual_kinds *usual, size_t past, nanos lull)
{
    const struct event_list *all = &m->callers[index].events;
    size_t late = past + (all->count - past) / 2;
    size_t first = past;
    nanos strange = 0;

    while (first < all->count && kinds_is_usual(usual, all->events[first])) {
        first++;
    }
    for (size_t i = late; i < all->count; i++) {
        strange += !kinds_is_usual(usual, all->events[i]);
    }
    nanos others = (nanos)(all->count - late) - strange;
    return strange >= QUIET_REQUESTS && strange + 1 >= others &&
           all->events[all->count - 1]->at - all->events[late]->at >
               (others + 1) * (lull + lull / 4) &&
           measure_streams_comes_of_a_fault(m, &m->callers[index], all->events[first - 1]->at);
}

/* Even one message of another kind cuts a silence in two. It may be a rare event, so the silence
   has to be long, unless it begins an opening, as a greeting does. */
static void find_padding(struct measure_state *m, uint32_t index, const struct usual_kinds *usual,
                         size_t past, nanos lull)
{
    const struct event_list *all = &m->callers[index].events;
    struct stream_oddities *ret = &m->ret->streams;

    for (size_t i = 1, last = 0; i < all->count; i++) {
        nanos at = all->events[i]->at;
        nanos gap = at - all->events[last]->at;
        bool is_greeting =
            all->events[last + 1]->stream.opening != all->events[last]->stream.opening;
        if (i >= past && i > last + 1 && gap > (is_greeting ? lull : 3 * lull) &&
            measure_streams_comes_of_a_fault(m, &m->callers[index], at - gap)) {
            ret->by_other_kinds.gap = nanos_max(ret->by_other_kinds.gap, gap);
            ret->by_other_kinds.put_off =
                nanos_max(ret->by_other_kinds.put_off, at - all->events[last + 1]->at);
        }
        last = kinds_is_usual(usual, all->events[i]) ? i : last;
    }
}

/* A node that lacks what was missed may send a marker under each of these numbers. Counts the new
   numbers that came on other kinds, several in a row and with a fault. errors.c and numbers.c look
   after errors and heartbeats. */
static int64_t count_numbers_taken(const struct measure_state *m, uint32_t index,
                                   const struct usual_kinds *usual, size_t past)
{
    const struct event_list *all = &m->callers[index].events;
    const struct event *last = nullptr; /* of a usual kind, with a number */
    uint64_t highest = 0;
    int64_t taken = 0;
    int64_t row = 0;

    for (size_t i = 0; i < all->count; i++) {
        const struct event *event = all->events[i];
        if (event->stream.number <= highest || event->stream.is_error ||
            event->stream.is_heartbeat) {
            continue;
        }
        highest = event->stream.number;
        if (kinds_is_usual(usual, event)) {
            last = event;
            row = 0;
        } else if (i >= past && last != nullptr && ++row >= REGULAR_EVENTS &&
                   measure_streams_comes_of_a_fault(m, &m->callers[index], last->at)) {
            taken += row == REGULAR_EVENTS ? row : 1;
        }
    }
    return taken;
}

/* Returns how many numbers came on messages of other kinds. */
static int64_t find_strange(struct measure_state *m, uint32_t index, enum message_likeness likeness)
{
    const struct event_list *all = &m->callers[index].events;
    const struct event_list past = {
        .events = all->events,
        .count =
            measure_events_before(all, (struct moment){.at = measure_streams_usual_until(m, all)})};
    struct usual_kinds usual = {.likeness = likeness};
    struct interval stretch = {INT64_MIN, INT64_MIN}; /* of other kinds */
    nanos lull = 0;

    if (m->scenario->traffic.streams[m->callers[index].entry].takes_any_kind) {
        return 0;
    }
    if (!learn(&past, &usual)) {
        m->ret->streams.has_lost_a_kind |=
            likeness == BY_FAMILY_AND_TRAITS && kinds_has_lost_one_of_many(m, index, past.count);
        return 0;
    }
    m->ret->streams.has_lost_a_kind |= kinds_has_lost_one(m, index, &usual, past.count);
    if (likeness == BY_MEMBERS) {
        return 0;
    }
    m->ret->streams.is_mixed_otherwise |= is_mixed_otherwise(&usual, all, past.count);
    nanos last = all->events[0]->at; /* of a usual kind */
    for (size_t i = 0, row = 0; i < all->count; i++) {
        nanos since = measure_streams_usual_gap(&m->callers[index], last, all->events[i]->at);
        if (kinds_is_usual(&usual, all->events[i])) {
            lull = i < past.count ? nanos_max(lull, since) : lull;
            last = all->events[i]->at;
            row = 0;
            continue;
        }
        nanos row_began = all->events[i - row++]->at;
        /* A usual event now and then does not end the stretch. */
        bool goes_on = stretch.to > row_began - QUIET_NS;
        if (row >= REGULAR_EVENTS && i >= past.count && since > 3 * lull &&
            (goes_on || measure_streams_comes_of_a_fault(m, &m->callers[index], last))) {
            stretch = (struct interval){goes_on ? stretch.from : row_began, all->events[i]->at};
            m->ret->streams.strange = nanos_max(m->ret->streams.strange, stretch.to - stretch.from);
            m->ret->streams.ends_strange |=
                i + 1 == all->count &&
                measure_streams_is_too_long(m, index,
                                            nanos_max(since, stretch.to - stretch.from) - 3 * lull);
        }
    }
    m->ret->streams.is_crowded_out |= is_crowded_out(m, index, &usual, past.count, lull);
    find_padding(m, index, &usual, past.count, lull);
    return count_numbers_taken(m, index, &usual, past.count);
}

void measure_stream_kinds_fill(struct measure_state *m)
{
    for (uint32_t i = 0; i < m->caller_count; i++) {
        int64_t taken = 0;
        for (enum message_likeness likeness = 0; likeness <= BY_MEMBERS; likeness++) {
            const int64_t found = find_strange(m, i, likeness);
            taken = found > taken ? found : taken;
        }
        m->ret->streams.lost_to_other_kinds += taken;
    }
}
