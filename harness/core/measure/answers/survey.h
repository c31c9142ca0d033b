/* The comparison of all answers with those before the first fault, which compare.c conducts. */
#ifndef BASCULE_CORE_MEASURE_ANSWERS_SURVEY_H
#define BASCULE_CORE_MEASURE_ANSWERS_SURVEY_H

#include "core/measure/answers/kinds.h"

enum { NEVER_SERVED_FROM = 4 /* fewer answers may all be honest 404s */ };

/* All entries of the mix, then all of them together as one, then all writes. */
struct answer_survey {
    struct measure_state *m;
    struct entry_answers *entries;
    struct answer_change *changes;
    size_t change_count;
    size_t questions;
};

static inline bool answers_are_to_writes(const struct measure_state *m, size_t mix)
{
    return mix < m->scenario->traffic.request_count &&
           method_is_write(m->scenario->traffic.requests[mix].method);
}

static inline bool answers_are_all_refusals(const struct entry_answers *entry)
{
    return entry->kind_count > 0 && !answer_is_2xx(entry->kinds[entry->usual].status);
}

/* unserved.c: each adds a change, if the answers are enough. */
void measure_answers_add_unserved(struct answer_survey *survey, uint16_t mix);
void measure_answers_add_unserved_writes(struct answer_survey *survey, uint16_t writes);
void measure_answers_add_ever_hollow(struct answer_survey *survey, uint16_t mix);

/* describe.c: the bits of kinds are the unusual ones of that entry. */
void measure_answers_describe(const struct answer_survey *survey, uint16_t mix, uint32_t kinds,
                              struct answer_change *change);

/* emptied.c: fills ret only if it returns true. */
bool measure_answers_find_emptied(const struct answer_survey *survey, struct answer_change *ret);

/* twins.c: adds one change at most. */
void measure_answers_compare_twins(struct answer_survey *survey);

/* certain.c */
bool measure_answers_are_plainly_refused(const struct answer_survey *survey, uint16_t mix);
bool measure_answers_is_injected(const struct measure_state *m, const struct answer_kind *kind);
bool measure_answers_is_new_type(const struct measure_state *m, const struct entry_answers *entry,
                                 const struct answer_kind *kind);

#endif
