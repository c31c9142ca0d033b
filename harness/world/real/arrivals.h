/* Callers' requests on their way to nodes that keep no execution log, read off their packets:
   nothing stands between client and node, so a node that is down refuses as ever. The kernel gives
   us packets to the ports of those nodes alone. It refuses to know HTTP, but for the header
   X-Request-Id. */
#ifndef BASCULE_WORLD_REAL_ARRIVALS_H
#define BASCULE_WORLD_REAL_ARRIVALS_H

#include "base/arena.h"
#include "ipc/loop.h"
#include "world/network/node_places.h"
#include "world/world.h"

#include <stdbool.h>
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

/* Reading packets takes a network of the run's own, or the right to read those of the machine's
   loopback (CAP_NET_RAW). */
bool arrivals_may_be_read(void);

/* NULL: there is no such node whose packets could be read. */
struct arrival_reader *arrivals_new(const struct arrivals_settings *settings);
/* Accepts NULL, returns NULL. */
struct arrival_reader *arrivals_free(struct arrival_reader *arrivals);

/* Returns whether arrivals at that node are reported. Accepts NULL. */
bool arrivals_tell_of(const struct arrival_reader *arrivals, uint16_t node);

/* Do callers' requests come to the nodes with their numbers? A load balancer may drop the header,
   or speak TLS to its nodes. Then packets come for callers, half as many as they got answers or
   more, and never a number. The few packets of health checks do not look like that. */
static inline bool arrivals_are_numbered(uint64_t packets, bool any_number, uint64_t answers)
{
    return any_number || answers == 0 || 2 * packets < answers;
}

/* At the end of a run in which callers got so many answers: reports an ARRIVED with REQUEST_NONE
   for each node of which it is known which requests came there. */
void arrivals_tell_watched(const struct arrival_reader *arrivals, uint64_t answers);

/* Packets that a blackhole drops do not arrive: the node is hidden meanwhile. */
void arrivals_hide(struct arrival_reader *arrivals, uint16_t node, bool hidden);

#endif
