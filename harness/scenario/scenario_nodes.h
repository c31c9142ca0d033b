/* Who can answer: the nodes and services of a scenario, as plain data. A part of scenario.h. */
#ifndef BASCULE_SCENARIO_SCENARIO_NODES_H
#define BASCULE_SCENARIO_SCENARIO_NODES_H

#include "base/error.h"
#include "base/nanos.h"
#include "scenario/stub_capacity.h"
#include "scenario/stub_routes.h"

#include <stddef.h>
#include <stdint.h>

#define NODE_NONE UINT16_MAX

struct stub_settings {
    struct stub_capacity capacity;
    nanos latency;     /* of every answer */
    nanos start_delay; /* before it listens */
    nanos copy;        /* it reads the values of a register as they were so long ago */
    nanos idle_close;  /* an idle connection is closed after this; NANOS_NEVER: not */
    nanos exit_after;  /* the stub ends by itself this long after it is ready; NANOS_NEVER: not. For
                          canaries */
    uint32_t backlog;  /* of listen(2) */
    uint32_t missing_ppm; /* of the answers to GET and HEAD: an honest 404 */
    bool tls;
    struct stub_routes routes;
};

/* An argument vector, never a line for a shell. "$(port)", "$(name)", "$(dir)", "$(address)" and
   "$(address.NODE)" in it are replaced when it is run (world/command_line.h). */
struct command_line {
    const char *const *words; /* and a nullptr after them */
    size_t count;             /* 0: none */
    struct source_at at;      /* of the program */
};

struct environment_variable {
    const char *name;
    const char *value; /* nullptr: the harness's own value of that name, which is never recorded */
    struct source_at at;
};

enum node_kind {
    NODE_STUB,     /* the built-in one */
    NODE_COMMAND,  /* a program of the user's, started and stopped by the harness */
    NODE_EXTERNAL, /* runs already; the harness neither starts nor stops it */
    NODE_CONTAINER,
};

/* Which container a node is: exactly one of the three texts is there. Its port is known only when
   the engine was asked, and is then written into the node (world/container/find.c). */
struct container_settings {
    const char *name;    /* it runs already, and is left as it was found */
    const char *image;   /* it is made for the run, with the node's command and env */
    const char *service; /* of the scenario's compose project */
    uint32_t inner_port; /* of an image; 0: not given */
    uint16_t given_port; /* of the other two: `port` as it was written; 0: it was not */
};

/* When a process counts as ready. */
struct ready_settings {
    const char *http; /* this path answers 2xx; nullptr: the port accepts a connection */
    nanos within;
};

struct stop_settings {
    int signal;
    nanos within; /* then it is killed */
};

/* Where a node or a load balancer is asked. */
struct scenario_url {
    const char *text; /* as written, without a slash at its end */
    const char *host; /* a name in small letters or a numeric IPv4 address, or "[::1]"; "127.0.0.1"
                         unless a URL says otherwise */
    const char *prefix; /* before every path: "" or "/v1" */
    bool is_tls;        /* https */
    uint16_t port;
    struct source_at at; /* no line where nothing was written */
};

static inline const char *scenario_scheme(bool is_tls)
{
    return is_tls ? "https://" : "http://";
}

#define HOST_NOWHERE "nowhere"

/* An entry of `names`: what the resolver of the run answers until a fault moves it. */
struct host {
    const char *name; /* in small letters, without a dot at its end */
    nanos ttl;
    uint16_t node;
};

struct tls_file {
    const char *path; /* first; as written, from the scenario's folder; nullptr: none */
    struct source_at at;
};

/* How the harness itself asks over HTTPS. */
struct tls_settings {
    struct tls_file ca;
    struct tls_file cert;
    struct tls_file key;
    bool trusts_anybody; /* verify: false */
};

/* A node, or a service: a process that is no target of the client (a load balancer). */
struct scenario_node {
    const char *name;
    enum node_kind kind;
    uint16_t port; /* url.port; 0: a service without one, which is ready once it runs */
    bool may_end;  /* by itself, once a fault has come: that casts no doubt on a run */
    struct scenario_url url;
    struct container_settings container;    /* NODE_CONTAINER */
    struct stub_settings stub;              /* NODE_STUB */
    struct command_line command;            /* NODE_COMMAND, as the rest */
    const struct environment_variable *env; /* besides PATH, HOME, LANG and TMPDIR */
    size_t env_count;
    const char *cwd; /* as written, from the scenario's folder; nullptr: that folder */
    struct source_at cwd_at;
    struct ready_settings ready;
    struct stop_settings stop;
    struct source_at at;
};

/* Is it the scenario that chooses its port? */
static inline bool node_takes_any_port(const struct scenario_node *node)
{
    return node->kind == NODE_CONTAINER ? node->container.image != nullptr
                                        : node->kind != NODE_EXTERNAL;
}

#endif
