/* What bascule and the driver of a browser (clients/browser) say to each other beyond the protocol
   of all client programs: the task in the options of `start`, and lines like

     {"ev":"page","sign":"done","tab":0,"at":81234567.8,"node":"backup-1"}

   Their times are milliseconds of CLOCK_MONOTONIC, since the driver learns of things after they
   happened. core/journal/page_signs.def lists the signs. */
#ifndef BASCULE_WORLD_EXEC_PAGE_H
#define BASCULE_WORLD_EXEC_PAGE_H

#include "world/exec/client_parts.h"

#define EXEC_PAGE_READY_WITHIN (60 * NANOS_PER_S)
#define EXEC_PAGE_STOP_WITHIN  (20 * NANOS_PER_S)
/* The driver hears this whenever a fault has taken effect. The page does not. */
#define EXEC_PAGE_FAULT_LINE   "{\"op\":\"fault\"}\n"

/* Returns the options of `start` as a JSON object in one line. */
const char *exec_page_options(struct arena *arena, const struct scenario *scenario);
/* Reports what a line of the event `page` tells. */
int exec_page_hear(struct instance *instance, const struct exec_line *line, struct error *reterr);

#endif
