/* Paces the TLS handshakes of each pair of a client and a node. A handshake takes longer than lies
   between two requests at a high rate. If every attempt that finds no idle connection began one,
   each would make several more attempts late, and the harness would never catch up. So attempts
   wait for their turn, or for a connection that comes to rest, whichever is first. */
#ifndef BASCULE_WORLD_HTTP_CLIENT_HANDSHAKES_H
#define BASCULE_WORLD_HTTP_CLIENT_HANDSHAKES_H

#include "world/http/client_pools.h"

struct http_client_queue {
    struct http_client_list waiting;
    nanos turn; /* from then on a handshake may begin */
};

struct http_client_handshakes {
    struct http_client_pools *pools;
    struct http_client_queue *queues; /* by pair */
    nanos deadline;                   /* no attempt has its turn before; NANOS_NEVER: none waits */
};

/* Returns whether the prepared attempt has to wait; then it is on a list here. */
bool http_client_handshakes_hold(struct http_client_handshakes *handshakes, size_t pair,
                                 struct http_client_attempt *attempt);
/* Returns an attempt of the pair that is to be started now, or nullptr. */
struct http_client_attempt *
http_client_handshakes_release(struct http_client_handshakes *handshakes, size_t pair, nanos now);
/* An attempt failed before it was sent. Those behind it shall learn that as soon as callers
   would. */
void http_client_handshakes_failed(struct http_client_handshakes *handshakes, size_t pair);

#endif
