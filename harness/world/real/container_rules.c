/* Which containers get rules for a fault on packets. A container that is started again has a new
   network and perhaps a new address; a fault that spoke of the old ones has then failed. */
#include "world/container/rules.h"
#include "world/real/containers.h"

struct held_rule {
    struct held_rule *next;
    struct packet_filter *filter;
    const char *escaped; /* the name of the node that has */
    uint32_t number;
    uint16_t node;
    bool owns_filter;
    bool has_peers;
    bool holds;
};

static int hold(struct contained *contained, uint32_t number, const struct rules_way *way,
                const struct fault_parameters *parameters, struct error *reterr)
{
    struct containers *containers = contained->real->containers;
    struct held_rule *rule = ARENA_NEW(containers->api.arena, struct held_rule);

    *rule = (struct held_rule){.next = containers->rules,
                               .number = number,
                               .node = contained->node,
                               .has_peers = way->peer_count > 0};
    containers->rules = rule;
    if (contained->filter == nullptr) {
        contained->filter = rules_enter(&contained->container, reterr);
        rule->owns_filter = true;
    }
    rule->filter = contained->filter;
    rule->holds =
        rule->filter != nullptr && rules_drop(rule->filter, number, way, parameters, reterr) == 0;
    return rule->holds ? 0 : -1;
}

/* Returns the way to the nodes of other groups; without groups, to all other nodes. */
static struct rules_way way_to_others(const struct real *real, uint16_t node, const uint8_t *groups)
{
    size_t count = real->settings.scenario->node_count;
    struct rules_way way = {.peers =
                                ARENA_ARRAY(real->settings.arena, const struct container *, count)};

    for (size_t other = 0; other < count; other++) {
        if (groups == nullptr ? other != node
                              : groups[other] != GROUP_NONE && groups[other] != groups[node]) {
            way.peers[way.peer_count++] = &real->containers->all[other].container;
        }
    }
    return way;
}

int real_rules_drop(const struct real *real, uint32_t rule, uint16_t node,
                    const struct fault_parameters *parameters, struct error *reterr)
{
    struct contained *contained = &real->containers->all[node];
    const struct rules_way way = parameters->between == BETWEEN_NODES
                                     ? way_to_others(real, node, nullptr)
                                     : (struct rules_way){.port = contained->port.inner};

    return hold(contained, rule, &way, parameters, reterr);
}

/* The direction of a partition is that of group 0. */
static enum direction direction_in_group(enum direction direction, uint8_t group)
{
    if (direction == DIRECTION_BOTH || group == 0) {
        return direction;
    }
    return direction == DIRECTION_IN ? DIRECTION_OUT : DIRECTION_IN;
}

/* Both ends drop, since only the one that calls a published port knows who is behind it. */
int real_rules_part(const struct real *real, uint32_t rule, const uint8_t *groups,
                    enum direction direction, struct error *reterr)
{
    for (uint16_t node = 0; node < real->settings.scenario->node_count; node++) {
        struct contained *contained = &real->containers->all[node];
        const struct rules_way way = way_to_others(real, node, groups);
        const struct fault_parameters all = {.direction =
                                                 direction_in_group(direction, groups[node]),
                                             .of_ppm = RATIO_ONE,
                                             .ratio_ppm = RATIO_ONE};
        if (groups[node] != GROUP_NONE && way.peer_count > 0 && contained->container.runs &&
            hold(contained, rule, &way, &all, reterr) < 0) {
            (void)real_rules_pass(real, rule, &(uint64_t){}, reterr);
            return -1;
        }
    }
    return 0;
}

int real_rules_pass(const struct real *real, uint32_t rule, uint64_t *ret_packets,
                    struct error *reterr)
{
    int status = 0;

    *ret_packets = 0;
    for (struct held_rule *held = real->containers->rules; held != nullptr; held = held->next) {
        if (held->number != rule || !held->holds) {
            continue;
        }
        held->holds = false;
        if (held->escaped != nullptr) {
            status = error_plain(reterr,
                                 "'%s' was started meanwhile, in a new network without the rules: "
                                 "let the fault end before that",
                                 held->escaped);
        }
        status = rules_pass(held->filter, rule, ret_packets, reterr) < 0 ? -1 : status;
    }
    return status;
}

void real_rules_outdate(struct contained *contained)
{
    const struct scenario *scenario = contained->real->settings.scenario;

    contained->filter = nullptr;
    for (struct held_rule *held = contained->real->containers->rules; held != nullptr;
         held = held->next) {
        if (held->node == contained->node ||
            (held->has_peers && contained->node < scenario->node_count)) {
            held->escaped = scenario->nodes[contained->node].name;
        }
    }
}

/* Closing a filter makes the kernel wait, so it is put off until nothing is timed. */
void real_rules_close(struct containers *containers)
{
    for (; containers->rules != nullptr; containers->rules = containers->rules->next) {
        if (containers->rules->owns_filter) {
            packet_filter_free(containers->rules->filter);
        }
    }
}
