/* What a server says only while it starts must not become usual, or a standby may say it for good.

     loading loading price loading price price price price price ┤ fault ├ loading loading
     ├───────── start-up ────────┤├────────── the past ──────────┤

   docs/metrics.md, "Streams". */
#include "core/measure/streams/streams.h"

enum { SORTS_MAX = 16, CEASED_AFTER = 10 /* times the longest wait for such a message */ };

/* Messages of the past that are alike. */
struct message_sort {
    size_t last;
    nanos lull;
};

static bool are_alike(const struct event *a, const struct event *b)
{
    return a->stream.family == b->stream.family && a->stream.traits == b->stream.traits &&
           a->stream.is_heartbeat == b->stream.is_heartbeat &&
           (a->stream.number > 0) == (b->stream.number > 0);
}

/* Returns how many messages came up to the last of a sort that ceased in the warm-up. */
static size_t count_start_up(const struct measure_state *m, const struct event_list *all)
{
    const size_t past =
        measure_events_before(all, (struct moment){.at = measure_streams_usual_until(m, all)});
    struct message_sort sorts[SORTS_MAX] = {{0}};
    size_t sort_count = 0;
    size_t count = 0;

    for (size_t i = 0; i < past; i++) {
        size_t k = 0;
        while (k < sort_count && !are_alike(all->events[sorts[k].last], all->events[i])) {
            k++;
        }
        if (k < SORTS_MAX) {
            sort_count += k == sort_count;
            sorts[k].lull =
                nanos_max(sorts[k].lull, all->events[i]->at - all->events[sorts[k].last]->at);
            sorts[k].last = i;
        }
    }
    for (size_t k = 0; k < sort_count; k++) {
        const nanos at = all->events[sorts[k].last]->at;
        if (at < 0 && sorts[k].last >= count && sorts[k].last + QUIET_REQUESTS < past &&
            all->events[past - 1]->at - at > CEASED_AFTER * sorts[k].lull) {
            count = sorts[k].last + 1;
        }
    }
    return count;
}

struct caller measure_streams_after_start_up(const struct measure_state *m, struct caller caller)
{
    for (size_t count = count_start_up(m, &caller.messages); count > 0; count--) {
        if (caller.events.count > 0 && caller.events.events[0] == caller.messages.events[0]) {
            caller.events = (struct event_list){caller.events.events + 1, caller.events.count - 1};
        }
        caller.messages =
            (struct event_list){caller.messages.events + 1, caller.messages.count - 1};
    }
    return caller;
}

void measure_streams_compare_messages(const struct measure_state *m)
{
    struct measure_state started = *m;

    started.callers = ARENA_ARRAY(m->scratch, struct caller, m->caller_count + 1);
    for (uint32_t i = 0; i < m->caller_count; i++) {
        started.callers[i] = measure_streams_after_start_up(m, m->callers[i]);
    }
    measure_stream_kinds_fill(&started);
    measure_stream_variety_fill(&started);
    measure_stream_siblings_fill(&started);
    measure_stream_heartbeats_fill(&started);
    measure_stream_errors_fill(&started);
    measure_stream_substance_fill(&started);
}
