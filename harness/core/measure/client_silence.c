/* Did a client program tell what it believes at all? It may promise to do so and never do: an
   adapter that cannot read the state of its client would look like a client that never ejects a
   node wrongly. It has kept silent if it told no belief although a node that was unable as a whole
   failed one of its requests, or lost it as a visitor. A request that a node refuses, or is too
   frozen to read, stands in no log; but the logs show that the client was there before, and asks
   only other nodes since:

     node      serves ────────────┤ killed ───────────────────────┤
     client    there there there   elsewhere elsewhere elsewhere ...      and not a word

   A path that fails on every node, or one answer in ten, is no reason to give up a node. */
#include "core/measure/parts.h"

/* If so many requests for each node all go elsewhere, that is no accident, even where nodes are
   drawn by lot. */
#define AWAY_PER_NODE 4

struct silence {
    const struct measure_state *m;
    bool *has_told; /* by client */
    size_t clients;
};

static bool is_unable(const struct measure_state *m, uint16_t node, nanos at)
{
    nanos since = 0;

    return measure_ability_at(m, node, at, &since) == ABILITY_UNABLE;
}

static bool has_failed(const struct attempt *attempt)
{
    return attempt->outcome != OUTCOME_ANSWER || attempt->status >= 500;
}

/* Did a request fail on an unable node, by its log? */
static bool failed_by_arrival(const struct silence *silence)
{
    const struct measure_state *m = silence->m;

    for (size_t i = 0; i < m->attempt_count; i++) {
        const struct attempt *attempt = &m->attempts[i];
        nanos at = attempt->end == NANOS_NEVER ? attempt->start : attempt->end;
        if (attempt->client < silence->clients && !silence->has_told[attempt->client] &&
            has_failed(attempt) && is_unable(m, attempt->node, at)) {
            return true;
        }
    }
    return false;
}

/* Did a request fail while any node was unable? If the node refused it, no log tells of it. */
static bool failed_by_request(const struct silence *silence)
{
    const struct measure_state *m = silence->m;

    for (size_t i = 0; i < m->ret->request_count; i++) {
        const struct request_record *record = &m->ret->requests[i];
        if (!record->failed || record->started == NANOS_NEVER ||
            record->client >= silence->clients || silence->has_told[record->client]) {
            continue;
        }
        for (uint16_t node = 0; node < m->scenario->node_count; node++) {
            if (is_unable(m, node, record->ended)) {
                return true;
            }
        }
    }
    return false;
}

/* Did the client ask the node in turn until it became unable, and no more while it was? Before its
   first request a client counts as being at the first node. */
static bool has_left(const struct measure_state *m, const struct effect *effect, uint16_t client)
{
    size_t nodes = m->scenario->node_count;
    size_t since_there = effect->node == 0 ? 0 : nodes;
    size_t away = 0;

    for (size_t i = 0; i < m->arrivals.count && m->arrivals.events[i]->at < effect->to; i++) {
        const struct event *arrival = m->arrivals.events[i];
        if (m->replies[measure_arrived_request(arrival)].client != client) {
            continue;
        }
        if (arrival->at < effect->from) {
            since_there = arrival->node == effect->node ? 0 : since_there + 1;
        } else {
            away = arrival->node == effect->node ? 0 : away + 1;
        }
    }
    return since_there < nodes && away >= AWAY_PER_NODE * nodes;
}

static bool lost_by_node(struct silence *silence)
{
    const struct measure_state *m = silence->m;

    for (size_t i = 0; i < m->effect_count; i++) {
        const struct effect *effect = &m->effects[i];
        for (size_t client = 0; client < silence->clients; client++) {
            if (effect->unable && effect->node < m->scenario->node_count &&
                !silence->has_told[client] && has_left(m, effect, (uint16_t)client)) {
                return true;
            }
        }
    }
    return false;
}

bool measure_client_kept_silent(const struct measure_state *m)
{
    const struct event_list *beliefs = &m->events[EVENT_BELIEF];
    struct silence silence = {
        .m = m,
        .clients = m->scenario->client.instances,
        .has_told = ARENA_ARRAY(m->scratch, bool, m->scenario->client.instances + 1),
    };

    if (!scenario_client_is_external(&m->scenario->client)) {
        return false;
    }
    for (size_t i = 0; i < beliefs->count; i++) {
        if (beliefs->events[i]->belief.client < silence.clients) {
            silence.has_told[beliefs->events[i]->belief.client] = true;
        }
    }
    return failed_by_arrival(&silence) || failed_by_request(&silence) || lost_by_node(&silence);
}
