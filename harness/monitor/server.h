/* The web server of the monitor, on loopback. It knows who may ask, and nothing of what it
   tells. */
#ifndef BASCULE_MONITOR_SERVER_H
#define BASCULE_MONITOR_SERVER_H

#include "base/arena.h"
#include "base/error.h"

#include <jansson.h>

/* POST /VERB?what=WHAT&node=NODE; what is missing is "". */
struct monitor_order {
    const char *verb;
    const char *what;
    const char *node;
};

/* Returns the answer, which has the member "refused" if nothing was done. */
typedef json_t *(*monitor_obey)(void *context, const struct monitor_order *order);

struct monitor_server;

/* Returns nullptr on failure. port 0: a free one. */
struct monitor_server *monitor_server_new(struct arena *arena, uint16_t port, monitor_obey obey,
                                          void *context, struct error *reterr);
void monitor_server_free(struct monitor_server *server);

/* Returns the address of the page, with the token. */
const char *monitor_server_url(const struct monitor_server *server);

/* Takes the state over. Readers get it next; one that is behind skips those in between. */
void monitor_server_tell(struct monitor_server *server, json_t *state);

/* Does what can be done without waiting. */
void monitor_server_run(struct monitor_server *server);

#endif
