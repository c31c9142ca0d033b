/* Was a queue still growing when the run ended? A standby that does 95 requests a second of 100
   keeps any bound in a run that is short enough. docs/metrics.md, "When a run may pass". */
#include "base/search.h"
#include "core/verdict/proof/proof.h"
#include "core/verdict/proof/queue.h"

static nanos growth_in(const struct review *review, struct answer_source queue, int64_t *samples)
{
    nanos growth = verdict_growth_by_steps(review->measurement, queue, samples);

    return growth > 0 ? growth : verdict_growth_by_trend(review, queue);
}

/* A quick entry must not hide that another one queues. */
static nanos worst_growth_at(const struct review *review, uint16_t node, int64_t *samples)
{
    size_t entries = review->scenario->traffic.request_count;
    nanos growth = growth_in(review, (struct answer_source){node, QUEUE_ALL_ENTRIES}, samples);

    for (size_t mix = 0; entries > 1 && mix < entries; mix++) {
        growth = nanos_max(growth, growth_in(review, (struct answer_source){node, mix}, samples));
    }
    return growth;
}

/* Mostly nobody waited in the later half as long as the least queue demands, which spares the
   search. */
static bool has_late_waits(const struct measurement *measurement)
{
    nanos from = measurement->traffic_end / 2;

    for (size_t i = measurement->request_count; i > 0 && measurement->requests[i - 1].due >= from;
         i--) {
        const struct request_record *record = &measurement->requests[i - 1];
        if (record->success &&
            record->ended - record->started >= (QUEUE_STEPS - 1) * QUEUE_STEP_GROWTH_MIN) {
            return true;
        }
    }
    return false;
}

/* A known issue about waiting may be this very queue. It excuses that only if the scenario has no
   other bound that a longer queue would miss. */
static bool may_be_known(const struct review *review)
{
    const struct scenario *scenario = review->scenario;
    bool is_known = false;

    for (size_t i = 0; i < scenario->expectation_count; i++) {
        const struct expectation *bound = &scenario->expectations[i];
        bool is_of_waits =
            metric_unit(bound->metric) == UNIT_NANOS || bound->metric == METRIC_SLOW_REQUESTS;
        if (verdict_is_known_to_fail(review, bound)) {
            is_known |= is_of_waits;
        } else if (verdict_is_upper_bound(bound)
                       ? is_of_waits || bound->metric == METRIC_FAILED_REQUESTS
                       : bound->metric == METRIC_SUCCESS_RATIO) {
            return false;
        }
    }
    return is_known;
}

const char *verdict_growing_queue(const struct review *review)
{
    if (review->measurement->ignored_faults != NULL) {
        return NULL; /* The steps of an ignored delay would look like one. */
    }
    const struct scenario *scenario = review->scenario;

    if (scenario->expectation_count == 0 || !has_late_waits(review->measurement) ||
        may_be_known(review)) {
        return NULL;
    }
    const struct measurement *measurement = review->measurement;
    size_t recent = measurement->request_count -
                    COUNT_UP_TO(measurement->requests, measurement->request_count, due,
                                measurement->traffic_end - QUEUE_STEPS * QUEUE_STEP - 1);
    int64_t *samples = ARENA_ARRAY(review->arena, int64_t, recent + 1);
    nanos growth = worst_growth_at(review, NODE_NONE, samples);
    for (uint16_t node = 0; node < scenario->node_count; node++) {
        growth = nanos_max(growth, worst_growth_at(review, node, samples));
    }
    return growth == 0 ? NULL
                       : arena_printf(review->arena,
                                      "a queue was still growing when the run ended: with each "
                                      "second callers waited %s longer; a longer 'duration' tells "
                                      "where that ends",
                                      verdict_nanos_text(review->arena, growth));
}
