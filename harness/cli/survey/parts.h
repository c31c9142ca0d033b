/* What the files of `bascule survey` share:

     survey.c      the command: simulates all rows, and runs for real those that matter
     ways.c        which faults are tried, and on whom
     draft.c       the scenario of one row, and its times
     bounds.c      what is expected of it
     successes.c   ... where the scenario has a floor of successes
     files.c       what is written beside the reports

   The table itself is in report/survey/. */
#ifndef BASCULE_CLI_SURVEY_PARTS_H
#define BASCULE_CLI_SURVEY_PARTS_H

#include "cli/run/scenario.h"
#include "report/survey/table.h"

/* The name of a simulated report ends so, as `compare` must not hold it against a real one. */
#define SURVEY_SIMULATED "-simulated"
#define SURVEY_LEAD_IN   NANOS_PER_S /* before any fault */

/* The flap of a survey, and the time that three of its down phases need. */
#define SURVEY_FLAP_KEYS "every: 3s, down: 1s"
#define SURVEY_FLAP_HOLD (7 * NANOS_PER_S)

struct survey_command {
    struct arena *arena;
    struct run_command command; /* of the real runs */
    bool quick;
    bool can_simulate;
    bool left_out[FAULT_KINDS]; /* by --only and --skip */
    const struct scenario *given;
    struct scenario frame; /* what all rows share; it has no fault */
    nanos cycle;           /* of the client's health checks */
    nanos hold;            /* of each fault */
    bool has_own_budget;   /* for failed writes, since the scenario has none */
    struct survey_table table;
    const char **names; /* of all rows that a survey of these nodes may have */
    size_t name_count, name_capacity;
};

/* One fault on one target. */
struct survey_way {
    enum fault_kind kind;
    const char *name; /* of its scenario */
    const char *does;
    const char *target;
    const char *keys; /* further ones, in YAML */
    bool is_spare;
};

/* Is it a kind that holds a node for a time? */
bool survey_has_rows_of(enum fault_kind kind);

/* These give the frame the user's bounds, and those that are missing for that switchover. */
void survey_take_bounds(struct survey_command *survey, const struct scenario *given);
void survey_add_usual_bounds(struct survey_command *survey, nanos target);
/* Returns how many requests the bounds on successes let fail in the scenario, or INFINITY. */
double survey_room_for_failures(const struct survey_command *survey);
/* Likewise, by `successes` alone. */
double survey_room_of_successes(const struct scenario *given);
/* These return the limit of that bound in a row; the first nullptr if the row has none. */
const char *survey_successes_text(const struct survey_command *survey);
const char *survey_ratio_text(const struct survey_command *survey, const struct expectation *ratio);
/* Gives a draft that has none the bounds that can be judged beside its fault. */
void survey_bound_row(struct survey_command *survey, const struct survey_way *way,
                      const char *fault, struct scenario *draft);

/* Makes the frame of the user's scenario. */
void survey_frame(struct survey_command *survey, const struct scenario *given);
/* Returns the frame with the bounds that the user's own faults of that kind have. */
const struct scenario *survey_frame_of(const struct survey_command *survey, enum fault_kind kind);
/* Returns the checked scenario of a row, or nullptr and why the fault does not fit. */
struct scenario *survey_draft(struct survey_command *survey, const struct survey_way *way,
                              const char **ret_why);
/* Returns the row's scenario as it is read from this text, or nullptr and the first mistake. */
struct scenario *survey_read(const struct survey_command *survey, const char *text,
                             const char *client, const char **ret_why);
/* Likewise the draft with a fault, which is given as text. */
struct scenario *survey_read_with(const struct survey_command *survey, const struct scenario *draft,
                                  const char *fault, const char **ret_why);

/* Fills the table with a row for each way that fits. */
void survey_add_ways(struct survey_command *survey);
/* The first node is taken for the one that serves. If the reports show that another did, this adds
   rows that kill and freeze it, SURVEY_LATE_ROWS at most. */
void survey_add_first_node(struct survey_command *survey);
enum { SURVEY_LATE_ROWS = 2 };

/* Removes what an earlier survey left, which would pass for a part of this one. */
void survey_remove_old(const struct survey_command *survey);
/* Writes the scenarios of the findings, and the table in the formats that were asked for. */
int survey_write_files(struct survey_command *survey, struct error *reterr);

#endif
