/* What the files of this folder share; nobody else includes it. Pure. Each of them answers a
   question:

     run.c                 did one run keep its expectations, and may that be believed?
       not_measured.c        why has an expectation no figure?
       too_short.c           was there no time to show a switchover?
       doubt/doubt.c         what speaks against trusting the run at all?
         baseline.c            did it work before the first fault?
         health_checks.c       could the client's health checks ever pass?
         deaths.c              who ended a node that died?
         invented_answers.c    did a client program make its answers up?
         faults.c              did every fault come in time, take effect and meet traffic?
         cues.c, operations.c  did each fault that waits come, and each operation end well?
       proof/proof.h         does a run that kept every bound prove anything?
       page.c, register.c    what is asked besides of a page, and of a register?
       rerun.c               may another run take its place?
       notes/notes.c         what has a reader to know, whatever the verdict?
         faults.c              which fault tried less than it was meant to?
         mix.c                 which entry of the mix has a pass not tried?
         disks.c               what did a node with a bad disk say of itself?
         restarts.c            what do the figures not tell of a program that ended or began?
         streams.c             what has a pass not tried of streams?
         entries.c             which answers were no failure, and served nobody?
       met.c                 whom did a fault meet?
       groups.c              which requests are looked at together?
       orders.c              whom did an order move?
       backdrop.c            which faults only slowed callers a little, beside the others?
       not_shown.c           what cannot be asked of a client from the command line?
     scenario.c            what do all runs of a scenario say together?
       pool.c                which figure stands for several runs?
       announced.c           did it come out as the scenario had announced?
     verdict.c             does one figure keep one bound? and how figures read in sentences */
#ifndef BASCULE_CORE_VERDICT_PARTS_H
#define BASCULE_CORE_VERDICT_PARTS_H

#include "core/verdict/verdict.h"
#include "scenario/rate.h"

/* A run is unhealthy if more of its requests than that were slow although nothing disturbed
   them. */
#define VERDICT_BASELINE_SLOW_PERCENT 1U

/* A caller who waits longer, or hears nothing of a stream for longer, has been harmed. */
#define VERDICT_PATIENCE_NS (5 * NANOS_PER_S)

/* Dark time that is shorter may be there only to end all connections, and nobody takes a shorter
   silence for a failure. */
#define VERDICT_BLINK_NS (100 * NANOS_PER_MS)

/* Harm to fewer callers may be an accident of the machine. */
enum { VERDICT_CALLERS_MIN = 3 };

/* A run under review: what it is judged by, and the list of reasons that speak against it. */
struct review {
    struct arena *arena;
    const struct scenario *scenario;
    const struct measurement *measurement;
    const struct journal *journal;
    struct reason_list *reasons;
};

/* Adds a reason that speaks against the run. What follows its code is as for printf. */
#define VERDICT_ADD_REASON(review, reason, ...)                                                    \
    reason_list_add((review)->reasons, (review)->arena, (reason), reason_code(reason),             \
                    arena_printf((review)->arena, __VA_ARGS__))

/* ---- verdict.c ---- */

static inline bool verdict_is_target_drawn(const struct fault *fault)
{
    return fault->target == TARGET_ONE || fault->target == TARGET_MINORITY ||
           fault->target == TARGET_MAJORITY;
}

static inline bool verdict_share_a_node(const uint16_t *a, size_t a_count, const uint16_t *b,
                                        size_t b_count)
{
    for (size_t i = 0; i < a_count; i++) {
        for (size_t k = 0; k < b_count; k++) {
            if (a[i] == b[k]) {
                return true;
            }
        }
    }
    return false;
}

/* Is any target a node or service that is no stub? */
static inline bool verdict_hits_program(const struct scenario *scenario,
                                        const struct fault_record *record)
{
    for (size_t i = 0; i < record->target_count; i++) {
        if (scenario->nodes[record->targets[i]].kind != NODE_STUB) {
            return true;
        }
    }
    return false;
}

static inline bool verdict_is_upper_bound(const struct expectation *expectation)
{
    return expectation->comparison != COMPARISON_AT_LEAST &&
           expectation->comparison != COMPARISON_GREATER;
}

/* Of most metrics less is better. */
static inline bool verdict_more_is_better(enum metric metric)
{
    return metric == METRIC_SUCCESSES || metric == METRIC_SUCCESS_RATIO ||
           metric == METRIC_PAGE_WELL;
}

/* Does it ask for so many successes, requests or so large a share, and is missed by less? */
static inline bool verdict_is_floor(const struct expectation *bound)
{
    if (bound->comparison == COMPARISON_EQUAL) {
        return verdict_more_is_better(bound->metric);
    }
    return !verdict_is_upper_bound(bound) &&
           (verdict_more_is_better(bound->metric) || bound->metric == METRIC_SHARE ||
            bound->metric == METRIC_REQUESTS);
}

/* Judges a figure by its expectation. A time that misses the limit by no more than error_ns is
   inconclusive, since the harness may have been that late. The caller fills in run, disturbance and
   why. */
struct expectation_result verdict_judge(const struct expectation *expectation, struct figure actual,
                                        nanos error_ns);

/* Is this result of an expectation worse than the other? A fail is worse than an inconclusive
   result, which is worse than a pass; of equal verdicts the figure that is farther off is worse. */
bool verdict_is_worse(const struct expectation_result *a, const struct expectation_result *b);

/* Does a failed result prove something even in a run that is in doubt? */
bool verdict_is_noise_proof(const struct expectation_result *result,
                            const struct reason_list *reasons);

/* Does the reason cast doubt on the whole run? within_error and not_measured concern one
   expectation only. */
bool verdict_reason_is_global(enum reason reason);

/* For sentences: "153ms", "unrecovered", "0.98", "7". Times are rounded to about three digits. */
const char *verdict_figure_text(struct arena *arena, enum metric metric, struct figure figure);
const char *verdict_nanos_text(struct arena *arena, nanos value);

/* ---- run.c ---- */

/* How late the harness was in this run: the error of figures of the whole run. */
nanos verdict_run_error(const struct measurement *measurement);
struct figure verdict_run_figure(const struct measurement *measurement, enum metric metric,
                                 uint16_t node);

/* Is the figure taken from each disturbance, rather than from the run as a whole? */
bool verdict_is_per_disturbance(enum metric metric, uint32_t fault);
bool verdict_disturbance_has_fault(const struct measurement *measurement, uint32_t disturbance,
                                   uint32_t fault);

/* True if callers of this disturbance must not be disturbed again once they had recovered: the
   scenario has an upper bound for `switchover` and says nothing about `relapses`, unless it was the
   switchover itself, at the end of a drain. */
bool verdict_forbids_relapses(const struct review *review, const struct expectation *expectation,
                              uint32_t disturbance);

/* Judges an expectation by this run alone, whether or not it is pooled. */
struct expectation_result verdict_judge_in_run(const struct review *review,
                                               const struct expectation *expectation);
/* Judges an expectation by the worst of the disturbances that it is about. */
struct expectation_result verdict_judge_disturbances(const struct review *review,
                                                     const struct expectation *expectation);

/* ---- not_measured.c ---- */

/* A count of only a part can miss a budget, and never keep one. nullptr: none is bounded. */
const char *verdict_partial_count(const struct review *review);

const char *verdict_why_not_measured(const struct review *review,
                                     const struct expectation_result *result);
/* Takes back a pass of `attempts_per_request` that rests on what the logs of the nodes lack. */
void verdict_doubt_unlogged_attempts(const struct review *review,
                                     struct expectation_result *result);

/* ---- doubt/: each adds the reasons that it finds ---- */

/* What broke after the first fault. A run is there to find that, so it is no reason to doubt the
   run. */
struct breakage {
    bool client;   /* the client died or broke the protocol: the run fails */
    bool node;     /* a node ended by itself: the run does not pass, and a missed expectation still
                      fails */
    bool outsider; /* but somebody outside of the run ended a node: that is a reason for doubt after
                      all */
};

struct breakage verdict_find_doubts(const struct review *review, const struct journal *journal);

/* What became of the complaint that a node died. */
enum death {
    DEATH_NONE, /* it is another complaint, or came before the first fault: a doubt like any other
                 */
    DEATH_OWN,  /* the node ended by its own doing */
    DEATH_FROM_ELSEWHERE, /* a signal ended it that nobody of the run had sent */
    DEATH_ALLOWED,        /* the scenario says `may_end` */
};

enum death verdict_judge_death(const struct review *review, const struct journal *journal,
                               const struct event *problem);
const char *verdict_death_text(const struct review *review, const struct journal *journal,
                               const struct event *problem, enum death death);

void verdict_doubt_baseline(const struct review *review);
/* If the run is slow because requests pile up in a client program: how many waited for it at that
   moment, as the end of a sentence. Otherwise "". */
const char *verdict_backlog_text(const struct review *review, nanos at);
void verdict_doubt_checks(const struct review *review, const struct journal *journal);
void verdict_doubt_faults(const struct review *review);
/* Returns true if the client began to make answers up after the first fault. */
bool verdict_doubt_answers(const struct review *review);

/* ---- too_short.c ---- */

/* Says why that disturbance could not show the `switchover` that it missed, or returns nullptr. */
const char *verdict_why_too_short(const struct review *review,
                                  const struct expectation *expectation, uint32_t index);

/* ---- rerun.c ---- */

/* Keeps a noisy run from being replaced if it shows damage that is unbounded, or misses a pool. */
void verdict_keep_damage(const struct review *review, struct run_result *run);

/* ---- backdrop.c ---- */

bool verdict_only_slows(enum fault_kind kind);
/* Tells by fault of the scenario whether it is backdrop. Returns nullptr if none is, or all would
   be. */
const bool *verdict_find_backdrop(struct arena *arena, const struct scenario *scenario,
                                  const struct measurement *measurement);

/* Returns when the first fault came that is no backdrop; without one, when the load rose. */
nanos verdict_first_besides_backdrop(const struct review *review, const bool *backdrop);

/* ---- notes/ ---- */

void verdict_note_entries(const struct review *review, struct run_result *run);
void verdict_note_restarts(struct arena *arena, const struct journal *journal,
                           struct run_result *run);
/* Of a fault of the proxy: names another node that is told the port of a target, or returns
 * nullptr.
 */
const char *verdict_node_behind_proxy(const struct scenario *scenario, struct arena *arena,
                                      const struct fault_record *record);
void verdict_note_bypassed_faults(struct arena *arena, struct run_result *run);
void verdict_note_services(struct arena *arena, struct run_result *run);
#define VERDICT_COUNTS_EVENTS                                                                      \
    "the client counts events itself; in 'event' it has to tell the number that the node gave"
void verdict_note_streams(struct arena *arena, const struct journal *journal,
                          struct run_result *run);
/* Returns how a note on that fault goes on behind its name, or nullptr if streams felt it. */
const char *verdict_how_streams_were_spared(const struct run_result *run,
                                            const struct fault_record *record);
void verdict_note_untried_mix(struct arena *arena, struct run_result *run);
void verdict_note_faults(struct arena *arena, const struct journal *journal,
                         struct run_result *run);

/* ---- orders.c ---- */

/* Was the last fault a written `switch_to` a node that none had hit, and were callers served since
   that time, but none there? */
bool verdict_is_order_void(const struct scenario *scenario, const struct measurement *measurement,
                           nanos since);
/* Is it an `isolate` of nodes that nobody ever asked? */
bool verdict_isolates_spare(const struct scenario *scenario, const struct measurement *measurement,
                            const struct fault_record *record);
/* Were all faults orders to switch, and did every stream stay where it was? */
bool verdict_have_orders_left_streams(const struct scenario *scenario,
                                      const struct measurement *measurement);
/* Is it an order that the client took, and that may send callers to another node? */
bool verdict_is_move_by_order(const struct scenario *scenario, const struct fault_record *record);

/* ---- groups.c ---- */

/* Requests are looked at in groups: each entry of the mix, all reads, all writes, and all. A mix
   from an access log has so many entries that none has a row of its own. */
size_t verdict_group_count(const struct traffic *traffic);
/* This stands for all requests of any mix. It is not among those that are counted. */
#define VERDICT_EVERYBODY SIZE_MAX
bool verdict_is_group_of_writes(const struct traffic *traffic, size_t group);
bool verdict_is_in_group(const struct traffic *traffic, const struct request_record *record,
                         size_t group);
/* Returns "GET /seats", "read", "write" or "request". */
const char *verdict_group_name(const struct review *review, size_t group);

/* ---- met.c ---- */

/* An operation acts until its programs are done, and is cleared only when callers have settled. */
static inline nanos verdict_acted_until(const struct fault_record *record)
{
    return record->operation == nullptr
               ? record->cleared
               : nanos_min(record->cleared, record->operation->at[OPERATION_DONE]);
}

/* Returns until when requests try the fault: a `switch_to` holds until the next, and an operation
   is not tried while it settles. */
nanos verdict_held_until(const struct scenario *scenario, const struct measurement *measurement,
                         const struct fault_record *record);

/* Which requests were under way at any moment of from..to? */
struct requests_met {
    bool any, disturbed, write, taken_write, register_write, register_read;
    bool stumbled;           /* one had no success at its first attempt */
    nanos shortest, longest; /* that one of them took; 0 without any */
};

struct requests_met verdict_requests_met(const struct scenario *scenario,
                                         const struct measurement *measurement, nanos from,
                                         nanos to);
/* The same of the time for which a fault held. */
static inline struct requests_met verdict_met_by(const struct review *review,
                                                 const struct fault_record *record)
{
    return verdict_requests_met(review->scenario, review->measurement, record->applied,
                                record->cleared);
}
bool verdict_had_no_turn(const struct scenario *scenario, const struct measurement *measurement,
                         const struct fault_record *record);
/* Of the faults that make up a disturbance one may have met nobody. */
bool verdict_was_active_in(const struct measurement *measurement, uint32_t disturbance,
                           uint32_t fault);
/* Streams stay at a node that requests have left, or never ask. */
bool verdict_met_only_streams(const struct scenario *scenario,
                              const struct measurement *measurement,
                              const struct fault_record *record);
/* When is the restart due of a process that the fault ended? NANOS_NEVER if there is none. */
nanos verdict_started_again(const struct fault *fault, const struct fault_record *record);
/* Was its process started again longer than `grace` before the end, and not ready by the end? */
bool verdict_never_returned(const struct measurement *measurement, const struct fault *fault,
                            const struct fault_record *record, nanos grace);

/* ---- not_shown.c ---- */

/* Did the client come from the command line? Then the scenario was not written for it. */
bool verdict_is_visitor(const struct scenario *scenario);
/* Sets a result aside if such a client gave no figure for it. If that was what the scenario asks
   for, the scenario has shown nothing: returns why, else nullptr. */
const char *verdict_set_aside(struct arena *arena, const struct scenario *scenario, nanos downtime,
                              struct expectation_result *result);
/* Returns why a run that kept its bounds has not tried such a client, or nullptr. */
const char *verdict_why_visitor_is_untried(const struct review *review);
/* The client lacks what the scenario needs, so that there was no run to judge. */
void verdict_set_all_aside(struct run_result *run);

/* ---- scenario.c and its parts ---- */

size_t verdict_counted_runs(const struct scenario_result *result);
static inline bool verdict_run_counts(const struct run_result *run)
{
    return !run->superseded && !run->idle;
}

/* Returns why what the run gives to the pool of that bound proves nothing, or nullptr. */
const char *verdict_why_unearned(const struct scenario_result *result, const struct run_result *run,
                                 const struct expectation *bound);

/* The figure that a pooled expectation is about. */
struct pooled_actual {
    struct figure figure;
    struct figure without_backdrop;
    struct figure earned; /* with the worst in place of each figure that proves nothing */
    nanos error;          /* the largest error among the pooled figures */
    size_t n;             /* how many figures were pooled ... */
    size_t runs;          /* ... and from how many runs */
};

/* That figure of only the runs in which a written fault met callers; absent if there are none. */
struct figure verdict_pooled_where_met(struct arena *scratch, const struct scenario_result *result,
                                       const struct expectation *bound, uint32_t fault);
struct pooled_actual verdict_pooled_figure(struct arena *scratch,
                                           const struct scenario_result *result,
                                           const struct expectation *expectation);

/* Is `known_issue` about that bound? Of several with one name it is about those that are missed. */
bool verdict_is_known_to_fail(const struct review *review, const struct expectation *bound);
/* Turn the verdict of the runs into that of the scenario, and add a reason where they change it. */
void verdict_apply_known_issue(struct arena *arena, struct scenario_result *result);
void verdict_apply_must(struct arena *arena, struct scenario_result *result);

/* doubt/operations.c: adds what went wrong with operations, and returns whether anything did. */
bool verdict_doubt_operations(const struct review *review);
/* Says which process failed that an operation had left behind, or returns nullptr. */
const char *verdict_failed_leftover(const struct review *review, const struct fault_record *record);

/* doubt/cues.c: returns whether a fault waited in vain. */
bool verdict_doubt_cues(const struct review *review);

#endif
