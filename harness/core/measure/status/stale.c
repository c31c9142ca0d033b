/* For how long was something said of the nodes that was not so? Each answer of a client is held
   against what the node could do then, and against who had served the client:

     node          able ──────────┤ killed ───────────────────┤ able ───────
     client says    healthy   healthy   healthy   healthy   failed   failed   healthy
     stale                        ├────────────────────┤      ├───────────┤

   docs/metrics.md, "What clients say", states the rules. */
#include "core/measure/status/parts.h"

#include "core/measure/answers/answers.h"

#define SERVED_WITHIN_NS NANOS_PER_S

/* What one client says of one node, from poll to poll. */
struct watch {
    nanos wrong_since; /* NANOS_NEVER: the last poll was not wrong */
    nanos polled_at;   /* the last poll; INT64_MIN: none yet */
    size_t segment;    /* of the node's states, at the last poll */
    nanos failed_at;   /* when the first attempt on it failed ... */
    size_t failed_in;  /* ... in this segment; SIZE_MAX: none did so far */
    uint8_t belief;    /* at the last poll */
    uint8_t given_up;  /* the beliefs that it has changed before, a bit each */
};

static void note_stale(struct polls *polls, nanos from, nanos to)
{
    polls->stalest = nanos_max(polls->stalest, nanos_min(to, polls->m->ret->traffic_end) - from);
}

static void note_unrighted(struct polls *polls, nanos since)
{
    struct measurement *ret = polls->m->ret;

    ret->status_wrong_at_end = nanos_max(ret->status_wrong_at_end, ret->traffic_end - since);
}

/* ---- What is said of a node ---- */

/* Since when could anybody see that the node is unable? Not while /api/health still answers. */
static nanos visible_from(const struct measure_state *m, uint16_t node, nanos from, nanos to)
{
    static const struct traffic_request health = {.method = METHOD_GET, .path = HEALTH_PATH};
    nanos visible = NANOS_NEVER;

    for (size_t i = 0; i < m->effect_count; i++) {
        const struct effect *effect = &m->effects[i];
        if (effect->node == node && effect->unable && effect->from < to && effect->to > from &&
            measure_harm_blocks(m, effect, &health)) {
            visible = nanos_min(visible, nanos_max(effect->from, from));
        }
    }
    return visible;
}

static bool is_isolated(const struct measure_state *m, uint16_t node, nanos at)
{
    for (size_t i = 0; i < m->ret->fault_count; i++) {
        const struct fault_record *record = &m->ret->faults[i];
        if (m->scenario->faults[record->fault].kind != FAULT_ISOLATE || record->applied > at ||
            record->cleared <= at) {
            continue;
        }
        if (measure_is_among(record->targets, record->target_count, node)) {
            return true;
        }
    }
    return false;
}

static nanos segment_end(const struct measure_state *m, uint16_t node, size_t segment)
{
    const struct node_measurement *of = &m->ret->nodes[node];

    return segment + 1 < of->state_count ? of->states[segment + 1].at : NANOS_NEVER;
}

/* Since when could the client have known that it was wrong? NANOS_NEVER if it was right, or could
   not know. */
static nanos contradicted_since(const struct measure_state *m, const struct watch *watch,
                                const struct event *said, size_t segment)
{
    const struct state_change *truth = &m->ret->nodes[said->node].states[segment];
    nanos seen = NANOS_NEVER;

    if (said->status.belief == BELIEF_FAILED && truth->state == ABILITY_ABLE &&
        !is_isolated(m, said->node, said->at)) {
        return nanos_max(truth->at, 0);
    }
    if (said->status.belief != BELIEF_HEALTHY || truth->state != ABILITY_UNABLE) {
        return NANOS_NEVER;
    }
    seen = visible_from(m, said->node, truth->at, segment_end(m, said->node, segment));
    if (watch->failed_in == segment) {
        seen = nanos_min(seen, watch->failed_at);
    }
    return seen <= said->at ? nanos_max(seen, 0) : NANOS_NEVER;
}

static void close_watch(struct polls *polls, struct watch *watch, nanos at)
{
    if (watch->wrong_since != NANOS_NEVER) {
        note_stale(polls, watch->wrong_since, at);
        watch->wrong_since = NANOS_NEVER;
    }
}

static void hear_client(struct polls *polls, struct watch *watch, const struct event *said)
{
    const struct measure_state *m = polls->m;
    size_t segment = measure_ability_index(m, said->node, said->at);
    nanos since = contradicted_since(m, watch, said, segment);

    if (segment != watch->segment) {
        close_watch(polls, watch, segment_end(m, said->node, watch->segment));
    }
    if (since == NANOS_NEVER) {
        close_watch(polls, watch, said->at);
    } else if (watch->wrong_since == NANOS_NEVER) {
        watch->wrong_since = watch->polled_at >= since ? said->at : since;
    }
    if (watch->polled_at != INT64_MIN && said->status.belief != watch->belief) {
        watch->given_up |= (uint8_t)(1U << watch->belief);
    }
    watch->belief = said->status.belief;
    watch->segment = segment;
    watch->polled_at = said->at;
}

static void note_failure(const struct measure_state *m, struct watch *watches, size_t client,
                         const struct event *end)
{
    struct watch *watch = &watches[client * m->scenario->node_count + end->node];
    size_t segment = measure_ability_index(m, end->node, end->at);
    if (watch->failed_in != segment) {
        watch->failed_in = segment;
        watch->failed_at = end->at;
    }
}

/* An attempt that was given up for another reason is no failure of the node. */
static void note_attempt(const struct polls *polls, struct watch *watches, const struct event *end)
{
    const struct measure_state *m = polls->m;
    uint8_t outcome = end->attempt_end.outcome;

    if (end->attempt_end.request == REQUEST_NONE || outcome == OUTCOME_BEATEN ||
        outcome == OUTCOME_CANCELLED ||
        (outcome == OUTCOME_ANSWER && end->attempt_end.status < 500) ||
        end->node >= m->scenario->node_count || end->attempt_end.client >= polls->clients) {
        return;
    }
    note_failure(m, watches, end->attempt_end.client, end);
}

/* Nobody sees the attempts of a program, but stubs log the errors that they gave it. */
static void note_logged(const struct polls *polls, struct watch *watches, const struct event *event)
{
    const struct measure_state *m = polls->m;
    uint32_t request = event->executed.request;
    uint32_t record = request < m->request_ids ? m->record_of[request] : RECORD_NONE;

    if (event->executed.status >= 500 && record != RECORD_NONE &&
        event->node < m->scenario->node_count && m->ret->requests[record].client < polls->clients) {
        note_failure(m, watches, m->ret->requests[record].client, event);
    }
}

static struct watch *watches_new(const struct polls *polls)
{
    size_t count = polls->clients * polls->m->scenario->node_count;
    struct watch *watches = ARENA_ARRAY(polls->m->scratch, struct watch, count + 1);

    for (size_t i = 0; i < count; i++) {
        watches[i] = (struct watch){
            .wrong_since = NANOS_NEVER, .polled_at = INT64_MIN, .failed_in = SIZE_MAX};
    }
    return watches;
}

static void judge_nodes(struct polls *polls)
{
    struct measure_state *m = polls->m;
    size_t nodes = m->scenario->node_count;
    bool is_seen = scenario_client_is_seen(&m->scenario->client);
    const struct event_list *ends = &m->events[is_seen ? EVENT_ATTEMPT_END : EVENT_EXECUTED];
    struct watch *watches = watches_new(polls);
    size_t ended = 0;

    for (size_t i = 0; i < polls->count; i++) {
        const struct poll *poll = &polls->items[i];
        while (ended < ends->count && ends->events[ended]->at <= poll->at) {
            (is_seen ? note_attempt : note_logged)(polls, watches, ends->events[ended++]);
        }
        for (size_t k = 0; k < poll->count; k++) {
            const struct event *said = poll->events[k];
            hear_client(polls, &watches[poll->client * nodes + said->node], said);
        }
    }
    for (size_t i = 0; i < polls->clients * nodes; i++) {
        struct watch *watch = &watches[i];
        uint16_t node = (uint16_t)(i % nodes);
        const struct state_change *states = m->ret->nodes[node].states;
        size_t last = measure_ability_index(m, node, m->ret->traffic_end - 1);
        /* A fault that came and went since the last status has not made it right. */
        if (watch->wrong_since != NANOS_NEVER &&
            (last <= watch->segment || states[last].state == states[watch->segment].state) &&
            (watch->given_up & 1U << watch->belief) == 0) {
            note_unrighted(polls, watch->wrong_since);
        }
        close_watch(polls, watch, segment_end(m, node, watch->segment));
    }
}

/* ---- Which node is said to be the active one ---- */

/* Which node gave that answer? Behind a program only the nodes' logs can tell. */
static uint16_t server_of(const struct measure_state *m, const struct event *end)
{
    uint32_t request = end->request_end.request;

    if (scenario_client_is_seen(&m->scenario->client)) {
        return end->node;
    }
    bool is_measured = request < m->request_ids && m->record_of[request] != RECORD_NONE;
    return is_measured ? m->ret->requests[m->record_of[request]].node : NODE_NONE;
}

/* The client of a request that was served. */
static size_t served_client(const struct measure_state *m, const struct event *end)
{
    bool is_served = (server_of(m, end) != NODE_NONE || !measure_arrivals_servers_known(m)) &&
                     measure_answers_served(m, end);

    return is_served ? end->request_end.client : SIZE_MAX;
}

/* Was the client served between `from` and `to`, but never by that node? Where nobody knows who
   served, it may have been any that was able to. */
static bool only_others(const struct measure_state *m, const struct event_list *served,
                        uint16_t node, nanos from, nanos to)
{
    size_t first = measure_events_before(served, (struct moment){from, UINT32_MAX});
    size_t end = measure_events_before(served, (struct moment){to, UINT32_MAX});

    for (size_t i = first; i < end; i++) {
        uint16_t server = server_of(m, served->events[i]);
        size_t segment = measure_ability_index(m, node, served->events[i]->at);
        if (server == node ||
            (server == NODE_NONE && m->ret->nodes[node].states[segment].state != ABILITY_UNABLE)) {
            return false;
        }
    }
    return end > first;
}

static bool names_idle_node(const struct measure_state *m, const struct poll *poll,
                            const struct event_list *served)
{
    return poll->active != NODE_NONE &&
           only_others(m, served, poll->active, poll->at - SERVED_WITHIN_NS, poll->at) &&
           only_others(m, served, poll->active, poll->at, nanos_add(poll->at, SERVED_WITHIN_NS));
}

static void judge_active(struct polls *polls)
{
    const struct event_list *served = measure_group_events(
        polls->m, polls->m->events[EVENT_REQUEST_END], polls->clients, served_client);
    nanos *since = ARENA_ARRAY(polls->m->scratch, nanos, polls->clients + 1);

    for (size_t client = 0; client < polls->clients; client++) {
        since[client] = NANOS_NEVER;
    }
    for (size_t i = 0; i < polls->count; i++) {
        const struct poll *poll = &polls->items[i];
        bool wrong = names_idle_node(polls->m, poll, &served[poll->client]);
        if (wrong) {
            since[poll->client] = nanos_min(since[poll->client], poll->at);
        } else if (since[poll->client] != NANOS_NEVER) {
            note_stale(polls, since[poll->client], poll->at);
            since[poll->client] = NANOS_NEVER;
        }
    }
    for (size_t client = 0; client < polls->clients; client++) {
        if (since[client] != NANOS_NEVER) {
            note_stale(polls, since[client], polls->m->ret->traffic_end);
            note_unrighted(polls, since[client]);
        }
    }
}

void measure_status_judge(struct polls *polls)
{
    judge_nodes(polls);
    judge_active(polls);
}
