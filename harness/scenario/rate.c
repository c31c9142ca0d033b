#include "scenario/rate.h"

/* An area is a rate, in millionths of a request a second, times nanoseconds. */
__extension__ typedef __int128 area;

static const int64_t one_request = RATIO_ONE * NANOS_PER_S;

/* Rounds down also below zero. The divisor is above 0. */
static int64_t floor_divide(area dividend, area divisor)
{
    area quotient = dividend / divisor;

    return (int64_t)(quotient * divisor > dividend ? quotient - 1 : quotient);
}

/* Returns the area of the first `time` since a change began, before which the rate was `from`. */
static area area_since(const struct rate_change *change, area from, nanos time)
{
    area ramp = nanos_min(time, change->over);
    area changed_for = time - ramp + (ramp > 0 ? ramp * ramp / change->over / 2 : 0);

    return from * time + (change->rate_micro - from) * changed_for;
}

static area area_until(const struct traffic *traffic, nanos time)
{
    area rate = traffic->rate_micro;
    area sum = rate * time;

    for (size_t i = 0; i < traffic->change_count && traffic->changes[i].at < time; i++) {
        const struct rate_change *change = &traffic->changes[i];
        sum += area_since(change, rate, time - change->at) - rate * (time - change->at);
        rate = change->rate_micro;
    }
    return sum;
}

/* Halves the ramp until it is known how much of it has that area. */
static nanos time_in_ramp(const struct rate_change *change, area from, area wanted)
{
    nanos low = 0;
    nanos high = change->over;

    while (high - low > 1) {
        nanos middle = low + (high - low) / 2;
        if (area_since(change, from, middle) <= wanted) {
            low = middle;
        } else {
            high = middle;
        }
    }
    return low;
}

/* Returns the last time until which the area is at most that. */
static nanos time_of(const struct traffic *traffic, area left)
{
    area rate = traffic->rate_micro;
    nanos steady_from = 0;

    for (size_t i = 0; i < traffic->change_count; i++) {
        const struct rate_change *change = &traffic->changes[i];
        area steady = rate * (change->at - steady_from);
        if (left < steady) {
            break;
        }
        area ramp = area_since(change, rate, change->over);
        if (left < steady + ramp) {
            return change->at + time_in_ramp(change, rate, left - steady);
        }
        left -= steady + ramp;
        rate = change->rate_micro;
        steady_from = change->at + change->over;
    }
    return steady_from + floor_divide(left, rate);
}

nanos rate_due(const struct traffic *traffic, int64_t number)
{
    return time_of(traffic, (area)number * one_request);
}

int64_t rate_first_from(const struct traffic *traffic, nanos time)
{
    return -floor_divide(-area_until(traffic, time), one_request);
}

nanos rate_span(const struct traffic *traffic, nanos from, size_t requests)
{
    if (traffic->change_count == 0) {
        return traffic->rate_micro == 0 ? 0 : time_of(traffic, (area)requests * one_request);
    }
    return time_of(traffic, area_until(traffic, from) + (area)requests * one_request) - from;
}

nanos rate_resolution(const struct traffic *traffic)
{
    uint64_t lowest = traffic->rate_micro;

    for (size_t i = 0; i < traffic->change_count; i++) {
        lowest = traffic->changes[i].rate_micro < lowest ? traffic->changes[i].rate_micro : lowest;
    }
    return lowest == 0 ? 0 : one_request / (int64_t)lowest;
}

nanos rate_next_rise(const struct traffic *traffic, nanos from)
{
    uint64_t before = traffic->rate_micro;

    for (size_t i = 0; i < traffic->change_count; i++) {
        if (traffic->changes[i].rate_micro > before && traffic->changes[i].at >= from) {
            return traffic->changes[i].at;
        }
        before = traffic->changes[i].rate_micro;
    }
    return NANOS_NEVER;
}
