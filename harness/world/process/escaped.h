/* What a program of the user's has started in another process group or session gets no signal of
   its group. A stop and an end have to reach it all the same. */
#ifndef BASCULE_WORLD_PROCESS_ESCAPED_H
#define BASCULE_WORLD_PROCESS_ESCAPED_H

#include <stdint.h>
#include <sys/types.h>

enum { FAMILY_MAX = 4096 };

/* Descendants that are outside of the group, or another user's. Their numbers may be given to
   strangers, so they are held by pidfd. All is zero while there are none. */
struct escaped_processes {
    int pidfds[FAMILY_MAX];
    size_t count;
    bool lacks_some;
};

/* Adds those of this moment. Once the leader has ended nobody can find them. That takes time, in
   which a program that is to be killed must not serve or fork: `freezes` stops all that is met. */
void escaped_find(struct escaped_processes *escaped, pid_t leader, bool freezes);
void escaped_signal(const struct escaped_processes *escaped, int signal);
bool escaped_have_ended(const struct escaped_processes *escaped);
/* Returns nullptr if all have ended or can be killed, or else who goes on, for a sentence. */
const char *escaped_from_end(const struct escaped_processes *escaped);
/* Kills what is left of them. */
void escaped_done(struct escaped_processes *escaped);

/* The one is called after the group has got SIGSTOP, the other before it gets SIGCONT. */
void escaped_stop(pid_t leader);
void escaped_continue(pid_t leader);
/* Returns nullptr if the whole program is stopped, or else who goes on, for a sentence. leader: the
   group's first process; port: where the program listens, 0: nowhere. */
const char *escaped_from_stop(pid_t leader, uint16_t port);

#endif
