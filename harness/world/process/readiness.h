/* Finds out when a process is ready: asks again and again, without blocking, until a path over HTTP
   answers 2xx, or the port accepts a connection. */
#ifndef BASCULE_WORLD_PROCESS_READINESS_H
#define BASCULE_WORLD_PROCESS_READINESS_H

#include "base/nanos.h"
#include "base/text.h"
#include "world/http/node_question.h"

#include <stdint.h>

#define READINESS_INTERVAL (20 * NANOS_PER_MS) /* from the end of one try to the next */
#define READINESS_TRY      (1 * NANOS_PER_S)   /* the longest that one try waits for its answer */

struct readiness_settings {
    struct loop *loop;
    struct http_client *http;         /* with a path */
    const struct node_places *places; /* nullptr: the process can be at its place only */
    const struct node_place *place;   /* where the process listens; port 0: it is ready at once */
    const char *path;                 /* nullptr: a connection is enough */
    uint16_t node;                    /* whose place it is */
};

/* It must stay where it is in memory while it asks. */
struct readiness {
    struct node_question question; /* first */
    struct readiness_settings settings;
    nanos next;          /* try; NANOS_NEVER while one is under way */
    nanos open_since;    /* the first try that it took and did not pass; 0: there was none */
    uint16_t status;     /* of the last try */
    int os_errno;        /* likewise; 0: none */
    const char *refusal; /* likewise: why its TLS handshake failed, or nullptr */
    bool late;           /* likewise: no answer */
    bool is_on;
};

void readiness_begin(struct readiness *readiness, const struct readiness_settings *settings,
                     nanos now);
/* Returns whether the process is ready; then the asking has stopped. To be called after each
   http_client_poll. */
bool readiness_poll(struct readiness *readiness, nanos now);
nanos readiness_deadline(const struct readiness *readiness);
/* Stops asking, if it does ask. */
void readiness_stop(struct readiness *readiness);

/* Tells what came of the last try: "GET /health answered 503". */
void readiness_why(const struct readiness *readiness, struct text *ret);

#endif
