/* What people saw of a page, as plain data. A part of measure.h. docs/metrics.md, "Pages". */
#ifndef BASCULE_CORE_MEASURE_PAGE_PAGE_H
#define BASCULE_CORE_MEASURE_PAGE_PAGE_H

#include "core/journal/journal.h"
#include "core/measure/lag.h"

#define PAGE_NOTES_MAX 500
#define PAGE_PICTURES  (PAGE_AFTER - PAGE_BEFORE + 1)

/* Is the time in which the browser starved held against the page? The truth lies between the two.
 */
enum starving { STARVING_EXCUSES, STARVING_COUNTS };

/* What is known of a repetition beyond its record among the requests. */
struct repetition {
    nanos wait;     /* without dark time */
    nanos starved;  /* for so long the browser did not run meanwhile */
    nanos error_at; /* when it first showed one; NANOS_NEVER: it did not */
    nanos starved_before_error;
    nanos reloaded_at;     /* for the last time; NANOS_NEVER: it was not */
    nanos unwell_from;     /* NANOS_NEVER: it showed no error, and was done in time */
    const char *flaw_text; /* of the flaw that held for longest; nullptr: none was told */
    enum reason flaw;
    bool is_early;      /* its page was loaded before a fault, so it vouches for no later load */
    bool stands_out;    /* without starving it took much longer than any before the first fault */
    bool may_stand_out; /* ... or with its own starving, and without that of those */
    bool is_error_excused; /* there was none, or the first came in dark time or soon after */
};

/* A time in which a tab was broken or blank. */
struct page_stretch {
    nanos from, to;
    uint16_t tab;
    enum page_sign look;
};

/* An error in the console, a failed request, a reload or a picture. */
struct page_note {
    nanos at;
    const char *text;
    uint16_t tab;
    enum page_sign sign;
};

/* Of the time of all tabs, in millionths. */
struct page_shares {
    int64_t well, broken, blank;
};

struct page_measurement {
    struct repetition *repetitions; /* one for each request */
    struct page_stretch *stretches; /* by repetition, then by time */
    size_t stretch_count;
    struct page_note *notes; /* by time */
    size_t note_count;
    size_t notes_left_out;
    struct page_note pictures[PAGE_PICTURES]; /* without a text where none was taken */
    const char *first_told[REASONS];          /* the first text of each flaw, nullptr */
    const char *answered_by_no_node; /* a call that got data which no node can have sent; nullptr */
    const char *maybe_damaged;       /* one that got data while `corrupt` held; nullptr */
    const char *unwelcome;  /* one whose preflight is refused at the end, and how; nullptr */
    const char *maybe_cut;  /* one with an answer that was too short; nullptr */
    bool ends_in_failure;   /* a call failed in a last repetition that was never done */
    bool has_seen_a_node;   /* some data are known to have come from one */
    const char *emptied;    /* a call whose answers turned hollow since the first fault; nullptr */
    const char *unanswered; /* a call that the page has done without since then; nullptr */
    const char *abandoned;  /* one that it made again and again, and never since; nullptr */
    const char *queued;     /* one, or "the page", that took ever longer up to the end; nullptr */
    const char *missed_open_page; /* a fault that spared the page which lay open for it; nullptr */
    struct sitting_out {
        nanos wait; /* since the onset, without dark time; 0: none */
        uint32_t
            disturbance; /* in which an open page waited at its node until the fault was over */
    } sat_out;
    const char *spared; /* a call that only one node ever answered, which no fault hit; nullptr */
    uint16_t spared_node;
    bool has_only_polled_targets; /* no call that depended on them got an answer since */
    struct page_shares since_settled;
    struct {
        struct lag lag;
        const char *unanswered;
        bool is_queued;
    } unexcused;               /* what there is to find if starving excuses nothing */
    nanos starved_max;         /* of a repetition: the error of all waits */
    nanos starved_since_fault; /* from the first to the end */
    nanos open_wait;           /* the longest that the end of the run cut before it was overdue */
    nanos unended_wait; /* the same, less starving, of those that were not done even after it */
    nanos wait_in_false_dark; /* the longest, with the dark time in which a node gave data; or 0 */
    uint16_t early_node;      /* that node */
    bool is_unrepeated;       /* a second click brought no data, so no page stayed in use */
    bool has_unclicked;      /* the run ended before a page was clicked that lay open for a fault */
    nanos starved_unclicked; /* for so long the browser did not run since that fault */
};

/* Is it twice as long as the longest that is usual, and by enough to be no noise? */
static inline bool page_wait_stands_out(nanos wait, nanos usual)
{
    return wait > usual + nanos_max(usual, 250 * NANOS_PER_MS);
}

#endif
