/* The Docker Engine API over a Unix socket, which Podman speaks too. Every call waits for its
   answer. Paths carry no version, so that each engine takes its own. */
#ifndef BASCULE_WORLD_CONTAINER_API_H
#define BASCULE_WORLD_CONTAINER_API_H

#include "base/arena.h"
#include "base/error.h"

#include <jansson.h>

#define API_NOT_FOUND 404

struct engine_api {
    struct arena *arena;
    const char *socket;
    long more_s; /* than is usual, that a call may take */
    long status; /* of the last answer; 0: there was none */
};

enum api_presence {
    API_THERE,
    API_ABSENT,
    API_UNUSABLE,
};

/* Takes what DOCKER_HOST names, else the first of the usual places where somebody listens. */
enum api_presence api_find(struct engine_api *ret, struct arena *arena, struct error *reterr);

/* The line is like "POST /containers/x/pause". The body may be nullptr, and is taken over. Returns
   the answer, which is JSON's null if there is none, or nullptr and the engine's words. */
[[gnu::format(printf, 4, 5)]]
json_t *api_ask(struct engine_api *api, json_t *body, struct error *reterr, const char *line, ...);

/* For calls whose answer is of no interest: releases it, and returns 0, or -1 of nullptr. */
int api_done(json_t *answer);

/* Writes the output of a container, which is the answer, to the descriptor as it comes. */
int api_pour(struct engine_api *api, json_t *body, int fd, const char *line, struct error *reterr);

/* A member of a member, as "State/Pid"; nullptr, or "" as a text, where there is none. */
json_t *api_get(const json_t *value, const char *path);
const char *api_text(const json_t *value, const char *path);

#endif
