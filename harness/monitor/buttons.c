/* Which buttons has a node, and which can be pressed now? It has those whose fault the reader of
   scenarios would accept for it, so that whatever is done by hand can be saved. */
#include "monitor/parts.h"

const enum fault_kind buttons[] = {FAULT_KILL,    FAULT_PAUSE,     FAULT_RESTART,
                                   FAULT_SLOW,    FAULT_DELAY,     FAULT_RESPOND,
                                   FAULT_CUT_OFF, FAULT_SWITCH_TO, FAULT_KINDS};

struct fault buttons_fault(struct arena *arena, enum fault_kind kind, uint16_t node)
{
    uint16_t *nodes = ARENA_NEW(arena, uint16_t);
    struct fault fault = {.kind = kind,
                          .id = "by-hand",
                          .hold = NANOS_NEVER,
                          .nodes = nodes,
                          .node_count = node != NODE_NONE,
                          .parameters = scenario_fault_defaults(kind)};

    *nodes = node;
    if (fault_kind_needs(kind, FAULT_KEY_BY)) {
        fault.parameters.by = 2 * NANOS_PER_S;
    }
    if (fault_kind_needs(kind, FAULT_KEY_STATUS)) {
        fault.parameters.statuses[0] = 503;
        fault.parameters.status_count = 1;
        fault.parameters.spare_preflight = true; /* A page shall see the status. */
    }
    return fault;
}

bool buttons_init(struct monitor *monitor)
{
    struct scenario trial = monitor->live;
    bool has_relays = true;

    /* A relay takes the port of a program, which must then be told of another one. */
    for (size_t node = 0; node < trial.node_count; node++) {
        has_relays &= trial.nodes[node].kind != NODE_COMMAND ||
                      scenario_node_is_told(&trial.nodes[node], "$(port)");
    }
    has_relays = has_relays || scenario_may_have(monitor->written, FAULT_CLASS_WIRE);
    for (uint16_t node = 0; node < (uint16_t)trial.process_count; node++) {
        bool *suffers = monitor->nodes[node].suffers;
        for (const enum fault_kind *kind = buttons; *kind != FAULT_KINDS; kind++) {
            struct fault fault = buttons_fault(monitor->arena, *kind, node);
            trial.faults = &fault;
            trial.fault_count = 1;
            suffers[*kind] = (has_relays || fault_kind_class(*kind) != FAULT_CLASS_WIRE) &&
                             save_is_valid(&trial, &(struct error){});
        }
        suffers[FAULT_DELAY] = suffers[FAULT_DELAY] && !suffers[FAULT_SLOW]; /* One way will do. */
    }
    if (monitor->nodes[0].suffers[FAULT_SWITCH_TO]) { /* A program will tell its own. */
        monitor->features = CLIENT_FEATURE_SWITCH | CLIENT_FEATURE_RESET | CLIENT_FEATURE_TELEMETRY;
    }
    return has_relays;
}

uint32_t buttons_held(const struct monitor *monitor, enum fault_kind kind, uint16_t node)
{
    for (uint32_t i = monitor->recorded_from; i < monitor->live.fault_count; i++) {
        const struct fault *fault = &monitor->live.faults[i];
        const struct fault_view *view = &monitor->faults[i];
        bool is_on_its_way = !view->is_planned && !view->is_void &&
                             fault->at_from <= monitor->now && scenario_fault_names(fault, node);
        if (fault->kind == kind && (is_on_its_way || (view->held >> node & 1))) {
            return i;
        }
    }
    return FAULT_NONE;
}

bool buttons_can_press(const struct monitor *monitor, enum fault_kind kind, uint16_t node)
{
    enum node_state state = monitor->nodes[node].state;

    if (!monitor->nodes[node].suffers[kind] || buttons_held(monitor, kind, node) != FAULT_NONE) {
        return false;
    }
    if (kind == FAULT_SWITCH_TO) {
        return (monitor->features & CLIENT_FEATURE_SWITCH) != 0;
    }
    if (kind == FAULT_RESTART) {
        return state != NODE_STATE_STARTING;
    }
    return state == NODE_STATE_READY || (kind == FAULT_KILL && state == NODE_STATE_STOPPED);
}

bool buttons_can_play(const struct fault *fault)
{
    return fault_kind_class(fault->kind) != FAULT_CLASS_PACKET && fault->kind != FAULT_RUN &&
           fault->kind != FAULT_UPGRADE && fault->kind != FAULT_DISK && !fault_waits(fault);
}
