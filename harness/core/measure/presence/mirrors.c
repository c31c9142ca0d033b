/* Did the requests at the targets of a fault come to another node too, which no fault hit? Either
   of the two may be the one that answers, and the other a shadow, a replica or an audit. */
#include "base/request_form.h"
#include "core/measure/presence/presence.h"

enum { UNREACHED_FROM = 5, CACHED_WINDOWS = 8 };

/* So long after its request a copy is looked for, and so long before it. */
static const nanos copied_within_ns = 10 * NANOS_PER_S;

static uint32_t outline_of(const struct event *arrival)
{
    return measure_arrived_form(arrival) & REQUEST_FORM_OUTLINE;
}

/* Did the other node get something else than the request as it was written, and did such requests
   move on after the fault, that is from the arrival `next` on? Nobody takes over from a mirror. */
static bool was_side_question(const struct measure_state *m, size_t next, const struct event *own,
                              const struct event *other)
{
    if (outline_of(own) == outline_of(other) ||
        !measure_forms_is_as_written(m, measure_arrived_request(own), outline_of(own))) {
        return false;
    }
    for (size_t i = next; i < m->arrivals.count; i++) {
        const struct event *later = m->arrivals.events[i];
        if (later->node != own->node && outline_of(later) == outline_of(own)) {
            return true;
        }
    }
    return false;
}

/* Where else did the request of that arrival come? */
static uint16_t other_place(const struct measure_state *m, size_t next, const struct event *own)
{
    const struct moment from = {.at = own->at - copied_within_ns};

    for (size_t i = measure_events_before(&m->arrivals, from);
         i < m->arrivals.count && m->arrivals.events[i]->at < own->at + copied_within_ns; i++) {
        const struct event *other = m->arrivals.events[i];
        if (measure_arrived_request(other) == measure_arrived_request(own) &&
            !measure_presence_is_ever_hit(m, other->node) &&
            !was_side_question(m, next, own, other)) {
            return other->node;
        }
    }
    return NODE_NONE;
}

/* Did callers succeed under the fault without any node, as from a cache? Then a request that came
   to a target alone need not have been answered by it. */
static bool is_served_without_nodes(const struct measure_state *m, const bool *reached,
                                    const struct fault_record *fault)
{
    size_t count = 0;

    for (size_t i = measure_requests_first_due(m->ret, fault->applied);
         reached != nullptr && i < m->ret->request_count &&
         m->ret->requests[i].due < fault->cleared;
         i++) {
        count += m->ret->requests[i].success && !reached[m->ret->requests[i].request];
    }
    return count >= UNREACHED_FROM;
}

/* What is under way when the fault strikes may well be sent on to another node. So the window
   reaches back until it holds enough that had been answered, and two at the targets: a mirror may
   get only a sample. */
static size_t begin_of_window(const struct measure_state *m, const struct fault_record *fault,
                              size_t next, size_t window)
{
    size_t at_targets = 0;

    for (size_t answered = 0; next > 0 && (answered < window || at_targets == 1);) {
        const struct event *event = m->arrivals.events[--next];
        answered += m->replies[measure_arrived_request(event)].ended < fault->applied;
        at_targets += measure_presence_targets(fault, event->node);
    }
    return next;
}

const char *measure_presence_find_co_receiver(const struct measure_state *m, const bool *reached,
                                              const struct fault_record *fault, struct moment now)
{
    const size_t next = measure_events_before(&m->arrivals, now);
    const bool has_cache = is_served_without_nodes(m, reached, fault);
    size_t window = WINDOW_PER_NODE * m->scenario->node_count * (has_cache ? CACHED_WINDOWS : 1);
    uint16_t co_receiver = NODE_NONE;
    size_t count = 0;

    for (size_t i = begin_of_window(m, fault, next, window); i < next; i++) {
        const struct event *event = m->arrivals.events[i];
        uint32_t request = measure_arrived_request(event);
        uint32_t record = m->record_of[request];
        if (!measure_presence_targets(fault, event->node)) {
            continue;
        }
        uint16_t other = other_place(m, next, event);
        if ((record != RECORD_NONE && m->ret->requests[record].node == event->node &&
             !m->ret->requests[record].has_twin) ||
            (other == NODE_NONE && m->replies[request].ended < fault->applied && !has_cache)) {
            return nullptr;
        }
        /* Only what was answered before the fault cannot have been sent on because of it. */
        if (other != NODE_NONE && (!has_cache || m->replies[request].ended < fault->applied)) {
            co_receiver = other;
            count++;
        }
    }
    return count > 1 ? m->scenario->nodes[co_receiver].name : nullptr;
}
