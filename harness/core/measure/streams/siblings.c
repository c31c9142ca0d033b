/* The past of a stream may be too short to learn its kinds from, or as bad as the rest. Then other
   streams of its entry tell what it should have had, or else its earlier openings:

     at node a   {"price":7}           {"price":8}           {"price":8}
     at node b   {"state":"waiting"}   {"state":"waiting"}   {"state":"waiting"}

   docs/metrics.md, "Streams". */
#include "core/measure/streams/streams.h"

enum { EXAMPLES_MAX = 16 };

struct examples {
    const struct event *events[EXAMPLES_MAX];
    size_t count;
};

/* The last of the first `count` messages that are no heartbeats. */
static struct examples take_examples(const struct event_list *messages, size_t count)
{
    struct examples examples = {.count = 0};

    while (count-- > 0 && examples.count < EXAMPLES_MAX) {
        if (!messages->events[count]->stream.is_heartbeat) {
            examples.events[examples.count++] = messages->events[count];
        }
    }
    return examples;
}

/* Are there enough messages from that one on, and is none of them like an example? A feed may have
   too many types for any to come twice, so that the type counts as one trait among others. */
static bool are_all_unlike(const struct examples *examples, const struct event_list *messages,
                           size_t first)
{
    for (size_t i = first; i < messages->count; i++) {
        const struct event *event = messages->events[i];
        for (size_t k = 0; !event->stream.is_heartbeat && k < examples->count; k++) {
            if (measure_streams_has_traits(examples->events[k]->stream.traits,
                                           event->stream.traits)) {
                return false;
            }
        }
    }
    return examples->count > 0 && messages->count >= first + REGULAR_EVENTS;
}

static bool has_unlike_sibling(const struct caller *siblings, size_t count)
{
    struct examples best = {.count = 0};

    for (size_t i = 0; i < count && best.count < EXAMPLES_MAX; i++) {
        const struct examples own =
            take_examples(&siblings[i].messages, siblings[i].messages.count);
        best = own.count > best.count ? own : best;
    }
    for (size_t i = 0; best.count >= QUIET_REQUESTS && i < count; i++) {
        if (are_all_unlike(&best, &siblings[i].messages, 0)) {
            return true;
        }
    }
    return false;
}

static void compare_last_opening(struct measure_state *m, uint32_t index)
{
    const struct event_list *all = &m->callers[index].messages;
    size_t past = measure_events_before(all, (struct moment){.at = m->ret->first_fault});
    size_t first = all->count;

    while (first > 0 &&
           all->events[first - 1]->stream.opening == all->events[all->count - 1]->stream.opening) {
        first--;
    }
    const struct examples earlier = take_examples(all, first);
    if (past >= REGULAR_EVENTS || !are_all_unlike(&earlier, all, first)) {
        return;
    }
    nanos lasted = all->events[all->count - 1]->at - all->events[first]->at;
    m->ret->streams.is_mixed_otherwise = true;
    if (earlier.count >= QUIET_REQUESTS && measure_streams_is_too_long(m, index, lasted)) {
        m->ret->streams.ends_strange = true;
        m->ret->streams.strange = nanos_max(m->ret->streams.strange, lasted);
    }
}

void measure_stream_siblings_fill(struct measure_state *m)
{
    for (uint32_t i = 0; i < m->caller_count; i++) {
        const struct traffic_stream *entry = &m->scenario->traffic.streams[m->callers[i].entry];
        bool is_first = i == 0 || m->callers[i - 1].entry != m->callers[i].entry;
        if (entry->takes_any_kind) {
            continue;
        }
        if (is_first && has_unlike_sibling(&m->callers[i], entry->count)) {
            m->ret->streams.unlike_each_other = entry;
        }
        compare_last_opening(m, i);
    }
}
