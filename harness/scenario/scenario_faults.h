/* What is done to nodes, client and network: the faults of a scenario and its chaos, as plain data.
   A part of scenario.h. */
#ifndef BASCULE_SCENARIO_SCENARIO_FAULTS_H
#define BASCULE_SCENARIO_SCENARIO_FAULTS_H

#include "base/error.h"
#include "base/nanos.h"
#include "scenario/names.h"
#include "scenario/quiet_stretch.h"
#include "scenario/scenario_nodes.h"
#include "scenario/setting.h"
#include "scenario/stub_routes.h"

#include <stddef.h>
#include <stdint.h>

#define SCENARIO_STATUSES_MAX 16

#define FAULT_NONE UINT32_MAX
#define GROUP_NONE UINT8_MAX

enum target_kind {
    TARGET_NODES, /* the listed ones */
    TARGET_CURRENT,
    TARGET_ALL,
    TARGET_OTHERS, /* all but the current one */
    TARGET_ONE,
    TARGET_MINORITY, /* (nodes - 1) / 2 of them */
    TARGET_MAJORITY, /* nodes / 2 + 1 of them */
    TARGET_LEADER,   /* the node that says so of itself just before, see leader_settings */
};

enum direction {
    DIRECTION_BOTH,
    DIRECTION_IN,  /* to the node that is hit */
    DIRECTION_OUT, /* from it */
};

enum between {
    BETWEEN_CLIENTS,
    BETWEEN_NODES,
};

enum flap_how {
    FLAP_KILL,
    FLAP_PAUSE,
};

enum disk_how {
    DISK_HANG,
    DISK_ERROR,
    DISK_SLOW,
    DISK_FULL,
};

enum restart_data {
    DATA_KEPT,
    DATA_LOST,
};

struct fault_parameters {
    uint16_t statuses[SCENARIO_STATUSES_MAX]; /* in turn */
    uint32_t status_count;
    uint32_t ratio_ppm; /* of requests, 1,000,000 unless given; corrupt: of bytes */
    const char *path;  /* only requests of exactly this path; nullptr: every path but /api/health */
    nanos retry_after; /* whole seconds; 0: no header */
    bool after_commit; /* the request is executed before it is answered so */
    bool spare_preflight;  /* a browser's preflight is answered as usual */
    struct stub_body body; /* respond */
    nanos by;              /* slow, delay, slow_close */
    nanos jitter;          /* those: up to this much more or less, at most `by` */
    uint64_t after_bytes;  /* stall, truncate: of the body; reset: of what the node sends */
    uint64_t rate_bytes;   /* trickle, throttle: bytes a second */
    uint32_t of_ppm; /* wire faults, blackhole: share of connections, 1,000,000 unless given */
    enum direction direction; /* blackhole, partition (then of exactly two groups) */
    nanos every;              /* flap: from the beginning of one down phase to that of the next */
    nanos down;               /* flap: length of a down phase, below `every` */
    enum flap_how how;        /* flap */
    enum between between;     /* loss */
    bool back;                /* upgrade, whose `each` is kept in `every` */
    enum disk_how disk;
    enum restart_data data;
    const struct host *host; /* name: what is moved; its target is the node that it leaves */
    uint16_t to;             /* name: a node, or NODE_NONE for nowhere */
    /* partition: the number of each node's group, or GROUP_NONE (it may talk to all); the nodes
       that are hit are group 0, the rest as in the file. nullptr: those that are hit against all
       others. */
    const uint8_t *groups;
};

#define OPERATION_WITHIN_USUAL (5 * NANOS_PER_MINUTE)
#define OPERATION_SETTLE_USUAL (5 * NANOS_PER_S)

/* What the fault `run` does. */
struct operation {
    struct command_line command;
    struct command_line until;
    struct command_line undo;
    nanos within;
    nanos settle;
    const char *in; /* the node or service in whose container it runs; nullptr: none */
    bool inside;
};

/* What an upgrade starts in place of what a node runs. One of both is given. */
struct version {
    struct command_line command;
    const char *image;
};

enum cue_kind {
    CUE_NEW_LEADER,
    CUE_RECOVERED,
    CUE_BACK,
};

/* What a fault waits for that has no time of its own. Its `at` is the soonest that it can come. */
struct cue {
    const char *after; /* the id of an earlier fault; nullptr: it does not wait */
    uint32_t fault;    /* the index of that one */
    enum cue_kind when;
    nanos within; /* 0: for as long as traffic allows */
};

struct fault {
    enum fault_kind kind;
    enum target_kind target;
    const char *id; /* unique; "KIND-N" (N counts all faults from 1) unless given */
    nanos at_from;
    nanos at_to;           /* equal to at_from unless a range */
    nanos hold;            /* `for`; NANOS_NEVER: not undone */
    const uint16_t *nodes; /* of TARGET_NODES; switch_to: exactly one; reset_failed: none */
    size_t node_count;
    struct cue cue;
    struct fault_parameters parameters;
    struct operation operation; /* all zero but for `run` */
    struct version version;     /* all zero but for `upgrade` */
    bool by_chance; /* drawn by chaos, aimed by nobody: that it hits nothing is no doubt */
    struct source_at source;
};

/* The keys that some kinds take, by enum fault_key, and an end; their offsets are in struct
   fault. */
extern const struct setting fault_keys[FAULT_KEYS + 1];
/* Likewise those that all kinds but `run` take in place of `at`. */
extern const struct setting cue_keys[];
extern const char *const cue_words[];

/* Is the key worth telling: does the kind take it, and does it mean anything to this fault? */
bool fault_has_key(const struct fault *fault, enum fault_key key);

static inline bool fault_waits(const struct fault *fault)
{
    return fault->cue.after != nullptr;
}

/* Gives the fault that time, in place of a range or a cue. */
static inline void fault_set_time(struct fault *fault, nanos at)
{
    fault->at_from = fault->at_to = at;
    fault->cue = (struct cue){.after = nullptr};
}

/* A random schedule: in each stretch of `every` between `from` and `until` one fault of a kind
   drawn by weight, undone `heal` later. */
struct chaos {
    bool enabled;
    nanos from;
    nanos until; /* every fault begins before; at least `heal` before the end of traffic */
    nanos every; /* the last stretch may be shorter */
    nanos heal;
    uint32_t keep_healthy;         /* nodes that no fault holds at any moment, below their number */
    uint32_t weights[FAULT_KINDS]; /* 0: never */
    struct source_at at;
    size_t drawn, forgone; /* Once it is resolved, so many stretches have a fault, and none. */
};

#endif
