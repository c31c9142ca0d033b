/* A proxy may break an answer off now and then without any fault. One such answer in the past makes
   short ones usual, so that none is plainly short any more. But they must not become more:

     bytes   2410  1200  2410  2410  2410  ┤ fault ├  1200  1200  1200  1200  2410

   docs/metrics.md, "Right answers". */
#include "core/measure/answers/kinds.h"
#include "core/measure/answers/lengths.h"
#include "core/stats.h"

enum { KIND_FULL, KIND_SHORT };
/* The shortest of so many parts of the past does not say what is usual. */
enum { PARTS = 5 };

static size_t entry_of_measured(const struct measure_state *m, const struct event *end)
{
    return measure_answers_has_length(m, end) ? measure_answers_served_entry(m, end) : SIZE_MAX;
}

static bool have_dips_grown(const struct measure_state *m, const struct event_list *served,
                            const struct length_signs *all)
{
    const size_t past = measure_events_before(served, (struct moment){.at = m->ret->first_fault});
    if (past < USUAL_ANSWERS) {
        return false;
    }
    int64_t *lengths = ARENA_ARRAY(m->scratch, int64_t, past);
    for (size_t i = 0; i < past; i++) {
        lengths[i] = served->events[i]->request_end.answer.length;
    }
    stats_sort(lengths, past);
    const uint32_t least = (uint32_t)lengths[past / PARTS];
    const uint32_t most = (uint32_t)lengths[past - 1];
    if (!measure_answers_is_far_below((uint64_t)lengths[0], least, most)) {
        return false;
    }
    uint8_t *kinds = ARENA_ARRAY(m->scratch, uint8_t, served->count);
    for (size_t i = 0; i < served->count; i++) {
        const struct event *end = served->events[i];
        const struct length_signs *signs = &all[end->request_end.request];
        const bool is_short =
            measure_answers_is_far_below(end->request_end.answer.length, least, most);
        kinds[i] = is_short && signs->may_be_ended && !signs->is_whole ? KIND_SHORT : KIND_FULL;
    }
    const struct series series = {.kinds = kinds, .count = served->count, .before = past};
    return measure_answers_have_grown(&series, 1U << KIND_SHORT, FALSE_DOUBT_LEVEL / 2);
}

void measure_answers_find_dips(struct measure_state *m, const struct length_signs *all)
{
    const struct traffic *traffic = &m->scenario->traffic;
    const struct event_list *served = measure_group_events(
        m, m->events[EVENT_REQUEST_END], traffic->request_count, entry_of_measured);

    for (size_t mix = 0; mix < traffic->request_count && m->ret->lax_entry == nullptr; mix++) {
        if (have_dips_grown(m, &served[mix], all)) {
            m->ret->lax_entry = &traffic->requests[mix];
            m->ret->laxness = LAX_SHORT;
        }
    }
}
