/* What the parts of a page share: where they write to, figures in words, and each part's function.
   For this folder only. */
#ifndef BASCULE_REPORT_HTML_PARTS_H
#define BASCULE_REPORT_HTML_PARTS_H

#include "report/document/document.h"
#include "report/document/findings.h"

#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

/* What a page shows at most, all its runs together, so that it stays small. What is left out is
   said and stands in the report's JSON. */
enum {
    HTML_ROWS_MAX = 120,    /* of one kind of table */
    HTML_PIECES_MAX = 1000, /* of a path in a timeline: about a pixel each */
    HTML_CARDS_MAX = 8,     /* disturbances told in full */
};

struct page {
    FILE *out;
    struct arena *arena;
    const struct document *document;
    const size_t *order; /* indexes of all runs, the worst first */
    size_t drawn_count;  /* so many of them are drawn; each has its share of the above: */
    size_t rows, pieces, cards;
};

/* ---- Words ---- */

[[gnu::format(printf, 2, 3)]]
void html_put(const struct page *page, const char *format, ...);
/* Escaped, in the arena. */
const char *html_text(const struct page *page, const char *string);
/* Prints sentences, in which what is quoted can be picked with one click. */
void html_put_prose(const struct page *page, const char *string);
/* "<bdi>a</bdi>, <bdi>b</bdi> and 4 more", escaped. */
const char *html_names(const struct page *page, const struct document_texts *names);
const char *html_names_up_to(const struct page *page, const struct document_texts *names,
                             size_t most);

const char *html_time(const struct page *page, double ms);
const char *html_count(const struct page *page, int64_t count);
/* A metric's value in words. */
const char *html_figure(const struct page *page, const char *metric, struct document_figure figure);
const char *html_ms(const struct page *page, struct document_figure figure);

/* The next of 1, 2 or 5 times a power of ten: how far ticks of an axis stand apart. */
double html_step(double least);

/* The badge of a verdict: its sign and its word. */
const char *html_badge(const struct page *page, const char *verdict);
/* That of a scenario or one of its runs, which may also be MEASURED or NOT SHOWN. */
const char *html_ending(const struct page *page, const struct document *document,
                        const char *verdict);

/* ---- Runs ---- */

/* The worst disturbance of a run that expectations hold for; nullptr if there is none. */
const struct document_disturbance *html_worst_disturbance(const struct document_run *run);
/* The same as document_headline, of one run. */
struct document_headline html_run_headline(const struct document *document,
                                           const struct document_run *run);

/* Fills order and drawn_count of the page. */
void html_runs_order(struct page *page);
/* Did its clients tell what they believe of nodes? */
bool html_run_is_told(const struct document_run *run);
/* How many clients there are, as far as their beliefs show. */
int64_t html_run_clients(const struct page *page, const struct document_run *run);

/* What a part of the page says about one run stands in a fold, unless there is only one run. */
void html_run_begin(const struct page *page, const struct document_run *run, const char *part);
void html_run_end(const struct page *page);

/* ---- Tables ---- */

/* Begins a table in a box that scrolls sideways. id: "" for none. label: what a screen reader calls
   it, escaped. columns: their names with '|' between them; one of figures ends with '#'. */
void html_table_begin(const struct page *page, const char *id, const char *label,
                      const char *columns);
/* Cells with a figure each, up to nullptr. */
[[gnu::sentinel]]
void html_cells(const struct page *page, ...);
/* Ends it, and says so if not all of `count` rows were shown. */
void html_table_end(const struct page *page, size_t shown, size_t count, const char *what);
void html_rows_left_out(const struct page *page, size_t shown, size_t count, const char *what);

/* ---- Frame ---- */

struct html_frame {
    const char *title;
    const char *version; /* of what wrote the report; nullptr: of many */
};
void html_frame_begin(const struct page *page, const struct html_frame *frame);
void html_frame_end(const struct page *page, const struct html_frame *frame);

/* ---- Parts, in the order of the page ---- */

void html_verdict(const struct page *page);
void html_findings(const struct page *page, const struct findings *findings);
/* Answers what a reviewer asks first, for the worst run. */
void html_brief(const struct page *page, const struct document_run *run);
void html_brief_without_run(const struct page *page);
void html_expectations(const struct page *page);
void html_timelines(const struct page *page);
void html_register(const struct page *page, const struct document_run *run);
void html_disturbances(const struct page *page, const struct document_run *run);
/* Tables: its faults, its alerts, what its nodes could do and what clients believed of them. */
void html_records(const struct page *page, const struct document_run *run);
void html_repeats(const struct page *page);
void html_nodes(const struct page *page);
void html_harness(const struct page *page);
void html_scenario(const struct page *page);
void html_surroundings(const struct page *page);
void html_glossary(const struct page *page);

/* ---- Where the client is a page ---- */

void html_browser_harm(const struct page *page, const struct document_run *run);
void html_browser_pictures(const struct page *page, const struct document_run *run);
void html_browser_notes(const struct page *page, const struct document_run *run);

/* ---- What happened, in words ---- */

/* A list of faults: what each did to whom, and from when to when. */
void html_story_faults(const struct page *page, const struct document_run *run);
/* Who noticed a disturbance, by what, and after how long. */
void html_story_notice(const struct page *page, const struct document_run *run,
                       const struct document_disturbance *disturbance);
/* How long callers were hurt, and how badly. */
void html_story_harm(const struct page *page, const struct document_disturbance *disturbance);
/* The fault that opened it, in words, then both of the above. */
void html_story(const struct page *page, const struct document_run *run,
                const struct document_disturbance *disturbance);
/* An order to clients, which is over once it is given. */
bool html_is_order(const struct document_fault *fault);
/* The fault that opened the disturbance, nullptr if it is none of the run's. */
const struct document_fault *html_fault_of(const struct document_run *run,
                                           const struct document_disturbance *disturbance);

#endif
