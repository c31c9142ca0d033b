/* Numbered alarms: each number has at most one, and setting it again moves it. What the numbers
   stand for is known to who sets them. */
#ifndef BASCULE_CORE_CLIENT_TIMERS_H
#define BASCULE_CORE_CLIENT_TIMERS_H

#include "base/alarms.h"

struct timers {
    struct alarms alarms;
    struct alarm *items; /* by number */
};

/* All memory is taken here: a client allocates nothing while it runs. */
static inline void timers_init(struct timers *timers, struct arena *arena, uint32_t capacity)
{
    alarms_init(&timers->alarms, arena);
    timers->alarms.heap = ARENA_ARRAY(arena, struct alarm *, capacity + 1);
    timers->alarms.capacity = capacity + 1;
    timers->items = ARENA_ARRAY(arena, struct alarm, capacity);
}

/* NANOS_NEVER clears it. */
static inline void timers_set(struct timers *timers, uint32_t id, nanos at)
{
    alarms_set(&timers->alarms, &timers->items[id], at);
}

static inline nanos timers_at(const struct timers *timers, uint32_t id)
{
    return timers->items[id].place == 0 ? NANOS_NEVER : timers->items[id].at;
}

static inline nanos timers_first(const struct timers *timers)
{
    return alarms_next(&timers->alarms);
}

/* Clears the first one if it is due by then, and tells its number. */
static inline bool timers_take(struct timers *timers, nanos until, uint32_t *ret_id)
{
    const struct alarm *alarm = alarms_take(&timers->alarms, until);

    *ret_id = alarm == nullptr ? 0 : (uint32_t)(alarm - timers->items);
    return alarm != nullptr;
}

#endif
