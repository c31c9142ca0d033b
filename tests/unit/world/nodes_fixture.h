/* Puts one fake node under a real supervisor and a real injector, and keeps all that both
   report. */
#ifndef BASCULE_TESTS_WORLD_NODES_FIXTURE_H
#define BASCULE_TESTS_WORLD_NODES_FIXTURE_H

#include "unit/world/fake_node.h"
#include "world/fault/injector.h"
#include "world/process/supervisor.h"

#include <stddef.h>
#include <stdint.h>

/* These are the faults of its scenario; respond and pause have no end of their own. */
enum {
    FAULT_INDEX_KILL,
    FAULT_INDEX_RESPOND,
    FAULT_INDEX_PAUSE,
    FAULT_INDEX_RESTART,
    FAULT_INDEXES
};

#define TOLD_MAX 64

struct nodes {
    struct arena arena;
    struct loop *loop;
    struct scenario_node node;
    struct fault faults[FAULT_INDEXES];
    struct scenario scenario;
    uint16_t port;
    struct node_places places;
    struct supervisor *supervisor;
    struct injector *injector;
    struct process_event events[TOLD_MAX]; /* The supervisor reported these. */
    size_t event_count;
    struct world_event world_events[TOLD_MAX]; /* The injector reported these. */
    size_t world_event_count;
};

/* The set-up makes *state a struct nodes. */
int nodes_set_up(void **state);
int nodes_tear_down(void **state);

/* Starts the node and waits until it is ready, unless its part is never to be. */
void nodes_start(struct nodes *nodes, enum fake_node part);

/* Lets the world go on until that was told (and fails the test if it is not). Returns the first of
   its kind. */
const struct process_event *nodes_await_event(struct nodes *nodes, enum process_event_kind kind);
const struct world_event *nodes_await(struct nodes *nodes, enum world_event_kind kind);

/* Waits until the node's process has ended, without letting the supervisor hear of it. */
void nodes_await_zombie(void);

/* Counts the events of that kind that were reported so far. */
size_t nodes_count_events(const struct nodes *nodes, enum process_event_kind kind);
size_t nodes_count(const struct nodes *nodes, enum world_event_kind kind);

/* Waits until all that is under way is reported, and nothing more comes. */
void nodes_settle(struct nodes *nodes);

#endif
