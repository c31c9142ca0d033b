/* Would its turn have come while a fault held? Behind a load balancer nobody sees a request that
   finds its node dead or frozen, so only the turns before the fault can tell:

     arrivals    m m m m m m c m m ┤ kill c ├ m m m m m m m m     nobody may have asked for c
                 m c m c m c m c m ┤ kill c ├ m m m m m m m m     somebody has

   docs/metrics.md, "Disturbances". */
#include "core/measure/presence/presence.h"

/* Where chance deals them, so many expected turns all stay away in 1 of 20 runs. */
enum { TURNS_ENOUGH = 3 };

/* The turns of a fault's targets, counted in requests of callers. */
struct turns {
    size_t count;
    size_t elsewhere; /* so many requests came to other nodes */
    size_t longest_gap;
};

static size_t requests_before(const struct measure_state *m, nanos at)
{
    return measure_events_before(&m->events[EVENT_REQUEST], (struct moment){.at = at});
}

/* Another fault may have changed who gets the load. */
static nanos last_change_before(const struct measure_state *m, const struct fault_record *fault)
{
    nanos last = INT64_MIN;

    for (const struct fault_record *other = m->ret->faults;
         other < m->ret->faults + m->ret->fault_count; other++) {
        if (other->applied < fault->applied && (other->was_active || !other->opens) &&
            !scenario_fault_is_slight(m->scenario, &m->scenario->faults[other->fault])) {
            last =
                nanos_max(last, other->cleared <= fault->applied ? other->cleared : other->applied);
        }
    }
    return last;
}

static struct turns count_turns(const struct measure_state *m, const struct fault_record *fault,
                                nanos since)
{
    struct turns turns = {};
    size_t last = 0;

    for (size_t i = measure_events_before(&m->arrivals, (struct moment){.at = since});
         i < m->arrivals.count && m->arrivals.events[i]->at < fault->applied; i++) {
        if (!measure_presence_targets(fault, m->arrivals.events[i]->node)) {
            turns.elsewhere++;
            continue;
        }
        const size_t now = requests_before(m, m->arrivals.events[i]->at);
        if (turns.count++ > 0 && now - last > turns.longest_gap) {
            turns.longest_gap = now - last;
        }
        last = now;
    }
    return turns;
}

bool measure_presence_may_lack_turn(const struct measure_state *m, const struct fault_record *fault)
{
    const nanos since = last_change_before(m, fault);
    const struct turns turns = count_turns(m, fault, since);
    const size_t past = requests_before(m, fault->applied) - requests_before(m, since);
    const size_t held = requests_before(m, nanos_max(fault->cleared, fault->onset)) -
                        requests_before(m, fault->onset);

    if (turns.count == 0 || turns.elsewhere < WINDOW_PER_NODE * m->scenario->node_count) {
        return false;
    }
    const bool is_regular_enough = turns.count > TURNS_ENOUGH && held >= 2 * turns.longest_gap;
    return !is_regular_enough && held * (turns.count - 1) < TURNS_ENOUGH * past;
}
