/* When requests are due, at a rate that may change during the run. Pure, and in whole numbers.

     rate: [100/s, {at: 2s, rate: 400/s}, {at: 4s, rate: 100/s, over: 2s}]

     400/s          ┌─────────╮
     100/s  ────────┘          ╲______
            0 s     2 s       4 s    6 s

   Request n is due when the area below this line, from time 0 on, is n. So request 200 is due at
   2 s, 1,000 at 4 s and 1,500 at 6 s. Those of the warm-up have negative numbers. */
#ifndef BASCULE_SCENARIO_RATE_H
#define BASCULE_SCENARIO_RATE_H

#include "scenario/scenario.h"

/* Returns when the request of that number is due. The rate must be above 0. */
nanos rate_due(const struct traffic *traffic, int64_t number);
/* Returns the number of the first request that is due at that time or later. */
int64_t rate_first_from(const struct traffic *traffic, nanos time);
/* Returns how long it takes from that time on until so many more are due, or 0 without traffic. */
nanos rate_span(const struct traffic *traffic, nanos from, size_t requests);
/* Returns the time between two requests where the rate is lowest, or 0 without traffic. */
nanos rate_resolution(const struct traffic *traffic);
/* Returns when the rate begins to rise, at that time or later; or NANOS_NEVER. */
nanos rate_next_rise(const struct traffic *traffic, nanos from);

#endif
