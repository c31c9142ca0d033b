/* What the files of this folder share, and nobody else sees: the journal taken apart, and what is
   derived from it on the way. measure.c calls them in this order:

     requests.c           what became of each request, and which of them were disturbed?
       arrivals.c           the same where only the logs of the nodes tell where requests went
       calls.c              how did they fare at one node?
     faults.c             when did each fault come, take effect and end, and whom did it hit?
       applications.c       which events belong to which down phase of a flap?
       harm.c               which requests can a fault keep from being answered?
       shutdown.c           when did a program cease to serve that was told to end?
     ability.c            when was each node able, impaired or unable?
     answers/answers.c    was a caller served?
       answers/cut.c        did it end where its connection was cut?
       answers/breaks.c     when was one cut?
       answers/lengths.c    does its length tell?
       answers/damage.c     did callers take for good what a fault had changed?
     streams/             was a stream silent, late or moved, and were its events lost or false?
     recurrence.c         does a loss go on to the end?
     dark.c               when could no node have answered, whatever a client did?
       false_dark.c         ... and did one answer all the same?
     totals.c             how many, how often and how fast, over the whole run?
     answers/compare.c    are answers of another kind than before the first fault?
       answers/nodes.c      does one node answer otherwise than the others?
     disturbances.c       from when to when did something disturb callers?
       quiet.c              had they recovered, and when?
       presence/            was anybody being served by the nodes that a fault struck?
     figures.c            what does each disturbance measure?
       detection.c          how soon did the client give a node up?
       failback.c           how soon did a node serve again that had returned?
         departure.c          had callers left it at all?
     client.c             what did the client do that it should not have done?
       client_silence.c     did it tell what it believes at all?
     executions.c         was anything executed twice, lost or corrupted?
       repeated_writes.c    may it have been, where no log tells?
     register/            was a read stale, is a write gone, do the nodes differ?
     bodies.c             had the answers a body that a fault was to spoil?
     survivors.c          did a node serve on that was dead or frozen?
     nodes.c              what does each node measure?
     lateness.c           how late was the harness itself?
     timeline.c           what do reports draw?
     alerts.c, status/    what did people hear of the nodes, and was it so?
     event_lists.c        which events belong together?
     node_answers.c       what did the nodes say to requests?
     cache_keys.c         which entries of the mix may share the copy of a cache?

   Everything lives in the scratch arena unless it is part of the measurement. */
#ifndef BASCULE_CORE_MEASURE_PARTS_H
#define BASCULE_CORE_MEASURE_PARTS_H

#include "core/measure/measure.h"

#define RECORD_NONE UINT32_MAX

/* At most one sound run in 1,000 is suspected, by all questions about its answers together. */
#define FALSE_DOUBT_LEVEL 0.001

/* ---- Events ---- */

struct event_list {
    const struct event **events; /* by time and sequence */
    size_t count;
};

/* A place in the journal. Of events with the same time the one with the higher sequence number came
   later. */
struct moment {
    nanos at;
    uint32_t sequence;
};

static inline bool moment_is_after(struct moment moment, const struct event *event)
{
    return event->at < moment.at || (event->at == moment.at && event->sequence < moment.sequence);
}

/* ---- Requests ---- */

/* An attempt of a client on a node. */
struct attempt {
    nanos start;
    nanos end; /* NANOS_NEVER: the journal knows none */
    uint64_t body_hash;
    uint32_t sequence; /* of its start */
    uint32_t record;   /* RECORD_NONE: a health check, or a request of the warm-up */
    uint32_t next;     /* another attempt of the same request, ATTEMPT_NONE */
    uint16_t node;
    uint16_t client;
    uint16_t status;
    uint8_t purpose;
    uint8_t outcome; /* OUTCOME_UNFINISHED without an end */
    bool known;      /* false: no attempt has this id */
    bool has_hash;   /* body_hash is that of the answer as it came to the client */
    bool sent;       /* the request may have reached the node; of built-in clients only */
    bool reused;     /* its connection had carried an attempt before; of built-in clients only */
    bool cut;        /* its node did not send the whole answer */
};

/* What became of a request for its caller. docs/metrics.md, "Right answers". */
enum service {
    SERVICE_FAILED, /* or it was never sent, or never ended */
    SERVICE_RIGHT,
    SERVICE_UNJUDGED, /* right as far as anybody saw, but nobody told what the body holds */
    SERVICE_ANSWERED, /* with a 4xx, and the scenario does not say whether that is right */
    SERVICE_CANCELLED,
};

/* What the caller of a request got. Requests of the warm-up have one as well. */
struct reply {
    nanos due;
    nanos ended;        /* when the caller was through with it; NANOS_NEVER: not before the end */
    uint64_t body_hash; /* of the body as it came to the client, if has_body_hash */
    uint16_t mix;
    uint16_t client;
    uint8_t service; /* enum service */
    bool has_body_hash;
    bool may_be_damaged; /* `corrupt` was at work, and nobody had got that body before */
};

/* One number that stands for a body together with an entry of the mix. */
static inline int64_t measure_body_key(const struct reply *reply, size_t mix)
{
    return (int64_t)(reply->body_hash ^ (mix + 1) * UINT64_C(0x9e3779b97f4a7c15));
}

/* A request that a node served. */
struct serving {
    nanos started;
    nanos ended;
    bool is_unchosen; /* It was a trial, a retry or a hedge, and not the first choice. */
};

/* A disturbed request, or a stream that was silent for too long. */
struct disturbed {
    nanos due;
    nanos ended;
    nanos since;          /* from this moment on it was disturbed */
    uint32_t record;      /* RECORD_NONE: it is a stream ... */
    uint32_t caller;      /* ... of this caller */
    uint32_t disturbance; /* the one it belongs to */
};

/* ---- Streams ---- */

/* One opening of a stream. */
struct opening {
    nanos from;
    nanos to; /* NANOS_NEVER: the journal knows no end */
    uint16_t node;
};

/* The caller of a stream, which may be opened many times. */
struct caller {
    struct event_list messages; /* that reached the caller */
    struct event_list events;   /* those, but for needless heartbeats */
    struct opening *openings;   /* by time */
    size_t opening_count;
    struct interval hiccup;
    uint16_t entry; /* index into traffic.streams */
};

/* ---- Nodes ---- */

/* What a fault, or the lack of a ready process, does to a node from..to. */
struct effect {
    nanos from;
    nanos to;       /* NANOS_NEVER: until after the end */
    uint32_t fault; /* index into measurement.faults; FAULT_NONE: the process is not ready */
    uint16_t node;
    bool unable; /* the node as a whole is unable; otherwise it is impaired */
    bool drains; /* it was told to end, and serves on */
};

/* An effect begins or ends. */
struct edge {
    nanos at;
    uint32_t effect;
    bool begins;
};

struct intervals {
    struct interval *items; /* by time, apart from each other */
    size_t count;
};

/* ---- All of it ---- */

/* What is still known of the part of a run whose events were dropped (running/running.c). */
struct measure_past {
    nanos until;
    const struct disturbance *last; /* the last disturbance that began before that; nullptr: none */
    nanos disturbed_until;          /* when the last of its disturbed requests ended */
    size_t disturbed_count;         /* of its requests, while it lasted */
    bool any_success;
    bool met_callers; /* one of its faults did */
};

struct measure_state {
    const struct measure_past *past; /* nullptr: the journal is whole */
    const struct measurement *whole; /* of the same run: its bystanders are left out; nullptr */
    const nanos *later_fault;        /* the time of one that counts as the first; nullptr */
    const bool *ignored_faults;      /* as in the measurement */
    struct arena *arena;
    struct arena *scratch;
    const struct scenario *scenario;
    const struct journal *journal;
    struct measurement *ret;
    struct event_list *events; /* by kind */

    struct reply *replies; /* by request id */
    uint32_t *record_of;   /* by request id */
    uint16_t *servers;     /* by request id: whose answer it is taken to have got, or NODE_NONE */
    const struct node_visit **visits; /* by request id: its last event `arrived`, for servers.c */
    size_t request_ids;
    const char **sent_paths;     /* by entry of the mix: with the prefix of `direct` */
    uint16_t *compared_statuses; /* by entry of the mix, where several are right */
    uint32_t *first_attempt;     /* by record, ATTEMPT_NONE */
    uint32_t *answer_attempt;    /* by record: whose answer the caller got, ATTEMPT_NONE */
    struct attempt *attempts;    /* by id */
    size_t attempt_count;
    /* The requests of callers that came to nodes while somebody waited for the answer: `executed`
       events of nodes that keep a log, `arrived` events of others. */
    struct event_list arrivals;

    struct effect *effects;
    size_t effect_count;
    struct edge *edges; /* by time */
    size_t edge_count;

    struct intervals *dark; /* one an entry of the mix, then one an entry of the streams */
    size_t dark_count;
    bool *mix_used;
    struct intervals dark_any; /* for at least one entry in use ... */
    struct intervals dark_all; /* ... and for all of them, which is for everybody */

    struct disturbed *disturbed; /* requests and streams, by due time */
    size_t disturbed_count;
    int64_t *uncounted_dues; /* of requests that say nothing about quiet */
    size_t uncounted_count;

    struct caller *callers; /* of streams */
    uint32_t caller_count;
    int64_t *event_times; /* of all streams together */
    size_t event_time_count;
    struct disturbed *silences; /* the streams among the disturbed */
    size_t silence_count;
    size_t excused_silence_capacity; /* of that list in the measurement */

    struct serving **successes; /* by node, then by their ends */
    size_t *success_counts;
};

/* measure.c: the first half of measure(), up to the disturbances and their figures. The members of
   m up to `ret` are given. */
void measure_up_to_figures(struct measure_state *m);

/* drains.c: for how long did callers stay with a program that was told to end? */
void measure_drains_fill(struct measure_state *m);
/* downtime.c: for how long were callers not served? */
void measure_downtime_fill(struct measure_state *m);
/* past.c: until when does the run tell what is usual, and how long should that be at least? */
nanos measure_past_usual_until(const struct measure_state *m);
void measure_past_fill(struct measure_state *m);
/* newcomers.c: and for how long only those who were connected already? */
void measure_newcomers_fill(struct measure_state *m);
/* entrance.c: could one more caller get in at the end? */
void measure_entrance_fill(struct measure_state *m);

/* bodies.c: was there anything to cut, or to hold back? */
void measure_bodies_find(struct measure_state *m);
/* survivors.c: did a fault hit something else than the server? */
void measure_survivors_find(struct measure_state *m);

/* operations.c: what became of the faults `run`? */
void measure_operations_fill(struct measure_state *m);
/* Returns NANOS_NEVER unless it is an operation whose programs came to their end. */
nanos measure_operation_done_at(const struct measure_state *m, const struct fault_record *fault);

/* Is the fault one call to the engine of a container, which takes effect at some moment of it? */
static inline bool measure_is_call(const struct measure_state *m, const struct fault *fault,
                                   uint16_t node)
{
    enum fault_kind kind = scenario_fault_acts_as(fault);
    return (kind == FAULT_KILL || kind == FAULT_PAUSE || kind == FAULT_DISCONNECT) &&
           node < m->scenario->process_count && m->scenario->nodes[node].kind == NODE_CONTAINER;
}

/* Returns the disturbance of that onset if it began in the past, else nullptr. */
static inline const struct disturbance *measure_carried(const struct measure_state *m, nanos onset)
{
    return m->past != nullptr && onset < m->past->until ? m->past->last : nullptr;
}

static inline bool measure_is_among(const uint16_t *nodes, size_t count, uint16_t node)
{
    for (size_t i = 0; i < count; i++) {
        if (nodes[i] == node) {
            return true;
        }
    }
    return false;
}

/* The fault of the scenario that has this effect, which must not be FAULT_NONE. */
static inline const struct fault *measure_effect_fault(const struct measure_state *m,
                                                       const struct effect *effect)
{
    return &m->scenario->faults[m->ret->faults[effect->fault].fault];
}

/* Harm that was seen counts, even where not all could be seen. That there was none needs the
   whole. */
static inline void measure_set_count(const struct measure_state *m, enum metric metric,
                                     int64_t count, bool is_whole)
{
    m->ret->metrics[metric] =
        count > 0 || is_whole ? figure_of(count) : (struct figure){.state = FIGURE_ABSENT};
    m->ret->is_partial[metric] = !is_whole;
}

/* ---- event_lists.c ---- */

/* Returns the number of the group that an event belongs to, or SIZE_MAX. */
typedef size_t (*event_group)(const struct measure_state *m, const struct event *event);

/* Makes a list of each group; events keep their order. */
struct event_list *measure_group_events(const struct measure_state *m, struct event_list all,
                                        size_t group_count, event_group group_of);
/* How many events of the list came before that moment? */
size_t measure_events_before(const struct event_list *list, struct moment moment);

/* When had the process last come into that state by then? 0 if it never had. */
nanos measure_last_entered(const struct measure_state *m, uint16_t node, enum node_state state,
                           nanos until);

/* ---- requests.c ---- */

void measure_requests_read(struct measure_state *m);
/* Finds the disturbed ones. */
void measure_requests_classify(struct measure_state *m);
/* How many requests that were due in [from, to) show whether callers were quiet? Those that were
   unavoidable or cancelled do not. */
size_t measure_requests_countable(const struct measure_state *m, nanos from, nanos to);

/* ---- servers.c ---- */

void measure_servers_find(struct measure_state *m);
bool measure_servers_saw_several_forms(const struct measure_state *m, uint32_t request);
/* May the answer to that request, or a part of it, have come from this node? */
bool measure_servers_include(const struct measure_state *m, uint32_t request, uint16_t node);

/* ---- arrivals.c ---- */

/* Lists the arrivals. Of a client that the harness cannot look into they become the attempts. */
void measure_arrivals_read(struct measure_state *m);
/* Does every node keep an execution log, and is there any entry in them? */
bool measure_arrivals_testify(const struct measure_state *m);
/* Is it known which node served a request? */
bool measure_arrivals_servers_known(const struct measure_state *m);
/* The request of an event that tells what came to a node, or what became of it there. */
static inline uint32_t measure_arrived_request(const struct event *event)
{
    return event->kind == EVENT_EXECUTED ? event->executed.request : event->arrived.request;
}

static inline uint64_t measure_arrived_form(const struct event *event)
{
    return event->kind == EVENT_ARRIVED ? event->arrived.form : event->executed.form;
}

/* Returns nullptr if that number, which a node may have been told, is of no request of the mix. */
static inline const struct traffic_request *measure_entry_of(const struct measure_state *m,
                                                             uint32_t request)
{
    const struct traffic *traffic = &m->scenario->traffic;

    return request < m->request_ids && m->replies[request].mix < traffic->request_count
               ? &traffic->requests[m->replies[request].mix]
               : nullptr;
}

/* ---- recurrence.c ---- */

struct recurrence {
    nanos head_start; /* it counts from so long before all had settled */
    size_t count;
    nanos last, longest_pause;
    size_t before; /* so often it happened before the first fault */
};

void measure_recurrence_settle(struct measure_state *m);
/* Times have to be added in their order. */
void measure_recurrence_add(const struct measure_state *m, struct recurrence *recurrence, nanos at);
bool measure_recurrence_goes_on(const struct measure_state *m, const struct recurrence *recurrence);
/* Finds out whether the repetitions of a page go on failing, or being disturbed. */
void measure_recurrence_of_repetitions(const struct measure_state *m);
/* Finds out whether `lost` goes on. is_lost: by the number of a request. */
void measure_recurrence_of_losses(const struct measure_state *m, const bool *is_lost);

/* ---- faults.c, harm.c, ability.c ---- */

void measure_faults_read(struct measure_state *m);
nanos measure_faults_next_ready(const struct measure_state *m, uint16_t node, nanos after);
/* Can this effect keep all requests of that kind from being answered? */
bool measure_harm_blocks(const struct measure_state *m, const struct effect *effect,
                         const struct traffic_request *request);
/* Is it a fault of that one path, which its targets cannot answer then? */
bool measure_harm_blocks_path(const struct fault *fault, const char *path);
/* Can its targets give no 2xx for that path, which it covers, within that wait? */
bool measure_harm_rules_out(const struct fault *fault, const char *path, nanos wait);
void measure_ability_sweep(struct measure_state *m);
/* Which of the node's states holds at that time? */
size_t measure_ability_index(const struct measure_state *m, uint16_t node, nanos at);
enum ability measure_ability_at(const struct measure_state *m, uint16_t node, nanos at,
                                nanos *ret_since);

/* ---- dark.c ---- */

/* So near to its ends dark time is not exact. */
#define DARK_EDGE_NS (250 * NANOS_PER_MS)

void measure_dark_find(struct measure_state *m);
const struct intervals *measure_dark_of(const struct measure_state *m, uint16_t mix);
const struct intervals *measure_dark_of_stream(const struct measure_state *m, uint16_t entry);
/* Did something that ended then end in the dark, or at most `grace` after it? */
bool measure_dark_excuses(const struct intervals *dark, nanos end, nanos grace);
/* When has so much time outside of the dark passed since `from`? */
nanos measure_dark_advance(const struct intervals *dark, nanos from, nanos by);
/* The index of the first interval that ends after that time. */
size_t measure_dark_after(const struct intervals *dark, nanos at);

/* ---- false_dark.c ---- */

void measure_false_dark_find(struct measure_state *m);

/* ---- totals.c ---- */

void measure_totals_fill(struct measure_state *m);
/* Reorders the samples. */
struct latency_summary measure_totals_summary(int64_t *samples, size_t count);

/* ---- disturbances.c, quiet.c ---- */

void measure_disturbances_find(struct measure_state *m);

/* Had callers recovered between onset and end? */
struct recovery {
    bool recovered;
    bool quiet_found;
    nanos quiet_from;  /* where the first quiet stretch begins; end if there is none */
    nanos last_end;    /* when the last disturbed request before it ended; onset if there is none */
    uint32_t relapses; /* how often callers were disturbed again after a quiet stretch */
};

/* cut: the end is the onset of the next disturbance. What is disturbed only after it belongs
   there. */
struct recovery measure_quiet_judge(const struct measure_state *m, nanos onset, nanos end,
                                    bool cut);
/* Gives a disturbance the disturbed requests between its onset and its end. */
void measure_quiet_claim(struct measure_state *m, uint32_t index, bool cut);
/* When all disturbances are found: gives each the disturbed requests that came between its end and
   the next onset, and counts its relapses anew. */
void measure_quiet_add_aftermaths(struct measure_state *m);

/* ---- The figures ---- */

void measure_figures_fill(struct measure_state *m);
void measure_detection_fill(const struct measure_state *m, struct disturbance *disturbance);
struct figure measure_failback_of(struct measure_state *m, const struct disturbance *disturbance);
/* The time in which callers may have left a node and come back. */
struct absence {
    nanos from; /* when its fault came */
    nanos able;
    nanos leave_by; /* who goes later has another reason */
    nanos limit;    /* its next fault, or the end of traffic */
};

/* Notes at the fault whether callers had left that node, and how they came back. */
void measure_find_return(const struct measure_state *m, struct fault_record *fault, uint16_t node,
                         struct absence absence);
/* The larger of both. Unrecovered is larger than any value, absent is smaller. */
struct figure measure_figures_worse(struct figure a, struct figure b);

void measure_client_fill(struct measure_state *m);
/* Did a client program promise to tell its beliefs, have a reason to, and tell none? */
bool measure_client_kept_silent(const struct measure_state *m);
void measure_forms_fill(struct measure_state *m);
void measure_mixups_mark(struct measure_state *m);
/* Is that the request's outline as written, with or without the prefix of `direct`? */
bool measure_forms_is_as_written(const struct measure_state *m, uint32_t request, uint32_t outline);
void measure_executions_fill(struct measure_state *m);
uint64_t measure_repeated_writes(const struct measure_state *m);
void measure_nodes_fill(struct measure_state *m);
void measure_lateness_fill(struct measure_state *m);
void measure_timeline_fill(struct measure_state *m);
void measure_alerts_fill(struct measure_state *m);
void measure_status_fill(struct measure_state *m);

#endif
