/* A cache that gives old copies while its nodes fail has hardly more hits than before. But it used
   to fetch a new one at regular times, and it may be seen to try in vain:

     a node answers   A       B       C   ┤ fault ├                       D
     callers get      A A A A B B B B C C ┤ fault ├ C C C C C C C C C C C D
                                                        └─── overdue ───┘
 */
#include "core/measure/presence/presence.h"

#include "core/stats.h"

/* A cache that is filled more often has few hits in a row, so that a long row stands out. */
#define LEAST_PERIOD_NS (QUIET_NS / 2)
#define LEAST_SLACK_NS  (QUIET_NS / 4)

/* Writes empty a cache by chance, which may look regular once or twice. */
enum { PERIODS_BESIDE_WRITES = 3 };

/* When nodes gave a new answer for one path. */
struct refreshes {
    nanos *times;
    size_t count;
    size_t capacity;
    nanos greatest_age;
};

struct cache_history {
    const size_t *keys;          /* by entry */
    struct refreshes *refreshes; /* by key */
    bool *was_asked_in_vain;     /* by request: it came to a node, and never got a good answer */
    nanos *questions;            /* of bascule, which may fill the cache unseen */
    size_t question_count;
};

static bool is_read(const struct measure_state *m, uint32_t request)
{
    const struct traffic_request *entry = measure_entry_of(m, request);

    return entry != nullptr && !method_is_write(entry->method);
}

/* A cache may fetch in the background, after it has answered the caller. */
static void note_answers(const struct measure_state *m, const struct event_list *answers,
                         const bool *reached, struct cache_history *history)
{
    for (size_t i = 0; i < answers->count; i++) {
        const struct node_answer answer = measure_node_answer(answers->events[i]);
        const uint32_t request = answer.request;
        if (is_read(m, request) && answer.status >= 200 && answer.status < 400 &&
            answer.at != NANOS_NEVER &&
            (reached[request] || answer.at >= m->replies[request].ended)) {
            struct refreshes *own = &history->refreshes[history->keys[m->replies[request].mix]];
            ARENA_GROW(m->scratch, own->times, own->count, own->capacity);
            own->times[own->count++] = answer.at;
            history->was_asked_in_vain[request] = false;
        }
    }
}

/* Returns the age that no copy should pass, or NANOS_NEVER if the past shows no regular period. */
static nanos find_greatest_age(const struct measure_state *m, const struct refreshes *refreshes,
                               size_t least_periods)
{
    const nanos *times = refreshes->times;
    size_t past = 0;
    nanos longest = 0;

    for (; past < refreshes->count && times[past] < m->ret->usual_until; past++) {
        longest = nanos_max(longest, past == 0 ? 0 : times[past] - times[past - 1]);
    }
    nanos shortest = longest;
    nanos covered = 0;
    size_t periods = 0;
    for (size_t i = 1; i < past; i++) {
        const nanos gap = times[i] - times[i - 1];
        if (3 * gap >= longest) {
            shortest = nanos_min(shortest, gap);
            covered += gap;
            periods++;
        }
    }
    if (longest < LEAST_PERIOD_NS || periods < least_periods ||
        5 * covered < 4 * (times[past - 1] - times[0])) {
        return NANOS_NEVER;
    }
    /* Some caches count in whole seconds, so that their first period is shorter than the others. */
    const nanos scatter = periods == 1 ? nanos_min(longest, NANOS_PER_S) : longest - shortest;
    const nanos age = longest + scatter + nanos_max(longest / 8, LEAST_SLACK_NS);

    return m->ret->usual_until - times[past - 1] > age ? NANOS_NEVER : age;
}

static struct cache_history read_history(const struct measure_state *m, const bool *reached)
{
    const struct traffic *traffic = &m->scenario->traffic;
    const struct event_list *asked = &m->events[EVENT_ASKED];
    const struct event_list own = measure_presence_without_side_questions(m);
    struct cache_history history = {
        .keys = measure_presence_find_cache_keys(m, true),
        .refreshes = ARENA_ARRAY(m->scratch, struct refreshes, traffic->request_count + 1),
        .was_asked_in_vain = ARENA_ARRAY(m->scratch, bool, m->request_ids + 1),
        .questions = ARENA_ARRAY(m->scratch, nanos, asked->count + 1),
    };
    bool has_writes = false;

    for (size_t i = 0; i < own.count; i++) {
        history.was_asked_in_vain[measure_arrived_request(own.events[i])] = true;
    }
    note_answers(m, &m->events[EVENT_REPLIED], reached, &history);
    note_answers(m, &m->events[EVENT_EXECUTED], reached, &history);
    for (size_t i = 0; i < asked->count; i++) {
        if (scenario_is_asked_directly(m->scenario, asked->events[i]->node)) {
            history.questions[history.question_count++] = asked->events[i]->at;
        }
    }
    for (size_t mix = 0; mix < traffic->request_count; mix++) {
        has_writes |= method_is_write(traffic->requests[mix].method);
    }
    for (size_t key = 0; key < traffic->request_count; key++) {
        struct refreshes *of_key = &history.refreshes[key];
        stats_sort(of_key->times, of_key->count);
        of_key->greatest_age = find_greatest_age(m, of_key, has_writes ? PERIODS_BESIDE_WRITES : 1);
    }
    return history;
}

static bool is_too_old(const struct cache_history *history, const struct request_record *record)
{
    const struct refreshes *refreshes = &history->refreshes[history->keys[record->mix]];
    const size_t before = stats_below(refreshes->times, refreshes->count, record->started);

    return before > 0 && record->started - refreshes->times[before - 1] > refreshes->greatest_age &&
           stats_below(history->questions, history->question_count, record->started) ==
               stats_below(history->questions, history->question_count,
                           refreshes->times[before - 1]);
}

void measure_presence_mark_overdue(struct measure_state *m, const bool *reached)
{
    const struct cache_history history = read_history(m, reached);
    size_t *overdue = ARENA_ARRAY(m->scratch, size_t, m->ret->request_count + 1);
    bool is_vain_usual = false;
    size_t count = 0;

    for (size_t i = 0; i < m->ret->request_count; i++) {
        const struct request_record *record = &m->ret->requests[i];
        if (!record->success || reached[record->request] || !is_read(m, record->request)) {
            continue;
        }
        const bool was_in_vain = history.was_asked_in_vain[record->request];
        if (record->ended < m->ret->usual_until) {
            is_vain_usual |= was_in_vain;
        } else if (is_too_old(&history, record) || (was_in_vain && !is_vain_usual)) {
            overdue[count++] = i;
        }
    }
    for (size_t i = 0; count >= MADE_UP_MIN && i < count; i++) {
        struct request_record *record = &m->ret->requests[overdue[i]];
        m->ret->has_overdue_copies |= !record->made_up && is_too_old(&history, record);
        record->made_up = true;
    }
}
