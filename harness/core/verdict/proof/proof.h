/* Does a run that kept every bound prove anything? Pure. proof.c asks the other files of this
   folder, each of which answers one question:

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
     untried_flaps.c       ... or since it did not flap?
     untried_shares.c      ... or since its share held only health checks?
     untried_writes.c      ... or writes?
     untried_upgrades.c    ... or an upgrade?
     commits.c             ... or an `after_commit`, in all runs?
     stakes.c              was there a write to lose when a node was taken away?
     sparse_traffic.c      were callers too rare to show what a bound asks for?
     unmissable.c          could anything have raised the counts that are bounded?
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
     hidden_outage.c       ... or for `outage`, which the answers of others end?
     bystanders.c          was a bound kept only because of a fault that met nobody?
     preludes.c            ... or of a harmless one that ended the past early?
     turning_points.c      when else may the harm have begun?
     drains.c              ... or of a process that served on for a while?
     leases.c              ... or of a leader that did?
     early_returns.c       ... or of one that was back before it counted as ready?
     unearned_figures.c    ... or of something else that the client did not do?
     pooled_figures.c      has a run earned what it gives to a pool?
     passing_failback.c    does a `failback` rest on a moment between two faults?
     page_harm.c           the same questions, of a page
     page_calls.c          did its calls meet the faults, and get what they used to?
     page_aftermath.c      were its people harmed after the node was back?
     bounds.c              which expectations bound which harm? */
#ifndef BASCULE_CORE_VERDICT_PROOF_PROOF_H
#define BASCULE_CORE_VERDICT_PROOF_PROOF_H

#include "core/verdict/parts.h"

/* Adds the reason for which a pass of this run would prove nothing. Returns false if there is
   none. */
bool verdict_find_hollow(const struct review *review, struct run_result *run);
/* Adds the reason if successes or events were false, or a queue still grew. A run that fails has to
   tell that too, or whoever compares it with another would believe its figures. */
void verdict_find_what_figures_hide(const struct review *review);
/* Returns why it proves nothing that `verify` has found a write, or nullptr. */
const char *verdict_why_finds_prove_nothing(const struct review *review);
/* Returns that no write met the fault, or nullptr. */
const char *verdict_untried_writes(const struct review *review, const struct fault *fault);
/* Likewise of the highest rate, where the load rises. */
const char *verdict_peak_without_writes(const struct review *review);
/* Returns why that fault, if it is a flap, has tried nothing, or nullptr. */
const char *verdict_untried_flap(const struct review *review, uint32_t index);
/* Returns which fault left untried what it is there to try, or nullptr. */
const char *verdict_unfelt_fault(const struct review *review);
/* Returns which fault met nobody because its node had been given up before, or nullptr. */
const char *verdict_early_failover(const struct review *review);
const char *verdict_why_kind_is_unfelt(const struct review *review,
                                       const struct fault_record *record);
const char *verdict_why_share_is_unfelt(const struct review *review,
                                        const struct fault_record *record);
/* Does that fault hold bytes back, and did neither it nor another such keep a caller waiting? */
bool verdict_has_proxy_held_up_nobody(const struct review *review,
                                      const struct fault_record *asked);
const char *verdict_why_upgrade_is_unfelt(const struct review *review,
                                          const struct fault_record *record);
const struct spoiled_commits *verdict_find_commits(const struct review *review);
/* Returns which fault with `after_commit` met only reads in all runs that count, or nullptr. */
const char *verdict_untried_commit(struct arena *arena, const struct scenario_result *result);
/* Did all random faults miss the callers, so that figures are missing and nothing else went
   wrong? */
bool verdict_shows_nothing(const struct scenario *scenario, const struct run_result *run);
/* Did a fault that chance aimed meet a caller? The scenario is as it was written. */
bool verdict_has_chance_met(const struct scenario *scenario, const struct run_result *run);
/* May that fault of a share have hit health checks alone? */
bool verdict_has_share_missed(const struct run_result *run, const struct fault_record *record);
/* Did nobody miss a node whose requests all came to another one too? */
bool verdict_may_have_hit_mirror(const struct scenario *scenario,
                                 const struct measurement *measurement,
                                 const struct fault_record *record);
const char *verdict_why_mirror_is_untried(const struct review *review,
                                          const struct fault_record *record);
/* Returns whether a fault of one path had hits, and no caller asks for that path. */
bool verdict_is_path_unasked(const struct scenario *scenario, const struct journal *journal,
                             const struct fault_record *record);
/* A stream stays where a fault has sent it, while requests return. So a later phase of a flap, or
   another fault of chaos, may find none, and nobody can aim these better. */
bool verdict_had_no_stream_to_move(const struct review *review,
                                   const struct disturbance *disturbance);

/* proof/stakes.c. Returns the reason if a fault came before there was anything to lose, or nullptr.
 */
const char *verdict_nothing_to_lose(const struct review *review);
/* Had all writes that `verify` asks for gone to other nodes, when the fault took its own away? */
bool verdict_were_stakes_elsewhere(const struct run_result *run, const struct fault_record *record);
/* Adds the reason if callers got other kinds of answers since the first fault, and the scenario
   does not say that these are right. */
bool verdict_find_wrong_answers(const struct review *review);
/* Tells of the answers that nobody could call right or wrong. There have to be some. */
const char *verdict_why_unjudged(const struct review *review);
/* Tells of new kinds of answers that are too few for that; nullptr if there are none. */
const char *verdict_suspected_answers(const struct review *review);

/* Names a wait that the end of the run cut, and the bound that is not proved for that. nullptr if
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
/* For a note: the same at the end of a fault. */
const char *verdict_queue_under_fault(const struct review *review);

/* Names a way in which callers were harmed that no expectation bounds, and the line that is missing
   in `expect`. nullptr if there is none. */
const char *verdict_hidden_harm(const struct review *review);
/* Likewise, but only damage to data, which noise cannot fake. */
const char *verdict_hidden_damage(const struct review *review);
/* Writes that servers of the user's may have executed twice are in no figure. */
const char *verdict_uncounted_duplicates(const struct review *review);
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
bool verdict_is_lag_long(struct lag lag);
/* Tells how far a stream fell behind, a caller's or a page's; nullptr if none did much. */
const char *verdict_lag(const struct review *review);
/* Names a bound that was kept only because its figure leaves some callers out. */
const char *verdict_left_out(const struct review *review);
const char *verdict_harm_of_newcomers(const struct review *review);
/* Did its fault meet callers, and is it not judged since dark time came before their recovery? */
bool verdict_is_swallowed(const struct measurement *measurement, uint32_t index);
/* Names a bound that callers had missed before dark time excused them, or returns nullptr. */
const char *verdict_taken_by_dark(const struct review *review);
const char *verdict_doubtful_dark(const struct review *review);
/* Says why the fault shows nothing if it took the last node only since a standby counts as unable.
 */
const char *verdict_unable_standby(const struct review *review, const struct fault_record *record);
/* Names a bound on time that holds only without the callers who gave up soon, or returns nullptr.
 */
const char *verdict_kept_by_impatience(const struct review *review);
bool verdict_was_giving_up_usual(const struct review *review, size_t group);
/* Returns how many of those who were due in that time gave up, if their share is far over
   what the usual time makes likely, or else 0. */
uint64_t verdict_gave_up_more(const struct review *review, nanos from, nanos to);
/* Returns all who gave up since the usual time if any short stretch had that many more, or 0. */
uint64_t verdict_gave_up_in_a_burst(const struct review *review);
/* These name successes that no node gave, and those that a node gave to another request. */
const char *verdict_made_up_answers(const struct review *review);
/* The part of these that no noise can fake. */
const char *verdict_refused_writes(const struct review *review);
const char *verdict_altered_requests(const struct review *review);
/* Of a pass: counts those of either kind that `right` has let through. */
const char *verdict_vouched_for_by_right(const struct review *review);
/* These name a group that went unserved for longer than `downtime` or `outage` allow. */
const char *verdict_diluted_downtime(const struct review *review);
const char *verdict_hidden_outage(const struct review *review);
/* Names a bound on `switchover` or `staleness` for which some requests were too rare. */
const char *verdict_sparse_traffic(const struct review *review);
/* Names a bound on `failback` that was kept only between two faults, or by another fault's node. */
const char *verdict_passing_failback(const struct review *review);
/* Names a bound that was kept only because of a fault that met nobody. */
const char *verdict_kept_by_bystanders(const struct review *review);
const char *verdict_kept_by_drain(const struct review *review);
const char *verdict_early_return(const struct review *review);
/* Returns nullptr unless a relapse of that disturbance may be the failover itself. */
const char *verdict_late_failover(const struct review *review, uint32_t index);
/* Was its relapse the first harm, at the end of a drain, and shorter than the limit? */
bool verdict_is_relapse_at_exit(const struct measurement *measurement, uint32_t index, nanos limit);
const char *verdict_minutes_by_mistake(const struct review *review);
/* Returns why nothing in this run could have raised that count, or nullptr. */
const char *verdict_why_unmissable(const struct review *review, enum metric metric);
/* Likewise if the scenario bounds no other figures than such. */
const char *verdict_only_unmissable(const struct review *review);
const char *verdict_unearned_figure(const struct review *review);
/* Tells by expectation why the run's figures for that pool prove nothing, or nullptr. */
const char *const *verdict_find_unearned_in_pools(const struct review *review,
                                                  const struct run_result *run);
/* Is verdict_find_hollow, or the same of a page, for a run that is judged once more. */
bool verdict_find_hollow_again(const struct review *later, struct run_result *run);

/* So many faults and as many rises are looked at, since each takes a measurement of the run. */
enum { TURNING_POINTS_OF_A_KIND = 4 };

/* The moments at which a run is judged again, as if its first fault had come then. */
struct turning_points {
    struct turning_point {
        nanos at;
        const char *preface;                   /* of each reason that is found so */
    } items[2 * TURNING_POINTS_OF_A_KIND + 3]; /* with the first fault, and two ends of a past */
    size_t count;
};

struct turning_points verdict_find_turning_points(const struct review *review);
/* Adds the reasons for which the run would be no pass with a later fault as its first. */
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
    } *items;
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
/* Returns the lowest such bound on that metric, or nullptr. */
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

/* Returns the bound on that disturbance which these callers alone would have missed, or nullptr. */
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

#endif
