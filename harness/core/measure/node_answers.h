/* What the nodes said to requests, be they stubs or programs. */
#ifndef BASCULE_CORE_MEASURE_NODE_ANSWERS_H
#define BASCULE_CORE_MEASURE_NODE_ANSWERS_H

#include "core/measure/parts.h"

struct node_answer {
    nanos at;           /* NANOS_NEVER: a stub never sent it whole */
    uint64_t body_hash; /* 0: not all of it was seen */
    uint32_t request;
    uint16_t status;
};

struct node_answers {
    struct node_answer *items;
    size_t count;
};

/* That of a stub is in its event `executed`, that of a program in an event `replied`. */
struct node_answer measure_node_answer(const struct event *event);
/* Returns those to the requests of the mix: first all of programs, then all of stubs. */
struct node_answers measure_node_answers(const struct measure_state *m);

#endif
