/* One relayed connection: the client's socket, the node's, and a flow each way. It does not know
   what faults do, but holds the grips of those that hit it.

   A pair lives from pair_open until both directions have ended or one side is reset; then it frees
   itself. An end of input is relayed as such (half-closed connections work), a reset as a reset,
   and where the node refuses the client is reset. */
#ifndef BASCULE_PROXY_PAIR_H
#define BASCULE_PROXY_PAIR_H

#include "ipc/loop.h"
#include "proxy/flow.h"
#include "proxy/rules/faults.h"

#include <stdint.h>

struct relay_pair;

/* All pairs of one node. */
struct pair_owner {
    struct loop *loop;
    struct flow_kit *kit;
    struct relay_pair *first;
    struct relay_faults faults;
    uint64_t opened; /* pairs so far: the number of the next one */
    uint64_t open;
    struct tapped_connection tapped; /* as each connection begins */
    uint16_t node_port;
    uint32_t node_address; /* host byte order */
};

/* Takes both sockets; node_fd is not connected yet. Each fault in force decides now whether it hits
   the pair. */
void pair_open(struct pair_owner *owner, int client_fd, int node_fd);

/* A fault begins, or ends, on all open pairs. pairs_set returns how many it hits. */
uint64_t pairs_set(struct pair_owner *owner, struct wire_fault *fault);
void pairs_clear(struct pair_owner *owner, const struct wire_fault *fault);

void pairs_close(struct pair_owner *owner);

#endif
