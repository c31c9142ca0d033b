/* One question to a node or service, asked where the process itself listens: a GET, of whose answer
   the status is enough as a rule, or only a connection. */
#ifndef BASCULE_WORLD_HTTP_NODE_QUESTION_H
#define BASCULE_WORLD_HTTP_NODE_QUESTION_H

#include "base/nanos.h"
#include "core/journal/journal.h"
#include "ipc/loop.h"
#include "world/http/http_question.h"
#include "world/network/node_places.h"

#include <stdint.h>

struct node_question_what {
    struct loop *loop;
    struct http_client *http;             /* with a path */
    const struct node_place *place;       /* where the process listens */
    const char *path;                     /* nullptr: a connection is enough */
    const struct traffic_request *get;    /* whose path that is; nullptr: of no caller */
    const struct right_answer *judged_by; /* nullptr: the status is enough */
    uint16_t node;                        /* whose place it is */
    bool is_direct; /* The path is asked at client.direct, which leads to that node. */
    nanos limit;    /* CLOCK_MONOTONIC; no answer later than that */
};

/* It must stay where it is in memory while it is under way. All zero before the first use. */
struct node_question {
    struct loop_watch connection; /* first */
    struct http_question http;
    struct node_question_what what;
    nanos start;
    nanos end; /* NANOS_NEVER: it is under way */
    bool is_on;

    /* What came of it. Of a connection alone: ANSWER without a status, if it was accepted. */
    enum outcome outcome;
    uint16_t status;
    enum body_judgement body; /* these two with `judged_by` */
    bool is_hollow;
    bool is_no_json;     /* it has a body of another type */
    unsigned flaws;      /* a bit for each json_flaw */
    size_t length;       /* of the body; SIZE_MAX: not looked at */
    const char *refusal; /* why the TLS handshake failed, or nullptr */
    int os_errno;        /* of the connection; 0: none */
};

/* To be called only if no question is under way. */
void node_question_ask(struct node_question *question, const struct node_question_what *what,
                       nanos now);
/* Returns true once for each question, when it is over. To be called after each
   http_client_poll. */
bool node_question_poll(struct node_question *question, nanos now);
nanos node_question_deadline(const struct node_question *question);
/* Forgets the question, if one is under way, and closes its connection. */
void node_question_drop(struct node_question *question);

#endif
