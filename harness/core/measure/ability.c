/* When was each node able, impaired or unable? All that weighs on it is swept through in order of
   time: the faults, and the times in which its process was not ready.

     fault: slow       ├──────────────────┤
     fault: kill                 ├────────────────┤
     process                     ├── down ────────────┤
     node      able    │impaired │ unable             │ able

   docs/metrics.md, "Able, impaired, unable", says which fault does what. */
#include "base/search.h"
#include "core/measure/shutdown.h"

#include <stdlib.h>

/* Was the process stopped by a fault that pauses it? One that is ignored has left no effect. */
static bool pause_explains(const struct measure_state *m, const struct event *event)
{
    for (size_t i = 0; m->ignored_faults != nullptr && i < m->scenario->fault_count; i++) {
        if (m->ignored_faults[i] && m->scenario->faults[i].kind == FAULT_PAUSE) {
            return true;
        }
    }
    for (size_t i = 0; i < m->effect_count; i++) {
        const struct effect *effect = &m->effects[i];
        if (effect->fault != FAULT_NONE && effect->node == event->node &&
            effect->from <= event->at && event->at <= effect->to &&
            scenario_fault_acts_as(measure_effect_fault(m, effect)) == FAULT_PAUSE) {
            return true;
        }
    }
    return false;
}

static void add_down(struct measure_state *m, uint16_t node, nanos from, nanos to)
{
    if (from != NANOS_NEVER) {
        m->effects[m->effect_count++] = (struct effect){
            .from = from, .to = to, .fault = FAULT_NONE, .node = node, .unable = true};
    }
}

/* A node is down from the moment at which its process is not ready until it is ready again. If the
   harness asked it, its first right answer counts instead. */
static void add_downs(struct measure_state *m)
{
    const struct event_list *list = &m->events[EVENT_NODE];
    size_t nodes = m->scenario->process_count;
    nanos *down_since = ARENA_ARRAY(m->scratch, nanos, nodes + 1);

    for (size_t node = 0; node < nodes; node++) {
        down_since[node] = NANOS_NEVER;
    }
    for (size_t i = 0; i < list->count; i++) {
        const struct event *event = list->events[i];
        if (event->node >= nodes) {
            continue;
        }
        if (event->node_change.state == NODE_STATE_READY) {
            nanos since = down_since[event->node];
            add_down(m, event->node, since,
                     measure_shutdown_able(m, event->node, since, event->at));
            down_since[event->node] = NANOS_NEVER;
        } else if (down_since[event->node] == NANOS_NEVER &&
                   (event->node_change.state != NODE_STATE_STOPPED || !pause_explains(m, event))) {
            down_since[event->node] = event->at;
        }
    }
    for (size_t node = 0; node < nodes; node++) {
        add_down(m, (uint16_t)node, down_since[node], NANOS_NEVER);
    }
}

static int by_time(const void *left, const void *right)
{
    const struct edge *a = left;
    const struct edge *b = right;

    if (a->at != b->at) {
        return a->at < b->at ? -1 : 1;
    }
    return a->effect != b->effect ? (a->effect < b->effect ? -1 : 1) : b->begins - a->begins;
}

static void sort_edges(struct measure_state *m)
{
    m->edges = ARENA_ARRAY(m->scratch, struct edge, 2 * m->effect_count + 1);
    for (uint32_t i = 0; i < m->effect_count; i++) {
        m->edges[m->edge_count++] = (struct edge){m->effects[i].from, i, true};
        m->edges[m->edge_count++] = (struct edge){m->effects[i].to, i, false};
    }
    qsort(m->edges, m->edge_count, sizeof(*m->edges), by_time);
}

/* How many effects weigh on a node at one moment of the sweep. */
struct load {
    uint32_t unable;
    uint32_t impaired;
    struct state_change *changes;
    size_t change_count;
};

/* Names an effect that explains the state of the node at that time. */
static const char *reason_of(const struct measure_state *m, uint16_t node, nanos at,
                             enum ability ability)
{
    for (size_t i = 0; i < m->effect_count; i++) {
        const struct effect *effect = &m->effects[i];
        if (effect->node == node && effect->from <= at && at < effect->to &&
            effect->unable == (ability == ABILITY_UNABLE)) {
            return effect->fault == FAULT_NONE ? "down" : measure_effect_fault(m, effect)->id;
        }
    }
    return "";
}

static void note_change(const struct measure_state *m, struct load *load, const struct edge *edge)
{
    uint16_t node = m->effects[edge->effect].node;
    enum ability ability = load->unable > 0     ? ABILITY_UNABLE
                           : load->impaired > 0 ? ABILITY_IMPAIRED
                                                : ABILITY_ABLE;

    /* Several edges at one time make one change, or none. */
    if (load->change_count > 1 && load->changes[load->change_count - 1].at == edge->at) {
        load->change_count--;
    }
    if (load->changes[load->change_count - 1].state == (uint8_t)ability) {
        return;
    }
    load->changes[load->change_count++] = (struct state_change){
        .at = edge->at, .state = (uint8_t)ability, .why = reason_of(m, node, edge->at, ability)};
}

static struct load *loads_new(struct measure_state *m)
{
    size_t nodes = m->scenario->process_count;
    struct load *loads = ARENA_ARRAY(m->scratch, struct load, nodes + 1);
    size_t *edges = ARENA_ARRAY(m->scratch, size_t, nodes + 1);

    for (size_t i = 0; i < m->edge_count; i++) {
        edges[m->effects[m->edges[i].effect].node]++;
    }
    for (size_t node = 0; node < nodes; node++) {
        loads[node].changes = ARENA_ARRAY(m->arena, struct state_change, edges[node] + 1);
        loads[node].changes[loads[node].change_count++] =
            (struct state_change){.at = -m->scenario->warmup, .state = ABILITY_ABLE, .why = ""};
    }
    return loads;
}

void measure_ability_sweep(struct measure_state *m)
{
    add_downs(m);
    for (size_t i = 0; i < m->effect_count; i++) {
        m->effects[i].from = nanos_max(m->effects[i].from, -m->scenario->warmup);
        m->effects[i].to = nanos_max(m->effects[i].to, m->effects[i].from);
    }
    sort_edges(m);
    struct load *loads = loads_new(m);

    for (size_t i = 0; i < m->edge_count && m->edges[i].at != NANOS_NEVER; i++) {
        const struct effect *effect = &m->effects[m->edges[i].effect];
        struct load *load = &loads[effect->node];
        uint32_t *count = effect->unable ? &load->unable : &load->impaired;

        *count = m->edges[i].begins ? *count + 1 : *count - 1;
        note_change(m, load, &m->edges[i]);
    }
    for (size_t node = 0; node < m->scenario->process_count; node++) {
        m->ret->nodes[node].states = loads[node].changes;
        m->ret->nodes[node].state_count = loads[node].change_count;
    }
}

size_t measure_ability_index(const struct measure_state *m, uint16_t node, nanos at)
{
    const struct node_measurement *measurement = &m->ret->nodes[node];
    size_t begun = COUNT_UP_TO(measurement->states, measurement->state_count, at, at);

    return begun == 0 ? 0 : begun - 1;
}

enum ability measure_ability_at(const struct measure_state *m, uint16_t node, nanos at,
                                nanos *ret_since)
{
    const struct state_change *states = m->ret->nodes[node].states;
    size_t index = measure_ability_index(m, node, at);

    *ret_since = index == 0 ? INT64_MIN : states[index].at;
    return states[index].state;
}
