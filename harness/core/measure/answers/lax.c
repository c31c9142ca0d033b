/* Has the JSON of an entry become such as only a tolerant reader takes? bascule has one, and so has
   Python, but a browser has not:

     {"mean": 4.5}   {"mean": 4.5}   ┤ fault ├   {"mean": NaN}   {"mean": NaN}

   Other text has one such flaw: it is binary, as when its Content-Encoding is lost.
   docs/metrics.md, "Right answers". */
#include "core/measure/parts.h"

#include <string.h>

enum { KIND_STRICT, KIND_LAX, KINDS };

/* Each json_flaw is counted by itself, so that a usual stray comma excuses no NaN. Callers who cut
   a guard off cannot read an answer that has none, which makes one more. */
enum { FLAW_UNGUARDED = JSON_FLAWS, FLAWS };

static bool is_json(const struct answer_facts *answer)
{
    return answer->media_type != NULL && strstr(answer->media_type, "json") != NULL;
}

static bool has_flaw(const struct measure_state *m, const struct answer_facts *answer,
                     unsigned flaw)
{
    if (flaw == FLAW_UNGUARDED) {
        return !answer_has_flaw(answer, JSON_GUARDED);
    }
    if (flaw != JSON_LAX) {
        return answer_has_flaw(answer, flaw);
    }
    if ((answer->flags & ANSWER_HOLLOW) != 0 && answer->length < strlen("[]") &&
        (answer->flags & ANSWER_TOLD) != 0) {
        return is_json(answer);
    }
    /* JSON that breaks off has failed or is `corrupted`, unless the route of a stub gives it so. */
    return answer_has_flaw(answer, JSON_LAX) ||
           (answer->is_unclosed && measure_arrivals_testify(m) &&
            scenario_client_is_seen(&m->scenario->client));
}

/* Where load is spread, the share of a node that never gave good JSON need not grow. Counts are by
   node and kind. */
static bool is_one_node_lax(const struct measure_state *m, const size_t *counts)
{
    bool any_lax = false;
    bool any_strict = false;

    for (size_t node = 0; node < m->scenario->node_count; node++, counts += KINDS) {
        any_lax |= counts[KIND_LAX] >= QUIET_REQUESTS && counts[KIND_STRICT] == 0;
        any_strict |= counts[KIND_STRICT] >= QUIET_REQUESTS && counts[KIND_LAX] == 0;
    }
    return any_lax && any_strict;
}

static bool has_become_lax(const struct measure_state *m, size_t mix, unsigned flaw, uint8_t *kinds)
{
    const struct event_list *ends = &m->events[EVENT_REQUEST_END];
    struct series series = {.kinds = kinds};
    size_t *by_node = ARENA_ARRAY(m->scratch, size_t, m->scenario->node_count * KINDS + 1);

    for (size_t i = 0; i < ends->count; i++) {
        const struct event *end = ends->events[i];
        if (measure_answers_served(m, end) && m->replies[end->request_end.request].mix == mix) {
            bool counts = has_flaw(m, &end->request_end.answer, flaw);
            kinds[series.count++] = counts ? KIND_LAX : KIND_STRICT;
            series.before += end->at < m->ret->usual_until;
            size_t node = m->servers[end->request_end.request];
            if (node < m->scenario->node_count) {
                by_node[node * KINDS + kinds[series.count - 1]]++;
            }
        }
    }
    return memchr(kinds, KIND_STRICT, series.before) != NULL &&
           (is_one_node_lax(m, by_node) ||
            measure_answers_have_grown(&series, 1U << KIND_LAX, FALSE_DOUBT_LEVEL / 2) ||
            measure_answers_are_new_and_many(&series, 1U << KIND_LAX, FALSE_DOUBT_LEVEL / 2));
}

static bool has_binary_text(const struct measure_state *m, size_t mix)
{
    const struct event_list *ends = &m->events[EVENT_REQUEST_END];

    for (size_t i = 0; i < ends->count; i++) {
        const struct event *end = ends->events[i];
        if (measure_answers_served(m, end) && m->replies[end->request_end.request].mix == mix &&
            answer_has_flaw(&end->request_end.answer, JSON_GARBLED) &&
            !is_json(&end->request_end.answer)) {
            return true;
        }
    }
    return false;
}

void measure_answers_find_lax(struct measure_state *m)
{
    const struct traffic *traffic = &m->scenario->traffic;
    uint8_t *kinds = ARENA_ARRAY(m->scratch, uint8_t, m->events[EVENT_REQUEST_END].count + 1);

    /* What `corrupt` does to bodies has rules of its own. */
    if (scenario_has_fault(m->scenario, FAULT_CORRUPT)) {
        return;
    }
    for (size_t mix = 0; mix < traffic->request_count; mix++) {
        for (unsigned flaw = 0; traffic->requests[mix].right.has == NULL && flaw < FLAWS; flaw++) {
            if (has_become_lax(m, mix, flaw, kinds)) {
                m->ret->lax_entry = &traffic->requests[mix];
                m->ret->is_lax_by_binary = flaw == JSON_GARBLED && has_binary_text(m, mix);
                return;
            }
        }
    }
}
