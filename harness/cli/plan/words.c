/* The words in which a plan speaks of faults, chaos and right answers. */
#include "cli/plan/words.h"

#include "base/utf8.h"
#include "report/words/human.h"

#include <inttypes.h>

const char *plan_time(struct arena *arena, nanos time)
{
    char buffer[NANOS_TEXT_MAX];

    return arena_printf(arena, "%s", nanos_text(time, buffer));
}

static const char *list_of_nodes(struct arena *arena, const struct scenario *scenario,
                                 const struct fault *fault)
{
    const char *list = "";

    for (size_t i = 0; i < fault->node_count; i++) {
        list = arena_printf(arena, "%s%s%s", list, i == 0 ? "" : ", ",
                            scenario->nodes[fault->nodes[i]].name);
    }
    return list;
}

const char *plan_target(struct arena *arena, const struct scenario *scenario,
                        const struct fault *fault)
{
    size_t nodes = scenario->node_count;

    switch (fault->target) {
    case TARGET_NODES:
        return list_of_nodes(arena, scenario, fault);
    case TARGET_CURRENT:
        return "the current node";
    case TARGET_ALL:
        return "all nodes";
    case TARGET_OTHERS:
        return "all but the current node";
    case TARGET_ONE:
        return arena_printf(arena, "one of %zu nodes", nodes);
    case TARGET_MINORITY:
        return arena_printf(arena, "a minority (%zu of %zu)", (nodes - 1) / 2, nodes);
    case TARGET_LEADER:
        return "the node that says that it leads";
    case TARGET_MAJORITY:
        break;
    }
    return arena_printf(arena, "a majority (%zu of %zu)", nodes / 2 + 1, nodes);
}

const char *plan_weights(struct arena *arena, const struct chaos *chaos)
{
    const char *list = "";

    for (unsigned kind = 0; kind < FAULT_KINDS; kind++) {
        if (chaos->weights[kind] > 0) {
            list = arena_printf(arena, "%s%s%s %" PRIu32, list, list[0] == '\0' ? "" : ", ",
                                fault_kind_word((enum fault_kind)kind), chaos->weights[kind]);
        }
    }
    return list;
}

const char *plan_right(struct arena *arena, const struct right_answer *right)
{
    const char *text = "";

    for (uint8_t i = 0; i < right->status_count; i++) {
        text =
            arena_printf(arena, "%s%s%u", text, i == 0 ? "" : " or ", (unsigned)right->statuses[i]);
    }
    if (right->has != nullptr) {
        text = arena_printf(arena, "%s%sholding '%s'", text, text[0] == '\0' ? "" : ", ",
                            utf8_printable(arena, right->has));
    }
    if (right->field != nullptr) {
        text = arena_printf(arena, "%s%swith %s", text, text[0] == '\0' ? "" : ", ",
                            utf8_printable(arena, right->field));
    }
    return right->given ? arena_printf(arena, ", right: %s", text) : text;
}
