/* Faults of a node's disk, and the loss of its data. */
#include "world/fault/injector_parts.h"

static const struct fault_parameters *parameters_of(const struct injector *injector,
                                                    const struct injection *injection)
{
    return &injector->settings.scenario->faults[injection->fault].parameters;
}

void disk_apply(struct injector *injector, struct injection *injection)
{
    injection->was_up = injector_node_state(injector, injection->node) != PROCESS_DOWN;
    injection->stage = STAGE_ACK;
    injector->settings.ops->spoil_disk(injector->settings.context, injection->fault,
                                       injection->node);
    injection_applied(injector, injection, injector_now(injector));
}

void injector_see_disk(struct injector *injector, uint32_t fault, uint16_t node)
{
    for (struct injection *i = injector->first; i != nullptr; i = i->next) {
        if (i->fault == fault && i->node == node) {
            i->stage = STAGE_HOLDS;
            injection_effective(injector, i, injector_now(injector), CONFIRMED_BY_CALL);
        }
    }
}

void disk_clear(struct injector *injector, struct injection *injection)
{
    const struct injector_settings *settings = &injector->settings;
    uint64_t hidden = 0;
    uint64_t hits =
        settings->ops->mend_disk(settings->context, injection->fault, injection->node, &hidden);

    if (hidden > 0) {
        injection_failed(injector, injection,
                         arena_printf(settings->arena,
                                      "a process of '%s' hides its files (it is not dumpable), so "
                                      "its writes went through; run this as root",
                                      settings->scenario->nodes[injection->node].name));
        return;
    }
    if (hits > 0) {
        injection_over(injector, injection, injector_now(injector), CONFIRMED_BY_CALL, hits);
        return;
    }
    injection_failed(
        injector, injection,
        arena_printf(
            settings->arena, "while it held, '%s' %s",
            settings->scenario->nodes[injection->node].name,
            parameters_of(injector, injection)->disk == DISK_FULL
                ? "made no file in $(dir) longer; send writes, more than fit into the room "
                  "that it has reserved"
                : "called neither fsync nor fdatasync; send writes, and let it sync them"));
}

void disk_lose_data(struct injector *injector, struct injection *injection)
{
    const struct injector_settings *settings = &injector->settings;
    struct error error = {.text = ""};

    if (parameters_of(injector, injection)->data == DATA_LOST &&
        settings->ops->empty_folder(settings->context, injection->node, &error) < 0) {
        injection_failed(injector, injection,
                         arena_printf(settings->arena, "its data were not lost: %s", error.text));
    }
}
