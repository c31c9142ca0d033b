/* Was a queue still growing when the run ended? A standby that does 95 requests a second of 100
   keeps any bound in a run that is short enough:

     the last seconds of traffic    ├───────┼───────┼───────┼───────┤ ...
     the quickest answer in each      210 ms  263 ms  316 ms  368 ms     no bound is proved

   The quickest answer tells the length of the queue, where a busy machine delays only some.
   docs/metrics.md, "When a run may pass". */
#include "core/verdict/parts.h"

enum { STEPS = 4, ANSWERS_MIN = 10, ALL_ENTRIES = UINT16_MAX };

/* A queue that began late has to be steeper, as less of it is seen. */
static const struct slope {
    nanos step;
    nanos growth_min; /* from each step to the next */
} slopes[] = {{NANOS_PER_S, 10 * NANOS_PER_MS}, {NANOS_PER_S / 2, 25 * NANOS_PER_MS}};

/* Returns the growth a second, or 0. The node is NODE_NONE where nobody knows who served.
   An entry whose answers scatter widely may rise by chance, and of many entries one often does. So
   the quickest of one entry has to end above its mean of the first step. */
static nanos growth_at(const struct measurement *measurement, uint16_t node, size_t mix,
                       struct slope slope)
{
    nanos from = measurement->traffic_end - STEPS * slope.step;
    nanos quickest[STEPS] = {0};
    size_t answers[STEPS] = {0};
    nanos first_sum = 0;

    for (size_t i = measurement->request_count; i > 0 && measurement->requests[i - 1].due >= from;
         i--) {
        const struct request_record *record = &measurement->requests[i - 1];
        nanos step = (record->due - from) / slope.step;
        if (record->success && (record->node == node || record->place == node) &&
            (mix == ALL_ENTRIES || record->mix == mix) && step < STEPS) {
            nanos wait = record->ended - record->started;
            quickest[step] = answers[step]++ == 0 ? wait : nanos_min(quickest[step], wait);
            first_sum += step == 0 ? wait : 0;
        }
    }
    for (size_t i = 0; i < STEPS; i++) {
        if (answers[i] < ANSWERS_MIN ||
            (i > 0 && quickest[i] - quickest[i - 1] < slope.growth_min)) {
            return 0;
        }
    }
    if (mix != ALL_ENTRIES && quickest[STEPS - 1] <= first_sum / (nanos)answers[0]) {
        return 0;
    }
    return (quickest[STEPS - 1] - quickest[STEPS - 2]) * (NANOS_PER_S / slope.step);
}

/* A quick entry must not hide that another one queues. */
static nanos worst_growth_at(const struct review *review, uint16_t node)
{
    size_t entries = review->scenario->traffic.request_count;
    nanos growth = 0;

    for (size_t i = 0; growth == 0 && i < sizeof slopes / sizeof slopes[0]; i++) {
        growth = growth_at(review->measurement, node, ALL_ENTRIES, slopes[i]);
        for (size_t mix = 0; entries > 1 && mix < entries; mix++) {
            growth = nanos_max(growth, growth_at(review->measurement, node, mix, slopes[i]));
        }
    }
    return growth;
}

/* A known issue about waiting may be this very queue. */
static bool may_be_known(const struct review *review)
{
    const struct scenario *scenario = review->scenario;

    for (size_t i = 0; i < scenario->expectation_count; i++) {
        const struct expectation *bound = &scenario->expectations[i];
        if (verdict_is_known_to_fail(review, bound) &&
            (metric_unit(bound->metric) == UNIT_NANOS || bound->metric == METRIC_SLOW_REQUESTS)) {
            return true;
        }
    }
    return false;
}

const char *verdict_growing_queue(const struct review *review)
{
    const struct scenario *scenario = review->scenario;

    if (scenario->expectation_count == 0 || may_be_known(review)) {
        return NULL;
    }
    nanos growth = worst_growth_at(review, NODE_NONE);
    for (uint16_t node = 0; node < scenario->node_count; node++) {
        growth = nanos_max(growth, worst_growth_at(review, node));
    }
    return growth == 0 ? NULL
                       : arena_printf(review->arena,
                                      "a queue was still growing when the run ended: with each "
                                      "second callers waited %s longer; a longer 'duration' tells "
                                      "where that ends",
                                      verdict_nanos_text(review->arena, growth));
}
