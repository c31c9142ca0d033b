/* Did what a stream is for stay away, while what had always come beside it went on?

     price ping price ping price ping ┤ fault ├ ping      ping      ping      ping price

   Pings are usual here, and keep every bound on silence. So the pace of the rest is looked at by
   itself. docs/metrics.md, "Streams". */
#include "core/measure/parts.h"

/* Of events that come at random, one gap in 1,000 is so many times the longest of ten before it. */
enum { LULLS_MAX = 4, STEADY_FROM = 4 /* gaps, if they are much alike */ };

enum substance { NO_HEARTBEAT, NUMBERED, COMMONEST_TYPE, SUBSTANCES };

static bool is_substance(enum substance what, uint16_t commonest, const struct event *event)
{
    return !event->stream.is_heartbeat && (what != NUMBERED || event->stream.number > 0) &&
           (what != COMMONEST_TYPE || event->stream.family == commonest);
}

/* Finds the family that has a majority, if one has. Source: Boyer and Moore, MJRTY. */
static uint16_t commonest_family(const struct event_list *all, nanos until)
{
    uint16_t family = 0;
    size_t lead = 0;

    for (size_t i = 0; i < all->count && all->events[i]->at < until; i++) {
        if (!all->events[i]->stream.is_heartbeat) {
            family = lead == 0 ? all->events[i]->stream.family : family;
            lead = all->events[i]->stream.family == family ? lead + 1 : lead - 1;
        }
    }
    return family;
}

static void find_absence(struct measure_state *m, uint32_t index, enum substance what,
                         bool takes_any_kind)
{
    const struct event_list *all = &m->callers[index].events;
    nanos until = measure_streams_usual_until(m, all);
    uint16_t commonest = commonest_family(all, until);
    nanos first = NANOS_NEVER;
    nanos last = NANOS_NEVER;
    nanos lull = 0;
    nanos gaps = -1;
    size_t i = 0;

    for (; i < all->count && all->events[i]->at < until; i++) {
        if (is_substance(what, commonest, all->events[i])) {
            lull = ++gaps > 0 ? nanos_max(lull, all->events[i]->at - last) : 0;
            last = all->events[i]->at;
            first = nanos_min(first, last);
        }
    }
    if (gaps < STEADY_FROM || i == all->count) {
        return;
    }
    lull = nanos_max(lull, until - last);
    /* A snapshot that comes at once has no pace. */
    if (last - first < (gaps >= QUIET_REQUESTS ? 2 * lull : gaps * lull * 3 / 4)) {
        return;
    }
    for (size_t others = 0; i < all->count; i++) {
        nanos gap = all->events[i]->at - last;
        bool has_come = is_substance(what, commonest, all->events[i]);
        if (others >= REGULAR_EVENTS && gap > LULLS_MAX * lull &&
            measure_streams_comes_of_a_fault(m, &m->callers[index], nanos_max(last, until))) {
            m->ret->streams.padded_gap =
                nanos_max(m->ret->streams.padded_gap, takes_any_kind ? 0 : gap);
            m->ret->streams.has_run_dry |= what == NO_HEARTBEAT && !has_come && i + 1 == all->count;
        }
        others = has_come ? 0 : others + 1;
        last = has_come ? all->events[i]->at : last;
    }
}

void measure_stream_substance_fill(struct measure_state *m)
{
    for (uint32_t i = 0; i < m->caller_count; i++) {
        for (enum substance what = 0; what < SUBSTANCES; what++) {
            find_absence(m, i, what,
                         m->scenario->traffic.streams[m->callers[i].entry].takes_any_kind);
        }
    }
}
