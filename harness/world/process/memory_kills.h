/* How many processes the kernel has ended for want of memory, by its own count for the control
   group of the harness and its programs. */
#ifndef BASCULE_WORLD_PROCESS_MEMORY_KILLS_H
#define BASCULE_WORLD_PROCESS_MEMORY_KILLS_H

#include <stdint.h>

/* root: "", or a folder with a copy of proc and sys. Returns false where the kernel does not tell:
   it does not count in the uppermost group, and old kernels count nowhere. */
bool memory_kills_count(const char *root, uint64_t *ret_count);

#endif
