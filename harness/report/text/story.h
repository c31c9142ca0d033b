/* What there is to say of a scenario's end, in the words that people read. It refuses to know where
   it is shown. */
#ifndef BASCULE_REPORT_TEXT_STORY_H
#define BASCULE_REPORT_TEXT_STORY_H

#include "base/arena.h"
#include "base/figure.h"
#include "core/verdict/verdict.h"
#include "report/document/document.h"
#include "report/words/told.h"

#include <stddef.h>

/* The worst figures of all runs that count. */
struct headline {
    const char *name;
    enum verdict verdict;
    enum told_verdict told;
    const char *note; /* "" or what explains the verdict: "must fail" */
    struct figure switchover;
    struct figure downtime;
    struct figure outage;
    struct figure worst_latency;
    struct figure failed_requests;
    struct figure unavoidable;
};

/* What somebody has to type: "again", "bascule run kill.yaml". */
struct story_again {
    const char *what;
    const char *text;
};

struct story {
    const char *name;
    enum verdict verdict;
    enum told_verdict told;
    const char *known_why;     /* nullptr: nothing is announced */
    const char *const *missed; /* an expectation each, with figure and limit */
    size_t missed_count;
    const struct document_reason *reasons; /* where it was interrupted, that one alone */
    size_t reason_count;
    const char
        *remark; /* of a pass that proves little: nobody was hit, or it took two tries; nullptr */
    const char *caveats; /* what the figures of its operations do not show; nullptr: it has none */
    struct document_texts notes;
    struct story_again again[3];
    size_t again_count;
};

/* What explains a verdict that was announced: "must fail", else "". */
const char *story_note(const struct scenario *scenario);

/* Texts live in the arena, or are those of the document; they are as they came, control characters
   included, but for the name of a headline. */
struct headline story_headline(struct arena *arena, const struct document *document);
struct story story_of(struct arena *arena, const struct document *document);

/* Puts the command that was just run in the place of a replay: it is shorter, and needs no report.
   report_path: nullptr if there is none. */
void story_run_again(struct arena *arena, struct story *story, const struct scenario_result *result,
                     const char *report_path);

/* Were there requests that no node could have answered? They are told beside those that failed. */
bool story_has_unavoidable(const struct headline *headline);

#endif
