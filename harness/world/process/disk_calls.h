/* The system calls by which a program uses its disk, as seccomp_unotify(2) hands them over. It
   refuses to know faults. */
#ifndef BASCULE_WORLD_PROCESS_DISK_CALLS_H
#define BASCULE_WORLD_PROCESS_DISK_CALLS_H

#include "world/process/spawn.h"

#include <linux/seccomp.h>
#include <stdint.h>

enum {
    DISK_CALLS_SYNCS = 1 << 0,
    DISK_CALLS_WRITES = 1 << 1,
};

/* Returns 0 if this system lets us listen to calls, else an errno. */
int disk_calls_try(void);

/* Starts the program so that those calls wait for an answer on *ret_listener. Returns 0 or an
   errno. */
int disk_calls_spawn(unsigned calls, const struct spawn_program *program, pid_t *ret_pid,
                     int *ret_listener);

/* Returns 1 and the next call, 0 if none waits, and -1 if all processes have ended. */
int disk_calls_take(int listener, struct seccomp_notif *ret);
/* Makes the call fail with that errno. With 0 the kernel executes it. */
void disk_calls_answer(int listener, uint64_t id, int os_errno);

bool disk_calls_is_sync(const struct seccomp_notif *call);
/* Is it hidden which file it writes, as that of a process which is not dumpable is from all but
   root? */
bool disk_calls_is_hidden(int listener, const struct seccomp_notif *call);
/* Would this write make a file below the folder longer? */
bool disk_calls_needs_room(const struct seccomp_notif *call, const char *folder);

#endif
