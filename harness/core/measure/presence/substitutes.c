/* A proxy may fetch another page where a node refuses or redirects a request. That form is then
   usual (forms.c), but only as often as the refusals were:

     the nodes get   /a  /a  /a 404 /popular  /a ┤ fault ├ /popular  /popular  /popular
 */
#include "core/measure/presence/presence.h"

#include "base/request_form.h"
#include "core/measure/answers/answers.h"

/* How an outline has come before the fault. */
enum { CAME_INSTEAD = 1, CAME_OTHERWISE = 2 };

/* Returns that by outline, and fills the last outline of each request. */
static const uint8_t *follow_outlines(const struct measure_state *m, uint32_t *ret_lasts)
{
    const bool *refused = measure_presence_find_turned_away(m, 300);
    uint8_t *ways = ARENA_ARRAY(m->scratch, uint8_t, (size_t)REQUEST_FORM_OUTLINE + 1);

    for (size_t i = 0; i < m->arrivals.count; i++) {
        uint32_t request = measure_arrived_request(m->arrivals.events[i]);
        uint32_t outline = measure_arrived_form(m->arrivals.events[i]) & REQUEST_FORM_OUTLINE;
        if (outline == REQUEST_FORM_UNKNOWN || outline == ret_lasts[request]) {
            continue;
        }
        if (m->arrivals.events[i]->at < m->ret->usual_until) {
            bool is_instead = refused[request] && ret_lasts[request] != REQUEST_FORM_UNKNOWN;
            ways[outline] |= is_instead ? CAME_INSTEAD : CAME_OTHERWISE;
        }
        ret_lasts[request] = outline;
    }
    return ways;
}

void measure_presence_mark_substitutes(struct measure_state *m)
{
    enum { OWN, SUBSTITUTE };
    uint32_t *lasts = ARENA_ARRAY(m->scratch, uint32_t, m->request_ids + 1);
    const uint8_t *ways = follow_outlines(m, lasts);
    uint8_t *kinds = ARENA_ARRAY(m->scratch, uint8_t, m->ret->request_count + 1);
    struct series series = {.kinds = kinds, .count = m->ret->request_count};

    for (size_t i = 0; i < m->ret->request_count; i++) {
        const struct request_record *record = &m->ret->requests[i];
        uint32_t last = lasts[record->request];
        kinds[i] =
            ways[last] == CAME_INSTEAD && !measure_forms_is_as_written(m, record->request, last)
                ? SUBSTITUTE
                : OWN;
        series.before += record->due < m->ret->usual_until;
    }
    if (!measure_answers_have_grown(&series, 1U << SUBSTITUTE, SUSPECTED_RUNS)) {
        return;
    }
    for (size_t i = series.before; i < series.count; i++) {
        m->ret->requests[i].altered |= kinds[i] == SUBSTITUTE;
    }
}
