/* What happens to one request inside the node: it is decided, executed and logged.

   A request executes as soon as it is read. Latency and lateness come after that and before the
   first byte of the answer: a node that dies meanwhile has done the work and lost the answer, which
   is the hard case for clients. */
#ifndef BASCULE_STUB_NODE_H
#define BASCULE_STUB_NODE_H

#include "backends-stub/api.h"
#include "backends-stub/replays.h"
#include "backends-stub/rules/behaviour.h"
#include "backends-stub/rules/stream.h"
#include "backends-stub/rules/work_queue.h"
#include "base/request_id.h"
#include "ipc/execution_log.h"
#include "ipc/stub_control.h"
#include "scenario/stub_routes.h"

struct node {
    struct control_settings settings;
    struct behaviours behaviours;
    struct work_queue work;
    struct api api;
    struct execution_log log;
    struct replays replays;
    nanos ready_at;
    uint64_t unnumbered; /* writes that came without an id */
    bool refusing;       /* connections close after the answer that they wait for */
    /* The forms of the streams in the log that came without an id; a path has one with a query. */
    uint64_t feeds[2 * STUB_FEEDS_MAX];
    size_t feed_count;
};

/* What came in. Texts live as long as the call. */
struct node_request {
    const char *method;
    const char *path; /* without the query */
    const char *id;   /* X-Request-Id, nullptr: none */
    const char *key;  /* Idempotency-Key, nullptr: none */
    const char *user; /* X-User-Id, nullptr: none */
    const char *body; /* nullptr: none */
    size_t body_length;
    bool body_too_large;
    uint64_t query_wording; /* see base/request_form.h */
    uint64_t digits;        /* likewise */
    size_t parameters;      /* of the query, with a value */
    bool has_query;
    bool is_preflight;
    struct api_wish wish;
};

/* What goes out. Call exchange_done in the end, also after a silence. */
struct exchange {
    enum http_method method;
    struct decision decision;
    struct api_answer answer;
    struct execution_record *record; /* nullptr: not logged, or ended */
    bool is_trickling;               /* the last byte of the body has not been let out yet */
};

void node_execute(struct node *node, struct node_request request, struct exchange *ret);
/* Returns what the faults do to one more item of a stream of that path. */
struct decision node_decide(struct node *node, const char *path);
/* Writes the JSON of that event of a stream, with a NUL, and returns its length. */
size_t node_event(struct node *node, const struct api_route *route, uint64_t event,
                  char json[static STREAM_BYTES_MAX]);
/* The last byte is about to leave. The log hears of it first, so that no caller can have an answer
   that has no end there, whenever the stub is killed or frozen. */
void exchange_note_end(struct exchange *exchange);
/* The answer is out, or given up. */
void exchange_done(struct exchange *exchange);

#endif
