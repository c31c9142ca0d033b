/* Makes small journals from text, for the rules of the random search: one line an event, told to
   the invariants as a run would. Each script makes two journals, a good one and one that breaks a
   rule.

   A line is a time in milliseconds and a command (see journal_player.c), blanks between the words.
   After '!' it is in the bad journal alone, after '=' in the good one alone; after '*' and a number
   it comes so often, with 00, 01, ... in the place of '#'. When time goes on, a turn of the engine
   ends. Two nodes, a and b; one client; 20 s of traffic; a fault ends at 0. */
#ifndef BASCULE_TESTS_JOURNAL_SCRIPT_H
#define BASCULE_TESTS_JOURNAL_SCRIPT_H

#include <stddef.h>

/* These flags add features to the client or the scenario. */
enum {
    WITH_PROBES = 1 << 0,      /* They run every second for 500 ms; fall is 2, rise 1. */
    WITH_HEDGES = 1 << 1,      /* They start after 100 ms, and are as few as possible. */
    WITH_BREAKER = 1 << 2,     /* It opens after 2 failures in 1 s. */
    WITH_BUDGET = 1 << 3,      /* The budget of retries is as small as possible. */
    WITH_ONE_FAILURE = 1 << 4, /* One failure ejects, instead of two. */
    WITH_ONE_ATTEMPT = 1 << 5,
    WITH_CANCELS = 1 << 6,    /* Callers give up after 200 ms. */
    WITH_UNHARMED_B = 1 << 7, /* Nothing ever happens to b. */
    WITH_STREAM = 1 << 8,     /* Stream 0 has an event every 100 ms. */
};

struct script {
    const char *rule; /* The bad journal breaks this rule; no other counts there. */
    unsigned with;    /* These are WITH_ flags. */
    const char *text;
};

/* Fails the test where the good journal breaks any rule, or the bad one not that rule. */
void script_check(const struct script *script);
void scripts_check(const struct script *scripts, size_t count);

#endif
