/* The inside of the monitor, shared by its files. */
#ifndef BASCULE_MONITOR_PARTS_H
#define BASCULE_MONITOR_PARTS_H

#include "core/measure/running/running.h"
#include "engine/engine.h"
#include "monitor/monitor.h"
#include "monitor/server.h"

#define MONITOR_FAULTS_MAX 1000
#define MONITOR_LATEST     8    /* of requests, alerts and disturbances, on the page */
#define MONITOR_STARTS     4096 /* attempts whose start is remembered */

struct node_view {
    uint8_t *beliefs;  /* by client */
    nanos latency;     /* of its answers, smoothed */
    nanos answered_at; /* the last one, health checks included; 0: never */
    nanos served_at;   /* a caller; 0: never */
    uint64_t served;
    enum node_state state;
    bool suffers[FAULT_KINDS]; /* it has a button for that */
};

/* What became of a fault of the run. The sets have a bit for each node. */
struct fault_view {
    const struct fault *written; /* of which it is a play; nullptr: it came from a button */
    uint32_t targets;
    uint32_t held;      /* it was applied, and not cleared since */
    uint32_t confirmed; /* those of them on which it was seen to hold */
    bool is_planned;
    bool is_applied;
    bool hit_leader; /* its button was that of the node which led then */
    bool is_void;    /* it was refused, or taken back before its time */
};

struct request_view {
    struct event end;
    nanos latency;
    uint16_t mix;
};

struct alert_view {
    nanos at;
    const char *kind; /* the key of its text */
    const char *detail;
    uint16_t node;
};

struct monitor {
    const struct monitor_settings *settings;
    struct arena *arena;
    const struct scenario *written; /* with its chaos drawn */
    struct scenario live;           /* what runs: its faults are those that were ordered */
    struct journal journal;
    struct running_figures running;
    struct monitor_server *server;
    struct engine *engine; /* nullptr before the first turn */
    nanos now;
    nanos measure_at;
    nanos tell_at;
    size_t events_seen;
    size_t disturbances_said;
    uint32_t recorded_from; /* the first fault that is saved */

    struct node_view nodes[MONITOR_NODES_MAX];
    struct fault_view faults[MONITOR_FAULTS_MAX];
    struct request_view requests[MONITOR_LATEST]; /* round and round */
    struct alert_view alerts[MONITOR_LATEST];     /* likewise */
    struct event starts[MONITOR_STARTS];          /* by attempt, likewise */
    size_t request_count;
    size_t alert_count;
    uint8_t features;    /* CLIENT_FEATURE_... */
    const char *problem; /* the latest; nullptr: none */
};

static_assert(MONITOR_NODES_MAX <= 32, "a bit each");

/* board.c: reads on in the journal. Returns whether there is news that the page must show at
   once. */
bool board_read(struct monitor *monitor);

/* How a disturbance stands against the target. */
enum standing {
    STANDING_UNDER_WAY,
    STANDING_KEPT,
    STANDING_MISSED,
    STANDING_DOUBTFUL,  /* only a whole run can judge it */
    STANDING_NOT_SHOWN, /* the fault was over before callers were seen to recover */
    STANDING_DARK,
    STANDING_RESUMED, /* after dark time, in which no target can have been kept */
    STANDING_MET_NOBODY,
};

enum standing board_standing(const struct monitor *monitor, const struct running_disturbance *of);
/* Returns the key of its text. */
const char *board_standing_word(enum standing standing);
/* Returns the switchover, or as much of it as there is so far. */
nanos board_switchover(const struct running_disturbance *of);

/* buttons.c */
extern const enum fault_kind buttons[]; /* of a node; FAULT_KINDS ends them */
/* Finds out what each node can suffer. Returns whether relays can stand before the nodes. */
bool buttons_init(struct monitor *monitor);
/* Returns the fault that a button orders, without a time. */
struct fault buttons_fault(struct arena *arena, enum fault_kind kind, uint16_t node);
bool buttons_can_press(const struct monitor *monitor, enum fault_kind kind, uint16_t node);
/* Returns the fault of that kind that holds the node, or FAULT_NONE. */
uint32_t buttons_held(const struct monitor *monitor, enum fault_kind kind, uint16_t node);
/* Can this fault of the scenario be had on the host's network? */
bool buttons_can_play(const struct fault *fault);

/* hand.c: carries out an order. Returns nullptr, or the key of the text that says why not. */
const char *hand_obey(struct monitor *monitor, const struct monitor_order *order);
/* Does any fault hold, or is one still to come? */
bool hand_is_busy(const struct monitor *monitor);

/* save.c: writes the file, and returns the answer for the page. */
json_t *save_scenario(struct monitor *monitor, const char *name);
/* Would the scenario be read if it was written? If not, *reterr has its first mistake. */
bool save_is_valid(const struct scenario *scenario, struct error *reterr);
bool save_takes(const struct monitor *monitor, uint32_t fault);

/* state.c */
json_t *state_json(const struct monitor *monitor);

#endif
