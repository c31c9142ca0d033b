/* The steps that measure a page, in their order:

     repetitions.c    how long did people wait each time, and what did they see meanwhile?
     disturbances.c   for how long did they notice each fault?
     figures.c        what does the whole run measure, and what do reports show of it?

   Each repetition of the task is a request of the measurement, so that totals and timeline need
   not know of pages. docs/metrics.md, "Pages", states the rules. */
#ifndef BASCULE_CORE_MEASURE_PAGE_PARTS_H
#define BASCULE_CORE_MEASURE_PAGE_PARTS_H

#include "core/measure/parts.h"

/* It has to be known when nodes are able. Finds the dark time, too. */
void measure_page_repetitions(struct measure_state *m);
void measure_page_disturbances(struct measure_state *m);
void measure_page_figures(struct measure_state *m);

/* Returns how much of that time was not dark. */
nanos measure_page_light_time(const struct measure_state *m, struct interval time);
/* Returns for how much of it the browser may not have run. */
nanos measure_page_starved_time(const struct measure_state *m, struct interval time);

static inline nanos measure_page_allowed_wait(const struct measure_state *m)
{
    return scenario_page_allowed_wait(&m->scenario->client.page, m->scenario->traffic.slow);
}

enum { PAGE_CALLS_MAX = 256 /* that are told apart */ };

struct call_names {
    const char *items[PAGE_CALLS_MAX];
    size_t count;
};

/* bystander.c */
void measure_page_find_bystander(struct measure_state *m);
void measure_page_find_sitting_out(struct measure_state *m);

/* calls.c */
/* Where nobody tells which node answered, any may have. */
bool measure_page_may_be_at_target(const struct fault_record *fault, const struct event *event);
/* Returns their count if it is not among them. */
size_t measure_page_find_call(const struct call_names *names, const char *call);
bool measure_page_is_write(const char *call);
bool measure_page_has_felt(const struct measure_state *m, const struct fault_record *fault);
bool measure_page_has_shunned(const struct measure_state *m, struct fault_record *fault);
bool measure_page_has_spared_writes(const struct measure_state *m,
                                    const struct fault_record *fault);
bool measure_page_ends_in_failure(const struct measure_state *m);
void measure_page_find_sources(struct measure_state *m);

/* cut.c */
void measure_page_find_cut(struct measure_state *m);

/* early_data.c */
void measure_page_find_early_data(struct measure_state *m);

/* emptied.c */
void measure_page_find_emptied(struct measure_state *m);

/* lag.c */
void measure_page_find_lag(struct measure_state *m);

/* missed.c */
void measure_page_find_missed(struct measure_state *m);

/* queues.c */
void measure_page_find_queue(struct measure_state *m);

/* spared.c */
void measure_page_find_spared(struct measure_state *m);

/* unsent.c */
void measure_page_find_unsent(struct measure_state *m);

#endif
