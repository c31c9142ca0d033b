/* Decides when `bascule run` shows what: rows of a table as they come and a live line on a
   terminal, plain lines elsewhere. What stands in them is written by report/text/terminal.c. */
#ifndef BASCULE_CLI_RUN_VIEW_H
#define BASCULE_CLI_RUN_VIEW_H

#include "cli/arguments/ending.h"
#include "engine/runner.h"
#include "report/progress.h"
#include "report/text/terminal.h"

struct run_view {
    struct report_table table;
    struct progress_line line;
    const char *command; /* its name, for complaints */
    bool live;           /* the line on stderr */
    bool rows;           /* the table grows as scenarios end; else it comes at the end */
    bool colour;
    bool quiet;   /* endings are not shown */
    bool terse;   /* CI=true: one line a scenario */
    bool visitor; /* the client is one from the command line: failures are told by cause */
};

/* Looks at the terminals and at CI, NO_COLOR and TERM. name_width: of the longest scenario name. */
void run_view_init(struct run_view *view, const char *command, size_t name_width, bool no_colour);
/* Before the first scenario. */
void run_view_begin(struct run_view *view);
void run_view_progress(struct run_view *view, const struct progress *progress);
/* A line of an error, while the live line may be there. */
void run_view_complain(struct run_view *view, const char *text);
void run_view_ended(struct run_view *view, const struct scenario_ending *ending);
/* What each scenario leaves to say. */
void run_view_details(const struct ending_list *endings);
/* The table where there was none, then the details. */
void run_view_finish(struct run_view *view, const struct ending_list *endings);

#endif
