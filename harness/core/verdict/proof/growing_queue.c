/* Was a queue still growing when the run ended? A standby that does 95 requests a second of 100
   keeps any bound in a run that is short enough:

     the last seconds of traffic    ├───────┼───────┼───────┼───────┤ ...
     the quickest answer in each      210 ms  263 ms  316 ms  368 ms     no bound is proved

   The quickest answer tells the length of the queue, where a busy machine delays only some.
   A queue that grows slowly or unevenly shows only in the trend of many more waits.
   docs/metrics.md, "When a run may pass". */
#include "base/search.h"
#include "core/stats.h"
#include "core/trend.h"
#include "core/verdict/parts.h"

enum { STEPS = 4, ANSWERS_MIN = 10, TAIL_FROM = 25, ALL_ENTRIES = UINT16_MAX };

/* A lesser trend may be that of a busy machine, or of a table that grows. */
#define TREND_SPAN_MIN   (3 * NANOS_PER_S)
#define TREND_RISE_MIN   (100 * NANOS_PER_MS)
#define TREND_GROWTH_MIN (2 * NANOS_PER_MS)

/* A queue that keeps up may still swell for a while, to so many times its shortest wait. */
enum { SWELLING = 8 };

/* Whose answers are looked at. */
struct answer_source {
    uint16_t node; /* NODE_NONE: nobody knows who served */
    size_t mix;
};

/* A queue that began late has to be steeper, as less of it is seen. */
static const struct slope {
    nanos step;
    nanos growth_min; /* from each step to the next */
} slopes[] = {{NANOS_PER_S, 10 * NANOS_PER_MS}, {NANOS_PER_S / 2, 25 * NANOS_PER_MS}};

/* The waits of one step. */
struct waits {
    size_t count;
    nanos quickest, median, mean, slowest;
    nanos tail; /* one in five is slower */
};

static struct waits summarize(int64_t *samples, size_t count)
{
    nanos sum = 0;

    if (count == 0) {
        return (struct waits){.count = 0};
    }
    stats_sort(samples, count);
    for (size_t i = 0; i < count; i++) {
        sum += samples[i];
    }
    return (struct waits){.count = count,
                          .quickest = samples[0],
                          .median = stats_rank(samples, count, 500),
                          .tail = stats_rank(samples, count, 800),
                          .mean = sum / (nanos)count,
                          .slowest = samples[count - 1]};
}

/* Returns the growth of the last step, or 0. Answers that scatter widely may rise by chance, and of
   many entries one often does. So the less there is to see, the more plainly it has to rise. */
static nanos growth_of(const struct waits steps[STEPS], nanos growth_min, bool is_one_entry)
{
    const struct waits *last = &steps[STEPS - 1];
    size_t count = steps[0].count;
    size_t fewest = steps[0].count;
    bool by_quickest = !is_one_entry || last->quickest > steps[0].mean;
    bool by_median = true; /* A few answers may overtake the queue, as those of a cache do. */
    bool by_tail = true;   /* Or most: it may be that of one node, and nobody sees who served. */
    bool are_apart = true;

    for (size_t i = 1; i < STEPS; i++) {
        count += steps[i].count;
        fewest = steps[i].count < fewest ? steps[i].count : fewest;
        by_quickest &= steps[i].quickest - steps[i - 1].quickest >= growth_min;
        by_median &= steps[i].median - steps[i - 1].median >= growth_min &&
                     (i < 2 || steps[i].median > steps[i - 2].slowest);
        by_tail &= steps[i].tail - steps[i - 1].tail >= growth_min &&
                   (i < 2 || steps[i].tail > steps[i - 2].slowest);
        are_apart &= steps[i].quickest > steps[i - 1].slowest;
    }
    if (by_quickest &&
        (fewest >= ANSWERS_MIN || (are_apart && fewest > 1 && count >= ANSWERS_MIN))) {
        return last->quickest - last[-1].quickest;
    }
    if (by_tail && fewest >= TAIL_FROM) {
        return last->tail - last[-1].tail;
    }
    return by_median && fewest >= ANSWERS_MIN ? last->median - last[-1].median : 0;
}

static bool went_through(const struct request_record *record, struct answer_source queue)
{
    return record->success && (record->node == queue.node || record->place == queue.node) &&
           (queue.mix == ALL_ENTRIES || record->mix == queue.mix);
}

/* Returns the growth a second, or 0. */
static nanos growth_at_end(const struct measurement *measurement, struct answer_source queue,
                           struct slope slope, int64_t *samples)
{
    struct waits steps[STEPS];
    size_t i = measurement->request_count;

    for (nanos back = 1; back <= STEPS; back++) {
        size_t count = 0;
        for (; i > 0 &&
               measurement->requests[i - 1].due >= measurement->traffic_end - back * slope.step;
             i--) {
            const struct request_record *record = &measurement->requests[i - 1];
            if (went_through(record, queue)) {
                samples[count++] = record->ended - record->started;
            }
        }
        steps[STEPS - back] = summarize(samples, count);
        if (steps[STEPS - back].tail < (STEPS - back) * slope.growth_min) {
            return 0; /* There is no room for the steps before. */
        }
    }
    return growth_of(steps, slope.growth_min, queue.mix != ALL_ENTRIES) *
           (NANOS_PER_S / slope.step);
}

/* Returns the same of the last `span` of traffic, by the mean waits of its equal parts. */
static nanos growth_over(const struct measurement *measurement, struct answer_source queue,
                         nanos span, nanos swelling)
{
    nanos shortest = NANOS_NEVER;
    struct trend_point points[TREND_POINTS_MAX];
    size_t count = 0;
    nanos from = measurement->traffic_end - span;
    size_t i = COUNT_UP_TO(measurement->requests, measurement->request_count, due, from);

    for (nanos part = 1; part <= TREND_POINTS_MAX; part++) {
        nanos to = from + span / TREND_POINTS_MAX * part;
        nanos waited = 0;
        int64_t answers = 0;
        for (; i < measurement->request_count && measurement->requests[i].due <= to; i++) {
            if (went_through(&measurement->requests[i], queue)) {
                waited += measurement->requests[i].ended - measurement->requests[i].started;
                answers++;
            }
        }
        if (answers > 0) {
            points[count++] = (struct trend_point){.at = to, .value = waited / answers};
            shortest = nanos_min(shortest, waited / answers);
        }
    }
    if (count == 0 || points[count - 1].at < measurement->traffic_end - 4 * span / (nanos)count) {
        return 0; /* Callers have left that queue. */
    }
    nanos growth = trend_growth(points, count);
    double seconds = (double)(points[count - 1].at - points[0].at) / NANOS_PER_S;
    nanos rise_min = nanos_max(TREND_RISE_MIN, swelling * shortest);

    return growth >= TREND_GROWTH_MIN && (double)growth * seconds >= (double)rise_min ? growth : 0;
}

/* Faults that slow answers step by step look like a queue. Returns when the last of several came
   that held up to the last points of a trend, or INT64_MIN. */
static nanos last_stair(const struct review *review)
{
    const struct measurement *measurement = review->measurement;
    nanos lately = measurement->traffic_end / TREND_POINTS_MAX * (TREND_POINTS_MAX - 2);
    nanos last = INT64_MIN;
    bool follows_another = false;

    for (size_t i = 0; i < measurement->fault_count; i++) {
        const struct fault_record *record = &measurement->faults[i];
        enum fault_kind kind = review->scenario->faults[record->fault].kind;
        if (!record->changed_nothing && record->applied != NANOS_NEVER &&
            (kind == FAULT_SLOW || kind == FAULT_DELAY || kind == FAULT_THROTTLE ||
             kind == FAULT_TRICKLE || kind == FAULT_DISK || kind == FAULT_LOSS)) {
            last = follows_another && record->cleared > lately ? record->applied : last;
            follows_another = true;
        }
    }
    return last;
}

/* A queue may be as old as the first fault, begin with the last, or long after it. */
static nanos growth_in(const struct review *review, struct answer_source queue, int64_t *samples)
{
    const struct measurement *measurement = review->measurement;
    nanos changed = measurement->settled == NANOS_NEVER ? 0 : measurement->settled - QUIET_NS;
    nanos growth = 0;

    for (size_t i = 0; growth == 0 && i < sizeof slopes / sizeof slopes[0]; i++) {
        growth = growth_at_end(measurement, queue, slopes[i], samples);
    }
    nanos since_first = measurement->traffic_end -
                        nanos_max(nanos_min(measurement->usual_until, changed), last_stair(review));
    nanos since_last = measurement->traffic_end - changed;

    if (growth == 0 && since_last >= TREND_SPAN_MIN && since_last < since_first) {
        growth = growth_over(measurement, queue, since_last, 0);
    }
    for (nanos span = since_first; growth == 0 && span >= TREND_SPAN_MIN; span /= 2) {
        growth = growth_over(measurement, queue, span, span == since_first ? 0 : SWELLING);
    }
    return growth;
}

/* A quick entry must not hide that another one queues. */
static nanos worst_growth_at(const struct review *review, uint16_t node, int64_t *samples)
{
    size_t entries = review->scenario->traffic.request_count;
    nanos growth = growth_in(review, (struct answer_source){node, ALL_ENTRIES}, samples);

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
            record->ended - record->started >= (STEPS - 1) * slopes[0].growth_min) {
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
    const struct scenario *scenario = review->scenario;

    if (scenario->expectation_count == 0 || !has_late_waits(review->measurement) ||
        may_be_known(review)) {
        return NULL;
    }
    const struct measurement *measurement = review->measurement;
    size_t recent = measurement->request_count -
                    COUNT_UP_TO(measurement->requests, measurement->request_count, due,
                                measurement->traffic_end - STEPS * slopes[0].step - 1);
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
