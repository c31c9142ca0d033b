/* Journals of a page whose times are known. A wait of 500 ms is allowed. */
#ifndef BASCULE_TESTS_PAGE_BUILDER_H
#define BASCULE_TESTS_PAGE_BUILDER_H

#include "core/verdict/verdict.h"
#include "unit/measure/journal_builder.h"

void begin(void);
void tell(nanos at, uint16_t node, struct page_facts facts);
void sign(nanos at, enum page_sign what);
void answer(nanos from, nanos to, uint16_t node, const char *call, int32_t bytes);
void repetition(nanos from, nanos to, uint16_t node);
/* The browser does not run at all for so long. */
void starve(nanos until, nanos length);
/* The primary freezes at 2 s, and somebody waits from 3 s to 5 s. */
void begin_with_a_wait(void);
void assert_verdict(enum metric metric, int64_t at_most, enum verdict verdict, enum reason reason);
/* The fault holds from then on, and has hit something. */
void hit_primary(enum fault_kind kind, nanos at);
/* The page loads from 3 s on, and asks only at 3.4 s. */
void begin_with_a_short_fault(nanos from, nanos to);

#endif
