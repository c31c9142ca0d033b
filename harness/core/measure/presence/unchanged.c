/* Whoever renews a copy, and under whatever number or path, callers see it change. Where answers
   used to, one that stays is an old copy or an excuse, unless the nodes themselves repeat it:

     nodes say      A     B     C   ┤ fault ├ D     E     F       to a shadow, or to a warmer
     callers get    A A A B B B C C ┤ fault ├ C C C C C C C C C
                    ├life┤                          └ too old ┘

   Of an entry that no node is seen to get the opposite holds as well: a file stays as it was. */
#include "core/measure/presence/refreshes.h"

#include "core/measure/cache_keys.h"

#include <stdlib.h>

#define LIFE_SLACK_NS (QUIET_NS / 2)

enum { CHANGING_FROM = 3 /* bodies before the fault */ };

/* A success of a read whose body is known. */
struct sighting {
    int64_t key; /* of body and entry */
    nanos at;
    nanos first_at; /* when a caller of the entry first got that body */
    uint32_t request;
};

struct sightings {
    struct sighting *items; /* by key, then by time */
    size_t count;
};

/* What the callers of an entry got before the fault. */
struct usual_changes {
    size_t answers;
    size_t bodies;
    nanos first, last;
    nanos longest_pause;
    nanos longest_life;
    uint64_t first_given; /* the first body that a node gave ... */
    size_t given_again;   /* ... and how often it came */
    bool is_passed_on;    /* A caller got the very body that a node gave. */
    bool is_asked;        /* A request may have reached a node, before the fault or since. */
};

static int by_key(const void *left, const void *right)
{
    const struct sighting *one = left;
    const struct sighting *other = right;

    return one->key != other->key ? (one->key > other->key) - (one->key < other->key)
                                  : (one->at > other->at) - (one->at < other->at);
}

static struct sightings collect(const struct measure_state *m, const struct cache_traffic *cache,
                                struct usual_changes *usual)
{
    struct sightings all = {.items = ARENA_ARRAY(m->scratch, struct sighting, m->request_ids + 1)};

    for (uint32_t i = 0; i < m->request_ids; i++) {
        const struct reply *reply = &m->replies[i];
        if (measure_entry_of(m, i) == nullptr || !cache->is_read[reply->mix] ||
            reply->service != SERVICE_RIGHT || !reply->has_body_hash) {
            continue;
        }
        struct usual_changes *past = &usual[reply->mix];
        all.items[all.count++] = (struct sighting){
            .key = measure_body_key(reply, reply->mix), .at = reply->ended, .request = i};
        past->is_asked |=
            cache->reached == nullptr || (cache->reached[i] && m->record_of[i] != RECORD_NONE);
        if (reply->ended < m->ret->usual_until && past->answers++ == 0) {
            past->first = past->last = reply->due;
        } else if (reply->ended < m->ret->usual_until) {
            past->longest_pause = nanos_max(past->longest_pause, reply->due - past->last);
            past->last = reply->due;
        }
    }
    qsort(all.items, all.count, sizeof *all.items, by_key);
    return all;
}

static void learn(const struct measure_state *m, const struct cache_traffic *cache,
                  struct sightings all, struct usual_changes *usual)
{
    for (size_t i = 0; i < all.count; i++) {
        struct sighting *seen = &all.items[i];
        struct usual_changes *past = &usual[m->replies[seen->request].mix];
        const bool is_new = i == 0 || seen[-1].key != seen->key;
        seen->first_at = is_new ? seen->at : seen[-1].first_at;
        if (seen->at < m->ret->usual_until) {
            past->bodies += is_new;
            past->longest_life = nanos_max(past->longest_life, seen->at - seen->first_at);
        }
    }
    for (size_t i = 0; i < measure_refreshes_before(&cache->refreshes, m->ret->usual_until); i++) {
        const struct refresh *refresh = &cache->refreshes.items[i];
        struct usual_changes *past = &usual[refresh->mix];
        past->first_given = past->given_again == 0 ? refresh->body_hash : past->first_given;
        past->given_again += refresh->body_hash == past->first_given;
        past->is_passed_on |=
            refresh->body_hash != 0 && refresh->body_hash == m->replies[refresh->request].body_hash;
    }
}

/* Where nobody sees the nodes, data that merely rests must not look like a copy. */
static bool used_to_change(const struct cache_traffic *cache, const struct usual_changes *past)
{
    return cache->reached == nullptr
               ? past->answers >= QUIET_REQUESTS && past->bodies == past->answers
               : past->bodies >= CHANGING_FROM &&
                     2 * past->longest_life <= past->last - past->first;
}

/* What a gateway changes or adds to comes of any answer, but for one that nodes gave for nearly
   each request while callers' bodies changed, such as the frame of a page. */
static bool may_have_brought(const struct refresh *refresh, const struct reply *reply,
                             const struct usual_changes *past)
{
    if (refresh->confirms_copy || refresh->body_hash == 0 ||
        refresh->body_hash == reply->body_hash) {
        return true;
    }
    return !past->is_passed_on &&
           (refresh->body_hash != past->first_given || past->given_again * 10 < past->answers * 9);
}

/* Has the body stayed for longer than any did, while no node may have given it anew? */
static bool is_too_old(const struct measure_state *m, const struct cache_traffic *cache,
                       const size_t *stems, const struct usual_changes *past,
                       const struct sighting *seen)
{
    const struct refreshes *refreshes = &cache->refreshes;
    const struct reply *reply = &m->replies[seen->request];
    const nanos oldest =
        reply->due - (2 * past->longest_life + past->longest_pause + LIFE_SLACK_NS);

    if (!used_to_change(cache, past) || seen->first_at >= oldest) {
        return false;
    }
    for (size_t i = measure_refreshes_before(refreshes, seen->at + 1);
         i > 0 && refreshes->items[i - 1].at >= oldest; i--) {
        const struct refresh *refresh = &refreshes->items[i - 1];
        if (stems[refresh->mix] == stems[reply->mix] && may_have_brought(refresh, reply, past)) {
            return false;
        }
    }
    return true;
}

/* An operation may well put another file there. */
static bool is_no_longer_the_file(const struct measure_state *m, const struct usual_changes *past,
                                  const struct sighting *seen)
{
    return !past->is_asked && past->bodies == 1 && past->answers >= MADE_UP_MIN &&
           seen->first_at >= m->ret->usual_until && !scenario_has_fault(m->scenario, FAULT_RUN) &&
           !scenario_has_fault(m->scenario, FAULT_UPGRADE);
}

void measure_presence_mark_unchanged(struct measure_state *m, const struct cache_traffic *cache)
{
    const size_t *stems = measure_cache_keys(m, KEYED_WITHOUT_QUERY);
    struct usual_changes *usual =
        ARENA_ARRAY(m->scratch, struct usual_changes, m->scenario->traffic.request_count + 1);
    const struct sightings all = collect(m, cache, usual);
    uint32_t *suspects = ARENA_ARRAY(m->scratch, uint32_t, all.count + 1);
    size_t count = 0;
    size_t old = 0;

    learn(m, cache, all, usual);
    for (size_t i = 0; i < all.count; i++) {
        const struct sighting *seen = &all.items[i];
        const struct usual_changes *past = &usual[m->replies[seen->request].mix];
        const uint32_t record = m->record_of[seen->request];
        if (seen->at < m->ret->usual_until || record == RECORD_NONE) {
            continue;
        }
        const bool is_old = is_too_old(m, cache, stems, past, seen);
        if (is_old || is_no_longer_the_file(m, past, seen)) {
            suspects[count++] = record;
            old += is_old && !m->ret->requests[record].made_up;
        }
    }
    for (size_t i = 0; count >= MADE_UP_MIN && i < count; i++) {
        m->ret->requests[suspects[i]].made_up = true;
        m->ret->has_standing_answers = old > 0;
    }
}
