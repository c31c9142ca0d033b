/* What `bascule init` finds out about a compose project (explore.c), to write a scenario of it
   (init.c). */
#ifndef BASCULE_CLI_INIT_PARTS_H
#define BASCULE_CLI_INIT_PARTS_H

#include "world/container/inspect.h"

struct stack_member {
    struct container container;
    const char *service;
    const char *command;
    const char *name;           /* in the scenario */
    const char *path;           /* that answers with 2xx; nullptr: none does */
    struct published_port port; /* where it does */
    unsigned answering;         /* a bit for each path that is tried */
    bool is_node;
};

struct stack {
    struct stack_member *members;
    size_t count;
    bool has_replicas;                /* The nodes can stand in for each other. */
    const struct stack_member *front; /* It hands its path on to the nodes; nullptr: nobody does. */
    const struct stack_member
        *unreached; /* It has replicas, and no path that was tried needs them. */
};

/* The project is up, and good for nothing afterwards. */
int init_explore(struct engine_api *api, const char *project, struct stack *ret,
                 struct error *reterr);

#endif
