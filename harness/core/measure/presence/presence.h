/* Who was being served when a fault struck? docs/metrics.md, "Disturbances".
     presence.c  each fault, and what follows for disturbances and the run
     client.c    where the built-in clients send their requests
     arrivals.c  where the requests of any other client arrive
     unread.c    where they cannot be, if only bytes are seen
     feeders.c   where its streams may be, if there are no requests
     reach.c     whether they arrive at all
     tries.c     what became of each try
     cached.c    which successes cannot be hits of a cache
     crossed.c   which got the answer for another
     refreshes.c when a cache got new answers
     overdue.c   whether a cache has kept its copy for longer than it used to
     unchanged.c whether answers stand still that used to change
     composed.c  whether they lack a part
     made_up.c   which successes no node can have given
     resets.c    which of them hide an answer that was reset
     swallowed.c which writes none has taken
     disguised.c which 4xx
     bypassed.c  which entry of the mix no node gets
     forms.c     whether they arrive as they were sent
     side_questions.c what else comes under their numbers
     asked_forms.c what was said to each form of them
     several_forms.c whether each form got the answer that it needs
     mixups.c    whether they arrive with the numbers of another
     substitutes.c whether another page is fetched in their place
     shunned.c   whether they come to a node that is back, or follow an order
     versions.c  whether they come to a new version
     starved.c   whether its streams get data there
     well_served.c whether they get there what they used to get
     moves.c     whether they follow a name */
#ifndef BASCULE_CORE_MEASURE_PRESENCE_PRESENCE_H
#define BASCULE_CORE_MEASURE_PRESENCE_PRESENCE_H

#include "core/measure/parts.h"

/* One sound run in so many is suspected. */
#define SUSPECTED_RUNS 0.0001

/* So many successes that reach no node are no accident. */
enum { MADE_UP_MIN = 5 };
/* So many requests for each node show how load is spread. */
enum { WINDOW_PER_NODE = 4 };

bool measure_presence_targets(const struct fault_record *fault, uint16_t node);
bool measure_presence_is_ever_hit(const struct measure_state *m, uint16_t node);

/* turns.c: had its targets so small a share that nobody need have asked for them while it held? */
bool measure_presence_may_lack_turn(const struct measure_state *m,
                                    const struct fault_record *fault);
/* Before disturbances are looked for: fills was_active and was_met of each fault. */
void measure_presence_of_faults(struct measure_state *m);
/* Once it is known which faults changed nothing. */
void measure_presence_find_shunned(struct measure_state *m);
/* Is it certain that no request came to the node in that time? A trial is no return. */
bool measure_presence_came_nobody(const struct measure_state *m, uint16_t node, nanos from,
                                  nanos to);
bool measure_presence_has_fed_stream(const struct measure_state *m, uint16_t node,
                                     struct interval time);
/* Did streams go without data from a node that had to show some? */
bool measure_presence_has_starved_streams(const struct measure_state *m, uint16_t node,
                                          struct interval time);
/* Fills was_shunned and failed_an_entry of that turn of an upgrade, and who met the new version. */
void measure_presence_find_callers_of_version(struct measure_state *m, struct fault_record *turn);
/* By request: did it get what most callers of its entry got before the first fault, or better? */
const bool *measure_presence_find_well_served(const struct measure_state *m);
/* Did any bytes come to the node in that time, be it from another node? */
bool measure_presence_was_called(const struct measure_state *m, uint16_t node,
                                 struct interval time);
/* Did nobody call the node that the name left, nor the one that it led to? */
bool measure_presence_is_unvisited(const struct measure_state *m, const struct fault_record *move);
/* For how long did programs stay with the node that the name left, where no caller comes? */
nanos measure_presence_stay_of_programs(const struct measure_state *m,
                                        const struct fault_record *move);
/* Had programs called the node that the name left, and never the one that it led to? */
bool measure_presence_have_programs_stayed(const struct measure_state *m,
                                           const struct fault_record *move);
/* Fills was_shunned, followed_after, streams_stayed and left_a_name. */
void measure_presence_follow_move(const struct measure_state *m, struct fault_record *move);
/* Once requests belong to them: fills was_active and unreached, and of the run met_nobody and
   streams.has_moved. */
void measure_presence_of_disturbances(struct measure_state *m);

/* The requests of callers at one moment of the run, which only moves on. */
struct presence {
    struct moment now;
    int64_t *under_way; /* by node */
    nanos *last;        /* by node: when a request last went there; INT64_MIN: never */
};

struct client_presence;
struct client_presence *measure_presence_client_new(struct measure_state *m);
struct presence *measure_presence_client_at(struct client_presence *client, struct moment moment);
/* May a client send one of its next requests there? */
bool measure_presence_client_prefers(const struct client_presence *client, uint16_t node);

struct arrival_presence;
struct arrival_presence *measure_presence_arrivals_new(struct measure_state *m);
struct presence *measure_presence_arrivals_at(struct arrival_presence *arrivals,
                                              struct moment moment);
/* Did the latest requests go to a target, or in turn there and elsewhere? Before any has arrived
   the first node counts, unless callers may be elsewhere. */
bool measure_presence_arrivals_hold(const struct arrival_presence *arrivals,
                                    const struct fault_record *fault, bool may_be_elsewhere);
/* mirrors.c: names a node that no fault hits, if the latest requests at the targets came there too
   and no target is known to have answered one. Else nullptr. */
const char *measure_presence_find_co_receiver(const struct measure_state *m, const bool *reached,
                                              const struct fault_record *fault, struct moment now);

/* Which nodes feed a program that has nothing but streams? Events that name their node are left to
   measure_streams_met. */
enum feeders { FEEDERS_UNSEEN, FEEDERS_ARE_NAMED, FEEDERS_ARE_TARGETS, FEEDERS_MAY_BE_OTHERS };
enum feeders measure_presence_find_feeders(const struct measure_state *m,
                                           const struct fault_record *fault, nanos at);
bool measure_presence_has_stream_moved(const struct measure_state *m);
/* Was such a program seen at some node before the first fault, and not at this one, which came back
   at the start of that time? */
bool measure_presence_has_opened_none(const struct measure_state *m, uint16_t node,
                                      struct interval time);

/* Did bytes come to other nodes while the last requests were made, and to this one none, or only as
   rarely as health checks do, and none when a request began that is still open? */
bool measure_presence_calls_went_elsewhere(const struct measure_state *m, uint16_t node,
                                           struct moment now);
/* By node: is it told which requests reach it? */
const bool *measure_presence_find_watched(const struct measure_state *m);
/* By request: did it reach a node that could answer? nullptr: nobody can tell.
   With minds_answers a node does not count that gave no answer in time, or an error, or whose
   answer a fault was still holding back. */
const bool *measure_presence_find_reached(const struct measure_state *m, bool minds_answers);
/* withheld.c: can the answer to that arrival not have come through in time? */
bool measure_presence_was_withheld(const struct measure_state *m, const struct event *arrival);
/* side_questions.c: the arrivals of requests themselves, and not of what came under their numbers.
 */
struct event_list measure_presence_without_side_questions(const struct measure_state *m);
/* By request: did a node give it a status of at `least` that? */
const bool *measure_presence_find_turned_away(const struct measure_state *m, uint16_t least);
/* Marks as altered the requests that end in a form which used to follow refusals, if these became
 * more. */
void measure_presence_mark_substitutes(struct measure_state *m);
/* By outline: did it use to follow requests that had come as they are written, as an audit does? */
const bool *measure_presence_find_sequels(const struct measure_state *m);
/* By request: since when it has come in its last form. Earlier answers are not to that. */
const nanos *measure_presence_find_last_questions(const struct measure_state *m,
                                                  const struct event_list *own, const nanos *ends);
/* By event `replied`: was it to a side question? */
const bool *measure_presence_find_side_replies(const struct measure_state *m);
/* By arrival: is it a side question? */
const bool *measure_presence_find_side_arrivals(const struct measure_state *m);
/* By request: did it come as it is written, before that time? */
const bool *measure_presence_find_unchanged(const struct measure_state *m, nanos until);
/* several_forms.c: takes from `reached` the successes that lack the answer to a form they need. */
void measure_presence_drop_half_answered(const struct measure_state *m, bool *reached);
/* By request: did it get more from the nodes than an error, or nothing at all? */
const bool *measure_presence_find_errorless(const struct measure_state *m, const bool *reached);
/* Returns `reached`, and with them the successes of the past that reached no node, if each of these
   came after a long wait: they covered a hiccup, and do not show that there is a cache. */
const bool *measure_presence_without_hiccups(const struct measure_state *m, const bool *reached);
/* By request: may its body be one that a node has given, to whomever? */
const bool *measure_presence_find_repeated(const struct measure_state *m, const bool *reached);
/* How many callers got, since the first fault, a body that nodes gave only for another path or
 * user? */
uint64_t measure_presence_count_crossed(const struct measure_state *m, const bool *reached);
/* Where requests come without numbers: which successes are more than the nodes' good answers? */
void measure_presence_mark_outnumbered(struct measure_state *m);
/* By event `replied`: did the caller get another body? */
const bool *measure_presence_find_replaced(const struct measure_state *m);
/* By request: is its caller seen to have got the body of a node? */
const bool *measure_presence_find_passed_on(const struct measure_state *m);
/* By event `replied`: was it to a GET behind a write, whose caller may have got this very answer?
 */
const bool *measure_presence_find_read_backs(const struct measure_state *m);
/* By request: was a node seen to give its answer while it still counted as down? One that comes
   back may serve callers before the harness knows of it. */
const bool *measure_presence_find_early(const struct measure_state *m);
/* Were callers answered in the disturbance, though none of their requests reached a node? The early
   ones say nothing either way. */
bool measure_presence_is_unreached(const struct measure_state *m, const bool *reached,
                                   const bool *early, const struct disturbance *disturbance);
/* Which successes were told since the first fault although no node can have given them?
   `reached` may be nullptr. */
void measure_presence_mark_made_up(struct measure_state *m, const bool *reached);
/* Fills write_fate of each request. Returns by request whether a node may
   have taken it, be it after its caller was answered. */
const bool *measure_presence_mark_swallowed(struct measure_state *m, const bool *reached);
void measure_presence_mark_incomplete(struct measure_state *m, const bool *reached);
void measure_presence_mark_unnoticed_resets(struct measure_state *m);
void measure_presence_mark_disguised(struct measure_state *m, const bool *reached);

/* A version lasts until the next turn of its node. Marks a second turn of one upgrade as the way
   back. */
struct interval measure_presence_time_of_version(const struct measure_state *m,
                                                 struct fault_record *turn);

#endif
