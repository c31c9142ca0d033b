/* Opens a WebSocket from the client's side: writes the request, and parses the answer's head from
   bytes that may be cut anywhere. It knows nothing of sockets, hashes and frames.

   It follows RFC 6455, section 4, and RFC 9110 and 9112 for the head. It reads at most
   WEBSOCKET_HEAD_MAX bytes in all, however many answers of 1xx come first. The client offers
   neither extensions nor subprotocols, so an answer that names one is wrong. */
#ifndef BASCULE_CORE_STREAM_WEBSOCKET_H
#define BASCULE_CORE_STREAM_WEBSOCKET_H

#include "base/nanos.h"
#include "base/text.h"
#include "scenario/scenario.h"

#include <stddef.h>
#include <stdint.h>

#define WEBSOCKET_HEAD_MAX  ((size_t)16 * 1024)
#define WEBSOCKET_LINE_MAX  512 /* Only headers that are ignored may be longer. */
#define WEBSOCKET_PROOF_MAX 29  /* This holds Sec-WebSocket-Accept and its NUL. */

struct websocket_request {
    const char *host; /* It includes the port. */
    const char *path; /* It includes the query. */
    const char *key;
    const struct http_header *headers;
    size_t header_count;
    const char *id; /* It is sent as X-Request-Id, unless it is nullptr. */
};

/* Adds the whole request; the text overflows where it is too small. */
void websocket_request_write(struct text *text, const struct websocket_request *request);

enum websocket_step {
    WEBSOCKET_MORE,    /* All bytes are used up. */
    WEBSOCKET_OPEN,    /* Frames follow. */
    WEBSOCKET_REFUSED, /* The status is not 101, and its body follows. */
    WEBSOCKET_BROKEN,  /* `why` names the mistake. The parser stays broken. */
};

struct websocket_answer {
    const char *why;   /* This static text says why it is broken, or is nullptr. */
    uint16_t status;   /* It is 0 until the status line is read. */
    nanos retry_after; /* It is 0 if the header is missing or gives a date. */

    /* The rest is the parser's own. */
    char accept[WEBSOCKET_PROOF_MAX]; /* The answer must bring this proof. */
    size_t length;                    /* So many bytes came in all. */
    char line[WEBSOCKET_LINE_MAX + 1];
    size_t line_length; /* It may be more than `line` holds. */
    bool has_upgrade;
    bool has_connection;
    bool has_accept;
    bool is_11;
    bool after_cr;
};

/* `accept` is the proof that belongs to the key of the request. */
void websocket_answer_init(struct websocket_answer *answer, const char *accept);

/* Uses up bytes from *at to end, and stops behind the head. */
enum websocket_step websocket_answer_step(struct websocket_answer *answer, const char **at,
                                          const char *end);

#endif
