/* The hits of a cache reach no node, and neither do the excuses of a load balancer. Many hits would
   hide a few excuses, but a cache only repeats what a node has said:

     a node says    A           B       ┤ fault ├
     callers get    A  A  A  A  B  B  B ┤ fault ├ B  X  X      X is no hit
 */
#include "core/measure/presence/presence.h"

#include "core/measure/cache_keys.h"
#include "core/measure/node_answers.h"
#include "core/stats.h"

/* So long may a cache take to give out what it has fetched in the background. */
#define STORING_NS    (QUIET_NS / 10)
/* A cache hit takes at most twice the nodes' median latency, plus this margin. */
#define HIT_MARGIN_NS (QUIET_NS / 10)

const bool *measure_presence_find_errorless(const struct measure_state *m, const bool *reached)
{
    const struct event_list *replied = &m->events[EVENT_REPLIED];
    bool *had_no_error = ARENA_ARRAY(m->scratch, bool, m->request_ids + 1);

    for (size_t i = 0; i < m->request_ids; i++) {
        had_no_error[i] = true;
    }
    for (size_t i = 0; i < replied->count; i++) {
        const struct event *event = replied->events[i];
        uint32_t request = event->arrived.request;
        if (request < m->request_ids && event->arrived.status >= 400 &&
            event->at <= m->replies[request].ended) {
            had_no_error[request] = reached[request];
        }
    }
    return had_no_error;
}

const bool *measure_presence_without_hiccups(const struct measure_state *m, const bool *reached)
{
    bool *is_no_hit = ARENA_ARRAY(m->scratch, bool, m->request_ids + 1);
    int64_t *waits = ARENA_ARRAY(m->scratch, int64_t, m->ret->request_count + 1);
    size_t count = 0;

    for (size_t i = 0; i < m->ret->request_count; i++) {
        const struct request_record *record = &m->ret->requests[i];
        if (reached[record->request] && record->ended < m->ret->usual_until) {
            waits[count++] = record->ended - record->started;
        }
    }
    if (count == 0) {
        return reached;
    }
    stats_sort(waits, count);
    nanos limit = 2 * stats_rank(waits, count, 500) + HIT_MARGIN_NS;
    for (size_t i = 0; i < m->ret->request_count; i++) {
        const struct request_record *record = &m->ret->requests[i];
        is_no_hit[record->request] = reached[record->request];
        if (record->success && !reached[record->request] && record->ended < m->ret->usual_until) {
            if (record->ended - record->started <= limit) {
                return reached; /* There is a cache, and the others may have waited for its lock. */
            }
            is_no_hit[record->request] = true;
        }
    }
    return is_no_hit;
}

/* Marks the first requests of an entry after each good answer of a node for its path. They may
   bring a body that the cache has fetched for nobody. */
static void mark_refreshed(const struct measure_state *m, const struct event_list *answers,
                           bool *ret)
{
    size_t mixes = m->scenario->traffic.request_count;
    nanos *stored = ARENA_ARRAY(m->scratch, nanos, mixes + 1);
    nanos *asked = ARENA_ARRAY(m->scratch, nanos, mixes + 1);
    const size_t *keys = measure_cache_keys(m, KEYED_BY_PATH);
    size_t next = 0;

    for (size_t i = 0; i < m->ret->request_count; i++) {
        const struct request_record *record = &m->ret->requests[i];
        for (; next < answers->count && answers->events[next]->at <= record->due; next++) {
            const struct node_answer answer = measure_node_answer(answers->events[next]);
            if (measure_entry_of(m, answer.request) != nullptr && answer.status / 100 == 2) {
                stored[keys[m->replies[answer.request].mix]] = nanos_add(answer.at, STORING_NS);
            }
        }
        ret[record->request] |= asked[record->mix] < stored[keys[record->mix]];
        asked[record->mix] = record->due;
    }
}

const bool *measure_presence_find_repeated(const struct measure_state *m, const bool *reached)
{
    bool *is_known = ARENA_ARRAY(m->scratch, bool, m->request_ids + 1);
    int64_t *bodies = ARENA_ARRAY(m->scratch, int64_t, m->request_ids + 1);
    bool *is_asked = ARENA_ARRAY(m->scratch, bool, m->scenario->traffic.request_count + 1);
    size_t count = 0;

    mark_refreshed(m, &m->events[EVENT_REPLIED], is_known);
    mark_refreshed(m, &m->events[EVENT_EXECUTED], is_known);
    for (size_t i = 0; i < m->request_ids; i++) {
        if (is_known[i] || reached[i] || m->record_of[i] == RECORD_NONE) {
            bodies[count++] = (int64_t)m->replies[i].body_hash;
        }
    }
    stats_sort(bodies, count);
    for (size_t i = 0; i < m->ret->request_count; i++) {
        is_asked[m->ret->requests[i].mix] |= reached[m->ret->requests[i].request];
    }
    for (size_t i = 0; i < m->ret->request_count; i++) {
        const struct request_record *record = &m->ret->requests[i];
        const struct reply *reply = &m->replies[record->request];
        /* An entry that no node gets is the load balancer's own, and may change. */
        is_known[record->request] = !is_asked[record->mix] || !reply->has_body_hash ||
                                    stats_contains(bodies, count, (int64_t)reply->body_hash);
    }
    return is_known;
}
