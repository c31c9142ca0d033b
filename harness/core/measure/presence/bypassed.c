/* Is there an entry of the mix that no node gets? The others, which are served, must not hide it.
   A read that never came again may be a file of the load balancer, or well kept in a cache. */
#include "core/measure/presence/refreshes.h"

#include "base/text.h"
#include "core/stats.h"

/* How the requests of one entry have come to the nodes, before a moment and since. */
struct entry_reach {
    const struct reply *first; /* of those that came before, in the warm-up too */
    bool came_again;           /* well after that: those at once may all have missed a cache */
    bool was_cached;           /* one succeeded before without a node */
    size_t succeeded_since;
    size_t reached_since;
};

static const struct entry_reach *count_by_entry(const struct measure_state *m, const bool *reached,
                                                nanos since)
{
    struct entry_reach *entries =
        ARENA_ARRAY(m->scratch, struct entry_reach, m->scenario->traffic.request_count + 1);

    for (size_t i = 0; i < m->arrivals.count && m->arrivals.events[i]->at < since; i++) {
        const struct reply *reply = &m->replies[measure_arrived_request(m->arrivals.events[i])];
        struct entry_reach *entry = &entries[reply->mix];
        entry->first = entry->first != nullptr ? entry->first : reply;
        entry->came_again |=
            m->arrivals.events[i]->at > nanos_add(entry->first->ended, QUIET_NS / 2);
    }
    for (size_t i = 0; i < m->ret->request_count; i++) {
        const struct request_record *record = &m->ret->requests[i];
        entries[record->mix].was_cached |=
            record->success && record->ended < since && !reached[record->request];
        if (record->success && record->due >= since) {
            entries[record->mix].succeeded_since++;
            entries[record->mix].reached_since += reached[record->request];
        }
    }
    return entries;
}

/* GET and HEAD of one path share a copy, and so may its other queries. Whoever comes first
   refreshes it. May it be chance that this entry never was the one? */
static bool may_have_had_no_turn(const struct traffic *traffic, const struct entry_reach *entries,
                                 const struct refreshes *const *shared, size_t mix)
{
    size_t reads = 0;
    size_t refreshes = 0;

    for (size_t i = 0; i < traffic->request_count; i++) {
        if (!method_is_write(traffic->requests[i].method) &&
            (text_equal(traffic->requests[i].path, traffic->requests[mix].path) ||
             (shared[i] == shared[mix] && shared[mix]->greatest_age != NANOS_NEVER))) {
            reads += entries[i].succeeded_since;
            refreshes += entries[i].reached_since;
        }
    }
    return entries[mix].was_cached && refreshes > 0 &&
           stats_draw_chance(reads, reads - entries[mix].succeeded_since, refreshes, refreshes) >
               FALSE_DOUBT_LEVEL;
}

void measure_presence_mark_bypassed(struct measure_state *m, const struct cache_traffic *cache)
{
    nanos since = m->ret->first_fault == NANOS_NEVER ? 0 : m->ret->first_fault;
    const struct entry_reach *entries = count_by_entry(m, cache->reached, since);
    const struct traffic *traffic = &m->scenario->traffic;
    const struct refreshes *const *shared = measure_refreshes_sort(m, cache, KEYED_WITHOUT_QUERY);

    for (size_t mix = 0; mix < traffic->request_count; mix++) {
        if (entries[mix].succeeded_since < MADE_UP_MIN || entries[mix].reached_since > 0) {
            continue;
        }
        bool is_made_up =
            method_is_write(traffic->requests[mix].method) ||
            (entries[mix].came_again && !may_have_had_no_turn(traffic, entries, shared, mix));
        m->ret->bypassed = &traffic->requests[mix];
        for (size_t i = 0; is_made_up && i < m->ret->request_count; i++) {
            struct request_record *record = &m->ret->requests[i];
            record->made_up |= record->mix == mix && record->success && record->due >= since;
        }
    }
}
