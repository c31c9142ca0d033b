/* Exact order statistics of integer samples, and one exact test. Pure. */
#ifndef BASCULE_CORE_STATS_H
#define BASCULE_CORE_STATS_H

#include <stddef.h>
#include <stdint.h>

void stats_sort(int64_t *samples, size_t count);

/* Nearest rank: the smallest sample such that at least per_mille / 1000 of all are not above it.
   samples sorted, count above 0, per_mille 0..1000 (0: the smallest). */
int64_t stats_rank(const int64_t *samples, size_t count, unsigned per_mille);

/* Orders the samples only so far that stats_rank is right for these ranks, which must rise. */
void stats_settle(int64_t *samples, size_t count, const unsigned *per_milles, size_t ranks);

/* How many samples are below the bound? They have to be sorted. */
size_t stats_below(const int64_t *samples, size_t count, int64_t bound);
/* Is that one of the samples? They have to be sorted. */
bool stats_contains(const int64_t *samples, size_t count, int64_t sample);

/* Some of `all` things are marked, and `drawn` of them are taken blindly: how probable is it that
   no fewer than `at_least` of these are marked? Hypergeometric, to 12 digits or so. */
double stats_draw_chance(size_t all, size_t marked, size_t drawn, size_t at_least);

#endif
