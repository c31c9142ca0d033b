/* One direction of a relayed connection: it reads from one socket, asks the shaper what the faults
   make of the bytes, keeps what is not due or not wanted yet, and writes to the other socket. It
   does not know whose sockets these are, and closes neither.

   What is kept is bounded: FLOW_BUFFER bytes where the receiver takes nothing, FLOW_QUEUE_MAX where
   bytes are delayed, FLOW_TOTAL_MAX over all flows (past it each keeps one buffer). Then the flow
   stops reading, and the sender's TCP waits. Small reads are copied, as that takes two system calls
   and a pipe three; once a read fills the whole buffer, what follows is spliced. */
#ifndef BASCULE_PROXY_FLOW_H
#define BASCULE_PROXY_FLOW_H

#include "base/alarms.h"
#include "proxy/queue.h"
#include "proxy/rules/shaper.h"
#include "proxy/splicer.h"
#include "proxy/tap.h"

#include <stddef.h>

#define FLOW_BUFFER    ((size_t)64 << 10)
#define FLOW_QUEUE_MAX ((size_t)4 << 20)
#define FLOW_TOTAL_MAX ((size_t)256 << 20)

/* Wakes its user, in whose structure it lies. */
struct proxy_alarm {
    struct alarm alarm; /* first */
    void (*ring)(struct proxy_alarm *alarm, nanos now);
};

/* What all flows share. */
struct flow_kit {
    struct alarms alarms;
    struct splicers splicers;
    size_t queued;
    unsigned char buffer[FLOW_BUFFER];
};

enum flow_ending {
    FLOW_OPEN,
    FLOW_FIN, /* the receiver shall see the end, after all that came before it */
    FLOW_RST, /* the receiver shall see a reset, even while it takes no bytes */
};

struct flow {
    struct flow_kit *kit;
    int from_fd;
    int to_fd;
    struct shaper shaper;
    struct tapped_connection *tapped; /* nullptr: nobody wants to know which requests pass */
    struct splicer *splicer; /* its bytes go before those of the queue; nullptr: none borrowed */
    struct queue queue;
    size_t counted; /* of queue.bytes, in kit->queued */
    struct proxy_alarm alarm;
    nanos again_at; /* throttled until then; NANOS_NEVER: not throttled */
    enum flow_ending ending;
    nanos ending_due;
    nanos held_until; /* slow_close holds an end by FIN back until then; 0: it does not */
    bool blocked;     /* the receiver takes nothing now: it is not connected yet, or full */
    bool bulk;        /* the last read was a big one */
    bool from_broken; /* the sender was reset: after its last bytes comes a reset, no end */
    bool done;        /* the end was passed on, or the receiver is gone */
};

/* What the user of a flow must do now. */
enum flow_state {
    FLOW_ON,     /* nothing */
    FLOW_RESET,  /* reset both sides: the connection ends here */
    FLOW_BROKEN, /* know that the receiver was reset, and the flow is done */
};

/* ring belongs to the user, and calls flow_wake. */
void flow_init(struct flow *flow, struct flow_kit *kit, enum proxy_direction direction,
               uint64_t seed, void (*ring)(struct proxy_alarm *alarm, nanos now));
void flow_done(struct flow *flow);

bool flow_wants_read(const struct flow *flow);
bool flow_wants_write(const struct flow *flow);

/* There are bytes to read, or the end. */
enum flow_state flow_read(struct flow *flow);
/* The receiver takes bytes again. */
enum flow_state flow_unblock(struct flow *flow);
enum flow_state flow_wake(struct flow *flow, nanos now);
/* The sender was reset, and nothing that it sent is left to be read. */
enum flow_state flow_sender_reset(struct flow *flow, nanos now);
/* The sender was reset after its end, which slow_close may still hold back: a reset is never held
   back. */
enum flow_state flow_stop_holding(struct flow *flow);
/* The faults on the connection changed. */
enum flow_state flow_follow(struct flow *flow, struct grip *grips, nanos now);

#endif
