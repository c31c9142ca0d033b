/* Where attempts go, as libcurl wants to be told. */
#ifndef BASCULE_WORLD_HTTP_CLIENT_TARGET_H
#define BASCULE_WORLD_HTTP_CLIENT_TARGET_H

#include "base/arena.h"
#include "base/error.h"
#include "core/journal/journal.h"
#include "scenario/scenario.h"
#include "world/network/node_places.h"

#include <stddef.h>
#include <stdint.h>

struct curl_slist;

struct http_client_target {
    const struct node_place *place;
    struct curl_slist *connect_to; /* nullptr: where the URL says */
};

struct http_client_targets {
    struct http_client_target
        *items; /* nodes and services as seen, direct, then where they listen */
    size_t node_count;
    size_t process_count;
};

/* places nullptr: just as the scenario says. */
int http_client_targets_init(struct http_client_targets *targets, const struct scenario *scenario,
                             const struct node_places *places, struct arena *arena,
                             struct error *reterr);

/* The node as clients see it. NODE_NONE: client.direct. */
const struct http_client_target *http_client_targets_seen(const struct http_client_targets *targets,
                                                          uint16_t node);
/* Adds to the facts of a redirect where that address leads: to a node or service, or out of the
   scenario, as one does that cannot be read. */
void http_client_targets_follow(const struct http_client_targets *targets, const char *url,
                                struct answer_facts *facts);
/* Adds then whether it leads to just what that node was asked, under whichever of its names. `host`
   is that of the request, or nullptr. */
void http_client_mark_circle(const char *asked, const char *host, uint16_t node,
                             const char *location, struct answer_facts *facts);
/* Where the process listens. NODE_NONE: client.direct. */
const struct http_client_target *http_client_targets_own(const struct http_client_targets *targets,
                                                         uint16_t node);

#endif
