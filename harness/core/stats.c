/* stats_sort is a radix exchange sort, in place and without recursion. Latencies are sorted for
   each run in a search of thousands, and qsort made those runs a quarter slower. Source: Knuth, The
   Art of Computer Programming, volume 3, algorithm 5.2.2R. */
#include "core/stats.h"

#include "base/check.h"
#include "base/search.h"

/* A term that is so much smaller than the sum changes no digit of it. */
#define NEGLIGIBLE 1e-18

enum {
    SMALL = 24, /* below this many samples insertion is faster */
    BITS = 64,
};

struct range {
    int64_t *samples;
    size_t count;
    int bit; /* the highest in which the samples may still differ */
};

/* Turns samples into unsigned numbers that have the same order. */
static uint64_t rising(int64_t sample)
{
    return (uint64_t)sample ^ (UINT64_C(1) << (BITS - 1));
}

static void insertion_sort(int64_t *samples, size_t count)
{
    for (size_t i = 1; i < count; i++) {
        int64_t sample = samples[i];
        size_t place = i;

        while (place > 0 && samples[place - 1] > sample) {
            samples[place] = samples[place - 1];
            place--;
        }
        samples[place] = sample;
    }
}

static bool is_sorted(const int64_t *samples, size_t count)
{
    for (size_t i = 1; i < count; i++) {
        if (samples[i - 1] > samples[i]) {
            return false;
        }
    }
    return true;
}

/* Brings the samples without the bit to the front, and returns how many they are. */
static size_t split(struct range range)
{
    uint64_t mask = UINT64_C(1) << range.bit;
    size_t low = 0;
    size_t high = range.count;

    while (low < high) {
        int64_t sample = range.samples[low];
        if ((rising(sample) & mask) == 0) {
            low++;
        } else {
            high--;
            range.samples[low] = range.samples[high];
            range.samples[high] = sample;
        }
    }
    return low;
}

static int highest_differing_bit(const int64_t *samples, size_t count)
{
    uint64_t differing = 0;

    for (size_t i = 1; i < count; i++) {
        differing |= rising(samples[i]) ^ rising(samples[0]);
    }
    return differing == 0 ? -1 : BITS - 1 - __builtin_clzll(differing);
}

void stats_sort(int64_t *samples, size_t count)
{
    struct range waiting[BITS + 1];
    size_t waiting_count = 0;

    if (is_sorted(samples, count)) {
        return;
    }
    waiting[waiting_count++] = (struct range){
        .samples = samples, .count = count, .bit = highest_differing_bit(samples, count)};
    while (waiting_count > 0) {
        struct range range = waiting[--waiting_count];

        while (range.count >= SMALL && range.bit >= 0) {
            size_t low = split(range);
            range.bit--;
            waiting[waiting_count++] = (struct range){
                .samples = range.samples + low, .count = range.count - low, .bit = range.bit};
            range.count = low;
        }
        insertion_sort(range.samples, range.bit >= 0 ? range.count : 0);
    }
}

static size_t place_of_rank(size_t count, unsigned per_mille)
{
    CHECK(count > 0 && per_mille <= 1000);
    /* ceil(count * per_mille / 1000) without a product that could overflow */
    size_t whole = count / 1000 * per_mille;
    size_t rest = (count % 1000 * per_mille + 999) / 1000;
    size_t rank = whole + rest;

    return rank == 0 ? 0 : rank - 1;
}

int64_t stats_rank(const int64_t *samples, size_t count, unsigned per_mille)
{
    return samples[place_of_rank(count, per_mille)];
}

/* Parts the samples at the pivot, and narrows the range to the side on which the place lies. */
static void narrow(int64_t *samples, int64_t pivot, ptrdiff_t place, ptrdiff_t *from,
                   ptrdiff_t *last)
{
    ptrdiff_t low = *from;
    ptrdiff_t high = *last;

    while (low <= high) {
        while (samples[low] < pivot) {
            low++;
        }
        while (samples[high] > pivot) {
            high--;
        }
        if (low <= high) {
            int64_t sample = samples[low];
            samples[low++] = samples[high];
            samples[high--] = sample;
        }
    }
    *from = high < place ? low : *from;
    *last = place < low ? high : *last;
}

/* Hoare's FIND (Algorithm 65, 1961), each time in what lies above the rank before. The pivots are
   scattered, since latencies that rise and fall again would make the middle one the worst. */
void stats_settle(int64_t *samples, size_t count, const unsigned *per_milles, size_t ranks)
{
    ptrdiff_t from = 0;
    uint32_t scatter = 0;

    for (size_t i = 0; i < ranks; i++) {
        ptrdiff_t place = (ptrdiff_t)place_of_rank(count, per_milles[i]);
        ptrdiff_t last = (ptrdiff_t)count - 1;
        while (from <= place && place <= last) {
            scatter += UINT32_C(0x9e3779b9);
            int64_t pivot =
                samples[from + (ptrdiff_t)(scatter * (uint64_t)(last - from + 1) >> 32)];
            narrow(samples, pivot, place, &from, &last);
        }
        from = place + 1;
    }
}

size_t stats_below(const int64_t *samples, size_t count, int64_t bound)
{
    return search_before(samples, sizeof(*samples), 0, count, bound);
}

bool stats_contains(const int64_t *samples, size_t count, int64_t sample)
{
    size_t place = stats_below(samples, count, sample);

    return place < count && samples[place] == sample;
}

/* How many of the drawn things may be marked? */
struct draw {
    double all, marked, drawn;
    double least, most;
    double usual; /* the most probable number */
};

static struct draw draw_of(size_t all, size_t marked, size_t drawn)
{
    struct draw draw = {.all = (double)all, .marked = (double)marked, .drawn = (double)drawn};

    draw.least = marked + drawn > all ? (double)(marked + drawn - all) : 0;
    draw.most = marked < drawn ? draw.marked : draw.drawn;
    draw.usual = (double)(size_t)((draw.drawn + 1) * (draw.marked + 1) / (draw.all + 2));
    if (draw.usual > draw.most) {
        draw.usual = draw.most;
    }
    if (draw.usual < draw.least) {
        draw.usual = draw.least;
    }
    return draw;
}

/* How much more probable k + 1 is than k. */
static double step_up(const struct draw *draw, double k)
{
    return (draw->marked - k) * (draw->drawn - k) /
           ((k + 1) * (draw->all - draw->marked - draw->drawn + k + 1));
}

/* Each probability is a multiple of that of the usual number, so that neither factorials nor
   logarithms are needed: they are summed from there to both sides until they vanish. */
double stats_draw_chance(size_t all, size_t marked, size_t drawn, size_t at_least)
{
    CHECK(marked <= all && drawn <= all);
    struct draw draw = draw_of(all, marked, drawn);
    double from = (double)at_least;
    double wanted = draw.usual >= from ? 1 : 0;
    double sum = 1;
    double term = 1;

    if (from > draw.most) {
        return 0;
    }
    /* NOLINTBEGIN(bugprone-float-loop-counter): they are whole numbers, and so exact. */
    for (double k = draw.usual; k < draw.most && term > 0; k++) {
        term *= step_up(&draw, k);
        sum += term;
        if (k + 1 >= from) {
            wanted += term;
            if (term < wanted * NEGLIGIBLE) {
                break;
            }
        }
    }
    term = 1;
    for (double k = draw.usual; k > draw.least && term > sum * NEGLIGIBLE; k--) {
        term /= step_up(&draw, k - 1);
        sum += term;
        wanted += k - 1 >= from ? term : 0;
    }
    /* NOLINTEND(bugprone-float-loop-counter) */
    return wanted / sum;
}
