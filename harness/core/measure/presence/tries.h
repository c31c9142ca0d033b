/* What became of each try of a request, node by node? One that failed must not vouch for another.
 */
#ifndef BASCULE_CORE_MEASURE_PRESENCE_TRIES_H
#define BASCULE_CORE_MEASURE_PRESENCE_TRIES_H

#include "core/measure/parts.h"

struct tries;

/* `own` are the arrivals without side questions. */
const struct tries *measure_tries_find(const struct measure_state *m, struct event_list own);
const struct event_list *measure_tries_of(const struct tries *tries, uint32_t request);
/* Did the client hang up on all that it had asked of that node for this request? */
bool measure_tries_were_abandoned(const struct tries *tries, uint32_t request, uint16_t node);
/* Did the client ask the same again after this event `replied`, as it could not use the answer? */
bool measure_tries_was_discarded(const struct tries *tries, const struct event *replied);
/* Is this arrival one of several tries, at a stub whose answer the caller cannot have got? */
bool measure_tries_was_spurned(const struct tries *tries, const struct event *arrival);

#endif
