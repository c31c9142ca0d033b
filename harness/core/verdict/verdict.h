/* Measurements against expectations: pass, fail or inconclusive for a run, then for a scenario's
   runs together. It refuses to pass what it doubts. Pure. */
#ifndef BASCULE_CORE_VERDICT_VERDICT_H
#define BASCULE_CORE_VERDICT_VERDICT_H

#include "base/arena.h"
#include "base/figure.h"
#include "core/journal/journal.h"
#include "core/measure/measure.h"
#include "scenario/scenario.h"

#include <stddef.h>
#include <stdint.h>

enum verdict {
    VERDICT_PASS,
    VERDICT_FAIL,
    VERDICT_KNOWN,
    VERDICT_INCONCLUSIVE,
    VERDICT_SKIPPED,
};

const char *verdict_word(enum verdict verdict);

struct reason_text {
    enum reason reason; /* REASONS: no code of the list, see code */
    const char *code;   /* always set: a reason code, or "must", "known_issue", "requires" */
    const char *text;
};

struct reason_list {
    struct reason_text *items;
    size_t count;
    size_t capacity;
};

void reason_list_add(struct reason_list *list, struct arena *arena, enum reason reason,
                     const char *code, const char *text);
bool reason_list_has(const struct reason_list *list, enum reason reason);

/* One expectation judged in one run (and, for a per-disturbance metric, at its worst
   disturbance). */
struct expectation_result {
    const struct expectation *expectation;
    struct figure actual;
    nanos error;          /* largest lateness that bears on it; 0 for counts */
    enum verdict verdict; /* PASS, FAIL or INCONCLUSIVE */
    enum reason reason;   /* of INCONCLUSIVE, else REASONS */
    uint32_t run;         /* index of the run; UINT32_MAX: pooled over all */
    uint32_t disturbance; /* index, DISTURBANCE_NONE */
    const char *why;      /* a sentence; nullptr where figure and limit say it all */
    bool is_unearned;     /* a pool keeps the bound only by figures that prove nothing */
};

/* Which requests were executed, and then got the error of a fault with `after_commit`? */
struct spoiled_commits {
    bool any_read, any_write; /* a write that may be repeated counts as a read */
    bool is_owed; /* a stub would have logged one, and the run does not say that it met nobody */
};

struct run_result {
    uint32_t index;            /* from 0 */
    uint32_t rerun_of;         /* index of the noisy run that it replaces; UINT32_MAX: none */
    bool has_damage;           /* to data, beside noise: no rerun may take its place */
    bool superseded;           /* a rerun took its place */
    bool was_changed_by_relay; /* a connection was reset that its node would have refused */
    uint64_t seed;
    const struct scenario *scenario; /* with the chaos of this run's seed resolved */
    enum verdict verdict;
    bool went_wrong; /* a node ended by itself, an operation failed, or a fault did nothing */
    bool hollow;     /* it kept every bound, but a pass would prove nothing; fails stand */
    bool idle;       /* since its random faults met nobody, while those of another run did */
    struct reason_list reasons;
    struct expectation_result
        *results; /* one a (not pooled) expectation of the scenario, in its order */
    size_t result_count;
    const struct spoiled_commits *commits; /* by fault; nullptr: no bound depends on them */
    const char *const *unearned;           /* by pooled bound: why it is not proved here; nullptr */
    const char *harm_beside_noise;         /* that no expectation bounds; nullptr */
    const char *seen_by_relays;            /* such harm in a run that they changed; nullptr */
    const char *unfelt_at_relays;          /* why a fault of that run showed nothing; nullptr */
    const char *false_successes; /* what its figures hide, whatever the verdict; nullptr */
    struct reason_list notes;    /* they change no verdict */
    struct measurement measurement;
    nanos wall_ns;            /* of the run, preparation and clean-up included; 0 in simulation */
    int64_t started_realtime; /* 0 in simulation */
    uint64_t turns;           /* of the engine */
};

/* Judges one run; reasons that the journal holds (EVENT_PROBLEM) and those found in the
   measurements are united. */
void verdict_run(struct arena *arena, const struct scenario *scenario,
                 const struct journal *journal, struct run_result *run);

/* How the note begins that puts a row of a survey in doubt, since nobody chose its `for`. */
#define VERDICT_QUEUE_UNDER_FAULT "a queue grew until a fault was over"

/* Fills the notes of a run. */
void verdict_take_notes(struct arena *arena, const struct journal *journal, struct run_result *run);
void verdict_note_disks(struct arena *arena, const struct journal *journal, struct run_result *run);

struct scenario_result {
    const struct scenario *scenario;
    uint64_t seed; /* of the first run; run i uses seed + i */
    struct run_result *runs;
    size_t run_count;
    enum verdict verdict;
    struct reason_list reasons;
    struct expectation_result
        *results; /* one an expectation: its worst run, or the pooled figure */
    size_t result_count;
    bool must_unmet; /* `must` not met, or a known_issue passed or failed otherwise */
    bool interrupted;
    const struct cause_list *causes; /* core/cause/cause.h; nullptr: nobody looked */
    bool simulated;                  /* in virtual time */
    int64_t started_realtime;        /* nanoseconds; 0 in simulation */
    nanos wall_ns;                   /* 0 in simulation */
    const char *options; /* of the command line, that another run like this needs too; nullptr or
                            "": none */
    const char
        *again; /* the whole command that does this again; nullptr: as options and file tell */
    const char *const *settings; /* KEY=VALUE of --set */
    size_t setting_count;
    uint16_t port_base; /* of --port-base; 0: none */
    const char *client; /* of --client; nullptr: none */
};

/* By how much a figure misses the limit, in the metric's unit: 0 or less if it keeps it, at least 1
   if it does not. An unrecovered figure is as far away as can be. The figure must not be absent. */
int64_t verdict_shortfall(struct figure actual, enum comparison comparison, int64_t limit);

/* True if the run is inconclusive for noise alone and may be run again. */
bool verdict_wants_rerun(const struct run_result *run);
/* True if only a run without relays can tell whether its verdict is right. */
bool verdict_may_be_due_to_relay(const struct run_result *run);
/* A run without relays sees less, so it cannot refute what they had seen in the one before. */
void verdict_recall_doubt(struct arena *arena, struct run_result *run,
                          const struct run_result *replaced);
/* Lets the run count no more, and notes the harm that it had shown. */
void verdict_replace_run(struct arena *arena, struct run_result *run);

/* Did chance aim faults, and did they meet no caller in any run? */
bool verdict_has_chance_missed(const struct scenario_result *result);
/* Is it inconclusive only since its faults missed the callers, so that another seed may tell? */
bool verdict_lacks_only_luck(const struct scenario_result *result);

/* Fills verdict, reasons and results from the runs (superseded ones do not count); applies
   known_issue and must. */
void verdict_scenario(struct arena *arena, struct scenario_result *result);

struct pooled_figure {
    size_t n;
    struct figure min, p50, p95, max;
};

/* Over the runs that count; per-disturbance metrics pool every active disturbance; unrecovered
   counts as infinite. */
struct pooled_figure verdict_pool(struct arena *scratch, const struct scenario_result *result,
                                  enum metric metric, uint16_t node);

#endif
