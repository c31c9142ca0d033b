/* The agent of one container: a side process that makes the calls to the engine, one after the
   other, since a call may take half a second and a turn must not. It tells what `inspect` says
   afterwards, and looks from time to time whether the container still runs. */
#ifndef BASCULE_WORLD_CONTAINER_AGENT_H
#define BASCULE_WORLD_CONTAINER_AGENT_H

#include "base/nanos.h"
#include "world/container/inspect.h"

enum agent_verb {
    AGENT_START,  /* Of one that runs it only tells. */
    AGENT_SIGNAL, /* SIGSTOP is `pause`, SIGCONT `unpause`, SIGTERM `stop`. */
    AGENT_DISCONNECT,
    AGENT_CONNECT,
};

struct agent_order {
    enum agent_verb verb;
    int signal;
    const char
        *image; /* START: as another version, whose name is older than the fork; nullptr: its own */
};

enum agent_news_kind {
    AGENT_STARTED,
    AGENT_LISTENS, /* or nobody can tell */
    AGENT_EXITED,
    AGENT_PAUSED,
    AGENT_UNPAUSED,
    AGENT_DISCONNECTED,
    AGENT_CONNECTED,
    AGENT_USED, /* Somebody is connected to it. */
    AGENT_UNUSED,
    AGENT_FAILED,
};

struct agent_news {
    nanos at;
    enum agent_news_kind kind;
    struct container container;
    struct error error; /* FAILED */
};

struct agent_settings {
    struct engine_api *api;
    const struct container *container;
    const json_t *chosen; /* the settings that an upgrade has to keep; nullptr: there is none */
    struct published_port port;
    nanos stop_within;
    bool is_server; /* It will listen, if only on a port that is not published. */
    bool tells_use; /* The kernel takes too long for that to be asked in a turn. */
    int lock_fd;    /* of the ledger: nobody heals while a call is under way */
};

/* The work of a side process, whose context are the settings. */
void agent_work(void *context, int fd);

#endif
