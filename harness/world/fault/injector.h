/* Faults on nodes: a fault becomes signals, control messages and rules for packets, and is told as
   applied, effective and cleared only as each is seen. The same for every world, through functions
   that it is given; pure itself. It refuses to know when a fault is due, and clients. */
#ifndef BASCULE_WORLD_FAULT_INJECTOR_H
#define BASCULE_WORLD_FAULT_INJECTOR_H

#include "base/arena.h"
#include "base/nanos.h"
#include "scenario/scenario.h"
#include "world/process/proxy_link.h"
#include "world/process/supervisor.h"
#include "world/world.h"

#include <stdint.h>

/* A stub that was asked to terminate and has not ended by then is killed; a command has its own
   stop.within. */
#define INJECTOR_STOP_WITHIN (5 * NANOS_PER_S)

struct injector;

/* What the injector does to nodes and to the ways between them. Processes and orders behave as
   supervisor.h and proxy_link.h tell, rules for packets as packet_filter.h does. */
struct injector_ops {
    nanos (*now)(void *context); /* on the clock of all events */
    enum process_state (*state)(void *context, uint16_t node);
    void (*start)(void *context, uint16_t node);
    /* From its next start on the node runs the version of that upgrade, with FAULT_NONE its own.
       nullptr: nodes have no versions. */
    void (*choose_version)(void *context, uint16_t node, uint32_t fault);
    bool (*signal)(void *context, uint16_t node, int signal);
    /* Both: the order's sequence, 0 if it cannot be taken. */
    uint64_t (*order)(void *context, uint16_t node, struct control_order *order);
    uint64_t (*order_proxy)(void *context, struct proxy_order *order);
    uint64_t (*hits)(void *context, uint16_t node, uint32_t fault); /* of a fault of the answer */
    /* Returns whether a connection to the service had carried bytes. nullptr: there are no
       services. */
    bool (*is_used)(void *context, uint16_t service);
    int (*drop)(void *context, uint32_t rule, uint16_t node,
                const struct fault_parameters *parameters, struct error *reterr);
    /* As resolver_move. nullptr: there are no names. */
    uint64_t (*move_name)(void *context, const struct host *host, uint16_t node);
    /* groups: one a node. */
    int (*part)(void *context, uint32_t rule, const uint8_t *groups, enum direction direction,
                struct error *reterr);
    int (*pass)(void *context, uint32_t rule, uint64_t *ret_packets, struct error *reterr);
    /* As disks.h and private_folder.h tell. nullptr: no node is a program. */
    void (*spoil_disk)(void *context, uint32_t fault, uint16_t node);
    uint64_t (*mend_disk)(void *context, uint32_t fault, uint16_t node, uint64_t *ret_hidden);
    int (*empty_folder)(void *context, uint16_t node, struct error *reterr);
    /* Of a container; injector_see_connected follows. */
    void (*connect)(void *context, uint16_t node, bool wanted);
};

struct injector_settings {
    struct arena *arena; /* outlives the injector */
    const struct scenario *scenario;
    const struct injector_ops *ops;
    /* Events of kind FAULT_..., NODE and PROBLEM, with times of the clock of `ops`. */
    void (*report)(void *context, const struct world_event *event);
    void *context; /* of report and of `ops` */
};

struct injector *injector_new(const struct injector_settings *settings);

void injector_apply(struct injector *injector, uint32_t fault, uint16_t node);
void injector_clear(struct injector *injector, uint32_t fault, uint16_t node);

/* Every event of a process goes through here. */
void injector_see(struct injector *injector, const struct process_event *event);

/* And every event of the proxy. */
void injector_see_proxy(struct injector *injector, const struct proxy_event *event);

/* A fault of a disk has hit its first call. */
void injector_see_disk(struct injector *injector, uint32_t fault, uint16_t node);
void injector_see_connected(struct injector *injector, uint16_t node, nanos at, bool is_connected);

nanos injector_deadline(const struct injector *injector);
/* Kills what did not terminate in time, and parts the nodes that a partition was told to part. */
void injector_poll(struct injector *injector, nanos now);

/* Undoes what needs no new process: stopped nodes go on, behaviours are cleared (and tell their
   hits), whether they hold yet or not. injector_awaited: how many of them are still not over. */
void injector_release(struct injector *injector);
uint32_t injector_awaited(const struct injector *injector);
bool injector_is_restarting(const struct injector *injector);
/* From now on look-ups are no hits: our own questions cause them. */
void injector_end_callers(struct injector *injector);

#endif
