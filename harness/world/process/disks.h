/* The disks of programs. A program whose disk may get a fault is started under a seccomp filter, by
   which the kernel hands its syncs to us, and its writes too if the disk is to be full. Each such
   call waits until we let it go on, or make it fail:

     program    fdatasync ─────────── waits ───────────> is executed
     harness        └─ told ── how: hang ── `for` is over ─┘

   That needs no privilege, and holds for static programs and for all that a program starts. */
#ifndef BASCULE_WORLD_PROCESS_DISKS_H
#define BASCULE_WORLD_PROCESS_DISKS_H

#include "base/arena.h"
#include "ipc/loop.h"
#include "scenario/scenario.h"
#include "world/process/spawn.h"

struct disks_settings {
    struct loop *loop;
    struct arena *arena; /* outlives the disks */
    const struct scenario *scenario;
    const char *folder; /* "$(dir)" */
    /* A fault has hit its first call on that node. */
    void (*report)(void *context, uint32_t fault, uint16_t node);
    void *context;
};

struct disks;

struct disks *disks_new(const struct disks_settings *settings);
/* Accepts nullptr. The programs must have ended, since their calls fail from here on. */
void disks_free(struct disks *disks);

/* Does what spawn_program does, under the filter if the node needs one. Accepts nullptr. */
int disks_spawn(struct disks *disks, uint16_t node, const struct spawn_program *program,
                pid_t *ret_pid);

/* A fault belongs to the node, and so holds for a process that is started later, too. Its end
   returns how many calls it hit, and of how many writes the file was hidden. */
void disks_begin_fault(struct disks *disks, uint32_t fault, uint16_t node);
uint64_t disks_end_fault(struct disks *disks, uint32_t fault, uint16_t node, uint64_t *ret_hidden);

/* Calls that have waited long enough go on in disks_poll, which is due at the deadline. */
nanos disks_deadline(const struct disks *disks);
void disks_poll(struct disks *disks, nanos now);

#endif
