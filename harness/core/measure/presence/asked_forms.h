/* In which forms has each request come to the nodes, and what did they say to each? */
#ifndef BASCULE_CORE_MEASURE_PRESENCE_ASKED_FORMS_H
#define BASCULE_CORE_MEASURE_PRESENCE_ASKED_FORMS_H

#include "core/measure/parts.h"

enum { ASKED_FORMS_MAX = 8 };

/* The arrivals of one request that have the same outline. */
struct asked_form {
    struct asked_form *next;
    const struct event *open; /* the last of them, until it is answered */
    uint16_t outline;
    uint16_t arrivals;
    uint16_t not_turned_away;
    bool is_get;
    bool was_good;
    bool was_in_time; /* and could get through before the caller had an answer */
};

struct asked_forms {
    struct asked_form *first;
};

/* Returns them by request. Arrivals are events `executed`, and `arrived` in the order of time. */
const struct asked_forms *measure_presence_follow_forms(const struct measure_state *m,
                                                        const struct event_list *arrivals);

#endif
