/* Which writes need room on a disk, asked of descriptors of this very process. */
#include "unit/test.h"

#include "world/process/disk_calls.h"
#include "world/process/private_folder.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <unistd.h>

static bool needs_room(const char *folder, int number, int fd, uint64_t third, uint64_t fourth)
{
    const struct seccomp_notif call = {
        .pid = (uint32_t)getpid(),
        .data = {.nr = number, .args = {(unsigned)fd, 0, third, fourth}}};
    return disk_calls_needs_room(&call, folder);
}

/* The file has 100 bytes. These calls keep their length or their offset in the caller's memory. */
static void check_indirect_calls(const char *folder, int fd)
{
    const struct iovec vector[] = {{.iov_len = 4}, {.iov_len = 6}, {.iov_len = 1}};
    struct seccomp_notif call = {
        .pid = (uint32_t)getpid(),
        .data = {.nr = SYS_pwritev, .args = {(unsigned)fd, (uintptr_t)vector, 2, 90}}};

    assert_false(disk_calls_needs_room(&call, folder));
    call.data.args[2] = 3;
    assert_true(disk_calls_needs_room(&call, folder));

    const uint64_t offset = 50;
    call.data = (struct seccomp_data){.nr = SYS_copy_file_range,
                                      .args = {0, 0, (unsigned)fd, (uintptr_t)&offset, 50}};
    assert_false(disk_calls_needs_room(&call, folder));
    call.data.args[4] = 51;
    assert_true(disk_calls_needs_room(&call, folder));
}

TEST(only_what_lengthens_a_file_of_the_folder_or_fills_a_hole_needs_room)
{
    char folder[] = "/tmp/disk-calls-XXXXXX";
    char path[64];
    assert_non_null(mkdtemp(folder));
    (void)snprintf(path, sizeof path, "%s/log", folder);
    int fd = open(path, O_WRONLY | O_CREAT | O_CLOEXEC, 0600);
    assert_int_equal(posix_fallocate(fd, 0, 100), 0);
    assert_int_equal(lseek(fd, 90, SEEK_SET), 90);

    assert_false(needs_room(folder, SYS_write, fd, 10, 0));
    assert_true(needs_room(folder, SYS_write, fd, 11, 0));
    assert_false(needs_room("/usr", SYS_write, fd, 11, 0));
    assert_false(needs_room(folder, SYS_pwrite64, fd, 50, 50));
    assert_true(needs_room(folder, SYS_pwrite64, fd, 50, 51));
    assert_true(needs_room(folder, SYS_fallocate, fd, 0, 101));
    assert_true(needs_room(folder, SYS_sendfile, fd, 0, 11));
    assert_false(needs_room(folder, SYS_sendfile, fd, 0, 10));
    assert_false(needs_room(folder, SYS_writev, fd, 1, 0));
    check_indirect_calls(folder, fd);
    assert_int_equal(pwrite(fd, "x", 1, 0), 1);
    assert_int_equal(ftruncate(fd, 1 << 24), 0);
    assert_false(needs_room(folder, SYS_pwrite64, fd, 50, 0));
    assert_true(needs_room(folder, SYS_pwrite64, fd, 50, 1 << 23));
    assert_int_equal(fcntl(fd, F_SETFL, O_APPEND), 0);
    assert_true(needs_room(folder, SYS_writev, fd, 1, 0));
    assert_int_equal(unlink(path), 0); /* as with O_TMPFILE */
    assert_true(needs_room(folder, SYS_writev, fd, 1, 0));
    assert_false(needs_room("/usr", SYS_writev, fd, 1, 0));
    close(fd);
    assert_true(private_folder_clear(folder));
}
