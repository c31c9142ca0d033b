/* What the programs of an operation write: it goes to a log with the time of day, and that of an
   attached command to bascule's own output as well. A terminal is given to the command as it is. */
#ifndef BASCULE_WORLD_OPERATION_OUTPUT_H
#define BASCULE_WORLD_OPERATION_OUTPUT_H

#include <stddef.h>
#include <stdio.h>

#define OUTPUT_LAST_MAX 200
#define OUTPUT_PIPES    3

struct operation_output {
    int pipes[OUTPUT_PIPES][2]; /* by the descriptor that gets a copy; 0: only the log does */
    FILE *log;
    char line[OUTPUT_LAST_MAX]; /* the beginning of the latest one that is not empty */
    size_t column;
};

bool output_open(struct operation_output *output, const char *log);
/* Notes in the log that a program starts. */
void output_begin(struct operation_output *output, const char *const *words);
/* In the fork that becomes that program: sets its standard output and error. */
void output_connect(const struct operation_output *output, bool is_attached);
/* Passes on what comes within that time. Returns whether the other descriptor can be read. */
bool output_relay(struct operation_output *output, int other, int limit_ms);
/* Goes on for as long as servers that were left behind may write: SIGPIPE would end them. */
void output_linger(struct operation_output *output);

#endif
