/* Gives the harness a copy of what callers send through a relay, and of how each answer starts.
   What they mean is read there (world/real/arrivals/reader.h). No copy is lost, and callers wait
   for the harness only once it is TAP_QUEUE_MAX bytes behind. */
#ifndef BASCULE_PROXY_TAP_H
#define BASCULE_PROXY_TAP_H

#include "base/request_id.h"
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
    uint16_t tells; /* PROXY_TELLS_... */
    struct proxy_passage next;
    bool has_hung_up;
    /* The latest request, if it is wanted for PROXY_TELLS_ABANDONED. */
    struct request_id_search search;
    uint32_t run, request;
    bool has_request;
    bool has_answer_begun;
};

/* Takes the next bytes of a connection, at most PROXY_COPY_MAX. */
void tap_copy(struct tapped_connection *connection, enum proxy_direction direction,
              const void *bytes, size_t size);

/* kind: REFUSED, ABANDONED or HUNG_UP. */
void tap_tell(const struct tapped_connection *connection, enum proxy_report_kind kind);

/* Sends what the harness has room for. */
void tap_send(struct tap *tap);

#endif
