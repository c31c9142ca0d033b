/* Is there an entry of the mix that no node gets? The others, which are served, must not hide it.
   A read that never came again may be a file of the load balancer, or well kept in a cache. */
#include "core/measure/presence/presence.h"

/* How the requests of one entry have come to the nodes, before a moment and since. */
struct entry_reach {
    const struct reply *first; /* of those that came before, in the warm-up too */
    bool came_again;           /* well after that: those at once may all have missed a cache */
    size_t succeeded_since;
    size_t reached_since;
};

static const struct entry_reach *count_by_entry(const struct measure_state *m, const bool *reached,
                                                nanos since)
{
    const struct event_list arrivals = measure_arrivals_of_callers(m);
    struct entry_reach *entries =
        ARENA_ARRAY(m->scratch, struct entry_reach, m->scenario->traffic.request_count + 1);

    for (size_t i = 0; i < arrivals.count && arrivals.events[i]->at < since; i++) {
        const struct reply *reply = &m->replies[measure_arrived_request(arrivals.events[i])];
        struct entry_reach *entry = &entries[reply->mix];
        entry->first = entry->first != NULL ? entry->first : reply;
        entry->came_again |= arrivals.events[i]->at > nanos_add(entry->first->ended, QUIET_NS / 2);
    }
    for (size_t i = 0; i < m->ret->request_count; i++) {
        const struct request_record *record = &m->ret->requests[i];
        if (record->success && record->due >= since) {
            entries[record->mix].succeeded_since++;
            entries[record->mix].reached_since += reached[record->request];
        }
    }
    return entries;
}

void measure_presence_mark_bypassed(struct measure_state *m, const bool *reached)
{
    nanos since = m->ret->first_fault == NANOS_NEVER ? 0 : m->ret->first_fault;
    const struct entry_reach *entries = count_by_entry(m, reached, since);

    for (size_t i = 0; i < m->ret->request_count; i++) {
        struct request_record *record = &m->ret->requests[i];
        if (!record->success || record->due < since) {
            continue;
        }
        const struct entry_reach *entry = &entries[record->mix];
        if (entry->succeeded_since >= MADE_UP_MIN && entry->reached_since == 0) {
            m->ret->bypassed = &m->scenario->traffic.requests[record->mix];
            record->made_up |= entry->came_again || measure_is_write(m->ret->bypassed->method);
        }
    }
}
