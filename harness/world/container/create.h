/* Containers that we make ourselves: of an image, and in place of another one. No image is
   pulled. */
#ifndef BASCULE_WORLD_CONTAINER_CREATE_H
#define BASCULE_WORLD_CONTAINER_CREATE_H

#include "scenario/scenario.h"
#include "world/container/inspect.h"

/* Returns what the engine knows of the image, or nullptr. */
json_t *create_find_image(struct engine_api *api, const char *image, struct error *reterr);

/* Starts the node's container in the project's network, where it has the node's name. */
int create_of_image(struct engine_api *api, const char *project, const struct scenario_node *node,
                    struct container *ret, struct error *reterr);

/* Starts a container of that image in place of one that has ended, which stays under another name.
   model: what `inspect` said of the node's first container while it ran; chosen: see chosen.h. */
int create_in_place(struct engine_api *api, const json_t *model, const json_t *chosen,
                    const char *image, struct container *container, struct error *reterr);

#endif
