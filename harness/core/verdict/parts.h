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
       proof/proof.c         does a run that kept every bound prove anything?
         changed_answers.c     are callers answered differently since the first fault?
         cut_waits.c           was a bound kept only because the run ended?
         unserved.c            ... while callers were still unserved?
         percentiles.c         ... while they were slower than a percentile allows?
         growing_queue.c       was a queue still growing then?
         queue_steps.c         ... from second to second?
         queue_trend.c         ... or over a long stretch?
         early_failover.c      had callers left the node before its fault came?
         untried_faults.c      did a fault leave untried what it is there to try?
         untried_kinds.c       ... in a way of its own kind?
         untried_writes.c      ... or writes?
         untried_upgrades.c    ... or an upgrade?
         commits.c             ... or an `after_commit`, in all runs?
         stakes.c              was there a write to lose when a node was taken away?
         sparse_traffic.c      were callers too rare to show what a bound asks for?
         unbounded_harm.c      was anybody harmed in a way that no expectation bounds?
         unbounded_waits.c     ... by waiting, or by a stream that said nothing?
         slow_stretches.c      ... by many shorter waits?
         poor_events.c         ... or by events that came late, or were of another sort?
         stand_ins.c           ... or by an answer that no node gave to what was asked?
         left_out.c            ... or that the figure of a bound leaves out?
         newcomers.c           ... such as that of callers without an open connection?
         taken_by_dark.c       ... since a second fault made it dark?
         doubtful_dark.c       ... or only seemed to?
         impatience.c          ... since callers gave up?
         diluted_downtime.c    ... or who are too few for `downtime`, however long they fail?
         bystanders.c          was a bound kept only because of a fault that met nobody?
         preludes.c            ... or of a harmless one that ended the past early?
         drains.c              ... or of a process that served on for a while?
         leases.c              ... or of a leader that did?
         early_returns.c       ... or of one that was back before it counted as ready?
         unearned_figures.c    ... or of something else that the client did not do?
         pooled_figures.c      has a run earned what it gives to a pool?
         passing_failback.c    does a `failback` rest on a moment between two faults?
         page_harm.c           the same questions, of a page
         page_calls.c          did its calls meet the faults, and get what they used to?
         page_aftermath.c      were its people harmed after the node was back?
         bounds.c              which expectations bound which harm?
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

/* A count of only a part can miss a budget, and never keep one. NULL: none is bounded. */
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

/* ---- proof/ ---- */

/* Adds the reason for which a pass of this run would prove nothing. Returns false if there is
   none. */
bool verdict_find_hollow(const struct review *review, struct run_result *run);
/* Adds the reason if successes or events were false, or a queue still grew. A run that fails has to
   tell that too, or whoever compares it with another would believe its figures. */
void verdict_find_what_figures_hide(const struct review *review);
/* Returns why it proves nothing that `verify` has found a write, or NULL. */
const char *verdict_why_finds_prove_nothing(const struct review *review);
/* Returns that no write met the fault, or NULL. */
const char *verdict_untried_writes(const struct review *review, const struct fault *fault);
/* Returns which fault left untried what it is there to try, or NULL. */
const char *verdict_unfelt_fault(const struct review *review);
/* Returns which fault met nobody because its node had been given up before, or NULL. */
const char *verdict_early_failover(const struct review *review);
const char *verdict_why_kind_is_unfelt(const struct review *review,
                                       const struct fault_record *record);
const char *verdict_why_upgrade_is_unfelt(const struct review *review,
                                          const struct fault_record *record);
const struct spoiled_commits *verdict_find_commits(const struct review *review);
/* Returns which fault with `after_commit` met only reads in all runs that count, or NULL. */
const char *verdict_untried_commit(struct arena *arena, const struct scenario_result *result);
/* Did all random faults miss the callers, so that figures are missing and nothing else went
   wrong? */
bool verdict_shows_nothing(const struct scenario *scenario, const struct run_result *run);
/* Did a fault that chance aimed meet a caller? The scenario is as it was written. */
bool verdict_has_chance_met(const struct scenario *scenario, const struct measurement *measurement);
/* Returns whether a fault of one path had hits, and no caller asks for that path. */
bool verdict_is_path_unasked(const struct scenario *scenario, const struct journal *journal,
                             const struct fault_record *record);
/* A stream stays where a fault has sent it, while requests return. So a later phase of a flap, or
   another fault of chaos, may find none, and nobody can aim these better. */
bool verdict_had_no_stream_to_move(const struct review *review,
                                   const struct disturbance *disturbance);

/* proof/stakes.c. Returns the reason if a fault came before there was anything to lose, or NULL. */
const char *verdict_nothing_to_lose(const struct review *review);
/* Had all writes that `verify` asks for gone to other nodes, when the fault took its own away? */
bool verdict_were_stakes_elsewhere(const struct run_result *run, const struct fault_record *record);
/* Adds the reason if callers got other kinds of answers since the first fault, and the scenario
   does not say that these are right. */
bool verdict_find_wrong_answers(const struct review *review);
/* Tells of the answers that nobody could call right or wrong. There have to be some. */
const char *verdict_why_unjudged(const struct review *review);
/* Tells of new kinds of answers that are too few for that; NULL if there are none. */
const char *verdict_suspected_answers(const struct review *review);

/* Names a wait that the end of the run cut, and the bound that is not proved for that. NULL if
   there is none. */
const char *verdict_unended_wait(const struct review *review);
/* The same of a budget that callers were still using up. */
const char *verdict_open_budget(const struct review *review);
/* ... or of a count that went on growing up to the end. */
const char *verdict_growing_count(const struct review *review);
/* Returns for how long the callers of some address had not been served in time at the end, or 0. */
nanos verdict_unended_downtime(const struct review *review);
/* Is it a bound on a percentile that holds, although twice the share that it allows was beyond it
   up to the end? Returns for how long that was seen, or 0. */
nanos verdict_time_beyond_percentile(const struct measurement *measurement,
                                     const struct expectation *bound);
/* Names waits that were still growing then. */
const char *verdict_growing_queue(const struct review *review);

/* Names a way in which callers were harmed that no expectation bounds, and the line that is missing
   in `expect`. NULL if there is none. */
const char *verdict_hidden_harm(const struct review *review);
/* Likewise, but only damage to data, which noise cannot fake. */
const char *verdict_hidden_damage(const struct review *review);
/* Likewise, but only what a run without relays would not show. */
const char *verdict_seen_by_relays(const struct review *review);
/* Returns a reason of the run with the count that it offers raised, so that all runs keep it. */
const char *verdict_offer_for_all_runs(struct arena *arena, const struct scenario_result *result,
                                       const struct run_result *run, const char *text);

/* The same of callers who waited, and of streams that said nothing. */
const char *verdict_hidden_wait(const struct review *review);
const char *verdict_slow_stretch(const struct review *review);
/* The same of streams that went on with something else than their events. */
const char *verdict_poor_events(const struct review *review);
/* Tells how far a stream fell behind, a caller's or a page's; NULL if none did much. */
const char *verdict_lag(const struct review *review);
/* Names a bound that was kept only because its figure leaves some callers out. */
const char *verdict_left_out(const struct review *review);
const char *verdict_harm_of_newcomers(const struct review *review);
/* Names a bound that callers had missed before dark time excused them, or returns NULL. */
const char *verdict_taken_by_dark(const struct review *review);
const char *verdict_doubtful_dark(const struct review *review);
/* Says why the fault shows nothing if it took the last node only since a standby counts as unable.
 */
const char *verdict_unable_standby(const struct review *review, const struct fault_record *record);
/* Names a bound on time that holds only without the callers who gave up soon, or returns NULL. */
const char *verdict_kept_by_impatience(const struct review *review);
bool verdict_was_giving_up_usual(const struct measurement *measurement);
/* Returns how many of those who were due in that time gave up, if their share is far over
   what the usual time makes likely, or else 0. */
uint64_t verdict_gave_up_more(const struct review *review, nanos from, nanos to);
/* Returns all who gave up since the usual time if any short stretch had that many more, or 0. */
uint64_t verdict_gave_up_in_a_burst(const struct review *review);
/* These name successes that no node gave, and those that a node gave to another request. */
const char *verdict_made_up_answers(const struct review *review);
const char *verdict_altered_requests(const struct review *review);
/* Names an entry of the mix that went unserved for longer than `downtime` or `outage` allow. */
const char *verdict_diluted_downtime(const struct review *review);
/* Names a bound on `switchover` or `staleness` for which some requests were too rare. */
const char *verdict_sparse_traffic(const struct review *review);
/* Names a bound on `failback` that was kept only between two faults, or by another fault's node. */
const char *verdict_passing_failback(const struct review *review);
/* Names a bound that was kept only because of a fault that met nobody. */
const char *verdict_kept_by_bystanders(const struct review *review);
const char *verdict_kept_by_drain(const struct review *review);
const char *verdict_early_return(const struct review *review);
/* Returns NULL unless a relapse of that disturbance may be the failover itself. */
const char *verdict_late_failover(const struct review *review, uint32_t index);
/* Was its relapse the first harm, at the end of a drain, and shorter than the limit? */
bool verdict_is_relapse_at_exit(const struct measurement *measurement, uint32_t index, nanos limit);
const char *verdict_minutes_by_mistake(const struct review *review);
const char *verdict_unearned_figure(const struct review *review);
/* Tells by expectation why the run's figures for that pool prove nothing, or NULL. */
const char *const *verdict_find_unearned_in_pools(const struct review *review,
                                                  const struct run_result *run);
/* Is verdict_find_hollow, or the same of a page, for a run that is judged once more. */
bool verdict_find_hollow_again(const struct review *later, struct run_result *run);
/* Adds the reasons for which the run would be no pass without its harmless first faults. */
bool verdict_rests_on_prelude(const struct review *review, const struct run_result *run);
/* Likewise without its backdrop. That may show the run to be idle. */
bool verdict_rests_on_backdrop(const struct review *review, struct run_result *run);
/* The longest interval between events that any stream of the scenario has. */
nanos verdict_longest_interval(const struct scenario *scenario);
/* The times in which nobody was answered, in order. */
struct gaps {
    struct gap {
        nanos from;
        nanos to;
    } * items;
    size_t count;
};

struct gaps verdict_find_gaps(const struct review *review);

/* The disturbance by whose figures a request is judged. One that met nobody has none that count, so
   what comes in it or after it is DISTURBANCE_NONE. */
uint32_t verdict_judged_in(const struct measurement *measurement,
                           const struct request_record *record);
/* Does an expectation on that metric cover what happened in that disturbance? An expectation of the
   run covers everything, one of a fault only the disturbance of that fault. */
bool verdict_is_bounded(const struct review *review, enum metric metric, uint32_t disturbance);
/* Is it at the top, or at the only fault that met callers? */
bool verdict_speaks_for_all_faults(const struct review *review, const struct expectation *bound);
/* Is it an upper bound, and one that speaks for that disturbance? */
bool verdict_is_upper_bound_on(const struct review *review, const struct expectation *bound,
                               uint32_t disturbance);
/* Returns the lowest such bound on that metric, or NULL. */
const struct expectation *verdict_tightest_bound(const struct review *review, enum metric metric,
                                                 uint32_t index);

/* The figure to offer where dark time is to count. A page has no `outage`. */
static inline enum metric verdict_dark_metric(const struct scenario *scenario)
{
    if (scenario->client.page.given) {
        return METRIC_PAGE_WELL;
    }
    return rate_resolution(&scenario->traffic) == 0 ? METRIC_STREAM_GAP : METRIC_OUTAGE;
}

/* Callers whom no figure of a disturbance counts. */
struct uncounted {
    int64_t count;
    nanos longest;
};

static inline void uncounted_add(struct uncounted *callers, nanos wait)
{
    callers->count++;
    callers->longest = nanos_max(callers->longest, wait);
}

/* Returns the bound on that disturbance which these callers alone would have missed, or NULL. */
const struct expectation *verdict_missed_bound(const struct review *review, uint32_t disturbance,
                                               struct uncounted callers);
/* Does a bound on `successes` say that callers may go unserved for good? */
bool verdict_allows_lasting_harm(const struct review *review);
/* Is there a bound on how long the callers of that disturbance waited who were served in the end,
   or those who were not? */
bool verdict_is_waiting_bounded(const struct review *review, uint32_t disturbance, bool was_served);
/* The same without `downtime`, in which a rare caller weighs little. */
bool verdict_is_each_wait_bounded(const struct review *review, uint32_t disturbance,
                                  bool was_served);
/* Says that somebody waited for so long, and offers the bound on that metric which allows it. */
const char *verdict_wait_text(const struct review *review, const char *who, nanos longest,
                              enum metric metric);

/* ---- too_short.c ---- */

/* Says why that disturbance could not show the `switchover` that it missed, or returns NULL. */
const char *verdict_why_too_short(const struct review *review,
                                  const struct expectation *expectation, uint32_t index);

/* ---- rerun.c ---- */

/* Keeps a noisy run from being replaced if it shows damage that is unbounded, or misses a pool. */
void verdict_keep_damage(const struct review *review, struct run_result *run);

/* ---- backdrop.c ---- */

bool verdict_only_slows(enum fault_kind kind);
/* Tells by fault of the scenario whether it is backdrop. Returns NULL if none is, or all would
   be. */
const bool *verdict_find_backdrop(struct arena *arena, const struct scenario *scenario,
                                  const struct measurement *measurement);

/* Returns the first fault that is no backdrop. */
const struct fault_record *verdict_first_besides_backdrop(const struct measurement *measurement,
                                                          const bool *backdrop);

/* ---- notes/ ---- */

void verdict_note_entries(const struct review *review, struct run_result *run);
void verdict_note_restarts(struct arena *arena, const struct journal *journal,
                           struct run_result *run);
void verdict_note_streams(struct arena *arena, const struct journal *journal,
                          struct run_result *run);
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
                                      const struct journal *journal,
                                      const struct measurement *measurement);
/* Is it an order that the client took, and that may send callers to another node? */
bool verdict_is_move_by_order(const struct scenario *scenario, const struct fault_record *record);

/* ---- groups.c ---- */

/* Requests are looked at in groups: each entry of the mix, all reads, all writes, and all. A mix
   from an access log has so many entries that none has a row of its own. */
size_t verdict_group_count(const struct traffic *traffic);
bool verdict_is_group_of_writes(const struct traffic *traffic, size_t group);
bool verdict_is_in_group(const struct traffic *traffic, const struct request_record *record,
                         size_t group);
/* Returns "GET /seats", "read", "write" or "request". */
const char *verdict_group_name(const struct review *review, size_t group);

/* ---- met.c ---- */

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
   for, the scenario has shown nothing: returns why, else NULL. */
const char *verdict_set_aside(struct arena *arena, const struct scenario *scenario, nanos downtime,
                              struct expectation_result *result);
/* Returns why a run that kept its bounds has not tried such a client, or NULL. */
const char *verdict_why_visitor_is_untried(const struct review *review);
/* The client lacks what the scenario needs, so that there was no run to judge. */
void verdict_set_all_aside(struct run_result *run);

/* ---- scenario.c and its parts ---- */

size_t verdict_counted_runs(const struct scenario_result *result);
static inline bool verdict_run_counts(const struct run_result *run)
{
    return !run->superseded && !run->idle;
}

/* Returns why what the run gives to the pool of that bound proves nothing, or NULL. */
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
/* Says which process failed that an operation had left behind, or returns NULL. */
const char *verdict_failed_leftover(const struct review *review, const struct fault_record *record);

/* doubt/cues.c: returns whether a fault waited in vain. */
bool verdict_doubt_cues(const struct review *review);

#endif
