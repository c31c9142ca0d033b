/* What did the callers of streams get, and when? */
#ifndef BASCULE_CORE_MEASURE_STREAMS_STREAMS_H
#define BASCULE_CORE_MEASURE_STREAMS_STREAMS_H

#include "core/measure/parts.h"

enum { REGULAR_EVENTS = 3 };

/* Up to when do these events say what is usual? Up to the first fault, if too few came sooner. */
nanos measure_streams_usual_until(const struct measure_state *m, const struct event_list *events);

/* Returns by how much one silence of the past outlasted all others, if it did so by far. */
struct interval measure_streams_find_hiccup(const struct measure_state *m,
                                            const struct caller *caller);
/* Returns the length of that time of the past, without the hiccup. */
nanos measure_streams_usual_gap(const struct caller *caller, nanos from, nanos to);

/* Returns the caller without the messages that came while its server was still starting. */
struct caller measure_streams_after_start_up(const struct measure_state *m, struct caller caller);

/* Holds the kinds, errors and substance of messages against the past that is left then. */
void measure_streams_compare_messages(const struct measure_state *m);

void measure_streams_read(struct measure_state *m);
/* Finds the silences that lasted too long. The requests have to be classified. */
void measure_streams_classify(struct measure_state *m);
void measure_streams_fill(struct measure_state *m);
void measure_stream_pauses_fill(struct measure_state *m);
/* Is that longer than `slow` and the caller's interval? */
bool measure_streams_is_too_long(const struct measure_state *m, uint32_t caller, nanos silence);
void measure_stream_numbers_fill(struct measure_state *m);
void measure_stream_order_fill(struct measure_state *m);
void measure_stream_kinds_fill(struct measure_state *m);
void measure_stream_variety_fill(struct measure_state *m);
void measure_stream_siblings_fill(struct measure_state *m);
void measure_stream_heartbeats_fill(struct measure_state *m);
void measure_stream_errors_fill(struct measure_state *m);
void measure_stream_substance_fill(struct measure_state *m);
bool measure_streams_has_traits(uint64_t kind, uint64_t traits);
bool measure_streams_is_like(const struct event *example, const struct event *event);
/* A feed may move on to other events by itself, as those of a job do. Did it so when it was
   opened anew, at the onset of a fault, during one with an end, or after a rise of the load? */
bool measure_streams_comes_of_a_fault(const struct measure_state *m, const struct caller *caller,
                                      nanos last_usual);
void measure_stream_pace_fill(struct measure_state *m);
void measure_stream_lag_find(struct measure_state *m, uint32_t index);
void measure_stream_slow_kinds_find(struct measure_state *m, uint32_t index);
/* What an event takes beyond the usual pace, and a quarter more, adds up; quicker ones catch up. */
static inline nanos measure_lag_after(nanos lag, nanos silence, nanos pace)
{
    return nanos_max(0, lag + silence - pace - pace / 4);
}
void measure_stream_sources_fill(struct measure_state *m);

static inline bool measure_is_among_callers(struct stream_callers callers,
                                            const struct event *event)
{
    return event->stream.stream >= callers.first &&
           event->stream.stream - callers.first < callers.count;
}
/* How many events reached callers in [from, to)? */
size_t measure_streams_events(const struct measure_state *m, nanos from, nanos to);
/* Was a stream open on a target at any moment of from..to? Is one without an
   opening then, so that it will look for a node? */
bool measure_streams_met(const struct measure_state *m, const struct fault_record *fault,
                         nanos from, nanos to);
bool measure_streams_look_for_nodes(const struct measure_state *m, nanos at);

#endif
