/* A container leaves its networks, and joins them again as it was. Left to itself it would come
   back with another address and without its aliases. */
#ifndef BASCULE_WORLD_CONTAINER_NETWORKS_H
#define BASCULE_WORLD_CONTAINER_NETWORKS_H

#include "world/container/api.h"

/* Returns its endpoints by the names of their networks, or nullptr. */
json_t *networks_of(struct engine_api *api, const char *id, struct error *reterr);

/* Returns what asks for an endpoint like that one; is_pinned: with its very addresses. */
json_t *networks_wish(const json_t *endpoint, bool is_pinned);

int networks_leave(struct engine_api *api, const char *id, json_t *networks, struct error *reterr);
/* Joins those in which it is not. Returns how many that were, or -1. */
int networks_join(struct engine_api *api, const char *id, json_t *networks, struct error *reterr);

#endif
