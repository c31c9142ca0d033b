/* The requests of a register are the only ones whose texts matter in the simulator. */
#include "world/sim/parts.h"

#include "backends-stub/rules/members.h"

#include <string.h>

#define BODY_MAX 512 /* no longer answer of the stub holds a value */

struct world_filled sim_register_keep(struct arena *arena, struct world_filled filled)
{
    if (filled.path != nullptr) {
        filled.path = arena_copy(arena, filled.path, strcspn(filled.path, "?"));
        filled.body = filled.body != nullptr && filled.body[0] == '{'
                          ? arena_copy(arena, filled.body, strlen(filled.body))
                          : nullptr;
    }
    return filled;
}

const char *sim_register_field(struct sim *sim, struct api_call *call, const char *field)
{
    char bytes[BODY_MAX];
    struct piece text = {.bytes = bytes, .length = api_call_body(call, bytes, sizeof bytes)};

    if (field == nullptr || text.length > sizeof bytes) {
        return nullptr;
    }
    if (field[0] != '\0') {
        text = member_text(text, field, member_scalar(text, field));
    }
    return text.bytes == nullptr ? "" : arena_copy(sim->arena, text.bytes, text.length);
}

/* Faults are over when a node is asked, so the way there and back is not modelled. */
void sim_look_up(struct world *world, const struct world_lookup *lookup)
{
    struct sim *sim = (struct sim *)(void *)world;
    struct sim_node *node = &sim->nodes[lookup->node];
    const struct question *question = lookup->question;
    struct world_event seen = {.at = sim->clock,
                               .kind = WORLD_EVENT_LOOKED_UP,
                               .node = lookup->node,
                               .looked_up = {.lookup = lookup->lookup}};

    if (lookup->is_of_register && sim_node_runs(node) && node->listens) {
        const struct world_filled filled =
            sim_register_keep(sim->arena, (struct world_filled){question->path, question->body});
        const struct api_request request = {
            .method = question->method, .path = filled.path, .object = piece_of(filled.body)};
        struct api_call call;
        api_call_run(sim_api_of(sim, node), request, &call);
        seen.looked_up.status = (uint16_t)call.status;
        seen.looked_up.value = sim_register_field(sim, &call, question->field);
    }
    sim_tell(sim, &seen);
}
