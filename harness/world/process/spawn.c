/* Starts programs by posix_spawn, and undoes for them what this process changed for itself. */
#include "world/process/spawn.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <spawn.h>
#include <stdint.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <unistd.h>

#define CHILD_FD_MIN 16 /* above the descriptors that the child gets by number */

int spawn_lifted(int fd)
{
    int high = fcntl(fd, F_DUPFD_CLOEXEC, CHILD_FD_MIN);
    int kept_errno = errno;
    close(fd);
    errno = kept_errno;
    return high;
}

/* The limit on descriptors that this process had when it began. A server of the user's shall run
   out of them where it would without us, however far we have raised the limit since. */
static struct rlimit descriptors_at_start;
/* The same for how exactly timers wake: the loop wants it finer. */
static int slack_at_start;

[[gnu::constructor]] static void note_limits(void)
{
    (void)getrlimit(RLIMIT_NOFILE, &descriptors_at_start);
    slack_at_start = prctl(PR_GET_TIMERSLACK);
}

static void set_slack(int slack_ns)
{
    if (slack_ns > 0) {
        (void)prctl(PR_SET_TIMERSLACK, (unsigned long)slack_ns);
    }
}

void spawn_restore_limits(void)
{
    set_slack(slack_at_start);
    struct rlimit limit = {.rlim_cur = 0};
    if (getrlimit(RLIMIT_NOFILE, &limit) == 0) {
        limit.rlim_cur = descriptors_at_start.rlim_cur;
        (void)setrlimit(RLIMIT_NOFILE, &limit);
    }
}

struct spawn_plan {
    posix_spawn_file_actions_t actions;
    posix_spawnattr_t attributes;
};

/* Signals that are blocked or ignored here are neither in the program. */
static void plan_init(struct spawn_plan *plan)
{
    sigset_t none;
    sigset_t all;
    sigemptyset(&none);
    sigfillset(&all);
    posix_spawn_file_actions_init(&plan->actions);
    posix_spawnattr_init(&plan->attributes);
    posix_spawnattr_setpgroup(&plan->attributes, 0);
    posix_spawnattr_setsigmask(&plan->attributes, &none);
    posix_spawnattr_setsigdefault(&plan->attributes, &all);
    posix_spawnattr_setflags(&plan->attributes, POSIX_SPAWN_SETPGROUP | POSIX_SPAWN_SETSIGMASK |
                                                    POSIX_SPAWN_SETSIGDEF);
}

static void plan_done(struct spawn_plan *plan)
{
    posix_spawnattr_destroy(&plan->attributes);
    posix_spawn_file_actions_destroy(&plan->actions);
}

/* posix_spawn does not change the words, but is declared as if it did. */
static char *const *unchanged(const char *const *words)
{
    return (char *const *)(uintptr_t)words;
}

/* posix_spawn gives our own limits to the program, so they are lowered meanwhile. Descriptors
   beyond the limit stay open. */
static int start(const char *program, const struct spawn_plan *plan, const char *const *words,
                 char *const *environment, pid_t *ret_pid)
{
    struct rlimit own;
    bool is_known = getrlimit(RLIMIT_NOFILE, &own) == 0;
    int own_slack = prctl(PR_GET_TIMERSLACK);
    spawn_restore_limits();
    int failure = posix_spawn(ret_pid, program, &plan->actions, &plan->attributes, unchanged(words),
                              environment);
    if (is_known) {
        (void)setrlimit(RLIMIT_NOFILE, &own);
    }
    set_slack(own_slack);
    return failure;
}

int spawn_helper(const char *program, const int *fds, int fd_count, pid_t *ret_pid)
{
    struct spawn_plan plan;
    plan_init(&plan);
    posix_spawn_file_actions_addopen(&plan.actions, STDIN_FILENO, "/dev/null", O_RDONLY, 0);
    posix_spawn_file_actions_addopen(&plan.actions, STDOUT_FILENO, "/dev/null", O_WRONLY, 0);
    for (int i = 0; i < fd_count; i++) {
        posix_spawn_file_actions_adddup2(&plan.actions, fds[i], SPAWN_FD_FIRST + i);
    }
    posix_spawn_file_actions_addclosefrom_np(&plan.actions, SPAWN_FD_FIRST + fd_count);
    const char *const words[] = {program, nullptr};
    int failure = start(program, &plan, words, environ, ret_pid);
    plan_done(&plan);
    return failure;
}

int spawn_program(const struct spawn_program *what, pid_t *ret_pid)
{
    struct spawn_plan plan;
    plan_init(&plan);
    for (int fd = STDIN_FILENO; fd <= STDERR_FILENO; fd++) {
        if (what->fds[fd] >= 0) {
            posix_spawn_file_actions_adddup2(&plan.actions, what->fds[fd], fd);
        } else {
            posix_spawn_file_actions_addopen(&plan.actions, fd, "/dev/null", O_RDWR, 0);
        }
    }
    posix_spawn_file_actions_addclosefrom_np(&plan.actions, STDERR_FILENO + 1);
    if (what->folder != nullptr) {
        posix_spawn_file_actions_addchdir_np(&plan.actions, what->folder);
    }
    int failure = start(what->program, &plan, what->words, unchanged(what->environment), ret_pid);
    plan_done(&plan);
    return failure;
}
