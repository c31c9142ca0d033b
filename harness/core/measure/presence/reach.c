/* Did the requests of callers reach the nodes at all? A client or a load balancer may answer by
   itself: from a cache, with an apology, or with something made up. Then it concerned nobody what
   the nodes did, and no figure of theirs tells anything of callers.

     primary            serves ───────┤ killed ──────────────────────────
     callers' answers   200  200  200 │ 200  200  200  200  200
     requests arrive     p    p    p  │  p                 the last one at the dying node, then none
 */
#include "core/measure/presence/presence.h"

#include "core/measure/node_answers.h"
#include "core/measure/presence/tries.h"
#include "core/measure/shutdown.h"
#include "core/measure/streams/streams.h"

/* Stubs keep logs. What reaches a program is read off its packets, which takes rights that not
   everybody has: an `arrived` event without a request says that somebody looks. */
const bool *measure_presence_find_watched(const struct measure_state *m)
{
    const struct event_list *arrived = &m->events[EVENT_ARRIVED];
    bool *watched = ARENA_ARRAY(m->scratch, bool, m->scenario->node_count + 1);

    for (size_t node = 0; node < m->scenario->node_count; node++) {
        watched[node] = m->scenario->nodes[node].kind == NODE_STUB;
    }
    for (size_t i = 0; i < arrived->count; i++) {
        if (arrived->events[i]->node < m->scenario->node_count) {
            watched[arrived->events[i]->node] = true;
        }
    }
    return watched;
}

/* Was the node unable to answer for as long as its caller waited? */
static bool was_in_vain(const struct measure_state *m, uint16_t node, nanos from, nanos to)
{
    for (size_t i = 0; i < m->effect_count; i++) {
        const struct effect *effect = &m->effects[i];
        if (effect->node == node && effect->unable && effect->from <= from && effect->to >= to) {
            bool is_of_shutdown =
                effect->fault == FAULT_NONE ||
                measure_may_drain(m->scenario->faults[m->ret->faults[effect->fault].fault].kind);
            if (!is_of_shutdown || !measure_shutdown_lingers(m, node, from, to)) {
                return true;
            }
        }
    }
    return false;
}

/* Did something else than the state of its process make the node unable? */
static bool is_hindered(const struct measure_state *m, uint16_t node, nanos at)
{
    for (size_t i = 0; i < m->effect_count; i++) {
        const struct effect *effect = &m->effects[i];
        if (effect->node == node && effect->unable && effect->from <= at && at <= effect->to &&
            effect->fault != FAULT_NONE &&
            fault_kind_class(measure_effect_fault(m, effect)->kind) != FAULT_CLASS_PROCESS) {
            return true;
        }
    }
    return false;
}

static void mark_early(const struct measure_state *m, const struct event_list *answers, bool *early)
{
    for (size_t i = 0; i < answers->count; i++) {
        const struct event *event = answers->events[i];
        const struct node_answer answer = measure_node_answer(event);
        if (answer.request >= m->request_ids || m->record_of[answer.request] == RECORD_NONE) {
            continue;
        }
        const struct request_record *record = &m->ret->requests[m->record_of[answer.request]];
        early[answer.request] |= event->at <= record->ended && answer.status == record->status &&
                                 was_in_vain(m, event->node, event->at, record->ended) &&
                                 !is_hindered(m, event->node, event->at);
    }
}

const bool *measure_presence_find_early(const struct measure_state *m)
{
    bool *early = ARENA_ARRAY(m->scratch, bool, m->request_ids + 1);

    mark_early(m, &m->events[EVENT_REPLIED], early);
    mark_early(m, &m->events[EVENT_EXECUTED], early);
    return early;
}

/* By entry: did most of its redirects before the fault lead to where nobody looks? One to another
   node, such as the leader, is followed by the answer of that. */
static const bool *find_redirects_to_outside(const struct measure_state *m, const bool *is_aside)
{
    const struct event_list *list = &m->events[EVENT_REPLIED];
    size_t mixes = m->scenario->traffic.request_count;
    bool *is_answered_later = ARENA_ARRAY(m->scratch, bool, m->request_ids + 1);
    bool *is_counted = ARENA_ARRAY(m->scratch, bool, m->request_ids + 1);
    int64_t *surplus = ARENA_ARRAY(m->scratch, int64_t, mixes + 1);
    bool *lead_outside = ARENA_ARRAY(m->scratch, bool, mixes + 1);

    for (size_t i = list->count; i > 0; i--) {
        uint32_t request = list->events[i - 1]->arrived.request;
        uint16_t status = list->events[i - 1]->arrived.status;
        if (request >= m->request_ids || m->replies[request].mix >= mixes || is_aside[i - 1] ||
            is_counted[request] || list->events[i - 1]->at >= m->ret->usual_until) {
            continue;
        }
        if (status / 100 != 3 || status == 304) {
            is_answered_later[request] = true;
        } else if (m->replies[request].ended < m->ret->usual_until) {
            is_counted[request] = true;
            surplus[m->replies[request].mix] += is_answered_later[request] ? -1 : 1;
        }
    }
    for (size_t mix = 0; mix < mixes; mix++) {
        lead_outside[mix] = surplus[mix] > 0;
    }
    return lead_outside;
}

/* Can the caller have had its answer from what the node was seen to say? A client may well follow
   the redirects that have always led to where nobody looks, and fill a 304 from its cache. */
static bool may_be_passed_on(const struct measure_state *m, const struct event *replied,
                             bool do_redirects_lead_outside)
{
    uint32_t record = m->record_of[replied->arrived.request];
    uint16_t status = replied->arrived.status;

    return status < (do_redirects_lead_outside ? 400 : 300) || status == 304 ||
           (record != RECORD_NONE && m->ret->requests[record].status == status);
}

/* Can the caller have been served by this arrival? Without `tries` its answer is not minded. */
static bool may_have_served(const struct measure_state *m, const struct tries *tries,
                            const struct event *arrival, const nanos *ends)
{
    const uint32_t request = measure_arrived_request(arrival);

    return arrival->at <= ends[request] &&
           !was_in_vain(m, arrival->node, arrival->at, ends[request]) &&
           (tries == nullptr || !(measure_presence_was_withheld(m, arrival) ||
                                  measure_tries_were_abandoned(tries, request, arrival->node) ||
                                  measure_tries_was_spurned(tries, arrival)));
}

static void mark_arrivals(const struct measure_state *m, const struct event_list *list,
                          enum event_kind kind, const nanos *ends, const struct tries *tries,
                          bool *ret)
{
    for (size_t i = 0; i < list->count; i++) {
        if (list->events[i]->kind == kind && may_have_served(m, tries, list->events[i], ends)) {
            ret[measure_arrived_request(list->events[i])] = true;
        }
    }
}

/* The good answer has to be that of a node whose answer could get through. */
static bool may_have_got_through(const struct measure_state *m, const struct tries *tries,
                                 const struct event *replied, const nanos *ends)
{
    const struct event_list *came = measure_tries_of(tries, replied->arrived.request);
    bool was_there = false;

    for (size_t i = 0; i < came->count; i++) {
        if (came->events[i]->node == replied->node) {
            was_there = true;
            if (may_have_served(m, tries, came->events[i], ends)) {
                return !measure_tries_was_discarded(tries, replied);
            }
        }
    }
    return !was_there; /* It is that to a read behind a write. */
}

/* Where the answers of nodes are seen, it is not enough that a request came to one. */
static void keep_replied(const struct measure_state *m, const struct event_list *own,
                         const nanos *ends, const struct tries *tries, bool *reached)
{
    const struct event_list *list = &m->events[EVENT_REPLIED];
    size_t mixes = m->scenario->traffic.request_count;
    const bool *replaced = measure_presence_find_replaced(m);
    const nanos *asked = measure_presence_find_last_questions(m, own, ends);
    const bool *is_aside = measure_presence_find_side_replies(m);
    const bool *is_read_back = measure_presence_find_read_backs(m);
    const bool *lead_outside = find_redirects_to_outside(m, is_aside);
    bool *was_replied = ARENA_ARRAY(m->scratch, bool, m->request_ids + 1);

    for (size_t i = 0; i < list->count; i++) {
        const struct event *event = list->events[i];
        uint32_t request = event->arrived.request;
        if (request >= m->request_ids || m->replies[request].mix >= mixes ||
            (is_aside[i] && !is_read_back[i])) {
            continue;
        }
        was_replied[request] |= event->at <= ends[request] && event->at >= asked[request] &&
                                !replaced[i] && may_have_got_through(m, tries, event, ends) &&
                                may_be_passed_on(m, event, lead_outside[m->replies[request].mix]);
    }
    for (size_t i = 0; list->count > 0 && i < m->request_ids; i++) {
        reached[i] &= was_replied[i];
    }
}

const bool *measure_presence_find_reached(const struct measure_state *m, bool minds_answers)
{
    const bool *watched = measure_presence_find_watched(m);
    bool *reached = ARENA_ARRAY(m->scratch, bool, m->request_ids + 1);
    nanos *ends = ARENA_ARRAY(m->scratch, nanos, m->request_ids + 1);

    for (size_t node = 0; node < m->scenario->node_count; node++) {
        if (!watched[node]) {
            return nullptr;
        }
    }
    for (size_t i = 0; i < m->ret->request_count; i++) {
        ends[m->ret->requests[i].request] = m->ret->requests[i].ended;
    }
    const struct event_list own = measure_presence_without_side_questions(m);
    const struct tries *tries = minds_answers ? measure_tries_find(m, own) : nullptr;
    mark_arrivals(m, &own, EVENT_ARRIVED, ends, tries, reached);
    if (minds_answers) {
        const bool *early = measure_presence_find_early(m);
        keep_replied(m, &own, ends, tries, reached);
        for (size_t i = 0; i < own.count; i++) {
            uint32_t request = measure_arrived_request(own.events[i]);
            reached[request] |= early[request] &&
                                !measure_tries_were_abandoned(tries, request, own.events[i]->node);
        }
    }
    mark_arrivals(m, &own, EVENT_EXECUTED, ends, tries, reached);
    if (minds_answers) {
        measure_presence_drop_half_answered(m, reached);
    }
    return reached;
}

/* Were callers answered in that time, and did none of their requests reach a node? */
static bool are_unreached(const struct measure_state *m, const bool *reached, const bool *early,
                          nanos from, nanos to, bool *ret_any_answer)
{
    *ret_any_answer = false;
    for (size_t i = 0; i < m->ret->request_count && m->ret->requests[i].due < to; i++) {
        const struct request_record *record = &m->ret->requests[i];
        if (record->ended < from || (early[record->request] && !reached[record->request])) {
            continue;
        }
        if (reached[record->request]) {
            return false;
        }
        *ret_any_answer = *ret_any_answer || (record->outcome == OUTCOME_ANSWER && !record->failed);
    }
    return *ret_any_answer;
}

bool measure_presence_is_unreached(const struct measure_state *m, const bool *reached,
                                   const bool *early, const struct disturbance *disturbance)
{
    /* A request that was under way at the onset may have arrived at the dying node. */
    nanos settled = disturbance->onset + m->scenario->traffic.slow;
    bool any_answer = false;
    bool is_unreached = are_unreached(m, reached, early, settled, disturbance->end, &any_answer);

    if (!is_unreached && !any_answer) {
        is_unreached =
            are_unreached(m, reached, early, disturbance->onset, disturbance->end, &any_answer);
    }
    return is_unreached && measure_streams_events(m, disturbance->onset, disturbance->end) == 0;
}
