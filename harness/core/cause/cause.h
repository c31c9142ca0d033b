/* Why was an expectation missed? Answers from the journal of a run, with the evidence, or says
   nothing: no cause is better than a wrong one. It changes no verdict. Pure. docs/causes.md. */
#ifndef BASCULE_CORE_CAUSE_CAUSE_H
#define BASCULE_CORE_CAUSE_CAUSE_H

#include "core/verdict/verdict.h"

enum cause_kind {
#define CAUSE(name, ...) CAUSE_##name,
#include "core/cause/causes.def"
#undef CAUSE
    CAUSE_KINDS
};

struct cause_words {
    const char *code, *title, *change, *settings;
};

extern const struct cause_words cause_words[CAUSE_KINDS];

struct cause {
    enum cause_kind kind;
    const struct expectation *explains;
    const char *evidence;
    const char *way; /* of one request; nullptr: none shows it */
};

struct cause_list {
    struct cause *items;
    size_t count, capacity;
};

/* Adds the causes of what the run missed, unless an earlier run has shown them. Whether a pooled
   expectation is missed nobody knows yet, so it gets its causes in any case. */
void cause_find(struct arena *arena, const struct run_result *run, const struct journal *journal,
                struct cause_list *causes);

/* Returns the tightest bound that the scenario sets to the wait of callers, NANOS_NEVER if none. */
nanos cause_target(const struct scenario *scenario);

#endif
