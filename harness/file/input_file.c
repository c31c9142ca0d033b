/* Files that a user names are read whole, up to a limit. */
#include "file/input_file.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <stdio.h>
#include <sys/stat.h>
#include <unistd.h>

enum { WRITER_WITHIN_MS = 1000 };

/* Whoever writes may take as long as they want once they are there. */
static int await_writer(int fd)
{
    struct pollfd ready = {.fd = fd, .events = POLLIN};
    struct stat status;

    if (fstat(fd, &status) == 0 && S_ISFIFO(status.st_mode)) {
        (void)poll(&ready, 1, WRITER_WITHIN_MS);
    }
    int flags = fcntl(fd, F_GETFL);
    return flags < 0 ? -1 : fcntl(fd, F_SETFL, flags & ~O_NONBLOCK);
}

int input_file_open(const char *path)
{
    int fd = open(path, O_RDONLY | O_NONBLOCK | O_CLOEXEC);

    if (fd >= 0 && await_writer(fd) < 0) {
        int failure = errno;
        (void)close(fd);
        errno = failure;
        return -1;
    }
    return fd;
}

bool input_file_is_regular(const char *path)
{
    struct stat status;

    return stat(path, &status) == 0 && S_ISREG(status.st_mode);
}

char *input_file_text(struct arena *arena, const char *path, size_t limit, size_t *ret_length)
{
    char *text = ARENA_ARRAY(arena, char, limit + 1);
    FILE *file = input_file_is_regular(path) ? fopen(path, "re") : nullptr;

    if (file == nullptr) {
        return nullptr;
    }
    *ret_length = fread(text, 1, limit, file);
    bool good = ferror(file) == 0;
    (void)fclose(file);
    return good ? text : nullptr;
}
