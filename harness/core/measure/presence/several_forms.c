/* Where a request comes in several forms (side_questions.c), the answer to one must not stand for
   that to another. What was usual before the fault tells which of them a caller needs:

     the nodes say   /v1/orders 201  /audit 200 ┤ fault ├ /v1/orders 403  /audit 200
 */
#include "core/measure/presence/presence.h"

/* What is known of the answers to the forms of one request. */
enum {
    ASIDE_WAS_GOOD = 1,
    GOT_ASIDE = 2, /* The caller has the body that a stub gave for a side question. */
    GOT_OWN = 4,
    GOT_ANY = GOT_ASIDE | GOT_OWN,
};

/* The successes of an entry that reached a node before the fault. */
struct usual_answers {
    size_t count;
    size_t needed_aside; /* never came as written, and their first form had a good answer */
    uint8_t got;
};

static const uint8_t *follow_answers(const struct measure_state *m)
{
    const struct event_list *replies = &m->events[EVENT_REPLIED];
    const bool *is_side_reply = measure_presence_find_side_replies(m);
    const bool *is_side_arrival = measure_presence_find_side_arrivals(m);
    uint8_t *facts = ARENA_ARRAY(m->scratch, uint8_t, m->request_ids + 1);

    for (size_t i = 0; i < replies->count; i++) {
        if (is_side_reply[i] && replies->events[i]->arrived.status < 400) {
            facts[replies->events[i]->arrived.request] |= ASIDE_WAS_GOOD;
        }
    }
    for (size_t i = 0; i < m->arrivals.count; i++) {
        const struct event *logged = m->arrivals.events[i];
        if (logged->kind != EVENT_EXECUTED) {
            continue;
        }
        const uint32_t request = logged->executed.request;
        if (is_side_arrival[i] && logged->executed.executed && logged->executed.status < 400) {
            facts[request] |= ASIDE_WAS_GOOD;
        }
        if (m->replies[request].has_body_hash &&
            m->replies[request].body_hash == logged->executed.answer_hash) {
            facts[request] |= is_side_arrival[i] ? GOT_ASIDE : GOT_OWN;
        }
    }
    return facts;
}

/* That the first form is the side question is only a guess where none is as written: it may as well
   be the request under a new path. So it needs its answer, if nine in ten had one. */
static bool keeps_habit(const struct usual_answers *habit, uint8_t facts, bool is_unchanged)
{
    bool needs_aside = habit->needed_aside > 0 && habit->needed_aside * 10 >= habit->count * 9;

    return (!needs_aside || is_unchanged || (facts & ASIDE_WAS_GOOD) != 0) &&
           (habit->got == 0 || (facts & GOT_ANY) == 0 || (facts & habit->got) != 0);
}

void measure_presence_drop_half_answered(const struct measure_state *m, bool *reached)
{
    const bool *unchanged = measure_presence_find_unchanged(m, NANOS_NEVER);
    const uint8_t *facts = follow_answers(m);
    struct usual_answers *habits =
        ARENA_ARRAY(m->scratch, struct usual_answers, m->scenario->traffic.request_count + 1);

    for (size_t i = 0; i < m->ret->request_count; i++) {
        const struct request_record *record = &m->ret->requests[i];
        const uint32_t request = record->request;
        if (record->success && reached[request] && record->ended < m->ret->usual_until) {
            habits[record->mix].count++;
            habits[record->mix].needed_aside +=
                (facts[request] & ASIDE_WAS_GOOD) != 0 && !unchanged[request];
            habits[record->mix].got |= facts[request] & GOT_ANY;
        }
    }
    for (size_t i = 0; i < m->ret->request_count; i++) {
        const struct request_record *record = &m->ret->requests[i];
        const uint32_t request = record->request;
        reached[request] &= !record->success ||
                            keeps_habit(&habits[record->mix], facts[request], unchanged[request]);
    }
}
