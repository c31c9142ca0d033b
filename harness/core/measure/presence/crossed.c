/* Did callers get the answers of others? A cache may mind too little of a request, and a connection
   that is used again after a timeout is one answer behind:

     callers ask     a  b  c ┤ fault ├ d  e  f
     and get         A  B  C ┤ fault ├ C  D  E
 */
#include "core/measure/presence/presence.h"

#include "core/measure/cache_keys.h"
#include "core/measure/node_answers.h"
#include "core/stats.h"

static const size_t any_key = SIZE_MAX;

static int64_t answer_key(uint64_t body_hash, size_t request)
{
    return measure_body_key(&(struct reply){.body_hash = body_hash}, request);
}

static bool is_seen_success(const struct node_answer *answer)
{
    return answer->status / 100 == 2 && answer->body_hash != 0;
}

/* By request: its entry asks something else each time, a node gave it one body, and its caller got
   that of another request. */
static const bool *find_shifted(const struct measure_state *m, struct node_answers answers)
{
    int64_t *given = ARENA_ARRAY(m->scratch, int64_t, 2 * answers.count + 1);
    bool *is_shifted = ARENA_ARRAY(m->scratch, bool, m->request_ids + 1);
    size_t count = 0;

    for (size_t i = 0; i < answers.count; i++) {
        const struct node_answer *answer = &answers.items[i];
        if (scenario_request_is_numbered_write(measure_entry_of(m, answer->request)) &&
            is_seen_success(answer)) {
            given[count++] = answer_key(answer->body_hash, any_key);
            given[count++] = answer_key(answer->body_hash, answer->request);
            is_shifted[answer->request] = true;
        }
    }
    stats_sort(given, count);
    for (size_t i = 0; i < m->request_ids; i++) {
        const struct reply *reply = &m->replies[i];
        is_shifted[i] = is_shifted[i] && reply->has_body_hash &&
                        stats_contains(given, count, measure_body_key(reply, any_key)) &&
                        !stats_contains(given, count, measure_body_key(reply, i));
    }
    return is_shifted;
}

/* The bodies that nodes gave, or that callers got from them. */
struct given_bodies {
    const size_t *keys; /* by entry */
    int64_t *bodies;    /* each with its key, and with any_key */
    size_t count;
};

static bool was_given(const struct given_bodies *given, const struct reply *reply, size_t key)
{
    return stats_contains(given->bodies, given->count, measure_body_key(reply, key));
}

static void add_given(struct given_bodies *given, uint64_t body_hash, uint16_t mix)
{
    given->bodies[given->count++] = answer_key(body_hash, any_key);
    given->bodies[given->count++] = answer_key(body_hash, given->keys[mix]);
}

static struct given_bodies collect_given(const struct measure_state *m, struct node_answers answers,
                                         const bool *reached)
{
    const size_t most = m->ret->request_count + answers.count;
    struct given_bodies given = {
        .keys = measure_cache_keys(m, KEYED_BY_CALLER),
        .bodies = ARENA_ARRAY(m->scratch, int64_t, 2 * most + 1),
    };

    for (size_t i = 0; i < m->ret->request_count; i++) {
        const struct request_record *record = &m->ret->requests[i];
        const struct reply *reply = &m->replies[record->request];
        if (record->success && reply->has_body_hash && reached[record->request]) {
            add_given(&given, reply->body_hash, record->mix);
        }
    }
    /* A body that never repeats has an owner only by what the nodes were seen to say. */
    for (size_t i = 0; i < answers.count; i++) {
        const struct node_answer *answer = &answers.items[i];
        if (is_seen_success(answer) && answer->body_hash != HASH_OF_NOTHING) {
            add_given(&given, answer->body_hash, m->replies[answer->request].mix);
        }
    }
    stats_sort(given.bodies, given.count);
    return given;
}

/* Entries that got each other's answers before the fault form a circle. Who refreshes the copy that
   they share is chance, so each may get the answer for any other of it, and for no entry outside.
 */
struct circles {
    size_t *of_entry; /* 0: it is in none */
    size_t entries;
    size_t last;
};

static void join(struct circles *circles, size_t one, size_t other)
{
    const size_t of_one = circles->of_entry[one];
    const size_t of_other = circles->of_entry[other];

    circles->last++;
    for (size_t mix = 0; mix < circles->entries; mix++) {
        const size_t circle = circles->of_entry[mix];
        if (mix == one || mix == other ||
            (circle != 0 && (circle == of_one || circle == of_other))) {
            circles->of_entry[mix] = circles->last;
        }
    }
}

static void join_owners(struct circles *circles, const struct given_bodies *given,
                        const struct reply *reply)
{
    for (size_t mix = 0; mix < circles->entries; mix++) {
        const size_t circle = circles->of_entry[mix];
        if ((circle == 0 || circle != circles->of_entry[reply->mix]) &&
            was_given(given, reply, given->keys[mix])) {
            join(circles, reply->mix, mix);
        }
    }
}

static bool is_of_own_circle(const struct circles *circles, const struct given_bodies *given,
                             const struct reply *reply)
{
    const size_t circle = circles->of_entry[reply->mix];

    for (size_t mix = 0; circle != 0 && mix < circles->entries; mix++) {
        if (circles->of_entry[mix] == circle && was_given(given, reply, given->keys[mix])) {
            return true;
        }
    }
    return false;
}

/* Whatever `right` allows, no cache gives the answer for one path or user to another. One
   that did so before the fault takes the two for the same, unless it only covered a hiccup. Among
   the usual hits of a cache a few may be alike by chance. */
uint64_t measure_presence_count_crossed(const struct measure_state *m, const bool *reached)
{
    const size_t mixes = m->scenario->traffic.request_count;
    const struct node_answers answers = measure_node_answers(m);
    const bool *is_shifted = find_shifted(m, answers);
    const bool *is_no_hit = measure_presence_without_hiccups(m, reached);
    const struct given_bodies given = collect_given(m, answers, reached);
    struct circles circles = {.of_entry = ARENA_ARRAY(m->scratch, size_t, mixes + 1),
                              .entries = mixes};
    uint64_t crossed = 0;
    bool is_any_made_up = false;

    for (size_t i = 0; i < m->ret->request_count; i++) {
        const struct request_record *record = &m->ret->requests[i];
        const struct reply *reply = &m->replies[record->request];
        const bool is_of_another_entry =
            was_given(&given, reply, any_key) && !was_given(&given, reply, given.keys[record->mix]);
        const bool covered_a_hiccup = is_no_hit[record->request] && !reached[record->request];
        if (!record->success || !reply->has_body_hash || covered_a_hiccup ||
            !(is_shifted[record->request] || is_of_another_entry)) {
            continue;
        }
        if (record->ended < m->ret->first_fault) {
            join_owners(&circles, &given, reply);
        } else if (!is_of_own_circle(&circles, &given, reply)) {
            crossed++;
            is_any_made_up |= record->made_up;
        }
    }
    return is_any_made_up || crossed >= MADE_UP_MIN ? crossed : 0;
}
