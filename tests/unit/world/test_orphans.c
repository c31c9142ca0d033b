/* Tests processes that left their group and session: a child plays the harness, and this process
   finds out what outlived it. */
#include "unit/test.h"
#include "world/process/orphans.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stddef.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

[[noreturn]] static void live_for_ever(int ready)
{
    (void)signal(SIGTERM, SIG_IGN);
    (void)alarm(60); /* This ends the process if everything else fails. */
    (void)!write(ready, "", 1);
    for (;;) {
        (void)pause();
    }
}

/* Starts a child whose own child is in a session of its own, and has a stopped child in another;
   returns once all live. The first of them ends at once, as a program that forks into the
   background. */
static void start_daemon(void)
{
    int ready[2];
    char byte;
    assert_int_equal(pipe2(ready, O_CLOEXEC), 0);
    pid_t first = fork();
    if (first == 0) {
        if (fork() != 0) {
            _exit(0);
        }
        (void)setsid();
        if (fork() == 0) {
            (void)setsid();
            (void)!write(ready[1], "", 1);
            (void)raise(SIGSTOP);
            live_for_ever(ready[1]);
        }
        live_for_ever(ready[1]);
    }
    assert_int_equal(read(ready[0], &byte, 1), 1);
    assert_int_equal(read(ready[0], &byte, 1), 1);
    assert_int_equal(waitpid(first, nullptr, 0), first);
    close(ready[0]);
    close(ready[1]);
}

static pid_t start_child(void)
{
    int ready[2];
    char byte;
    assert_int_equal(pipe2(ready, O_CLOEXEC), 0);
    pid_t child = fork();
    if (child == 0) {
        live_for_ever(ready[1]);
    }
    assert_int_equal(read(ready[0], &byte, 1), 1);
    close(ready[0]);
    close(ready[1]);
    return child;
}

/* What outlived a harness is a child of this process. */
static bool anybody_lives(void)
{
    pid_t pid;
    do {
        pid = waitpid(-1, nullptr, WNOHANG);
    } while (pid > 0);
    return pid == 0;
}

static void in_harness(void (*act)(void))
{
    int status = 0;
    pid_t harness = fork();
    if (harness == 0) {
        act();
        _exit(0);
    }
    assert_int_equal(waitpid(harness, &status, 0), harness);
    assert_true(WIFEXITED(status) && WEXITSTATUS(status) == 0);
    assert_false(anybody_lives());
}

static void require(bool holds)
{
    if (!holds) {
        _exit(1);
    }
}

static void leave_daemons(void)
{
    require(orphans_begin());
    start_daemon();
    start_daemon();
    orphans_end(0);
    require(waitpid(-1, nullptr, WNOHANG) < 0 && errno == ECHILD);
}

TEST(daemons_end)
{
    in_harness(leave_daemons);
}

static void spare_one(void)
{
    require(orphans_begin());
    pid_t spared = start_child();
    (void)start_child();
    orphans_end(spared);
    require(waitpid(-1, nullptr, WNOHANG) == 0);
    require(kill(spared, SIGKILL) == 0 && waitpid(-1, nullptr, 0) == spared);
    require(waitpid(-1, nullptr, WNOHANG) < 0);
}

TEST(one_is_spared)
{
    in_harness(spare_one);
}

static void inherit_children(void)
{
    pid_t over = fork();
    if (over == 0) {
        _exit(0);
    }
    siginfo_t info;
    require(waitid(P_PID, (id_t)over, &info, WEXITED | WNOWAIT) == 0);
    require(orphans_begin()); /* That one is over, and reaped. */
    pid_t strange = start_child();
    require(!orphans_begin());
    require(kill(strange, SIGKILL) == 0 && waitpid(strange, nullptr, 0) == strange);
}

TEST(children_of_others_forbid_it)
{
    in_harness(inherit_children);
}

static int become_reaper(void **state)
{
    (void)state;
    return prctl(PR_SET_CHILD_SUBREAPER, 1);
}

ALL_TESTS(become_reaper, nullptr)
