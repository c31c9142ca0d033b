/* Computes every figure of a run from its journal and its scenario. Pure. docs/metrics.md defines
   the figures; the files cite it by heading. parts.h tells which file is for what. */
#ifndef BASCULE_CORE_MEASURE_MEASURE_H
#define BASCULE_CORE_MEASURE_MEASURE_H

#include "base/arena.h"
#include "base/figure.h"
#include "base/nanos.h"
#include "core/journal/journal.h"
#include "core/measure/lag.h"
#include "core/measure/page/page.h"
#include "core/measure/register/register.h"
#include "core/measure/unrecovered.h"
#include "scenario/scenario.h"

#include <stddef.h>
#include <stdint.h>

struct interval {
    nanos from;
    nanos to;
};

#define DISTURBANCE_NONE      UINT32_MAX
#define TIMELINE_BUCKET_NS    (100 * NANOS_PER_MS)
#define MARKS_MAX             3000
/* So shortly before the end a fault is late: its harm has had no time to pass. */
#define MEASURE_LATE_FAULT_NS (3 * NANOS_PER_S)

enum ability {
    ABILITY_ABLE,
    ABILITY_IMPAIRED,
    ABILITY_UNABLE,
};

const char *ability_word(enum ability ability);

bool measure_has_writes(const struct traffic *traffic);
/* Is there one that must not be repeated? */
bool measure_has_single_writes(const struct traffic *traffic);

/* A program that is told to end by such a fault may go on to serve for a while. */
static inline bool measure_may_drain(enum fault_kind kind)
{
    return kind == FAULT_TERMINATE || kind == FAULT_RESTART || kind == FAULT_UPGRADE;
}

/* What servers of the user's did with an acknowledged write that nobody looks for afterwards. */
enum write_fate {
    WRITE_UNSEEN, /* it was not seen to arrive, or is no such write */
    WRITE_TAKEN,
    WRITE_REFUSED,
    WRITE_ONLY_READ,   /* nothing but a GET came under its number */
    WRITE_UNCONFIRMED, /* it got no answer, or one that may mean that it is done already */
};

/* One request. Those of the warm-up have no record. */
struct request_record {
    nanos due;
    nanos started;     /* when the client got it; NANOS_NEVER: it was never sent */
    nanos ended;       /* the end of the drain if it was never sent or never ended */
    nanos before_dark; /* of an unavoidable one: its wait until dark time began */
    uint32_t request;
    uint32_t disturbance; /* the one that it belongs to, DISTURBANCE_NONE */
    uint16_t client;
    uint16_t mix;
    uint16_t node;  /* the one that served it, NODE_NONE */
    uint16_t place; /* that one, else the server of the user's where it arrived last, NODE_NONE */
    uint16_t status;
    uint16_t attempts;
    uint8_t outcome;
    uint8_t write_fate; /* enum write_fate */
    /* Exactly one of these four is true: docs/metrics.md, "Right answers". */
    bool success;      /* its caller got a right answer */
    bool answered_4xx; /* and the scenario does not say whether that is right */
    bool failed;       /* its caller got no answer, or a wrong one */
    bool cancelled;    /* its caller gave up */
    bool unjudged;     /* a success as far as anybody saw, but nobody told what its body holds */
    bool was_cut;      /* it has failed since its answer broke off unnoticed */
    bool has_twin;     /* another stub than `node` has logged the very answer that it got */
    bool was_trial;    /* a built-in client tried with it the node that served it */
    bool encoded;      /* its answer came compressed */
    bool disturbed;    /* it failed or was slow, and dark time does not excuse it */
    bool explained; /* a node gave such an answer, by its log; of clients that nobody looks into */
    bool made_up;   /* a success that no node can have given, told since the first fault */
    bool disguised; /* likewise a 4xx */
    bool altered;   /* it reached its node in another form than before the first fault */
    bool has_hung;  /* a stub that was told to hang has logged it */
    bool maybe_cached; /* a read that reached no node: something before them may have answered */
    bool unavoidable;  /* it failed or was slow, but dark time excuses it */
};

/* How many of a thousand requests may be slower than that `latency`, `latency_ok` or `service`? */
size_t measure_thousandths_beyond(enum metric metric);
/* Returns the time of the request that the metric ranks, or -1 if it leaves that request out. */
nanos measure_ranked_time(enum metric metric, const struct request_record *record);

/* Does a request of that entry that ended so count as downtime, as far as its end alone tells? */
bool measure_is_down(const struct traffic *traffic, uint16_t mix, nanos due,
                     const struct event *end);

/* How the callers of one address fared. */
struct address_figures {
    nanos downtime;
    nanos worst_latency;
    uint64_t requests;
    uint64_t unserved; /* they got no right answer */
};

/* What became of an operation, by stage. */
struct operation_record {
    nanos at[OPERATION_STAGES]; /* NANOS_NEVER: it did not come to that */
    const char *last_words[OPERATION_STAGES];
    uint8_t status[OPERATION_STAGES];
    bool reached; /* a connection ended, an answer differed, or somebody was disturbed */
};

/* How callers fared with a program that served on after it was told to end (drains.c). */
struct drain {
    nanos served_until; /* its last answer or event; `applied` if there was none */
    nanos needed_until; /* likewise, to callers whom nobody else served before it was back */
    nanos exit;         /* `applied` if no program ended during the traffic */
    nanos hurt_for;     /* how long callers were disturbed after `served_until` or `exit` */
    nanos only_harm;    /* how long, if they were only at the exit, and recovered; else 0 */
};

/* One application of a fault to its targets. Each down phase of a flap is one. */
struct fault_record {
    uint32_t fault; /* index into scenario.faults */
    const uint16_t *targets;
    size_t target_count;
    nanos planned;
    nanos hold; /* its `for`; NANOS_NEVER: it has none, or one that means "to the end" */
    /* The most by which an event was late meanwhile; NANOS_NEVER: a stream ended or began anew. */
    nanos stream_hold_up;
    nanos followed_after; /* of a name's move: until all callers had followed; 0: not seen */
    nanos streams_stayed; /* likewise: until the last event from a node that it had left */
    nanos applied;        /* to the first of its targets; NANOS_NEVER: to none */
    nanos effective;      /* on the last of its targets; NANOS_NEVER: not on all */
    nanos cleared;        /* on the last of them; NANOS_NEVER: not before the end */
    nanos onset;          /* since when callers may notice it; NANOS_NEVER: never */
    struct drain drain;
    uint64_t hits;
    enum confirmed_by confirmed_by;
    bool opens; /* it opens a disturbance: not a client command, nor the start of a dead node */
    bool was_active;  /* a target was serving callers at the onset, or they missed it */
    bool was_met;     /* a caller's request or stream was on a target while it held */
    bool met_stream;  /* a stream was on a target at the onset */
    bool met_request; /* requests were going there then, or came while it held */
    bool was_idle;    /* no target was serving at the onset, though callers may have missed one */
    bool changed_nothing; /* it is a bystander, or was idle or late while callers suffered */
    bool is_postscript;   /* it came too late to be what ends the harm of earlier ones */
    bool is_bystander;    /* it struck where nobody was, and is not what callers suffered from */
    bool is_way_back;     /* a turn of an upgrade to the old version */
    bool failed_an_entry; /* of a turn: its version gave one entry of the mix only 5xx */
    bool left_a_name;     /* of a move: callers stayed at the old node, where another name leads */
    bool left_an_entry;   /* of a move: the last request of an entry went to the old node */
    bool is_unvisited;    /* of a move: nobody was seen at the old node, nor at the new one */
    bool was_cut_short;   /* of a move: callers still came to the old node when it was over */
    bool is_unfinished;   /* and that was at the end of the run */
    bool was_shunned; /* no caller came to the new version or process; some did not follow the name
                         or order; a page wrote nothing to the disk */
    bool was_shunned_by_programs; /* likewise the user's programs, of a name or an emptied node */
    bool hit_only_spares;         /* all of its hits were at targets to which no caller had come */
    bool met_no_body;             /* it spoils bodies, and the answers to callers had none */
    bool fell_between_events;     /* no stream that it met had an event due meanwhile, or ended */
    bool spared_writes;           /* a page writes to its targets, but did not while it held */
    bool may_lack_turn; /* Behind a load balancer its targets were asked too rarely for its length.
                         */
    bool was_driven_back; /* Callers returned only when their node, or a service, was hit. */
    bool was_returned_to; /* Callers had left one of its targets, and came back. */
    bool was_tried;       /* Likewise, but for a trial. */
    struct figure least_failback; /* of its own targets, though only trials may have come */
    const char *co_receiver;      /* an unhit node that got the requests of its targets; nullptr */
    const char *survivor; /* a target that served on, though it was dead or frozen; nullptr */
    const char *failure;  /* why it failed; nullptr: it did not */
    const struct operation_record *operation; /* nullptr: it is none */
    const char *refusal;     /* why a client refused the order; nullptr: none did */
    const char *leader_said; /* by which answer its target leads; nullptr: nobody was asked */
    nanos leader_asked;      /* when that answer came */
    uint32_t disturbance;    /* the one that it opened or joined */
};

enum disturbance_kind {
    DISTURBANCE_FAULT,
    DISTURBANCE_RECOVERY, /* opened by the end of dark time */
};

/* The callers, streams among them, who were disturbed during or after a fault. */
struct hurt_callers {
    size_t count;
    nanos longest; /* wait of one of them */
    nanos span;    /* from the first of them to the last */
};

/* From its first due time to its last end. */
struct relapse {
    nanos from;
    nanos length; /* 0: there was none */
};

struct disturbance {
    enum disturbance_kind kind;
    const uint32_t *faults; /* indexes into measurement.faults */
    size_t fault_count;
    const uint16_t *targets; /* of all its faults */
    size_t target_count;
    nanos onset;
    nanos end;
    nanos calm_from; /* where a quiet stretch may begin: at the onset, or at the signal to a program
                        that served on, if nobody was disturbed since */
    nanos quiet_from; /* where its first quiet stretch began; NANOS_NEVER: there was none ... */
    nanos hurt_until; /* ... and when the last disturbed request before that ended */
    struct relapse longest_relapse; /* of those that began before the end */
    nanos aftermath_end; /* when the last harm was over that came only after the end; end if there
                            was none */
    bool was_active;     /* it is judged: one of its faults was active, or it is a recovery */
    bool met_stream;     /* a stream was on a target, or was ended or silenced by it */
    bool unreached; /* callers were answered, but none of their requests reached a node: it has no
                       figures */
    bool untouched; /* no request came while it lasted: its figures tell only of the aftermath */
    bool recovered;
    const char *unrecovered_why;  /* one of unrecovered.h; nullptr if recovered */
    const char *kept_target;      /* a node that `detection` leaves out, by name; nullptr */
    struct hurt_callers unjudged; /* They were too few, or too late, to make its faults active. */
    /* Of the metrics of disturbances, and of failed_requests. */
    struct figure figures[METRICS];
    nanos event_delay;  /* the most by which an event came late without being overdue */
    nanos untried_for;  /* of a page: from the onset until somebody did the task */
    nanos held_for;     /* ... and until that was done, if it took unusually long; else 0 */
    nanos lateness_max; /* the largest delay of the harness in it: the error of its figures */
    const uint16_t *served_by; /* nodes that served its requests, in order of their first success */
    size_t served_by_count;
    nanos *takeovers; /* by node: the end of its first success since the onset, NANOS_NEVER */
};

struct state_change {
    nanos at;
    uint8_t state;   /* enum ability; of what clients believe enum belief */
    uint16_t client; /* who believes it */
    const char *why;
};

struct latency_summary {
    struct figure p50, p90, p99, p999, max;
};

struct node_measurement {
    uint64_t requests;       /* attempts on it for requests, trials included, health checks not */
    uint64_t successes;      /* requests whose success it served */
    uint64_t failures;       /* those of the attempts that ended without an answer, or with 5xx */
    uint64_t retries;        /* those that were not the first of their request, hedges apart */
    uint64_t hedges_won;     /* hedges whose answer the caller got ... */
    uint64_t hedges_lost;    /* ... and those that another attempt beat */
    uint64_t ejections;      /* by clients; an operator may isolate a node, which is none */
    uint64_t breaker_opened; /* ejections by a circuit breaker */
    struct latency_summary latency; /* of all these attempts, failures and timeouts included */
    const struct state_change *states;
    size_t state_count;
    const struct state_change *believed;
    size_t believed_count;
};

/* What became of the program that was told of an alert. */
struct hook_result {
    bool known; /* false: there was no program to tell */
    uint8_t exit_status;
    enum hook_end end;
};

/* One incident: a node was out of rotation for at least one client. */
struct alert_record {
    uint16_t node;
    nanos raised;
    nanos cleared;   /* NANOS_NEVER: not before the end */
    const char *why; /* of the belief that began it */
    struct hook_result raised_hook, cleared_hook;
};

struct node_status {
    nanos latency; /* of its answers, smoothed; 0: unknown */
    uint16_t node;
    uint8_t belief;
};

/* What a client said of the nodes, if it is not the same as the time before. */
struct status_record {
    nanos at;
    uint16_t client;
    uint16_t active; /* NODE_NONE: it named none */
    const struct node_status *nodes;
    size_t node_count;
};

struct lateness {
    nanos p50, p99, max;
};

struct timeline_bucket {
    uint32_t due, ok, failed,
        slow;  /* by due time; failed and slow as in the report, 4xx are none of the three */
    nanos p99; /* latency of those due here; 0 if none */
};

/* Requests that are drawn as one: of about the same time and latency, of one node and one
   outcome. */
struct mark {
    nanos at;      /* start of its time cell */
    nanos latency; /* lower edge of its latency cell */
    uint16_t node;
    uint8_t outcome; /* 0 ok, 1 failed, 2 slow, 3 answered 4xx, 4 unavoidable */
    uint32_t count;
};

const char *mark_outcome_word(unsigned outcome);

/* Callers of an entry of the mix were answered differently since the first fault, or never got an
   answer that could be right, and the scenario does not say what is. docs/metrics.md, "Kinds of
   answers". */
struct answer_change {
    uint16_t mix;
    uint16_t status;       /* of the new answers, or of the most frequent of them */
    uint16_t usual_status; /* 0: the entry never got a 2xx */
    const char *found;     /* "404", "401, 403", "200 text/html" */
    const char *usual;     /* what callers got before; nullptr: the entry never got a 2xx */
    uint64_t count;        /* so many answers were so ... */
    uint64_t answers;      /* ... of all answers since the first fault, or of the run */
    size_t others;         /* so many other entries were looked at together with this one */
    bool lacks_own_past;   /* what is usual is known only of other entries */
    bool has_no_past;      /* all were hollow, and none came before the fault */
    const char *only_node; /* this one alone answered so; nullptr: any, since the first fault */
};

/* Dark time in which a node served an entry of the mix. */
struct false_dark {
    uint32_t excused; /* callers of it who were harmed elsewhere meanwhile; 0: there is none */
    uint16_t node, mix;
};

/* A silence of a stream that dark time excuses, up to where that began. */
struct excused_silence {
    nanos due; /* of the event that did not come */
    nanos dark_from;
};

/* Messages that are no news end a silence all the same. */
struct padding {
    nanos gap;     /* so far apart were true events with only such between them ... */
    nanos put_off; /* ... and so much of that followed the first of these */
};

/* How the worst stream went wrong, although none was silent for long. */
struct stream_oddities {
    struct lag lag;
    nanos flapped;        /* for so long it was overdue in all phases of one flap */
    nanos flapped_dark;   /* likewise in those that dark time excuses */
    uint64_t unproven;    /* events that came while `corrupt` changed the bytes of their node */
    uint64_t of_the_gone; /* events that a program told of nodes which were killed or frozen */
    bool has_gone_past_the_wire; /* ... or whose port a fault had cut off */
    uint64_t lost_to_errors;     /* events whose number came only on an error */
    int64_t lost_to_other_kinds; /* ... or on a message of an unusual kind */
    int64_t outstanding;         /* events that heartbeats announced, and that never came */
    const struct fault_record *unsurvived; /* since then it has had no true event; nullptr */
    const struct traffic_stream
        *unlike_each_other; /* two of it shared no kind of message; nullptr */
    uint64_t out_of_order; /* events that came after later ones, as was neither usual nor allowed */
    nanos overtaken_for;   /* so long after a later one an event came, allowed or not */
    nanos strange;         /* for so long nearly all its events were of unusual kinds */
    struct padding by_other_kinds;
    struct padding by_repeats; /* of numbers that the caller had had */
    bool is_self_counted;      /* The numbers that a program told are not those of the stubs. */
    nanos unnumbered;          /* for so long they had lost their numbers */
    nanos numbered_from;       /* by then each stream with numbers had got one ... */
    nanos numbered_until;      /* ... and from then on one of them got no more */
    bool has_numbers;          /* on an event that is no heartbeat */
    bool has_only_erred;       /* it never had anything else but greetings and heartbeats */
    bool has_only_heartbeats;
    bool has_moved;          /* one was seen to go to a node since the first fault */
    bool ends_unnumbered;    /* it is blind, and does not take any kind of message */
    bool ends_strange;       /* its last events were all of unusual kinds */
    bool is_mixed_otherwise; /* it has new kinds in the end, or lacks a usual one */
    bool is_crowded_out;     /* new kinds have taken the place of half of its events, or more */
    bool has_lost_a_kind;    /* one that was frequent has not come since a fault */
    bool has_run_dry;        /* it had a few events, and only heartbeats since the first fault */
    bool has_stand_ins;      /* heartbeats have begun to take the numbers of events */
    bool keeps_erring;       /* errors are new or more since a fault, and go on */
    bool is_blind;           /* its events went on, but their numbers had stopped */
    bool is_only_greeted;    /* again and again an opening brought events only at first */
};

/* Why some callers may be unable to read or use the answers to an entry. */
enum laxness {
    LAX_JSON,
    LAX_BINARY,     /* they are other text than JSON, and binary */
    LAX_COMPRESSED, /* in a coding that the request has not asked for */
    LAX_COMPLAINT,  /* they report an error */
    LAX_SHORT,      /* more of them may have been broken off */
};

enum astray {
    ASTRAY_AWAY,    /* out of the scenario */
    ASTRAY_BACK,    /* to the URL that was asked */
    ASTRAY_ASIDE,   /* to another path of the same node */
    ASTRAY_INWARD,  /* out of it, and to no address that callers can reach */
    ASTRAY_NOWHERE, /* without a location */
    ASTRAY_CIRCLE,  /* to the very path that was asked */
    ASTRAY_WAYS,
};

struct measurement {
    const bool
        *ignored_faults; /* by fault of the scenario: measured as if it never came; nullptr */
    struct request_record *requests; /* by due time */
    size_t request_count;
    struct fault_record *faults; /* by application */
    size_t fault_count;
    bool met_nobody; /* faults opened disturbances, and none of them met a caller */
    struct disturbance *disturbances; /* by onset */
    size_t disturbance_count;
    struct figure metrics[METRICS];    /* of the run; METRIC_SHARE is in share */
    struct figure *share;              /* one a node */
    struct node_measurement *nodes;    /* one a node */
    struct address_figures *addresses; /* one an entry where they name their nodes, else one */
    bool servers_known;                /* it is known which node served which request */
    nanos resolution;                  /* 1/rate at its lowest; 0 without traffic */
    struct lateness start_lateness, fault_lateness, turn_lateness;
    nanos traffic_end, drain_end;
    const struct answer_change *answer_changes; /* by entry */
    size_t answer_change_count;
    size_t servers_in_doubt; /* answers that the logs of two stubs explain equally well */
    struct answer_change suspected_change; /* the largest that chance can explain, or of count 0 */
    uint64_t cut_answers; /* looked like successes, and have failed as they were cut off */
    uint64_t
        spliced_answers;     /* successes that seem to be a part of one answer and all of another */
    bool has_overdue_copies; /* a cache gave successes that were older than it used to keep them */
    bool has_standing_answers;   /* one body stayed for longer than any used to */
    bool has_incomplete_answers; /* successes took fewer answers of nodes than they used to */
    uint64_t crossed_answers;    /* successes with the body that a node gave to another entry */
    uint64_t unclosed_answers;   /* likewise, as their JSON breaks off */
    uint64_t unhashed;           /* successes since the first fault that newly lack a hash */
    uint64_t damaged_at_stubs;   /* writes lost or doubled there, where no figure tells */
    uint64_t accompanied_writes; /* stubs executed another one under their number */
    uint64_t unnumbered_writes;  /* are like those of callers, and may be these once more */
    /* Since the first fault its JSON or text is such as a strict reader refuses; nullptr: none. */
    const struct traffic_request *lax_entry;
    uint64_t writes_sent_twice; /* came twice to nodes that keep no log, and may not be repeated */
    uint64_t warmup_harmed;     /* requests of the warm-up that a fault failed or had repeated */
    uint64_t unproven_bodies;   /* were taken for good, and a fault may have changed them */
    uint64_t unjudged_answers;  /* nobody could tell whether so many answers were right */
    /* An entry of the mix that reaches no node since the first fault, or nullptr. */
    const struct traffic_request *bypassed;
    /* Likewise one that is redirected to where nobody looks. */
    const struct traffic_request *led_astray;
    const char *ailing_destination; /* of redirects, by name; nullptr */
    const char *dead_end;           /* likewise the last that made a redirect fail */
    bool *met_new_version;          /* by entry of the mix; nullptr without an upgrade */
    enum astray led_where;
    enum laxness laxness; /* of `lax_entry` */
    bool new_version_fed_stream;
    bool may_have_parts;    /* some answers are unjudged only since they may have been cut */
    bool are_feeders_known; /* of each event of a stream it is known which node sent it */
    uint16_t unjudged_mix;  /* the entry of the first of the unjudged answers */
    uint64_t baseline_requests, baseline_failed, baseline_slow;
    uint64_t baseline_rejected; /* those of the failed ones that were refused, or answered wrong */
    uint64_t stream_events;     /* events that reached callers since time 0 */
    uint64_t baseline_events, baseline_silences; /* before the first fault; too long ones */
    nanos silent_at_end; /* for so long a stream had been silent when traffic ended, if that was too
                            long; 0 */
    struct stream_oddities streams;
    struct excused_silence *excused_silences; /* those that were too long before the dark, too */
    size_t excused_silence_count;
    struct false_dark false_dark;
    nanos *dark_starts; /* the moments at which it became dark for some entry */
    size_t dark_start_count;
    const char *closed_entrance; /* it served callers, and not the last newcomer; nullptr */
    const char *newcomer_outcome;
    nanos closed_to_newcomers;   /* for so long only kept connections were served */
    int64_t closed_out;          /* the requests of that time */
    nanos downtime_of_newcomers; /* of the worst address, with that time */
    const struct traffic_stream *numberless_stream; /* none of its events had one; nullptr */
    bool *was_stream_met;                           /* by a fault, for each entry of `streams` */
    uint64_t sourceless_events;                     /* that no log of a stub explains ... */
    nanos first_sourceless_event;                   /* ... from then on */
    bool opened_other_feed;      /* since the first fault, a stream that was not ordered */
    const char *unasked_source;  /* a stub that the client named for an event before it had opened a
                                    stream there */
    bool goes_on[METRICS];       /* what it counts was still happening at the end: recurrence.c */
    bool is_partial[METRICS];    /* it counts what was seen, and there may be more */
    bool is_closed_at_end;       /* to newcomers */
    bool verify_is_unanswered;   /* of some write no node could tell */
    bool verify_finds_anything;  /* `verify` found even a write that never was */
    bool verify_found_elsewhere; /* ... or one that the node of the callers lacks */
    bool verify_found_before_nodes; /* ... and that none was seen to accept */
    bool overload_before_fault;     /* a request could not be sent before the first fault */
    nanos settled;       /* a second after a fault last came or went; NANOS_NEVER: there was none */
    nanos settled_early; /* the same, but no `settle` and no postscript puts it off */
    nanos first_stake;   /* when the first write was acknowledged whose loss would show */
    nanos *first_stake_by_node; /* of `verify`: the same for each node, where it is seen */
    nanos usual_until;          /* what happens up to then says what is usual */
    nanos past_for_answers;     /* when each entry had had enough of them to tell that; or 0 */
    nanos past_for_streams;     /* likewise each stream enough events */
    nanos first_fault;          /* when it was applied; NANOS_NEVER: there was none */
    struct timeline_bucket *timeline;
    uint32_t **timeline_by_node; /* [node][bucket]: successes by due time */
    size_t bucket_count;
    struct mark *marks;
    size_t mark_count;
    struct alert_record *alerts; /* by the time at which they were raised */
    size_t alert_count;
    struct status_record *statuses; /* by time */
    size_t status_count;
    size_t statuses_left_out;  /* there were so many more */
    nanos status_wrong_at_end; /* for so long, and it was never seen to be righted */
    nanos status_silence; /* the longest time for which a client that tells its status told none */
    struct register_measurement registers;
    struct page_measurement page; /* where the client is one */
};

/* Everything in ret lives in arena. scratch may be freed after the call. */
void measure(struct arena *arena, struct arena *scratch, const struct scenario *scenario,
             const struct journal *journal, struct measurement *ret);

/* Would a built-in client ask another node after a try that went so? */
bool measure_newcomer_would_move(const struct scenario *scenario, const struct event *tried);

/* Is it a fault of a process that does not leave it alive? */
bool measure_ends_process(const struct fault *fault);

/* Measures the disturbances of a run once more, as if its bystanders had opened, joined and ended
   none. Only `faults` and `disturbances` of ret are meant to be read. */
void measure_without_bystanders(struct arena *arena, const struct scenario *scenario,
                                const struct journal *journal, const struct measurement *whole,
                                struct measurement *ret);

/* Measures a run once more, with all before that time as what is usual, and without the ignored
   faults, which may be nullptr. */
void measure_with_longer_past(struct arena *arena, const struct scenario *scenario,
                              const struct journal *journal, nanos first_fault,
                              const bool *ignored_faults, struct measurement *ret);

/* Does that line of a stub's log say that the request itself ran? */
bool measure_is_execution_of(const struct event *logged, const struct traffic_request *sent);

/* Drops the requests, which are large, so that many runs can be kept. */
void measure_forget_requests(struct measurement *measurement);

/* Does this fault leave its targets unable as a whole? */
bool measure_harm_disables(const struct fault *fault);
/* For how long does the fault hold back every answer at least? */
nanos measure_harm_least_wait(const struct fault *fault);

/* The index of the first request that was due at that time or later. */
size_t measure_requests_first_due(const struct measurement *ret, nanos from);

/* Returns the last fault that changed anything. The first always counts as such. */
const struct fault_record *measure_last_fault(const struct measurement *measurement);
/* Who writes one kind of fault for the same node again and again has written a flap, and all
   operations are one such series. Returns its first fault. */
uint32_t measure_series_of(const struct scenario *scenario, const struct measurement *measurement,
                           const struct fault_record *record);

/* Does the answer to a question of bascule show that the node serves, even if it was not right? */
static inline bool measure_is_sign_of_service(const struct event *question)
{
    return question->asked.right ||
           (question->asked.outcome == OUTCOME_ANSWER && question->asked.status < 500);
}

/* Returns when a fault first weighed on that node, or NANOS_NEVER. */
static inline nanos measure_well_until(const struct measurement *measurement, uint16_t node)
{
    const struct node_measurement *one = &measurement->nodes[node];

    return one->state_count > 1 ? one->states[1].at : NANOS_NEVER;
}

#endif
