/* The system calls that a bad disk hits. Makes the seccomp filter for them, starts programs under
   it, and reads and answers what it hands over. world/fault/injector_disk.c names them to the
   user. */
#include "world/process/disk_calls.h"

#include "base/text.h"
#include "world/process/private_folder.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <linux/filter.h>
#include <poll.h>
#include <pthread.h>
#include <seccomp.h>
#include <stdio.h>
#include <sys/ioctl.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <unistd.h>

#ifndef SECCOMP_FILTER_FLAG_WAIT_KILLABLE_RECV
#define SECCOMP_FILTER_FLAG_WAIT_KILLABLE_RECV (1UL << 5)
#endif

enum { INSTRUCTIONS_MAX = 64, PROC_PATH_MAX = 64, STAT_BLOCK = 512 };

static const struct call_row {
    int number;
    unsigned group;
    int offset, length; /* which arguments they are; 0: the call has no such one */
    int file;           /* which argument names the file that is written */
} rows[] = {
    {SYS_fsync, DISK_CALLS_SYNCS, 0, 0, 0},     {SYS_fdatasync, DISK_CALLS_SYNCS, 0, 0, 0},
    {SYS_write, DISK_CALLS_WRITES, 0, 2, 0},    {SYS_writev, DISK_CALLS_WRITES, 0, 0, 0},
    {SYS_pwrite64, DISK_CALLS_WRITES, 3, 2, 0}, {SYS_pwritev, DISK_CALLS_WRITES, 3, 0, 0},
    {SYS_pwritev2, DISK_CALLS_WRITES, 3, 0, 0}, {SYS_fallocate, DISK_CALLS_WRITES, 2, 3, 0},
    {SYS_sendfile, DISK_CALLS_WRITES, 0, 3, 0}, {SYS_copy_file_range, DISK_CALLS_WRITES, 0, 4, 2},
    {SYS_splice, DISK_CALLS_WRITES, 0, 4, 2},
};

enum { ROWS = sizeof rows / sizeof rows[0] };

/* ---- starting ---- */

struct start {
    struct sock_fprog filter;
    const struct spawn_program *program; /* nullptr: the filter is only tried */
    pid_t pid;
    int listener;
    int failure;
};

/* libseccomp 2.5 cannot load a filter with the flags that we need, so it only compiles it. Returns
   0 or an errno. */
static int compile(unsigned calls, struct sock_fprog *filter)
{
    int fd = memfd_create("filter", MFD_CLOEXEC);
    if (fd < 0) {
        return errno;
    }
    scmp_filter_ctx context = seccomp_init(SCMP_ACT_ALLOW);
    int status = seccomp_attr_set(context, SCMP_FLTATR_ACT_BADARCH, SCMP_ACT_ALLOW);
    for (size_t i = 0; i < ROWS && status == 0; i++) {
        if ((rows[i].group & calls) != 0) {
            status = seccomp_rule_add(context, SCMP_ACT_NOTIFY, rows[i].number, 0);
        }
    }
    status = status == 0 ? seccomp_export_bpf(context, fd) : status;
    ssize_t length = pread(fd, filter->filter, INSTRUCTIONS_MAX * sizeof *filter->filter, 0);
    filter->len = length < 0 ? 0 : (unsigned short)((size_t)length / sizeof *filter->filter);
    seccomp_release(context);
    close(fd);
    return status == -EINVAL ? EOPNOTSUPP : -status;
}

/* As on a real disk, only a deadly signal ends the wait. Before Linux 5.19 any signal does, and the
   program calls again. */
static int load(const struct sock_fprog *filter)
{
    const unsigned long flags = SECCOMP_FILTER_FLAG_NEW_LISTENER;

    (void)prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0);
    long listener = syscall(SYS_seccomp, SECCOMP_SET_MODE_FILTER,
                            flags | SECCOMP_FILTER_FLAG_WAIT_KILLABLE_RECV, filter);
    if (listener < 0 && errno == EINVAL) {
        listener = syscall(SYS_seccomp, SECCOMP_SET_MODE_FILTER, flags, filter);
    }
    return (int)listener;
}

static void *start_filtered(void *context)
{
    struct start *start = context;

    start->listener = load(&start->filter);
    if (start->listener < 0) {
        start->failure = errno;
    } else if (start->program != nullptr) {
        start->failure = spawn_program(start->program, &start->pid);
    }
    return nullptr;
}

/* A filter stays with the thread that loads it, and with what that starts. So a thread lives for
   just this start, while the harness waits for it. */
int disk_calls_spawn(unsigned calls, const struct spawn_program *program, pid_t *ret_pid,
                     int *ret_listener)
{
    struct sock_filter instructions[INSTRUCTIONS_MAX];
    struct start start = {.filter = {.filter = instructions}, .program = program, .listener = -1};
    pthread_t thread;
    int failure = compile(calls, &start.filter);

    failure = failure != 0 ? failure : pthread_create(&thread, nullptr, start_filtered, &start);
    if (failure != 0) {
        return failure;
    }
    (void)pthread_join(thread, nullptr);
    if (start.failure == 0) {
        *ret_pid = start.pid;
        *ret_listener = start.listener;
    } else if (start.listener >= 0) {
        close(start.listener);
    }
    return start.failure;
}

int disk_calls_try(void)
{
    pid_t none;
    int listener = -1;
    int failure = disk_calls_spawn(DISK_CALLS_SYNCS, nullptr, &none, &listener);

    if (failure == 0) {
        close(listener);
    }
    return failure;
}

/* ---- calls ---- */

int disk_calls_take(int listener, struct seccomp_notif *ret)
{
    struct pollfd state = {.fd = listener, .events = POLLIN};

    /* The ioctl would wait for a call, whatever the mode of the descriptor is. */
    if (poll(&state, 1, 0) <= 0 || (state.revents & POLLIN) == 0) {
        return (state.revents & POLLHUP) != 0 ? -1 : 0;
    }
    *ret = (struct seccomp_notif){.id = 0};
    return ioctl(listener, SECCOMP_IOCTL_NOTIF_RECV, ret) == 0;
}

void disk_calls_answer(int listener, uint64_t id, int os_errno)
{
    struct seccomp_notif_resp answer = {
        .id = id,
        .error = -os_errno,
        .flags = os_errno == 0 ? SECCOMP_USER_NOTIF_FLAG_CONTINUE : 0,
    };

    /* This fails if the caller was killed meanwhile. */
    (void)ioctl(listener, SECCOMP_IOCTL_NOTIF_SEND, &answer);
}

static const struct call_row *row_of(const struct seccomp_notif *call)
{
    size_t i = 0;

    while (i + 1 < ROWS && rows[i].number != call->data.nr) {
        i++;
    }
    return &rows[i];
}

bool disk_calls_is_sync(const struct seccomp_notif *call)
{
    return row_of(call)->group == DISK_CALLS_SYNCS;
}

static const char *proc_path(const struct seccomp_notif *call, const char *what,
                             char buffer[PROC_PATH_MAX])
{
    struct text path;

    text_init(&path, buffer, PROC_PATH_MAX);
    text_printf(&path, "/proc/%u/%s/%d", call->pid, what, (int)call->data.args[row_of(call)->file]);
    return buffer;
}

/* Some arguments lie in the caller's memory, which stays as it is while the caller waits. */
static bool read_argument(const struct seccomp_notif *call, int argument, void *ret, size_t size)
{
    const struct iovec ours = {.iov_base = ret, .iov_len = size};
    /* NOLINTNEXTLINE(performance-no-int-to-ptr): an address in another process */
    const struct iovec theirs = {.iov_base = (void *)(uintptr_t)call->data.args[argument],
                                 .iov_len = size};

    return process_vm_readv((pid_t)call->pid, &ours, 1, &theirs, 1, 0) == (ssize_t)size;
}

/* Returns how many bytes the call writes at most. Of a vector that cannot be read only the first
   one counts. */
static uint64_t length_of(const struct seccomp_notif *call)
{
    struct iovec vector[IOV_MAX];
    int argument = row_of(call)->length;
    uint64_t count = call->data.args[2];
    uint64_t length = 0;

    if (argument != 0) {
        return call->data.args[argument];
    }
    if (count > IOV_MAX || !read_argument(call, 1, vector, count * sizeof *vector)) {
        return 1;
    }
    for (size_t i = 0; i < count; i++) {
        length += vector[i].iov_len;
    }
    return length;
}

/* Returns where the call begins to write in a file of that size. */
static uint64_t offset_of(const struct seccomp_notif *call, uint64_t size)
{
    char path[PROC_PATH_MAX];
    int argument = row_of(call)->offset;
    unsigned long long position = 0;
    unsigned flags = 0;
    FILE *file = fopen(proc_path(call, "fdinfo", path), "re");

    if (file != nullptr) {
        /* NOLINTNEXTLINE(*-string-to-number-conversion): the kernel's own numbers */
        flags = fscanf(file, "pos: %llu flags: %o", &position, &flags) == 2 ? flags : 0;
        (void)fclose(file);
    }
    if (call->data.nr == SYS_pwritev2 && (call->data.args[5] & RWF_APPEND) != 0) {
        flags |= O_APPEND;
    }
    if ((flags & O_APPEND) != 0 && call->data.nr != SYS_fallocate) {
        return size;
    }
    bool is_copy = call->data.nr == SYS_copy_file_range || call->data.nr == SYS_splice;
    uint64_t given = 0;
    if (is_copy && read_argument(call, 3, &given, sizeof given)) {
        return given;
    }
    return argument != 0 && call->data.args[argument] != UINT64_MAX ? call->data.args[argument]
                                                                    : position;
}

/* A file that `ftruncate` made longer has no room there yet. What `fallocate` reserved may look
   like a hole, too, but counts among the file's blocks. */
static bool has_hole(const char *path, const struct stat *file, uint64_t from, uint64_t to)
{
    int fd = file->st_blocks * STAT_BLOCK < file->st_size ? open(path, O_RDONLY | O_CLOEXEC) : -1;
    if (fd < 0) {
        return false;
    }
    off_t hole = lseek(fd, (off_t)from, SEEK_HOLE);
    close(fd);
    return hole >= 0 && (uint64_t)hole < to;
}

bool disk_calls_is_hidden(int listener, const struct seccomp_notif *call)
{
    char path[PROC_PATH_MAX];
    struct stat file;

    /* So are the files of one that was killed meanwhile. */
    return stat(proc_path(call, "fd", path), &file) < 0 && errno == EACCES &&
           ioctl(listener, SECCOMP_IOCTL_NOTIF_ID_VALID, &call->id) == 0;
}

bool disk_calls_needs_room(const struct seccomp_notif *call, const char *folder)
{
    char path[PROC_PATH_MAX];
    struct stat file;

    if (stat(proc_path(call, "fd", path), &file) < 0 || !S_ISREG(file.st_mode) ||
        !private_folder_holds(folder, path)) {
        return false;
    }
    uint64_t from = offset_of(call, (uint64_t)file.st_size);
    uint64_t length = length_of(call);
    return from + length > (uint64_t)file.st_size || has_hole(path, &file, from, from + length);
}
