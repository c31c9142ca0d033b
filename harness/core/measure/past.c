/* Which part of a run tells what is usual? docs/metrics.md, "Kinds of answers". */
#include "core/measure/answers/answers.h"
#include "core/measure/streams/streams.h"
#include "scenario/rate.h"

/* What more load brings about before the first fault must not become usual. Without either, as in a
   soak or a drill by hand, the first seconds have to do. A rise at the very start leaves the first
   answers, since without a past nothing would be new. */
nanos measure_past_usual_until(const struct measure_state *m)
{
    const struct event_list *ends = &m->events[EVENT_REQUEST_END];
    nanos rise = rate_next_rise(&m->scenario->traffic, 0);

    if (m->later_fault != nullptr && rise < *m->later_fault &&
        (m->ret->fault_count == 0 || rise < m->ret->faults[0].applied)) {
        return *m->later_fault; /* The first measurement has judged that rise. */
    }
    if (m->past == nullptr && ends->count > USUAL_ANSWERS && ends->events[0]->at >= rise) {
        rise = ends->events[USUAL_ANSWERS]->at;
    }
    nanos until = nanos_min(m->ret->first_fault, rise);

    return until == NANOS_NEVER ? SCENARIO_BASELINE : until;
}

/* What is so rare that it takes over half of the run is left without a past. */
static void lengthen(const struct measure_state *m, nanos *past, const struct event *needed)
{
    if (needed->at < m->ret->traffic_end / 2) {
        *past = nanos_max(*past, needed->at + 1);
    }
}

void measure_past_fill(struct measure_state *m)
{
    const struct event_list *ends = &m->events[EVENT_REQUEST_END];
    size_t entries = m->scenario->traffic.request_count;
    size_t *answers = ARENA_ARRAY(m->scratch, size_t, entries + 1);

    for (size_t i = 0; i < ends->count; i++) {
        const struct event *end = ends->events[i];
        size_t mix = measure_answers_served_entry(m, end);
        if (mix < entries && ++answers[mix] == USUAL_ANSWERS) {
            lengthen(m, &m->ret->past_for_answers, end);
        }
    }
    for (uint32_t i = 0; i < m->caller_count; i++) {
        const struct event_list *all = &m->callers[i].messages;
        size_t count = 0;
        for (size_t k = 0; k < all->count; k++) {
            if (!all->events[k]->stream.is_heartbeat && ++count == REGULAR_EVENTS) {
                lengthen(m, &m->ret->past_for_streams, all->events[k]);
            }
        }
    }
}
