/* When was a stream silent for too long, and what does that make of a disturbance? Streams are
   callers too: one that says nothing for longer than `slow` and its usual interval is disturbed
   like a slow request.

     events       e  e  e  e ┤ node killed                       e  e  e  e
     silence                 ├────────────── 2.4 s ──────────────┤
     disturbed                  ^ due       ├── since it had been due for `slow` ──

   docs/metrics.md, "Streams", states the rules. */
#include "core/measure/presence/presence.h"
#include "core/stats.h"

#include <stdlib.h>

bool measure_streams_is_too_long(const struct measure_state *m, uint32_t caller, nanos silence)
{
    nanos interval = m->scenario->traffic.streams[m->callers[caller].entry].interval;

    return silence > nanos_add(m->scenario->traffic.slow, interval);
}

/* ---- What the journal tells of each caller ---- */

/* Events that were kept from the caller do not count. */
static size_t caller_of(const struct measure_state *m, const struct event *event)
{
    (void)m;
    return event->stream.dropped ? SIZE_MAX : event->stream.stream;
}

/* A caller has one opening at a time: the first end is that of its first opening, and so on. */
static void read_openings(struct measure_state *m)
{
    const struct event_list *begins =
        measure_group_events(m, m->events[EVENT_STREAM_OPEN], m->caller_count, caller_of);
    const struct event_list *ends =
        measure_group_events(m, m->events[EVENT_STREAM_END], m->caller_count, caller_of);

    for (uint32_t i = 0; i < m->caller_count; i++) {
        struct caller *caller = &m->callers[i];
        caller->openings = ARENA_ARRAY(m->scratch, struct opening, begins[i].count + 1);
        caller->opening_count = begins[i].count;
        for (size_t k = 0; k < begins[i].count; k++) {
            const struct event *event = begins[i].events[k];
            caller->openings[k] = (struct opening){
                .from = event->at,
                .to = k < ends[i].count ? ends[i].events[k]->at : NANOS_NEVER,
                .node = event->node,
            };
        }
    }
}

nanos measure_streams_usual_until(const struct measure_state *m, const struct event_list *events)
{
    size_t count = 0;

    for (size_t i = 0; i < events->count && events->events[i]->at < m->ret->usual_until; i++) {
        count += !events->events[i]->stream.is_heartbeat;
    }
    return count >= REGULAR_EVENTS ? m->ret->usual_until : m->ret->first_fault;
}

/* Had the other events come in time while all was as usual, and often enough to tell? */
static bool needs_no_heartbeats(const struct measure_state *m, uint32_t caller)
{
    const struct event_list *all = &m->callers[caller].events;
    nanos until = measure_streams_usual_until(m, all);
    nanos last = NANOS_NEVER;
    size_t count = 0;

    for (size_t i = 0; i < all->count; i++) {
        const struct event *event = all->events[i];
        if (event->at >= until || event->stream.is_heartbeat) {
            continue;
        }
        if (count++ > 0 && measure_streams_is_too_long(m, caller, event->at - last)) {
            return false;
        }
        last = event->at;
    }
    return count >= REGULAR_EVENTS && until != NANOS_NEVER &&
           !measure_streams_is_too_long(m, caller, until - last);
}

/* A standby that has lost its source goes on sending heartbeats. They count as events only where
   the stream had needed them all along. */
static void drop_heartbeats(const struct measure_state *m, uint32_t index)
{
    struct caller *caller = &m->callers[index];
    const struct event_list *all = &caller->messages;

    if (!needs_no_heartbeats(m, index)) {
        return;
    }
    caller->events = (struct event_list){
        .events = ARENA_ARRAY(m->scratch, const struct event *, all->count + 1)};
    for (size_t i = 0; i < all->count; i++) {
        if (!all->events[i]->stream.is_heartbeat) {
            caller->events.events[caller->events.count++] = all->events[i];
        }
    }
}

void measure_streams_read(struct measure_state *m)
{
    const struct traffic *traffic = &m->scenario->traffic;
    struct event_list all = m->events[EVENT_STREAM_EVENT];
    uint32_t caller = 0;

    m->caller_count = scenario_stream_callers(traffic);
    m->callers = ARENA_ARRAY(m->scratch, struct caller, m->caller_count + 1);
    m->event_times = ARENA_ARRAY(m->scratch, int64_t, all.count + 1);
    const struct event_list *events = measure_group_events(m, all, m->caller_count, caller_of);
    for (uint16_t entry = 0; entry < traffic->stream_count; entry++) {
        for (uint32_t i = 0; i < traffic->streams[entry].count; i++, caller++) {
            m->callers[caller].entry = entry;
            m->callers[caller].messages = m->callers[caller].events = events[caller];
            drop_heartbeats(m, caller);
        }
    }
    for (size_t i = 0; i < all.count; i++) {
        nanos at = all.events[i]->at;
        if (caller_of(m, all.events[i]) < m->caller_count) {
            m->event_times[m->event_time_count++] = at;
            m->ret->stream_events += at >= 0;
            m->ret->baseline_events += at < m->ret->first_fault;
        }
    }
    read_openings(m);
}

size_t measure_streams_events(const struct measure_state *m, nanos from, nanos to)
{
    return stats_below(m->event_times, m->event_time_count, to) -
           stats_below(m->event_times, m->event_time_count, from);
}

/* ---- Silence ---- */

/* From an event, or the beginning of traffic, to the next event, or the end of traffic. */
struct stream_silence {
    nanos from;
    nanos to;
    bool is_cut; /* by the end of traffic: it might have gone on */
};

/* Goes through the silences of a caller, from time 0 on. *next is the index of the event that ends
   the next one. Returns false if there is none left. */
static bool next_silence(const struct measure_state *m, const struct caller *caller, size_t *next,
                         struct stream_silence *ret)
{
    while (*next < caller->events.count && caller->events.events[*next]->at < 0) {
        (*next)++;
    }
    if (*next > caller->events.count) {
        return false;
    }
    bool is_cut = *next == caller->events.count;
    *ret = (struct stream_silence){
        .from = *next == 0 ? 0 : caller->events.events[*next - 1]->at,
        .to = is_cut ? m->ret->traffic_end : caller->events.events[*next]->at,
        .is_cut = is_cut,
    };
    (*next)++;
    return true;
}

static void judge_silence(struct measure_state *m, uint32_t index, struct stream_silence silence)
{
    const struct caller *caller = &m->callers[index];
    nanos interval = m->scenario->traffic.streams[caller->entry].interval;
    nanos slow = m->scenario->traffic.slow;
    const struct intervals *dark = measure_dark_of_stream(m, caller->entry);
    nanos due = nanos_add(silence.from, interval);

    /* A stream that returns after dark time has its next event an interval later. */
    if (!measure_streams_is_too_long(m, index, silence.to - silence.from) ||
        measure_dark_excuses(dark, silence.to, silence.is_cut ? 0 : slow + interval)) {
        return;
    }
    m->silences[m->silence_count++] = (struct disturbed){
        .due = due,
        .ended = silence.to,
        .since = measure_dark_advance(dark, due, slow),
        .record = RECORD_NONE,
        .caller = index,
        .disturbance = DISTURBANCE_NONE,
    };
}

static int compare_dues(const void *a, const void *b)
{
    const struct disturbed *one = a;
    const struct disturbed *other = b;

    if (one->due != other->due) {
        return one->due < other->due ? -1 : 1;
    }
    return one->caller < other->caller ? -1 : one->caller > other->caller;
}

/* Adds the silences to the disturbed requests, in order of their due times. */
static void merge_silences(struct measure_state *m)
{
    size_t count = m->disturbed_count + m->silence_count;
    struct disturbed *merged = ARENA_ARRAY(m->scratch, struct disturbed, count + 1);
    size_t request = 0;
    size_t silence = 0;

    for (size_t i = 0; i < count; i++) {
        bool take_request =
            silence == m->silence_count ||
            (request < m->disturbed_count && m->disturbed[request].due <= m->silences[silence].due);
        merged[i] = take_request ? m->disturbed[request++] : m->silences[silence++];
    }
    m->disturbed = merged;
    m->disturbed_count = count;
}

/* A stream that is closed gets no next event, however long its interval. But some servers close it
   after each event, and did so before the first fault. */
static bool ends_closed(const struct measure_state *m, const struct caller *caller,
                        nanos last_event)
{
    if (caller->opening_count == 0) {
        return false;
    }
    const struct opening *last = &caller->openings[caller->opening_count - 1];
    bool any_event = caller->events.count > 0;
    bool is_habit = any_event && last_event >= last->from && caller->opening_count > 1 &&
                    caller->openings[0].to < m->ret->first_fault;

    return !is_habit && last->to < m->ret->traffic_end && (!any_event || last_event <= last->to) &&
           m->ret->traffic_end - last_event > m->scenario->traffic.slow;
}

void measure_streams_classify(struct measure_state *m)
{
    nanos longest = 0;

    m->silences =
        ARENA_ARRAY(m->scratch, struct disturbed, m->event_time_count + m->caller_count + 1);
    for (uint32_t i = 0; i < m->caller_count; i++) {
        struct stream_silence silence;
        size_t next = 0;
        while (next_silence(m, &m->callers[i], &next, &silence)) {
            nanos length = silence.to - silence.from;
            longest = nanos_max(longest, length);
            if (silence.is_cut && (measure_streams_is_too_long(m, i, length) ||
                                   ends_closed(m, &m->callers[i], silence.from))) {
                m->ret->silent_at_end = nanos_max(m->ret->silent_at_end, length);
            }
            judge_silence(m, i, silence);
        }
    }
    if (m->caller_count == 0) {
        return;
    }
    m->ret->metrics[METRIC_STREAM_GAP] = figure_of(longest);
    qsort(m->silences, m->silence_count, sizeof *m->silences, compare_dues);
    for (size_t i = 0; i < m->silence_count; i++) {
        m->ret->baseline_silences += m->silences[i].since < m->ret->first_fault;
    }
    merge_silences(m);
}

/* ---- Which nodes served ---- */

/* Which node served the opening then? Of a client program only the events tell. */
static uint16_t node_of(const struct caller *caller, const struct opening *opening, nanos at)
{
    uint16_t node = opening->node;

    for (size_t i = 0; node == NODE_NONE && i < caller->events.count; i++) {
        const struct event *event = caller->events.events[caller->events.count - 1 - i];
        if (event->at <= at) {
            node = event->node;
        }
    }
    return node;
}

static bool was_open(const struct caller *caller, nanos at)
{
    for (size_t i = 0; i < caller->opening_count; i++) {
        if (caller->openings[i].from <= at && caller->openings[i].to >= at) {
            return true;
        }
    }
    return false;
}

bool measure_streams_look_for_nodes(const struct measure_state *m, nanos at)
{
    for (uint32_t i = 0; i < m->caller_count; i++) {
        if (!was_open(&m->callers[i], at)) {
            return true;
        }
    }
    return false;
}

bool measure_streams_met(const struct measure_state *m, const struct fault_record *fault,
                         nanos from, nanos to)
{
    for (uint32_t i = 0; i < m->caller_count; i++) {
        const struct caller *caller = &m->callers[i];
        for (size_t k = 0; k < caller->opening_count; k++) {
            const struct opening *opening = &caller->openings[k];
            if (opening->from <= to && opening->to >= from &&
                measure_is_among(fault->targets, fault->target_count,
                                 node_of(caller, opening, to))) {
                return true;
            }
        }
    }
    return false;
}

static bool was_on_target(const struct caller *caller, const struct disturbance *disturbance)
{
    for (size_t i = 0; i < caller->opening_count; i++) {
        const struct opening *opening = &caller->openings[i];
        if (opening->from <= disturbance->onset && opening->to >= disturbance->onset) {
            return measure_is_among(disturbance->targets, disturbance->target_count,
                                    node_of(caller, opening, disturbance->onset));
        }
    }
    return false;
}

static nanos first_elsewhere(const struct caller *caller, const struct disturbance *disturbance)
{
    for (size_t i = 0; i < caller->events.count; i++) {
        const struct event *event = caller->events.events[i];
        if (event->at >= disturbance->onset && event->at <= disturbance->end &&
            !measure_is_among(disturbance->targets, disturbance->target_count, event->node)) {
            return event->at;
        }
    }
    return NANOS_NEVER;
}

/* Was the stream silent for too long in the disturbance? In the aftermath it had its node again. */
static bool was_silent(const struct measure_state *m, uint32_t caller, uint32_t disturbance)
{
    for (size_t i = 0; i < m->disturbed_count; i++) {
        const struct disturbed *disturbed = &m->disturbed[i];
        if (disturbed->record == RECORD_NONE && disturbed->caller == caller &&
            disturbed->disturbance == disturbance &&
            disturbed->due < m->ret->disturbances[disturbance].end) {
            return true;
        }
    }
    return false;
}

static struct figure switchover_of(const struct measure_state *m, uint32_t index)
{
    const struct disturbance *disturbance = &m->ret->disturbances[index];
    struct figure worst = {.state = FIGURE_ABSENT};

    for (uint32_t i = 0; i < m->caller_count; i++) {
        const struct caller *caller = &m->callers[i];
        if (!was_on_target(caller, disturbance)) {
            continue;
        }
        nanos at = first_elsewhere(caller, disturbance);
        if (at != NANOS_NEVER) {
            worst = measure_figures_worse(worst, figure_of(at - disturbance->onset));
        } else if (was_silent(m, i, index)) {
            worst = (struct figure){.state = FIGURE_UNRECOVERED};
        }
    }
    return worst;
}

/* For so long after the onset an event may still come that the node had sent before. */
static const nanos under_way_ns = 50 * NANOS_PER_MS;

/* An operation has no targets. Returns when it last ended an opening of the stream, or INT64_MIN.
 */
static nanos ended_by_operation(const struct measure_state *m, const struct caller *caller,
                                const struct disturbance *disturbance)
{
    bool is_operation = false;
    nanos ended = INT64_MIN;

    for (size_t i = 0; disturbance->kind == DISTURBANCE_FAULT && i < disturbance->fault_count;
         i++) {
        is_operation |=
            m->scenario->faults[m->ret->faults[disturbance->faults[i]].fault].kind == FAULT_RUN;
    }
    for (size_t i = 0; is_operation && i < caller->opening_count; i++) {
        nanos to = caller->openings[i].to;
        if (to >= disturbance->onset && to < nanos_min(disturbance->end, m->ret->traffic_end)) {
            ended = to;
        }
    }
    return ended;
}

/* A stream that said nothing since it was struck may be dead, however long its interval. Any may
 * have run through a service, and one whose node nobody tells may have been at any. */
static void find_struck(struct measure_state *m, struct disturbance *disturbance)
{
    bool hits_service =
        measure_disturbances_nodes(m, disturbance->targets, disturbance->target_count) <
        disturbance->target_count;

    for (uint32_t i = 0; i < m->caller_count; i++) {
        const struct caller *caller = &m->callers[i];
        size_t count = caller->events.count;
        nanos last = count == 0 ? 0 : caller->events.events[count - 1]->at;
        nanos ended = ended_by_operation(m, caller, disturbance);
        bool was_there = was_on_target(caller, disturbance);

        disturbance->met_stream |= was_there || ended != INT64_MIN;
        bool is_mute = last < disturbance->onset + under_way_ns;
        bool is_anywhere = count > 0 && caller->events.events[count - 1]->node == NODE_NONE &&
                           disturbance->target_count > 0;
        if (last <= ended || (is_mute && (hits_service || is_anywhere)) ||
            (is_mute && was_there && first_elsewhere(caller, disturbance) == NANOS_NEVER)) {
            m->ret->silent_at_end = nanos_max(m->ret->silent_at_end, m->ret->traffic_end - last);
        }
    }
}

void measure_streams_fill(struct measure_state *m)
{
    measure_stream_numbers_fill(m);
    measure_stream_kinds_fill(m);
    if (scenario_client_is_external(&m->scenario->client)) {
        measure_stream_sources_fill(m);
    }
    measure_stream_pace_fill(m);
    for (uint32_t i = 0; i < m->ret->disturbance_count; i++) {
        struct disturbance *disturbance = &m->ret->disturbances[i];
        find_struck(m, disturbance);
        if (disturbance->kind == DISTURBANCE_FAULT && !disturbance->unreached &&
            measure_disturbances_nodes(m, disturbance->targets, disturbance->target_count) <
                m->scenario->node_count) {
            disturbance->figures[METRIC_STREAM_SWITCHOVER] = switchover_of(m, i);
        }
    }
}
