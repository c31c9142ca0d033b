/* Filters and reads the TCP packets that bring requests to certain ports, and the starts of their
   answers, over IPv4 and IPv6. */
#ifndef BASCULE_WORLD_NETWORK_TCP_PACKETS_H
#define BASCULE_WORLD_NETWORK_TCP_PACKETS_H

#include "base/arena.h"

#include <stddef.h>
#include <stdint.h>

#define PACKET_BYTES_MAX 65536

/* Lets the socket get each such packet once, and those by which a client hangs up.
   Port 0 stands for any. Returns as setsockopt does. */
int tcp_packets_filter(int fd, const uint16_t *ports, size_t count, struct arena *arena);

/* What matters of the header of IP. Of IPv6 only ::1 is known, as in base/socket_place.h. */
struct ip_head {
    size_t bytes; /* 0: it is none of interest */
    uint32_t source, destination;
    uint8_t ttl;
};

struct ip_head tcp_packets_read_ip(const unsigned char *packet, size_t size);

#endif
