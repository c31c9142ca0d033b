/* How each scenario of a `bascule run` ended, and the one exit status that follows from all of
   them. */
#ifndef BASCULE_CLI_ARGUMENTS_ENDING_H
#define BASCULE_CLI_ARGUMENTS_ENDING_H

#include "core/verdict/verdict.h"
#include "report/document/diagnosis.h"
#include "report/text/terminal.h"

#include <stddef.h>
#include <stdint.h>

struct scenario_ending {
    struct headline headline;
    enum verdict verdict;
    bool client_broke; /* it died, or did not keep to the protocol */
    bool must_unmet;
    const char *report;         /* name of its file in the report folder; nullptr: not written */
    const char *details;        /* for the end of the output, "" if there is nothing to say */
    const char *brief;          /* the same in one line: what was missed, or not shown */
    const char *causes;         /* as JSON, for a worker to hand on */
    struct diagnosis diagnosis; /* the same, and the cure */
    uint64_t missed;            /* a bit for each metric */
    uint64_t set_aside; /* a bit for each metric that a client from the command line left without
                           a figure, and that was not asked for */
};

static_assert(METRICS <= 64, "a bit each");

struct ending_list {
    struct scenario_ending *items;
    size_t count;
    bool write_failed;   /* a report or a journal */
    bool command_failed; /* the one that `watch` ran */
    bool strict;         /* skipped ones are not good enough */
    int signal;          /* that interrupted, 0 */
};

size_t ending_count(const struct ending_list *endings, enum verdict verdict);

/* docs/guide.md, "In CI": an interruption wins over 1, 1 over 3, 3 over 0; 77 only if everything
   was skipped. */
int ending_exit_status(const struct ending_list *endings);

#endif
