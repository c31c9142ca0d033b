/* resolv.conf alone is not enough. nscd, systemd-resolved and Avahi are asked over sockets in the
   file system, which lead out of any network, and Avahi claims all of ".local". */
#include "world/network/resolver_files.h"

#include "base/text.h"
#include "file/atomic_file.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mount.h>
#include <unistd.h>

#define NSSWITCH "/etc/nsswitch.conf"
#define NSCD     "/var/run/nscd/socket"

/* Returns the system's file with another line for hosts, or nullptr if there is no such file. */
static const char *switch_text(struct arena *arena)
{
    const char *text = "hosts: files dns\n";
    FILE *file = fopen(NSSWITCH, "re");
    char *line = nullptr;
    size_t size = 0;

    if (file == nullptr) {
        return nullptr;
    }
    while (getline(&line, &size, file) > 0) {
        if (!text_has_prefix(line + strspn(line, " \t"), "hosts")) {
            text = arena_printf(arena, "%s%s", text, line);
        }
    }
    free(line);
    (void)fclose(file);
    return text;
}

int resolver_files_cover(struct resolver_files *files, struct arena *arena, const char *folder,
                         const char *address, struct error *reterr)
{
    const struct {
        const char *path;
        const char *text;
    } covers[sizeof files->covered / sizeof files->covered[0]] = {
        {"/etc/resolv.conf", arena_printf(arena, "nameserver %s\n", address)},
        {NSSWITCH, switch_text(arena)},
        {NSCD, access(NSCD, F_OK) == 0 ? "" : nullptr},
    };

    for (size_t i = 0; i < sizeof covers / sizeof covers[0]; i++) {
        const char *own = arena_printf(arena, "%s/.resolver-%zu", folder, i);
        if (covers[i].text == nullptr) {
            continue;
        }
        if (atomic_file_put(own, covers[i].text, strlen(covers[i].text), reterr) < 0) {
            return -1;
        }
        if (mount(own, covers[i].path, nullptr, MS_BIND, nullptr) < 0) {
            return error_os(reterr, errno, "cannot give the run its own %s, which 'names' needs",
                            covers[i].path);
        }
        files->covered[files->count++] = covers[i].path;
    }
    return 0;
}

void resolver_files_uncover(struct resolver_files *files)
{
    while (files->count > 0) {
        (void)umount2(files->covered[--files->count], MNT_DETACH);
    }
}
