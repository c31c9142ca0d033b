/* Which settings of a client may remove a cause, and the scenario as it is with them. */
#ifndef BASCULE_CLI_RUN_REMEDY_H
#define BASCULE_CLI_RUN_REMEDY_H

#include "cli/run/scenario.h"

enum { REMEDY_SETTINGS_MAX = 10 };

struct remedy {
    const char *settings[REMEDY_SETTINGS_MAX]; /* as --set takes them */
    size_t count;
    unsigned fifths; /* of the target: what a time is set to */
};

/* Adds what the client of the scenario takes against these causes. Returns whether any is new. */
bool remedy_extend(struct remedy *remedy, const struct run_command *command,
                   const struct scenario *scenario, const struct diagnosis *diagnosis);

/* The scenario with these settings, and without an announcement that it fails. nullptr: its client
   does not take them. */
struct scenario *remedy_apply(const struct remedy *remedy, const struct run_command *command,
                              const struct scenario *scenario);

#endif
