/* How far a stream, or the figure of a page, fell behind its pace. A part of measure.h. */
#ifndef BASCULE_CORE_MEASURE_LAG_H
#define BASCULE_CORE_MEASURE_LAG_H

#include "base/nanos.h"

struct lag {
    nanos most, at_end;
};

#endif
