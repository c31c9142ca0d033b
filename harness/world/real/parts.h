/* The inside of the real world, shared by its files. */
#ifndef BASCULE_WORLD_REAL_PARTS_H
#define BASCULE_WORLD_REAL_PARTS_H

#include "ipc/loop.h"
#include "world/exec/client.h"
#include "world/fault/event_queue.h"
#include "world/fault/injector.h"
#include "world/http/client.h"
#include "world/http/look_up.h"
#include "world/http/stream_client.h"
#include "world/network/node_networks.h"
#include "world/network/node_places.h"
#include "world/network/packet_filter.h"
#include "world/network/resolver.h"
#include "world/process/guardian.h"
#include "world/process/notifier.h"
#include "world/process/private_folder.h"
#include "world/process/proxy_link.h"
#include "world/process/supervisor.h"
#include "world/real/ability.h"
#include "world/real/arrivals/packets.h"
#include "world/real/real.h"
#include "world/real/served.h"
#include "world/tls/client.h"

#include <stdint.h>

struct real {
    struct world world;
    struct world_settings settings;
    struct real_programs programs;
    struct loop *loop;
    struct supervisor *supervisor;
    struct injector *injector;
    struct disks *disks;
    struct http_client *http;
    struct tls_client *tls;         /* nullptr: no address has https */
    struct stream_client *streams;  /* nullptr: the scenario has none */
    struct proxy_link *proxy;       /* nullptr: no fault on the wire */
    struct packet_filter *filter;   /* nullptr: no fault on packets */
    struct node_networks *networks; /* nullptr: no fault between nodes, and no names */
    struct resolver *resolver;      /* nullptr: no names */
    struct guardian *guardian;      /* nullptr: the kernel does its work */
    struct notifier *notifier;      /* nullptr: nobody is told of alerts */
    struct exec_client *client;     /* nullptr: the client is one of ours */
    struct containers *containers;  /* nullptr: the scenario has none */
    struct look_ups *look_ups;
    struct ability_asker *ability;
    struct served *served;           /* nullptr: the client's attempts are seen */
    struct arrival_reader *arrivals; /* nullptr: likewise */
    struct packet_tap *packets; /* nullptr: likewise, or logs tell enough, or none may be read */
    bool relays_only_watch;     /* no fault needs them */
    bool were_relays_used;
    nanos killed_at;             /* of any node, the last time */
    struct keeper_link *keepers; /* one an operation */
    nanos held_since;
    int held_signal;   /* the first that came; 0 */
    bool is_impatient; /* another one came */
    struct node_places places;
    struct private_folder folder;
    nanos t0;          /* CLOCK_MONOTONIC */
    bool ends_orphans; /* outside a PID namespace: every child that is left is of this run */
    bool prepared;
    bool released;
    bool interrupt_told;
    bool doubt;       /* a node will not become ready */
    bool was_stopped; /* some node was stopped at some time, and may hold requests */
    uint32_t not_ready;
    struct event_queue seen; /* CLOCK_MONOTONIC times */
};

/* real.c */
void real_tell(void *context, const struct world_event *event);
/* Also tells those parts of the world that depend on faults and on callers' answers. */
void real_tell_watchers(void *context, const struct world_event *told);
void real_problem(struct real *real, enum reason reason, const char *text);
/* A relay must not change what callers see of a dead node: they send a write elsewhere after a
   refusal, but not after a reset. So its port refuses them for as long as that of the node does. */
void real_mirror_port(const struct real *real, uint16_t node, enum proxy_order_kind kind);
void real_process_event(void *context, const struct process_event *event);
void real_proxy_event(void *context, const struct proxy_event *event);
/* Waits once, and takes what is ready; all of it where a deadline has passed. */
void real_turn(struct real *real, nanos until);

/* arrivals/relays.c: the proxy as a source of `arrivals`. The first returns by node what it
   has to tell. The last is asked at the end, while the nodes live. */
const uint16_t *real_tap_relays(struct real *real);
void real_read_relayed(struct real *real, const struct proxy_event *tapped);
bool real_were_relays_bypassed(const struct real *real);

/* open.c: everything that the scenario needs, started or not. */
int real_open(struct real *real, struct error *reterr);

/* What a client program asks to reach the node: "http://127.0.0.1:8080/v1". */
const char *real_node_url(const struct real *real, uint16_t node);

/* Reports an interrupt, once, as an event. */
void real_look_for_signal(struct real *real);

/* client.c: the client programs; all but the ops may be called where there are none. */
int real_client_open(struct real *real, struct error *reterr);
/* The nodes are ready: false if the client will not be. */
bool real_client_prepare(struct real *real);
void real_client_finish(struct real *real);
nanos real_give_request(struct world *world, const struct world_request *request);
void real_withdraw_request(struct world *world, uint16_t client, uint32_t request);
bool real_order_client(struct world *world, uint16_t client, enum client_order_kind order,
                       uint32_t fault, uint16_t node);

/* operations.c: the faults `run`; all may be called where there are none. */
int real_operations_open(struct real *real, struct error *reterr);
void real_operations_prepare(const struct real *real);
void real_operation_start(struct real *real, uint32_t fault);
/* The first signal goes to the commands, and interrupts the run only once they have ended. signal:
   the one that just came, or 0. Returns the one that interrupts now, or 0. */
int real_operations_hold_signal(struct real *real, int signal);
/* Ends what still runs, and undoes them. */
void real_operations_finish(struct real *real);
void real_operations_close(struct real *real);

/* injector_ops.c: what faults do to processes, proxy and packet filter; the context is the
   world. */
extern const struct injector_ops real_injector_ops;
/* Has anybody else a connection to the process, or had one so lately? */
bool real_is_port_used(const struct real *real, uint16_t process, nanos within);

/* last_newcomer.c */
struct event real_try_connection(struct world *world, uint16_t process,
                                 const struct traffic_request *get, nanos patience);

/* finish.c: collect, release and finish of world_ops. */
void real_collect(struct world *world, struct journal *journal);
void real_release(struct world *world);
void real_end_callers(struct world *world);
bool real_is_restarting(struct world *world);
bool real_is_resending(struct world *world, nanos within);
void real_finish(struct world *world, struct journal *journal);

#endif
