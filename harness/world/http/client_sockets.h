/* The sockets that libcurl uses, by descriptor: what they wait for, and which are connected. */
#ifndef BASCULE_WORLD_HTTP_CLIENT_SOCKETS_H
#define BASCULE_WORLD_HTTP_CLIENT_SOCKETS_H

#include "base/arena.h"
#include "ipc/loop.h"

#include <stdint.h>

struct http_client_sockets;

struct http_client_socket {
    struct loop_watch watch; /* first */
    struct http_client_sockets *sockets;
    void *owner;
    struct http_client_socket *next;  /* in the chain of connected ones */
    struct http_client_socket **link; /* what points here; nullptr: in no chain */
    bool idle;                        /* connected, and nobody waits for anything */
    uint64_t turn;                    /* in which it was ready last ... */
    unsigned served;                  /* ... and how often */
    unsigned rests_from;              /* what it waited for before it rested; 0: it does not */
    bool has_rested;                  /* it is on the list of `resting` */
    struct http_client_socket *next_rested;
};

struct http_client_sockets {
    struct arena *arena;
    struct loop *loop;
    void (*ready)(void *owner, int fd,
                  unsigned events);     /* what was waited for, LOOP_READ | LOOP_WRITE */
    struct http_client_socket **chunks; /* they never move */
    struct http_client_socket *resting;
    uint64_t turn;
};

void http_client_sockets_init(struct http_client_sockets *sockets, struct arena *arena,
                              struct loop *loop,
                              void (*ready)(void *owner, int fd, unsigned events));

/* A TCP socket over IPv4 that child processes do not inherit; -1 with errno on failure. */
int http_client_sockets_open(int family);
/* interest 0: the connection is idle, or gone. If anything comes on an idle one, an end or a byte
   that nobody asked for, it is ended, so that libcurl finds it dead and does not use it. */
void http_client_sockets_watch(struct http_client_sockets *sockets, int fd, unsigned interest,
                               void *owner);
/* The socket is connected. It is in this chain until it is closed. */
void http_client_sockets_connected(struct http_client_sockets *sockets, int fd,
                                   struct http_client_socket **chain);
/* Ends the connections that wait for nothing; their descriptors stay open until libcurl closes
   them. */
void http_client_sockets_end_idle(struct http_client_socket *chain);
void http_client_sockets_close(struct http_client_sockets *sockets, int fd);

/* A socket on which bytes come faster than they can be read rests after its share of a turn, so
   that the turn ends. This call begins the next turn, and all sockets go on. */
void http_client_sockets_go_on(struct http_client_sockets *sockets);

#endif
