#include "proxy/splicer.h"

#include "base/check.h"

#include <fcntl.h>
#include <stdlib.h>
#include <unistd.h>

static struct splicer *splicer_new(void)
{
    int fds[2];
    struct splicer *splicer = nullptr;

    if (pipe2(fds, O_NONBLOCK | O_CLOEXEC) != 0) {
        return nullptr;
    }
    (void)fcntl(fds[0], F_SETPIPE_SZ, SPLICER_BYTES); /* a smaller one works too */
    splicer = malloc(sizeof *splicer);
    CHECK_MEMORY(splicer != nullptr);
    *splicer = (struct splicer){.read_fd = fds[0], .write_fd = fds[1]};
    return splicer;
}

static void splicer_free(struct splicer *splicer)
{
    (void)close(splicer->read_fd);
    (void)close(splicer->write_fd);
    free(splicer);
}

struct splicer *splicers_borrow(struct splicers *splicers)
{
    struct splicer *splicer = nullptr;

    if (splicers->spare_count > 0) {
        return splicers->spare[--splicers->spare_count];
    }
    splicer = splicers->count < SPLICERS_MAX ? splicer_new() : nullptr;
    if (splicer != nullptr) {
        splicers->count++;
    }
    return splicer;
}

void splicers_return(struct splicers *splicers, struct splicer *splicer)
{
    if (splicer->bytes == 0 && splicers->spare_count < SPLICERS_SPARE) {
        splicers->spare[splicers->spare_count++] = splicer;
        return;
    }
    splicer_free(splicer);
    splicers->count--;
}

void splicers_done(struct splicers *splicers)
{
    while (splicers->spare_count > 0) {
        splicer_free(splicers->spare[--splicers->spare_count]);
        splicers->count--;
    }
    CHECK(splicers->count == 0);
}

ssize_t splicer_fill(struct splicer *splicer, int from_fd)
{
    ssize_t moved = splice(from_fd, nullptr, splicer->write_fd, nullptr, SPLICER_BYTES,
                           SPLICE_F_MOVE | SPLICE_F_NONBLOCK);

    if (moved > 0) {
        splicer->bytes += (size_t)moved;
    }
    return moved;
}

ssize_t splicer_drain(struct splicer *splicer, int to_fd)
{
    ssize_t moved = splice(splicer->read_fd, nullptr, to_fd, nullptr, splicer->bytes,
                           SPLICE_F_MOVE | SPLICE_F_NONBLOCK);

    if (moved > 0) {
        splicer->bytes -= (size_t)moved;
    }
    return moved;
}
