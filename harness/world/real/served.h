/* Which node executed each request last, as far as execution logs tell while the run goes on. */
#ifndef BASCULE_WORLD_REAL_SERVED_H
#define BASCULE_WORLD_REAL_SERVED_H

#include "base/arena.h"
#include "world/process/supervisor.h"

#include <stdint.h>

struct served;

/* request_count: numbers are below it. run: of the X-Request-Ids that count. */
struct served *served_new(struct arena *arena, uint64_t request_count, uint32_t run);
/* Accepts nullptr, returns nullptr. */
struct served *served_free(struct served *served);

/* NODE_NONE if no log holds the request. Reads what the logs hold beyond what was read before. */
uint16_t served_by(struct served *served, const struct supervisor *supervisor, uint32_t request);

/* Takes note of what the logs hold so far, before somebody frees it. */
void served_read_on(struct served *served, const struct supervisor *supervisor);

#endif
