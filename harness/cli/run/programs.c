/* Looks programs up, as a shell would, and finds those that bascule brings along. */
#include "cli/run/programs.h"

#include <errno.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

static const char usual_folders[] = "/usr/local/bin:/usr/bin:/bin";

static bool is_program(const char *path)
{
    struct stat status;

    return stat(path, &status) == 0 && S_ISREG(status.st_mode) && access(path, X_OK) == 0;
}

static const char *found_in(struct arena *arena, const char *folder, const char *name)
{
    const char *path = arena_printf(arena, "%s/%s", folder, name);

    return is_program(path) ? path : nullptr;
}

static const char *found_on(struct arena *arena, const char *name, const char *search_path)
{
    const char *folder = search_path != nullptr ? search_path : usual_folders;

    for (;;) {
        size_t length = strcspn(folder, ":");
        const char *prefix = length == 0 ? "." : arena_copy(arena, folder, length);
        const char *path = found_in(arena, prefix, name);
        if (path != nullptr || folder[length] == '\0') {
            return path;
        }
        folder += length + 1;
    }
}

static const char *found_by_path(struct arena *arena, const char *path, const char *folder)
{
    if (path[0] == '/') {
        return is_program(path) ? path : nullptr;
    }
    return found_in(arena, folder, path);
}

bool programs_exists(const char *name, const char *folder, const char *search_path)
{
    struct arena arena;

    arena_init(&arena, 0);
    bool exists = strchr(name, '/') != nullptr ? found_by_path(&arena, name, folder) != nullptr
                                               : found_on(&arena, name, search_path) != nullptr;
    arena_done(&arena);
    return exists;
}

const char *programs_find(struct arena *arena, const char *name, const char *folder,
                          const char *search_path)
{
    char here[PATH_MAX];
    const char *path = found_by_path(arena, name, folder);

    if (path == nullptr && strchr(name, '/') == nullptr) {
        path = found_on(arena, name, search_path);
    }
    if (path == nullptr || path[0] == '/' || getcwd(here, sizeof(here)) == nullptr) {
        return path;
    }
    return arena_printf(arena, "%s/%s", here, path);
}

const char *programs_beside_ourselves(struct arena *arena, const char *name)
{
    char self[PATH_MAX];
    ssize_t length = readlink("/proc/self/exe", self, sizeof(self) - 1);

    if (length < 0) {
        return nullptr;
    }
    self[length] = '\0';
    char *slash = strrchr(self, '/');
    if (slash == nullptr) {
        return nullptr;
    }
    return arena_printf(arena, "%.*s/%s", (int)(slash - self), self, name);
}

static const char *find(struct arena *arena, const char *name, const char *variable,
                        struct error *reterr)
{
    const char *named = getenv(variable);

    if (named != nullptr && named[0] != '\0') {
        if (!is_program(named)) {
            (void)error_plain(reterr, "%s names '%s', which is no program", variable, named);
            return nullptr;
        }
        return named;
    }
    const char *path = programs_beside_ourselves(arena, name);
    if (path == nullptr) {
        (void)error_os(reterr, errno, "cannot find %s, since /proc/self/exe is unreadable", name);
        return nullptr;
    }
    if (!is_program(path)) {
        (void)error_plain(reterr, "cannot find %s: it should be at '%s', or be named by %s", name,
                          path, variable);
        return nullptr;
    }
    return path;
}

const char *programs_find_stub(struct arena *arena, struct error *reterr)
{
    return find(arena, "bascule-stub", "BASCULE_STUB", reterr);
}

const char *programs_find_proxy(struct arena *arena, struct error *reterr)
{
    return find(arena, "bascule-proxy", "BASCULE_PROXY", reterr);
}
