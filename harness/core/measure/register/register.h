/* What a register showed beside its figures, for sentences and pictures. A part of measure.h. */
#ifndef BASCULE_CORE_MEASURE_REGISTER_REGISTER_H
#define BASCULE_CORE_MEASURE_REGISTER_REGISTER_H

#include "core/measure/register/order.h"

/* What the nodes answered after the run, to `read` or to `local`. */
struct register_survey {
    bool *was_asked, *has_answered; /* by node */
    uint64_t keys;
    uint64_t amiss;   /* so many of them are lost, or differ ... */
    uint64_t unknown; /* ... and of so many a node did not tell, which leads or told of others */
    bool any_value;   /* a node gave one of ours */
    bool has_leader_failed; /* to tell some value */
    /* The first key that is amiss: who wrote it, and two answers that do not go together. */
    uint32_t request;
    uint32_t value, other_value;
    uint16_t node, other_node; /* the other one may be NODE_NONE */
};

/* What kept the stalest read from being staler? */
enum age_limit {
    AGE_LIMIT_NODE, /* its node keeps up */
    AGE_LIMIT_STAY, /* callers left it, or the run ended */
    AGE_LIMIT_DATA, /* it had nothing, and no write was older */
};

struct register_measurement {
    uint64_t acknowledged;
    uint64_t unreadable;         /* reads with a 2xx whose value nobody can tell */
    bool any_value;              /* `read` gave one of ours, to a caller or after the run */
    struct register_access read; /* the stalest */
    nanos age;                   /* of what it read; NANOS_NEVER: nobody had written that */
    enum age_limit age_limit;
    nanos standstill;     /* so far behind was a copy that had stopped following; 0: none had */
    nanos resolution;     /* a copy may be so far behind unseen; NANOS_NEVER: no read */
    uint32_t newer_value; /* that it should have known of */
    uint32_t sent_twice;  /* one of these two values, or REQUEST_NONE */
    struct register_access *around; /* by their starts; none unless a read was stale */
    size_t around_count;
    struct register_survey kept, copies;
    nanos lost_at; /* when the first write that is lost was acknowledged */
};

struct measure_state;
void measure_register_fill(struct measure_state *m);
/* age_limit.c */
enum age_limit measure_register_age_limit(const struct measure_state *m,
                                          const struct register_history *history,
                                          const struct register_order *order);
/* standstill.c: by how much a copy that had stopped was behind, or 0. */
nanos measure_register_standstill(const struct measure_state *m,
                                  const struct register_history *history,
                                  const struct register_order *order);
/* resolution.c */
nanos measure_register_resolution(const struct measure_state *m,
                                  const struct register_history *history);
/* survey.c */
void measure_register_surveys(struct measure_state *m);

#endif
