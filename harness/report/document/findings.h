/* Failures with one cause are one finding, however many scenarios show it. These are its words,
   wherever it is drawn; texts are as they came, and not escaped. */
#ifndef BASCULE_REPORT_DOCUMENT_FINDINGS_H
#define BASCULE_REPORT_DOCUMENT_FINDINGS_H

#include "report/document/document.h"

enum { FINDINGS_IN_FULL = 3, FINDING_LINES_MAX = 5 };

struct finding_row {
    const char *name;
    const struct diagnosis *diagnosis;
    bool is_known; /* as an issue: such rows are left out where others have failed */
};

struct finding {
    const char *title;
    const char *where; /* the scenarios, or of a single one what it missed */
    struct finding_line {
        const char *label, *text;
        const char *options; /* to be typed; nullptr: none */
    } lines[FINDING_LINES_MAX];
    size_t line_count;
};

struct findings {
    const struct finding *items; /* that of most rows first, else in the order of the rows */
    size_t count;
    const char *summary; /* "2 causes behind 34 of 35 failures"; nullptr for one row */
};

/* rows: those that missed something. */
struct findings findings_of(struct arena *arena, const struct finding_row *rows, size_t count);
struct findings findings_of_documents(struct arena *arena, const struct document *documents,
                                      size_t count);

#endif
