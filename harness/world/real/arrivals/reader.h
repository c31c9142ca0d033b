/* Finds callers' requests, and the starts of their answers, in the bytes that go to nodes which
   keep no execution log. It knows no more of HTTP than that takes. The bytes come from

       packets.c   the kernel, where packets may be read: nothing stands before the node;
       relays.c    bascule-proxy, otherwise. */
#ifndef BASCULE_WORLD_REAL_ARRIVALS_READER_H
#define BASCULE_WORLD_REAL_ARRIVALS_READER_H

#include "base/arena.h"
#include "ipc/loop.h"
#include "world/network/node_places.h"
#include "world/world.h"

#include <stdint.h>

struct arrival_reader;

struct arrivals_settings {
    struct loop *loop;
    struct arena *arena; /* outlives it */
    const struct scenario *scenario;
    const struct node_places *places;
    uint32_t run; /* of the X-Request-Ids that count */
    /* ARRIVED, with CLOCK_MONOTONIC times, from inside the loop's wait. */
    void (*report)(void *context, const struct world_event *event);
    void *context;
};

/* The caller's end of a connection to a node, and the byte that comes next. */
struct packet_flow {
    uint32_t address;
    uint16_t port;
    uint16_t node;
    uint32_t sequence;
    uint32_t acknowledged; /* the ACK number of TCP */
};

struct arrival_reader *arrivals_new(const struct arrivals_settings *settings);

/* Says that the reader gets all that callers send to the node. */
void arrivals_watch(struct arrival_reader *arrivals, uint16_t node);
bool arrivals_tell_of(const struct arrival_reader *arrivals, uint16_t node);

void arrivals_read_bytes(struct arrival_reader *arrivals, struct packet_flow flow,
                         const char *bytes, size_t size, nanos at);
void arrivals_read_answer(struct arrival_reader *arrivals, const struct packet_flow *flow,
                          const char *bytes, size_t size, nanos at);
/* A client that hangs up, and has received no byte since its request or only a head, has abandoned
 * that. */
void arrivals_read_hangup(struct arrival_reader *arrivals, const struct packet_flow *flow,
                          nanos at);
/* May relays hold answers back? Then it is they who tell of abandoned requests. */
bool arrivals_may_be_held(const struct scenario *scenario);
/* What cannot be read between these two is taken for no caller's. Such times may overlap. */
void arrivals_begin_overlooking(struct arrival_reader *arrivals, nanos at);
void arrivals_end_overlooking(struct arrival_reader *arrivals, nanos at);
/* A caller has sent bytes that TLS hides, or that have no number. */
void arrivals_note_call(struct arrival_reader *arrivals, uint16_t node, nanos at);

/* At the end of a run, in the order of time: no caller was waiting then, so a request that is like
   none of theirs was no caller's under another path. */
void arrivals_rule_out(struct arrival_reader *arrivals, nanos from, nanos to);
/* At the end of a run in which callers got so many answers: reports an ARRIVED with REQUEST_NONE
   for each node of which it is known which requests came there. */
void arrivals_tell_watched(const struct arrival_reader *arrivals, uint64_t answers);

#endif
