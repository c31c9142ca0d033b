/* Where nodes and services are: as clients see them, and where they listen themselves, which
   differs behind bascule-proxy and in networks of their own. It refuses to know who asks there.
   Addresses are IPv4 in host byte order. */
#ifndef BASCULE_WORLD_NETWORK_NODE_PLACES_H
#define BASCULE_WORLD_NETWORK_NODE_PLACES_H

#include "base/arena.h"
#include "base/error.h"
#include "scenario/scenario.h"
#include "world/network/node_networks.h"

#include <stddef.h>
#include <stdint.h>

struct node_place {
    const char *authority; /* "127.0.0.1:8080", or "example.org:9000" as the scenario names it */
    const char *host;      /* as the scenario names it; a certificate has to be for it */
    const char *url;       /* what a program can ask: "http://127.0.0.1:8080/v1" */
    const char *prefix;    /* before every path: "" or "/v1" */
    uint32_t address;
    uint16_t port; /* 0: a service that listens nowhere */
    bool is_tls;
    bool is_direct; /* authority is address and port, so that connections go there by themselves */
    const char *ipv6_authority; /* of "localhost", which may turn out to be [::1]; else nullptr */
    const char *ipv6_url;
    const uint32_t *inner_addresses; /* of a container, and a 0 after them; nullptr: not known */
    uint16_t inner_port;             /* there; 0: any */
};

struct node_places {
    struct node_place *seen;              /* by clients: nodes, services, and then client.direct */
    struct node_place *own;               /* nodes and services: where the process listens */
    const struct node_networks *networks; /* nullptr: none */
    size_t node_count;
    size_t process_count;
};

/* Names are looked up here and never again. Behind the proxy nodes hide on ports that are free now,
   unless they have networks of their own (networks, nullptr: none, must live on); an external node,
   which has its port already, is seen on such a port instead. -1 and the reason if a name is
   unknown or no port is free. */
int node_places_init(struct node_places *places, const struct scenario *scenario,
                     const struct node_networks *networks, bool behind_proxy, struct arena *arena,
                     struct error *reterr);

/* Returns where a process has to listen: a service on all addresses if nodes come from networks of
   their own. */
uint32_t node_places_listening(const struct node_places *places, uint16_t process);
/* Returns where one process reaches another. */
uint32_t node_places_reached(const struct node_places *places, uint16_t from, uint16_t to);

/* To be called when a process has begun and refuses connections: if it was to listen on "localhost"
   and does so on [::1] alone, its place is there from now on, for everybody. Returns false if not,
   or if a proxy or a network stands between. */
bool node_places_follow(const struct node_places *places, uint16_t process);

/* "127.0.0.1", "[::1]" */
const char *node_places_address_text(struct arena *arena, uint32_t address);

/* node NODE_NONE: client.direct. */
const struct node_place *node_places_seen(const struct node_places *places, uint16_t node);

#endif
