/* The name server of a run, for the scenario's `names`. It exists only in the run's own namespaces,
   asks nobody else, and says of every other name that there is none. The only file that speaks
   ldns. */
#ifndef BASCULE_WORLD_NETWORK_RESOLVER_H
#define BASCULE_WORLD_NETWORK_RESOLVER_H

#include "ipc/loop.h"
#include "world/network/node_places.h"

struct resolver;

struct resolver_settings {
    struct arena *arena; /* outlives the resolver */
    struct loop *loop;
    const struct scenario *scenario;
    const struct node_places *places; /* with networks of the nodes */
    const char *folder;               /* private, for its files */
};

/* Programs that are started from now on ask it. Returns nullptr and the reason if that cannot be.
 */
struct resolver *resolver_new(const struct resolver_settings *settings, struct error *reterr);
/* Accepts nullptr, returns nullptr. */
struct resolver *resolver_free(struct resolver *resolver);

/* From now on the name leads to that node, with NODE_NONE nowhere. Returns how often its address
   was asked for since it was moved last. */
uint64_t resolver_move(struct resolver *resolver, const struct host *host, uint16_t node);

#endif
