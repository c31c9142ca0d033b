/* For how long were callers not served, whoever was to blame? Each request that got no right answer
   in time stands for the time until the next one is due. At ten requests a second:

     callers    ✓ ✓ x x x ✓ ✓ x ✓ ✓ x ✓ ✓        downtime 500 ms, and the outage is 400 ms

   Entries of the mix that name their node are addresses of their own. Each has its downtime, and
   the worst counts: one that is down must not hide among nine that are not. */
#include "core/measure/answers/answers.h"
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

void measure_downtime_fill(struct measure_state *m)
{
    const struct traffic *traffic = &m->scenario->traffic;
    struct measurement *ret = m->ret;
    size_t count = scenario_addresses(traffic);
    size_t *down = ARENA_ARRAY(m->scratch, size_t, count);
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
        if (!is_unserved && wait <= traffic->slow) {
            continue;
        }
        /* A steady rate is rounded only once, or three thirds of a second would keep "< 1s". */
        down[record->mix % count]++;
        address->downtime = traffic->change_count == 0
                                ? rate_span(traffic, 0, down[record->mix % count] * count)
                                : address->downtime + rate_span(traffic, record->due, count);
        worst = nanos_max(worst, address->downtime);
    }
    if (ret->request_count > 0 && ret->unjudged_answers == 0) {
        ret->metrics[METRIC_DOWNTIME] = figure_of(worst);
    }
}
