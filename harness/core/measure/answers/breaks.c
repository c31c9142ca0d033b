#include "core/measure/answers/breaks.h"

#include <stdlib.h>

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
    bool is_death;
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
                .is_death = kind == FAULT_KILL,
            };
        }
    }
    for (size_t i = 0; i < changes->count; i++) {
        const struct event *event = changes->events[i];
        if (event->node < m->scenario->process_count && event->at <= m->ret->drain_end &&
            event->node_change.state == NODE_STATE_EXITED && !was_killed(m, event)) {
            cuts.items[cuts.count++] = (struct cut){.from = event->at - SEEN_WITHIN_NS,
                                                    .to = event->at,
                                                    .node = event->node,
                                                    .is_death = true};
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

struct breaks {
    const struct measure_state *m;
    struct cuts cuts;
    size_t next;
    nanos *until[CUT_KINDS]; /* by node or service: the end of the latest cut that has begun */
};

struct breaks *measure_breaks_new(const struct measure_state *m)
{
    struct breaks *breaks = ARENA_NEW(m->scratch, struct breaks);

    *breaks = (struct breaks){.m = m, .cuts = collect_cuts(m)};
    for (size_t kind = 0; kind < CUT_KINDS; kind++) {
        breaks->until[kind] = ARENA_ARRAY(m->scratch, nanos, m->scenario->process_count + 1);
        for (size_t node = 0; node < m->scenario->process_count; node++) {
            breaks->until[kind][node] = INT64_MIN;
        }
    }
    return breaks;
}

static nanos latest(const nanos *until, size_t from, size_t to)
{
    nanos found = INT64_MIN;

    for (size_t i = from; i < to; i++) {
        found = nanos_max(found, until[i]);
    }
    return found;
}

/* The same of the nodes that may have served it. */
static nanos latest_of_servers(const struct measure_state *m, const nanos *until, uint32_t request)
{
    const uint16_t server = m->servers[request];
    nanos found = INT64_MIN;

    if (server == NODE_NONE) {
        return latest(until, 0, m->scenario->node_count);
    }
    if (!measure_servers_saw_several_forms(m, request)) {
        return until[server];
    }
    for (uint16_t node = 0; node < m->scenario->process_count; node++) {
        found = measure_servers_include(m, request, node) ? nanos_max(found, until[node]) : found;
    }
    return found;
}

/* The answers to a client with one URL come through the services. */
enum service measure_breaks_judge(struct breaks *breaks, const struct event *end, bool is_short)
{
    const struct measure_state *m = breaks->m;
    size_t nodes = m->scenario->node_count;
    uint32_t request = end->request_end.request;
    uint16_t server = m->servers[request];
    nanos start = start_of(m, end);

    for (; breaks->next < breaks->cuts.count && breaks->cuts.items[breaks->next].from <= end->at;
         breaks->next++) {
        const struct cut *cut = &breaks->cuts.items[breaks->next];
        breaks->until[cut->kind][cut->node] =
            nanos_max(breaks->until[cut->kind][cut->node], cut->to);
    }
    /* The silence of a service cuts nothing: its node may leave a part out on purpose. */
    nanos unsure = latest_of_servers(m, breaks->until[CUT_MAY_BE], request);
    for (size_t kind = 0; kind < CUT_KINDS; kind++) {
        const nanos *until = breaks->until[kind];
        if (kind == CUT_MAY_BE || (kind == CUT_SILENCE && !is_short)) {
            continue;
        }
        if ((server != NODE_NONE && until[server] >= start) ||
            (kind == CUT_SURE && (is_short || m->scenario->client.profile == PROFILE_DIRECT) &&
             latest(until, nodes, m->scenario->process_count) >= start)) {
            return SERVICE_FAILED;
        }
        unsure = nanos_max(unsure, latest_of_servers(m, until, request));
    }
    return unsure >= start ? SERVICE_UNJUDGED : SERVICE_RIGHT;
}

bool measure_breaks_has_outlived_node(const struct breaks *breaks, const struct event *end)
{
    const nanos start = start_of(breaks->m, end);

    for (size_t i = 0; i < breaks->cuts.count && breaks->cuts.items[i].from <= end->at; i++) {
        const struct cut *cut = &breaks->cuts.items[i];
        if (cut->is_death &&
            measure_servers_include(breaks->m, end->request_end.request, cut->node) &&
            cut->to >= start) {
            return true;
        }
    }
    return false;
}

bool measure_breaks_is_in_operation(const struct breaks *breaks, const struct event *end)
{
    const struct measure_state *m = breaks->m;

    for (size_t i = 0; i < m->ret->fault_count; i++) {
        const struct fault_record *fault = &m->ret->faults[i];
        if (m->scenario->faults[fault->fault].kind == FAULT_RUN && fault->applied <= end->at &&
            start_of(m, end) <= fault->cleared) {
            return true;
        }
    }
    return false;
}

bool measure_breaks_ended_in_silence(const struct breaks *breaks, const struct event *end)
{
    const struct measure_state *m = breaks->m;

    for (size_t i = 0; i < m->effect_count; i++) {
        const struct effect *effect = &m->effects[i];
        if (effect->unable && effect->fault != FAULT_NONE &&
            measure_servers_include(m, end->request_end.request, effect->node) &&
            is_silence(m, measure_effect_fault(m, effect)) &&
            effect->from + TOLD_WITHIN_NS <= end->at && end->at < effect->to) {
            return true;
        }
    }
    return false;
}
