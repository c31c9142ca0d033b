#include "base/alarms.h"

/* Most alarms are the next to ring when they are set. Such a one waits in front of the heap, which
   spares it the way to the top and another alarm the way back down. */
#define IN_FRONT SIZE_MAX

void alarms_init(struct alarms *alarms, struct arena *arena)
{
    *alarms = (struct alarms){.arena = arena};
}

static bool rings_before(const struct alarm *a, const struct alarm *b)
{
    return a->at != b->at ? a->at < b->at : a->sequence < b->sequence;
}

static void put(struct alarms *alarms, size_t place, struct alarm *alarm)
{
    alarms->heap[place - 1] = alarm;
    alarm->place = place;
}

/* Puts an alarm into a free place, or where it must stand above it ... */
static void rise(struct alarms *alarms, size_t place, struct alarm *alarm)
{
    while (place > 1 && rings_before(alarm, alarms->heap[place / 2 - 1])) {
        put(alarms, place, alarms->heap[place / 2 - 1]);
        place /= 2;
    }
    put(alarms, place, alarm);
}

/* ... or below it. */
static void sink(struct alarms *alarms, size_t place, struct alarm *alarm)
{
    for (size_t child = 2 * place; child <= alarms->count; child = 2 * place) {
        if (child < alarms->count && rings_before(alarms->heap[child], alarms->heap[child - 1])) {
            child++;
        }
        if (!rings_before(alarms->heap[child - 1], alarm)) {
            break;
        }
        put(alarms, place, alarms->heap[child - 1]);
        place = child;
    }
    put(alarms, place, alarm);
}

static void switch_off(struct alarms *alarms, struct alarm *alarm)
{
    if (alarm->place == IN_FRONT) {
        alarms->front = nullptr;
    } else {
        struct alarm *last = alarms->heap[--alarms->count];
        if (last != alarm) {
            rise(alarms, alarm->place, last);
            sink(alarms, last->place, last);
        }
    }
    alarm->place = 0;
}

static struct alarm *first_of(const struct alarms *alarms)
{
    return alarms->front != nullptr || alarms->count == 0 ? alarms->front : alarms->heap[0];
}

void alarms_set(struct alarms *alarms, struct alarm *alarm, nanos at)
{
    if (alarm->place != 0) {
        switch_off(alarms, alarm);
    }
    if (at == NANOS_NEVER) {
        return;
    }
    alarm->at = at;
    alarm->sequence = alarms->sets++;
    if (at < alarms_next(alarms)) {
        struct alarm *displaced = alarms->front;
        alarms->front = alarm;
        alarm->place = IN_FRONT;
        if (displaced == nullptr) {
            return;
        }
        alarm = displaced;
    }
    /* These are pointers. NOLINTNEXTLINE(bugprone-sizeof-expression) */
    ARENA_GROW(alarms->arena, alarms->heap, alarms->count, alarms->capacity);
    rise(alarms, ++alarms->count, alarm);
}

nanos alarms_next(const struct alarms *alarms)
{
    const struct alarm *first = first_of(alarms);
    return first == nullptr ? NANOS_NEVER : first->at;
}

struct alarm *alarms_take(struct alarms *alarms, nanos until)
{
    struct alarm *first = first_of(alarms);
    if (first == nullptr || first->at > until) {
        return nullptr;
    }
    switch_off(alarms, first);
    return first;
}
