/* This TCP server runs on the test's loop and sends what it is told, byte for byte, good HTTP or
   not. */
#ifndef BASCULE_TESTS_RAW_SERVER_H
#define BASCULE_TESTS_RAW_SERVER_H

#include "ipc/loop.h"

#include <stddef.h>
#include <stdint.h>

#define RAW_REQUEST_MAX 4096

struct raw_server;

struct raw_connection {
    struct loop_watch watch; /* It must come first. Its fd is -1 once closed. */
    struct raw_server *server;
    struct raw_connection *next;
    char request[RAW_REQUEST_MAX]; /* This came since the last whole request, and ends with NUL. */
    size_t length;
    unsigned requests; /* Only whole ones count. */
    bool ended;        /* The other side closed it. */
};

struct raw_server {
    struct loop *loop;
    struct loop_watch listener; /* It comes second. Its fd is -1 once closed. */
    uint16_t port;
    /* Both may be nullptr. `serve` sees a whole request in `request`. */
    void (*greet)(struct raw_connection *connection);
    void (*serve)(struct raw_connection *connection);
    void *context;                      /* It belongs to the test. */
    const char *answer;                 /* The ready-made functions below send it. */
    struct raw_connection *connections; /* The newest is first; raw_server_done frees them. */
    unsigned accepted;
    unsigned requests;
    unsigned ended;
};

void raw_server_init(struct raw_server *server, struct loop *loop, int backlog);
void raw_server_done(struct raw_server *server);
/* The port refuses from now on. */
void raw_server_close_listener(struct raw_server *server);

void raw_send(struct raw_connection *connection, const char *bytes);
/* Sends as much as the socket takes. Returns the number of bytes, or -1 once the other side is
   gone. */
long raw_send_some(struct raw_connection *connection, const char *bytes, size_t length);
void raw_close(struct raw_connection *connection);
void raw_reset(struct raw_connection *connection); /* It sends RST instead of FIN. */

/* These are ready-made for `serve`. They send `answer`, and then keep, close or reset the
   connection. */
void raw_answer(struct raw_connection *connection);
void raw_answer_and_close(struct raw_connection *connection);
void raw_answer_and_reset(struct raw_connection *connection);

#endif
