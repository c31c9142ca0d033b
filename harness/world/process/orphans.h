/* Orphans: processes that left the group and the session of their program, and become children of
   the harness once their parents are gone. A namespace lasts for all runs of its scenario, so they
   are ended after each run there, too.
   Linux only: by PR_SET_CHILD_SUBREAPER and /proc. One thread. */
#ifndef BASCULE_WORLD_PROCESS_ORPHANS_H
#define BASCULE_WORLD_PROCESS_ORPHANS_H

#include <sys/types.h>

/* To be called before anything is started: from then on orphans become our children. Returns false
   if there are children already, which somebody else left to us: theirs could not be told from
   ours. */
bool orphans_begin(void);

/* Kills and reaps every child but that one (0: none), and then its orphans, until none is left. It
   takes 2 s at most, even if the kernel cannot end one. */
void orphans_end(pid_t spared);

#endif
