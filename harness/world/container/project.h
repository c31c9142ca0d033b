/* All that is made for a run, by Compose or of an image, carries the label of one project. That has
   a name of ours, so that taking it down never touches the user's own containers or volumes. */
#ifndef BASCULE_WORLD_CONTAINER_PROJECT_H
#define BASCULE_WORLD_CONTAINER_PROJECT_H

#include "world/container/api.h"
#include "world/process/guardian.h"

#define PROJECT_LABEL "com.docker.compose.project"
#define SERVICE_LABEL "com.docker.compose.service"

struct project {
    const char *name;
    const char *file;          /* of Compose */
    const char *log;           /* for what Compose says; nullptr: that goes to our stderr */
    struct guardian *guardian; /* nullptr: none */
};

/* The name is always the same for one file, so that the images that are built do not pile up. */
const char *project_name(struct arena *arena, const char *file);

/* Returns the first words of a call of Compose and a nullptr after them, or nullptr if there is
 * none. */
const char *const *project_find_compose(struct engine_api *api, struct error *reterr);

/* A pending signal that interrupts a run ends the wait. */
int project_up(struct engine_api *api, const struct project *project, struct error *reterr);

/* Returns the list of its containers in the order of their names, or nullptr. */
json_t *project_containers(struct engine_api *api, const char *name, struct error *reterr);

/* Stops and removes its containers, networks and volumes. */
int project_remove(struct engine_api *api, const char *name, struct error *reterr);

#endif
