/* The containers of one run. containers.c finds or makes them, hears their agents and puts all
   back; container_rules.c drops their packets. */
#ifndef BASCULE_WORLD_REAL_CONTAINERS_H
#define BASCULE_WORLD_REAL_CONTAINERS_H

#include "world/container/agent.h"
#include "world/container/ledger.h"
#include "world/real/parts.h"

/* A node or service that is a container. */
struct contained {
    struct loop_watch watch; /* first; of its agent */
    struct real *real;
    struct container container; /* as it was last seen */
    struct published_port port;
    struct ledger_entry entry;
    struct packet_filter *filter; /* in the network of this life; nullptr: none so far */
    json_t *unlogged;             /* the ids of its containers whose logs are not yet saved */
    pid_t agent;                  /* 0: none */
    uint16_t node;
    bool is_used;   /* of a service, as it was within the last second */
    bool was_ended; /* by a fault, and no start was ordered since */
};

struct containers {
    struct engine_api api;
    struct contained *all; /* by node and service */
    const char *compose;   /* the path of its file, or nullptr */
    struct ledger_entry project_entry;
    struct held_rule *rules;
    struct timespec since; /* of the logs */
};

/* These four may be called where there are no containers. */
int real_containers_open(struct real *real, struct error *reterr);
int real_containers_watch(struct real *real, struct error *reterr);
void real_containers_finish(struct real *real);
/* nullptr if it is no container. */
struct contained *real_contained(const struct real *real, uint16_t node);

void real_containers_order(struct contained *contained, struct agent_order order);
/* Runs a program in a struct contained, with our standard output. Returns its exit status. */
int real_containers_execute(void *context, const char *const *words);

extern const struct supervisor_containers real_supervisor_containers;

/* container_rules.c: as those of struct injector_ops. */
int real_rules_drop(const struct real *real, uint32_t rule, uint16_t node,
                    const struct fault_parameters *parameters, struct error *reterr);
int real_rules_part(const struct real *real, uint32_t rule, const uint8_t *groups,
                    enum direction direction, struct error *reterr);
int real_rules_pass(const struct real *real, uint32_t rule, uint64_t *ret_packets,
                    struct error *reterr);
/* The container has a new network, in which no rule holds. */
void real_rules_outdate(struct contained *contained);
void real_rules_close(struct containers *containers);

#endif
