/* An order adds a fault to the scenario that runs, and its undoing gives that fault a `for`. So the
   scenario is at all times the record of what was done. */
#include "monitor/parts.h"

#include "base/text.h"
#include "core/plan/plan.h"
#include "scenario/defaults.h"

/* So long the nodes are asked who leads, before a fault hits that one. */
#define LEADER_LEAD (500 * NANOS_PER_MS)

static nanos whole_ms(nanos time)
{
    return time / NANOS_PER_MS * NANOS_PER_MS;
}

static const char *add_fault(struct monitor *monitor, struct fault fault, nanos delay)
{
    uint32_t index = (uint32_t)monitor->live.fault_count;

    if (index == MONITOR_FAULTS_MAX) {
        return "refused_too_many";
    }
    fault.id = defaults_fault_id(monitor->arena, fault.kind, index);
    fault.at_from = fault.at_to = whole_ms(monitor->now + delay);
    monitor->live.faults[monitor->live.fault_count++] = fault;
    engine_schedule(monitor->engine, index, fault.at_from);
    return nullptr;
}

static bool can_be_undone(const struct monitor *monitor, uint32_t index)
{
    const struct fault *fault = &monitor->live.faults[index];
    const struct fault_view *view = &monitor->faults[index];

    return !view->is_void && nanos_add(fault->at_from, fault->hold) > monitor->now &&
           (!view->is_planned || view->held != 0 || fault->kind == FAULT_FLAP);
}

static void undo(struct monitor *monitor, uint32_t index)
{
    struct fault *fault = &monitor->live.faults[index];

    if (can_be_undone(monitor, index)) {
        monitor->faults[index].is_void = !monitor->faults[index].is_planned;
        fault->hold = whole_ms(monitor->now) - fault->at_from;
        engine_undo(monitor->engine, index);
    }
}

bool hand_is_busy(const struct monitor *monitor)
{
    for (uint32_t i = monitor->recorded_from; i < monitor->live.fault_count; i++) {
        if (can_be_undone(monitor, i) || monitor->faults[i].held != 0) {
            return true;
        }
    }
    return false;
}

static const char *press(struct monitor *monitor, const struct monitor_order *order)
{
    uint16_t node = scenario_node_index(&monitor->live, order->node);
    bool undoes = text_equal(order->verb, "undo");
    const enum fault_kind *kind = buttons;

    while (*kind != FAULT_KINDS && !text_equal(fault_kind_word(*kind), order->what)) {
        kind++;
    }
    if (node == NODE_NONE || *kind == FAULT_KINDS) {
        return "refused_unknown";
    }
    /* To restart a node that was killed is to undo that. */
    uint32_t held = buttons_held(monitor, *kind == FAULT_RESTART ? FAULT_KILL : *kind, node);
    if (held != FAULT_NONE && (undoes || *kind == FAULT_RESTART)) {
        undo(monitor, held);
        return nullptr;
    }
    if (undoes || !buttons_can_press(monitor, *kind, node)) {
        return "refused_not_now";
    }
    const char *refusal = add_fault(monitor, buttons_fault(monitor->arena, *kind, node), 0);
    if (refusal == nullptr) {
        monitor->faults[monitor->live.fault_count - 1].hit_leader =
            fault_kind_class(*kind) != FAULT_CLASS_CLIENT &&
            node == engine_leader_sole(monitor->engine);
    }
    return refusal;
}

/* Stubs and relays can hold only so many faults, so none is played on top of itself. */
static bool is_playing(const struct monitor *monitor, const struct fault *written)
{
    for (uint32_t i = monitor->recorded_from; i < monitor->live.fault_count; i++) {
        if (monitor->faults[i].written == written && can_be_undone(monitor, i)) {
            return true;
        }
    }
    return false;
}

/* Plays the fault of the scenario that has this id; without one all, at their distances. */
static const char *play(struct monitor *monitor, const char *id)
{
    const struct scenario *written = monitor->written;
    const char *refusal = "refused_unknown";
    struct plan plan;

    plan_make(&plan, monitor->arena, written, monitor->live.seed);
    for (size_t i = 0; i < written->fault_count; i++) {
        struct fault fault = written->faults[i];
        nanos delay = id[0] == '\0' ? plan.fault_at[i] - plan.steps[0].at : 0;
        if (fault.kind == FAULT_FLAP) {
            fault.hold = nanos_min(fault.hold, written->duration - plan.fault_at[i]);
        }
        if ((id[0] != '\0' && !text_equal(id, fault.id)) || !buttons_can_play(&fault)) {
            continue;
        }
        delay += written->leader.enabled ? LEADER_LEAD : 0;
        refusal = is_playing(monitor, &written->faults[i]) ? "refused_busy"
                                                           : add_fault(monitor, fault, delay);
        if (refusal == nullptr) {
            monitor->faults[monitor->live.fault_count - 1].written = &written->faults[i];
        }
    }
    return refusal;
}

const char *hand_obey(struct monitor *monitor, const struct monitor_order *order)
{
    if (text_equal(order->verb, "do") || text_equal(order->verb, "undo")) {
        return press(monitor, order);
    }
    if (text_equal(order->verb, "play")) {
        return hand_is_busy(monitor) && order->what[0] == '\0' ? "refused_busy"
                                                               : play(monitor, order->what);
    }
    if (text_equal(order->verb, "reset") && (monitor->features & CLIENT_FEATURE_RESET)) {
        return add_fault(monitor, buttons_fault(monitor->arena, FAULT_RESET_FAILED, NODE_NONE), 0);
    }
    if (text_equal(order->verb, "heal")) {
        for (uint32_t i = monitor->recorded_from; i < monitor->live.fault_count; i++) {
            undo(monitor, i);
        }
        return nullptr;
    }
    if (!text_equal(order->verb, "forget")) {
        return "refused_unknown";
    }
    if (hand_is_busy(monitor)) {
        return "refused_busy";
    }
    monitor->recorded_from = (uint32_t)monitor->live.fault_count;
    return nullptr;
}
