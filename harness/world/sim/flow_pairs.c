/* The relays with their faults, and the pairs in them. */
#include "base/check.h"
#include "world/sim/flow.h"

struct sim_relay *sim_relay_new(struct arena *arena, uint64_t seed)
{
    struct sim_relay *relay = ARENA_NEW(arena, struct sim_relay);
    relay->faults.arena = arena;
    relay->faults.seed = seed;
    return relay;
}

static bool add_grip(struct sim_pair *pair, struct wire_fault *fault)
{
    bool hits = relay_faults_grip(&pair->relay->faults, fault, pair->number,
                                  pair->flows[1].shaper.passed, &pair->grips);
    pair->stale = pair->stale || hits;
    return hits;
}

uint64_t sim_relay_set(struct sim_relay *relay, const struct proxy_fault *order)
{
    uint64_t hits = 0;
    struct wire_fault *fault = relay_faults_add(&relay->faults, order);
    CHECK(fault != nullptr);
    for (struct sim_pair *pair = relay->first; pair != nullptr; pair = pair->next) {
        hits += add_grip(pair, fault);
    }
    return hits;
}

uint64_t sim_relay_clear(struct sim_relay *relay, uint32_t fault)
{
    const struct wire_fault *cleared = relay_faults_remove(&relay->faults, fault);
    if (cleared == nullptr) {
        return 0;
    }
    for (struct sim_pair *pair = relay->first; pair != nullptr; pair = pair->next) {
        pair->stale = relay_faults_release(&relay->faults, cleared, &pair->grips) || pair->stale;
    }
    return cleared->hits;
}

struct sim_pair *sim_pair_new(struct sim_relay *relay, void *owner,
                              void (*flipped)(void *owner, uint64_t place, unsigned char bit))
{
    struct sim_pair *pair = relay->free_pairs;
    if (pair == nullptr) {
        pair = ARENA_NEW(relay->faults.arena, struct sim_pair);
    } else {
        relay->free_pairs = pair->next;
    }
    *pair = (struct sim_pair){
        .relay = relay,
        .next = relay->first,
        .owner = owner,
        .flipped = flipped,
        .number = relay->opened++,
    };
    shaper_init(&pair->flows[0].shaper, PROXY_IN, relay->faults.seed + pair->number);
    shaper_init(&pair->flows[1].shaper, PROXY_OUT, relay->faults.seed + pair->number);
    if (pair->next != nullptr) {
        pair->next->previous = pair;
    }
    relay->first = pair;
    for (size_t i = 0; i < relay->faults.count; i++) {
        (void)add_grip(pair, relay->faults.items[i]);
    }
    return pair;
}

void sim_pair_free(struct sim_pair *pair)
{
    struct sim_relay *relay = pair->relay;
    relay_faults_release_all(&relay->faults, &pair->grips);
    for (size_t i = 0; i < 2; i++) {
        if (pair->flows[i].first != nullptr) {
            pair->flows[i].last->next = relay->free_chunks;
            relay->free_chunks = pair->flows[i].first;
        }
    }
    *(pair->previous != nullptr ? &pair->previous->next : &relay->first) = pair->next;
    if (pair->next != nullptr) {
        pair->next->previous = pair->previous;
    }
    pair->next = relay->free_pairs;
    relay->free_pairs = pair;
}
