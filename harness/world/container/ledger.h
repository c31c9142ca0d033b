/* What has to be put back, on disk before anything is hit: one file for each container that ran
   already, and one for each project that we make. Its run holds a lock on it, so a file without one
   is of a run that died, and two runs never have the same container. */
#ifndef BASCULE_WORLD_CONTAINER_LEDGER_H
#define BASCULE_WORLD_CONTAINER_LEDGER_H

#include "world/container/inspect.h"

#include <stdio.h>

struct ledger_entry {
    const char *path; /* nullptr: there is none */
    int fd;
};

int ledger_note_container(struct ledger_entry *ret, struct engine_api *api,
                          const struct container *container, struct error *reterr);
int ledger_note_project(struct ledger_entry *ret, struct engine_api *api, const char *project,
                        struct error *reterr);

/* Puts things back and gives the entry up. Its file stays if that fails. */
int ledger_settle(struct ledger_entry *entry, struct arena *arena, struct error *reterr);

/* Settles what dead runs have left, and says so on `out` (nullptr: nowhere). Returns how many
   entries there were, or -1 if one is left. */
int ledger_heal(FILE *out);
/* For the guardian of that process: it also waits until its agents have let go. */
void ledger_heal_after(pid_t harness);

#endif
