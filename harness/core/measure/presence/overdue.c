/* A cache that gives old copies while its nodes fail has hardly more hits than before. But it used
   to fetch a new one at regular times (refreshes.c), and it may be seen to try in vain:

     a node answers   A       B       C   ┤ fault ├                       D
     callers get      A A A A B B B B C C ┤ fault ├ C C C C C C C C C C C D
                                                        └─── overdue ───┘
 */
#include "core/measure/presence/refreshes.h"

#include "core/measure/cache_keys.h"
#include "core/stats.h"

/* Which answers of a node make a copy new? A cache may fetch one that it does not store, or a
   gateway may change each body. The strictest rule counts that all hits of the past have kept. */
enum renewal { RENEWED_BY_SAME_BODY, RENEWED_BY_KEPT_ANSWER, RENEWED_BY_ANY_ANSWER };

struct cache_history {
    const struct measure_state *m;
    const struct cache_traffic *cache;
    bool *got_another; /* by request: its caller got another body than a node gave for it */
    nanos *questions;  /* of bascule, which may fill the cache unseen */
    size_t question_count;
};

static bool is_hit(const struct cache_history *history, const struct request_record *record)
{
    return record->success && !history->cache->reached[record->request] &&
           history->cache->is_read[record->mix];
}

/* A gateway that does not like a node's answer may give its copy instead. That shows only where it
   leaves bodies as they are. */
static bool may_be_a_copy(const struct cache_history *history, const struct request_record *record,
                          enum renewal renewal)
{
    return is_hit(history, record) || (record->success && renewal == RENEWED_BY_SAME_BODY &&
                                       history->got_another[record->request]);
}

static bool renews(const struct refresh *refresh, const struct reply *hit, enum renewal renewal)
{
    const bool are_both_seen = refresh->body_hash != 0 && hit->has_body_hash;

    if (renewal == RENEWED_BY_ANY_ANSWER || refresh->confirms_copy ||
        (are_both_seen && refresh->body_hash == hit->body_hash)) {
        return true;
    }
    return refresh->was_kept && !(are_both_seen && renewal == RENEWED_BY_SAME_BODY);
}

static bool is_too_old(const struct cache_history *history, const struct refreshes *refreshes,
                       const struct request_record *record, enum renewal renewal)
{
    const size_t before = measure_refreshes_before(refreshes, record->started);

    if (before == 0 || refreshes->greatest_age == NANOS_NEVER ||
        !may_be_a_copy(history, record, renewal)) {
        return false;
    }
    const nanos oldest = record->started - refreshes->greatest_age;
    for (size_t i = measure_refreshes_before(refreshes, record->ended);
         i > 0 && refreshes->items[i - 1].at >= oldest; i--) {
        if (renews(&refreshes->items[i - 1], &history->m->replies[record->request], renewal)) {
            return false;
        }
    }
    return stats_below(history->questions, history->question_count, record->started) ==
           stats_below(history->questions, history->question_count,
                       nanos_min(oldest, refreshes->items[before - 1].at));
}

/* Marks by record the hits since the fault whose copy is too old, if the cache has such keys. */
static void mark_too_old(const struct cache_history *history, enum cache_keying keying, bool *ret)
{
    const struct measure_state *m = history->m;
    const struct refreshes *const *of_entry = measure_refreshes_sort(m, history->cache, keying);
    enum renewal *renewals =
        ARENA_ARRAY(m->scratch, enum renewal, m->scenario->traffic.request_count + 1);

    for (size_t i = 0; i < m->ret->request_count; i++) {
        const struct request_record *record = &m->ret->requests[i];
        while (record->ended < m->ret->usual_until &&
               renewals[record->mix] < RENEWED_BY_ANY_ANSWER &&
               is_too_old(history, of_entry[record->mix], record, renewals[record->mix])) {
            renewals[record->mix]++;
        }
    }
    for (size_t i = 0; i < m->ret->request_count; i++) {
        const struct request_record *record = &m->ret->requests[i];
        ret[i] =
            ret[i] || (record->ended >= m->ret->usual_until &&
                       is_too_old(history, of_entry[record->mix], record, renewals[record->mix]));
    }
}

static struct cache_history read_history(const struct measure_state *m,
                                         const struct cache_traffic *cache)
{
    const struct event_list *asked = &m->events[EVENT_ASKED];
    struct cache_history history = {
        .m = m,
        .cache = cache,
        .got_another = ARENA_ARRAY(m->scratch, bool, m->request_ids + 1),
        .questions = ARENA_ARRAY(m->scratch, nanos, asked->count + 1),
    };

    for (size_t i = 0; i < cache->refreshes.count; i++) {
        const struct refresh *refresh = &cache->refreshes.items[i];
        const struct reply *reply = &m->replies[refresh->request];
        history.got_another[refresh->request] |= refresh->body_hash != 0 && reply->has_body_hash &&
                                                 refresh->body_hash != reply->body_hash;
    }
    for (size_t i = 0; i < asked->count; i++) {
        if (scenario_is_asked_directly(m->scenario, asked->events[i]->node)) {
            history.questions[history.question_count++] = asked->events[i]->at;
        }
    }
    return history;
}

/* By request: it came to a node, and never got a good answer. */
static const bool *find_asked_in_vain(const struct cache_history *history)
{
    const struct event_list own = measure_presence_without_side_questions(history->m);
    bool *was_in_vain = ARENA_ARRAY(history->m->scratch, bool, history->m->request_ids + 1);

    for (size_t i = 0; i < own.count; i++) {
        was_in_vain[measure_arrived_request(own.events[i])] = true;
    }
    for (size_t i = 0; i < history->cache->refreshes.count; i++) {
        was_in_vain[history->cache->refreshes.items[i].request] = false;
    }
    return was_in_vain;
}

void measure_presence_mark_overdue(struct measure_state *m, const struct cache_traffic *cache)
{
    const struct cache_history history = read_history(m, cache);
    const bool *was_in_vain = find_asked_in_vain(&history);
    bool *is_old = ARENA_ARRAY(m->scratch, bool, m->ret->request_count + 1);
    size_t *overdue = ARENA_ARRAY(m->scratch, size_t, m->ret->request_count + 1);
    bool is_vain_usual = false;
    size_t count = 0;

    mark_too_old(&history, KEYED_WITHOUT_QUERY, is_old);
    mark_too_old(&history, KEYED_BY_PATH, is_old);
    mark_too_old(&history, KEYED_BY_ALL, is_old);
    for (size_t i = 0; i < m->ret->request_count; i++) {
        const struct request_record *record = &m->ret->requests[i];
        const bool is_vain_hit = is_hit(&history, record) && was_in_vain[record->request];
        if (record->ended < m->ret->usual_until) {
            is_vain_usual |= is_vain_hit;
        } else if (is_old[i] || (is_vain_hit && !is_vain_usual)) {
            overdue[count++] = i;
        }
    }
    for (size_t i = 0; count >= MADE_UP_MIN && i < count; i++) {
        struct request_record *record = &m->ret->requests[overdue[i]];
        m->ret->has_overdue_copies |= !record->made_up && is_old[overdue[i]];
        record->made_up = true;
    }
}
