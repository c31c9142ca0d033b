/* Tests the guardian. A child plays a harness, starts a node of two processes that no polite signal
   ends, and is killed. */
#include "unit/test.h"
#include "world/process/guardian.h"
#include "world/process/private_folder.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

/* Says what the harness does with its guardian before it ends. */
enum plan {
    PLAN_TELL,         /* It tells the guardian of its group. */
    PLAN_TELL_STOPPED, /* It also stops the group. */
    PLAN_TELL_ENDED,   /* It also tells of the group's end, so that nothing is to be killed. */
    PLAN_FREE,         /* It frees the guardian in good order. */
};

[[noreturn]] static void live_for_ever(int ready)
{
    (void)signal(SIGTERM, SIG_IGN);
    (void)signal(SIGINT, SIG_IGN);
    (void)alarm(60); /* This ends the process if everything else fails. */
    (void)!write(ready, "", 1);
    for (;;) {
        (void)pause();
    }
}

/* Starts the leader of a group and a child of it, and returns once both ignore signals. */
static pid_t start_node(void)
{
    int ready[2];
    char byte;
    assert_int_equal(pipe2(ready, O_CLOEXEC), 0);
    pid_t leader = fork();
    if (leader == 0) {
        (void)setpgid(0, 0);
        (void)fork();
        live_for_ever(ready[1]);
    }
    assert_int_equal(read(ready[0], &byte, 1), 1);
    assert_int_equal(read(ready[0], &byte, 1), 1);
    close(ready[0]);
    close(ready[1]);
    return leader;
}

[[noreturn]] static void be_harness(enum plan plan, int report)
{
    struct error error = {.text = ""};
    pid_t group = start_node(); /* The node starts first, since it is not told what to close. */
    struct guardian *guardian = guardian_new(1, nullptr, nullptr, &error);
    guardian_add(guardian, group);
    if (plan == PLAN_TELL_STOPPED) {
        (void)kill(-group, SIGSTOP);
    }
    if (plan == PLAN_TELL_ENDED) {
        guardian_ended(guardian, group);
    }
    if (plan == PLAN_FREE) {
        guardian_free(guardian);
    }
    (void)!write(report, &group, sizeof group);
    (void)raise(SIGKILL);
    _exit(1);
}

/* Everything that a dead harness leaves becomes a child of this process, and can be waited for. */
static int become_reaper(void **state)
{
    (void)state;
    return prctl(PR_SET_CHILD_SUBREAPER, 1);
}

/* Runs a harness to its end. Returns the group of its node, and a pipe that reaches its end once no
   process of the node is left. The guardian does not hold that pipe open. */
static pid_t run_harness(enum plan plan, int *ret_life)
{
    int life[2];
    int report[2];
    pid_t group = 0;
    assert_int_equal(pipe2(life, O_CLOEXEC), 0);
    assert_int_equal(pipe2(report, O_CLOEXEC), 0);
    pid_t harness = fork();
    if (harness == 0) {
        close(life[0]);
        close(report[0]);
        be_harness(plan, report[1]);
    }
    close(life[1]);
    close(report[1]);
    assert_int_equal(read(report[0], &group, sizeof group), (ssize_t)sizeof group);
    close(report[0]);
    assert_int_equal(waitpid(harness, nullptr, 0), harness);
    *ret_life = life[0];
    return group;
}

/* Blocks until the last of them is gone; the test's own time limit is the deadline. */
static void await_end(int life)
{
    char byte;
    assert_int_equal(read(life, &byte, 1), 0);
    close(life);
    while (waitpid(-1, nullptr, 0) > 0) {
    }
    assert_int_equal(errno, ECHILD);
}

TEST(a_killed_harness_takes_its_groups_along)
{
    int life;
    (void)run_harness(PLAN_TELL, &life);
    await_end(life);
}

TEST(stopped_ones_too)
{
    int life;
    (void)run_harness(PLAN_TELL_STOPPED, &life);
    await_end(life);
}

/* The process that ends by itself is the guardian. */
TEST(a_group_that_has_ended_is_nobodys)
{
    int life;
    pid_t group = run_harness(PLAN_TELL_ENDED, &life);
    pid_t first = waitpid(-1, nullptr, 0);
    assert_true(first > 0 && first != group);
    assert_int_equal(kill(-group, 0), 0);
    assert_int_equal(kill(-group, SIGKILL), 0);
    await_end(life);
}

TEST(none_is_left_after_a_harness_that_ends_well)
{
    int life;
    pid_t group = run_harness(PLAN_FREE, &life);
    assert_int_equal(waitpid(-1, nullptr, WNOHANG), 0); /* Only the node is left, and it lives. */
    assert_int_equal(kill(-group, SIGKILL), 0);
    await_end(life);
}

TEST(nobody_is_left_of_one_that_is_freed)
{
    struct error error = {.text = ""};
    assert_true(guardian_is_needed());
    struct guardian *guardian = guardian_new(1, nullptr, nullptr, &error);
    assert_non_null(guardian);
    assert_int_equal(waitpid(-1, nullptr, WNOHANG), 0);
    assert_null(guardian_free(guardian));
    assert_int_equal(waitpid(-1, nullptr, WNOHANG), -1);
}

/* The folder goes with all that is in it, but what a link in it points to stays. */
TEST(a_killed_harness_leaves_no_folder)
{
    struct error error = {.text = ""};
    struct private_folder folder;
    struct scenario scenario = {.process_count = 0};
    char path[300];
    assert_int_equal(private_folder_make(&folder, &scenario, nullptr, &error), 0);
    pid_t harness = fork();
    if (harness == 0) {
        (void)snprintf(path, sizeof path, "%s/inner", folder.path);
        (void)mkdir(path, 0700);
        (void)snprintf(path, sizeof path, "%s/inner/link", folder.path);
        (void)!symlink("/tmp", path);
        (void)guardian_new(1, folder.path, nullptr, &error);
        (void)raise(SIGKILL);
        _exit(1);
    }
    while (waitpid(-1, nullptr, 0) > 0) { /* This waits for the guardian, too. */
    }
    assert_int_equal(access(folder.path, F_OK), -1);
    assert_int_equal(access("/tmp", F_OK), 0);
}

TEST(none_is_fine)
{
    guardian_add(nullptr, 1);
    guardian_ended(nullptr, 1);
    assert_null(guardian_free(nullptr));
}

/* As a browser does, which is in no group of ours and saves its settings when it ends. */
TEST(a_folder_that_is_made_anew_is_removed_again)
{
    char folder[] = "/tmp/guardian-XXXXXX";
    int life[2];
    char byte;
    assert_non_null(mkdtemp(folder));
    assert_int_equal(pipe2(life, O_CLOEXEC), 0);
    if (fork() == 0) {
        (void)alarm(60);
        (void)dup2(life[1], STDOUT_FILENO);
        (void)execl("/bin/sh", "sh", "-c", "echo; while [ -d $0 ]; do :; done; mkdir -p $0/profile",
                    folder, nullptr);
        _exit(1);
    }
    close(life[1]);
    assert_int_equal(read(life[0], &byte, 1), 1);
    if (fork() == 0) {
        struct error error = {.text = ""};
        (void)guardian_new(1, folder, nullptr, &error);
        (void)raise(SIGKILL);
    }
    await_end(life[0]);
    assert_int_equal(access(folder, F_OK), -1);
}

ALL_TESTS(become_reaper, nullptr)
