/* Starts programs as processes of their own group with clean signals and just the descriptors they
   shall have. */
#ifndef BASCULE_WORLD_PROCESS_SPAWN_H
#define BASCULE_WORLD_PROCESS_SPAWN_H

#include <sys/types.h>

/* Returns a copy of fd, which is closed, with a number so high that passing it to a child by number
   cannot replace another one. -1 and errno on failure. */
int spawn_lifted(int fd);

#define SPAWN_FD_FIRST 3

/* Starts one of our own programs. fds (all lifted) become SPAWN_FD_FIRST, SPAWN_FD_FIRST + 1 ... of
   the child; its standard input and output are /dev/null. Returns 0 or an errno. */
int spawn_helper(const char *program, const int *fds, int fd_count, pid_t *ret_pid);

/* A program of the user's. */
struct spawn_program {
    const char *program;            /* its path */
    const char *const *words;       /* argv, and a nullptr after them */
    const char *const *environment; /* NAME=VALUE each, and a nullptr after them */
    const char *folder;             /* where it runs; nullptr: here */
    int fds[3];                     /* standard input, output and error; -1: /dev/null */
};

/* The program has these three descriptors and no others. Returns 0 or an errno, which also tells of
   a program that cannot be run. */
int spawn_program(const struct spawn_program *what, pid_t *ret_pid);

/* To be called in a child that is forked and will run a program of the user's: it gets the limit on
   descriptors and the timer slack that this process had when it began. Spawned programs have them
   anyway. */
void spawn_restore_limits(void);

#endif
