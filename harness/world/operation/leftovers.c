/* Walks down the tree of processes, level by level. */
#include "world/operation/leftovers.h"

#include "base/arena.h"
#include "base/id_map.h"

#include <glob.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

struct descendants {
    struct arena arena;
    pid_t *pids;
    size_t count;
    size_t capacity;
};

/* Returns whether it has any. */
static bool add_children(struct descendants *family, pid_t parent)
{
    size_t before = family->count;
    glob_t lists = {};
    char word[16];

    (void)glob(arena_printf(&family->arena, "/proc/%d/task/*/children", (int)parent), 0, nullptr,
               &lists);
    for (size_t i = 0; i < lists.gl_pathc; i++) {
        FILE *list = fopen(lists.gl_pathv[i], "re");
        if (list == nullptr) {
            continue;
        }
        while (fscanf(list, "%15s", word) == 1) {
            ARENA_GROW(&family->arena, family->pids, family->count, family->capacity);
            family->pids[family->count++] = (pid_t)strtol(word, nullptr, 10);
        }
        (void)fclose(list);
    }
    globfree(&lists);
    return family->count > before;
}

/* Adds the inodes of the sockets that listen; proc_net(5) has the columns. */
static void add_listeners(struct id_map *listeners, const char *table, bool is_unix)
{
    FILE *file = fopen(table, "re");
    char line[512];
    char state[16];
    char number[24];

    if (file == nullptr) {
        return;
    }
    while (fgets(line, sizeof line, file) != nullptr) {
        int found = sscanf(line,
                           is_unix ? "%*s %*s %*s %15s %*s %*s %23s"
                                   : "%*s %*s %*s %15s %*s %*s %*s %*s %*s %23s",
                           state, number);
        if (found == 2 && strcmp(state, is_unix ? "00010000" : "0A") == 0) {
            uint64_t inode = strtoull(number, nullptr, 10);
            if (id_map_find(listeners, inode) == nullptr) {
                id_map_add(listeners, inode, listeners);
            }
        }
    }
    (void)fclose(file);
}

/* Nobody may look into a process of another user, as one that sudo started. It is taken for a
   server, since it could never be told from one. */
static bool is_server(const struct id_map *listeners, pid_t pid)
{
    const char *folder = arena_printf(listeners->arena, "/proc/%d/fd", (int)pid);
    bool listens = access(folder, R_OK) != 0;
    glob_t fds = {};
    struct stat status;

    (void)glob(arena_printf(listeners->arena, "%s/*", folder), GLOB_NOSORT, nullptr, &fds);
    for (size_t i = 0; i < fds.gl_pathc && !listens; i++) {
        listens = stat(fds.gl_pathv[i], &status) == 0 && S_ISSOCK(status.st_mode) &&
                  id_map_find(listeners, status.st_ino) != nullptr;
    }
    globfree(&fds);
    return listens;
}

static bool is_or_was_server(const struct id_map *listeners, struct known_servers *known, pid_t pid)
{
    for (size_t i = 0; known != nullptr && i < known->count; i++) {
        if (known->pids[i] == pid) {
            return true;
        }
    }
    bool listens = is_server(listeners, pid);
    if (listens && known != nullptr && known->count < LEFTOVERS_SERVERS_MAX) {
        known->pids[known->count++] = pid;
    }
    return listens;
}

pid_t leftovers_find_busy(struct known_servers *known)
{
    struct descendants family = {};
    struct id_map listeners;
    pid_t busy = 0;

    id_map_init(&listeners, &family.arena);
    if (add_children(&family, getpid())) {
        add_listeners(&listeners, "/proc/net/tcp", false);
        add_listeners(&listeners, "/proc/net/tcp6", false);
        add_listeners(&listeners, "/proc/net/unix", true);
    }
    for (size_t i = 0; i < family.count && busy == 0; i++) {
        pid_t pid = family.pids[i];
        busy = is_or_was_server(&listeners, known, pid) || add_children(&family, pid) ? 0 : pid;
    }
    arena_done(&family.arena);
    return busy;
}

void leftovers_signal(pid_t pid, int signal)
{
    struct descendants family = {};

    (void)add_children(&family, pid);
    (void)kill(pid, signal);
    for (size_t i = 0; i < family.count; i++) {
        (void)add_children(&family, family.pids[i]);
        (void)kill(family.pids[i], signal);
    }
    arena_done(&family.arena);
}
