/* Does a program serve while it ends, and once it is started again? Asks it every 50 ms, past
   proxies and apart from the traffic, from the signal that ends it until it answers right after its
   return:

     signal              exit         started            right
       | ? ? ? ? ? ? ? ? ? |             | ? ? ? ? ? ? ? ? ? |

   And once, at most every 50 ms, where a redirect leads callers to a program that none of them may
   ever ask. And twice a second, as a newcomer, what an operation may close to all but the open
   connections. It refuses to know what the answers mean for callers. Stubs are never asked: they
   end at once. */
#ifndef BASCULE_WORLD_REAL_ABILITY_H
#define BASCULE_WORLD_REAL_ABILITY_H

#include "base/arena.h"
#include "base/nanos.h"
#include "ipc/loop.h"
#include "world/http/client.h"
#include "world/network/node_places.h"
#include "world/world.h"

#include <stdint.h>

#define ABILITY_INTERVAL (50 * NANOS_PER_MS) /* from the start of one question to the next */

struct ability_asker;

struct ability_settings {
    struct arena *arena; /* outlives it */
    struct loop *loop;
    struct http_client *http;
    const struct scenario *scenario;
    const struct node_places *places;
    /* ASKED, one a question, with CLOCK_MONOTONIC times, from ability_poll. */
    void (*report)(void *context, const struct world_event *event);
    void *context;
};

struct ability_asker *ability_new(const struct ability_settings *settings);

/* Time 0 is then. */
void ability_watch(struct ability_asker *ability, nanos from);
/* Whatever is told of faults, processes, and the answers that callers got. */
void ability_see(struct ability_asker *ability, const struct world_event *told);
/* The node's process was started, after a fault. */
void ability_started(struct ability_asker *ability, uint16_t node, nanos now);
/* Ends the question that is under way, so that no server waits for it before it ends. */
void ability_let_go(struct ability_asker *ability, uint16_t node);
/* Returns whether a fault drops packets to the node, so that a question would be one of its
   hits. */
bool ability_loses_questions(const struct ability_asker *ability, uint16_t node);
/* Stops asking. */
void ability_stop(struct ability_asker *ability);

nanos ability_deadline(const struct ability_asker *ability);
/* After each http_client_poll. */
void ability_poll(struct ability_asker *ability, nanos now);

#endif
