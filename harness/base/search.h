/* Binary search by time: how many items of a sorted array are before it, which is also the place of
   the first one that is not. */
#ifndef BASCULE_BASE_SEARCH_H
#define BASCULE_BASE_SEARCH_H

#include "base/nanos.h"

#include <stddef.h>

/* Each item has `size` bytes, and its time after `offset` of them. items: may be nullptr if there
   are none. */
static inline size_t search_before(const void *items, size_t size, size_t offset, size_t count,
                                   nanos at)
{
    size_t low = 0;
    size_t high = count;
    while (low < high) {
        size_t middle = low + (high - low) / 2;
        const void *time = (const char *)items + middle * size + offset;
        if (*(const nanos *)time < at) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low;
}

/* COUNT_BEFORE(requests, request_count, due, at): how many requests have a `due` before `at`. */
#define COUNT_BEFORE(items, count, member, at)                                                     \
    search_before((items), sizeof *(items), offsetof(typeof(*(items)), member), (count), (at))
/* How many have it at that time or before. */
#define COUNT_UP_TO(items, count, member, at) COUNT_BEFORE(items, count, member, nanos_add((at), 1))

#endif
