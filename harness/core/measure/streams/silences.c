/* When was a stream silent for too long, and what does that make of a disturbance? Streams are
   callers too: one that says nothing for longer than `slow` and its usual interval is disturbed
   like a slow request.

     events       e  e  e  e ┤ node killed                       e  e  e  e
     silence                 ├────────────── 2.4 s ──────────────┤
     disturbed                  ^ due       ├── since it had been due for `slow` ──

   docs/metrics.md, "Streams", states the rules. */
#include "core/measure/streams/streams.h"

#include <stdlib.h>

bool measure_streams_is_too_long(const struct measure_state *m, uint32_t caller, nanos silence)
{
    nanos interval = m->scenario->traffic.streams[m->callers[caller].entry].interval;

    return silence > nanos_add(m->scenario->traffic.slow, interval);
}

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

/* What dark time excuses adds up for the flap, or the like faults, that came last before its end.
 */
static void add_up_dark(struct measure_state *m, struct interval overdue, nanos *by_series)
{
    for (size_t i = m->ret->fault_count; i > 0; i--) {
        const struct fault_record *fault = &m->ret->faults[i - 1];
        if (fault->opens && fault->applied < overdue.to) {
            nanos *sum = &by_series[measure_series_of(m->scenario, m->ret, fault)];
            *sum += overdue.to - overdue.from;
            m->ret->streams.flapped_dark = nanos_max(m->ret->streams.flapped_dark, *sum);
            return;
        }
    }
}

static void judge_silence(struct measure_state *m, uint32_t index, struct stream_silence silence,
                          nanos *dark_by_series)
{
    const struct caller *caller = &m->callers[index];
    nanos interval = m->scenario->traffic.streams[caller->entry].interval;
    nanos slow = m->scenario->traffic.slow;
    const struct intervals *dark = measure_dark_of_stream(m, caller->entry);
    nanos due = nanos_add(silence.from, interval);

    if (!measure_streams_is_too_long(m, index, silence.to - silence.from)) {
        return;
    }
    /* A stream that returns after dark time has its next event an interval later. */
    if (measure_dark_excuses(dark, silence.to, silence.is_cut ? 0 : slow + interval)) {
        add_up_dark(m, (struct interval){due, silence.to}, dark_by_series);
        size_t first = measure_dark_after(dark, silence.from);
        if (first < dark->count &&
            measure_streams_is_too_long(m, index, dark->items[first].from - silence.from)) {
            ARENA_GROW(m->arena, m->ret->excused_silences, m->ret->excused_silence_count,
                       m->excused_silence_capacity);
            m->ret->excused_silences[m->ret->excused_silence_count++] =
                (struct excused_silence){.due = due, .dark_from = dark->items[first].from};
        }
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
        nanos *dark_by_series = ARENA_ARRAY(m->scratch, nanos, m->scenario->fault_count + 1);
        struct stream_silence silence;
        size_t next = 0;
        while (next_silence(m, &m->callers[i], &next, &silence)) {
            nanos length = silence.to - silence.from;
            longest = nanos_max(longest, length);
            if (silence.is_cut && (measure_streams_is_too_long(m, i, length) ||
                                   ends_closed(m, &m->callers[i], silence.from))) {
                m->ret->silent_at_end = nanos_max(m->ret->silent_at_end, length);
            }
            judge_silence(m, i, silence, dark_by_series);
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
