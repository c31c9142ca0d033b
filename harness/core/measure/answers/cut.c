/* Was an answer cut off without its caller noticing? One without a length and without chunks ends
   where its connection ends. If that is because its node died, or because its connections were cut,
   the caller got only a part and cannot know. Such an answer has failed, unless another caller of
   the entry got the same body whole:

       node      ────────────────────────────x killed
       answer            ├──── 200 ──────────┤        failed: nobody else ever got this body
       answer      ├── 200 ──┤                        whole

   A proxy that got such a part passes it on with a proper end, as nginx does by default. So behind
   one the same holds for an answer that is plainly shorter than those before the first fault, also
   if its node only fell silent. One that is both, short and without a length, has failed at any
   moment of an operation. Where lengths vary, nobody knows whether it is whole. */
#include "core/measure/answers/answers.h"
#include "core/measure/answers/breaks.h"
#include "core/measure/answers/lengths.h"
#include "core/stats.h"

#include <stdlib.h>
#include <string.h>

/* So many answers are not all between a node that has finished them and their callers. */
#define CLOSED_MIN 3

static bool is_open_ended(const struct event *end)
{
    return (end->request_end.answer.flags & ANSWER_OPEN_ENDED) != 0;
}

/* One number that stands for an entry and a body. */
static int64_t key_of(const struct measure_state *m, uint32_t request)
{
    return measure_body_key(&m->replies[request], m->replies[request].mix);
}

/* The keys of all answers that cannot have been cut, sorted. */
static int64_t *collect_whole(const struct measure_state *m, const uint8_t *judged,
                              size_t *ret_count)
{
    int64_t *whole = ARENA_ARRAY(m->scratch, int64_t, m->request_ids + 1);
    size_t count = 0;

    for (uint32_t request = 0; request < m->request_ids; request++) {
        uint8_t service = m->replies[request].service;
        if (m->replies[request].has_body_hash && judged[request] == SERVICE_RIGHT &&
            (service == SERVICE_RIGHT || service == SERVICE_UNJUDGED)) {
            whole[count++] = key_of(m, request);
        }
    }
    stats_sort(whole, count);
    *ret_count = count;
    return whole;
}

static void fail_cut_answers(struct measure_state *m, const uint8_t *judged)
{
    size_t count = 0;
    const int64_t *whole = collect_whole(m, judged, &count);

    for (uint32_t request = 0; request < m->request_ids; request++) {
        if (judged[request] == SERVICE_RIGHT) {
            continue;
        }
        if (!m->replies[request].has_body_hash ||
            !stats_contains(whole, count, key_of(m, request))) {
            m->ret->may_have_parts |=
                judged[request] == SERVICE_UNJUDGED && m->replies[request].service == SERVICE_RIGHT;
            m->replies[request].service = judged[request];
            if (judged[request] == SERVICE_FAILED && m->record_of[request] != RECORD_NONE) {
                m->ret->requests[m->record_of[request]].was_cut = true;
                m->ret->cut_answers++;
            }
        }
    }
}

/* Did an answer of that entry which nothing can have cut have about the same length? */
static bool has_whole_twin(const struct measure_state *m, const uint8_t *judged,
                           const struct event *end)
{
    const struct event_list *ends = &m->events[EVENT_REQUEST_END];
    uint16_t mix = m->replies[end->request_end.request].mix;
    int64_t length = end->request_end.answer.length;

    for (size_t i = 0; i < ends->count; i++) {
        const struct event *other = ends->events[i];
        if (measure_answers_has_length(m, other) &&
            judged[other->request_end.request] == SERVICE_RIGHT &&
            m->replies[other->request_end.request].mix == mix &&
            llabs(other->request_end.answer.length - length) <=
                measure_answers_slack(end->request_end.answer.length)) {
            return true;
        }
    }
    return false;
}

/* A cache may keep a part. Its copies fare as that does, and so cannot vouch for it. */
static void suspect_copies(const struct measure_state *m, const struct length_signs *signs,
                           enum service fate, uint8_t *judged)
{
    const struct event_list *ends = &m->events[EVENT_REQUEST_END];
    int64_t *parts = ARENA_ARRAY(m->scratch, int64_t, ends->count + 1);
    size_t count = 0;

    for (size_t i = 0; i < ends->count; i++) {
        const struct event *end = ends->events[i];
        const uint32_t request = end->request_end.request;
        if (measure_answers_has_length(m, end) && signs[request].left_open &&
            judged[request] == fate) {
            parts[count++] = key_of(m, request) ^ end->request_end.answer.length;
        }
    }
    stats_sort(parts, count);
    for (size_t i = measure_events_before(ends, (struct moment){.at = m->ret->first_fault});
         i < ends->count; i++) {
        const struct event *end = ends->events[i];
        const uint32_t request = end->request_end.request;
        if (measure_answers_has_length(m, end) && !signs[request].was_seen &&
            judged[request] != SERVICE_FAILED &&
            stats_contains(parts, count, key_of(m, request) ^ end->request_end.answer.length)) {
            judged[request] = (uint8_t)fate;
        }
    }
}

/* A list may shrink while the run goes on, so an answer that is suspected only for its length is
   whole if it has such a twin. That a standby answers shorter still excuses no half. */
static void acquit_usual_ones(const struct measure_state *m, const struct length_signs *signs,
                              uint8_t *judged)
{
    const struct event_list *ends = &m->events[EVENT_REQUEST_END];
    const uint8_t *before = memcpy(arena_alloc(m->scratch, m->request_ids), judged, m->request_ids);

    for (size_t i = 0; i < ends->count; i++) {
        const struct event *end = ends->events[i];
        if (measure_answers_has_length(m, end) &&
            judged[end->request_end.request] != SERVICE_RIGHT &&
            signs[end->request_end.request].is_short && !is_open_ended(end) &&
            has_whole_twin(m, before, end)) {
            judged[end->request_end.request] = SERVICE_RIGHT;
        }
    }
}

/* A node may also break an answer off by itself, as when its database is away. */
static void doubt_shrunk_answers(struct measure_state *m, const struct length_signs *signs)
{
    for (uint32_t request = 0; request < m->request_ids; request++) {
        if (signs[request].has_shrunk && m->replies[request].service != SERVICE_FAILED) {
            m->replies[request].service = SERVICE_UNJUDGED;
            m->ret->may_have_parts = true;
        }
    }
}

/* Nobody saw the end of such an answer, and its length tells nothing: it is in doubt at worst. */
static enum service judge_unsized(struct breaks *breaks, const struct event *end,
                                  const struct length_signs *signs)
{
    const enum service ending = measure_breaks_judge(breaks, end, false);

    /* Only a sure cut casts doubt on chunks, since most programs do see where they end. */
    return ending == SERVICE_FAILED || (ending == SERVICE_UNJUDGED && signs->left_open) ||
                   measure_breaks_ended_in_silence(breaks, end)
               ? SERVICE_UNJUDGED
               : SERVICE_RIGHT;
}

/* A sound proxy breaks off where the chunks of its node do, and a careless one ends them properly.
   An answer may also have left its node just in time, so only several are in doubt. */
static void doubt_closed_answers(const struct measure_state *m, const struct breaks *breaks,
                                 const struct length_signs *signs, uint8_t *judged)
{
    const struct event_list *ends = &m->events[EVENT_REQUEST_END];
    uint32_t *suspects = ARENA_ARRAY(m->scratch, uint32_t, ends->count + 1);
    size_t count = 0;

    for (size_t i = 0; i < ends->count; i++) {
        const struct event *end = ends->events[i];
        if (measure_answers_served(m, end) && signs[end->request_end.request].may_be_relayed_part &&
            (measure_breaks_has_outlived_node(breaks, end) ||
             measure_breaks_ended_in_silence(breaks, end))) {
            suspects[count++] = end->request_end.request;
        }
    }
    for (size_t i = 0; count >= CLOSED_MIN && i < count; i++) {
        judged[suspects[i]] = SERVICE_UNJUDGED;
    }
}

static enum service judge_short(struct breaks *breaks, const struct event *end,
                                const struct length_signs *signs)
{
    return (is_open_ended(end) || signs->left_open) && measure_breaks_is_in_operation(breaks, end)
               ? SERVICE_FAILED
               : measure_breaks_judge(breaks, end, true);
}

static enum service judge_open_ended(struct breaks *breaks, const struct event *end,
                                     const struct length_signs *signs)
{
    const enum service ending = measure_breaks_judge(breaks, end, false);

    return ending == SERVICE_UNJUDGED && signs->is_whole ? SERVICE_RIGHT : ending;
}

void measure_answers_judge_cut(struct measure_state *m, const struct length_signs *all)
{
    const struct event_list *ends = &m->events[EVENT_REQUEST_END];
    struct breaks *breaks = nullptr;
    uint8_t *judged = nullptr; /* by request, once one is in doubt */

    for (size_t i = 0; i < ends->count; i++) {
        const struct event *end = ends->events[i];
        if (!measure_answers_served(m, end)) {
            continue;
        }
        const struct length_signs *signs = &all[end->request_end.request];
        if (!signs->is_short && !signs->may_be_part && !signs->may_be_relayed_part &&
            !is_open_ended(end)) {
            continue;
        }
        if (judged == nullptr) {
            breaks = measure_breaks_new(m);
            judged = ARENA_ARRAY(m->scratch, uint8_t, m->request_ids + 1);
            memset(judged, SERVICE_RIGHT, m->request_ids);
        }
        uint8_t *fate = &judged[end->request_end.request];
        if (signs->is_short) {
            *fate = (uint8_t)judge_short(breaks, end, signs);
        } else if (signs->may_be_part) {
            *fate = (uint8_t)judge_unsized(breaks, end, signs);
        } else if (is_open_ended(end)) {
            *fate = (uint8_t)judge_open_ended(breaks, end, signs);
        }
    }
    if (judged != nullptr) {
        doubt_closed_answers(m, breaks, all, judged);
        suspect_copies(m, all, SERVICE_FAILED, judged);
        suspect_copies(m, all, SERVICE_UNJUDGED, judged);
        acquit_usual_ones(m, all, judged);
        fail_cut_answers(m, judged);
    }
    doubt_shrunk_answers(m, all);
}
