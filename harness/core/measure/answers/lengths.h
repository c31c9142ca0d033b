/* What does its length say of whether an answer is whole? */
#ifndef BASCULE_CORE_MEASURE_ANSWERS_LENGTHS_H
#define BASCULE_CORE_MEASURE_ANSWERS_LENGTHS_H

#include "core/measure/parts.h"

struct length_signs {
    uint32_t announced;      /* by the last node to answer; 0: that was not seen */
    uint32_t most_announced; /* by any node */
    bool was_seen;           /* to leave a node */
    bool left_open;          /* it left that node without a length or chunks */
    bool left_unsized;       /* ... or without a length that was seen, as in chunks */
    bool is_short;           /* plainly, beside those before the first fault */
    bool may_be_part; /* it left open, or unsized for a program, and neither length nor content
                         tells its end */
    bool may_be_relayed_part; /* likewise, but it left unsized for a service, which may end it
                                 properly */
    bool may_be_ended;        /* by its connection or a proxy, if it broke off */
    bool has_shrunk; /* it is short, and may be a part although no fault is seen to have cut it */
    bool is_whole;   /* by its content */
};

/* By so much two lengths may differ and be the same: a digit or a letter here and there. */
static inline uint32_t measure_answers_slack(uint32_t length)
{
    return length / 50 + 2;
}

/* Is it farther below the shortest usual one than that is below the longest? */
static inline bool measure_answers_is_far_below(uint64_t length, uint32_t least, uint32_t most)
{
    return length + (most - least) + measure_answers_slack(least) < least;
}

/* Returns them by request. */
const struct length_signs *measure_answers_weigh_lengths(const struct measure_state *m);

/* cut.c: fails or doubts the answers that looked right and were cut off. */
void measure_answers_judge_cut(struct measure_state *m, const struct length_signs *all);

/* dips.c: have answers that may be parts become more, where a few had come before? */
void measure_answers_find_dips(struct measure_state *m, const struct length_signs *all);

/* spliced.c: how many callers got a part of one answer before another? */
uint64_t measure_answers_count_spliced(const struct measure_state *m,
                                       const struct length_signs *signs);

bool measure_answers_has_length(const struct measure_state *m, const struct event *end);

#endif
