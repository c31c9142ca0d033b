/* For how long were callers not served, whoever was to blame? Each request that got no right answer
   in time stands for the time until the next one is due. At ten requests a second:

     callers    ✓ ✓ x x x ✓ ✓ x ✓ ✓ x ✓ ✓        downtime 500 ms, and the outage is 400 ms

   Entries of the mix that name their node are addresses of their own. Each has its downtime, and
   the worst counts: one that is down must not hide among nine that are not. */
#include "core/measure/shutdown.h"
#include "scenario/rate.h"

bool measure_is_down(const struct traffic *traffic, uint16_t mix, nanos due,
                     const struct event *end)
{
    bool is_right =
        end->request_end.outcome == OUTCOME_ANSWER && end->request_end.answer.body != BODY_WRONG &&
        measure_answers_judge_status(&traffic->requests[mix], end->request_end.status) ==
            SERVICE_RIGHT;

    return end->at - due > traffic->slow ||
           !(is_right || end->request_end.outcome == OUTCOME_CANCELLED);
}

/* Did the request get through only since its connection was open already? bascule's callers share a
   few connections, and those of the world do not. */
static bool owes_it_to_a_kept_connection(const struct measure_state *m,
                                         const struct request_record *record)
{
    const struct intervals *dark = measure_dark_of(m, record->mix);
    size_t next = measure_dark_after(dark, record->due);
    bool is_dark = next < dark->count && dark->items[next].from <= record->due;
    bool has_no_choice = m->scenario->client.profile == PROFILE_NONE;

    for (uint16_t node = 0;
         record->success && m->events[EVENT_ASKED].count > 0 && node < m->scenario->process_count;
         node++) {
        if ((is_dark || (has_no_choice && node == record->node) ||
             scenario_is_asked_directly(m->scenario, node)) &&
            measure_shutdown_has_closed(m, node, record->due, record->ended)) {
            return true;
        }
    }
    return false;
}

void measure_downtime_fill(struct measure_state *m)
{
    const struct traffic *traffic = &m->scenario->traffic;
    struct measurement *ret = m->ret;
    size_t count = scenario_addresses(traffic);
    nanos worst = 0;

    ret->addresses = ARENA_ARRAY(m->arena, struct address_figures, count);
    for (size_t i = 0; i < ret->request_count; i++) {
        const struct request_record *record = &ret->requests[i];
        struct address_figures *address = &ret->addresses[record->mix % count];
        nanos wait = record->ended - record->due;
        bool is_unserved = !record->success && !record->cancelled;

        address->requests++;
        address->unserved += is_unserved;
        address->worst_latency = nanos_max(address->worst_latency, wait);
        address->downtime +=
            is_unserved || wait > traffic->slow ? rate_span(traffic, record->due, count) : 0;
        if (wait <= traffic->slow && owes_it_to_a_kept_connection(m, record)) {
            ret->closed_to_newcomers += rate_span(traffic, record->due, 1);
        }
        worst = nanos_max(worst, address->downtime);
    }
    if (ret->request_count > 0 && ret->unjudged_answers == 0) {
        ret->metrics[METRIC_DOWNTIME] = figure_of(worst);
    }
}
