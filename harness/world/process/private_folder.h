/* A folder for the processes of one run, which is gone after it: in namespaces of our own on a
   tmpfs that only they see and that vanishes with them, else below TMPDIR or /tmp, where the
   guardian removes it if the harness cannot. It refuses to know what is in it. */
#ifndef BASCULE_WORLD_PROCESS_PRIVATE_FOLDER_H
#define BASCULE_WORLD_PROCESS_PRIVATE_FOLDER_H

#include "base/error.h"
#include "scenario/scenario.h"

struct private_folder {
    char path[256];         /* absolute; "": there is none */
    const char *mounted_on; /* nullptr: it is no file system of its own */
};

/* Returns whether a process of the scenario may use one. Stubs do only for TLS. */
bool private_folder_is_needed(const struct scenario *scenario);

/* wanted: other paths that must not be hidden by a mount, as nothing is that the scenario or this
   process names, and a nullptr after them; nullptr: mounts would not be ours alone, so there is
   none. -1 and the reason if there is no place for it. */
int private_folder_make(struct private_folder *folder, const struct scenario *scenario,
                        const char *const *wanted, struct error *reterr);
/* Removes the folder with all that is in it. Accepts one that was never made. */
void private_folder_remove(struct private_folder *folder);

/* Removes the folder at that path; false if something of it is still there. */
bool private_folder_clear(const char *path);

/* Does the path, with all links followed, lead to that folder or to something in it? */
bool private_folder_holds(const char *folder, const char *path);

/* Empties the folder of the node of that name, "$(dir)/$(name)". It touches nothing, and returns -1
   and the reason, if there is no file in it, or a link or a mount leads from there to a folder
   elsewhere: the data would be another's, or would not be lost. */
int private_folder_empty(const struct private_folder *folder, const char *name,
                         struct error *reterr);

#endif
