/* HTTP attempts on the loop, through libcurl. One attempt is one request to one node; nothing is
   repeated, followed or decided here. Each pair of a client and a node keeps a pool of connections
   of its own, so that they can be dropped together, and independent clients share nothing.

   The family, the only files that speak libcurl:

     client                   attempts from their start to their end, and limits on connections
     client_attempt           one attempt: what libcurl's callbacks record, and how it ended
     client_attempt_prepare   what it sends
     client_attempt_facts     what its answer tells beside the status
     client_attempt_tls       what it needs for HTTPS, and why its handshake failed
     client_message           the same, worked out once for each kind of request
     client_target            where it goes
     client_pools             connections: multi handles of libcurl on our loop
     client_handshakes        attempts that wait for a connection over TLS
     client_sockets           which socket waits for what
     client_list              lists of attempts
     client_media_types       texts of media types, each kept once */
#ifndef BASCULE_WORLD_HTTP_CLIENT_H
#define BASCULE_WORLD_HTTP_CLIENT_H

#include "base/error.h"
#include "base/nanos.h"
#include "core/client/policy.h"
#include "ipc/loop.h"
#include "world/network/node_places.h"
#include "world/world.h"

#include <stdint.h>

struct http_client;
struct http_client_attempt;
struct tls_client;

/* Takes an answer piece by piece, as it comes. It may have no end. */
struct http_client_sink {
    /* These two are called from inside the loop's wait and may only write down what came. If one
       returns false, that was enough, and the answer ends as TRUNCATED. content_type is nullptr if
       the answer names none. */
    bool (*headers)(void *context, uint16_t status, const char *content_type);
    bool (*body)(void *context, const char *bytes, size_t length);
    /* Called from http_client_poll, as for attempts. Nothing follows. */
    void (*ended)(void *context, enum outcome outcome, nanos at);
    void *context;
};

/* This header marks the harness's own questions, so that nobody takes them for a caller's. Their
   user agent cannot: they may have that of the callers. */
#define HTTP_CLIENT_MARK "Bascule-Question"
/* Under TLS nobody can read that, so their packets have a time to live that no system uses. */
#define HTTP_CLIENT_TTL  99

/* Whose headers a question has, beside our own. */
enum question_headers {
    HEADERS_OF_NOBODY,
    HEADERS_OF_REGISTER,
    HEADERS_OF_WRITES, /* the first that `verify` asks for */
    QUESTION_HEADERS
};

/* A question of the harness's own, instead of a stream of events. */
struct http_client_question {
    enum http_method method; /* GET or POST */
    const char *body;        /* POST: stays where it is until it has ended */
    bool fresh;              /* not over a connection that was used before */
    enum question_headers headers;
    /* A GET of the mix, or nullptr. It goes with its own headers and body, on a new connection. */
    const struct traffic_request *get;
};

struct http_client_opening {
    const char *path;    /* stays where it is until it has ended */
    char *last_id_line;  /* "Last-Event-ID: ...", which stays too; nullptr: none */
    nanos connect_limit; /* CLOCK_MONOTONIC; NANOS_NEVER: none */
    uint16_t client;
    uint16_t node;
    const struct http_client_question *question; /* to the process itself; nullptr: a stream */
    const struct http_client_sink *sink;         /* stays, too */
};

struct http_client_settings {
    struct loop *loop;
    const struct scenario *scenario;  /* client.instances, client.keepalive */
    const struct node_places *places; /* nullptr: just as the scenario says */
    struct tls_client *tls;           /* nullptr: no address has https */
    uint32_t run;                     /* the RUN of X-Request-Id "RUN-NUMBER" */
    /* Called for HEADERS and ATTEMPT_ENDED; event->at is CLOCK_MONOTONIC. Never called from
       inside http_client_start, _cancel or _drop: what is known at once is reported by the next
       http_client_poll. */
    void (*report)(void *context, const struct world_event *event);
    void *context;
};

struct http_client *http_client_new(const struct http_client_settings *settings,
                                    struct error *reterr);
struct http_client *http_client_free(struct http_client *client);

/* From now on the answers' media types are told, too: their texts go into the arena, and live as
   long as it does. */
void http_client_tell_media_types(struct http_client *client, struct arena *arena);

/* Starts at once; returns the CLOCK_MONOTONIC time of it. what->connect_limit is CLOCK_MONOTONIC
   here. what->node NODE_NONE: to client.direct. */
nanos http_client_start(struct http_client *client, const struct world_attempt *what);
/* Forgets the attempt and closes its connection. Returns whether its request may have reached the
   node. */
bool http_client_cancel(struct http_client *client, struct attempt_ref ref);
/* Closes the pair's idle connections now and its busy ones when their attempt ends. */
void http_client_drop(struct http_client *client, uint16_t client_index, uint16_t node);

/* A GET of a stream of events, on a connection of its own, or a question to where the process
   listens, past the proxy; the handle is good until it has ended or is closed. */
struct http_client_attempt *http_client_open(struct http_client *client,
                                             const struct http_client_opening *opening,
                                             nanos *ret_started);
/* For the sink's `ended`: why the TLS handshake failed, or nullptr. */
const char *http_client_refusal(const struct http_client_attempt *attempt);
void http_client_close(struct http_client *client, struct http_client_attempt *attempt);

/* Earliest time at which poll must be called, NANOS_NEVER if none (curl's timers, results known at
   once). */
nanos http_client_deadline(const struct http_client *client);
/* Runs what is due and reports what ended. Call it after every loop_wait. */
void http_client_poll(struct http_client *client, nanos now);

/* Attempts started, and neither reported as ended nor cancelled. */
uint32_t http_client_in_flight(const struct http_client *client);
/* Attempts that ended REFUSED only because this process or host ran out of descriptors, ports or
   memory. */
uint32_t http_client_starved(const struct http_client *client);

/* Attempts that began from then on (CLOCK_MONOTONIC) are counted if they wait longer than
   HTTP_CLIENT_HELD_MS for their turn to begin a TLS handshake. */
#define HTTP_CLIENT_HELD_MS 50
void http_client_count_held(struct http_client *client, nanos from);

struct http_client_holds {
    uint32_t count;
    bool was_crowded; /* else too few ever waited to explain that: the process was held up */
};
struct http_client_holds http_client_held(const struct http_client *client);

#endif
