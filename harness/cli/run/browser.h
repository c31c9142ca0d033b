/* Finds what it takes to open a page: Node, the driver, playwright-core and a browser. */
#ifndef BASCULE_CLI_RUN_BROWSER_H
#define BASCULE_CLI_RUN_BROWSER_H

#include "base/arena.h"
#include "scenario/scenario.h"

/* Sets *ret to the command that starts the driver and returns nullptr, or returns what is missing
   and how to get it. folder: that of the scenario. */
const char *browser_find(struct arena *arena, const struct scenario *scenario, const char *folder,
                         struct command_line *ret);

#endif
