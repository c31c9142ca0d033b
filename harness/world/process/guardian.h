/* The guardian: a small process that waits for the end of the harness, however it comes, and then
   kills every process group that it was told of, stopped members too. It is needed where the kernel
   does not do so, that is outside a PID namespace of our own. A process that left its group
   (setsid, setpgid) escapes it, and so does what a process starts in the microseconds before the
   guardian is told of it. While the harness lives orphans.h ends those; after its SIGKILL nobody
   does. One thread. */
#ifndef BASCULE_WORLD_PROCESS_GUARDIAN_H
#define BASCULE_WORLD_PROCESS_GUARDIAN_H

#include "base/error.h"

#include <stddef.h>
#include <sys/types.h>

struct guardian;

/* Returns false where the kernel ends all our processes when this one ends. */
bool guardian_is_needed(void);

/* Forks it: into a session of its own, deaf to signals that end programs in good order, with
   nothing of ours open. group_max: groups that live at the same time. folder: it removes that, too,
   once the groups are gone; nullptr: none. heal: it calls that last of all; nullptr: nothing.
   nullptr and the reason on failure. */
struct guardian *guardian_new(size_t group_max, const char *folder, void (*heal)(pid_t harness),
                              struct error *reterr);
/* Ends and reaps it; groups that it still knows are left alone. Accepts nullptr, returns nullptr.
 */
struct guardian *guardian_free(struct guardian *guardian);

/* 0 of nullptr. */
pid_t guardian_pid(const struct guardian *guardian);

/* After guardian_add the group dies with the harness. guardian_ended is to be called when its
   leader is reaped. Both accept nullptr and then do nothing. */
void guardian_add(struct guardian *guardian, pid_t group);
void guardian_ended(struct guardian *guardian, pid_t group);

#endif
