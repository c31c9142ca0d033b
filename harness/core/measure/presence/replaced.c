/* Did a caller get the answer that its node gave? A load balancer that cannot use an answer, since
   its head is too long, say, may give an old one or an excuse with the same status:

     the node says     A  B  C  D ┤ fault ├ E  F  G
     the caller gets   A  B  C  D ┤ fault ├ D  D  D

   Some rewrite bodies on purpose. So this is asked only of an entry whose bodies had all come
   through as they were: those of one node, if a shadow answers too. */
#include "core/measure/presence/presence.h"

#include "core/measure/node_answers.h"

#include <string.h>

enum passage { PASSAGE_UNKNOWN, PASSAGE_SAME, PASSAGE_CHANGED };

/* Each sign is learned by itself: a proxy that changes a few letters keeps the length, one that
   wraps JSON in JSON keeps the type, and one that makes 404 of some 200s keeps the other 2xx. */
enum sign { BY_SUCCESS, BY_STATUS, BY_TYPE, BY_LENGTH, BY_HASH, SIGNS };

static enum passage compare_status(const struct event *replied, const struct event *end,
                                   const struct reply *reply, enum sign sign)
{
    if (replied->at > end->at || replied->arrived.status / 100 != 2) {
        return PASSAGE_UNKNOWN;
    }
    if (end->request_end.status / 100 != 2) {
        return sign == BY_SUCCESS && reply->service == SERVICE_RIGHT ? PASSAGE_CHANGED
                                                                     : PASSAGE_UNKNOWN;
    }
    return sign == BY_SUCCESS || replied->arrived.status == end->request_end.status
               ? PASSAGE_SAME
               : PASSAGE_CHANGED;
}

static enum passage compare(const struct measure_state *m, const struct event *replied,
                            const struct event *end, enum sign sign)
{
    const struct overheard_body *sent = &replied->arrived.body;
    const struct answer_facts *got = &end->request_end.answer;
    const struct reply *reply = &m->replies[replied->arrived.request];

    if (sign == BY_SUCCESS || sign == BY_STATUS) {
        return compare_status(replied, end, reply, sign);
    }
    if (replied->at > end->at || replied->arrived.status != end->request_end.status) {
        return PASSAGE_UNKNOWN;
    }
    if (sign == BY_TYPE) {
        if (got->media_type == nullptr) {
            return PASSAGE_UNKNOWN;
        }
        return sent->is_html && strcmp(got->media_type, MEDIA_TYPE_HTML) != 0 ? PASSAGE_CHANGED
                                                                              : PASSAGE_SAME;
    }
    if ((got->flags & ANSWER_ENCODED) != 0) {
        return PASSAGE_UNKNOWN;
    }
    if (sent->may_go_on && ((got->flags & ANSWER_TOLD) == 0 || got->length > sent->length)) {
        return PASSAGE_UNKNOWN;
    }
    if (sign == BY_HASH && sent->hash != 0 && reply->has_body_hash) {
        return sent->hash == reply->body_hash ? PASSAGE_SAME : PASSAGE_CHANGED;
    }
    if (sign == BY_LENGTH && sent->length != 0 && (got->flags & ANSWER_TOLD) != 0) {
        return sent->length == got->length ? PASSAGE_SAME : PASSAGE_CHANGED;
    }
    return PASSAGE_UNKNOWN;
}

/* By request: did any of its answers come through as it was? */
static const bool *find_unaltered(const struct measure_state *m, const struct event *const *ends,
                                  enum sign sign)
{
    const struct event_list *replies = &m->events[EVENT_REPLIED];
    bool *is_unaltered = ARENA_ARRAY(m->scratch, bool, m->request_ids + 1);

    for (size_t i = 0; i < replies->count; i++) {
        const uint32_t request = replies->events[i]->arrived.request;
        if (request < m->request_ids && ends[request] != nullptr) {
            is_unaltered[request] |=
                compare(m, replies->events[i], ends[request], sign) == PASSAGE_SAME;
        }
    }
    return is_unaltered;
}

static void mark_replaced(const struct measure_state *m, const struct event *const *ends,
                          const bool *is_aside, enum sign sign, bool *ret)
{
    const struct event_list *replies = &m->events[EVENT_REPLIED];
    size_t mixes = m->scenario->traffic.request_count;
    size_t *same = ARENA_ARRAY(m->scratch, size_t, mixes + 1);
    bool *is_rewritten = ARENA_ARRAY(m->scratch, bool, mixes + 1);
    const bool *is_unaltered = find_unaltered(m, ends, sign);
    size_t same_of_all = 0;
    bool is_any_rewritten = false;

    for (size_t i = 0; i < replies->count; i++) {
        const struct event *replied = replies->events[i];
        uint32_t request = replied->arrived.request;
        /* What `corrupt` does to bodies has a rule of its own (answers/damage.c). */
        if (is_aside[i] || request >= m->request_ids || ends[request] == nullptr ||
            m->replies[request].may_be_damaged || m->replies[request].mix >= mixes) {
            continue;
        }
        uint16_t mix = m->replies[request].mix;
        enum passage passage = compare(m, replied, ends[request], sign);
        if (ends[request]->at < m->ret->usual_until) {
            /* What a shadow said does not show that bodies are rewritten. */
            const bool was_rewritten = passage == PASSAGE_CHANGED && !is_unaltered[request];
            same[mix] += passage == PASSAGE_SAME;
            is_rewritten[mix] |= was_rewritten;
            same_of_all += passage == PASSAGE_SAME;
            is_any_rewritten |= was_rewritten;
        } else if (passage == PASSAGE_CHANGED && !is_rewritten[mix] && same[mix] > 0) {
            ret[i] |= (is_any_rewritten ? same[mix] : same_of_all) >= QUIET_REQUESTS;
        }
    }
}

/* By request. */
static const struct event *const *find_ends(const struct measure_state *m)
{
    const struct event_list *all = &m->events[EVENT_REQUEST_END];
    const struct event **ends = ARENA_ARRAY(m->scratch, const struct event *, m->request_ids + 1);

    for (size_t i = 0; i < all->count; i++) {
        if (all->events[i]->request_end.request < m->request_ids) {
            ends[all->events[i]->request_end.request] = all->events[i];
        }
    }
    return ends;
}

const bool *measure_presence_find_replaced(const struct measure_state *m)
{
    bool *replaced = ARENA_ARRAY(m->scratch, bool, m->events[EVENT_REPLIED].count + 1);

    const struct event *const *ends = find_ends(m);
    const bool *is_aside = measure_presence_find_side_replies(m);
    for (enum sign sign = 0; sign < SIGNS; sign++) {
        mark_replaced(m, ends, is_aside, sign, replaced);
    }
    return replaced;
}

/* Where the head of an answer came alone, only its length tells. */
const bool *measure_presence_find_passed_on(const struct measure_state *m)
{
    const struct node_answers answers = measure_node_answers(m);
    const bool *has_same_length = find_unaltered(m, find_ends(m), BY_LENGTH);
    bool *is_passed_on = ARENA_ARRAY(m->scratch, bool, m->request_ids + 1);

    for (size_t i = 0; i < answers.count; i++) {
        const struct node_answer *answer = &answers.items[i];
        is_passed_on[answer->request] |=
            answer->body_hash == 0 ? has_same_length[answer->request]
                                   : answer->body_hash == m->replies[answer->request].body_hash;
    }
    return is_passed_on;
}

/* By request: since when a node has had it as a write. */
static const nanos *find_writes(const struct measure_state *m)
{
    const struct event_list *arrived = &m->events[EVENT_ARRIVED];
    nanos *since = ARENA_ARRAY(m->scratch, nanos, m->request_ids + 1);

    for (size_t i = 0; i < m->request_ids; i++) {
        since[i] = NANOS_NEVER;
    }
    for (size_t i = 0; i < arrived->count; i++) {
        const struct event *event = arrived->events[i];
        uint32_t request = event->arrived.request;
        const struct traffic_request *entry = measure_entry_of(m, request);
        if (entry != nullptr && method_is_write(entry->method) && !event->arrived.is_get) {
            since[request] = nanos_min(since[request], event->at);
        }
    }
    return since;
}

/* Whether the write itself was taken is another matter (swallowed.c). */
const bool *measure_presence_find_read_backs(const struct measure_state *m)
{
    const struct event_list *replies = &m->events[EVENT_REPLIED];
    const struct event *const *ends = find_ends(m);
    const nanos *written = find_writes(m);
    bool *is_read_back = ARENA_ARRAY(m->scratch, bool, replies->count + 1);

    for (size_t i = 0; i < replies->count; i++) {
        const struct event *replied = replies->events[i];
        uint32_t request = replied->arrived.request;
        is_read_back[i] = replied->arrived.is_get && request < m->request_ids &&
                          replied->at > written[request] && ends[request] != nullptr;
        for (enum sign sign = 0; is_read_back[i] && sign < SIGNS; sign++) {
            is_read_back[i] = compare(m, replied, ends[request], sign) != PASSAGE_CHANGED;
        }
    }
    return is_read_back;
}
