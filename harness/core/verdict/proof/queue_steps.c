/* Did waits rise from each of the last seconds to the next?

     the last seconds of traffic    ├───────┼───────┼───────┼───────┤ ...
     the quickest answer in each      210 ms  263 ms  316 ms  368 ms     no bound is proved

   The quickest answer tells the length of the queue, where a busy machine delays only some. */
#include "base/search.h"
#include "core/stats.h"
#include "core/verdict/proof/queue.h"

enum { ANSWERS_MIN = 10, TAIL_FROM = 25 };

/* A queue that began late has to be steeper, as less of it is seen. */
static const struct slope {
    nanos step;
    nanos growth_min; /* from each step to the next */
} slopes[] = {{QUEUE_STEP, QUEUE_STEP_GROWTH_MIN}, {QUEUE_STEP / 2, 25 * NANOS_PER_MS}};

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
static nanos growth_of(const struct waits steps[QUEUE_STEPS], nanos growth_min, bool is_one_entry)
{
    const struct waits *last = &steps[QUEUE_STEPS - 1];
    size_t count = steps[0].count;
    size_t fewest = steps[0].count;
    bool by_quickest = !is_one_entry || last->quickest > steps[0].mean;
    bool by_median = true; /* A few answers may overtake the queue, as those of a cache do. */
    bool by_tail = true;   /* Or most: it may be that of one node, and nobody sees who served. */
    bool are_apart = true;

    for (size_t i = 1; i < QUEUE_STEPS; i++) {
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

static nanos growth_at_end(const struct measurement *measurement, struct answer_source queue,
                           struct slope slope, int64_t *samples)
{
    struct waits steps[QUEUE_STEPS];
    size_t i = COUNT_UP_TO(measurement->requests, measurement->request_count, due, queue.until);

    for (nanos back = 1; back <= QUEUE_STEPS; back++) {
        size_t count = 0;
        for (; i > 0 && measurement->requests[i - 1].due >= queue.until - back * slope.step; i--) {
            const struct request_record *record = &measurement->requests[i - 1];
            if (verdict_went_through(record, queue)) {
                samples[count++] = record->ended - record->started;
            }
        }
        steps[QUEUE_STEPS - back] = summarize(samples, count);
        if (steps[QUEUE_STEPS - back].tail < (QUEUE_STEPS - back) * slope.growth_min) {
            return 0; /* There is no room for the steps before. */
        }
    }
    return growth_of(steps, slope.growth_min, queue.mix != QUEUE_ALL_ENTRIES) *
           (NANOS_PER_S / slope.step);
}

nanos verdict_growth_by_steps(const struct measurement *measurement, struct answer_source queue,
                              int64_t *samples)
{
    nanos growth = 0;

    for (size_t i = 0; growth == 0 && i < sizeof slopes / sizeof slopes[0]; i++) {
        growth = growth_at_end(measurement, queue, slopes[i], samples);
    }
    return growth;
}
