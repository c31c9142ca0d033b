/* A new version, or a node that has lost its data, may only refuse its callers, or have nothing to
   say to them that they can read. Then it has served nobody, however few came:

     before the fault   201  201  404  201        the new version   404  404
 */
#include "core/measure/presence/presence.h"

#include "core/measure/answers/answers.h"

enum worth { WORTH_NOTHING, WORTH_REFUSAL, WORTH_HOLLOW, WORTH_GARBLED, WORTH_CONTENT, WORTHS };

static enum worth worth_of(const struct measure_state *m, const struct event *end)
{
    if (!measure_answers_served(m, end)) {
        return end->request_end.status / 100 == 4 ? WORTH_REFUSAL : WORTH_NOTHING;
    }
    const struct answer_facts *answer = &end->request_end.answer;
    if (end->request_end.status == 200 && (answer->flags & ANSWER_HOLLOW) != 0) {
        return WORTH_HOLLOW;
    }
    return answer_has_flaw(answer, JSON_GARBLED) ? WORTH_GARBLED : WORTH_CONTENT;
}

const bool *measure_presence_find_well_served(const struct measure_state *m)
{
    const struct event_list *ends = &m->events[EVENT_REQUEST_END];
    size_t entries = m->scenario->traffic.request_count;
    /* By entry and worth: so many answers before the fault were no better. */
    size_t *at_most = ARENA_ARRAY(m->scratch, size_t, (entries + 1) * WORTHS);
    bool *is_well = ARENA_ARRAY(m->scratch, bool, m->request_ids + 1);

    for (size_t i = 0; i < ends->count; i++) {
        uint32_t request = ends->events[i]->request_end.request;
        if (request >= m->request_ids || m->replies[request].mix >= entries) {
            continue;
        }
        size_t *past = &at_most[m->replies[request].mix * (size_t)WORTHS];
        enum worth worth = worth_of(m, ends->events[i]);
        for (size_t k = worth; ends->events[i]->at < m->ret->first_fault && k < WORTHS; k++) {
            past[k]++;
        }
        is_well[request] = past[WORTH_CONTENT] == 0
                               ? worth > WORTH_REFUSAL
                               : worth > WORTH_NOTHING && 2 * past[worth] >= past[WORTH_CONTENT];
    }
    return is_well;
}
