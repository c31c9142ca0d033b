/* What run.c asks where the client is a page. docs/metrics.md, "Pages", states the rules. */
#ifndef BASCULE_CORE_VERDICT_PAGE_H
#define BASCULE_CORE_VERDICT_PAGE_H

#include "core/verdict/parts.h"

/* Adds what speaks against trusting the run: a browser that starved, a page that was not well
   before the first fault, or one that asks elsewhere than at the nodes. */
void verdict_page_doubt(const struct review *review);
/* Adds the reason if a page that was open before a fault was never tried. A run that is no pass
 * anyway has a reason that says more. */
void verdict_page_doubt_unclicked(const struct review *review, bool is_no_pass);
/* Returns true, and adds the reason, if the page did what no scenario need forbid: it invented
   data, or asked in a loop. */
bool verdict_page_misbehaved(const struct review *review, bool is_in_doubt);
/* Adds the reason for which a pass would prove nothing. Returns false if there is none. Of a run
   that has failed as announced, a wait that the end cut is no such reason. */
bool verdict_page_find_hollow(const struct review *review, bool has_failed);
/* Adds the reason if a fault met no call, or no write, or if no call needed a node. */
void verdict_page_doubt_calls(const struct review *review, bool has_failed);
/* Adds the reason if only a status bar felt the faults. */
void verdict_page_doubt_spared(const struct review *review);
/* Adds the reason if the page looked well, and its calls say otherwise. */
void verdict_page_doubt_answers(const struct review *review);
/* Adds why people were disturbed. */
void verdict_page_explain(const struct review *review);
/* Adds the reason, unless the text is nullptr or the run has one of that code. */
void verdict_page_add_once(const struct review *review, enum reason reason, const char *text);
/* Returns a bound on `page_well` that the run would keep if its share were less by so much. */
const char *verdict_page_well_floor(const struct review *review, int64_t less);
/* For a run that would pass: may it do so only because the browser starved? */
void verdict_page_doubt_starved_pass(const struct review *review);
/* Says which bound on that disturbance was missed by what its figures leave out, or returns
   nullptr. */
const char *verdict_page_later_harm(const struct review *review, uint32_t index,
                                    enum starving starving);

#endif
