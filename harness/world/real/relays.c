/* In which runs does bascule-proxy stand before the nodes? Where a fault needs it, and where
   nothing else could tell which node callers come to. */
#include "world/real/arrivals.h"
#include "world/real/real.h"

#include "core/measure/measure.h"

#include <string.h>

/* The packets of clients are dropped on loopback, where nodes with names are only behind the proxy.
 */
bool real_needs_proxy(const struct scenario *scenario)
{
    return scenario_may_have(scenario, FAULT_CLASS_WIRE) ||
           (scenario_has_fault_between_nodes(scenario) && real_needs_filter(scenario)) ||
           (scenario->host_count > 0 && (scenario_may_suffer(scenario, FAULT_BLACKHOLE) ||
                                         scenario_may_suffer(scenario, FAULT_LOSS)));
}

/* A relay accepts for a living node that listens no more, so that a sound client could not send its
   writes elsewhere. An operation may want the node's port for a new server. */
static bool would_relay_change_a_fault(const struct scenario *scenario)
{
    for (enum fault_kind kind = 0; kind < FAULT_KINDS; kind++) {
        if ((measure_may_drain(kind) || kind == FAULT_RUN) && scenario_may_suffer(scenario, kind)) {
            return true;
        }
    }
    return false;
}

/* A relay takes the port of a program, on 127.0.0.1 alone. One that is not told its address may
   have been called at another. */
static bool has_only_programs_that_can_move(const struct scenario *scenario)
{
    for (size_t i = 0; i < scenario->node_count; i++) {
        const struct scenario_node *node = &scenario->nodes[i];
        if (node->kind != NODE_COMMAND || node->url.is_tls ||
            !scenario_node_is_told(node, "$(port)") || !scenario_node_is_told(node, "$(address)") ||
            strcmp(node->url.host, "127.0.0.1") != 0) {
            return false;
        }
    }
    return true;
}

bool real_watches_by_relay(const struct scenario *scenario)
{
    return !scenario_client_is_seen(&scenario->client) && !scenario->client.page.given &&
           !scenario_needs_host(scenario) && !real_needs_proxy(scenario) &&
           has_only_programs_that_can_move(scenario) && !would_relay_change_a_fault(scenario) &&
           !arrivals_may_be_read();
}
