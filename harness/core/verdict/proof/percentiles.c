/* Does a percentile hold only because the run ended? The quick answers before the fault outnumber
   the slow ones since, for a while.

     requests   · · · · · · · · · · · · · · · · · · · ┤ fault ├ s s ┤ end     p90 is still quick

   docs/metrics.md, "When a run may pass". */
#include "core/verdict/parts.h"

/* The last two seconds are looked at in so many parts, since one burst is no habit. */
enum { PARTS = 4 };

/* Returns the time of the request that the metric ranks, or -1 if it leaves that request out. */
static nanos ranked_time(enum metric metric, const struct request_record *record)
{
    if (record->cancelled) {
        return -1;
    }
    if (metric >= METRIC_SERVICE_P50) {
        return record->started == NANOS_NEVER ? -1 : record->ended - record->started;
    }
    return metric >= METRIC_LATENCY_OK_P50 && !record->success ? -1 : record->ended - record->due;
}

bool verdict_ends_beyond_percentile(const struct measurement *measurement,
                                    const struct expectation *bound)
{
    const nanos from = measurement->traffic_end - 2 * QUIET_NS;
    size_t all[PARTS] = {0};
    size_t beyond[PARTS] = {0};
    size_t sum = 0;

    if (bound->metric < METRIC_LATENCY_P50 || bound->metric > METRIC_SERVICE_MAX ||
        !verdict_is_upper_bound(bound) ||
        measurement->metrics[bound->metric].value > bound->limit) {
        return false;
    }
    for (size_t i = 0; i < measurement->request_count; i++) {
        const struct request_record *record = &measurement->requests[i];
        if (record->due >= from && record->due < measurement->traffic_end) {
            size_t part = (size_t)((record->due - from) * PARTS / (2 * QUIET_NS));
            nanos time = ranked_time(bound->metric, record);
            all[part] += time >= 0;
            beyond[part] += time > bound->limit;
        }
    }
    for (size_t part = 0; part < PARTS; part++) {
        if (beyond[part] * 1000 < 2 * all[part] * measure_thousandths_beyond(bound->metric)) {
            return false;
        }
        sum += beyond[part];
    }
    return sum >= QUIET_REQUESTS;
}
