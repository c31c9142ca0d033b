/* Was an entry never of use to its callers? Then nothing changes with a fault, and no comparison
   with the past finds it. */
#include "core/measure/answers/survey.h"

enum { HOLLOW_FROM = 10 };

void measure_answers_add_unserved(struct answer_survey *survey, uint16_t mix)
{
    const struct entry_answers *entry = &survey->entries[mix];

    if (entry->ends.count < NEVER_SERVED_FROM) {
        return;
    }
    survey->changes[survey->change_count++] = (struct answer_change){
        .mix = mix,
        .status = entry->kinds[entry->usual].status,
        .found = arena_printf(survey->m->arena, "%u", entry->kinds[entry->usual].status),
        .count = entry->ends.count,
        .answers = entry->ends.count,
    };
}

/* Each of many writes may be too rare to tell, and yet the token is missing from all of them. */
void measure_answers_add_unserved_writes(struct answer_survey *survey, uint16_t writes)
{
    if (survey->change_count > 0 || !answers_are_all_refusals(&survey->entries[writes])) {
        return;
    }
    measure_answers_add_unserved(survey, writes);
    for (uint16_t mix = 0;
         survey->change_count > 0 && mix < survey->m->scenario->traffic.request_count; mix++) {
        if (answers_are_to_writes(survey->m, mix) && survey->entries[mix].ends.count > 0) {
            survey->changes[0].others += survey->changes[0].mix != writes;
            survey->changes[0].mix = mix;
        }
    }
}

/* Nobody knows whether a list is meant to be empty that was not asked for before the fault. */
void measure_answers_add_ever_hollow(struct answer_survey *survey, uint16_t mix)
{
    const struct entry_answers *entry = &survey->entries[mix];

    if (entry->before == 0 && entry->kind_count == 1 && entry->ends.count >= HOLLOW_FROM &&
        entry->is_told && entry->kinds[0].is_hollow && entry->kinds[0].status == 200 &&
        survey->m->scenario->traffic.requests[mix].method == METHOD_GET &&
        survey->m->scenario->traffic.requests[mix].role == REGISTER_NO_ROLE) {
        survey->changes[survey->change_count++] =
            (struct answer_change){.mix = mix,
                                   .status = 200,
                                   .usual_status = 200,
                                   .count = entry->ends.count,
                                   .answers = entry->ends.count,
                                   .has_no_past = true};
    }
}
