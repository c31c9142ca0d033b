/* Packets that vanish: rules of the kernel's filter in the run's own network namespace, with a
   count of what each dropped. Only to be used inside isolation_fork. The only file that speaks
   libnftables. */
#ifndef BASCULE_WORLD_NETWORK_PACKET_FILTER_H
#define BASCULE_WORLD_NETWORK_PACKET_FILTER_H

#include "base/error.h"
#include "scenario/scenario.h"
#include "world/network/node_networks.h"

#include <stdint.h>

struct packet_filter;

/* Tries whether the kernel and the library let us drop packets and count them, with rules that hit
   nothing and are taken away again. Returns -1 and the reason if not. Loss needs one more module
   of the kernel. */
int packet_filter_try(bool with_loss, struct error *reterr);

/* nullptr and the reason if the kernel or the library does not let us. */
struct packet_filter *packet_filter_new(struct error *reterr);
/* The same for a network that outlives us: the rules go with the filter, or with this process. */
struct packet_filter *packet_filter_new_owned(struct error *reterr);
int packet_filter_run(struct packet_filter *filter, const char *commands, struct error *reterr);
/* Removes every rule; accepts nullptr, returns nullptr. */
struct packet_filter *packet_filter_free(struct packet_filter *filter);

/* What tells the packets of one node from all others. What is nullptr or 0 is not looked at. */
struct packet_filter_way {
    const char *interface; /* where they come in */
    uint32_t address;
    uint16_t port; /* of TCP */
};

/* From its return on, the node's packets are dropped without an answer, on established connections
   too, as `between` and `direction` of the parameters say. of_ppm is a share of the connections,
   chosen by the client's port, so that all packets of one share its fate; ratio_ppm is the chance
   of each packet. number tells the rules apart; one a fault and node. */
int packet_filter_drop(struct packet_filter *filter, uint32_t number,
                       const struct packet_filter_way *ways, size_t way_count,
                       const struct fault_parameters *parameters, struct error *reterr);

/* Who may exchange packets with whom: the groups of nodes, each node with a network of its own. */
struct packet_filter_parts {
    const struct node_networks *networks;
    const uint8_t *groups; /* one a node; GROUP_NONE: may talk to all */
    uint16_t node_count;
    enum direction direction; /* IN: only packets to group 0 are dropped; OUT: only those from it */
};

/* From its return on, packets between nodes of different groups are dropped, without an answer,
   on established connections too. number: as above. */
int packet_filter_part(struct packet_filter *filter, uint32_t number,
                       const struct packet_filter_parts *parts, struct error *reterr);

/* Takes the rules of that number away and returns in *ret_packets how many packets they dropped. */
int packet_filter_pass(struct packet_filter *filter, uint32_t number, uint64_t *ret_packets,
                       struct error *reterr);

#endif
