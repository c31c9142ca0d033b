/* A value is surely there by the first end of its accesses, and is still there at their last start.
   Two values clash if each was there before the other's last start, and a history is linearizable
   exactly if none do and no read ended before its write began (Gibbons and Korach, "Testing Shared
   Memories", 1997). With values sorted by their first ends, each needs to be compared only with its
   successor: the next one that has an access which began after its own first end.

       write 1  |--|                        1 is there by 3, and is read at 12;
       write 2        |--|                  2 began at 6, after 3, and is there by 9.
       read 1               |--|            The read is stale by 12 - 9.
                0  3  6  9  12 */
#include "core/measure/register/order.h"

#define LONG_AGO (INT64_MIN / 4)

/* Accesses and zones are counted from 1 here, and 0 is none. */
struct zone {
    uint32_t write;
    uint32_t
        first; /* the access that ended first; none: the value was never seen, or is "nothing" */
    uint32_t last_read; /* the one that began last */
    uint32_t next;      /* zone of the same key, by first ends */
    uint32_t successor;
};

struct ordering {
    const struct register_history *history;
    struct zone *zones; /* one for the "nothing" of each key, then one a value */
    struct register_order order;
};

static const struct register_access *access_at(const struct ordering *o, uint32_t number)
{
    return &o->history->accesses[number - 1];
}

static nanos start_of(const struct ordering *o, uint32_t access)
{
    return access == 0 ? LONG_AGO : access_at(o, access)->start;
}

static nanos first_end(const struct ordering *o, uint32_t zone)
{
    return o->zones[zone].first == 0 ? LONG_AGO : access_at(o, o->zones[zone].first)->end;
}

static nanos last_start(const struct ordering *o, uint32_t zone, nanos allowed)
{
    return nanos_max(start_of(o, o->zones[zone].write),
                     start_of(o, o->zones[zone].last_read) - allowed);
}

/* Returns 0 if nobody had begun to write that value under that key. */
static uint32_t zone_of(const struct ordering *o, const struct register_access *access)
{
    if (access->value >= o->history->values) {
        return access->value == REGISTER_NOTHING ? 1 + access->key : 0;
    }
    uint32_t zone = (uint32_t)(1 + o->history->keys + access->value);
    uint32_t write = o->zones[zone].write;

    return write != 0 && access_at(o, write)->key == access->key &&
                   start_of(o, write) <= access->end
               ? zone
               : 0;
}

/* Accesses come by their ends, so values appear in the order of their first ends. */
static void find_zones(struct ordering *o, struct arena *scratch)
{
    const struct register_history *history = o->history;
    uint32_t *tails = ARENA_ARRAY(scratch, uint32_t, history->keys + 1);

    for (uint32_t i = 1; i <= history->count; i++) {
        if (access_at(o, i)->is_write) {
            o->zones[1 + history->keys + access_at(o, i)->value].write = i;
        }
    }
    for (uint32_t i = 1; i <= history->count; i++) {
        const struct register_access *access = access_at(o, i);
        uint32_t number = zone_of(o, access);
        struct zone *zone = &o->zones[number];
        if (number == 0 || access->is_open) {
            continue;
        }
        if (zone->first == 0 && zone->write != 0) {
            zone->first = i;
            o->zones[tails[access->key] != 0 ? tails[access->key] : 1 + access->key].next = number;
            tails[access->key] = number;
        }
        if (!access->is_write && access->start > start_of(o, zone->last_read)) {
            zone->last_read = i;
        }
    }
}

/* Where the two writes may have come in either order, the milder reading counts. */
static void weigh(struct ordering *o, uint32_t older, uint32_t newer)
{
    nanos age = start_of(o, o->zones[older].last_read) - first_end(o, newer);
    nanos other_age = start_of(o, o->zones[newer].last_read) - first_end(o, older);
    bool turns = start_of(o, o->zones[newer].write) <= first_end(o, older) && other_age < age;

    if ((turns ? other_age : age) > o->order.staleness) {
        o->order.staleness = turns ? other_age : age;
        o->order.read = access_at(o, o->zones[turns ? newer : older].last_read);
        o->order.newer = access_at(o, o->zones[turns ? older : newer].first);
    }
}

/* Finds all successors as if each read had begun earlier by `allowed`. */
static void sweep(struct ordering *o, nanos allowed)
{
    for (uint32_t key = 1; key <= o->history->keys; key++) {
        uint32_t ahead = key;
        for (uint32_t zone = key; zone != 0; zone = o->zones[zone].next) {
            while (ahead == zone ||
                   (ahead != 0 && last_start(o, ahead, allowed) <= first_end(o, zone))) {
                ahead = o->zones[ahead].next;
            }
            o->zones[zone].successor = ahead;
            if (ahead != 0) {
                weigh(o, zone, ahead);
            }
        }
    }
}

static void count_stale(struct ordering *o)
{
    for (uint32_t i = 1; i <= o->history->count; i++) {
        const struct register_access *access = access_at(o, i);
        uint32_t zone = zone_of(o, access);
        uint32_t successor = o->zones[zone].successor;

        o->order.ages[i - 1] =
            successor == 0 ? 0 : nanos_max(access->start - first_end(o, successor), 0);
        o->order.is_stale[i - 1] = zone == 0 || o->order.ages[i - 1] > 0;
        o->order.stale_reads += o->order.is_stale[i - 1];
        if (zone == 0 && o->order.staleness != NANOS_NEVER) {
            o->order.staleness = NANOS_NEVER;
            o->order.read = access;
            o->order.newer = nullptr;
        }
    }
}

struct register_order register_order_judge(struct arena *scratch,
                                           const struct register_history *history)
{
    struct ordering o = {
        .history = history,
        .order = {.is_stale = ARENA_ARRAY(scratch, bool, history->count + 1),
                  .ages = ARENA_ARRAY(scratch, nanos, history->count + 1)},
        .zones = ARENA_ARRAY(scratch, struct zone, 1 + history->keys + history->values),
    };

    find_zones(&o, scratch);
    sweep(&o, 0);
    count_stale(&o);
    /* A mild clash with the successor may hide a worse one with a value behind it. */
    for (nanos allowed = 0; allowed < o.order.staleness && o.order.staleness != NANOS_NEVER;) {
        allowed = o.order.staleness;
        sweep(&o, allowed);
    }
    return o.order;
}
