/* Finds a place for the private folder, and removes it with all that is in it. */
#include "world/process/private_folder.h"

#include "base/check.h"
#include "base/text.h"

#include <errno.h>
#include <fcntl.h>
#include <fts.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <unistd.h>

#define PATTERN "bascule-XXXXXX"

/* Folders that exist nearly everywhere and that hardly anybody needs. The first one is a tmpfs
   already. */
static const char *const mount_points[] = {"/dev/shm", "/mnt", "/media", "/srv"};

bool private_folder_is_needed(const struct scenario *scenario)
{
    return scenario_has_node(scenario, NODE_COMMAND) || scenario_has_tls_stub(scenario) ||
           scenario_client_is_external(&scenario->client) || scenario->host_count > 0;
}

/* ---- what a mount would hide ---- */

static bool mentions(const char *text, const char *path)
{
    return text != nullptr && strstr(text, path) != nullptr;
}

static bool line_mentions(const struct command_line *line, const char *path)
{
    for (size_t i = 0; i < line->count; i++) {
        if (mentions(line->words[i], path)) {
            return true;
        }
    }
    return false;
}

static bool node_mentions(const struct scenario_node *node, const char *path)
{
    for (size_t i = 0; i < node->env_count; i++) {
        if (mentions(node->env[i].value, path)) {
            return true;
        }
    }
    return mentions(node->cwd, path) || line_mentions(&node->command, path);
}

static bool is_wanted(const struct scenario *scenario, const char *path)
{
    static const char *const variables[] = {"HOME", "TMPDIR", "PATH"};
    char here[4096];
    for (size_t i = 0; i < sizeof variables / sizeof variables[0]; i++) {
        if (mentions(getenv(variables[i]), path)) {
            return true;
        }
    }
    for (size_t i = 0; i < scenario->process_count; i++) {
        if (node_mentions(&scenario->nodes[i], path)) {
            return true;
        }
    }
    for (size_t i = 0; i < scenario->fault_count; i++) {
        if (line_mentions(&scenario->faults[i].version.command, path)) {
            return true;
        }
    }
    return getcwd(here, sizeof here) == nullptr || mentions(here, path) ||
           mentions(scenario->file, path) || mentions(scenario->client.options, path) ||
           mentions(scenario->folder, path) || line_mentions(&scenario->client.exec, path) ||
           line_mentions(&scenario->alerts.command, path);
}

static bool is_among(const char *const *wanted, const char *path)
{
    while (*wanted != nullptr && !mentions(*wanted, path)) {
        wanted++;
    }
    return *wanted != nullptr;
}

static const char *mount_somewhere(const struct scenario *scenario, const char *const *wanted)
{
    for (size_t i = 0; i < sizeof mount_points / sizeof mount_points[0]; i++) {
        if (!is_wanted(scenario, mount_points[i]) && !is_among(wanted, mount_points[i]) &&
            mount("tmpfs", mount_points[i], "tmpfs", MS_NOSUID | MS_NODEV, "mode=1777") == 0) {
            return mount_points[i];
        }
    }
    return nullptr;
}

/* ---- made and removed ---- */

int private_folder_make(struct private_folder *folder, const struct scenario *scenario,
                        const char *const *wanted, struct error *reterr)
{
    struct text path;
    const char *above = getenv("TMPDIR");
    *folder = (struct private_folder){
        .mounted_on = wanted != nullptr ? mount_somewhere(scenario, wanted) : nullptr};
    if (folder->mounted_on != nullptr) {
        above = folder->mounted_on;
    } else if (above == nullptr || above[0] != '/') {
        above = "/tmp";
    }
    text_init(&path, folder->path, sizeof folder->path);
    text_printf(&path, "%s/" PATTERN, above);
    if (path.overflowed || mkdtemp(folder->path) == nullptr) {
        int os_errno = path.overflowed ? ENAMETOOLONG : errno;
        folder->path[0] = '\0';
        private_folder_remove(folder);
        return error_os(reterr, os_errno, "cannot make a folder in '%s'", above);
    }
    return 0;
}

/* A folder that was bound here from the same file system has our device, so the kernel is asked. */
static bool is_mounted(const char *path)
{
    struct statx about;
    return statx(AT_FDCWD, path, AT_SYMLINK_NOFOLLOW, 0, &about) == 0 &&
           (about.stx_attributes & STATX_ATTR_MOUNT_ROOT) != 0;
}

/* Begins a walk that follows no link. */
static FTS *walk_from(const char *path)
{
    char *const paths[] = {(char *)(uintptr_t)path, nullptr};
    FTS *walk = fts_open(paths, FTS_PHYSICAL | FTS_NOCHDIR | FTS_XDEV, nullptr);
    CHECK(walk != nullptr);
    return walk;
}

/* Removes as much of what is in the folder as can be, but nothing behind a link or a mount. Returns
   whether that was all. */
static bool remove_contents(const char *path)
{
    FTS *walk = walk_from(path);
    bool is_all = true;
    for (FTSENT *entry; (entry = fts_read(walk)) != nullptr;) {
        if (entry->fts_info == FTS_D && is_mounted(entry->fts_path)) {
            (void)fts_set(walk, entry, FTS_SKIP);
        } else if (entry->fts_info != FTS_D && entry->fts_level > 0) {
            is_all = remove(entry->fts_path) == 0 && is_all;
        }
    }
    (void)fts_close(walk);
    return is_all;
}

bool private_folder_clear(const char *path)
{
    (void)remove_contents(path);
    (void)remove(path);
    return access(path, F_OK) < 0;
}

void private_folder_remove(struct private_folder *folder)
{
    if (folder->mounted_on != nullptr) { /* with what is in it, also while somebody still uses it */
        (void)umount2(folder->mounted_on, MNT_DETACH);
    } else if (folder->path[0] != '\0') {
        (void)private_folder_clear(folder->path);
    }
    *folder = (struct private_folder){.path = ""};
}

/* ---- the folder of one node ---- */

bool private_folder_holds(const char *folder, const char *path)
{
    char outer[PATH_MAX];
    char inner[PATH_MAX];
    if (realpath(path, inner) == nullptr) {
        /* The link of a descriptor still tells where a file without a name lies. */
        ssize_t length = readlink(path, inner, sizeof inner - 1);
        inner[length > 0 ? length : 0] = '\0';
    }
    return realpath(folder, outer) != nullptr && text_has_prefix(inner, outer) &&
           strchr("/", inner[strlen(outer)]) != nullptr;
}

static bool leads_elsewhere(const char *folder, const FTSENT *entry)
{
    struct stat behind;
    if (entry->fts_info != FTS_SL) {
        return is_mounted(entry->fts_path);
    }
    return entry->fts_level == 0 ||
           (stat(entry->fts_path, &behind) == 0 && S_ISDIR(behind.st_mode) &&
            !private_folder_holds(folder, entry->fts_path));
}

int private_folder_empty(const struct private_folder *folder, const char *name,
                         struct error *reterr)
{
    char path[PATH_MAX];
    struct stat above;
    size_t files = 0;

    CHECK(folder->path[0] == '/' && name[0] != '\0' && strpbrk(name, "./") == nullptr);
    if (lstat(folder->path, &above) < 0 || !S_ISDIR(above.st_mode) || is_mounted(folder->path)) {
        return error_plain(reterr, "$(dir) is no longer the folder that the run made");
    }
    (void)snprintf(path, sizeof path, "%s/%s", folder->path, name);
    FTS *walk = walk_from(path);
    for (const FTSENT *entry; (entry = fts_read(walk)) != nullptr;) {
        if (leads_elsewhere(path, entry)) {
            error_plain(reterr,
                        "$(dir)%s is a link or a mount, and what lies elsewhere is never emptied; "
                        "keep the data in the folder itself",
                        entry->fts_path + strlen(folder->path));
            (void)fts_close(walk);
            return -1;
        }
        files += entry->fts_info == FTS_F && entry->fts_level > 0;
    }
    (void)fts_close(walk);
    if (files == 0) {
        return error_plain(reterr, "it had no file in the folder $(dir)/%s", name);
    }
    return remove_contents(path) ? 0
                                 : error_plain(reterr, "some of $(dir)/%s cannot be removed", name);
}
