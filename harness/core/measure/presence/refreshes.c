/* Nobody tells us the keys of a cache, or how long its copies live. Both show in when it asks:

     one copy for a and b      a · · · · · b · · · · · b · · · · · a
     a copy for each           a b · · · · a b · · · · a b · · · · a b
                               ├─ period ──┤
 */
#include "core/measure/presence/refreshes.h"

#include "core/measure/cache_keys.h"
#include "core/measure/node_answers.h"

#include <stdlib.h>

/* A cache that is filled more often has few hits in a row, so that a long row stands out. */
#define LEAST_PERIOD_NS (QUIET_NS / 2)
#define LEAST_SLACK_NS  (QUIET_NS / 4)

/* Writes empty a cache by chance, which may look regular once or twice. */
enum { PERIODS_BESIDE_WRITES = 3 };

static const bool *find_reads(const struct measure_state *m, const bool *reached)
{
    const struct traffic *traffic = &m->scenario->traffic;
    bool *is_read = ARENA_ARRAY(m->scratch, bool, traffic->request_count + 1);
    size_t *hits = ARENA_ARRAY(m->scratch, size_t, traffic->request_count + 1);

    for (size_t i = 0; reached != nullptr && i < m->ret->request_count; i++) {
        const struct request_record *record = &m->ret->requests[i];
        hits[record->mix] +=
            record->success && !reached[record->request] && record->ended < m->ret->usual_until;
    }
    for (size_t mix = 0; mix < traffic->request_count; mix++) {
        is_read[mix] = !method_is_write(traffic->requests[mix].method) ||
                       (scenario_request_is_query(&traffic->requests[mix]) && hits[mix] > 0);
    }
    return is_read;
}

static int by_time(const void *left, const void *right)
{
    const struct refresh *one = left;
    const struct refresh *other = right;

    return one->at != other->at ? (one->at > other->at) - (one->at < other->at)
                                : (one->request > other->request) - (one->request < other->request);
}

/* A cache may fetch in the background, after it has answered the caller. */
struct cache_traffic measure_refreshes_find(const struct measure_state *m, const bool *reached)
{
    const struct node_answers answers = measure_node_answers(m);
    const bool *is_read = find_reads(m, reached);
    struct refreshes all = {.greatest_age = NANOS_NEVER};

    for (size_t i = 0; reached != nullptr && i < answers.count; i++) {
        const struct node_answer *answer = &answers.items[i];
        const struct reply *reply = &m->replies[answer->request];
        if (is_read[reply->mix] && answer->status >= 200 && answer->status < 400 &&
            answer->at != NANOS_NEVER && (reached[answer->request] || answer->at >= reply->ended)) {
            ARENA_GROW(m->scratch, all.items, all.count, all.capacity);
            all.items[all.count++] = (struct refresh){.at = answer->at,
                                                      .asked = reply->due,
                                                      .body_hash = answer->body_hash,
                                                      .request = answer->request,
                                                      .mix = reply->mix,
                                                      .confirms_copy = answer->status == 304};
        }
    }
    if (all.count > 0) {
        qsort(all.items, all.count, sizeof *all.items, by_time);
    }
    return (struct cache_traffic){.reached = reached, .is_read = is_read, .refreshes = all};
}

size_t measure_refreshes_before(const struct refreshes *refreshes, nanos time)
{
    size_t low = 0;

    for (size_t high = refreshes->count; low < high;) {
        const size_t middle = low + (high - low) / 2;
        if (refreshes->items[middle].at < time) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low;
}

static nanos find_longest_gap(const struct refreshes *refreshes, size_t past)
{
    nanos longest = 0;

    for (size_t i = 1; i < past; i++) {
        longest = nanos_max(longest, refreshes->items[i].at - refreshes->items[i - 1].at);
    }
    return longest;
}

static nanos find_greatest_age(const struct measure_state *m, const struct refreshes *refreshes,
                               size_t least_periods)
{
    const struct refresh *items = refreshes->items;
    const size_t past = measure_refreshes_before(refreshes, m->ret->usual_until);
    const nanos longest = find_longest_gap(refreshes, past);
    nanos shortest = longest;
    nanos covered = 0;
    size_t periods = 0;

    for (size_t i = 1; i < past; i++) {
        const nanos gap = items[i].at - items[i - 1].at;
        if (3 * gap >= longest) {
            shortest = nanos_min(shortest, gap);
            covered += gap;
            periods++;
        }
    }
    if (longest < LEAST_PERIOD_NS || periods < least_periods ||
        5 * covered < 4 * (items[past - 1].at - items[0].at)) {
        return NANOS_NEVER;
    }
    /* Some caches count in whole seconds, so that their first period is shorter than the others. */
    const nanos scatter = periods == 1 ? nanos_min(longest, NANOS_PER_S) : longest - shortest;
    const nanos age = longest + scatter + nanos_max(longest / 8, LEAST_SLACK_NS);

    return m->ret->usual_until - items[past - 1].at > age ? NANOS_NEVER : age;
}

/* Those who had asked before an answer came do not show what the cache did with it. */
static void mark_kept(const struct measure_state *m, struct refreshes *refreshes)
{
    const nanos period =
        find_longest_gap(refreshes, measure_refreshes_before(refreshes, m->ret->usual_until));
    size_t next = 0;

    for (size_t i = 0; i < refreshes->count; i++) {
        struct refresh *refresh = &refreshes->items[i];
        while (next < refreshes->count && refreshes->items[next].asked <= refresh->at) {
            next++;
        }
        refresh->was_kept =
            next == refreshes->count || 3 * (refreshes->items[next].asked - refresh->at) >= period;
    }
}

/* By coarse key: did the cache ask under one fine key just after the answer for another? */
static const bool *find_kept_apart(const struct measure_state *m, const struct refreshes *all,
                                   const size_t *coarse, const size_t *fine)
{
    const size_t mixes = m->scenario->traffic.request_count;
    const struct refresh **lasts = ARENA_ARRAY(m->scratch, const struct refresh *, mixes + 1);
    bool *is_apart = ARENA_ARRAY(m->scratch, bool, mixes + 1);

    for (size_t i = 0; i < all->count && all->items[i].at < m->ret->usual_until; i++) {
        const struct refresh *refresh = &all->items[i];
        const struct refresh *last = lasts[coarse[refresh->mix]];
        is_apart[coarse[refresh->mix]] |=
            last != nullptr && fine[last->mix] != fine[refresh->mix] && refresh->asked > last->at &&
            refresh->asked - last->at < LEAST_PERIOD_NS;
        lasts[coarse[refresh->mix]] = refresh;
    }
    return is_apart;
}

/* By path without query: was a caller served before any node had been asked for its own path and
 * query? */
static const bool *find_shared(const struct measure_state *m, const struct refreshes *all,
                               const size_t *stems, const size_t *paths)
{
    const size_t mixes = m->scenario->traffic.request_count;
    const struct refresh **firsts = ARENA_ARRAY(m->scratch, const struct refresh *, mixes + 1);
    bool *is_shared = ARENA_ARRAY(m->scratch, bool, mixes + 1);

    for (size_t i = all->count; i > 0; i--) {
        firsts[paths[all->items[i - 1].mix]] = &all->items[i - 1];
    }
    for (size_t i = 0; i < m->request_ids; i++) {
        const struct reply *reply = &m->replies[i];
        if (reply->mix < mixes && reply->service == SERVICE_RIGHT &&
            reply->ended < m->ret->usual_until) {
            const struct refresh *first = firsts[paths[reply->mix]];
            is_shared[stems[reply->mix]] |= first == nullptr || reply->ended < first->asked;
        }
    }
    return is_shared;
}

/* By entry: may the cache have such keys? Under others its refreshes are regular by chance. */
static const bool *find_likely(const struct measure_state *m, const struct refreshes *all,
                               enum cache_keying keying, const size_t *keys)
{
    const size_t mixes = m->scenario->traffic.request_count;
    const size_t *stems = measure_cache_keys(m, KEYED_WITHOUT_QUERY);
    const size_t *paths = measure_cache_keys(m, KEYED_BY_PATH);
    const size_t *coarse = keying == KEYED_BY_PATH ? stems : paths;
    const bool *is_apart = find_kept_apart(m, all, coarse, keys);
    const bool *is_shared = find_shared(m, all, stems, paths);
    bool *is_likely = ARENA_ARRAY(m->scratch, bool, mixes + 1);

    for (size_t mix = 0; mix < mixes; mix++) {
        is_likely[mix] =
            keying == KEYED_WITHOUT_QUERY
                ? is_shared[stems[mix]]
                : is_apart[coarse[mix]] || (keying == KEYED_BY_PATH && !is_shared[stems[mix]]);
    }
    return is_likely;
}

const struct refreshes *const *measure_refreshes_sort(const struct measure_state *m,
                                                      const struct cache_traffic *cache,
                                                      enum cache_keying keying)
{
    const struct refreshes *all = &cache->refreshes;
    const struct traffic *traffic = &m->scenario->traffic;
    const size_t mixes = traffic->request_count;
    const size_t *keys = measure_cache_keys(m, keying);
    const bool *is_likely = find_likely(m, all, keying, keys);
    struct refreshes *copies = ARENA_ARRAY(m->scratch, struct refreshes, 2 * mixes + 1);
    struct refreshes **of_entry = ARENA_ARRAY(m->scratch, struct refreshes *, mixes + 1);
    size_t least_periods = 1;

    /* The answer to a posted query is no copy for a GET. */
    for (size_t mix = 0; mix < mixes; mix++) {
        of_entry[mix] = &copies[2 * keys[mix] + method_is_write(traffic->requests[mix].method)];
        least_periods = cache->is_read[mix] ? least_periods : PERIODS_BESIDE_WRITES;
    }
    for (size_t i = 0; i < all->count; i++) {
        struct refreshes *own = of_entry[all->items[i].mix];
        ARENA_GROW(m->scratch, own->items, own->count, own->capacity);
        own->items[own->count++] = all->items[i];
    }
    for (size_t mix = 0; mix < mixes; mix++) {
        of_entry[mix]->greatest_age =
            is_likely[mix] ? find_greatest_age(m, of_entry[mix], least_periods) : NANOS_NEVER;
        mark_kept(m, of_entry[mix]);
    }
    return (const struct refreshes *const *)of_entry;
}
