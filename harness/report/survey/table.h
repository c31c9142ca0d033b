/* What a survey found: a row for each way to fail, worst first, and the worst findings in words.
   All of it is taken from the reports of the rows. */
#ifndef BASCULE_REPORT_SURVEY_TABLE_H
#define BASCULE_REPORT_SURVEY_TABLE_H

#include "report/document/document.h"
#include "scenario/scenario.h"

#include <stdio.h>

struct scenario_ending;

enum { SURVEY_COLUMNS = 5, SURVEY_WORST = 3, SURVEY_COMMANDS = 2 };

/* The worst comes first. */
enum survey_result {
    SURVEY_FAIL,
    SURVEY_INCONCLUSIVE,
    SURVEY_PASS,
    SURVEY_NO_HIT, /* The fault held, but nothing came that it could have changed. */
    SURVEY_SKIPPED,
    SURVEY_RESULTS
};

struct survey_row {
    const char *way; /* "pause serving" */
    struct scenario *scenario;
    /* The scenario of a spare lacks some bounds of this one. In other rows it is nullptr. */
    const struct scenario *frame;
    struct scenario *with_all_bounds; /* for a spare that callers turn out to feel; or nullptr */
    const struct document *document;  /* nullptr: it has not run */
    const struct scenario_ending *ending; /* of that report, for the command */
    enum survey_result result;
    const char *doubt;    /* why a pass of that report is none of the row; or nullptr */
    bool passed_for_real; /* although the simulation did not */
};

/* A sentence that is true of several things is said once. */
struct survey_notes {
    struct survey_note {
        const char *text;
        const char *subjects;
    } *items;
    size_t count, capacity;
};

struct survey_finding {
    const struct survey_row *row; /* the worst one that shows it */
    const char *title;
    const char **lines;
    size_t line_count, line_capacity;
    const char *cure; /* options, each behind a blank; nullptr: none has held */
    const char *commands[SURVEY_COMMANDS]; /* without and with the cure; nullptr: none */
};

struct survey_table {
    struct arena *arena;
    const char *name;
    const char *terms; /* how long faults held, and what was expected */
    struct survey_row *rows;
    size_t count, capacity;
    struct survey_finding findings[SURVEY_WORST];
    size_t finding_count;
    struct survey_notes notes;
};

extern const struct survey_column {
    const char *head;
    const char *metric;
} survey_columns[SURVEY_COLUMNS];

/* Nobody has to leave a node under such a fault, so no switchover is judged. */
bool survey_comes_and_goes(enum fault_kind kind);

/* Returns why the pass of a spare's report is none for the survey, or nullptr (spares.c). */
const char *survey_doubt_of_spare(struct arena *arena, const struct survey_row *row,
                                  const struct document *document);
/* Gives the row a report. A real one replaces a simulated one, unless that ended worse. */
void survey_row_take(struct arena *arena, struct survey_row *row, const struct document *document,
                     const struct scenario_ending *ending);
const char *survey_row_cell(struct arena *arena, const struct survey_row *row, size_t column);
const char *survey_result_word(enum survey_result result);

void survey_note(struct survey_table *table, const char *text, const char *subject);

/* Drops the rows that have not run, and puts the worst first. */
void survey_sort(struct survey_table *table);
size_t survey_count(const struct survey_table *table, enum survey_result result);
/* "5 failed, 30 passed" */
const char *survey_totals(const struct survey_table *table);

/* Chooses and words the worst findings of a sorted table (findings.c). */
void survey_find(struct survey_table *table);
/* Notes why rows have shown nothing, and what those that passed leave open. */
void survey_note_doubts(struct survey_table *table);

void survey_write_notes(FILE *out, const struct survey_table *table);
void survey_write_text(FILE *out, const struct survey_table *table);
void survey_write_markdown(FILE *out, const struct survey_table *table);
void survey_write_html(FILE *out, const struct survey_table *table);

#endif
