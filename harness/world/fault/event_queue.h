/* What a world saw and has not told the engine yet, in the order in which it saw it. Events of an
   attempt or a stream that is given up before that are never told. */
#ifndef BASCULE_WORLD_FAULT_EVENT_QUEUE_H
#define BASCULE_WORLD_FAULT_EVENT_QUEUE_H

#include "base/arena.h"
#include "world/world.h"

#include <stddef.h>

struct event_queue {
    struct arena *arena;
    struct world_event *events;
    size_t first; /* not told yet; begins anew when all have been told, as after each turn */
    size_t end;
    size_t capacity;
};

static inline bool event_queue_is_empty(const struct event_queue *queue)
{
    return queue->first == queue->end;
}

void event_queue_init(struct event_queue *queue, struct arena *arena);
void event_queue_add(struct event_queue *queue, const struct world_event *event);
/* Returns false if there is none. */
bool event_queue_take(struct event_queue *queue, struct world_event *ret);

/* An attempt that is cancelled may have ended in the same turn. Returns whether its end was among
   the events that are forgotten; then *ret_sent tells whether its request may have reached the
   node. */
bool event_queue_forget_attempt(struct event_queue *queue, struct attempt_ref ref, bool *ret_sent);
/* The same for a stream that is closed. */
bool event_queue_forget_stream(struct event_queue *queue, struct stream_ref ref);

#endif
