/* Reads packets on their way to the nodes, which neither end notices: a node that is down refuses
   as ever. A packet socket gets a copy of each packet that the filter lets through:

       client or load balancer ---- TCP ----> node
                                     |
                                     `- copy -> filter: TCP with data, to a watched port -> reader
 */
#ifndef BASCULE_WORLD_REAL_ARRIVALS_PACKETS_H
#define BASCULE_WORLD_REAL_ARRIVALS_PACKETS_H

#include "world/real/arrivals/reader.h"

struct packet_tap;

/* That takes a network of the run's own, or the right to read the packets of the machine's loopback
   (CAP_NET_RAW). */
bool packet_tap_is_allowed(void);

/* nullptr: there is no node whose packets are wanted and could be read. */
struct packet_tap *packet_tap_new(const struct arrivals_settings *settings,
                                  struct arrival_reader *reader);
/* Accepts nullptr, returns nullptr. */
struct packet_tap *packet_tap_free(struct packet_tap *tap);

/* Packets that a blackhole drops do not arrive: the node is hidden meanwhile. */
void packet_tap_hide(struct packet_tap *tap, uint16_t node, bool hidden);

/* A container serves before its engine tells at which address. While that is awaited, packets of no
   known node are kept, to be read again once it is known. Accepts nullptr. */
void packet_tap_await_address(struct packet_tap *tap, uint16_t node, bool is_awaited);

#endif
