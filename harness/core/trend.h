/* Do times rise steadily, behind their scatter? Pure. */
#ifndef BASCULE_CORE_TREND_H
#define BASCULE_CORE_TREND_H

#include "base/nanos.h"

#include <stddef.h>

enum { TREND_POINTS_MIN = 10, TREND_POINTS_MAX = 48 };

struct trend_point {
    nanos at;
    nanos value;
};

/* Returns by how much the values rise a second. That is 0 if there are too few, if chance explains
   the rise, if it is a single step, or if it is over. Each point has to be later than the one
   before. */
nanos trend_growth(const struct trend_point *points, size_t count);

#endif
