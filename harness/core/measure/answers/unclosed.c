/* A server that fails in the middle of an answer may still end it properly, and one that counts
   letters for bytes loses its end. HTTP is content with both, but no caller can read the JSON:

     {"items": [1, 2, 3]}   {"items": [1, 2, 3]}   ┤ fault ├   {"items": [1, 2

   docs/metrics.md, "Right answers". */
#include "core/measure/answers/answers.h"

enum { SEEN_WHOLE = 1 << 0, SEEN_UNCLOSED = 1 << 1 };

/* Returns for each entry how its answers ended before the first fault. */
static const uint8_t *find_usual_endings(const struct measure_state *m)
{
    const struct event_list *ends = &m->events[EVENT_REQUEST_END];
    uint8_t *seen = ARENA_ARRAY(m->scratch, uint8_t, m->scenario->traffic.request_count + 1);

    for (size_t i = 0; i < ends->count && ends->events[i]->at < m->ret->first_fault; i++) {
        const struct event *end = ends->events[i];
        if (measure_answers_served(m, end)) {
            seen[m->replies[end->request_end.request].mix] |=
                end->request_end.answer.is_unclosed ? SEEN_UNCLOSED : SEEN_WHOLE;
        }
    }
    return seen;
}

void measure_answers_judge_unclosed(struct measure_state *m)
{
    const struct event_list *ends = &m->events[EVENT_REQUEST_END];
    const uint8_t *usual = nullptr;

    if (measure_arrivals_testify(m)) {
        return; /* The logs of stubs show such answers as `corrupted`. */
    }
    for (size_t i = 0; i < ends->count; i++) {
        const struct event *end = ends->events[i];
        if (!end->request_end.answer.is_unclosed || !measure_answers_served(m, end)) {
            continue;
        }
        uint32_t request = end->request_end.request;
        usual = usual != nullptr ? usual : find_usual_endings(m);
        /* What has always ended so is some dialect, which its callers may well read. */
        if (usual[m->replies[request].mix] != SEEN_UNCLOSED) {
            m->replies[request].service = SERVICE_FAILED;
            m->ret->unclosed_answers += m->record_of[request] != RECORD_NONE;
        }
    }
}
