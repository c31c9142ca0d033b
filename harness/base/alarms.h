/* Who wants to be woken when. It knows no clock.

   A binary heap of alarms that lie in the structures of their users, each of which knows its place:
   so it is moved, or switched off, without a search, and the earliest time is always exact. */
#ifndef BASCULE_BASE_ALARMS_H
#define BASCULE_BASE_ALARMS_H

#include "base/arena.h"
#include "base/nanos.h"

#include <stddef.h>
#include <stdint.h>

/* All zero: off. It must stay where it is in memory while it is set. */
struct alarm {
    nanos at;
    uint64_t sequence; /* alarms for the same time ring in the order in which they were set */
    size_t place;      /* in the heap, counted from 1; SIZE_MAX: in front; 0: off */
};

struct alarms {
    struct arena *arena;
    struct alarm *front; /* it rings before all of the heap; nullptr: none */
    struct alarm **heap;
    size_t count;
    size_t capacity;
    uint64_t sets;
};

void alarms_init(struct alarms *alarms, struct arena *arena);
/* Moves an alarm that is set already. NANOS_NEVER switches it off. */
void alarms_set(struct alarms *alarms, struct alarm *alarm, nanos at);
/* Returns when the earliest alarm rings, or NANOS_NEVER if all are off. */
nanos alarms_next(const struct alarms *alarms);
/* Switches the earliest alarm off and returns it, if it is due by then; else returns nullptr. */
struct alarm *alarms_take(struct alarms *alarms, nanos until);

#endif
