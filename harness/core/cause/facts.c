/* Sorts the journal into the ways of requests, the blows that nodes took, and what clients believed
   of them. */
#include "base/id_map.h"
#include "base/text.h"
#include "core/cause/parts.h"

/* ---- Questions ---- */

const struct blow *cause_blow_on(const struct inquest *q, uint16_t node, nanos from, nanos to)
{
    for (size_t i = 0; i < q->blow_count; i++) {
        const struct blow *blow = &q->blows[i];
        if ((node == NODE_NONE || blow->node == node) && blow->from <= to && blow->to >= from) {
            return blow;
        }
    }
    return nullptr;
}

size_t cause_nodes_hit(const struct inquest *q, nanos from, nanos to)
{
    size_t count = 0;

    for (size_t node = 0; node < q->scenario->process_count; node++) {
        count += cause_blow_on(q, (uint16_t)node, from, to) != nullptr;
    }
    return count;
}

static size_t count_before(const struct cause_events *events, nanos at)
{
    size_t low = 0;

    for (size_t high = events->count; low < high;) {
        size_t middle = low + (high - low) / 2;
        if (events->items[middle]->at < at) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low;
}

const struct event *cause_belief_at(const struct inquest *q, uint16_t client, uint16_t node,
                                    nanos at)
{
    const struct cause_events *beliefs = &q->beliefs[node];

    for (size_t i = count_before(beliefs, nanos_add(at, 1)); i-- > 0;) {
        if (beliefs->items[i]->belief.client == client) {
            return beliefs->items[i];
        }
    }
    return nullptr;
}

nanos cause_believed_from(const struct inquest *q, uint16_t node, enum belief belief, nanos from)
{
    const struct cause_events *beliefs = &q->beliefs[node];

    for (size_t i = count_before(beliefs, from); i < beliefs->count; i++) {
        if (beliefs->items[i]->belief.belief == belief) {
            return beliefs->items[i]->at;
        }
    }
    return NANOS_NEVER;
}

bool cause_was_probed(const struct inquest *q, uint16_t node, nanos from, nanos to)
{
    return count_before(&q->probes[node], to) > count_before(&q->probes[node], from);
}

const struct visit *cause_visit_at(const struct trip *trip, uint16_t node)
{
    const struct visit *visit = trip->visits;

    while (visit != nullptr && visit->node != node) {
        visit = visit->next;
    }
    return visit;
}

const struct visit *cause_visit_elsewhere(const struct trip *trip, uint16_t node)
{
    const struct visit *visit = trip->visits;

    while (visit != nullptr && visit->node == node) {
        visit = visit->next;
    }
    return visit;
}

/* ---- Blows ---- */

/* A process that is started again takes its time. */
static nanos end_of_blow(const struct inquest *q, const struct fault_record *record, uint16_t node)
{
    const struct node_measurement *measured = &q->measurement->nodes[node];

    if (fault_kind_class(q->scenario->faults[record->fault].kind) == FAULT_CLASS_PROCESS) {
        for (size_t i = 0; i < measured->state_count; i++) {
            const struct state_change *change = &measured->states[i];
            if (change->at > record->effective && change->state != ABILITY_UNABLE) {
                return change->at;
            }
        }
    }
    return nanos_min(record->cleared, q->measurement->drain_end);
}

static void gather_blows(struct inquest *q)
{
    static const enum felt felt_as[FAULT_KINDS] = {
#define FAULT_KIND(name, word, class, felt, ...) [FAULT_##name] = FELT_##felt,
#include "scenario/fault_kinds.def"
#undef FAULT_KIND
    };
    size_t capacity = 0;

    for (size_t i = 0; i < q->measurement->fault_count; i++) {
        const struct fault_record *record = &q->measurement->faults[i];
        const struct fault *fault = &q->scenario->faults[record->fault];
        for (size_t k = 0;
             record->opens && record->onset != NANOS_NEVER && k < record->target_count; k++) {
            ARENA_GROW(q->scratch, q->blows, q->blow_count, capacity);
            q->blows[q->blow_count++] = (struct blow){
                .fault = fault,
                .felt = felt_as[scenario_fault_acts_as(fault)],
                .node = record->targets[k],
                .from = nanos_min(record->applied, record->onset),
                .to = end_of_blow(q, record, record->targets[k]),
                .first_failure = NANOS_NEVER,
            };
        }
    }
}

/* A node that is dead or silent logs nothing, so where attempts are not seen the time has to tell,
   unless a node that was not hit has failed the request as well. */
static const struct blow *blow_met(const struct inquest *q, const struct trip *trip)
{
    const struct request_record *record = trip->record;

    for (const struct visit *visit = trip->visits; visit != nullptr; visit = visit->next) {
        const struct blow *blow = cause_blow_on(q, visit->node, record->due, record->ended);
        if (blow != nullptr || cause_visit_failed(visit)) {
            return blow;
        }
    }
    return q->sees_attempts ? nullptr : cause_blow_on(q, NODE_NONE, record->due, record->ended);
}

static bool was_failed_there(const struct trip *trip)
{
    const struct request_record *record = trip->record;
    const struct visit *visit = cause_visit_at(trip, trip->blow->node);

    return record->failed || (visit != nullptr && cause_visit_failed(visit)) || record->disturbed;
}

/* ---- Events ---- */

static void keep(struct inquest *q, struct cause_events *events, const struct event *event)
{
    events->items = arena_grow(q->scratch, events->items, events->count, &events->capacity,
                               sizeof(const struct event *));
    events->items[events->count++] = event;
}

static struct visit *add_visit(struct inquest *q, struct visit **list, const struct event *event)
{
    while (*list != nullptr) {
        list = &(*list)->next;
    }
    *list = ARENA_NEW(q->scratch, struct visit);
    **list = (struct visit){.event = event,
                            .from = event->at,
                            .to = q->measurement->drain_end,
                            .node = event->node,
                            .outcome = OUTCOME_UNFINISHED};
    return *list;
}

static void take_into_trip(struct inquest *q, struct trip *trip, const struct event *event)
{
    if (event->kind == EVENT_REQUEST_END) {
        trip->attempts = event->request_end.attempts;
        q->knows_attempts |= trip->attempts > 0 && q->scenario->client.profile != PROFILE_DIRECT;
        /* Many programs count attempts only in responses. Who was refused has asked. */
        if (trip->attempts == 0 && (text_equal(event->request_end.why, "refused") ||
                                    text_equal(event->request_end.why, "reset"))) {
            trip->attempts = 1;
        }
    } else if (event->kind == EVENT_EXECUTED) {
        struct visit *visit = add_visit(q, &trip->logged, event);
        visit->to = nanos_max(event->at, nanos_min(visit->to, event->executed.end));
        visit->status = event->executed.status;
        visit->outcome = event->executed.cut ? OUTCOME_TRUNCATED : OUTCOME_ANSWER;
    } else if (event->kind == EVENT_ATTEMPT && q->sees_attempts) {
        add_visit(q, &trip->visits, event);
    } else if (event->kind == EVENT_ATTEMPT_END) {
        for (struct visit *visit = trip->visits; visit != nullptr; visit = visit->next) {
            if (visit->event->attempt.attempt == event->attempt_end.attempt) {
                visit->to = event->at;
                visit->status = event->attempt_end.status;
                visit->outcome = event->attempt_end.outcome;
            }
        }
    }
}

static uint32_t request_of(const struct event *event)
{
    switch (event->kind) {
    case EVENT_ATTEMPT:
        return event->attempt.request;
    case EVENT_ATTEMPT_END:
        return event->attempt_end.request;
    case EVENT_EXECUTED:
        return event->executed.request;
    case EVENT_REQUEST_END:
        return event->request_end.request;
    default:
        return REQUEST_NONE;
    }
}

static void take_other(struct inquest *q, const struct event *event)
{
    bool is_of_node = event->node < q->scenario->node_count;

    if (event->kind == EVENT_BELIEF && is_of_node) {
        keep(q, &q->beliefs[event->node], event);
        q->tells_beliefs = true;
    } else if (event->kind == EVENT_ATTEMPT && event->attempt.purpose == PURPOSE_PROBE &&
               is_of_node) {
        keep(q, &q->probes[event->node], event);
    } else if (event->kind >= EVENT_STREAM_OPEN && event->kind <= EVENT_STREAM_END) {
        keep(q, &q->streams, event);
    }
}

void cause_gather(struct inquest *q, const struct journal *journal)
{
    const struct measurement *measurement = q->measurement;
    const struct event **events = journal_sorted(journal, q->scratch);
    struct id_map by_number;

    q->sees_attempts = scenario_client_is_seen(&q->scenario->client);
    q->trips = ARENA_ARRAY(q->scratch, struct trip, measurement->request_count + 1);
    q->beliefs = ARENA_ARRAY(q->scratch, struct cause_events, q->scenario->process_count + 1);
    q->probes = ARENA_ARRAY(q->scratch, struct cause_events, q->scenario->process_count + 1);
    id_map_init(&by_number, q->scratch);
    for (size_t i = 0; i < measurement->request_count; i++) {
        const struct request_record *record = &measurement->requests[i];
        q->trips[i] =
            (struct trip){.record = record, .entry = &q->scenario->traffic.requests[record->mix]};
        id_map_add(&by_number, record->request, &q->trips[i]);
    }
    for (size_t i = 0; i < journal->count; i++) {
        struct trip *trip = id_map_find(&by_number, request_of(events[i]));
        if (trip != nullptr) {
            take_into_trip(q, trip, events[i]);
        } else {
            take_other(q, events[i]);
        }
    }
    gather_blows(q);
    for (size_t i = 0; i < measurement->request_count; i++) {
        struct trip *trip = &q->trips[i];
        trip->visits = q->sees_attempts ? trip->visits : trip->logged;
        trip->blow = blow_met(q, trip);
        if (trip->blow != nullptr && was_failed_there(trip)) {
            struct blow *blow = &q->blows[trip->blow - q->blows];
            blow->first_failure = nanos_min(blow->first_failure, trip->record->ended);
        }
    }
}
