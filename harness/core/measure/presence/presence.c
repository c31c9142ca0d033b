/* Was anybody being served by the nodes that a fault struck?

   If not, the fault proves nothing: a node that serves nobody can die without a trace. So a fault
   counts as active only if at least one of its targets was in use at its onset:

     client           ├── at primary ─────┤── at backup-1 ──────────────────────────
     kill primary                                    x nobody is there: not active
     kill backup-1                                              x active

   For each fault two moments are looked at: when it strikes, and when it is over. Between these
   moments the requests of all callers are followed through the run, either by what the built-in
   client did (client.c) or by what arrived at the nodes (arrivals.c). Callers may also show by
   their failures that they used a node: ten disturbed callers are no accident.

   docs/metrics.md, "Disturbances", states the rules. */
#include "core/measure/presence/presence.h"

#include "base/text.h"
#include "core/measure/answers/answers.h"
#include "core/measure/streams/streams.h"

#include <stdlib.h>

/* A question about one fault at one moment of the run. */
struct query {
    struct moment moment;
    uint32_t fault;
    bool strikes; /* else: the fault is over */
};

/* The queries in order of time, and what is needed to answer them. */
struct survey {
    struct measure_state *m;
    struct query *queries;
    size_t count;
    struct client_presence *client;    /* one of the built-in ones ... */
    struct arrival_presence *arrivals; /* ... or any other */
    const bool *watched;               /* by node */
    const bool *reached;               /* by request; nullptr: nobody can tell */
    nanos first_end;                   /* of any request */
};

bool measure_presence_targets(const struct fault_record *fault, uint16_t node)
{
    return measure_is_among(fault->targets, fault->target_count, node);
}

/* ---- The moments ---- */

/* The place of the fault in the journal. What followed from it at once has the same time and a
   higher number. */
static uint32_t sequence_of(const struct measure_state *m, uint32_t fault, nanos at)
{
    static const enum event_kind kinds[] = {EVENT_FAULT_APPLIED, EVENT_FAULT_EFFECTIVE};

    for (size_t i = 0; i < sizeof(kinds) / sizeof(kinds[0]); i++) {
        const struct event_list *list = &m->events[kinds[i]];
        for (size_t k = 0; k < list->count && list->events[k]->at <= at; k++) {
            if (list->events[k]->at == at && list->events[k]->fault.fault == fault) {
                return list->events[k]->sequence;
            }
        }
    }
    return 0;
}

static void add_strike(struct survey *survey, uint32_t index, nanos at)
{
    uint32_t fault = survey->m->ret->faults[index].fault;

    survey->queries[survey->count++] =
        (struct query){.moment = {.at = at, .sequence = sequence_of(survey->m, fault, at)},
                       .fault = index,
                       .strikes = true};
}

static int by_moment(const void *left, const void *right)
{
    const struct moment *a = &((const struct query *)left)->moment;
    const struct moment *b = &((const struct query *)right)->moment;

    if (a->at != b->at) {
        return a->at < b->at ? -1 : 1;
    }
    return (a->sequence > b->sequence) - (a->sequence < b->sequence);
}

/* A client that leaves a node when it is told to end, before it refuses anybody, has met the fault
   as well. */
static void collect_queries(struct survey *survey)
{
    struct measure_state *m = survey->m;

    survey->queries = ARENA_ARRAY(m->scratch, struct query, 3 * m->ret->fault_count + 1);
    for (uint32_t i = 0; i < m->ret->fault_count; i++) {
        const struct fault_record *fault = &m->ret->faults[i];
        bool may_drain = measure_may_drain(m->scenario->faults[fault->fault].kind);
        if (!fault->opens || fault->onset == NANOS_NEVER) {
            continue;
        }
        add_strike(survey, i, fault->applied < 0 ? fault->applied : fault->onset);
        if (may_drain && fault->applied < fault->onset) {
            add_strike(survey, i, fault->applied);
        }
        survey->queries[survey->count++] = (struct query){
            .moment = {.at = nanos_max(fault->cleared, fault->onset), .sequence = UINT32_MAX},
            .fault = i};
    }
    qsort(survey->queries, survey->count, sizeof *survey->queries, by_moment);
}

/* ---- Who was there ---- */

/* Callers may be at any node that is not watched, as long as bytes come to it. */
static bool may_serve_unseen(const struct survey *survey, const struct fault_record *fault,
                             struct moment now)
{
    for (size_t i = 0; i < fault->target_count; i++) {
        uint16_t node = fault->targets[i];
        if (node < survey->m->scenario->node_count && !survey->watched[node] &&
            !measure_presence_calls_went_elsewhere(survey->m, node, now)) {
            return true;
        }
    }
    return false;
}

/* Had requests ended by then, which may have gone to a node that is not watched? */
static bool may_have_gone_unseen(const struct survey *survey, nanos at)
{
    for (size_t node = 0; survey->first_end < at && node < survey->m->scenario->node_count;
         node++) {
        if (!survey->watched[node]) {
            return true;
        }
    }
    return false;
}

/* A container behind a load balancer is too often an idle backup. If it cannot be watched, only
   disturbed callers show that it was in use. */
static bool are_hidden_containers(const struct survey *survey, const struct fault_record *fault)
{
    const struct scenario *scenario = survey->m->scenario;

    for (size_t i = 0; i < fault->target_count; i++) {
        uint16_t node = fault->targets[i];
        if (node < scenario->node_count &&
            (survey->watched[node] || scenario->nodes[node].kind != NODE_CONTAINER)) {
            return false;
        }
    }
    return true;
}

/* The warm-up counts. Until the first request has ended nobody can tell that it is not so. */
static bool was_anybody_served(const struct measure_state *m, nanos at)
{
    const struct event_list *ends = &m->events[EVENT_REQUEST_END];
    size_t ended = 0;

    for (; ended < ends->count && ends->events[ended]->at <= at; ended++) {
        if (measure_answers_served(m, ends->events[ended])) {
            return true;
        }
    }
    return ended == 0 || measure_streams_events(m, INT64_MIN, at) > 0 ||
           (m->past != nullptr && m->past->any_success);
}

/* May the next request go to that node? If there are only streams, they ask for a node only while
   they have none. */
static bool may_be_next(const struct survey *survey, uint16_t node, nanos at)
{
    bool has_requests = survey->m->events[EVENT_REQUEST].count > 0;
    const struct scenario *scenario = survey->m->scenario;

    if (survey->client != nullptr && scenario_names_nodes(&scenario->traffic)) {
        for (size_t i = 0; i < scenario->traffic.request_count; i++) {
            if (text_equal(scenario->traffic.requests[i].node, scenario->nodes[node].name)) {
                return true;
            }
        }
        return false;
    }
    return survey->client != nullptr && measure_presence_client_prefers(survey->client, node) &&
           (has_requests || measure_streams_look_for_nodes(survey->m, at));
}

static bool serves_requests(const struct survey *survey, const struct presence *presence,
                            const struct fault_record *fault)
{
    const struct measure_state *m = survey->m;
    nanos at = presence->now.at;

    if (scenario_fault_deposes(m->scenario, &m->scenario->faults[fault->fault])) {
        return was_anybody_served(m, at); /* A leader serves through the other nodes, too. */
    }
    for (size_t i = 0; i < fault->target_count; i++) {
        uint16_t node = fault->targets[i];
        if (node >= m->scenario->node_count
                ? scenario_is_asked_directly(m->scenario, node)
                : presence->under_way[node] > 0 || may_be_next(survey, node, at)) {
            return true;
        }
    }
    if (survey->arrivals == nullptr) {
        return false;
    }
    enum feeders feeders = measure_presence_find_feeders(m, fault, at);
    if (feeders != FEEDERS_UNSEEN) {
        return feeders == FEEDERS_ARE_TARGETS;
    }
    return !are_hidden_containers(survey, fault) &&
           (measure_presence_arrivals_hold(survey->arrivals, fault,
                                           may_have_gone_unseen(survey, at)) ||
            may_serve_unseen(survey, fault, presence->now));
}

static bool has_request_come(const struct measure_state *m, const struct presence *presence,
                             const struct fault_record *fault)
{
    for (size_t i = 0; i < fault->target_count; i++) {
        uint16_t node = fault->targets[i];
        if (node < m->scenario->node_count &&
            (presence->under_way[node] > 0 || presence->last[node] >= fault->onset)) {
            return true;
        }
    }
    return false;
}

static void answer_query(struct survey *survey, const struct query *query)
{
    struct measure_state *m = survey->m;
    struct fault_record *fault = &m->ret->faults[query->fault];
    const struct presence *presence =
        survey->client != nullptr ? measure_presence_client_at(survey->client, query->moment)
                                  : measure_presence_arrivals_at(survey->arrivals, query->moment);

    bool has_come = has_request_come(m, presence, fault);
    bool was_serving = query->strikes && serves_requests(survey, presence, fault);

    fault->met_request |= has_come || was_serving;
    fault->met_stream |=
        query->strikes && measure_streams_met(m, fault, presence->now.at, presence->now.at);
    fault->was_met =
        fault->was_met || has_come || measure_streams_met(m, fault, fault->onset, fault->cleared);
    fault->was_active |= was_serving || fault->met_stream;
    if (query->strikes && survey->arrivals != nullptr &&
        m->scenario->faults[fault->fault].target != TARGET_LEADER) {
        fault->co_receiver =
            measure_presence_find_co_receiver(m, survey->reached, fault, query->moment);
    }
}

void measure_presence_of_faults(struct measure_state *m)
{
    const struct event_list *ends = &m->events[EVENT_REQUEST_END];
    struct survey survey = {.m = m,
                            .first_end = ends->count > 0 ? ends->events[0]->at : NANOS_NEVER};

    if (scenario_client_is_seen(&m->scenario->client)) {
        survey.client = measure_presence_client_new(m);
    } else {
        survey.arrivals = measure_presence_arrivals_new(m);
        survey.watched = measure_presence_find_watched(m);
        survey.reached = measure_presence_find_reached(m, false);
    }
    collect_queries(&survey);
    for (size_t i = 0; i < survey.count; i++) {
        answer_query(&survey, &survey.queries[i]);
    }
    for (size_t i = 0; survey.arrivals != nullptr && i < m->ret->fault_count; i++) {
        struct fault_record *fault = &m->ret->faults[i];
        fault->may_lack_turn = fault->was_active && measure_presence_may_lack_turn(m, fault);
    }
}

/* ---- Disturbances ---- */

/* So many disturbed callers are no accident. */
static const size_t missed_min = 10;

/* Counts the callers due before that time whom a disturbance disturbed. If nobody had been served
   before, the fault took nothing away. */
static struct hurt_callers count_missing(const struct measure_state *m, uint32_t index,
                                         nanos before)
{
    const struct disturbance *disturbance = &m->ret->disturbances[index];
    struct hurt_callers hurt = {.count = 0};
    nanos first = NANOS_NEVER;

    if (disturbance->kind != DISTURBANCE_FAULT || !was_anybody_served(m, disturbance->onset)) {
        return hurt;
    }
    hurt.count = measure_carried(m, disturbance->onset) != nullptr ? m->past->disturbed_count : 0;
    for (size_t i = 0; i < m->disturbed_count; i++) {
        const struct disturbed *caller = &m->disturbed[i];
        if (caller->disturbance == index && caller->due < before) {
            nanos from = nanos_max(caller->due, disturbance->onset);
            nanos to = nanos_min(caller->ended, m->ret->traffic_end);
            first = nanos_min(first, from);
            hurt.count++;
            hurt.longest = nanos_max(hurt.longest, to - from);
            hurt.span = nanos_max(hurt.span, to - first);
        }
    }
    return hurt;
}

/* Stubs do not depend on each other, and a built-in client does not mind a node that it does not
   ask. Of all others only callers can tell. */
static bool may_be_missed(const struct scenario *scenario)
{
    for (size_t i = 0; i < scenario->process_count; i++) {
        if (scenario->nodes[i].kind != NODE_STUB) {
            return true;
        }
    }
    return !scenario_client_is_seen(&scenario->client);
}

static bool has_active_fault(const struct measure_state *m, const struct disturbance *disturbance)
{
    for (size_t i = 0; i < disturbance->fault_count; i++) {
        if (m->ret->faults[disturbance->faults[i]].was_active) {
            return true;
        }
    }
    return false;
}

/* A target that callers missed was in use, even if another node seemed to serve them: it may be the
   replica that the primary waits for, a service, or a node with a small share of the load. */
static void find_missed(struct measure_state *m)
{
    bool may_be_any = may_be_missed(m->scenario);

    for (uint32_t i = 0; i < m->ret->disturbance_count; i++) {
        struct disturbance *disturbance = &m->ret->disturbances[i];
        size_t missing = count_missing(m, i, disturbance->end).count;
        for (size_t k = 0; disturbance->kind == DISTURBANCE_FAULT && k < disturbance->fault_count;
             k++) {
            struct fault_record *fault = &m->ret->faults[disturbance->faults[k]];
            bool hits_service = scenario_count_nodes(m->scenario, fault->targets,
                                                     fault->target_count) < fault->target_count;
            bool was_asked = fault->was_met && !scenario_client_is_seen(&m->scenario->client) &&
                             m->scenario->traffic.stream_count == 0;
            bool is_missed = missing >= (hits_service || was_asked ? 1 : missed_min);
            fault->was_idle = !fault->was_active;
            fault->is_bystander = fault->was_idle && !(is_missed && (may_be_any || fault->was_met));
            fault->was_active = fault->was_active || is_missed;
        }
        for (size_t k = 0;
             disturbance->kind == DISTURBANCE_RECOVERY && k < disturbance->fault_count; k++) {
            struct fault_record *fault = &m->ret->faults[disturbance->faults[k]];
            fault->was_idle |= fault->onset >= disturbance->onset && !fault->was_active;
        }
        if (may_be_any && !has_active_fault(m, disturbance)) {
            disturbance->unjudged = count_missing(m, i, NANOS_NEVER);
        }
    }
}

static void forget_figures(struct disturbance *disturbance)
{
    static const struct figure absent = {.state = FIGURE_ABSENT};

    disturbance->unreached = true;
    disturbance->recovered = false;
    disturbance->unrecovered_why = unrecovered_unreached;
    disturbance->figures[METRIC_SWITCHOVER] = absent;
    disturbance->figures[METRIC_RELAPSES] = absent;
}

void measure_presence_of_disturbances(struct measure_state *m)
{
    const bool *reached = scenario_client_is_seen(&m->scenario->client)
                              ? nullptr
                              : measure_presence_find_reached(m, false);
    const bool *early = reached == nullptr ? nullptr : measure_presence_find_early(m);
    bool any = false;
    bool any_met = false;

    find_missed(m);
    m->ret->streams.has_moved = measure_presence_has_stream_moved(m);
    if (!scenario_client_is_seen(&m->scenario->client)) {
        const bool *answered = measure_presence_find_reached(m, true);
        measure_presence_mark_made_up(m, answered);
        measure_presence_mark_disguised(m, answered);
    }
    for (size_t i = 0; i < m->ret->disturbance_count; i++) {
        struct disturbance *disturbance = &m->ret->disturbances[i];
        bool is_recovery = disturbance->kind == DISTURBANCE_RECOVERY;
        bool was_met = is_recovery || has_active_fault(m, disturbance);

        if (reached != nullptr && measure_presence_is_unreached(m, reached, early, disturbance)) {
            forget_figures(disturbance);
        }
        /* If it was dark for everybody, the recovery that follows is judged instead. */
        disturbance->was_active = disturbance->was_active && was_met;
        any = any || !is_recovery;
        any_met = any_met || (was_met && !is_recovery && !disturbance->unreached);
    }
    m->ret->met_nobody = any && !any_met;
}
