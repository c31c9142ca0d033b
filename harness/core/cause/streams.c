/* Why was a stream silent, and why did it skip or repeat events? */
#include "core/cause/parts.h"

#include <inttypes.h>

/* One stream, as far as the journal has been read. */
struct followed_stream {
    const struct event *last; /* the newest event that its caller got */
    const struct event *end;  /* of its connection, if no other was opened since */
    nanos pause;              /* the longest so far between an end and the next opening */
    uint32_t openings;        /* since the last event */
    uint32_t greetings;       /* so many of its last events each came of a new opening */
    bool went_elsewhere;      /* since the last event */
};

/* Who has tried again and again waits longer each time, and may still be waiting at the end. */
static bool may_be_backing_off(const struct followed_stream *listener, nanos until)
{
    nanos tried_for = listener->openings >= 3 ? listener->end->at - listener->last->at : 0;

    return until - listener->end->at < nanos_max(3 * tried_for, 4 * listener->pause);
}

/* next: the event that ended the silence, nullptr if none did. A client that was only greeted time
   and again is not to blame. */
static void explain_silence(struct inquest *q, const struct followed_stream *listener,
                            const struct event *next)
{
    const struct event *last = listener->last;
    enum metric metric = q->missed->metric;
    nanos until = next != nullptr ? next->at : q->measurement->traffic_end;

    if ((metric != METRIC_STREAM_GAP && metric != METRIC_STREAM_SWITCHOVER &&
         metric != METRIC_SWITCHOVER) ||
        last == nullptr || until - last->at < q->target || listener->greetings >= 3) {
        return;
    }
    if (next == nullptr && listener->end != nullptr && listener->end->at <= until - q->target / 2 &&
        !may_be_backing_off(listener, until)) {
        cause_tell(q, CAUSE_STREAM_GIVEN_UP, nullptr,
                   "stream %" PRIu32 " ended at %s, and nothing followed in the %s that were left",
                   last->stream.stream, cause_time(q, listener->end->at),
                   cause_time(q, until - listener->end->at));
    } else if (!listener->went_elsewhere && (next == nullptr || next->node == last->node) &&
               q->scenario->node_count > 1 &&
               cause_blow_on(q, last->node, last->at, until) != nullptr &&
               (q->sees_attempts || cause_nodes_hit(q, last->at, until) == 1) &&
               (last->node != NODE_NONE || cause_blow_on(q, NODE_NONE, until - NANOS_PER_S,
                                                         last->at + NANOS_PER_S) != nullptr) &&
               until - last->at >
                   2 * scenario_stream(&q->scenario->traffic, last->stream.stream)->interval) {
        cause_tell(q, CAUSE_STREAM_STAYS, nullptr,
                   "stream %" PRIu32
                   " heard nothing from %s for %s, and nothing from another node either",
                   last->stream.stream, cause_node(q, last->node), cause_time(q, until - last->at));
    }
}

/* Does the connection of the event at that place bring the given number after all? */
static bool is_dropped_later(const struct inquest *q, size_t place, uint64_t number)
{
    const uint32_t stream = q->streams.items[place]->stream.stream;

    for (size_t i = place + 1; i < q->streams.count; i++) {
        const struct event *event = q->streams.items[i];
        if (event->stream.stream == stream &&
            (event->kind != EVENT_STREAM_EVENT || event->stream.number == number)) {
            return event->kind == EVENT_STREAM_EVENT && event->stream.dropped;
        }
    }
    return false;
}

static void explain_numbers(struct inquest *q, const struct event *last, size_t place)
{
    const struct event *next = q->streams.items[place];
    bool is_lost =
        q->missed->metric == METRIC_STREAM_LOST && next->stream.number > last->stream.number + 1;
    bool is_doubled =
        q->missed->metric == METRIC_STREAM_DUPLICATED && next->stream.number <= last->stream.number;

    if ((is_lost || is_doubled) && last->stream.number > 0 && next->stream.number > 0 &&
        !last->stream.is_heartbeat && !next->stream.is_heartbeat &&
        (next->node != last->node || next->stream.opening != last->stream.opening)) {
        bool is_late = is_lost && is_dropped_later(q, place, last->stream.number + 1);
        cause_tell(q,
                   is_late   ? CAUSE_LATE_BACKLOG
                   : is_lost ? CAUSE_NO_RESUME
                             : CAUSE_STREAM_DOUBLED,
                   nullptr,
                   "stream %" PRIu32 " had event %" PRIu64 " from %s, and at %s event %" PRIu64
                   " from %s",
                   next->stream.stream, last->stream.number, cause_node(q, last->node),
                   cause_time(q, next->at), next->stream.number, cause_node(q, next->node));
    }
}

void cause_of_streams(struct inquest *q)
{
    uint32_t count = scenario_stream_callers(&q->scenario->traffic);
    struct followed_stream *listeners = ARENA_ARRAY(q->scratch, struct followed_stream, count + 1);

    for (size_t i = 0; i < q->streams.count; i++) {
        const struct event *event = q->streams.items[i];
        if (event->stream.stream >= count || event->at >= q->measurement->traffic_end) {
            continue;
        }
        struct followed_stream *listener = &listeners[event->stream.stream];
        if (event->kind == EVENT_STREAM_END) {
            listener->end = event;
        } else if (event->kind == EVENT_STREAM_OPEN) {
            listener->pause = nanos_max(
                listener->pause, listener->end != nullptr ? event->at - listener->end->at : 0);
            listener->end = nullptr;
            listener->openings++;
            listener->went_elsewhere |=
                listener->last != nullptr && event->node != listener->last->node;
        } else if (event->kind == EVENT_STREAM_EVENT && !event->stream.dropped) {
            if (listener->last != nullptr) {
                explain_silence(q, listener, event);
                explain_numbers(q, listener->last, i);
            }
            *listener = (struct followed_stream){
                .last = event,
                .pause = listener->pause,
                .greetings = listener->openings > 0 ? listener->greetings + 1 : 0};
        }
    }
    for (uint32_t i = 0; i < count; i++) {
        explain_silence(q, &listeners[i], nullptr);
    }
}
