/* One question of the harness to a process, over HTTP: asked once, and its answer collected up to a
   limit in bytes and time. */
#ifndef BASCULE_WORLD_HTTP_HTTP_QUESTION_H
#define BASCULE_WORLD_HTTP_HTTP_QUESTION_H

#include "base/nanos.h"
#include "core/journal/journal.h"
#include "world/http/client.h"

#include <stddef.h>
#include <stdint.h>

#define HTTP_QUESTION_BODY_MAX 1048576 /* past it the answer is TRUNCATED */

struct http_question_what {
    const char *path; /* these stay where they are until the question is over */
    const char *body; /* nullptr: GET, else POST */
    nanos limit;      /* CLOCK_MONOTONIC; no answer later than that */
    uint16_t node;    /* or service */
    bool fresh;       /* over a connection of its own */
    bool status_only; /* over as soon as the status is known */
    enum question_headers headers;
    const struct traffic_request *get; /* as in client.h */
};

/* It must stay where it is in memory while it is under way. All zero before the first use. */
struct http_question {
    struct http_client *http;
    struct http_client_attempt *attempt; /* nullptr: not under way */
    struct http_client_question how;
    struct http_client_sink sink;
    struct http_question_what what;
    char *bytes; /* of the answer, a NUL after them; nullptr: none */
    size_t length;
    size_t capacity;
    uint16_t status; /* 0: none yet */
    enum outcome outcome;
    const char *refusal; /* why the TLS handshake failed, or nullptr */
    bool over;
    bool claims_json;
    bool allows_several; /* values of JSON */
};

/* To be called only if no question is under way. */
void http_question_ask(struct http_question *question, struct http_client *http,
                       const struct http_question_what *what);
/* Returns whether the question is over; then the fields hold the answer. To be called after each
   http_client_poll. */
bool http_question_poll(struct http_question *question, nanos now);
nanos http_question_deadline(const struct http_question *question);
/* Ends it if it is under way, and frees the answer. */
void http_question_done(struct http_question *question);

#endif
