/* What the kernel calls a process, for messages that name one. */
#ifndef BASCULE_FILE_PROCESS_NAME_H
#define BASCULE_FILE_PROCESS_NAME_H

#include <sys/types.h>

/* Writes the name of its program, if that can be read. */
void process_name_read(pid_t pid, char *name, int size);

#endif
