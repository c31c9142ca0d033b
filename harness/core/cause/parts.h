/* What the files of this folder share. facts.c sorts the journal by request and by node, cause.c
   decides by the metric where to look, and the others look: at waits, failures, ejections, returns
   and streams. */
#ifndef BASCULE_CORE_CAUSE_PARTS_H
#define BASCULE_CORE_CAUSE_PARTS_H

#include "core/cause/cause.h"

/* What a program tells and what a node logs is of one moment if it is no further apart. */
#define CAUSE_MOMENT (100 * NANOS_PER_MS)

enum felt { FELT_SILENCE, FELT_REFUSAL, FELT_ERRORS, FELT_HALVES, FELT_ORDERS };

/* One fault on one node, while it held. */
struct blow {
    const struct fault *fault;
    enum felt felt;
    uint16_t node;
    nanos from, to;
    nanos first_failure; /* when a request that it had hurt first ended; NANOS_NEVER */
};

/* A request at a node: an attempt of a built-in client, or a line in the node's log. */
struct visit {
    struct visit *next;
    const struct event *event;
    nanos from, to;
    uint16_t node, status;
    uint8_t outcome;
};

/* All that is known of one request. */
struct trip {
    const struct request_record *record;
    const struct traffic_request *entry;
    struct visit *logged;
    struct visit *visits;    /* its attempts if they are seen, else what is logged */
    const struct blow *blow; /* the one that it met; nullptr: none */
    uint32_t attempts;       /* as seen, or as the client tells */
};

struct cause_events {
    const struct event **items;
    size_t count, capacity;
};

struct inquest {
    struct arena *arena, *scratch;
    const struct scenario *scenario;
    const struct measurement *measurement;
    struct cause_list *causes;
    bool sees_attempts, knows_attempts, tells_beliefs;
    struct trip *trips; /* as measurement.requests */
    struct blow *blows; /* by their beginning */
    size_t blow_count;
    struct cause_events *beliefs, *probes; /* by node */
    struct cause_events streams;
    /* The expectation that is being explained: */
    const struct expectation *missed;
    nanos target;                /* its limit if that is a time, else cause_target */
    const struct trip **victims; /* the requests by which it was missed, by due time */
    size_t victim_count;
};

/* ---- facts.c ---- */

void cause_gather(struct inquest *q, const struct journal *journal);
/* The first blow on that node, or on any if NODE_NONE, that held at some time in between. */
const struct blow *cause_blow_on(const struct inquest *q, uint16_t node, nanos from, nanos to);
size_t cause_nodes_hit(const struct inquest *q, nanos from, nanos to);
/* What the client last said of the node up to then; nullptr: nothing. */
const struct event *cause_belief_at(const struct inquest *q, uint16_t client, uint16_t node,
                                    nanos at);
/* When any client first said so of the node from then on; NANOS_NEVER: none did. */
nanos cause_believed_from(const struct inquest *q, uint16_t node, enum belief belief, nanos from);
bool cause_was_probed(const struct inquest *q, uint16_t node, nanos from, nanos to);
const struct visit *cause_visit_at(const struct trip *trip, uint16_t node);
const struct visit *cause_visit_elsewhere(const struct trip *trip, uint16_t node);

/* Can requests queue up inside the node? */
static inline bool cause_is_limited(const struct inquest *q, uint16_t node)
{
    return node < q->scenario->node_count && q->scenario->nodes[node].stub.capacity.rate_micro > 0;
}

static inline bool cause_visit_failed(const struct visit *visit)
{
    return visit->outcome == OUTCOME_ANSWER
               ? visit->status >= 500
               : visit->outcome != OUTCOME_CANCELLED && visit->outcome != OUTCOME_BEATEN;
}

/* ---- tell.c ---- */

const char *cause_time(const struct inquest *q, nanos time);
const char *cause_node(const struct inquest *q, uint16_t node);
bool cause_is_told(const struct inquest *q, enum cause_kind kind);
/* example: nullptr if no request shows it. */
[[gnu::format(printf, 4, 5)]]
void cause_tell(struct inquest *q, enum cause_kind kind, const struct trip *example,
                const char *format, ...);

typedef bool cause_test(const struct inquest *q, const struct trip *trip);
/* Tells the cause if a quarter of the victims or more show it: "3 of 4 ... requests" and `did`. */
bool cause_tell_if_common(struct inquest *q, enum cause_kind kind, cause_test *shows,
                          const char *did);

/* ---- Those that look ---- */

void cause_of_waits(struct inquest *q);
void cause_of_failures(struct inquest *q);
void cause_of_keeping(struct inquest *q);
void cause_of_answers(struct inquest *q);
void cause_of_ejections(struct inquest *q, nanos from, nanos to);
bool cause_says_timeout(const struct event *ejection);
void cause_of_false_returns(struct inquest *q, nanos from, nanos to);
void cause_of_trials(struct inquest *q);
void cause_of_flapping(struct inquest *q);
void cause_of_absence(struct inquest *q);
void cause_of_blindness(struct inquest *q);
void cause_of_streams(struct inquest *q);

#endif
