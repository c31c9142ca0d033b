/* One attempt on one easy handle of libcurl: its options, what its callbacks record, and how it
   ended. */
#ifndef BASCULE_WORLD_HTTP_CLIENT_ATTEMPT_H
#define BASCULE_WORLD_HTTP_CLIENT_ATTEMPT_H

#include "base/arena.h"
#include "base/request_id.h"
#include "core/journal/journal.h"
#include "world/http/answer_body.h"
#include "world/http/client_list.h"
#include "world/http/client_media_types.h"
#include "world/http/client_message.h"
#include "world/http/client_sockets.h"
#include "world/http/client_target.h"
#include "world/world.h"

#include <curl/curl.h>
#include <openssl/types.h>
#include <stdint.h>

/* The most bytes of headers in an answer; a longer one is TRUNCATED. libcurl takes lines of 100 KiB
   and 300 KiB in all, and calls more a failure to receive. */
#define ATTEMPT_HEADER_BYTES_MAX (UINT32_C(200) * 1024)

struct http_client_attempt;
struct http_client_pool;
struct http_client_sink;

/* What all attempts of a client share. */
struct http_client_ground {
    struct arena *arena;
    struct http_client_sockets *sockets;
    struct tls_client *tls; /* nullptr: no address has https */
    uint32_t run;
    uint64_t began;  /* in each Idempotency-Key, since servers remember those of earlier runs */
    size_t body_max; /* bytes of the longest body that is written for each request */
    EVP_MD *sha256;
    struct http_client_media_types media_types;
    const struct http_client_targets *targets;
    char *address; /* scratch */
    size_t address_size;
    struct http_client_list idle; /* ready for reuse */
    struct http_client_list told; /* to be reported */
    uint32_t starved;
};

/* Used again and again; whoever it is under way for is in `what`. */
struct http_client_attempt {
    struct http_client_ground *ground;
    struct http_client_list *list; /* the one list that it is on, nullptr: none */
    struct http_client_attempt *next;
    struct http_client_attempt *previous;
    struct http_client_attempt *older; /* all that were ever made */
    CURL *easy;
    char *complaint; /* of libcurl; only with TLS */
    EVP_MD_CTX *digest;
    struct curl_slist id_line;
    char id_text[sizeof REQUEST_ID_HEADER ": " + REQUEST_ID_MAX];
    struct curl_slist twin_line;
    char twin_text[sizeof REQUEST_ID_TWIN ": " + REQUEST_ID_MAX];
    struct curl_slist key_line;
    char key_text[sizeof "Idempotency-Key: ffffffffffffffff-4294967295"];
    char *body; /* body_max bytes once they are needed */

    const struct http_client_message
        *message;     /* what the handle is set up for, nullptr: nothing yet */
    const char *path; /* nullptr: it is to be set */
    const struct http_client_target *target;

    struct http_client_pool *pool;         /* nullptr: not under way */
    struct http_client_socket **connected; /* chain for the connection it opens */
    struct world_attempt what;
    const struct http_client_sink *sink; /* nullptr: the body is only hashed */
    const char *own_body;                /* instead of the message's, nullptr: none */
    char *last_id_line;                  /* of a stream that is resumed, nullptr: none */
    int fd;                              /* of the connection that it opened, -1: none */
    bool sent;                           /* the request may have left */
    const char *refusal;                 /* why its handshake failed, or nullptr */
    bool is_question;                    /* of the harness's own */
    bool headers_done;
    bool headers_untold;
    uint32_t header_bytes;
    struct answer_body answer; /* unless there is a sink */
    uint16_t headers_status;
    nanos headers_at;
    nanos held_since;       /* it waits for a connection (client_handshakes.h); 0: it does not */
    struct world_event end; /* once pool is nullptr */
};

/* Memory from the ground's arena, handles until http_client_attempt_free. */
struct http_client_attempt *http_client_attempt_new(struct http_client_ground *ground);
void http_client_attempt_free(struct http_client_attempt *attempt);

/* http_client_attempt_prepare.c: the message's lines as libcurl takes them, in the arena. */
struct curl_slist *http_client_attempt_lines(struct arena *arena,
                                             const struct http_client_message *message);
/* Sets the handle up. */
void http_client_attempt_prepare(struct http_client_attempt *attempt,
                                 const struct world_attempt *what,
                                 const struct http_client_message *message,
                                 const struct http_client_target *target);

/* http_client_attempt_tls.c: the options that last. */
void http_client_attempt_allow_tls(struct http_client_attempt *attempt);
/* Returns why the handshake failed, or nullptr if the attempt ended otherwise. */
const char *http_client_attempt_refusal(const struct http_client_attempt *attempt, CURLcode code);

/* What libcurl's verdict means here. */
enum outcome http_client_attempt_outcome(struct http_client_attempt *attempt, CURLcode code);

/* http_client_attempt_facts.c: what is known of its whole answer. */
struct answer_facts http_client_attempt_facts(struct http_client_attempt *attempt, uint16_t status);

/* Fills `end`. Before the handle is used for anything else. */
void http_client_attempt_finish(struct http_client_attempt *attempt, enum outcome outcome,
                                nanos at);

/* The event that tells of its headers. */
struct world_event http_client_attempt_headers(const struct http_client_attempt *attempt);
/* RFC 9112, 6.3: nobody knows where such an answer ends. Browsers refuse it; libcurl may not. */
bool http_client_attempt_has_two_lengths(const struct http_client_attempt *attempt);

#endif
