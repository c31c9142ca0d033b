/* Reads the kernel's count of kills for lack of memory from copies of what different machines
   show. */
#include "unit/test.h"

#include "world/process/memory_kills.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

static char root[64];

static int set_up(void **state)
{
    (void)state;
    (void)snprintf(root, sizeof root, "/tmp/memory-kills-XXXXXX");
    return mkdtemp(root) == nullptr;
}

static int tear_down(void **state)
{
    (void)state;
    char command[96];
    (void)snprintf(command, sizeof command, "rm -r %s", root);
    /* NOLINTNEXTLINE(bugprone-command-processor): a folder of our own */
    return system(command);
}

/* Writes a file below the root, with its folders. */
static void put(const char *path, const char *text)
{
    char whole[256];
    (void)snprintf(whole, sizeof whole, "%s%s", root, path);
    for (char *slash = strchr(whole + strlen(root) + 1, '/'); slash != nullptr;
         slash = strchr(slash + 1, '/')) {
        *slash = '\0';
        (void)mkdir(whole, 0755);
        *slash = '/';
    }
    FILE *file = fopen(whole, "we");
    assert_non_null(file);
    assert_true(fputs(text, file) >= 0);
    assert_int_equal(fclose(file), 0);
}

static void expect(uint64_t wanted)
{
    uint64_t count = 0;
    assert_true(memory_kills_count(root, &count));
    assert_int_equal(count, wanted);
}

TEST(of_the_own_group)
{
    put("/proc/self/cgroup", "0::/user.slice/session-3.scope\n");
    put("/sys/fs/cgroup/memory.events", "oom 9\noom_kill 9\n");
    put("/sys/fs/cgroup/user.slice/session-3.scope/memory.events",
        "low 0\nhigh 0\nmax 7\noom 3\noom_kill 2\noom_group_kill 0\n");
    expect(2);
}

TEST(of_a_container_that_sees_its_own_group_on_top)
{
    put("/proc/self/cgroup", "0::/../../docker/4711\n");
    put("/sys/fs/cgroup/memory.events", "oom 1\noom_kill 1\n");
    expect(1);
}

TEST(of_the_older_groups)
{
    put("/proc/self/cgroup", "9:name=systemd:/\n4:memory:/build/7\n0::/\n");
    put("/sys/fs/cgroup/memory/build/7/memory.oom_control",
        "oom_kill_disable 0\nunder_oom 0\noom_kill 5\n");
    expect(5);
}

TEST(nobody_counts_in_the_uppermost_group)
{
    uint64_t count = 7;
    assert_false(memory_kills_count(root, &count));
    put("/proc/self/cgroup", "0::/\nnonsense\n");
    put("/sys/fs/cgroup/cgroup.procs", "1\n");
    assert_false(memory_kills_count(root, &count));
    assert_int_equal(count, 7);
}

EACH_TEST(set_up, tear_down)
