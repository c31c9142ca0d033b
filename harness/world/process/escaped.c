/* A start script often puts its server into a session of its own, as setsid, sudo and supervisors
   do, and PostgreSQL does so with each connection:

     bascule -- start.sh (group 4711, stopped)
                 `-- server (group 4712, would go on and serve)

   So the family of the first process is walked through: those outside of the group get the signal
   too, and somebody of the family must hold the port, or a stranger serves there. Where /proc does
   not show the family nothing is said. */
#include "world/process/escaped.h"

#include "base/text.h"
#include "world/network/port.h"

#include <dirent.h>
#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/pidfd.h>
#include <sys/wait.h>
#include <unistd.h>

static const char of_another_user[] = "a process that it started as another user goes on";
static const char too_many[] = "it had started more processes than bascule can follow";

struct family {
    pid_t members[FAMILY_MAX];
    size_t count;
};

/* "/proc/4711/WHAT"; returns path. */
static const char *path_of(char path[static 64], pid_t pid, const char *what)
{
    struct text text;
    text_init(&text, path, 64);
    text_printf(&text, "/proc/%d/%s", (int)pid, what);
    return path;
}

static void add_children(struct family *family, const char *table)
{
    FILE *file = fopen(table, "re");
    char word[16];
    while (file != nullptr && family->count < FAMILY_MAX && fscanf(file, "%15s", word) == 1) {
        family->members[family->count++] = (pid_t)strtol(word, nullptr, 10);
    }
    if (file != nullptr) {
        (void)fclose(file);
    }
}

/* Each thread has children of its own. */
static void add_children_of(struct family *family, pid_t pid)
{
    char path[64];
    DIR *threads = opendir(path_of(path, pid, "task"));
    const struct dirent *entry;
    while (threads != nullptr && (entry = readdir(threads)) != nullptr) {
        char table[340];
        struct text text;
        text_init(&text, table, sizeof table);
        text_printf(&text, "%s/%s/children", path, entry->d_name);
        if (entry->d_name[0] != '.') {
            add_children(family, table);
        }
    }
    if (threads != nullptr) {
        closedir(threads);
    }
}

/* Returns whether a signal of ours to the group gets to that process. */
static bool is_reached(pid_t pid, pid_t group)
{
    return getpgid(pid) == group && kill(pid, 0) == 0;
}

/* proc(5): "pid (name) state ..."; a name may hold anything. */
static bool goes_on(pid_t pid)
{
    char path[64];
    char line[512];
    FILE *file = fopen(path_of(path, pid, "stat"), "re");
    size_t length = file == nullptr ? 0 : fread(line, 1, sizeof line - 1, file);
    if (file != nullptr) {
        (void)fclose(file);
    }
    line[length] = '\0';
    const char *state = strrchr(line, ')');
    if (state == nullptr || strlen(state) < 4) {
        return false; /* it has ended */
    }
    return strchr("TtZX", state[2]) == nullptr;
}

/* Where its descriptors may not be looked at, as of programs with rights of their own, it may be
   the one. */
static bool may_hold(pid_t pid, const char *socket_link)
{
    char path[64];
    char number[16];
    struct text text;
    text_init(&text, number, sizeof number);
    text_printf(&text, "%d", (int)pid);
    return port_is_held_by(number, socket_link) ||
           access(path_of(path, pid, "fd"), R_OK | X_OK) != 0;
}

/* Parents come first. A stopped one reaps nobody, so the numbers of its children stay theirs. */
static void stop_family(struct family *family, pid_t leader)
{
    *family = (struct family){.members = {leader}, .count = 1};
    for (size_t i = 0; i < family->count; i++) {
        if (getpgid(family->members[i]) != leader) {
            kill(family->members[i], SIGSTOP);
        }
        add_children_of(family, family->members[i]);
    }
}

void escaped_stop(pid_t leader)
{
    struct family family;
    stop_family(&family, leader);
}

/* Children come first, or a parent might see their stop, and take it for their will. */
void escaped_continue(pid_t leader)
{
    struct family family = {.members = {leader}, .count = 1};

    for (size_t i = 0; i < family.count; i++) {
        add_children_of(&family, family.members[i]);
    }
    while (family.count > 0) {
        const pid_t member = family.members[--family.count];
        if (getpgid(member) != leader) {
            kill(member, SIGCONT);
        }
    }
}

const char *escaped_from_stop(pid_t leader, uint16_t port)
{
    struct family family;
    char number[16];
    char link[PORT_SOCKET_MAX];
    struct text text;
    text_init(&text, number, sizeof number);
    text_printf(&text, "%d", (int)leader);
    bool is_served = port != 0 && port_find_listener(number, port, link);
    bool is_held = false;
    stop_family(&family, leader); /* A fork may have been under way the first time. */
    for (size_t i = 0; i < family.count; i++) {
        is_held = is_held || (is_served && may_hold(family.members[i], link));
        if (kill(family.members[i], 0) != 0 && goes_on(family.members[i])) {
            return of_another_user;
        }
    }
    if (family.count == FAMILY_MAX) {
        return too_many;
    }
    return is_served && !is_held ? "another process serves its port, and goes on" : nullptr;
}

static void hold(struct escaped_processes *escaped, pid_t pid, bool freezes)
{
    int pidfd = escaped->count < FAMILY_MAX ? pidfd_open(pid, 0) : -1;

    if (pidfd < 0) {
        escaped->lacks_some |= escaped->count == FAMILY_MAX || errno == EMFILE || errno == ENFILE;
        return;
    }
    escaped->pidfds[escaped->count++] = pidfd;
    if (freezes) {
        (void)pidfd_send_signal(pidfd, SIGSTOP, nullptr, 0);
    }
}

void escaped_find(struct escaped_processes *escaped, pid_t leader, bool freezes)
{
    struct family family = {.members = {leader}, .count = 1};

    if (freezes) {
        kill(-leader, SIGSTOP);
    }
    for (size_t i = 0; i < family.count; i++) {
        if (!is_reached(family.members[i], leader)) {
            hold(escaped, family.members[i], freezes);
        }
        add_children_of(&family, family.members[i]);
    }
    escaped->lacks_some |= family.count == FAMILY_MAX;
}

void escaped_signal(const struct escaped_processes *escaped, int signal)
{
    for (size_t i = 0; i < escaped->count; i++) {
        (void)pidfd_send_signal(escaped->pidfds[i], signal, nullptr, 0);
    }
}

static bool has_ended(int pidfd)
{
    return poll(&(struct pollfd){.fd = pidfd, .events = POLLIN}, 1, 0) == 1;
}

bool escaped_have_ended(const struct escaped_processes *escaped)
{
    for (size_t i = 0; i < escaped->count; i++) {
        if (!has_ended(escaped->pidfds[i])) {
            return false;
        }
    }
    return true;
}

const char *escaped_from_end(const struct escaped_processes *escaped)
{
    for (size_t i = 0; i < escaped->count; i++) {
        if (pidfd_send_signal(escaped->pidfds[i], 0, nullptr, 0) < 0 &&
            !has_ended(escaped->pidfds[i])) {
            return of_another_user;
        }
    }
    return escaped->lacks_some ? too_many : nullptr;
}

void escaped_done(struct escaped_processes *escaped)
{
    escaped->lacks_some = false;
    escaped_signal(escaped, SIGKILL);
    while (escaped->count > 0) {
        int pidfd = escaped->pidfds[--escaped->count];
        /* To a program that finds its number in a lock file, a zombie is alive. */
        (void)waitid(P_PIDFD, (id_t)pidfd, &(siginfo_t){.si_signo = 0}, WEXITED | WNOHANG);
        close(pidfd);
    }
}
