/* Has the JSON of an entry become such as only a tolerant reader takes? bascule has one, and so has
   Python, but a browser has not:

     {"mean": 4.5}   {"mean": 4.5}   ┤ fault ├   {"mean": NaN}   {"mean": NaN}

   docs/metrics.md, "Right answers". */
#include "core/measure/parts.h"

#include <string.h>

enum { KIND_STRICT, KIND_LAX };

/* JSON that breaks off has failed or is `corrupted`, unless the route of a stub gives it so. */
static bool is_lax(const struct measure_state *m, const struct answer_facts *answer)
{
    return answer->is_lax || (answer->is_unclosed && measure_arrivals_testify(m) &&
                              scenario_client_is_seen(&m->scenario->client));
}

/* Garbled answers are also counted by themselves, so that a usual stray comma excuses no NaN. */
static bool has_become_lax(const struct measure_state *m, size_t mix, bool only_garbled,
                           uint8_t *kinds)
{
    const struct event_list *ends = &m->events[EVENT_REQUEST_END];
    struct series series = {.kinds = kinds};

    for (size_t i = 0; i < ends->count; i++) {
        const struct event *end = ends->events[i];
        if (measure_answers_served(m, end) && m->replies[end->request_end.request].mix == mix) {
            const struct answer_facts *answer = &end->request_end.answer;
            bool counts = only_garbled ? answer->is_garbled : is_lax(m, answer);
            kinds[series.count++] = counts ? KIND_LAX : KIND_STRICT;
            series.before += end->at < m->ret->usual_until;
        }
    }
    return memchr(kinds, KIND_STRICT, series.before) != NULL &&
           (measure_answers_have_grown(&series, 1U << KIND_LAX, FALSE_DOUBT_LEVEL / 2) ||
            measure_answers_are_new_and_many(&series, 1U << KIND_LAX, FALSE_DOUBT_LEVEL / 2));
}

const struct traffic_request *measure_answers_find_lax(const struct measure_state *m)
{
    const struct traffic *traffic = &m->scenario->traffic;
    uint8_t *kinds = ARENA_ARRAY(m->scratch, uint8_t, m->events[EVENT_REQUEST_END].count + 1);

    /* What `corrupt` does to bodies has rules of its own. */
    if (scenario_has_fault(m->scenario, FAULT_CORRUPT)) {
        return NULL;
    }
    for (size_t mix = 0; mix < traffic->request_count; mix++) {
        if (traffic->requests[mix].right.has == NULL &&
            (has_become_lax(m, mix, false, kinds) || has_become_lax(m, mix, true, kinds))) {
            return &traffic->requests[mix];
        }
    }
    return NULL;
}
