/* What many reports say, a short record each: the figures that are compared and drawn over time,
   and what must be known of their making. Everything else of a report is read, checked and
   forgotten, so that thousands fit into memory. */
#ifndef BASCULE_REPORT_DOCUMENT_ARCHIVE_H
#define BASCULE_REPORT_DOCUMENT_ARCHIVE_H

#include "base/arena.h"
#include "base/error.h"
#include "report/document/document.h"
#include "report/words/told.h"

#include <stddef.h>

/* The first three are those of a run's worst active disturbance, the others the run's own. */
enum archive_metric {
    ARCHIVE_SWITCHOVER,
    ARCHIVE_OUTAGE,
    ARCHIVE_WORST_LATENCY,
    ARCHIVE_DOWNTIME,
    ARCHIVE_STREAM_GAP,
    ARCHIVE_FAILED_REQUESTS,
    ARCHIVE_SUCCESS_RATIO,
    ARCHIVE_CANCELLED,
    ARCHIVE_DUPLICATES,
    ARCHIVE_LOST,
    ARCHIVE_CORRUPTED,
    ARCHIVE_STALE_READS,
    ARCHIVE_DIVERGED,
    ARCHIVE_STREAM_LOST,
    ARCHIVE_STREAM_DUPLICATED,
    ARCHIVE_UNRECOVERED, /* 1 if its switchover is never, else 0 */
    ARCHIVE_METRICS,
};

static inline bool archive_is_time(enum archive_metric metric)
{
    return metric < ARCHIVE_FAILED_REQUESTS;
}

/* Does it count harm to data? */
static inline bool archive_is_damage(enum archive_metric metric)
{
    return metric >= ARCHIVE_DUPLICATES && metric <= ARCHIVE_STREAM_DUPLICATED;
}

/* Does it get a row only where some run has more than 0? */
static inline bool archive_is_occasional(enum archive_metric metric)
{
    return metric >= ARCHIVE_DOWNTIME && metric != ARCHIVE_FAILED_REQUESTS &&
           metric != ARCHIVE_SUCCESS_RATIO;
}

/* As reports name it: "worst_latency". */
const char *archive_metric_word(enum archive_metric metric);

struct archive_run {
    struct document_figure figures[ARCHIVE_METRICS];
    size_t idle_faults;   /* written ones that met nobody */
    bool has_met_callers; /* some disturbance was active */
};

/* Harm or a missed bound that no figure shows, in runs that count. */
struct archive_flaw {
    const char *name; /* a reason, or a metric with its fault */
    size_t runs;
    size_t last_run;
};

/* So many reasons say that what is under test was unwell, or not done in time. */
enum { ARCHIVE_STUCK_REASONS = 6 };

struct archive_report {
    const char *path;
    const char *page; /* its page, by a path from where the archive is shown; nullptr: not known */
    const char *name; /* of the scenario */
    const char *sha256, *seed;
    const char *settings;   /* of --set, in one line; "" */
    const char *machine;    /* "4 processors, Linux 6.1" */
    const char *version;    /* of the bascule that wrote it */
    const char *started_at; /* nullptr: simulated */
    const char *verdict;
    enum told_verdict told;
    double target_ms; /* what a switchover should stay below */
    bool expects_switchover;
    double resolution_ms;     /* the coarsest of its runs; 0: no traffic */
    struct archive_run *runs; /* those whose figures can be relied on */
    size_t run_count;
    size_t doubted; /* runs left out, because bascule doubts its own measurement */
    size_t stuck[ARCHIVE_STUCK_REASONS]; /* how many of these have each such reason */
    struct archive_flaw *flaws;
    size_t flaw_count, flaw_capacity;
    bool has_missed[ARCHIVE_METRICS]; /* a bound on it */
    bool hides_death;                 /* in one of these a node ended by itself */
    bool lost_client;                 /* it died or broke the protocol, which cut a run short */
    struct document_figure switchover_ms, outage_ms; /* the worst of all runs, as tables show it */
};

struct archive {
    struct archive_report *items;
    size_t count;
    size_t capacity;
    size_t copies; /* reports left out, because the archive has the same already */
};

/* Reads one report more. A run of a report counts unless another took its place, or it is
   inconclusive for more than a limit missed by a hair or a figure that could not be had. */
int archive_add(struct archive *archive, struct arena *arena, const char *path,
                struct error *reterr);

/* Leaves out the reports that the other archive has too, where this one has more of their
   scenario. */
void archive_leave_out(struct archive *archive, struct arena *arena, const struct archive *other);

/* Tables leave out a switchover that nobody expects and that never came, as some faults show none.
   Where another run of that scenario has one, it is news: this puts it back. */
void archive_restore_nevers(struct archive *archive);

/* By name, then simulated ones, then by start, then path. */
void archive_sort(struct archive *archive);

#endif
