/* The fault `disconnect`. The engine takes its orders in turn, and so do its answers come. */
#include "world/fault/injector_parts.h"

static bool is_on(const struct injector *injector, const struct injection *injection, uint16_t node)
{
    return injection->node == node && injection->stage != STAGE_OVER &&
           injection_kind(injector, injection) == FAULT_DISCONNECT;
}

void disconnect_apply(struct injector *injector, struct injection *injection)
{
    bool is_there = injector_node_state(injector, injection->node) != PROCESS_DOWN;

    for (const struct injection *i = injector->first; i != injection; i = i->next) {
        is_there = is_there && (!is_on(injector, i, injection->node) || i->stage == STAGE_CLEAR);
    }
    if (!is_there) {
        injection_failed(injector, injection, "the node was down or disconnected already");
        return;
    }
    injection->was_up = true;
    injection->stage = STAGE_ACK;
    injection_applied(injector, injection, injector_now(injector));
    injector->settings.ops->connect(injector->settings.context, injection->node, false);
}

void disconnect_clear(struct injector *injector, struct injection *injection)
{
    injection->stage = STAGE_CLEAR;
    injector->settings.ops->connect(injector->settings.context, injection->node, true);
}

void injector_see_connected(struct injector *injector, uint16_t node, nanos at, bool is_connected)
{
    struct injection *oldest = injector->first;

    while (oldest != nullptr && !is_on(injector, oldest, node)) {
        oldest = oldest->next;
    }
    if (oldest != nullptr && is_connected) {
        injection_over(injector, oldest, at, CONFIRMED_BY_INSPECT, 0);
    } else if (oldest != nullptr) {
        oldest->stage = oldest->stage == STAGE_ACK ? STAGE_HOLDS : oldest->stage;
        injection_effective(injector, oldest, at, CONFIRMED_BY_INSPECT);
    }
}
