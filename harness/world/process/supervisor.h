/* Nodes and services as processes: they are started and signalled, what becomes of them is reported
   through one callback with CLOCK_MONOTONIC times, and stubs get orders on their control channels.

   The family:

     supervisor           the state of each process, from what is seen of it
     supervisor_launch    how a stub is started
     supervisor_command   how a program of the user's is started, and found to be ready
     supervisor_exit      how a process ended, and whether all of its group has
     supervisor_container what the engine says of a container
     supervisor_logs      execution logs
     supervisor_parts.h   the structures that they share

   supervisor_stop ends all programs of the user's: their stop signal, and SIGKILL when the time
   that the scenario gives them (`stop`, scenario/defaults.c) is over.

   Beside it: spawn starts programs, command_line says with which words, readiness asks whether they
   are ready, guardian and orphans end what is left. */
#ifndef BASCULE_WORLD_PROCESS_SUPERVISOR_H
#define BASCULE_WORLD_PROCESS_SUPERVISOR_H

#include "base/arena.h"
#include "base/nanos.h"
#include "ipc/execution_log.h"
#include "ipc/loop.h"
#include "ipc/stub_control.h"
#include "scenario/scenario.h"
#include "world/http/client.h"
#include "world/network/node_networks.h"
#include "world/network/node_places.h"
#include "world/process/disks.h"
#include "world/process/guardian.h"

#include <stdint.h>

/* A node that is not ready this long after its start (plus its own start_delay) never will be. */
#define SUPERVISOR_READY_WITHIN (10 * NANOS_PER_S)

enum process_state {
    PROCESS_DOWN,
    PROCESS_STARTING,
    PROCESS_READY,
    PROCESS_STOPPED, /* seen stopped by SIGSTOP */
};

enum process_event_kind {
    PROCESS_EVENT_READY,
    PROCESS_EVENT_EXITED,  /* reaped, and no member of its group lives */
    PROCESS_EVENT_STOPPED, /* the group's first process is; the others got the signal with it */
    PROCESS_EVENT_CONTINUED,
    PROCESS_EVENT_ACK,       /* the stub obeyed an order */
    PROCESS_EVENT_NOT_READY, /* could not be started, could not bind, took too long, or said that it
                                is ready while nobody listens on its port; text says which */
};

struct process_event {
    nanos at;
    nanos open_for; /* READY: for so long before, its port had taken connections */
    enum process_event_kind kind;
    uint16_t node;
    bool was_ready;      /* EXITED: it had been ready since it was started */
    bool out_of_memory;  /* EXITED by SIGKILL: the kernel had run out of memory */
    bool port_was_taken; /* NOT_READY */
    int signal;          /* EXITED: by which it ended, also by its own word; 0: by itself */
    uint64_t sequence;   /* ACK: of the order */
    uint64_t hits;       /* ACK */
    const char *text;    /* EXITED, NOT_READY: why; lives as long as the supervisor */
    const char *escaped; /* EXITED, STOPPED: who goes on all the same; nullptr: nobody */
};

struct supervisor;

/* For nodes and services of kind NODE_COMMAND. */
struct supervisor_programs {
    const char *const *paths;   /* by node and service */
    const char *folder;         /* of the scenario's file */
    const char *private_folder; /* "$(dir)" */
    const char *logs_folder;    /* nullptr: what they write is lost */
};

/* For those of kind NODE_CONTAINER. What comes of an order is told by supervisor_container_... */
struct supervisor_containers {
    void (*start)(void *context, uint16_t node, const char *image); /* nullptr: its own */
    void (*signal)(void *context, uint16_t node, int signal);
    const char *(*log_tail)(void *context, uint16_t node);
};

struct supervisor_settings {
    struct loop *loop;
    struct arena *arena; /* outlives the supervisor */
    const struct scenario *scenario;
    const char *stub_program;
    const struct node_places *places;
    const struct node_networks *networks; /* of nodes; nullptr: all live in the caller's network */
    struct disks *disks;                  /* nullptr: none gets a fault */
    struct supervisor_programs programs;
    const struct supervisor_containers *containers;
    struct http_client *http;  /* asks whether they are ready; nullptr: there are only stubs */
    struct guardian *guardian; /* nullptr: none is needed */
    uint64_t seed;
    uint32_t log_capacity; /* records of one execution log */
    void (*report)(void *context, const struct process_event *event);
    void *context;
};

struct supervisor *supervisor_new(const struct supervisor_settings *settings);
/* Kills and reaps what still lives, and frees; accepts nullptr, returns nullptr. */
struct supervisor *supervisor_free(struct supervisor *supervisor);

/* When a node that is up was last seen to be ready. */
nanos supervisor_ready_at(const struct supervisor *supervisor, uint16_t node);
enum process_state supervisor_state(const struct supervisor *supervisor, uint16_t node);

/* Starts a node that is down; READY or NOT_READY follows. One that is external is only asked. */
void supervisor_start(struct supervisor *supervisor, uint16_t node);

/* Says what the node runs from its next start on; nullptr: what the scenario gives it. program is
   the path of the version's command. */
void supervisor_choose_version(struct supervisor *supervisor, uint16_t node,
                               const struct version *version, const char *program);

/* Sends a signal to the node's whole process group. Returns false if the node is down. EXITED,
   STOPPED or CONTINUED follow as they are seen. */
bool supervisor_signal(struct supervisor *supervisor, uint16_t node, int signal);

/* supervisor_stop ends all programs of the user's in good order, all at once: each gets its stop
   signal, and SIGKILL when its time is over. Nothing is reported from here on. supervisor_living
   returns how many have not ended; supervisor_kill ends them now. */
void supervisor_stop(struct supervisor *supervisor, nanos now);
size_t supervisor_living(const struct supervisor *supervisor);
void supervisor_kill(struct supervisor *supervisor);

/* Sends an order to a stub. Returns the sequence that its ACK will carry, or 0 if the node is not
   ready or cannot take it. */
uint64_t supervisor_order(struct supervisor *supervisor, uint16_t node,
                          struct control_order *order);

void supervisor_container_listens(struct supervisor *supervisor, uint16_t node);
void supervisor_container_paused(struct supervisor *supervisor, uint16_t node, nanos at,
                                 bool is_paused);
/* status -1: nobody knows it, since the container runs again already. */
void supervisor_container_ended(struct supervisor *supervisor, uint16_t node, nanos at, int status,
                                bool out_of_memory);

/* Earliest time at which poll must be called. */
nanos supervisor_deadline(const struct supervisor *supervisor, nanos now);
/* Looks for stops and continuations that are awaited, and for nodes that are late. */
void supervisor_poll(struct supervisor *supervisor, nanos now);

/* Returns how many requests a fault of the answer changed on that node, over all of its
   incarnations, dead ones too. */
uint64_t supervisor_hits(const struct supervisor *supervisor, uint16_t node, uint32_t fault);

/* Calls visit for each execution log of each node, oldest incarnation first; *ret_full is set if
   one ran full. */
void supervisor_visit_logs(const struct supervisor *supervisor,
                           void (*visit)(void *context, const struct execution_log *log),
                           void *context, bool *ret_full);

#endif
