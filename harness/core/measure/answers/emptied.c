/* Have the entries that can have content lost it? Where a poll or a write is always answered with
   nothing, that is a usual kind of all entries together, and hides a standby without data:

     GET /news      []  []  []  [] ┤ fault ├ []  []  []  []     left out
     GET /items/N   [7] [3] [9] [4]┤ fault ├ []  []  []  []     each N too seldom to tell

   Which entries are looked at and what is empty must not depend on the order of the answers, or
   chance would not be reckoned right. So short bodies do not count here. */
#include "core/measure/answers/survey.h"

#include "core/measure/answers/answers.h"

static bool is_empty(const struct event *end)
{
    return answer_is_2xx(end->request_end.status) &&
           (end->request_end.answer.flags & ANSWER_HOLLOW) != 0;
}

static bool ever_had_content(const struct entry_answers *entry)
{
    for (size_t i = 0; i < entry->ends.count; i++) {
        const struct event *end = entry->ends.events[i];
        if (answer_is_2xx(end->request_end.status) && !is_empty(end)) {
            return true;
        }
    }
    return false;
}

/* Who got no answer keeps their place, as in compare.c. */
static bool have_empty_ones_grown(const struct measure_state *m, const bool *is_meant)
{
    const struct event_list *ends = &m->events[EVENT_REQUEST_END];
    uint8_t *kinds = ARENA_ARRAY(m->scratch, uint8_t, ends->count + 1);
    struct series series = {.kinds = kinds};

    for (size_t i = 0; i < ends->count; i++) {
        const struct event *end = ends->events[i];
        uint32_t request = end->request_end.request;
        if (measure_entry_of(m, request) != nullptr && is_meant[m->replies[request].mix]) {
            kinds[series.count++] = is_empty(end) && measure_answers_served(m, end);
            series.before += end->at < m->ret->usual_until;
        }
    }
    return measure_answers_have_grown(&series, UINT32_C(1) << 1, FALSE_DOUBT_LEVEL / 2);
}

/* Returns the kinds of the empty answers since the first fault, if the entry had content before. */
static uint32_t find_empty_kinds(const struct entry_answers *entry)
{
    uint32_t kinds = 0;

    for (size_t i = entry->before; i < entry->ends.count; i++) {
        kinds |= (uint32_t)is_empty(entry->ends.events[i]) << entry->numbers[i];
    }
    return entry->before > 0 && !entry->kinds[entry->usual].is_hollow ? kinds : 0;
}

bool measure_answers_find_emptied(const struct answer_survey *survey, struct answer_change *ret)
{
    const struct traffic *traffic = &survey->m->scenario->traffic;
    bool *is_meant = ARENA_ARRAY(survey->m->scratch, bool, traffic->request_count + 1);
    size_t found = 0;

    for (size_t mix = 0; mix < traffic->request_count; mix++) {
        is_meant[mix] = traffic->requests[mix].right.status_count <= 1 &&
                        ever_had_content(&survey->entries[mix]);
    }
    if (traffic->request_count < 2 || !have_empty_ones_grown(survey->m, is_meant)) {
        return false;
    }
    for (uint16_t mix = 0; mix < traffic->request_count; mix++) {
        uint32_t kinds = is_meant[mix] ? find_empty_kinds(&survey->entries[mix]) : 0;
        if (kinds == 0) {
            continue;
        }
        struct answer_change own;
        measure_answers_describe(survey, mix, kinds, &own);
        if (found > 0) {
            own.count += ret->count;
            own.answers += ret->answers;
        }
        own.others = found++;
        *ret = own;
    }
    return found > 0;
}
