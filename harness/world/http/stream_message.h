/* What does a message on a stream of the user's servers say of itself? It knows no connection. */
#ifndef BASCULE_WORLD_HTTP_STREAM_MESSAGE_H
#define BASCULE_WORLD_HTTP_STREAM_MESSAGE_H

#include <stddef.h>
#include <stdint.h>

struct stream_message {
    uint64_t number;   /* of {"event":N}; 0: it has none */
    uint64_t traits;   /* a few bits for its type and for each of its members */
    uint64_t members;  /* as in the journal */
    uint16_t family;   /* as in the journal */
    bool is_heartbeat; /* its type, a member that names one, or its whole text is a word like
                          "ping", or it is empty */
    bool is_error;     /* by its type, or by a member "error" or "errors" */
    uint8_t hint;      /* enum error_hint */
    bool has_resumed;  /* it is the {"resumed":N} of a stub */
};

/* type: of a Server-Sent Event; "" for a message of a WebSocket. */
struct stream_message stream_message_read(const char *type, const char *bytes, size_t length);
/* Many servers send their JSON in binary frames, which is another kind to a browser. Of other bytes
   only a heartbeat is known. */
struct stream_message stream_message_read_binary(const char *bytes, size_t length);

/* The words by which a message says no more than that its server lives, and a nullptr. */
extern const char *const stream_message_heartbeats[];
/* The members by which protocols tell what a message is, and a nullptr. */
extern const char *const stream_message_type_members[];

#endif
