/* Did waits rise over a long stretch up to the end? A queue that grows slowly or unevenly shows
   only in the trend of many of them. */
#include "base/search.h"
#include "core/trend.h"
#include "core/verdict/proof/queue.h"

/* A lesser trend may be that of a busy machine, or of a table that grows. */
#define TREND_SPAN_MIN   (3 * NANOS_PER_S)
#define TREND_RISE_MIN   (100 * NANOS_PER_MS)
#define TREND_GROWTH_MIN (2 * NANOS_PER_MS)

/* A queue that keeps up may still swell for a while, to so many times its shortest wait. */
enum { SWELLING = 8 };

/* Returns the growth in the last `span`, by the mean waits of its equal parts. */
static nanos growth_over(const struct measurement *measurement, struct answer_source queue,
                         nanos span, nanos swelling)
{
    nanos shortest = NANOS_NEVER;
    struct trend_point points[TREND_POINTS_MAX];
    size_t count = 0;
    nanos from = queue.until - span;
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
    if (count == 0 || points[count - 1].at < queue.until - 4 * span / (nanos)count) {
        return 0; /* Callers have left that queue. */
    }
    nanos growth = trend_growth(points, count);
    double seconds = (double)(points[count - 1].at - points[0].at) / NANOS_PER_S;
    nanos rise_min = nanos_max(TREND_RISE_MIN, swelling * shortest);

    return growth >= TREND_GROWTH_MIN && (double)growth * seconds >= (double)rise_min ? growth : 0;
}

/* A queue may be as old as the first fault, begin with the last, or long after it. */
nanos verdict_growth_by_trend(const struct measurement *measurement, struct answer_source queue,
                              nanos since_first, nanos since_last)
{
    nanos growth = 0;

    if (since_last >= TREND_SPAN_MIN && since_last < since_first) {
        growth = growth_over(measurement, queue, since_last, 0);
    }
    for (nanos span = since_first; growth == 0 && span >= TREND_SPAN_MIN; span /= 2) {
        growth = growth_over(measurement, queue, span, span == since_first ? 0 : SWELLING);
    }
    return growth;
}
