/* Makes archives for the tests of comparisons. Everything lives in test_arena. */
#ifndef BASCULE_TESTS_REPORT_CHANGES_MAKER_H
#define BASCULE_TESTS_REPORT_CHANGES_MAKER_H

#include "report/compare/changes.h"

#define NEVER   (-1.0) /* It may stand among the values. */
#define MISSING (-2.0)

/* Adds a report of `count` real runs, which the caller may change. Each run has its value as
   switchover, 1 ms as outage and latency, and no failed request. */
struct archive_report *add_report(struct archive *archive, const char *name, const double *values,
                                  size_t count);
/* Adds a report of values around `middle`, `step` apart. */
struct archive_report *add_around(struct archive *archive, const char *name, double middle,
                                  double step, size_t count);

/* Sets the value of one figure in all runs of a report. */
void set_figure(struct archive_report *report, enum archive_metric metric, double value);
/* Sets the value of one figure in one run. */
void set_run(struct archive_report *report, size_t run, enum archive_metric metric, double value);

/* Compares with a threshold of 10 %, and fails the test if the comparison is refused. */
struct changes compare_archives(struct archive *base, struct archive *head);
/* Returns nullptr if the scenario has no such row. */
const struct changes_row *row_of(const struct changes_scenario *scenario,
                                 enum archive_metric metric);
bool has_note(const struct changes_scenario *scenario, const char *note);

#endif
