/* How many requests, how often did they succeed, and how long did they take, over the whole run and
   before the first fault? docs/metrics.md, "The run". */
#include "core/measure/parts.h"

#include "core/stats.h"

enum { RANKS = METRIC_LATENCY_OK_P50 - METRIC_LATENCY_P50 };
static const unsigned ranks[RANKS] = {500, 900, 990, 999, 1000};

size_t measure_thousandths_beyond(enum metric metric)
{
    return 1000 - ranks[(metric - METRIC_LATENCY_P50) % RANKS];
}

struct latency_summary measure_totals_summary(int64_t *samples, size_t count)
{
    if (count == 0) {
        return (struct latency_summary){.p50 = {.state = FIGURE_ABSENT}};
    }
    stats_settle(samples, count, ranks, RANKS);
    return (struct latency_summary){
        .p50 = figure_of(stats_rank(samples, count, 500)),
        .p90 = figure_of(stats_rank(samples, count, 900)),
        .p99 = figure_of(stats_rank(samples, count, 990)),
        .p999 = figure_of(stats_rank(samples, count, 999)),
        .max = figure_of(samples[count - 1]),
    };
}

nanos measure_ranked_time(enum metric metric, const struct request_record *record)
{
    if (record->cancelled) {
        return -1;
    }
    if (metric >= METRIC_SERVICE_P50) {
        return record->started == NANOS_NEVER ? -1 : record->ended - record->started;
    }
    return metric >= METRIC_LATENCY_OK_P50 && !record->success ? -1 : record->ended - record->due;
}

static void rank_times(struct measure_state *m, enum metric first)
{
    static_assert(METRIC_LATENCY_MAX - METRIC_LATENCY_P50 == 4 &&
                      METRIC_LATENCY_OK_MAX - METRIC_LATENCY_OK_P50 == 4 &&
                      METRIC_SERVICE_MAX - METRIC_SERVICE_P50 == 4,
                  "five in a row: p50 p90 p99 p999 max");
    struct figure *metrics = m->ret->metrics;
    int64_t *times = ARENA_ARRAY(m->scratch, int64_t, m->ret->request_count + 1);
    size_t count = 0;

    for (size_t i = 0; i < m->ret->request_count; i++) {
        times[count] = measure_ranked_time(first, &m->ret->requests[i]);
        count += times[count] >= 0;
    }
    struct latency_summary summary = measure_totals_summary(times, count);
    metrics[first] = summary.p50;
    metrics[first + 1] = summary.p90;
    metrics[first + 2] = summary.p99;
    metrics[first + 3] = summary.p999;
    metrics[first + 4] = summary.max;
}

static void count_latencies(struct measure_state *m)
{
    rank_times(m, METRIC_LATENCY_P50);
    if (m->ret->unjudged_answers == 0) {
        rank_times(m, METRIC_LATENCY_OK_P50);
    }
    rank_times(m, METRIC_SERVICE_P50);
}

/* Did a node refuse the request, or answer it wrong? A gateway that answers 502 to 504 may only
   have waited for a node. */
static bool is_rejected(const struct request_record *record)
{
    return record->failed &&
           (record->outcome == OUTCOME_REFUSED ||
            (record->outcome == OUTCOME_ANSWER && (record->status < 502 || record->status > 504)));
}

static void count_baseline(struct measure_state *m)
{
    struct measurement *ret = m->ret;

    for (size_t i = 0; i < ret->request_count; i++) {
        const struct request_record *record = &ret->requests[i];
        if (record->ended < ret->first_fault) {
            ret->baseline_requests++;
            ret->baseline_failed += record->failed;
            ret->baseline_rejected += is_rejected(record);
            ret->baseline_slow += record->disturbed && !record->failed;
        }
        if (record->outcome == OUTCOME_UNSENT && record->due < ret->first_fault) {
            ret->overload_before_fault = true;
        }
    }
}

/* If nobody could tell whether some answers were right, the number of successes is not known. */
static void count_unjudged(struct measure_state *m)
{
    struct measurement *ret = m->ret;

    for (size_t i = 0; i < ret->request_count; i++) {
        const struct request_record *record = &ret->requests[i];
        if (record->unjudged && record->mix < m->scenario->traffic.request_count &&
            ret->unjudged_answers++ == 0) {
            ret->unjudged_mix = record->mix;
        }
    }
}

void measure_totals_fill(struct measure_state *m)
{
    const struct measurement *ret = m->ret;
    struct figure *metrics = m->ret->metrics;
    int64_t successes = 0;
    int64_t failed = 0;
    int64_t answered_4xx = 0;
    int64_t cancelled = 0;
    int64_t unavoidable = 0;
    int64_t requests = (int64_t)ret->request_count;

    for (size_t i = 0; i < ret->request_count; i++) {
        const struct request_record *record = &ret->requests[i];
        successes += record->success;
        failed += record->failed && !record->unavoidable;
        answered_4xx += record->answered_4xx;
        cancelled += record->cancelled;
        unavoidable += record->unavoidable;
    }
    metrics[METRIC_REQUESTS] = figure_of(requests);
    metrics[METRIC_ANSWERED_4XX] = figure_of(answered_4xx);
    metrics[METRIC_FAILED_REQUESTS] = figure_of(failed);
    metrics[METRIC_CANCELLED] = figure_of(cancelled);
    metrics[METRIC_UNAVOIDABLE] = figure_of(unavoidable);
    count_unjudged(m);
    if (ret->unjudged_answers == 0) {
        metrics[METRIC_SUCCESSES] = figure_of(successes);
        if (requests > cancelled) {
            metrics[METRIC_SUCCESS_RATIO] =
                figure_of(successes * RATIO_ONE / (requests - cancelled));
        }
    }
    count_latencies(m);
    count_baseline(m);
}
