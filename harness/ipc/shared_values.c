#include "ipc/shared_values.h"

#include <errno.h>
#include <sys/mman.h>
#include <unistd.h>

int shared_values_create(uint32_t capacity)
{
    int fd = memfd_create("bascule-values", MFD_CLOEXEC);

    if (fd >= 0 && ftruncate(fd, (off_t)shared_values_bytes(capacity)) < 0) {
        int failure = errno;
        close(fd);
        errno = failure;
        return -1;
    }
    return fd;
}

int shared_values_map(int fd, uint32_t capacity, struct shared_values **ret, struct error *reterr)
{
    void *memory =
        mmap(nullptr, shared_values_bytes(capacity), PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);
    int failure = errno;

    close(fd);
    if (memory == MAP_FAILED) {
        return error_os(reterr, failure, "cannot map the values that stubs share");
    }
    *ret = memory;
    return 0;
}
