/* `bascule watch` makes a scenario of its arguments and runs it like any other.

     watch      the command, and its exit status
     scenario   from arguments to the scenario
     tell       what a person reads while it runs, and at its end */
#ifndef BASCULE_CLI_WATCH_PARTS_H
#define BASCULE_CLI_WATCH_PARTS_H

#include "cli/run/scenario.h"

#define WATCH_URLS_MAX 16

/* A disturbance of one URL, while it lasts. */
struct spell {
    nanos from;
    nanos until;
    uint64_t requests;     /* that were not served in time; 0: there is no disturbance */
    uint64_t calm;         /* requests that were, since the last of those */
    uint64_t longest_calm; /* between two of those */
};

struct watch_command {
    struct arena *arena;
    const struct options *options;
    struct scenario scenario;
    nanos settle;
    size_t url_count; /* the first operands; the others are the command */

    struct spell spells[WATCH_URLS_MAX];
    uint8_t *asked; /* the URL of each request */
    size_t events_seen;
    int64_t zero_realtime; /* of the run's time 0 */
    bool is_learning;      /* A drill by hand has to wait. */
    bool command_failed;
};

/* scenario.c: fills in scenario and settle. */
int watch_scenario_make(struct watch_command *watch, struct error *reterr);

/* tell.c */
void watch_tell_news(void *context, const struct journal *journal, nanos now);
void watch_tell_result(void *context, const struct run_result *run, const struct journal *journal);

#endif
