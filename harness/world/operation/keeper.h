/* The keeper of one operation: a fork of the harness, made before anything is timed, that starts
   the user's programs and stays the parent of all that they leave behind. */
#ifndef BASCULE_WORLD_OPERATION_KEEPER_H
#define BASCULE_WORLD_OPERATION_KEEPER_H

#include "core/journal/journal.h"
#include "world/operation/output.h"

/* An order is one byte: one of these, or the number of a signal that bascule has got. */
enum keeper_order {
    KEEPER_NO_ORDER,
    KEEPER_PREPARE = 128, /* Ask `until`, which should not be true yet. */
    KEEPER_START,
    KEEPER_FINISH, /* Wait no more, undo it, and end. */
};

struct keeper_report {
    nanos at; /* CLOCK_MONOTONIC */
    enum operation_stage stage;
    uint8_t status; /* as a shell tells it */
    char last_words[OUTPUT_LAST_MAX];
};

struct keeper_settings {
    const struct operation *operation;
    const char *folder;         /* where its programs run */
    const char *private_folder; /* of the run; "": none */
    const char *log;            /* nullptr: none */
    bool is_attached;           /* the command has bascule's own input and output */
    void *container;            /* in which `execute` runs its programs; nullptr: none */
    int (*execute)(void *container, const char *const *words);
};

/* Runs in the fork; fd is its end of the socket. */
[[noreturn]] void keeper_work(const struct keeper_settings *settings, int fd);

#endif
