/* The answers to one entry of the mix, sorted into kinds: kinds.c makes them for compare.c. */
#ifndef BASCULE_CORE_MEASURE_ANSWERS_KINDS_H
#define BASCULE_CORE_MEASURE_ANSWERS_KINDS_H

#include "core/measure/answers/answers.h"

#define ANSWER_KINDS_MAX 32

/* From so many on, unreadable bodies or broken redirects are not put down to chance. */
enum { NEW_FLAWS_FROM = 4 };

struct answer_kind {
    const char *media_type; /* nullptr: none, or not told */
    uint16_t status;
    bool is_hollow; /* a 2xx with nothing in it, or hardly anything */
    size_t count;
    size_t before; /* of these came before the first fault ... */
    size_t warm;   /* ... and of those in the warm-up */
};

struct entry_answers {
    struct event_list ends; /* of requests that were answered */
    size_t before;          /* so many of them came before the first fault ... */
    size_t warm;            /* ... and so many in the warm-up */
    bool is_told;           /* of all of them more is known than the status */
    uint8_t *numbers;       /* of their kinds */
    struct answer_kind kinds[ANSWER_KINDS_MAX];
    size_t kind_count;
    size_t usual; /* the kind that callers could use and got most often */
};

/* Fills numbers, kinds and usual from the rest. */
void measure_answers_sort(struct measure_state *m, struct entry_answers *entry);

/* The commonest kind need not be the one that callers come for. Returns another one at whose cost
   it has spread since the fault, or else itself: a 204 where some used to get content, or what the
   server had ceased to say. */
size_t measure_answers_find_displaced(const struct entry_answers *entry, double level);

static inline struct series answers_series(const struct entry_answers *entry)
{
    return (struct series){
        .kinds = entry->numbers, .count = entry->ends.count, .before = entry->before};
}

static inline bool answer_is_2xx(uint16_t status)
{
    return status >= 200 && status < 300;
}

static inline bool answer_has_content(const struct answer_kind *kind)
{
    return answer_is_2xx(kind->status) && !kind->is_hollow;
}

/* The node that gave the answer with which a request ended, or NODE_NONE. */
static inline uint16_t answer_server(const struct measure_state *m, const struct event *end)
{
    uint32_t record = m->record_of[end->request_end.request];

    return record == RECORD_NONE ? NODE_NONE : m->ret->requests[record].place;
}

/* For a sentence: "404", "200 text/html". A kind is named by what tells it from the other one. */
const char *measure_answers_name(const struct measure_state *m, const struct answer_kind *kind,
                                 const struct answer_kind *other);

/* nodes.c: does one node answer the entry otherwise than the others do? Then ret tells how
   often. */
bool measure_answers_find_odd_node(const struct measure_state *m, const struct entry_answers *entry,
                                   bool since_fault, double level, struct answer_change *ret);
/* nodes.c: the same for all entries together. Fills ret only if it returns true. */
bool measure_answers_find_odd_node_in_mix(const struct measure_state *m,
                                          const struct entry_answers *entries,
                                          struct answer_change *ret);
/* nodes.c: has one node given nothing but refusals and hollow bodies, to all entries or to one,
   where others had content? Returns the kinds of these answers to `ret->mix`, or 0. */
uint32_t measure_answers_find_empty_node(const struct measure_state *m,
                                         const struct entry_answers *entries,
                                         struct answer_change *ret);
/* foreign.c: has one node answered mostly with media types that no other gave for the same entries?
   Returns these kinds of `ret->mix`, whose usual kind becomes one of the other nodes, or 0. */
uint32_t measure_answers_find_foreign_node(const struct measure_state *m,
                                           struct entry_answers *entries,
                                           struct answer_change *ret);
/* nodes.c: did one node give only flawed answers, and another only sound ones? counts has two
   numbers for each node: its sound answers, then its flawed ones. */
bool measure_answers_has_flawed_node(const struct measure_state *m, const size_t *counts);

#endif
