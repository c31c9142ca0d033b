/* Did anybody go past what was to be tested? A load balancer that the scenario starts is tested
   only if the client asks it. Without that line a built-in client goes to the nodes itself, and it
   is that client's failover which passes. Likewise nodes go past the faults of the proxy. */
#include "core/verdict/parts.h"

/* Do its command or its environment name the port of the other one? */
static bool is_told_of(struct arena *arena, const struct scenario_node *process,
                       const struct scenario_node *other)
{
    return scenario_node_is_told(process, arena_printf(arena, "$(port.%s)", other->name)) ||
           scenario_node_is_told(process, arena_printf(arena, ":%u", other->port));
}

/* Stubs ask no service, so beside them it need not be seen to know of a node. */
static bool stands_before_nodes(struct arena *arena, const struct scenario *scenario,
                                const struct scenario_node *service)
{
    bool knows_a_node = scenario_has_only_stubs(scenario);

    for (size_t node = 0; node < scenario->node_count; node++) {
        if (is_told_of(arena, &scenario->nodes[node], service)) {
            return false;
        }
        knows_a_node |= is_told_of(arena, service, &scenario->nodes[node]);
    }
    return knows_a_node && service->port != 0 && service->kind != NODE_EXTERNAL;
}

const char *verdict_node_behind_proxy(const struct scenario *scenario, struct arena *arena,
                                      const struct fault_record *record)
{
    const struct fault *fault = &scenario->faults[record->fault];

    if (fault_kind_class(fault->kind) != FAULT_CLASS_WIRE || fault->by_chance ||
        scenario_fault_is_slight(scenario, fault)) {
        return nullptr;
    }
    for (size_t i = 0; i < record->target_count; i++) {
        const struct scenario_node *target = &scenario->nodes[record->targets[i]];
        const char *port = arena_printf(arena, "$(port.%s)", target->name);
        for (size_t node = 0; target->kind == NODE_COMMAND && node < scenario->node_count; node++) {
            if (node != record->targets[i] && scenario_node_is_told(&scenario->nodes[node], port)) {
                return scenario->nodes[node].name;
            }
        }
    }
    return nullptr;
}

void verdict_note_bypassed_faults(struct arena *arena, struct run_result *run)
{
    for (size_t i = 0; i < run->measurement.fault_count; i++) {
        const struct fault_record *record = &run->measurement.faults[i];
        const char *asking = verdict_node_behind_proxy(run->scenario, arena, record);
        if (asking != nullptr) {
            reason_list_add(&run->notes, arena, REASONS, "fault",
                            arena_printf(arena,
                                         "fault '%s' did not touch what '%s' asks of its node, "
                                         "since nodes reach each other behind the proxy; "
                                         "'blackhole' does",
                                         run->scenario->faults[record->fault].id, asking));
        }
    }
}

void verdict_note_services(struct arena *arena, struct run_result *run)
{
    const struct scenario *scenario = run->scenario;

    for (size_t i = scenario->node_count;
         scenario_client_is_seen(&scenario->client) && i < scenario->process_count; i++) {
        const struct scenario_node *service = &scenario->nodes[i];
        if (stands_before_nodes(arena, scenario, service)) {
            reason_list_add(&run->notes, arena, REASONS, "client",
                            arena_printf(arena,
                                         "the built-in client asked the nodes itself, so no caller "
                                         "went through '%s'; if that is to be tested, write "
                                         "'client: {direct: \"%s%s:%u\"}'",
                                         service->name, scenario_scheme(service->url.is_tls),
                                         service->url.host, service->port));
            return;
        }
    }
}
