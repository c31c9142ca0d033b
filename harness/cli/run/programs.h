/* Where a program is, if it is anywhere. */
#ifndef BASCULE_CLI_RUN_PROGRAMS_H
#define BASCULE_CLI_RUN_PROGRAMS_H

#include "base/arena.h"
#include "base/error.h"

/* A name without a slash is searched on search_path (PATH's form; nullptr: the usual folders), one
   with a slash is a path from the given folder. */
bool programs_exists(const char *name, const char *folder, const char *search_path);

/* The same program's absolute path, but a name without a slash is looked for in the folder before
   it is on search_path. nullptr if there is none. */
const char *programs_find(struct arena *arena, const char *name, const char *folder,
                          const char *search_path);

/* The path of that name from the folder of this very program; nullptr if that folder is not known.
 */
const char *programs_beside_ourselves(struct arena *arena, const char *name);

/* bascule-stub: what BASCULE_STUB names, else the one beside this very program. nullptr and an
   error if there is none. */
const char *programs_find_stub(struct arena *arena, struct error *reterr);

/* bascule-proxy likewise, by BASCULE_PROXY. */
const char *programs_find_proxy(struct arena *arena, struct error *reterr);

#endif
