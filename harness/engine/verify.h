/* What the files of `verify` share. */
#ifndef BASCULE_ENGINE_VERIFY_H
#define BASCULE_ENGINE_VERIFY_H

#include "engine/parts.h"

/* So many questions at a time. All may go to one node, and fit into a short accept queue. */
#define LOOKUPS_AT_ONCE 8
/* A whole search ends then: if all nodes are gone, none answers. */
#define VERIFY_LIMIT    (60 * NANOS_PER_S)

/* A write that is looked for after the run. */
struct verification {
    uint32_t request;   /* REQUEST_NONE: the place is free */
    uint16_t asked;     /* so often */
    uint16_t first;     /* the node that was asked first */
    uint16_t lacking;   /* so many nodes said at once that they do not have it */
    bool unheard;       /* a node gave no answer at all */
    bool stays;         /* the first node serves callers and made an error: no other may answer */
    bool is_in_doubt;   /* the likely home lacks it, so it proves nothing that another has it */
    bool waits;         /* to be put once more: to the same node, or anew if it is early */
    bool is_early;      /* it is asked before the write is made */
    bool is_for_nodes;  /* it goes past a load balancer, which would not lead it to a standby */
    bool is_trial;      /* only whether it is answered counts */
    uint8_t repeats;    /* so often an early question was put again */
    nanos repeat_from;  /* the earliest time for its next repeat */
    nanos repeat_until; /* when its write is due, or the first fault */
};

/* The node that was seen to accept a request. */
struct taker {
    uint16_t node;         /* NODE_NONE: none did */
    uint16_t first;        /* to which it came */
    uint16_t last_outline; /* of the form in which it came last */
    uint16_t outline;      /* of the form that was accepted */
    bool was_redirect;     /* the answer that accepted it */
    bool was_seen;
};

/* Do callers stay with a node in the end? A few writes of a program make that only likely. */
enum stay { STAY_NONE, STAY_LIKELY, STAY_SURE };

struct verify_run {
    struct verification places[LOOKUPS_AT_ONCE];
    uint32_t out;                  /* so many of them are taken */
    struct taker *takers;          /* by request */
    uint16_t home;                 /* the node on which alone callers depend, or NODE_NONE */
    uint16_t likely_home;          /* the same, or what too few writes suggest */
    bool *is_deaf;                 /* by node: it gave no answer to the last question */
    bool keeps_faults;             /* those without an end are still in force */
    bool was_answered;             /* by what callers depend on */
    uint32_t pauses;               /* since that was busy */
    struct world_event *zero;      /* the answer for write 0 if it was "0", or nullptr */
    struct world_event last_trial; /* the last that was answered at all, without its value */
    bool is_early_over;            /* no early question waits any more */
    bool is_second_look;           /* these were found once, so only their absence is news */
    bool has_found_another;        /* a question was answered with the record of another write */
    bool echoes;                   /* the answer for another write was its number */
};

bool engine_verify_is_to_be_found(const struct engine *engine, uint32_t request);
/* Has that fault no end, or one that did not come while traffic lasted? */
bool engine_verify_is_for_good(const struct engine *engine, uint32_t index);
void engine_verify_choose_early(struct engine *engine);
/* Frees the places of the early questions that still wait. */
void engine_verify_end_early(struct engine *engine);
void engine_verify_find_home(struct engine *engine);
/* By node: does one of several clients or entries stay there, or a balancer's kept connection, or
 * does it lead? */
const enum stay *engine_verify_find_stays(const struct engine *engine);
/* Takes a place for the write, of which one must be free, and asks the first node. */
void engine_verify_look_for(struct engine *engine, uint32_t request);
/* The same, but only to learn whether that node answers such questions. */
void engine_verify_try(struct engine *engine, uint32_t request, uint16_t node);
/* Our questions go past the relay. Does a fault in it keep callers from that node for good? */
bool engine_verify_is_out_of_reach(const struct engine *engine, uint16_t node);
/* Returns false if some questions had to be given up. */
bool engine_verify_await_answers(struct engine *engine, nanos limit);
/* Behind `direct`: do the nodes themselves have what the callers' URL shows? */
void engine_verify_look_at_nodes(struct engine *engine);
/* Has the field, which shows that (nullptr: nothing), the number of another write in the place
   where this one wrote its own? */
bool engine_verify_shows_another_write(const struct engine *engine, uint32_t request,
                                       const char *shown);
/* Asks the next node. */
void engine_verify_ask(struct engine *engine, uint32_t place);
/* Frees the place, with that as the last word on its write. */
void engine_verify_conclude(struct engine *engine, uint32_t place, const struct world_event *seen);
void engine_verify_record(struct engine *engine, uint32_t request, const struct world_event *seen,
                          bool answered);

#endif
