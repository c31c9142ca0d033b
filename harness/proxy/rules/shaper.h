/* What the faults that hit a connection make of its bytes, one shaper for each direction. Pure
   decisions about n bytes at time t: it knows no sockets, queues and clocks, and the simulator uses
   it too.

   Of several faults of one kind on a connection the one that was set last counts; faults of
   different kinds add up. A fault touches a connection when it first changes what a peer sees of
   it; the hits of a fault are the connections that it touched. */
#ifndef BASCULE_PROXY_RULES_SHAPER_H
#define BASCULE_PROXY_RULES_SHAPER_H

#include "base/prng.h"
#include "ipc/proxy_control.h"
#include "proxy/rules/bucket.h"

#include <stddef.h>

/* A fault in force at a relay. */
struct wire_fault {
    struct proxy_fault order;
    uint64_t hits;
};

/* The hold of a fault on one connection, which owns it. */
struct grip {
    struct grip *next; /* in the order in which the faults were set */
    struct wire_fault *fault;
    uint64_t from_bytes; /* bytes that the node had sent before; after_bytes counts from there */
    bool touched;
};

/* The grips that count in one direction; nullptr: none of that kind. */
struct shape {
    struct grip *delay;
    struct grip *throttle;
    struct grip *corrupt;
    struct grip *reset;
    struct grip *slow_close;
    struct grip *cut_off;
    bool plain; /* nothing touches bytes, so nobody needs to ask */
};

struct shaper {
    enum proxy_direction direction;
    struct shape shape;
    struct prng prng;
    struct bucket bucket; /* while throttled */
    uint64_t passed;      /* bytes so far */
    nanos last_due;
};

enum shaper_way {
    SHAPER_PASS,  /* at most `bytes` may be read now */
    SHAPER_WAIT,  /* nothing may be read before again_at */
    SHAPER_RESET, /* the connection is reset, once the bytes before are through */
};

struct shaper_answer {
    enum shaper_way way;
    uint64_t bytes;
    nanos again_at;
};

/* Whether the numbers of an order make sense. */
bool shaper_knows(const struct proxy_fault *order);

/* Whether a fault hits a connection: always the same for the same seed, node, connection and
   fault. */
bool shaper_chooses(const struct proxy_fault *order, uint64_t seed, uint64_t connection);

void shaper_init(struct shaper *shaper, enum proxy_direction direction, uint64_t seed);
/* The grips on the connection have changed. */
void shaper_follow(struct shaper *shaper, struct grip *grips, nanos now);

/* What may be read now. There is something to read, so a fault that forbids it touches. */
struct shaper_answer shaper_ask(struct shaper *shaper, nanos now);
/* Whether a reset is due after the bytes that have passed. If so, that fault touches. */
bool shaper_resets(struct shaper *shaper);
/* That many bytes were read (0: the end was). Changes them where they are corrupted, and returns
   when they are due at the other side. */
nanos shaper_take(struct shaper *shaper, nanos now, unsigned char *data, size_t size);
/* The input ended by FIN, which is due at the other side then. Returns until when slow_close holds
   it back, 0 if it does not. */
nanos shaper_hold(struct shaper *shaper, nanos due);

#endif
