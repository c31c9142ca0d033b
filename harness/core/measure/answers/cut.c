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
#include "core/measure/answers/lengths.h"

#include "core/stats.h"

#include <stdlib.h>
#include <string.h>

/* The end of a process is seen a little later than that of its connections. */
#define SEEN_WITHIN_NS (10 * NANOS_PER_MS)

/* One that gives up by itself may drop its callers first, and then write its last words. */
#define TIDYING_NS NANOS_PER_S

/* An answer that had just left its node may take so long to reach its caller. */
#define TOLD_WITHIN_NS (100 * NANOS_PER_MS)

enum cut_kind {
    CUT_SURE,
    CUT_MAY_BE,  /* a program that was told to end may drop its callers at once, or serve them */
    CUT_SILENCE, /* nothing ends, but who waits for the rest of an answer may give it up */
    CUT_KINDS,
};

/* A time in which connections to the node, or service, were cut. */
struct cut {
    nanos from;
    nanos to;
    uint16_t node;
    enum cut_kind kind;
};

struct cuts {
    struct cut *items; /* by their beginnings */
    size_t count;
};

static int by_from(const void *left, const void *right)
{
    nanos a = ((const struct cut *)left)->from;
    nanos b = ((const struct cut *)right)->from;

    return (a > b) - (a < b);
}

/* Was it a kill that ended the process? Then the moment of the kill is known, and says more. */
static bool was_killed(const struct measure_state *m, const struct event *exited)
{
    for (size_t i = 0; i < m->effect_count; i++) {
        const struct effect *effect = &m->effects[i];
        if (effect->fault != FAULT_NONE && effect->node == exited->node &&
            effect->from <= exited->at && exited->at - effect->from < NANOS_PER_S &&
            scenario_fault_acts_as(measure_effect_fault(m, effect)) == FAULT_KILL) {
            return true;
        }
    }
    return false;
}

/* From the order to end until the exit: a program may take callers even after it has failed one. */
static void add_endings(const struct measure_state *m, struct cuts *cuts)
{
    for (size_t i = 0; i < m->ret->fault_count; i++) {
        const struct fault_record *record = &m->ret->faults[i];
        enum fault_kind kind = m->scenario->faults[record->fault].kind;
        for (size_t k = 0; k < record->target_count; k++) {
            if (measure_may_drain(kind) && record->applied >= 0) {
                cuts->items[cuts->count++] =
                    (struct cut){.from = record->applied,
                                 .to = nanos_min(record->effective, m->ret->drain_end),
                                 .node = record->targets[k],
                                 .kind = CUT_MAY_BE};
            }
        }
    }
}

static size_t count_targets(const struct measure_state *m)
{
    size_t count = 0;

    for (size_t i = 0; i < m->ret->fault_count; i++) {
        count += m->ret->faults[i].target_count;
    }
    return count;
}

static bool is_silence(const struct measure_state *m, const struct fault *fault)
{
    enum fault_kind kind = scenario_fault_acts_as(fault);

    return kind == FAULT_PAUSE || kind == FAULT_BLACKHOLE || kind == FAULT_CUT_OFF ||
           kind == FAULT_DISCONNECT || kind == FAULT_LOSS ||
           (kind == FAULT_DELAY && !scenario_fault_is_slight(m->scenario, fault));
}

static struct cuts collect_cuts(const struct measure_state *m)
{
    const struct event_list *changes = &m->events[EVENT_NODE];
    struct cuts cuts = {
        .items = ARENA_ARRAY(m->scratch, struct cut,
                             m->effect_count + 2 * changes->count + count_targets(m) + 1)};

    for (size_t i = 0; i < m->effect_count; i++) {
        const struct effect *effect = &m->effects[i];
        enum fault_kind kind = effect->fault == FAULT_NONE
                                   ? FAULT_KINDS
                                   : scenario_fault_acts_as(measure_effect_fault(m, effect));
        bool silences =
            effect->fault != FAULT_NONE && is_silence(m, measure_effect_fault(m, effect));
        if (kind == FAULT_KILL || kind == FAULT_RESET || silences) {
            cuts.items[cuts.count++] = (struct cut){
                .from = effect->from,
                .to = kind == FAULT_KILL ? effect->from : effect->to,
                .node = effect->node,
                .kind = silences ? CUT_SILENCE : CUT_SURE,
            };
        }
    }
    for (size_t i = 0; i < changes->count; i++) {
        const struct event *event = changes->events[i];
        if (event->node < m->scenario->process_count && event->at <= m->ret->drain_end &&
            event->node_change.state == NODE_STATE_EXITED && !was_killed(m, event)) {
            cuts.items[cuts.count++] = (struct cut){
                .from = event->at - SEEN_WITHIN_NS, .to = event->at, .node = event->node};
            if (!event->node_change.planned && event->at > m->ret->first_fault) {
                cuts.items[cuts.count++] =
                    (struct cut){.from = nanos_max(event->at - TIDYING_NS, m->ret->first_fault),
                                 .to = event->at,
                                 .node = event->node,
                                 .kind = CUT_MAY_BE};
            }
        }
    }
    add_endings(m, &cuts);
    qsort(cuts.items, cuts.count, sizeof *cuts.items, by_from);
    return cuts;
}

/* When did the attempt begin whose answer this is? */
static nanos start_of(const struct measure_state *m, const struct event *end)
{
    uint32_t attempt = end->request_end.attempt;
    uint32_t record = m->record_of[end->request_end.request];

    if (scenario_client_is_seen(&m->scenario->client) && attempt < m->attempt_count &&
        m->attempts[attempt].known) {
        return m->attempts[attempt].start;
    }
    return record == RECORD_NONE ? end->at : m->ret->requests[record].started;
}

/* A walk through the run, from answer to answer. */
struct search {
    const struct measure_state *m;
    struct cuts cuts;
    size_t next;
    nanos *until[CUT_KINDS]; /* by node or service: the end of the latest cut that has begun */
};

static struct search search_new(const struct measure_state *m)
{
    struct search search = {
        .m = m,
        .cuts = collect_cuts(m),
    };

    for (size_t kind = 0; kind < CUT_KINDS; kind++) {
        search.until[kind] = ARENA_ARRAY(m->scratch, nanos, m->scenario->process_count + 1);
        for (size_t node = 0; node < m->scenario->process_count; node++) {
            search.until[kind][node] = INT64_MIN;
        }
    }
    return search;
}

static nanos latest(const nanos *until, size_t from, size_t to)
{
    nanos found = INT64_MIN;

    for (size_t i = from; i < to; i++) {
        found = nanos_max(found, until[i]);
    }
    return found;
}

/* Returns SERVICE_RIGHT if the answer was not cut. If nobody knows who served it, nobody knows
   whether it was. The answers to a client with one URL come through the services. */
static enum service judge_ending(struct search *search, const struct event *end, bool is_short)
{
    const struct measure_state *m = search->m;
    size_t nodes = m->scenario->node_count;
    uint16_t server = search->m->servers[end->request_end.request];
    nanos start = start_of(m, end);

    for (; search->next < search->cuts.count && search->cuts.items[search->next].from <= end->at;
         search->next++) {
        const struct cut *cut = &search->cuts.items[search->next];
        search->until[cut->kind][cut->node] =
            nanos_max(search->until[cut->kind][cut->node], cut->to);
    }
    /* The silence of a service cuts nothing: its node may leave a part out on purpose. */
    nanos unsure = server == NODE_NONE ? latest(search->until[CUT_MAY_BE], 0, nodes)
                                       : search->until[CUT_MAY_BE][server];
    for (size_t kind = 0; kind < CUT_KINDS; kind++) {
        const nanos *until = search->until[kind];
        if (kind == CUT_MAY_BE || (kind == CUT_SILENCE && !is_short)) {
            continue;
        }
        if ((server != NODE_NONE && until[server] >= start) ||
            (kind == CUT_SURE && (is_short || m->scenario->client.profile == PROFILE_DIRECT) &&
             latest(until, nodes, m->scenario->process_count) >= start)) {
            return SERVICE_FAILED;
        }
        unsure = server == NODE_NONE ? nanos_max(unsure, latest(until, 0, nodes)) : unsure;
    }
    return unsure >= start ? SERVICE_UNJUDGED : SERVICE_RIGHT;
}

/* One number that stands for an entry and a body. */
static int64_t key_of(const struct measure_state *m, uint32_t request)
{
    const uint64_t odd = UINT64_C(0x9e3779b97f4a7c15);

    return (int64_t)(m->replies[request].body_hash ^ (m->replies[request].mix + 1) * odd);
}

static bool has_key(const int64_t *sorted, size_t count, int64_t key)
{
    size_t place = stats_below(sorted, count, key);

    return place < count && sorted[place] == key;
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
        if (!m->replies[request].has_body_hash || !has_key(whole, count, key_of(m, request))) {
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
            has_key(parts, count, key_of(m, request) ^ end->request_end.answer.length)) {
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
            signs[end->request_end.request].is_short &&
            (end->request_end.answer.flags & ANSWER_OPEN_ENDED) == 0 &&
            has_whole_twin(m, before, end)) {
            judged[end->request_end.request] = SERVICE_RIGHT;
        }
    }
}

/* Nobody knows whom an operation ends, or when. */
static bool is_in_operation(const struct measure_state *m, const struct event *end)
{
    for (size_t i = 0; i < m->ret->fault_count; i++) {
        const struct fault_record *fault = &m->ret->faults[i];
        if (m->scenario->faults[fault->fault].kind == FAULT_RUN && fault->applied <= end->at &&
            start_of(m, end) <= fault->cleared) {
            return true;
        }
    }
    return false;
}

/* A node that has fallen silent ends no answer, so whoever waited for the rest has given it up. */
static bool has_ended_in_silence(const struct measure_state *m, const struct event *end)
{
    for (size_t i = 0; i < m->effect_count; i++) {
        const struct effect *effect = &m->effects[i];
        if (effect->unable && effect->fault != FAULT_NONE &&
            effect->node == m->servers[end->request_end.request] &&
            is_silence(m, measure_effect_fault(m, effect)) &&
            effect->from + TOLD_WITHIN_NS <= end->at && end->at < effect->to) {
            return true;
        }
    }
    return false;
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

void measure_answers_judge_cut(struct measure_state *m)
{
    const struct event_list *ends = &m->events[EVENT_REQUEST_END];
    const struct length_signs *all = measure_answers_weigh_lengths(m);
    struct search search;
    uint8_t *judged = NULL; /* by request, once one is in doubt */

    for (size_t i = 0; i < ends->count; i++) {
        const struct event *end = ends->events[i];
        const bool is_open = (end->request_end.answer.flags & ANSWER_OPEN_ENDED) != 0;
        if (!measure_answers_served(m, end)) {
            continue;
        }
        const struct length_signs signs = all[end->request_end.request];
        if (!is_open && !signs.is_short && !signs.may_be_part) {
            continue;
        }
        if (judged == NULL) {
            search = search_new(m);
            judged = ARENA_ARRAY(m->scratch, uint8_t, m->request_ids + 1);
            memset(judged, SERVICE_RIGHT, m->request_ids);
        }
        const enum service service =
            ((is_open || signs.left_open) && signs.is_short && is_in_operation(m, end)) ||
                    (signs.may_be_part && has_ended_in_silence(m, end))
                ? SERVICE_FAILED
                : judge_ending(&search, end, signs.is_short);
        /* Only a sure cut casts doubt on chunks, since most programs do see where they end. */
        if (service == SERVICE_UNJUDGED && !signs.is_short &&
            (signs.is_whole || (signs.may_be_part && !signs.left_open))) {
            continue;
        }
        judged[end->request_end.request] =
            (uint8_t)(signs.may_be_part && service == SERVICE_FAILED ? SERVICE_UNJUDGED : service);
    }
    if (judged != NULL) {
        suspect_copies(m, all, SERVICE_FAILED, judged);
        suspect_copies(m, all, SERVICE_UNJUDGED, judged);
        acquit_usual_ones(m, all, judged);
        fail_cut_answers(m, judged);
    }
    doubt_shrunk_answers(m, all);
}
