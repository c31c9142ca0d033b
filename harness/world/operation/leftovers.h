/* The processes below this one, as /proc tells them. */
#ifndef BASCULE_WORLD_OPERATION_LEFTOVERS_H
#define BASCULE_WORLD_OPERATION_LEFTOVERS_H

#include <stddef.h>
#include <sys/types.h>

enum { LEFTOVERS_SERVERS_MAX = 256 };

/* Processes that were seen to listen. One that closes its port and lives on is a server still. */
struct known_servers {
    pid_t pids[LEFTOVERS_SERVERS_MAX];
    size_t count;
};

/* Returns one that is still at work, or 0. A process that listens on a socket is a server, and
   neither it nor its children are at work; nor is one that has only such children (npm start).
   The servers that it finds are added to `known`, which may be nullptr. */
pid_t leftovers_find_busy(struct known_servers *known);

/* Sends the signal to a process and to all below it. */
void leftovers_signal(pid_t pid, int signal);

#endif
