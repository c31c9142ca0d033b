/* Reads the kernel's count from the files of control groups. */
#include "world/process/memory_kills.h"

#include "base/text.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define COUNT_KEY "oom_kill "

/* Where control groups of version 2 and of version 1 are found, and the file that counts. */
static const struct hierarchy {
    const char *controllers; /* in /proc/self/cgroup */
    const char *folder;
    const char *file;
} hierarchies[] = {
    {"", "/sys/fs/cgroup", "memory.events"},
    {"", "/sys/fs/cgroup/unified", "memory.events"},
    {"memory", "/sys/fs/cgroup/memory", "memory.oom_control"},
};

static bool read_count(const char *path, uint64_t *ret_count)
{
    char line[128];
    bool found = false;
    FILE *file = fopen(path, "re");
    if (file == nullptr) {
        return false;
    }
    while (!found && fgets(line, sizeof line, file) != nullptr) {
        found = strncmp(line, COUNT_KEY, strlen(COUNT_KEY)) == 0;
    }
    (void)fclose(file);
    if (found) {
        *ret_count = strtoull(line + strlen(COUNT_KEY), nullptr, 10);
    }
    return found;
}

/* In a container the path of the group may be that outside of it; then the container's own group is
   on top. */
static bool count_in(const char *root, const struct hierarchy *hierarchy, const char *group,
                     uint64_t *ret_count)
{
    const char *const places[] = {group, ""};
    for (size_t i = 0; i < sizeof places / sizeof places[0]; i++) {
        char path[PATH_MAX];
        struct text text;
        text_init(&text, path, sizeof path);
        text_printf(&text, "%s%s%s/%s", root, hierarchy->folder, places[i], hierarchy->file);
        if (!text.overflowed && read_count(path, ret_count)) {
            return true;
        }
    }
    return false;
}

/* A line is "number:controllers:group". */
static bool count_of_line(const char *root, char *line, uint64_t *ret_count)
{
    char *controllers = strchr(line, ':');
    char *group = controllers == nullptr ? nullptr : strchr(controllers + 1, ':');
    if (group == nullptr) {
        return false;
    }
    *group++ = '\0';
    group[strcspn(group, "\n")] = '\0';
    for (size_t i = 0; i < sizeof hierarchies / sizeof hierarchies[0]; i++) {
        if (text_equal(controllers + 1, hierarchies[i].controllers) &&
            count_in(root, &hierarchies[i], group, ret_count)) {
            return true;
        }
    }
    return false;
}

bool memory_kills_count(const char *root, uint64_t *ret_count)
{
    char path[PATH_MAX];
    char line[PATH_MAX];
    struct text text;
    bool found = false;
    text_init(&text, path, sizeof path);
    text_printf(&text, "%s/proc/self/cgroup", root);
    FILE *file = text.overflowed ? nullptr : fopen(path, "re");
    while (file != nullptr && !found && fgets(line, sizeof line, file) != nullptr) {
        found = count_of_line(root, line, ret_count);
    }
    if (file != nullptr) {
        (void)fclose(file);
    }
    return found;
}
