/* Plays one command of a journal script: an event, or something else that the invariants are told.
   It knows nothing of lines and scenarios. */
#ifndef BASCULE_TESTS_JOURNAL_PLAYER_H
#define BASCULE_TESTS_JOURNAL_PLAYER_H

#include "sim/search/invariants.h"

#include <stdint.h>

#define PLAYER_ATTEMPTS_MAX 512
#define PLAYER_REQUESTS_MAX 200 /* That is 10/s for 20 s. */
#define PLAYER_WORDS_MAX    8

/* These are the scenario's faults, in this order, and their words. */
enum { PLAYER_FAULTS = 4 };
extern const enum fault_kind player_faults[PLAYER_FAULTS];

struct played_attempt {
    uint32_t request;
    uint16_t node;
};

struct played_request {
    uint32_t attempt; /* This one ended last. */
    uint16_t attempts;
    uint16_t status;
    uint16_t node;
    enum outcome outcome;
    bool answered; /* An answered request was also executed. */
};

struct player {
    struct invariants *invariants;
    struct played_attempt attempts[PLAYER_ATTEMPTS_MAX];
    struct played_request requests[PLAYER_REQUESTS_MAX];
    nanos now;
    nanos at; /* The next event carries this time, if "at" gave one. */
    bool at_other;
    const char *words[PLAYER_WORDS_MAX]; /* These follow the time; unused ones are "". */
};

/* Tells the invariants of the event at `now`, or at the time that "at" gave. */
void player_tell(struct player *player, struct event event);
/* Does what the words say; fails the test where that is no command. */
void player_do(struct player *player);

#endif
