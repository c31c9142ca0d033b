/* The relay before one node: its listener, the faults in force there, and its connections. It does
   not know who orders the faults. When descriptors run out accepting pauses, and goes on by itself;
   connections wait in the backlog meanwhile. */
#ifndef BASCULE_PROXY_RELAY_H
#define BASCULE_PROXY_RELAY_H

#include "base/error.h"
#include "ipc/proxy_control.h"
#include "proxy/pair.h"

struct relay {
    struct proxy_relay order;
    struct pair_owner pairs;
    struct loop_watch listener;      /* fd -1: nobody can connect */
    struct proxy_alarm accept_again; /* off: not paused */
    struct proxy_alarm knock_again;  /* off: the node is not awaited */
    int knock_fd;                    /* the last try whether it listens; -1: none */
    int spare_fd; /* a socket towards the node, for the next connection; -1: none */
    uint64_t pairs_max;
};

/* The relay must stay where it is in memory. pairs_max: connections at once. */
void relay_init(struct relay *relay, const struct proxy_relay *order, struct loop *loop,
                struct flow_kit *kit, uint64_t pairs_max);
int relay_listen(struct relay *relay, uint64_t seed, struct error *reterr);
/* Listens no more. Open connections go on. */
void relay_shut(struct relay *relay);
/* Listens again as soon as the node takes a connection, whether it answers or not. */
void relay_await_node(struct relay *relay);

void relay_done(struct relay *relay);

#endif
