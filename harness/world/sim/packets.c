/* Rules that drop packets, as the kernel's filter does. */
#include "world/sim/parts.h"

void sim_rule_add(struct sim *sim, struct sim_rule rule)
{
    struct sim_rule *added = ARENA_NEW(sim->arena, struct sim_rule);
    *added = rule;
    /* No connection has this number. */
    prng_init(&added->fate, sim->settings.seed ^ ((uint64_t)rule.number << 32), UINT64_MAX);
    added->next = sim->rules;
    sim->rules = added;
}

uint64_t sim_rule_remove(struct sim *sim, uint32_t number)
{
    struct sim_rule **place = &sim->rules;
    while (*place != nullptr && (*place)->number != number) {
        place = &(*place)->next;
    }
    struct sim_rule *removed = *place;
    if (removed == nullptr) {
        return 0;
    }
    *place = removed->next;
    return removed->packets;
}

/* The choice is the same for all packets of a connection. */
static bool chooses(const struct sim *sim, const struct sim_rule *rule,
                    const struct sim_connection *connection)
{
    struct prng prng;
    if (rule->of_ppm >= RATIO_ONE) {
        return true;
    }
    prng_init(&prng, sim->settings.seed ^ ((uint64_t)rule->number << 32), connection->number);
    return prng_chance(&prng, rule->of_ppm);
}

/* TCP sends no more where nothing is acknowledged, so a stream falls silent also if only the way to
   its node is shut. */
static bool stops(const struct sim_rule *rule, const struct sim_connection *connection,
                  enum direction way)
{
    return rule->direction == DIRECTION_BOTH || rule->direction == way ||
           (way == DIRECTION_OUT && connection->channel != nullptr && rule->ratio_ppm >= RATIO_ONE);
}

bool sim_packet_vanishes(struct sim *sim, struct sim_connection *connection, enum direction way)
{
    for (struct sim_rule *rule = sim->rules; rule != nullptr; rule = rule->next) {
        if (stops(rule, connection, way) && rule->node == connection->node->index &&
            chooses(sim, rule, connection) && prng_chance(&rule->fate, rule->ratio_ppm)) {
            rule->packets++;
            return true;
        }
    }
    return false;
}
