/* From a scenario's nodes to their containers and ports, or to what is wrong with them. */
#ifndef BASCULE_WORLD_CONTAINER_FIND_H
#define BASCULE_WORLD_CONTAINER_FIND_H

#include "scenario/scenario.h"
#include "world/container/inspect.h"

/* Of a node with `container`, and of one with `service` once the project is up. */
int find_running(struct engine_api *api, const struct scenario *scenario, uint16_t node,
                 struct container *ret, struct error *reterr);
int find_service(struct engine_api *api, const char *project, const struct scenario *scenario,
                 uint16_t node, struct container *ret, struct error *reterr);

/* Both numbers are 0 where it has none and needs none. */
int find_port(struct arena *arena, const struct scenario *scenario, uint16_t node,
              const struct container *container, struct published_port *ret, struct error *reterr);

/* Fails unless the images of its upgrades are there, and one is another than that of this id.
   Returns 1 if it has an upgrade, else 0. */
int find_versions(struct engine_api *api, const struct scenario *scenario, uint16_t node,
                  const char *image_id, struct error *reterr);

/* Adds the mistakes that the engine can tell of before anything is started. */
void find_mistakes(struct arena *arena, const struct scenario *scenario,
                   struct diagnostics *diagnostics);

/* Returns what this machine lacks for the scenario's containers, or nullptr. */
const char *find_lack(struct arena *arena, const struct scenario *scenario);

#endif
