/* Connections through the relay before a node, in virtual time. The proxy's own shaper decides what
   a fault does to bytes; here they are counted instead of moved.

   A relay has pairs, one for each connection, and a pair has a flow for each direction. What
   arrives from a sender goes in by sim_pair_add, what leaves for the receiver comes out of
   sim_pair_take, and sim_pair_next_at tells when to ask for more. Who the two ends are only the
   caller knows (relay.c). */
#ifndef BASCULE_WORLD_SIM_FLOW_H
#define BASCULE_WORLD_SIM_FLOW_H

#include "base/arena.h"
#include "base/nanos.h"
#include "proxy/rules/faults.h"

#include <stdint.h>

enum sim_ending {
    SIM_OPEN,
    SIM_FIN,
    SIM_RST,
};

struct sim_yield {
    uint64_t bytes;
    enum sim_ending ending; /* after those bytes */
};

/* Bytes that were read and are due later. */
struct sim_chunk {
    struct sim_chunk *next;
    nanos due;
    uint64_t bytes;
};

struct sim_flow {
    struct shaper shaper;
    struct sim_yield came; /* from the sender, and was not read yet */
    struct sim_chunk *first;
    struct sim_chunk *last;
    nanos again_at; /* throttled until then */
    enum sim_ending ending;
    nanos ending_due;
    nanos held_until; /* slow_close holds an end by FIN back until then; 0: it does not */
    bool blocked;     /* the receiver cannot be reached yet */
    bool done;
};

struct sim_pair {
    struct sim_relay *relay;
    struct sim_pair *next;
    struct sim_pair *previous;
    void *owner; /* the caller's */
    void (*flipped)(void *owner, uint64_t place, unsigned char bit);
    struct grip *grips;
    uint64_t number;
    bool stale;               /* its grips changed: sim_pair_follow is due */
    struct sim_flow flows[2]; /* to the node, to the client */
};

struct sim_relay {
    struct relay_faults faults;
    uint64_t opened;
    struct sim_pair *first;
    struct sim_pair *free_pairs;
    struct sim_chunk *free_chunks;
};

struct sim_relay *sim_relay_new(struct arena *arena, uint64_t seed);
/* Returns how many open connections the fault takes hold of. */
uint64_t sim_relay_set(struct sim_relay *relay, const struct proxy_fault *order);
/* Returns how many connections the fault touched. */
uint64_t sim_relay_clear(struct sim_relay *relay, uint32_t fault);

/* `flipped` is told of each bit that a fault changes in what the node sends, with the number of its
   byte on this connection. */
struct sim_pair *sim_pair_new(struct sim_relay *relay, void *owner,
                              void (*flipped)(void *owner, uint64_t place, unsigned char bit));
void sim_pair_free(struct sim_pair *pair);
/* Lets the flows of a stale pair know its grips. Returns false if a fault resets both ends at
   once. */
bool sim_pair_follow(struct sim_pair *pair, nanos now);

void sim_pair_add(struct sim_pair *pair, enum proxy_direction way, struct sim_yield came);
/* Nothing leaves for a receiver that is blocked. */
void sim_pair_block(struct sim_pair *pair, enum proxy_direction way, bool blocked);
struct sim_yield sim_pair_take(struct sim_pair *pair, enum proxy_direction way, nanos now);
/* Returns NANOS_NEVER if nothing leaves before something arrives. */
nanos sim_pair_next_at(const struct sim_pair *pair, enum proxy_direction way);

#endif
