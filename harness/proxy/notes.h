/* Callers' requests that passed a relay, and the statuses of their answers, told to the harness in
   batches. It never waits for the harness: what finds no room on the way is lost. */
#ifndef BASCULE_PROXY_NOTES_H
#define BASCULE_PROXY_NOTES_H

#include "base/request_id.h"
#include "ipc/proxy_control.h"

#include <stddef.h>
#include <stdint.h>

struct arrival_notes {
    int control_fd;
    struct proxy_report report; /* the next batch */
    uint64_t reads_told;
};

/* What a relay knows to take notes. */
struct note_taker {
    struct arrival_notes *notes; /* NULL: nobody wants to know */
    uint32_t run;                /* of the X-Request-Ids that count */
    uint16_t node;
};

/* What is known of one connection. */
struct conversation {
    const struct note_taker *taker;
    struct request_id_search search;
    uint32_t request; /* the latest ... */
    bool is_open;     /* ... which is still to be answered */
};

/* The next bytes from the client of a connection, and from its node. */
void notes_read_request(struct conversation *conversation, const void *bytes, size_t size);
void notes_read_answer(struct conversation *conversation, const void *bytes, size_t size);

/* Sends what was noted since the last call. */
void notes_send(struct arrival_notes *notes);

#endif
