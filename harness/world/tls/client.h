/* The harness as a client of TLS: whom it trusts, what it shows, and why handshakes failed. All is
   read once, before the run: parsing the system's certificates would stall every connection. */
#ifndef BASCULE_WORLD_TLS_CLIENT_H
#define BASCULE_WORLD_TLS_CLIENT_H

#include "base/arena.h"
#include "base/error.h"
#include "world/world.h"

#include <openssl/types.h>
#include <stdint.h>

struct tls_client;

struct tls_client_settings {
    struct arena *arena; /* outlives it */
    const struct scenario *scenario;
    const char *folder; /* of the scenario's file */
    /* HANDSHAKE_FAILED, once for each node and reason, with a CLOCK_MONOTONIC time. */
    void (*report)(void *context, const struct world_event *event);
    void *context;
};

struct tls_client *tls_client_new(const struct tls_client_settings *settings, struct error *reterr);
/* Accepts nullptr. */
void tls_client_free(struct tls_client *client);

/* Trusts the certificates of that file, too. */
int tls_client_trust(struct tls_client *client, const char *path, struct error *reterr);
bool tls_client_verifies(const struct tls_client *client);

/* Gives trust and client certificate to a context of libcurl's. */
void tls_client_lend(const struct tls_client *client, SSL_CTX *context);
/* Returns a session on a connected socket, before its handshake. */
SSL *tls_client_session(const struct tls_client *client, int fd, const char *host);

/* What is known of a new connection that ended before the first byte of an answer. */
struct tls_ending {
    unsigned long error; /* of OpenSSL; 0: none */
    long verdict;        /* on the server's certificate: X509_V_... */
    uint16_t node;       /* NODE_NONE: client.direct */
    bool has_sent;       /* our side of the handshake was over */
};

/* If one side turned the other down, reports that and returns why, in a text that lives as long as
   the arena. nullptr: the connection was merely lost. */
const char *tls_client_refusal(struct tls_client *client, struct tls_ending ending);

#endif
