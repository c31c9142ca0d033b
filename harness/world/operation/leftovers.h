/* The processes below this one, as /proc tells them. */
#ifndef BASCULE_WORLD_OPERATION_LEFTOVERS_H
#define BASCULE_WORLD_OPERATION_LEFTOVERS_H

#include <sys/types.h>

/* Returns one that is still at work, or 0. A process that listens on a socket is a server, and
   neither it nor its children are at work; nor is one that has only such children (npm start). */
pid_t leftovers_find_busy(void);

/* Sends the signal to a process and to all below it. */
void leftovers_signal(pid_t pid, int signal);

#endif
