/* What did the client do that it should not have done? Eject a node that is able, or wait for one
   that it believes to have failed. And what it should have done: how often it moved, and how soon
   when it was told to. */
#include "base/text.h"
#include "core/measure/parts.h"

#define ABLE_FOR_NS NANOS_PER_S

/* ---- What it believed ---- */

/* What the clients believed of the nodes, and when they were in panic. */
struct beliefs {
    struct event_list *of_node; /* [client * nodes + node] */
    struct event_list *panic;   /* [client] */
    size_t clients;
};

static size_t pair_of(const struct measure_state *m, const struct event *event)
{
    size_t nodes = m->scenario->node_count;

    return event->node < nodes ? event->belief.client * nodes + event->node : SIZE_MAX;
}

static size_t client_of(const struct measure_state *m, const struct event *event)
{
    (void)m;
    return event->client.client;
}

static struct beliefs collect_beliefs(const struct measure_state *m)
{
    const struct event_list *beliefs = &m->events[EVENT_BELIEF];
    size_t clients = m->scenario->client.instances;

    for (size_t i = 0; i < beliefs->count; i++) { /* a program may speak for more than there are */
        size_t client = beliefs->events[i]->belief.client;
        clients = client >= clients ? client + 1 : clients;
    }
    return (struct beliefs){
        .of_node = measure_group_events(m, *beliefs, clients * m->scenario->node_count, pair_of),
        .panic = measure_group_events(m, m->events[EVENT_PANIC], clients, client_of),
        .clients = clients,
    };
}

/* The last event before that moment, nullptr if there is none. */
static const struct event *last_before(const struct event_list *list, struct moment moment)
{
    size_t count = measure_events_before(list, moment);

    return count == 0 ? nullptr : list->events[count - 1];
}

/* A node is ejected wrongly if it had been able for a second. */
static int64_t count_wrong_ejections(const struct measure_state *m,
                                     const struct event_list *beliefs)
{
    enum belief belief = BELIEF_HEALTHY;
    int64_t wrong = 0;

    for (size_t i = 0; i < beliefs->count; i++) {
        const struct event *event = beliefs->events[i];
        nanos since = 0;
        bool is_ejection = event->belief.belief == BELIEF_FAILED && belief != BELIEF_FAILED &&
                           !text_equal(event->belief.why, "isolated"); /* by the operator */

        belief = event->belief.belief;
        if (is_ejection && event->at >= 0 &&
            measure_ability_at(m, event->node, event->at, &since) == ABILITY_ABLE &&
            since <= event->at - ABLE_FOR_NS) {
            wrong++;
        }
    }
    return wrong;
}

/* Did the attempt time out on a node that its client believed to have failed? If all nodes are
   ejected, the client has no better one to ask. */
static bool was_known_bad(const struct measure_state *m, const struct beliefs *beliefs,
                          const struct attempt *attempt)
{
    bool timed_out =
        attempt->outcome == OUTCOME_TIMEOUT || attempt->outcome == OUTCOME_CONNECT_TIMEOUT;

    if (!timed_out || attempt->purpose != PURPOSE_REQUEST || attempt->node == NODE_NONE ||
        attempt->client >= beliefs->clients) {
        return false;
    }
    size_t pair = attempt->client * m->scenario->node_count + attempt->node;
    struct moment start = {.at = attempt->start, .sequence = attempt->sequence};
    const struct event *belief = last_before(&beliefs->of_node[pair], start);
    const struct event *panic = last_before(&beliefs->panic[attempt->client], start);

    return belief != nullptr && belief->belief.belief == BELIEF_FAILED &&
           (panic == nullptr || !panic->client.on);
}

static int64_t count_known_bad(const struct measure_state *m, const struct beliefs *beliefs)
{
    int64_t known_bad = 0;

    for (size_t i = 0; i < m->ret->request_count; i++) {
        uint32_t id = m->first_attempt[i];
        while (id != ATTEMPT_NONE && !was_known_bad(m, beliefs, &m->attempts[id])) {
            id = m->attempts[id].next;
        }
        known_bad += id != ATTEMPT_NONE;
    }
    return known_bad;
}

/* ---- Where it went ---- */

static void fill_switches(struct measure_state *m)
{
    uint16_t *serving = ARENA_ARRAY(m->scratch, uint16_t, UINT16_MAX + 1);
    int64_t switches = 0;
    bool any = false;

    for (size_t i = 0; i <= UINT16_MAX; i++) {
        serving[i] = NODE_NONE;
    }
    for (size_t i = 0; i < m->ret->request_count; i++) {
        const struct request_record *record = &m->ret->requests[i];
        if (!record->success || record->node == NODE_NONE) {
            continue;
        }
        uint16_t *last = &serving[record->client];
        switches += *last != NODE_NONE && *last != record->node;
        *last = record->node;
        any = true;
    }
    if (any) {
        m->ret->metrics[METRIC_SWITCHES] = figure_of(switches);
    }
}

static bool was_answered(const struct measure_state *m, uint32_t fault)
{
    const struct event_list *list = &m->events[EVENT_COMMAND];

    for (size_t i = 0; i < list->count; i++) {
        if (list->events[i]->command.fault == fault) {
            return true;
        }
    }
    return false;
}

/* The fault of a spare gives nobody a reason to stay away from the named node. */
static nanos order_holds_until(const struct measurement *ret, const struct fault_record *order,
                               uint16_t node)
{
    for (const struct fault_record *next = order + 1; next < ret->faults + ret->fault_count;
         next++) {
        if (!next->was_idle || next->was_active ||
            measure_is_among(next->targets, next->target_count, node)) {
            return next->applied;
        }
    }
    return NANOS_NEVER;
}

/* Each instance of a program follows by itself. Returns when the last request was due that one of
   them still sent elsewhere, while it held. The wait for its next turn is not its doing. */
static nanos last_straggler(const struct measure_state *m, const struct fault_record *order,
                            uint16_t node)
{
    const struct client_settings *client = &m->scenario->client;
    bool *has_come = ARENA_ARRAY(m->scratch, bool, client->instances);
    nanos until = order_holds_until(m->ret, order, node);
    nanos last = order->applied;

    for (size_t i = measure_requests_first_due(m->ret, order->applied);
         !scenario_client_is_seen(client) && i < m->ret->request_count &&
         m->ret->requests[i].due < until;
         i++) {
        const struct request_record *record = &m->ret->requests[i];
        if (record->success && record->client < client->instances && !has_come[record->client]) {
            has_come[record->client] = record->node == node;
            last = record->node == node ? last : record->due;
        }
    }
    return last;
}

static struct figure switch_time_of(const struct measure_state *m, const struct fault_record *fault)
{
    const struct fault *planned = &m->scenario->faults[fault->fault];
    uint16_t node = planned->node_count > 0 ? planned->nodes[0] : NODE_NONE;
    nanos first = NANOS_NEVER;

    if (fault->applied == NANOS_NEVER || !was_answered(m, fault->fault)) {
        return (struct figure){.state = FIGURE_UNRECOVERED};
    }
    for (size_t i = measure_requests_first_due(m->ret, fault->applied); i < m->ret->request_count;
         i++) {
        const struct request_record *record = &m->ret->requests[i];
        if (record->success && record->node == node) {
            first = nanos_min(first, record->ended);
        }
    }
    return first == NANOS_NEVER
               ? (struct figure){.state = FIGURE_UNRECOVERED}
               : figure_of(nanos_max(first, last_straggler(m, fault, node)) - fault->applied);
}

/* Did the named node give each client its last success before the order? Before any success the
   first node counts. */
static bool was_there_already(const struct measure_state *m, const struct fault_record *fault)
{
    const struct fault *planned = &m->scenario->faults[fault->fault];
    size_t count = m->scenario->client.instances;
    uint16_t *serving = ARENA_ARRAY(m->scratch, uint16_t, count + 1);

    for (size_t i = 0; i < m->ret->request_count; i++) {
        const struct request_record *record = &m->ret->requests[i];
        if (record->success && record->ended < fault->applied && record->client < count) {
            serving[record->client] = record->node;
        }
    }
    for (size_t i = 0; i < count; i++) {
        if (!measure_is_among(planned->nodes, planned->node_count, serving[i])) {
            return false;
        }
    }
    return !scenario_client_spreads(&m->scenario->client);
}

static void fill_switch_time(struct measure_state *m)
{
    struct figure worst = {.state = FIGURE_ABSENT};

    if (!measure_arrivals_servers_known(m)) {
        return;
    }
    for (size_t i = 0; i < m->ret->fault_count; i++) {
        const struct fault_record *fault = &m->ret->faults[i];
        if (m->scenario->faults[fault->fault].kind != FAULT_SWITCH_TO) {
            continue;
        }
        if (fault->refusal != nullptr) { /* then nobody was to move */
            worst = (struct figure){.state = FIGURE_ABSENT};
            break;
        }
        struct figure taken = switch_time_of(m, fault);
        if (taken.state == FIGURE_UNRECOVERED || !was_there_already(m, fault)) {
            worst = measure_figures_worse(worst, taken);
        }
    }
    m->ret->metrics[METRIC_SWITCH_TIME] = worst;
}

/* The profile `none` believes nothing, and a program may keep what it believes to itself. */
static bool tells_beliefs(const struct measure_state *m)
{
    const struct event_list *programs = &m->events[EVENT_CLIENT];

    for (size_t i = 0; i < programs->count; i++) {
        if ((programs->events[i]->program.features & CLIENT_FEATURE_TELEMETRY) == 0) {
            return false;
        }
    }
    return m->scenario->client.profile <= PROFILE_APISERVICE || programs->count > 0;
}

void measure_client_fill(struct measure_state *m)
{
    struct figure *metrics = m->ret->metrics;

    if (!scenario_client_spreads(&m->scenario->client)) {
        fill_switches(m);
    }
    fill_switch_time(m);
    if (!tells_beliefs(m)) {
        return;
    }
    struct beliefs beliefs = collect_beliefs(m);
    int64_t wrong = 0;

    for (size_t i = 0; i < beliefs.clients * m->scenario->node_count; i++) {
        wrong += count_wrong_ejections(m, &beliefs.of_node[i]);
    }
    measure_set_count(m, METRIC_WRONG_EJECTIONS, wrong, !measure_client_kept_silent(m));
    if (scenario_client_is_seen(&m->scenario->client)) {
        metrics[METRIC_KNOWN_BAD] = figure_of(count_known_bad(m, &beliefs));
    }
}
