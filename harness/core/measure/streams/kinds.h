/* The kinds of messages that a stream had before the first fault. kinds.c learns them. */
#ifndef BASCULE_CORE_MEASURE_STREAMS_KINDS_H
#define BASCULE_CORE_MEASURE_STREAMS_KINDS_H

#include "core/measure/parts.h"

enum { KINDS_MAX = 16 };

/* A feed may have too many types to learn, or too many sets of members. So it is looked at in each
   of these ways. */
enum message_likeness {
    BY_TRAITS,
    BY_FAMILY_AND_TRAITS,
    BY_FAMILY_AND_MEMBERS,
    BY_MEMBERS, /* These two serve only to see what has stopped. */
    BY_FAMILY,  /* one at a time, and all others count as usual */
};

struct usual_kinds {
    const struct event *examples[KINDS_MAX];
    size_t count;
    enum message_likeness likeness;
};

bool kinds_is_of(const struct usual_kinds *usual, size_t index, const struct event *event);
bool kinds_is_usual(const struct usual_kinds *usual, const struct event *event);

/* stopped_kinds.c: `index` is that of a caller, and `past` counts its events before the fault. */
bool kinds_has_lost_one(const struct measure_state *m, uint32_t index,
                        const struct usual_kinds *usual, size_t past);
bool kinds_has_lost_one_of_many(const struct measure_state *m, uint32_t index, size_t past);

#endif
