/* Gives the harness a copy of what callers send through a relay, and of how each answer starts.
   What they mean is read there (world/real/arrivals/reader.h). No copy is lost, and callers wait
   for the harness only once it is TAP_QUEUE_MAX bytes behind. */
#ifndef BASCULE_PROXY_TAP_H
#define BASCULE_PROXY_TAP_H

#include "ipc/proxy_control.h"
#include "proxy/queue.h"

#include <stddef.h>

#define TAP_QUEUE_MAX ((size_t)64 << 20)

struct tap {
    int control_fd;
    struct queue unsent; /* a chunk a packet */
    struct proxy_packet packet;
};

struct tapped_connection {
    struct tap *tap;
    uint16_t node;
    struct proxy_passage next;
};

/* Takes the next bytes of a connection, at most PROXY_COPY_MAX. */
void tap_copy(struct tapped_connection *connection, enum proxy_direction direction,
              const void *bytes, size_t size);

void tap_tell_refusal(const struct tapped_connection *connection);

/* Sends what the harness has room for. */
void tap_send(struct tap *tap);

#endif
