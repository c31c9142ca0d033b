/* The inside of the injector, shared by its files: one fault on one node, and how it is told of. */
#ifndef BASCULE_WORLD_FAULT_INJECTOR_PARTS_H
#define BASCULE_WORLD_FAULT_INJECTOR_PARTS_H

#include "world/fault/injector.h"

enum injection_stage {
    STAGE_EXIT,     /* waits for the process to end */
    STAGE_STOP,     /* waits to see it stopped */
    STAGE_ACK,      /* waits for the stub's or the proxy's word that it is set */
    STAGE_GATHER,   /* a partition: waits until the fault's other targets are told, too */
    STAGE_HOLDS,    /* effective */
    STAGE_START,    /* waits for the node to be ready again */
    STAGE_CONTINUE, /* waits to see it continued */
    STAGE_CLEAR,    /* waits for the word that it is cleared */
    STAGE_OVER,
};

/* One fault on one node. */
struct injection {
    struct injection *next; /* in order of application */
    uint32_t fault;
    uint16_t node;
    enum injection_stage stage;
    uint64_t sequence;     /* of the order whose ACK is awaited */
    uint64_t set_sequence; /* of the order that set the behaviour: its ACK may come after that to
                              clear */
    nanos kill_at;         /* it did not terminate: NANOS_NEVER when no such wait is on */
    uint64_t look_ups;     /* a name: those that it answered */
    uint32_t version;      /* an upgrade: what it chose for the node */
    bool was_up;
    bool was_used; /* a service, when the fault came */
    bool has_rule; /* a partition: its number is that of the rule for all targets of the fault */
    bool effective_told;
    bool continue_when_stopped; /* the end of a pause came before it was seen: a continuation would
                                   take back the stop itself */
    bool wants_start;           /* it is a restart, or one followed it, or its `for` is over */
};

struct injector {
    struct injector_settings settings;
    struct injection *first;
    struct injection **last;
    bool *died; /* by process: it ended without a fault, and was not started since */
    bool are_callers_gone;
};

/* injection.c */

nanos injector_now(const struct injector *injector);
enum process_state injector_node_state(const struct injector *injector, uint16_t node);
void injector_node_start(const struct injector *injector, uint16_t node);
void injector_node_signal(const struct injector *injector, uint16_t node, int signal);
uint64_t injector_node_order(const struct injector *injector, uint16_t node,
                             struct control_order *order);

/* Returns the kind of what is really done: a flap is the kill or the pause of its phases. */
enum fault_kind injection_kind(const struct injector *injector, const struct injection *injection);
bool injection_is_answer(const struct injector *injector, const struct injection *injection);
/* Returns whether the fault is one of the network or the disk, which outlasts the node's
   process. */
bool injection_is_between(const struct injector *injector, const struct injection *injection);
/* Returns the hits so far of a fault of the answer, else 0. */
uint64_t injection_hits(const struct injector *injector, const struct injection *injection);
void injection_applied(struct injector *injector, const struct injection *injection, nanos at);
/* Reports it once, however often this is called. */
void injection_effective(struct injector *injector, struct injection *injection, nanos at,
                         enum confirmed_by by);
void injection_over(struct injector *injector, struct injection *injection, nanos at,
                    enum confirmed_by by, uint64_t hits);
void injection_failed(struct injector *injector, struct injection *injection, const char *text);

/* injector.c */

/* Gives the stub the order. Returns its sequence, or 0 if the node could not take it. */
uint64_t injector_order_set(struct injector *injector, const struct injection *injection);

/* Starts the node, which is down, unless another fault that ended it is still to hold. */
void injector_start_unless_held(struct injector *injector, struct injection *injection);

/* Ends a pause; over when the kernel says so. */
void injector_continue(struct injector *injector, struct injection *injection);

/* injector_network.c: faults between client and node, by the proxy and by the packet filter. */
void wire_apply(struct injector *injector, struct injection *injection);
void wire_clear(struct injector *injector, struct injection *injection);
void packets_apply(struct injector *injector, struct injection *injection);
void packets_clear(struct injector *injector, struct injection *injection);
uint32_t packets_rule(const struct injector *injector, const struct injection *injection);

/* injector_disk.c */
void disk_apply(struct injector *injector, struct injection *injection);
void disk_clear(struct injector *injector, struct injection *injection);
/* Empties the folder of a node that is down, if the fault asks for that. */
void disk_lose_data(struct injector *injector, struct injection *injection);

/* injector_disconnect.c */
void disconnect_apply(struct injector *injector, struct injection *injection);
void disconnect_clear(struct injector *injector, struct injection *injection);

/* injector_name.c */
void name_apply(struct injector *injector, struct injection *injection);
void name_clear(struct injector *injector, struct injection *injection);

/* injector_partition.c: faults between nodes, by the packet filter. One rule for all targets of a
   fault, so it waits for the next poll. */
void partition_apply(struct injector *injector, struct injection *injection);
void partition_clear(struct injector *injector, struct injection *injection);
bool partition_is_due(const struct injector *injector);
void partition_poll(struct injector *injector);

#endif
