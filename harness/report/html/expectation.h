/* What can be said of one expectation: how far its figure stayed from the limit. For
   this folder only. */
#ifndef BASCULE_REPORT_HTML_EXPECTATION_H
#define BASCULE_REPORT_HTML_EXPECTATION_H

#include "report/html/parts.h"

/* Distance from the limit as a share of it: above 0 on the good side, -INFINITY for a miss that no
   share can tell; INFINITY where there is nothing to compare. */
double html_margin(const struct document_expectation *expectation);

/* "498 ms below the limit (99.7 %)". */
const char *html_margin_text(const struct page *page,
                             const struct document_expectation *expectation);

/* "< 500 ms", escaped. */
const char *html_limit_text(const struct page *page,
                            const struct document_expectation *expectation);

/* Actual and limit on one line, drawn: "" where the metric is no time. */
const char *html_gauge(const struct page *page, const struct document_expectation *expectation);

/* The expectation that decides the verdict: a missed one before one in doubt, and that before one
   that holds; among these a switchover's, then others that callers feel, then the one nearest to
   its limit. nullptr if nothing is expected, or if a reason decided. */
const struct document_expectation *html_decisive(const struct document *document);

#endif
