/* Were callers served, and as well as before the first fault? docs/metrics.md, "Right answers". */
#ifndef BASCULE_CORE_MEASURE_ANSWERS_ANSWERS_H
#define BASCULE_CORE_MEASURE_ANSWERS_ANSWERS_H

#include "core/measure/parts.h"

/* Says of each request whether its caller was served. It has to be known when nodes are able. */
void measure_answers_judge(struct measure_state *m);
/* Was the caller served? Requests of the warm-up can be asked about as well. */
bool measure_answers_served(const struct measure_state *m, const struct event *request_end);
/* Returns the entry of the mix of such a request, else SIZE_MAX. */
size_t measure_answers_served_entry(const struct measure_state *m, const struct event *request_end);
/* So many answers to an entry tell what is usual for it. */
enum { USUAL_ANSWERS = 10 };
/* What an answer of that status is to the callers of an entry, if its body is right. */
enum service measure_answers_judge_status(const struct traffic_request *entry, uint16_t status);
/* Find answers that looked right and were not: redirects that lead nowhere, and answers that were
   cut off. */
void measure_answers_judge_redirects(struct measure_state *m);
void measure_answers_judge_unclosed(struct measure_state *m);
void measure_answers_find_lax(struct measure_state *m);
/* Returns the name of a node or service that right redirects led to while it answered badly, or
   nullptr. */
const char *measure_answers_find_ailing(const struct measure_state *m);
/* When was `corrupt` first applied? NANOS_NEVER if it never was. */
nanos measure_answers_first_corruption(const struct measure_state *m);
void measure_answers_count_unproven(struct measure_state *m);
void measure_answers_count_wrong_errors(struct measure_state *m);
/* Compares answers with those before the first fault, where the scenario does not say what is
   right. */
void measure_answers_compare(struct measure_state *m);

/* The kinds of the answers to one entry, in the order in which callers got them. */
struct series {
    const uint8_t *kinds; /* numbers below 32 */
    size_t count;
    size_t before; /* so many of them came before the first fault */
};

/* Did answers of these kinds (a bit each) become more, or come together, since the first fault? The
   level is the probability with which chance may seem to be such a change. */
bool measure_answers_have_grown(const struct series *series, uint32_t kinds, double level);
/* The part of that which asks whether they had ceased before the fault, and came again. */
bool measure_answers_have_returned(const struct series *series, uint32_t kinds, double level);
/* Was there none of them before the fault, and are they more since than any sound server has? */
bool measure_answers_are_new_and_many(const struct series *series, uint32_t kinds, double level);

#endif
