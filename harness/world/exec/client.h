/* Client programs of the user's that speak bascule-client/1 (docs/your-client.md): each is a
   process with pipes in the loop. They are given requests and orders, and what they say is
   reported. A program that dies, or says what is not of the protocol, is a problem (client_died,
   client_protocol) that is reported once; it is killed then, and nothing more is heard of it. */
#ifndef BASCULE_WORLD_EXEC_CLIENT_H
#define BASCULE_WORLD_EXEC_CLIENT_H

#include "base/arena.h"
#include "base/nanos.h"
#include "ipc/loop.h"
#include "scenario/scenario.h"
#include "world/process/guardian.h"
#include "world/world.h"

#include <stdint.h>

#define EXEC_CLIENT_READY_WITHIN (10 * NANOS_PER_S) /* from the order `start` */
#define EXEC_CLIENT_STOP_WITHIN  (2 * NANOS_PER_S)  /* from the order `stop` */
/* The most that a program may leave unread, beyond what the pipe holds. */
#define EXEC_CLIENT_UNREAD_MAX   ((size_t)64 * 1024 * 1024)

struct exec_client;
struct exec_line;

struct exec_client_settings {
    struct loop *loop;
    struct arena *arena; /* outlives the client */
    const struct scenario *scenario;
    struct guardian *guardian;      /* nullptr: none is needed */
    const char *program;            /* absolute path */
    const char *const *words;       /* its arguments, itself the first, and a nullptr after them */
    const char *const *environment; /* NAME=VALUE each, and a nullptr after them */
    const char *folder;             /* where it runs */
    const char *options;            /* of `start`: a JSON object */
    const char *const *urls;        /* of the nodes, as the client is to ask them */
    /* For what it writes to stderr, client-N.log from 1; nullptr: it goes where ours goes. */
    const char *logs_folder;
    uint32_t run;
    /* Called for SAID, STREAM_EVENT, STREAM_ENDED and PROBLEM; event->at is CLOCK_MONOTONIC. */
    void (*report)(void *context, const struct world_event *event);
    void *context;
};

/* Starts nothing yet. */
struct exec_client *exec_client_new(const struct exec_client_settings *settings);
/* Kills and reaps what still lives; accepts nullptr, returns nullptr. */
struct exec_client *exec_client_free(struct exec_client *client);

/* Starts the processes; they may be slow to come up, so well before the nodes are ready. */
void exec_client_start(struct exec_client *client);
/* Gives the order `start`: the nodes are ready. A READY of each program follows, or a problem. */
void exec_client_begin(struct exec_client *client);
/* Returns whether each program has said that it is ready. */
bool exec_client_is_ready(const struct exec_client *client);
/* Returns whether each program has that feature (CLIENT_FEATURE_...). To be asked once they are
   ready. */
bool exec_client_has(const struct exec_client *client, unsigned feature);
/* Returns whether a problem with one of them was reported. */
bool exec_client_is_broken(const struct exec_client *client);

/* Returns the CLOCK_MONOTONIC time. ANSWER or ERROR follows, unless the program breaks. */
nanos exec_client_give(struct exec_client *client, const struct world_request *request);
/* Nothing more is reported of the request. The program hears `cancel` if it understands that. */
void exec_client_withdraw(struct exec_client *client, uint16_t instance, uint32_t request);
/* Returns false if the program cannot do that, or has left too many orders unanswered. */
bool exec_client_order(struct exec_client *client, uint16_t index, enum client_order_kind order,
                       uint32_t fault, uint16_t node);
/* Returns the CLOCK_MONOTONIC time. STREAM_EVENTs follow, with the node that the program names, and
   perhaps one STREAM_ENDED. The program must have the feature. */
nanos exec_client_open_stream(struct exec_client *client, const struct world_stream *what);
void exec_client_close_stream(struct exec_client *client, struct stream_ref ref);

/* Gives the order `stop`, and ends their input. */
void exec_client_stop(struct exec_client *client);
/* Kills them now. */
void exec_client_kill(struct exec_client *client);
/* Returns how many processes still live. */
uint32_t exec_client_running(const struct exec_client *client);

/* For finding out what a program makes of the protocol: a line of the caller's own to every
   instance, line feed included ... */
void exec_client_say(struct exec_client *client, const char *line);
/* ... and each line of theirs that could be read, before it counts. */
void exec_client_watch(struct exec_client *client,
                       void (*watch)(void *context, const struct exec_line *line), void *context);

/* Earliest time at which poll must be called; after every loop_wait. */
nanos exec_client_deadline(const struct exec_client *client);
void exec_client_poll(struct exec_client *client, nanos now);

#endif
