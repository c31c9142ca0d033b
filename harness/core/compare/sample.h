/* What a few runs say about a figure: the median with its interval, and how far two samples lie
   apart. INFINITY stands for "never": above every number, and equal to itself. Pure. */
#ifndef BASCULE_CORE_COMPARE_SAMPLE_H
#define BASCULE_CORE_COMPARE_SAMPLE_H

#include "base/arena.h"

#include <float.h>
#include <stddef.h>

/* Is it INFINITY or -INFINITY? */
static inline bool sample_is_infinite(double value)
{
    return value > DBL_MAX || value < -DBL_MAX;
}

/* Sorted. */
struct sample {
    const double *values;
    size_t count;
};

/* A sorted copy in the arena. No NaN. */
struct sample sample_of(struct arena *arena, const double *values, size_t count);

bool sample_equal(struct sample a, struct sample b);

/* Count above 0. If it is even, the middle between the two values in the middle. */
double sample_median(struct sample sample);

/* Count above 0. INFINITY if any value is. */
double sample_mean(struct sample sample);

/* In at least 95 of 100 cases the median of whatever the sample was taken from lies in this
   interval. Source: W. J. Conover, Practical Nonparametric Statistics, 3rd edition, 3.2. */
struct sample_interval {
    double low, high;
    bool known; /* false below 6 values: not even all of them make 95 % */
};
struct sample_interval sample_median_interval(struct sample sample);

/* How much does b lie above a? The estimate of Hodges and Lehmann is the median of all differences
   between a value of b and one of a; "never" minus "never" is 0. Source: J. L. Hodges and E. L.
   Lehmann, Estimates of Location Based on Rank Tests,
   1963. Thinned evenly to at most SAMPLE_SHIFT_MAX values of each. */
#define SAMPLE_SHIFT_MAX 1000
double sample_shift(struct arena *scratch, struct sample a, struct sample b);

/* The ratio a / b that `part` of all pairs do not exceed. 0 if any value is "never", or not above
   0. Thinned as above. */
double sample_ratio(struct arena *scratch, struct sample a, struct sample b, double part);

#endif
