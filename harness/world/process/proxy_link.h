/* The harness's end of bascule-proxy: starts it, gives it its relays, sends orders and hears the
   answers. There is one only in the runs that world/real/arrivals/relays.c names. */
#ifndef BASCULE_WORLD_PROCESS_PROXY_LINK_H
#define BASCULE_WORLD_PROCESS_PROXY_LINK_H

#include "base/arena.h"
#include "base/nanos.h"
#include "ipc/loop.h"
#include "ipc/proxy_control.h"
#include "scenario/scenario.h"
#include "world/network/node_places.h"
#include "world/process/guardian.h"

#include <stdint.h>

enum proxy_event_kind {
    PROXY_EVENT_READY,
    PROXY_EVENT_FAILED, /* could not be started, or could not listen */
    PROXY_EVENT_ACK,
    PROXY_EVENT_DIED,
    PROXY_EVENT_TAPPED, /* a relay tells what it was asked to: see the kind of its report */
};

struct proxy_event {
    nanos at;
    enum proxy_event_kind kind;
    bool port_was_taken;               /* FAILED */
    uint64_t sequence;                 /* ACK */
    uint64_t hits;                     /* ACK: connections */
    const struct proxy_packet *packet; /* TAPPED: lives for this call ... */
    size_t size;                       /* ... and has so many bytes */
    const char *text;                  /* FAILED, DIED; lives as long as the link */
};

struct proxy_link_settings {
    struct loop *loop;
    struct arena *arena; /* outlives the link */
    const struct scenario *scenario;
    const struct node_places *places;
    struct guardian *guardian; /* nullptr: none is needed */
    const char *program;
    uint64_t seed;
    const uint16_t *tells; /* by node: PROXY_TELLS_... */
    void (*report)(void *context, const struct proxy_event *event);
    void *context;
};

struct proxy_link;

/* Starts it at once; READY or FAILED follows. */
struct proxy_link *proxy_link_new(const struct proxy_link_settings *settings);
/* Ends and reaps it; accepts nullptr, returns nullptr. */
struct proxy_link *proxy_link_free(struct proxy_link *link);

/* Returns the sequence that the ACK will carry, or 0 if the proxy cannot take the order. */
uint64_t proxy_link_order(struct proxy_link *link, struct proxy_order *order);

#endif
