/* What the engine says of one container, as plain data that can be sent to another process; and
   what the kernel says of its sockets. */
#ifndef BASCULE_WORLD_CONTAINER_INSPECT_H
#define BASCULE_WORLD_CONTAINER_INSPECT_H

#include "world/container/api.h"

#include <netinet/in.h>
#include <sys/types.h>

#define CONTAINER_TEXT_MAX     256
#define CONTAINER_NETWORKS_MAX 16
#define CONTAINER_PORTS_MAX    64

struct published_port {
    uint16_t inner;
    uint16_t outer;
};

struct container {
    char id[CONTAINER_TEXT_MAX];
    char name[CONTAINER_TEXT_MAX];
    char image[CONTAINER_TEXT_MAX];
    char image_id[CONTAINER_TEXT_MAX];
    char version[CONTAINER_TEXT_MAX];               /* as a label of the image has it, or "" */
    char started[CONTAINER_TEXT_MAX];               /* tells one life from the next */
    uint32_t addresses[CONTAINER_NETWORKS_MAX + 1]; /* in host byte order, and a 0 after them */
    char addresses_v6[CONTAINER_NETWORKS_MAX][INET6_ADDRSTRLEN]; /* or "" */
    struct published_port ports[CONTAINER_PORTS_MAX];            /* of TCP */
    size_t port_count;
    pid_t pid; /* 0: its processes cannot be seen from here */
    int exit_status;
    bool runs; /* paused or not */
    bool is_paused;
    bool is_ending;  /* Podman: it does not run, and is not yet cleared away */
    bool is_on_host; /* on its network */
    bool is_guest;   /* on the network of another container */
    bool was_out_of_memory;
    bool vanishes; /* when it ends */
};

void container_read(struct container *ret, const json_t *inspected);
/* name: or its id, which may be that of *ret. */
int container_inspect(struct engine_api *api, const char *name, struct container *ret,
                      struct error *reterr);

/* Does it listen on that inner port (0: on any), and is somebody else connected to one on which it
   listens? Both are false without a pid. */
bool container_listens(const struct container *container, uint16_t port);
bool container_is_used(const struct container *container);

#endif
