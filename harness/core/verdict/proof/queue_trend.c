/* Did waits rise over a long stretch up to the end? A queue that grows slowly or unevenly shows
   only in the trend of many of them. */
#include "base/search.h"
#include "core/trend.h"
#include "core/verdict/proof/queue.h"

/* It would take ten such steps to look like a trend. */
#define FLAT_STAIR_NS (10 * NANOS_PER_MS)

/* A lesser trend may be that of a busy machine, or of a table that grows. */
#define TREND_SPAN_MIN   (3 * NANOS_PER_S)
#define TREND_RISE_MIN   (100 * NANOS_PER_MS)
#define TREND_GROWTH_MIN (2 * NANOS_PER_MS)

/* A queue that keeps up may still swell for a while, to so many times its shortest wait. */
enum { SWELLING = 8 };

/* Returns the growth in the last `span` of traffic, by the mean waits of its equal parts. */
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
            if (verdict_went_through(&measurement->requests[i], queue)) {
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
        const struct fault *fault = &review->scenario->faults[record->fault];
        bool is_flat = (fault->kind == FAULT_DELAY || fault->kind == FAULT_SLOW) &&
                       fault->parameters.by <= FLAT_STAIR_NS;
        if (!record->changed_nothing && record->applied != NANOS_NEVER &&
            verdict_only_slows(fault->kind) && !is_flat) {
            last = follows_another && record->cleared > lately ? record->applied : last;
            follows_another = true;
        }
    }
    return last;
}

/* A queue may be as old as the first fault, begin with the last, or long after it. */
nanos verdict_growth_by_trend(const struct review *review, struct answer_source queue)
{
    const struct measurement *measurement = review->measurement;
    nanos changed = measurement->settled == NANOS_NEVER ? 0 : measurement->settled - QUIET_NS;
    nanos growth = 0;
    nanos since_first = measurement->traffic_end -
                        nanos_max(nanos_min(measurement->usual_until, changed), last_stair(review));
    nanos since_last = measurement->traffic_end - changed;

    if (since_last >= TREND_SPAN_MIN && since_last < since_first) {
        growth = growth_over(measurement, queue, since_last, 0);
    }
    for (nanos span = since_first; growth == 0 && span >= TREND_SPAN_MIN; span /= 2) {
        growth = growth_over(measurement, queue, span, span == since_first ? 0 : SWELLING);
    }
    return growth;
}
