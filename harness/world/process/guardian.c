/* The guardian's life: it learns which process groups there are, waits for the end of the harness,
   and kills them. */
#include "world/process/guardian.h"

#include "base/check.h"
#include "world/process/private_folder.h"
#include "world/process/side_process.h"

#include <errno.h>
#include <fcntl.h>
#include <glob.h>
#include <signal.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/time.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#define TOLD_WITHIN_S 1 /* a guardian that somebody stopped must not stop us */

#define FOLDER_RETRY_NS  50000000
#define FOLDER_TRIES     200
#define COMMAND_LINE_MAX 16384

struct guardian {
    int fd;
    pid_t pid;
};

/* What the guardian is told, one to a packet. */
struct word {
    pid_t group;
    bool ended;
};

/* ---- in the guardian ---- */

struct groups {
    pid_t *items;
    size_t count;
    size_t capacity;
};

struct ward {
    struct groups groups;
    const char *folder; /* nullptr: none */
    void (*heal)(pid_t harness);
    pid_t harness;
};

static void hear(struct groups *groups, const struct word *word)
{
    size_t place = 0;
    while (place < groups->count && groups->items[place] != word->group) {
        place++;
    }
    if (word->ended && place < groups->count) {
        groups->items[place] = groups->items[--groups->count];
    } else if (!word->ended && groups->count < groups->capacity) {
        groups->items[groups->count++] = word->group;
    }
}

/* Gives up what others wait for: descriptors whose other end waits for their end, and the
   folder. */
static void let_go(int fd)
{
    (void)!chdir("/");
    if (fd != STDIN_FILENO) {
        (void)dup2(fd, STDIN_FILENO);
    }
    (void)close_range(STDIN_FILENO + 1, UINT32_MAX, 0);
}

static bool is_named_by_a_process(const char *folder)
{
    glob_t found = {.gl_pathc = 0};
    bool is_named = false;
    (void)glob("/proc/[0-9]*/cmdline", GLOB_NOSORT, nullptr, &found);
    for (size_t i = 0; !is_named && i < found.gl_pathc; i++) {
        char words[COMMAND_LINE_MAX];
        int fd = open(found.gl_pathv[i], O_RDONLY | O_CLOEXEC);
        ssize_t length = fd < 0 ? 0 : read(fd, words, sizeof words);
        is_named = length > 0 && memmem(words, (size_t)length, folder, strlen(folder)) != nullptr;
        if (fd >= 0) {
            close(fd);
        }
    }
    globfree(&found);
    return is_named;
}

/* Tries again for a while: a process that was killed may write until it is dead. A browser has a
   group of its own, ends by itself, and makes the folder anew to save its settings. */
static void remove_folder(const char *folder)
{
    const struct timespec pause = {.tv_nsec = FOLDER_RETRY_NS};
    for (int i = 0; i < FOLDER_TRIES; i++) {
        bool may_come_back = is_named_by_a_process(folder);
        if (private_folder_clear(folder) && !may_come_back) {
            return;
        }
        (void)nanosleep(&pause, nullptr);
    }
}

static void guard(void *context, int fd)
{
    struct ward *ward = context;
    struct word word;
    ssize_t length;
    let_go(fd);
    while ((length = recv(STDIN_FILENO, &word, sizeof word, 0)) > 0 ||
           (length < 0 && errno == EINTR)) {
        if (length == (ssize_t)sizeof word) {
            hear(&ward->groups, &word);
        }
    }
    for (size_t i = 0; i < ward->groups.count; i++) {
        (void)kill(-ward->groups.items[i], SIGKILL);
    }
    if (ward->folder != nullptr) {
        remove_folder(ward->folder);
    }
    if (ward->heal != nullptr) {
        ward->heal(ward->harness);
    }
}

/* ---- in the harness ---- */

bool guardian_is_needed(void)
{
    return getpid() != 1;
}

struct guardian *guardian_new(size_t group_max, const char *folder, void (*heal)(pid_t harness),
                              struct error *reterr)
{
    const struct timeval patience = {.tv_sec = TOLD_WITHIN_S};
    struct guardian *guardian = calloc(1, sizeof *guardian);
    struct ward ward = {
        .groups =
            {
                .items = calloc(group_max, sizeof *ward.groups.items),
                .capacity = group_max,
            },
        .folder = folder,
        .heal = heal,
        .harness = getpid(),
    };
    const struct side_process side_process = {
        .name = "bascule-guard",
        .what = "a guardian process",
        .work = guard,
        .context = &ward,
    };
    CHECK_MEMORY(guardian != nullptr && ward.groups.items != nullptr);
    guardian->pid = side_process_start(&side_process, &guardian->fd, reterr);
    free(ward.groups.items);
    if (guardian->pid < 0) {
        free(guardian);
        return nullptr;
    }
    (void)setsockopt(guardian->fd, SOL_SOCKET, SO_SNDTIMEO, &patience, sizeof patience);
    return guardian;
}

struct guardian *guardian_free(struct guardian *guardian)
{
    if (guardian == nullptr) {
        return nullptr;
    }
    (void)kill(guardian->pid, SIGKILL); /* before it can take the end of the socket for ours */
    (void)waitpid(guardian->pid, nullptr, 0);
    close(guardian->fd);
    free(guardian);
    return nullptr;
}

pid_t guardian_pid(const struct guardian *guardian)
{
    return guardian != nullptr ? guardian->pid : 0;
}

/* If the guardian is gone the run goes on without it. */
static void tell(struct guardian *guardian, const struct word *word)
{
    ssize_t sent;
    do {
        sent = send(guardian->fd, word, sizeof *word, MSG_NOSIGNAL);
    } while (sent < 0 && errno == EINTR);
}

void guardian_add(struct guardian *guardian, pid_t group)
{
    if (guardian != nullptr) {
        tell(guardian, &(struct word){.group = group});
    }
}

void guardian_ended(struct guardian *guardian, pid_t group)
{
    if (guardian != nullptr) {
        tell(guardian, &(struct word){.group = group, .ended = true});
    }
}
