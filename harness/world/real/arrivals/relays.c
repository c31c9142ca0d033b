/* In which runs does bascule-proxy stand before the nodes? Where a fault needs it, and where
   nothing else could tell which node callers come to. Then it tells the reader what passes.

   A relay that only watches must not decide a verdict by being there. But it learns that a living
   node listens no more only from a caller whom it has accepted, and has to reset:

       SIGTERM    node closes its port    caller 1: accepted, reset    caller 2: refused

   A sound client sends a write elsewhere after a refusal, and not after a reset. So the world says
   that it `has_changed_a_fault`, and engine/runner.c makes the run again without relays. */
#include "world/real/parts.h"

#include "core/measure/measure.h"

#include <string.h>

/* The packets of clients are dropped on loopback, where nodes with names are only behind the
   proxy. */
bool real_needs_proxy(const struct scenario *scenario)
{
    return scenario_may_have(scenario, FAULT_CLASS_WIRE) ||
           (scenario_has_fault_between_nodes(scenario) && real_needs_filter(scenario)) ||
           (scenario->host_count > 0 && (scenario_may_suffer(scenario, FAULT_BLACKHOLE) ||
                                         scenario_may_suffer(scenario, FAULT_LOSS)));
}

static bool may_drain(const struct scenario *scenario)
{
    for (enum fault_kind kind = 0; kind < FAULT_KINDS; kind++) {
        if (measure_may_drain(kind) && scenario_may_suffer(scenario, kind)) {
            return true;
        }
    }
    return false;
}

/* A relay takes the port of a program, on 127.0.0.1 alone. One that is not told its address may
   have been called at another. */
static bool can_move(const struct scenario_node *node)
{
    return node->kind == NODE_STUB ||
           (node->kind == NODE_COMMAND && !node->url.is_tls &&
            scenario_node_is_told(node, "$(port)") && scenario_node_is_told(node, "$(address)") &&
            strcmp(node->url.host, "127.0.0.1") == 0);
}

static bool can_all_nodes_move(const struct scenario *scenario)
{
    /* The relay before a stub is not tapped, and would not tell of a refusal. */
    bool can_all = !scenario_has_node(scenario, NODE_STUB) || !may_drain(scenario);

    for (size_t i = 0; i < scenario->node_count; i++) {
        struct scenario_node node = scenario->nodes[i];
        can_all &= can_move(&node);
        for (size_t k = 0; k < scenario->fault_count; k++) {
            node.command = scenario->faults[k].version.command;
            can_all &= scenario->faults[k].kind != FAULT_UPGRADE || can_move(&node);
        }
    }
    return can_all;
}

/* An operation may want the node's port for a new server, and `refuse` would be a reset. */
bool real_watches_by_relay(const struct scenario *scenario)
{
    return !scenario_client_is_seen(&scenario->client) && !scenario->client.page.given &&
           !real_needs_proxy(scenario) && scenario_has_node(scenario, NODE_COMMAND) &&
           !scenario_needs_host(scenario) && can_all_nodes_move(scenario) &&
           !scenario_has_fault(scenario, FAULT_RUN) &&
           !scenario_may_suffer(scenario, FAULT_REFUSE) && !packet_tap_is_allowed();
}

/* A relay cannot read TLS, nor tell our own questions under it from those of callers. */
const uint16_t *real_tap_relays(struct real *real)
{
    const struct scenario *scenario = real->settings.scenario;
    uint16_t *tells = ARENA_ARRAY(real->settings.arena, uint16_t, scenario->node_count);

    for (uint16_t node = 0; real->arrivals != nullptr && node < scenario->node_count; node++) {
        if (scenario->nodes[node].url.is_tls || scenario_client_is_seen(&scenario->client)) {
            continue;
        }
        tells[node] = arrivals_may_be_held(scenario) ? PROXY_TELLS_ABANDONED : 0;
        if (scenario->nodes[node].kind != NODE_STUB && !arrivals_tell_of(real->arrivals, node)) {
            tells[node] |= PROXY_TELLS_PASSED;
            arrivals_watch(real->arrivals, node);
        }
    }
    return tells;
}

static void read_passed(struct real *real, const struct proxy_event *passed)
{
    const struct proxy_report *report = &passed->packet->report;
    const struct packet_flow flow = {
        .address = report->passage.connection,
        .port = (uint16_t)report->passage.slot,
        .node = report->node,
        .sequence = report->status != 0 ? report->passage.answered : report->passage.offset,
        .acknowledged = report->kind == PROXY_HUNG_UP ? report->passage.answered : 0};

    real->were_relays_used = true;
    if (report->kind == PROXY_HUNG_UP) {
        arrivals_read_hangup(real->arrivals, &flow, passed->at);
    } else if (report->status != 0) {
        arrivals_read_answer(real->arrivals, &flow, passed->packet->bytes, passed->size,
                             passed->at);
    } else {
        arrivals_read_bytes(real->arrivals, flow, passed->packet->bytes, passed->size, passed->at);
    }
}

/* A caller who comes just as a node is killed may be reset without a relay, too. */
static void see_refusal(struct real *real, uint16_t node, nanos at)
{
    bool is_of_kill = at >= real->killed_at && at < real->killed_at + 100 * NANOS_PER_MS;

    if (real->relays_only_watch && real->prepared && !real->released && !is_of_kill) {
        real->world.has_changed_a_fault = true;
        real_mirror_port(real, node, PROXY_SHUT);
        real_mirror_port(real, node, PROXY_AWAIT);
    }
}

void real_read_relayed(struct real *real, const struct proxy_event *tapped)
{
    const struct proxy_report *report = &tapped->packet->report;

    if (report->kind == PROXY_PASSED || report->kind == PROXY_HUNG_UP) {
        read_passed(real, tapped);
    } else if (report->kind == PROXY_REFUSED) {
        see_refusal(real, report->node, tapped->at);
    } else if (report->run == real->settings.run) {
        real_tell(real, &(struct world_event){
                            .at = tapped->at,
                            .kind = WORLD_EVENT_ARRIVED,
                            .node = report->node,
                            .arrived = {.request = report->request, .is_abandoned = true}});
    }
}

/* Nodes that tell callers their own ports are reached past the relays. Where these saw nothing, the
   kernel knows whether anybody else has talked to a node. */
bool real_were_relays_bypassed(const struct real *real)
{
    const struct scenario *scenario = real->settings.scenario;

    if (!real->relays_only_watch || real->were_relays_used) {
        return false;
    }
    for (uint16_t node = 0; node < scenario->node_count; node++) {
        if (scenario->nodes[node].kind != NODE_STUB && real_is_port_used(real, node, NANOS_NEVER)) {
            return true;
        }
    }
    return false;
}
