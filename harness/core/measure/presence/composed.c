/* A gateway may put its answer together from several: a page of its parts, a search of its shards.
   Then one good answer of a node does not vouch for the whole:

     nodes say     list price  list price ┤ fault ├ list -  list -
     callers get      both        both    ┤ fault ├ half    half

   Where callers get what one node said, the others were a shadow, a replica or an audit. */
#include "core/measure/presence/presence.h"

#include "core/measure/node_answers.h"
#include "core/stats.h"

enum { PARTS_MAX = 32 };

/* The successes of an entry that reached a node before the fault. */
struct usual_parts {
    size_t count;
    size_t passed_on;
    size_t with[PARTS_MAX + 1]; /* by the number of their parts */
};

/* By request: how many good answers nodes gave while its caller waited. */
static const uint8_t *count_parts(const struct measure_state *m)
{
    const struct node_answers answers = measure_node_answers(m);
    uint8_t *parts = ARENA_ARRAY(m->scratch, uint8_t, m->request_ids + 1);

    for (size_t i = 0; i < answers.count; i++) {
        const struct node_answer *answer = &answers.items[i];
        if ((answer->status / 100 == 2 || answer->status == 304) &&
            answer->at <= m->replies[answer->request].ended && parts[answer->request] < PARTS_MAX) {
            parts[answer->request]++;
        }
    }
    return parts;
}

/* Returns how many nine in ten had, or 0 if the answers are not seen to be put together. */
static size_t parts_needed(const struct usual_parts *usual)
{
    size_t parts = 0;

    if (usual->count < QUIET_REQUESTS || usual->passed_on * 10 > usual->count) {
        return 0;
    }
    for (size_t fewer = usual->with[0]; fewer * 10 <= usual->count; fewer += usual->with[parts]) {
        parts++;
    }
    return parts > 1 ? parts : 0;
}

void measure_presence_mark_incomplete(struct measure_state *m, const bool *reached)
{
    const struct traffic *traffic = &m->scenario->traffic;
    const uint8_t *parts = count_parts(m);
    const bool *is_passed_on = measure_presence_find_passed_on(m);
    struct usual_parts *usual =
        ARENA_ARRAY(m->scratch, struct usual_parts, traffic->request_count + 1);
    int64_t *whole = ARENA_ARRAY(m->scratch, int64_t, m->ret->request_count + 1);
    size_t *suspects = ARENA_ARRAY(m->scratch, size_t, m->ret->request_count + 1);
    size_t whole_count = 0;
    size_t count = 0;

    for (size_t i = 0; i < m->ret->request_count; i++) {
        const struct request_record *record = &m->ret->requests[i];
        const struct traffic_request *entry = &traffic->requests[record->mix];
        if (record->success && reached[record->request] && record->ended < m->ret->usual_until &&
            (!method_is_write(entry->method) || scenario_request_is_query(entry))) {
            usual[record->mix].count++;
            usual[record->mix].passed_on += is_passed_on[record->request];
            usual[record->mix].with[parts[record->request]]++;
            whole[whole_count++] = measure_body_key(&m->replies[record->request], record->mix);
        }
    }
    stats_sort(whole, whole_count);
    for (size_t i = 0; i < m->ret->request_count; i++) {
        const struct request_record *record = &m->ret->requests[i];
        const struct reply *reply = &m->replies[record->request];
        if (record->success && reached[record->request] && record->ended >= m->ret->usual_until &&
            parts[record->request] < parts_needed(&usual[record->mix]) && reply->has_body_hash &&
            !stats_contains(whole, whole_count, measure_body_key(reply, record->mix))) {
            suspects[count++] = i;
        }
    }
    for (size_t i = 0; count >= MADE_UP_MIN && i < count; i++) {
        m->ret->has_incomplete_answers |= !m->ret->requests[suspects[i]].made_up;
        m->ret->requests[suspects[i]].made_up = true;
    }
}
