/* Does a percentile hold only because the run ended? The quick answers before the fault outnumber
   the slow ones since, for a while.

     requests   · · · · · · · · · · · · · · · · · · · ┤ fault ├ s s ┤ end     p90 is still quick

   docs/metrics.md, "When a run may pass". */
#include "core/verdict/proof/proof.h"

/* The last two seconds are looked at in so many parts, since one burst is no habit. */
enum { PARTS = 4 };

/* Was every caller of the last two seconds slower? Fewer do if no other came since all settled.
   Returns the time since the last quick one, or 0. */
static nanos slow_row_at_end(const struct measurement *measurement, const struct expectation *bound)
{
    size_t row = 0;

    for (size_t i = measurement->request_count; i-- > 0;) {
        const struct request_record *record = &measurement->requests[i];
        nanos time = measure_ranked_time(bound->metric, record);
        if (time >= 0 && time <= bound->limit) {
            nanos length = measurement->traffic_end - record->due;
            bool are_enough =
                row >= PARTS || (row >= VERDICT_CALLERS_MIN && record->due < measurement->settled);
            return length > 2 * QUIET_NS && are_enough ? length : 0;
        }
        row += time >= 0;
    }
    return 0;
}

nanos verdict_time_beyond_percentile(const struct measurement *measurement,
                                     const struct expectation *bound)
{
    size_t all[PARTS] = {};
    size_t beyond[PARTS] = {};
    size_t sum = 0;

    if (bound->metric < METRIC_LATENCY_P50 || bound->metric > METRIC_SERVICE_MAX ||
        !verdict_is_upper_bound(bound) ||
        measurement->metrics[bound->metric].value > bound->limit) {
        return 0;
    }
    nanos row = slow_row_at_end(measurement, bound);
    if (row > 0) {
        return row;
    }
    nanos from = measurement->traffic_end - 2 * QUIET_NS;
    for (size_t i = 0; i < measurement->request_count; i++) {
        const struct request_record *record = &measurement->requests[i];
        if (record->due >= from && record->due < measurement->traffic_end) {
            size_t part =
                (size_t)((record->due - from) * PARTS / (measurement->traffic_end - from));
            nanos time = measure_ranked_time(bound->metric, record);
            all[part] += time >= 0;
            beyond[part] += time > bound->limit;
        }
    }
    for (size_t part = 0; part < PARTS; part++) {
        if (beyond[part] * 1000 < 2 * all[part] * measure_thousandths_beyond(bound->metric)) {
            return 0;
        }
        sum += beyond[part];
    }
    return sum >= QUIET_REQUESTS ? 2 * QUIET_NS : 0;
}
