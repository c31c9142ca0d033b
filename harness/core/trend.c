/* Whether values rise is told by the test of Mann and Kendall, how fast by the slope of Theil and
   Sen. Both look at all pairs of points, so that neither a dip nor a few outliers decide.

     ▁▂▁▃▄▃▅▆▅▇   rises        ▁▁▁▁▁▇▇▇▇▇   a step        ▁▂▃▄▅▆▇▇▇▇   over */
#include "core/trend.h"

#include "base/check.h"
#include "core/stats.h"

#include <math.h>

/* Chance goes beyond so many standard deviations once in 4,000 times. */
#define DEVIATIONS_MIN 3.5

/* A part of the points may rise so many times more slowly than all of them. */
enum { UNEVENNESS = 4 };
enum { FALLS_FROM = 5 /* times in a row */ };

static bool rises_beyond_chance(const struct trend_point *points, size_t count)
{
    double variance = (double)(count * (count - 1) * (2 * count + 5)) / 18;
    int score = 0;

    for (size_t i = 0; i < count; i++) {
        for (size_t k = 0; k < i; k++) {
            score += (points[i].value > points[k].value) - (points[i].value < points[k].value);
        }
    }
    return score > DEVIATIONS_MIN * sqrt(variance);
}

static nanos median_slope(const struct trend_point *points, size_t count)
{
    int64_t slopes[TREND_POINTS_MAX * (TREND_POINTS_MAX - 1) / 2];
    size_t pairs = 0;

    for (size_t i = 0; i < count; i++) {
        for (size_t k = 0; k < i; k++) {
            slopes[pairs++] = (int64_t)((double)(points[i].value - points[k].value) /
                                        (double)(points[i].at - points[k].at) * NANOS_PER_S);
        }
    }
    stats_sort(slopes, pairs);
    return stats_rank(slopes, pairs, 500);
}

/* Is the last eighth flat, or does it only fall? Are the last two back in the lower half? */
static bool is_over(const struct trend_point *points, size_t count, nanos growth)
{
    const struct trend_point *last = &points[count - 1];
    const struct trend_point *from = last - count / 8;
    nanos lowest = last->value;
    nanos highest = last->value;
    bool only_falls = last - from >= FALLS_FROM;
    size_t higher = 0;

    for (const struct trend_point *point = from; point < last; point++) {
        lowest = nanos_min(lowest, point->value);
        highest = nanos_max(highest, point->value);
        only_falls &= point[1].value < point->value;
    }
    for (size_t i = 0; i < count; i++) {
        higher += points[i].value > nanos_max(last->value, last[-1].value);
    }
    double expected = (double)growth * (double)(last->at - from->at) / NANOS_PER_S;

    return only_falls || 2 * higher >= count ||
           (double)(highest - lowest) * (double)UNEVENNESS < expected;
}

nanos trend_growth(const struct trend_point *points, size_t count)
{
    CHECK(count <= TREND_POINTS_MAX);
    if (count < TREND_POINTS_MIN || !rises_beyond_chance(points, count)) {
        return 0;
    }
    size_t half = count / 2;
    nanos growth = median_slope(points, count);
    nanos least = nanos_min(median_slope(points, half), median_slope(points + half, count - half));

    return least < growth / UNEVENNESS || is_over(points, count, growth) ? 0 : growth;
}
