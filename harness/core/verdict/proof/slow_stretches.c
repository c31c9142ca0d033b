/* Callers who wait for 4.9 s each, and that for a minute, have been harmed, and so they have if
   every third waits while the others are served. Does any expectation bound that?

     every third   ├ 4.9 s ┤├ 4.9 s ┤├ 4.9 s ┤ ...   for 30 s 33 % of the callers had to wait

   docs/metrics.md, "When a run may pass". */
#include "core/verdict/proof/proof.h"

/* Fewer callers who wait are the share that any server has now and then. */
static const unsigned slow_percent = 10;

struct slowness {
    nanos time; /* from the first slow request of the disturbance to the end of the last one */
    nanos slowest;
    size_t count;
    unsigned percent; /* of all requests between them */
};

static bool is_slow_in(const struct measurement *measurement, size_t index, uint32_t disturbance)
{
    const struct request_record *record = &measurement->requests[index];

    return record->disturbed && !record->failed &&
           verdict_judged_in(measurement, record) == disturbance;
}

static struct slowness slowness_among(const struct measurement *measurement, uint32_t disturbance,
                                      size_t from, size_t to)
{
    const struct request_record *first = nullptr;
    const struct request_record *last = nullptr;
    struct slowness found = {.time = 0};

    for (size_t i = from; i < to; i++) {
        if (is_slow_in(measurement, i, disturbance)) {
            last = &measurement->requests[i];
            first = first == nullptr ? last : first;
            found.count++;
            found.slowest = nanos_max(found.slowest, last->ended - last->due);
        }
    }
    if (first != nullptr) {
        found.time = last->ended - first->due;
        found.percent = (unsigned)(found.count * 100 / ((size_t)(last - first) + 1));
    }
    return found;
}

/* A few who are slow all the while must not dilute a bad stretch. So where the share of all is
   small, time and share are those of the stretch that has the most slow callers beyond it. */
static struct slowness find_slowness(const struct measurement *measurement, uint32_t disturbance)
{
    struct slowness all = slowness_among(measurement, disturbance, 0, measurement->request_count);
    int64_t excess = 0;
    int64_t most = 0;
    size_t from = 0;
    size_t to = 0;

    if (all.percent >= slow_percent || all.count < QUIET_REQUESTS) {
        return all;
    }
    for (size_t i = 0, start = 0; i < measurement->request_count; i++) {
        excess += (is_slow_in(measurement, i, disturbance) ? 100 : 0) - (int64_t)slow_percent;
        if (excess < 0) {
            excess = 0;
            start = i + 1;
        } else if (excess > most) {
            most = excess;
            from = start;
            to = i + 1;
        }
    }
    struct slowness worst = slowness_among(measurement, disturbance, from, to);
    if (worst.count >= QUIET_REQUESTS) {
        all.time = worst.time;
        all.percent = worst.percent;
    }
    return all;
}

/* For how long callers waited, in the down phases of a flap and other faults that add up. */
struct sums {
    nanos *by_series;
    nanos of_chaos;
};

/* Adds that time to what the disturbance adds up with, and returns the sum. Any long run of `chaos`
   sums up to much, so its faults add up only if that is most of the run. */
static nanos add_up(const struct review *review, struct sums *sums, uint32_t disturbance,
                    nanos time)
{
    const struct measurement *measurement = review->measurement;
    const struct fault_record *first =
        &measurement->faults[measurement->disturbances[disturbance].faults[0]];
    nanos *sum = &sums->by_series[measure_series_of(review->scenario, measurement, first)];

    *sum += time;
    if (!review->scenario->faults[first->fault].by_chance) {
        return *sum;
    }
    sums->of_chaos += time;
    return sums->of_chaos > measurement->traffic_end / 2 ? sums->of_chaos : *sum;
}

static const char *slowness_text(const struct review *review)
{
    const struct measurement *measurement = review->measurement;
    struct sums sums = {.by_series =
                            ARENA_ARRAY(review->arena, nanos, review->scenario->fault_count + 1)};

    /* Those whom more load or an order to the client made wait belong to no disturbance. */
    for (uint32_t k = 0; k <= measurement->disturbance_count; k++) {
        uint32_t i = k < measurement->disturbance_count ? k : DISTURBANCE_NONE;
        struct slowness found = find_slowness(measurement, i);
        if (found.percent < slow_percent || verdict_is_waiting_bounded(review, i, true)) {
            continue;
        }
        if (i != DISTURBANCE_NONE && measurement->disturbances[i].fault_count > 0) {
            found.time = add_up(review, &sums, i, found.time);
        }
        if (found.time > VERDICT_PATIENCE_NS) {
            const char *who =
                arena_printf(review->arena, "for %s %u %% of the callers had to wait, one of them",
                             verdict_nanos_text(review->arena, found.time), found.percent);
            return verdict_wait_text(review, who, found.slowest, METRIC_LATENCY_MAX);
        }
    }
    return nullptr;
}

/* Waits in dark time add up likewise. They are in no figure of a disturbance but `outage`. */
static const char *dark_slowness_text(const struct review *review)
{
    const struct measurement *measurement = review->measurement;
    struct sums sums = {.by_series =
                            ARENA_ARRAY(review->arena, nanos, review->scenario->fault_count + 1)};
    nanos counted_until = 0;
    nanos most = 0;
    nanos slowest = 0;

    if (verdict_is_waiting_bounded(review, DISTURBANCE_NONE, true) ||
        verdict_is_bounded(review, METRIC_UNAVOIDABLE, DISTURBANCE_NONE)) {
        return nullptr;
    }
    for (size_t i = 0; i < measurement->request_count; i++) {
        const struct request_record *record = &measurement->requests[i];
        if (!record->unavoidable || !record->success || record->ended <= counted_until ||
            record->disturbance == DISTURBANCE_NONE ||
            measurement->disturbances[record->disturbance].fault_count == 0 ||
            verdict_is_bounded(review, METRIC_OUTAGE, record->disturbance)) {
            continue;
        }
        nanos time = record->ended - nanos_max(record->due, counted_until);
        most = nanos_max(most, add_up(review, &sums, record->disturbance, time));
        counted_until = record->ended;
        slowest = nanos_max(slowest, record->ended - record->due);
    }
    if (most <= VERDICT_PATIENCE_NS) {
        return nullptr;
    }
    const char *who = arena_printf(
        review->arena, "for %s in all callers waited while no node could answer, one of them",
        verdict_nanos_text(review->arena, most));
    return verdict_wait_text(review, who, slowest, METRIC_LATENCY_MAX);
}

/* Who bounds a figure of all disturbances means all callers, also those who waited outside of
   any. */
static const char *outside_text(const struct review *review)
{
    struct slowness found = find_slowness(review->measurement, DISTURBANCE_NONE);
    bool are_many = found.count >= QUIET_REQUESTS && found.percent >= slow_percent;

    if (found.count < VERDICT_CALLERS_MIN ||
        verdict_is_waiting_bounded(review, DISTURBANCE_NONE, true)) {
        return nullptr;
    }
    for (size_t i = 0; i < review->scenario->expectation_count; i++) {
        const struct expectation *bound = &review->scenario->expectations[i];
        bool is_count = bound->metric == METRIC_SLOW_REQUESTS;
        if ((is_count || bound->metric == METRIC_WORST_LATENCY) && bound->fault == FAULT_NONE &&
            (is_count ? are_many && (int64_t)found.count > bound->limit
                      : found.slowest > bound->limit)) {
            const char *who = arena_printf(review->arena,
                                           "'%s' leaves out %zu slow callers outside of the "
                                           "disturbances that count; one waited",
                                           bound->name, found.count);
            return verdict_wait_text(review, who, found.slowest, METRIC_LATENCY_MAX);
        }
    }
    return nullptr;
}

const char *verdict_slow_stretch(const struct review *review)
{
    const char *text = slowness_text(review);

    text = text != nullptr ? text : dark_slowness_text(review);
    return text != nullptr ? text : outside_text(review);
}
