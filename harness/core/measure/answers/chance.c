/* Did answers of unusual kinds become more frequent since the first fault, or may that be chance?

   A server may have honest 404s, and nobody says how many. So nothing is assumed about their share
   except that it does not change, and then every order of the answers is as probable as any other.
   Four questions are asked; together they are wrong with a probability of at most `level`:

   - Growth: is their share larger since the fault, by more than 1 %? If 50 answers came before the
     fault and 450 since, and 3 of the 500 are 404s that all came since, chance explains it: it is
     so in 73 of 100 runs. If 65 of the 500 are, and all came since, it is so in 1 of 1,570.
   - In a row: how many came directly one after the other? Say 10 in a row since the fault, while 5
     answers before it and 35 others since were right. The chance that the next answer is unusual is
     taken as (1 + seen) / (10 + others), as if ten more answers had been seen and one of them been
     unusual (Laplace's rule of succession, with a guess for the time when nothing is known). That
     makes 1/50 * 2/51 * ... * 10/59 for each of the 36 places at which the row may begin: 1 in 1.7
     billion. But so the rows of several failovers would vouch for each other. Hence ten in a row
     are never chance, unless more than a tenth of the answers before the fault were unusual.
   - In a heap: how many are there among any 20, 40, 80 ... successive answers? If one of three
     nodes that take turns is wrong for 2 s, no two come in a row, and they are few in a long run,
     but 27 of 80 where 33 of 900 are.
   - Out of peace: were the last answers before the fault all usual, for longer than chance
     explains? A server that says 404 until it has its data has many before the fault, but none in
     the last second. If they come back, callers have lost something.

   Growth, heaps and peace are exact (hypergeometric). The chance of a heap is that of one place
   times the number of places. tests/unit/measure/test_answers_chance.c tries all of it on
   sound runs. */
#include "core/measure/answers/answers.h"

#include "core/stats.h"

/* How the level is shared out. */
#define GROWTH_PART 0.2
#define ROW_PART    0.5
#define HEAP_PART   0.2
#define PEACE_PART  0.1

/* A smaller growth does not count. */
#define LEAST_GROWTH 0.01

#define GUESSED_ANSWERS 10.0
#define GUESSED_UNUSUAL 1.0

enum { HEAP_LEAST = 20, CERTAIN_ROW = 10, HONEST_ONE_IN = 10 };

struct tally {
    const struct series *series;
    uint32_t kinds;
    size_t since;  /* answers since the fault */
    size_t before; /* of the kinds, before it */
    size_t found;  /* of the kinds, all together */
};

static bool is_of(const struct tally *tally, size_t place)
{
    return (tally->kinds >> tally->series->kinds[place] & 1) != 0;
}

static struct tally count_kinds(const struct series *series, uint32_t kinds)
{
    struct tally tally = {
        .series = series, .kinds = kinds, .since = series->count - series->before};

    for (size_t i = 0; i < series->count; i++) {
        bool is_found = is_of(&tally, i);
        tally.found += is_found;
        tally.before += is_found && i < series->before;
    }
    return tally;
}

static double share_since(const struct tally *tally)
{
    return (double)(tally->found - tally->before) / (double)tally->since;
}

static bool has_grown(const struct tally *tally, double level)
{
    const struct series *series = tally->series;
    double before = series->before == 0 ? 0 : (double)tally->before / (double)series->before;

    return share_since(tally) > before + LEAST_GROWTH &&
           stats_draw_chance(series->count, tally->found, tally->since,
                             tally->found - tally->before) <= level;
}

static bool has_ended_peace(const struct tally *tally, double level)
{
    size_t count = tally->series->count;
    size_t peace = 0;

    while (peace < tally->series->before && !is_of(tally, tally->series->before - peace - 1)) {
        peace++;
    }
    return share_since(tally) > LEAST_GROWTH &&
           stats_draw_chance(count, count - tally->found, peace, peace) <= level;
}

static size_t longest_row(const struct tally *tally)
{
    size_t longest = 0;
    size_t row = 0;

    for (size_t i = tally->series->before; i < tally->series->count; i++) {
        row = is_of(tally, i) ? row + 1 : 0;
        longest = row > longest ? row : longest;
    }
    return longest;
}

static bool is_in_a_row(const struct tally *tally, double level)
{
    size_t row = longest_row(tally);
    double others = (double)(tally->series->count - row);
    double seen = (double)(tally->found - row);
    double chance = (double)(tally->since - row + 1);

    if (row >= CERTAIN_ROW && tally->before * HONEST_ONE_IN <= tally->series->before) {
        return true;
    }
    for (size_t i = 0; i < row && chance > 0; i++) {
        chance *= (GUESSED_UNUSUAL + seen + (double)i) / (GUESSED_ANSWERS + others + (double)i);
    }
    return row > 1 && chance <= level;
}

/* The most in any `width` successive answers since the fault. */
static size_t highest_heap(const struct tally *tally, size_t width)
{
    size_t highest = 0;
    size_t heap = 0;

    for (size_t i = 0; i < tally->since; i++) {
        size_t place = tally->series->before + i;
        heap += is_of(tally, place);
        heap -= i >= width && is_of(tally, place - width);
        highest = heap > highest ? heap : highest;
    }
    return highest;
}

static bool is_in_a_heap(const struct tally *tally, double level)
{
    size_t widths = 0;

    for (size_t width = HEAP_LEAST; width < tally->since; width *= 2) {
        widths++;
    }
    for (size_t width = HEAP_LEAST; width < tally->since; width *= 2) {
        double places = (double)(tally->since - width + 1);
        double chance = stats_draw_chance(tally->series->count, tally->found, width,
                                          highest_heap(tally, width));
        if (places * chance <= level / (double)widths) {
            return true;
        }
    }
    return false;
}

bool measure_answers_have_grown(const struct series *series, uint32_t kinds, double level)
{
    struct tally tally = count_kinds(series, kinds);

    /* A single answer proves nothing, however late it comes. */
    return tally.found - tally.before > 1 &&
           (has_grown(&tally, level * GROWTH_PART) || is_in_a_row(&tally, level * ROW_PART) ||
            is_in_a_heap(&tally, level * HEAP_PART) || has_ended_peace(&tally, level * PEACE_PART));
}

bool measure_answers_have_returned(const struct series *series, uint32_t kinds, double level)
{
    struct tally tally = count_kinds(series, kinds);

    return tally.found - tally.before > 1 && has_ended_peace(&tally, level * PEACE_PART);
}

/* After 20 answers without one of them, no share below a third is beyond chance, however long it
   lasts. So here it is assumed that a sound server has at most one in ten. */
bool measure_answers_are_new_and_many(const struct series *series, uint32_t kinds, double level)
{
    enum { BEFORE_MIN = 15, ENDLESS = 1000 };
    struct tally tally = count_kinds(series, kinds);

    return series->before >= BEFORE_MIN && tally.before == 0 && tally.found > 1 &&
           stats_draw_chance(tally.since * ENDLESS * HONEST_ONE_IN, tally.since * ENDLESS,
                             tally.since, tally.found) <= level;
}
