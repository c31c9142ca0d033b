/* Where do the built-in clients send their requests? The journal tells which attempts are under
   way, and what each client believes; from that follows which nodes may get one of its next
   requests. */
#include "core/measure/presence/presence.h"

#include "base/text.h"

/* What one client believes of one node. */
struct opinion {
    enum belief belief;
    bool is_isolated; /* by the operator */
    nanos out;        /* when it was last out of rotation; INT64_MIN: never */
};

/* What one client does with new requests. */
struct client_choice {
    struct opinion *nodes;
    uint16_t active; /* the node that it prefers, if it does not spread load */
    uint16_t held;   /* the node that the operator chose, if it does; NODE_NONE */
    nanos held_since;
};

struct client_presence {
    struct measure_state *m;
    struct presence presence;
    struct client_choice *clients;
    size_t client_count;
    bool *is_down; /* by node: its process has ended */
    size_t next[EVENT_KINDS];
};

struct client_presence *measure_presence_client_new(struct measure_state *m)
{
    size_t nodes = m->scenario->node_count;
    struct client_presence *client = ARENA_NEW(m->scratch, struct client_presence);

    *client = (struct client_presence){
        .m = m,
        .presence = {.now = {.at = INT64_MIN},
                     .under_way = ARENA_ARRAY(m->scratch, int64_t, nodes + 1),
                     .last = ARENA_ARRAY(m->scratch, nanos, nodes + 1)},
        .client_count = m->scenario->client.instances,
        .is_down = ARENA_ARRAY(m->scratch, bool, nodes + 1),
    };
    client->clients = ARENA_ARRAY(m->scratch, struct client_choice, client->client_count + 1);
    for (size_t node = 0; node < nodes; node++) {
        client->presence.last[node] = INT64_MIN;
    }
    for (size_t i = 0; i < client->client_count; i++) {
        struct client_choice *choice = &client->clients[i];
        *choice = (struct client_choice){
            .nodes = ARENA_ARRAY(m->scratch, struct opinion, nodes + 1), .held = NODE_NONE};
        for (size_t node = 0; node < nodes; node++) {
            choice->nodes[node] = (struct opinion){.belief = BELIEF_HEALTHY, .out = INT64_MIN};
        }
    }
    return client;
}

/* ---- What the journal tells up to a moment ---- */

/* The next event of a kind that came before the moment, nullptr if there is none. */
static const struct event *next_event(struct client_presence *client, enum event_kind kind)
{
    const struct event_list *list = &client->m->events[kind];
    size_t next = client->next[kind];

    if (next == list->count || !moment_is_after(client->presence.now, list->events[next])) {
        return nullptr;
    }
    client->next[kind]++;
    return list->events[next];
}

/* The node of a caller's attempt, NODE_NONE of a health check. */
static uint16_t node_of(const struct client_presence *client, uint32_t id)
{
    const struct measure_state *m = client->m;
    bool is_callers =
        id < m->attempt_count && m->attempts[id].known && m->attempts[id].purpose != PURPOSE_PROBE;

    return is_callers ? m->attempts[id].node : NODE_NONE;
}

static void follow_attempts(struct client_presence *client)
{
    const struct event *event = nullptr;

    while ((event = next_event(client, EVENT_ATTEMPT)) != nullptr) {
        uint16_t node = node_of(client, event->attempt.attempt);
        if (node != NODE_NONE) {
            client->presence.under_way[node]++;
            client->presence.last[node] = event->at;
        }
    }
    while ((event = next_event(client, EVENT_ATTEMPT_END)) != nullptr) {
        uint16_t node = node_of(client, event->attempt_end.attempt);
        if (node != NODE_NONE) {
            client->presence.under_way[node]--;
        }
    }
}

static void follow_beliefs(struct client_presence *client)
{
    const struct event *event = nullptr;

    while ((event = next_event(client, EVENT_BELIEF)) != nullptr) {
        if (event->belief.client >= client->client_count ||
            event->node >= client->m->scenario->node_count) {
            continue;
        }
        struct opinion *opinion = &client->clients[event->belief.client].nodes[event->node];
        opinion->belief = event->belief.belief;
        opinion->is_isolated = text_equal(event->belief.why, "isolated");
        opinion->out = event->at;
    }
}

/* A client that spreads load prefers no node, but the operator may choose one for all requests. */
static void follow_choices(struct client_presence *client)
{
    const struct measure_state *m = client->m;
    const struct event *event = nullptr;

    while ((event = next_event(client, EVENT_ACTIVE)) != nullptr) {
        if (event->client.client < client->client_count && event->node < m->scenario->node_count) {
            client->clients[event->client.client].active = event->node;
        }
    }
    while ((event = next_event(client, EVENT_COMMAND)) != nullptr) {
        bool is_switch = event->command.fault < m->scenario->fault_count &&
                         m->scenario->faults[event->command.fault].kind == FAULT_SWITCH_TO;
        if (is_switch && event->command.done && event->command.client < client->client_count &&
            event->node < m->scenario->node_count) {
            struct client_choice *choice = &client->clients[event->command.client];
            choice->held = event->node;
            choice->held_since = event->at;
        }
    }
}

static void follow_processes(struct client_presence *client)
{
    const struct event *event = nullptr;

    while ((event = next_event(client, EVENT_NODE)) != nullptr) {
        if (event->node < client->m->scenario->node_count) {
            client->is_down[event->node] = event->node_change.state == NODE_STATE_EXITED;
        }
    }
}

struct presence *measure_presence_client_at(struct client_presence *client, struct moment moment)
{
    client->presence.now = moment;
    follow_attempts(client);
    follow_beliefs(client);
    follow_choices(client);
    follow_processes(client);
    return &client->presence;
}

/* ---- What a client makes of it ---- */

static bool is_in_rotation(const struct client_choice *choice, uint16_t node)
{
    return choice->nodes[node].belief == BELIEF_HEALTHY;
}

static bool has_rotation(const struct client_presence *client, const struct client_choice *choice)
{
    for (uint16_t node = 0; node < client->m->scenario->node_count; node++) {
        if (is_in_rotation(choice, node)) {
            return true;
        }
    }
    return false;
}

/* The operator's choice holds until the node leaves the rotation. */
static bool is_held(const struct client_choice *choice)
{
    return choice->held != NODE_NONE && choice->nodes[choice->held].out <= choice->held_since;
}

/* While the active node starts slowly, the first other one in order takes the rest of the load. */
static bool helps_out(const struct client_presence *client, const struct client_choice *choice,
                      uint16_t node)
{
    nanos slow_start = client->m->scenario->client.slow_start;
    nanos back = choice->nodes[choice->active].out;
    uint16_t first = 0;

    if (slow_start == 0 || back == INT64_MIN || client->presence.now.at - back >= slow_start) {
        return false;
    }
    while (first < node && (first == choice->active || !is_in_rotation(choice, first))) {
        first++;
    }
    return first == node && is_in_rotation(choice, node);
}

static bool prefers(const struct client_presence *client, const struct client_choice *choice,
                    uint16_t node)
{
    if (!has_rotation(client, choice)) { /* then it tries any */
        return !choice->nodes[node].is_isolated;
    }
    if (!scenario_client_spreads(&client->m->scenario->client)) {
        return choice->active == node || helps_out(client, choice, node);
    }
    return is_held(choice) ? choice->held == node : is_in_rotation(choice, node);
}

bool measure_presence_client_prefers(const struct client_presence *client, uint16_t node)
{
    if (client->is_down[node]) { /* it serves nobody, whatever clients believe */
        return false;
    }
    for (size_t i = 0; i < client->client_count; i++) {
        if (prefers(client, &client->clients[i], node)) {
            return true;
        }
    }
    return false;
}
