/* The life of an operation, one step after the other:

     PREPARE    START                                                              FINISH
     ├ until? ┤ ├── command ──┤── what it left behind ──┤ until? until? until! ┤   ├ undo ┤
                started       exited                                        done          undone

   The keeper stays in bascule's process group, so that the command has the terminal and its Ctrl-C.
   It kills nothing that the command left behind: those may be the new servers. */
#include "world/operation/keeper.h"

#include "file/process_name.h"
#include "ipc/loop.h"
#include "world/operation/leftovers.h"
#include "world/process/spawn.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#define STEP_MS        10
#define LOOK_EVERY     (50 * NANOS_PER_MS)
#define LOOKS_AT_REST  4 /* A script is at rest for a moment between two of its commands. */
#define UNTIL_EVERY    (500 * NANOS_PER_MS)
#define PATIENCE       (5 * NANOS_PER_S)
#define CANNOT_EXECUTE 126
#define NOT_FOUND      127
#define BY_SIGNAL      128

struct keeper {
    const struct keeper_settings *settings;
    struct operation_output output;
    struct keeper_report leftover; /* of the last orphan that failed; without one its status is 0 */
    enum keeper_order order;       /* the latest */
    int control;                   /* -1: bascule is gone */
    pid_t child;                   /* 0: none runs */
    uint8_t status;                /* of the last child */
    bool is_interrupted;
};

static void report(const struct keeper *keeper, enum operation_stage stage, uint8_t status)
{
    struct keeper_report told = {.at = loop_clock(), .stage = stage, .status = status};

    if (status != 0) {
        memcpy(told.last_words, keeper->output.line, sizeof told.last_words);
    }
    (void)send(keeper->control, &told, sizeof told, MSG_NOSIGNAL);
}

/* A signal that is pending here too went to the whole group, and so the child has it already. */
static void pass_signal(struct keeper *keeper, int signal)
{
    sigset_t pending;

    keeper->is_interrupted = true;
    if (keeper->child > 0 && sigpending(&pending) == 0 && !sigismember(&pending, signal)) {
        (void)kill(keeper->child, signal);
    }
}

/* Returns a process that has ended, or 0. An orphan that failed is noted while it still has a name.
   A signal is no failure: that may be how the command ended a helper. */
static pid_t reap(struct keeper *keeper, int *status)
{
    siginfo_t end = {};

    if (waitid(P_ALL, 0, &end, WEXITED | WNOHANG | WNOWAIT) != 0 || end.si_pid == 0) {
        return 0;
    }
    bool is_signal = end.si_code != CLD_EXITED ||
                     (end.si_status > BY_SIGNAL && end.si_status < BY_SIGNAL + NSIG);
    if (end.si_pid != keeper->child && end.si_status != 0 && !is_signal) {
        keeper->leftover = (struct keeper_report){.stage = OPERATION_LEFTOVER_FAILED,
                                                  .status = (uint8_t)end.si_status};
        process_name_read(end.si_pid, keeper->leftover.last_words,
                          sizeof keeper->leftover.last_words);
    }
    return waitpid(end.si_pid, status, 0);
}

/* Waits for a moment, and takes orders, output and the ends of processes. */
static void step(struct keeper *keeper)
{
    uint8_t order = KEEPER_FINISH;
    int status = 0;

    if (output_relay(&keeper->output, keeper->control, STEP_MS)) {
        keeper->control = recv(keeper->control, &order, 1, 0) == 1 ? keeper->control : -1;
        if (order >= KEEPER_PREPARE) {
            keeper->order = order;
        } else {
            pass_signal(keeper, order);
        }
    }
    for (pid_t pid; (pid = reap(keeper, &status)) > 0;) {
        if (pid == keeper->child) {
            keeper->child = 0;
            keeper->status =
                (uint8_t)(WIFEXITED(status) ? WEXITSTATUS(status) : BY_SIGNAL + WTERMSIG(status));
            (void)output_relay(&keeper->output, -1, 0);
        }
    }
}

/* ---- Programs ---- */

[[noreturn]] static void become(const struct keeper *keeper, const struct command_line *command,
                                bool is_attached)
{
    char *const *words = (char *const *)(uintptr_t)command->words;
    sigset_t none;

    if (!is_attached) {
        (void)dup2(open("/dev/null", O_RDONLY | O_CLOEXEC), STDIN_FILENO);
    }
    output_connect(&keeper->output, is_attached);
    (void)signal(SIGPIPE, SIG_DFL);
    (void)signal(SIGXFSZ, SIG_DFL);
    (void)sigemptyset(&none);
    (void)sigprocmask(SIG_SETMASK, &none, nullptr);
    if (keeper->settings->container != nullptr) {
        _exit(keeper->settings->execute(keeper->settings->container, command->words));
    }
    if (chdir(keeper->settings->folder) == 0) {
        if (!keeper->settings->is_attached) {
            (void)execv(words[0], words); /* The scenario's folder comes before PATH. */
        }
        (void)execvp(words[0], words);
    }
    (void)dprintf(STDERR_FILENO, "cannot run %s: %s\n", words[0], strerror(errno));
    _exit(NOT_FOUND);
}

static void start(struct keeper *keeper, const struct command_line *command)
{
    const struct operation *operation = keeper->settings->operation;

    output_begin(&keeper->output, command->words);
    pid_t pid = fork();
    if (pid == 0) {
        become(keeper, command, keeper->settings->is_attached && command == &operation->command);
    }
    keeper->child = pid < 0 ? 0 : pid;
    keeper->status = CANNOT_EXECUTE;
}

/* Waits for the child up to that time, and then kills it with all below it. */
static void end_child(struct keeper *keeper, nanos limit)
{
    while (keeper->child != 0) {
        if (loop_clock() >= limit) {
            leftovers_signal(keeper->child, SIGKILL);
        }
        step(keeper);
    }
}

static bool goes_on(const struct keeper *keeper, enum keeper_order order)
{
    return keeper->order == order && !keeper->is_interrupted;
}

static void rest(struct keeper *keeper, nanos length)
{
    for (nanos end = loop_clock() + length; loop_clock() < end && goes_on(keeper, KEEPER_START);) {
        step(keeper);
    }
}

/* Returns its exit status. The next order ends it. */
static uint8_t ask_until(struct keeper *keeper)
{
    enum keeper_order order = keeper->order;

    start(keeper, &keeper->settings->operation->until);
    while (keeper->child != 0 && goes_on(keeper, order)) {
        step(keeper);
    }
    end_child(keeper, 0);
    return keeper->status;
}

/* ---- The steps ---- */

static void run_command(struct keeper *keeper)
{
    report(keeper, OPERATION_STARTED, 0);
    keeper->leftover.status = 0;
    start(keeper, &keeper->settings->operation->command);
    /* What a person started at a terminal is theirs to end. */
    while (keeper->child != 0 && (keeper->order == KEEPER_START || keeper->settings->is_attached)) {
        step(keeper);
    }
    if (keeper->child != 0) {
        leftovers_signal(keeper->child, SIGTERM);
        end_child(keeper, loop_clock() + PATIENCE);
    } else {
        report(keeper, OPERATION_EXITED, keeper->status);
    }
}

static void await_leftovers(struct keeper *keeper, struct known_servers *servers)
{
    nanos tell_at = keeper->settings->is_attached ? loop_clock() + PATIENCE : NANOS_NEVER;

    for (int looks = 0; looks < LOOKS_AT_REST && goes_on(keeper, KEEPER_START);) {
        pid_t busy = leftovers_find_busy(servers);
        looks = busy == 0 ? looks + 1 : 0;
        if (busy != 0 && loop_clock() >= tell_at) {
            tell_at = NANOS_NEVER;
            (void)dprintf(STDERR_FILENO,
                          "bascule waits for process %d, which the command left behind\n",
                          (int)busy);
        }
        rest(keeper, LOOK_EVERY);
    }
}

/* A step of a job may listen for a while, as a smoke test or `kubectl port-forward` does. Returns
   whether such a job is at work again before the next order. */
static bool does_work_resume(struct keeper *keeper, struct known_servers *servers)
{
    int looks = 0;

    while (looks < LOOKS_AT_REST && goes_on(keeper, KEEPER_START)) {
        looks = leftovers_find_busy(servers) != 0 ? looks + 1 : 0;
        rest(keeper, LOOK_EVERY);
    }
    return goes_on(keeper, KEEPER_START);
}

/* Returns 0, or the status of an `until` that can never become true. */
static uint8_t await_until(struct keeper *keeper)
{
    while (keeper->settings->operation->until.count > 0 && goes_on(keeper, KEEPER_START)) {
        uint8_t status = ask_until(keeper);
        if (status == 0 || status == CANNOT_EXECUTE || status == NOT_FOUND) {
            return status;
        }
        rest(keeper, UNTIL_EVERY);
    }
    return 0;
}

static void await_order(struct keeper *keeper, enum keeper_order order)
{
    while (keeper->order < order) {
        step(keeper);
    }
}

static void operate(struct keeper *keeper)
{
    const struct operation *operation = keeper->settings->operation;

    run_command(keeper);
    bool has_failed = keeper->status != 0;
    await_leftovers(keeper, nullptr);
    if (!has_failed && keeper->leftover.status != 0) {
        keeper->leftover.at = loop_clock();
        (void)send(keeper->control, &keeper->leftover, sizeof keeper->leftover, MSG_NOSIGNAL);
    }
    uint8_t status = has_failed ? 0 : await_until(keeper);
    if (keeper->order == KEEPER_START) {
        report(keeper, OPERATION_DONE, status);
    }
    struct known_servers servers = {};
    while (status == 0 && does_work_resume(keeper, &servers)) {
        report(keeper, OPERATION_RESUMED, 0);
        await_leftovers(keeper, &servers);
        if (keeper->order == KEEPER_START) {
            report(keeper, OPERATION_DONE, 0);
        }
    }
    await_order(keeper, KEEPER_FINISH);
    if (operation->undo.count > 0) {
        start(keeper, &operation->undo);
        end_child(keeper, loop_clock() + operation->within);
        report(keeper, OPERATION_UNDONE, keeper->status);
    }
}

/* Descriptors that the user gave to bascule, as by <(...), are for the command. Ours are not. */
static void close_our_descriptors(int spared)
{
    for (int fd = STDERR_FILENO + 1; fd < spared + 256; fd++) {
        if (fd != spared && fcntl(fd, F_GETFD) == FD_CLOEXEC) {
            (void)close(fd);
        }
    }
}

[[noreturn]] void keeper_work(const struct keeper_settings *settings, int fd)
{
    struct keeper keeper = {.settings = settings, .control = fd};

    close_our_descriptors(fd);
    spawn_restore_limits();
    (void)signal(SIGPIPE, SIG_IGN);
    (void)prctl(PR_SET_NAME, "bascule-keeper");
    if (prctl(PR_SET_CHILD_SUBREAPER, 1) != 0 || !output_open(&keeper.output, settings->log) ||
        (settings->private_folder[0] != '\0' &&
         setenv("BASCULE_DIR", settings->private_folder, 1) != 0)) {
        _exit(1);
    }
    await_order(&keeper, KEEPER_PREPARE);
    if (keeper.order == KEEPER_PREPARE && settings->operation->until.count > 0 &&
        ask_until(&keeper) == 0) {
        report(&keeper, OPERATION_TRUE_BEFORE, 0);
    }
    await_order(&keeper, KEEPER_START);
    if (keeper.order == KEEPER_START) {
        operate(&keeper);
    }
    (void)close(fd);
    output_linger(&keeper.output);
    _exit(0);
}
