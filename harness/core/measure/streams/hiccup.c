/* Did a stream stand still once before the fault? Its longest gap in the past says how long it may
   go without events later, so one hiccup of a cold server would excuse a standby without any:

     messages   · · · · ·             ····· · · · ┤ fault ├ ping ping ping ping
     hiccup               ├──────────┤

   docs/metrics.md, "Streams". */
#include "core/measure/streams/streams.h"

struct interval measure_streams_find_hiccup(const struct measure_state *m,
                                            const struct caller *caller)
{
    const struct event_list *all = &caller->messages;
    nanos until = measure_streams_usual_until(m, all);
    size_t past = measure_events_before(all, (struct moment){.at = until});
    nanos usual = m->scenario->traffic.streams[caller->entry].interval;
    struct interval longest = {0, 0};

    for (size_t i = 1; i < past; i++) {
        const struct interval gap = {all->events[i - 1]->at, all->events[i]->at};
        usual = nanos_max(usual, nanos_min(gap.to - gap.from, longest.to - longest.from));
        longest = gap.to - gap.from > longest.to - longest.from ? gap : longest;
    }
    longest.from = longest.to - longest.from > 2 * usual ? longest.from + usual : longest.to;
    return longest;
}

nanos measure_streams_usual_gap(const struct caller *caller, nanos from, nanos to)
{
    nanos still = nanos_min(to, caller->hiccup.to) - nanos_max(from, caller->hiccup.from);

    return to - from - nanos_max(still, 0);
}
