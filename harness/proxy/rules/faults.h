/* The faults in force at the relay before one node, and the grips by which they hold connections.
   The proxy and the simulator share it. */
#ifndef BASCULE_PROXY_RULES_FAULTS_H
#define BASCULE_PROXY_RULES_FAULTS_H

#include "base/arena.h"
#include "proxy/rules/shaper.h"

#define RELAY_FAULTS_MAX 64 /* in force at once */

struct relay_faults {
    struct arena *arena;
    uint64_t seed;
    struct wire_fault *items[RELAY_FAULTS_MAX]; /* in the order in which they were set */
    size_t count;
    struct grip *free_grips;
};

/* Returns nullptr for an order that makes no sense: wrong numbers, a fault that is there, or too
   many. */
struct wire_fault *relay_faults_add(struct relay_faults *faults, const struct proxy_fault *order);
/* Returns the fault, which stays in memory, or nullptr if there is none of that number. */
struct wire_fault *relay_faults_remove(struct relay_faults *faults, uint32_t number);

/* Gives the fault a grip on a connection, if it hits that one. Returns whether it does. from_bytes:
   what the node has sent on it so far. */
bool relay_faults_grip(struct relay_faults *faults, struct wire_fault *fault, uint64_t connection,
                       uint64_t from_bytes, struct grip **grips);
/* Returns false if the fault had no grip there. */
bool relay_faults_release(struct relay_faults *faults, const struct wire_fault *fault,
                          struct grip **grips);
void relay_faults_release_all(struct relay_faults *faults, struct grip **grips);

#endif
