/* Did what a stream is for stay away, while what had always come beside it went on?

     price ping price ping price ping ┤ fault ├ ping      ping      ping      ping price

   Pings are usual here, and keep every bound on silence. So the pace of the rest is looked at by
   itself. docs/metrics.md, "Streams". */
#include "core/measure/streams/streams.h"

/* Of events that come at random, one gap in 1,000 is so many times the longest of ten before it. */
enum { LULLS_MAX = 4, STEADY_FROM = 4 /* gaps, if they are much alike */ };

enum { PARTS_MAX = 18 };

/* Some of the events of a stream that are no heartbeats. With neither member, all of them. */
struct stream_part {
    bool is_numbered;
    const struct event *example; /* of their kind */
};

static bool is_in(struct stream_part part, const struct event *event)
{
    return !event->stream.is_heartbeat && (!part.is_numbered || event->stream.number > 0) &&
           (part.example == nullptr || measure_streams_is_like(part.example, event));
}

struct stream_parts {
    struct stream_part items[PARTS_MAX];
    size_t count;
};

static bool is_known(const struct stream_parts *parts, const struct event *event)
{
    const struct stream_part own = {.example = event};

    for (size_t i = 0; i < parts->count; i++) {
        struct stream_part part = parts->items[i];
        if (part.example != nullptr && is_in(part, event) && is_in(own, part.example)) {
            return true;
        }
    }
    return event->stream.is_heartbeat;
}

/* Nobody knows which kind is what the stream is for, so each kind of the past is a part. */
static struct stream_parts find_parts(const struct event_list *all, nanos until)
{
    struct stream_parts parts = {.items = {{.is_numbered = false}, {.is_numbered = true}},
                                 .count = 2};

    for (size_t i = 0; i < all->count && all->events[i]->at < until && parts.count < PARTS_MAX;
         i++) {
        if (!is_known(&parts, all->events[i])) {
            parts.items[parts.count++].example = all->events[i];
        }
    }
    return parts;
}

/* How the events of a part came in the past. */
struct part_pace {
    nanos gaps;
    nanos lull; /* the longest of them */
    nanos last;
    bool is_steady;
};

static bool is_all(struct stream_part part)
{
    return !part.is_numbered && part.example == nullptr;
}

static struct part_pace pace_of(const struct caller *caller, struct stream_part part, nanos until)
{
    const struct event_list *all = &caller->events;
    struct part_pace pace = {.gaps = -1};
    nanos first = NANOS_NEVER;

    for (size_t i = 0; i < all->count && all->events[i]->at < until; i++) {
        if (is_in(part, all->events[i])) {
            nanos gap = measure_streams_usual_gap(caller, pace.last, all->events[i]->at);
            pace.lull = ++pace.gaps > 0 ? nanos_max(pace.lull, gap) : 0;
            pace.last = all->events[i]->at;
            first = nanos_min(first, pace.last);
        }
    }
    if (pace.gaps >= (is_all(part) ? REGULAR_EVENTS - 1 : STEADY_FROM) &&
        all->events[all->count - 1]->at >= until) {
        pace.lull = nanos_max(pace.lull, until - pace.last);
        /* A snapshot that comes at once has no pace. */
        pace.is_steady =
            pace.last - first >=
            (pace.gaps >= QUIET_REQUESTS ? 2 * pace.lull : pace.gaps * pace.lull * 3 / 4);
    }
    return pace;
}

static void find_absence(struct measure_state *m, uint32_t index, const struct stream_parts *parts,
                         struct stream_part part, nanos until)
{
    const struct event_list *all = &m->callers[index].events;
    const struct part_pace pace = pace_of(&m->callers[index], part, until);
    struct stream_oddities *ret = &m->ret->streams;
    nanos last = pace.last;
    size_t others = 0;
    /* Long after a fault, a new kind in its place is the next stage of a job. */
    bool has_moved_on = false;

    for (size_t i = measure_events_before(all, (struct moment){.at = until});
         pace.is_steady && i < all->count; i++) {
        nanos gap = all->events[i]->at - last;
        bool has_come = is_in(part, all->events[i]);
        if (others > 0 && gap > LULLS_MAX * pace.lull) {
            bool is_prompt =
                measure_streams_comes_of_a_fault(m, &m->callers[index], nanos_max(last, until));
            if ((is_prompt || (pace.gaps >= QUIET_REQUESTS && !has_moved_on)) &&
                !m->scenario->traffic.streams[m->callers[index].entry].takes_any_kind) {
                ret->by_other_kinds.gap = nanos_max(ret->by_other_kinds.gap, gap);
                ret->by_other_kinds.put_off =
                    nanos_max(ret->by_other_kinds.put_off,
                              all->events[i]->at - all->events[i - others]->at - pace.lull);
            }
            ret->has_run_dry |= is_prompt && is_all(part) && pace.gaps >= STEADY_FROM &&
                                !has_come && others >= REGULAR_EVENTS && i + 1 == all->count;
        }
        has_moved_on = !has_come && (has_moved_on || !is_known(parts, all->events[i]));
        others = has_come ? 0 : others + 1;
        last = has_come ? all->events[i]->at : last;
    }
}

void measure_stream_substance_fill(struct measure_state *m)
{
    for (uint32_t i = 0; i < m->caller_count; i++) {
        nanos until = measure_streams_usual_until(m, &m->callers[i].events);
        const struct stream_parts parts = find_parts(&m->callers[i].events, until);
        for (size_t k = 0; k < parts.count; k++) {
            find_absence(m, i, &parts, parts.items[k], until);
        }
    }
}
