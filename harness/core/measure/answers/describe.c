/* Puts a change of answers into words and counts: who got what in place of what. */
#include "core/measure/answers/survey.h"

enum { NAMES_MAX = 3 };

/* Names the most frequent of these kinds, and counts all of them since the first fault. */
static const char *name_all(const struct measure_state *m, const struct entry_answers *entry,
                            uint32_t kinds, struct answer_change *change)
{
    const char *names = nullptr;

    for (int named = 0; kinds != 0; named++) {
        size_t most = (size_t)__builtin_ctz(kinds);
        for (size_t i = most; i < entry->kind_count; i++) {
            if ((kinds >> i & 1) != 0 && entry->kinds[i].count > entry->kinds[most].count) {
                most = i;
            }
        }
        const struct answer_kind *kind = &entry->kinds[most];
        const struct answer_kind *usual = &entry->kinds[entry->usual];
        if (named == 0) {
            names = measure_answers_name(m, kind, usual);
            change->usual = measure_answers_name(m, usual, kind);
            change->status = kind->status;
        } else if (named < NAMES_MAX) {
            names = arena_printf(m->arena, "%s, %s", names, measure_answers_name(m, kind, usual));
        }
        change->count += kind->count - kind->before;
        kinds &= ~(UINT32_C(1) << most);
    }
    return names;
}

/* If several entries were compared together, the one that got most of these kinds since the fault
   stands for them. */
static void name_example(const struct answer_survey *survey, const struct entry_answers *all,
                         uint32_t kinds, struct answer_change *change)
{
    size_t mixes = survey->m->scenario->traffic.request_count;
    size_t *counts = ARENA_ARRAY(survey->m->scratch, size_t, mixes);

    change->mix = 0;
    for (size_t i = all->before; i < all->ends.count; i++) {
        uint16_t mix = survey->m->replies[all->ends.events[i]->request_end.request].mix;
        counts[mix] += kinds >> all->numbers[i] & 1;
        change->mix = counts[mix] > counts[change->mix] ? mix : change->mix;
    }
    change->lacks_own_past = survey->entries[change->mix].before == 0;
    change->answers = 0;
    for (size_t mix = 0; mix < mixes; mix++) {
        const struct entry_answers *entry = &survey->entries[mix];
        change->answers += counts[mix] > 0 ? entry->ends.count - entry->before : 0;
        change->others += counts[mix] > 0 && mix != change->mix;
    }
}

void measure_answers_describe(const struct answer_survey *survey, uint16_t mix, uint32_t kinds,
                              struct answer_change *change)
{
    const struct entry_answers *entry = &survey->entries[mix];

    *change = (struct answer_change){
        .mix = mix,
        .usual_status = entry->kinds[entry->usual].status,
        .answers = entry->ends.count - entry->before,
    };
    change->found = name_all(survey->m, entry, kinds, change);
    if (mix >= survey->m->scenario->traffic.request_count) {
        name_example(survey, entry, kinds, change);
    }
}
