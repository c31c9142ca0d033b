/* Which streams did a fault strike, and how soon did another node feed them?
   docs/metrics.md, "Streams". */
#include "core/measure/streams/streams.h"
#include "scenario/rate.h"

/* Which node served the opening then? Of a client program only the events tell. */
static uint16_t node_of(const struct caller *caller, const struct opening *opening, nanos at)
{
    uint16_t node = opening->node;

    for (size_t i = 0; node == NODE_NONE && i < caller->events.count; i++) {
        const struct event *event = caller->events.events[caller->events.count - 1 - i];
        if (event->at <= at) {
            node = event->node;
        }
    }
    return node;
}

static bool was_open(const struct caller *caller, nanos at)
{
    for (size_t i = 0; i < caller->opening_count; i++) {
        if (caller->openings[i].from <= at && caller->openings[i].to >= at) {
            return true;
        }
    }
    return false;
}

bool measure_streams_look_for_nodes(const struct measure_state *m, nanos at)
{
    for (uint32_t i = 0; i < m->caller_count; i++) {
        if (!was_open(&m->callers[i], at)) {
            return true;
        }
    }
    return false;
}

bool measure_streams_met(const struct measure_state *m, const struct fault_record *fault,
                         nanos from, nanos to)
{
    for (uint32_t i = 0; i < m->caller_count; i++) {
        const struct caller *caller = &m->callers[i];
        for (size_t k = 0; k < caller->opening_count; k++) {
            const struct opening *opening = &caller->openings[k];
            if (opening->from <= to && opening->to >= from &&
                measure_is_among(fault->targets, fault->target_count,
                                 node_of(caller, opening, to))) {
                return true;
            }
        }
    }
    return false;
}

/* A fault that closes connections may have sent a stream on before it is seen to hold. */
static nanos struck_at(const struct measure_state *m, const struct disturbance *disturbance)
{
    if (disturbance->kind != DISTURBANCE_FAULT || disturbance->fault_count == 0) {
        return disturbance->onset;
    }
    const struct fault_record *first = &m->ret->faults[disturbance->faults[0]];
    enum fault_kind kind = m->scenario->faults[first->fault].kind;
    return kind == FAULT_REFUSE || kind == FAULT_RESET ? first->applied : disturbance->onset;
}

static bool was_on_target(const struct measure_state *m, const struct caller *caller,
                          const struct disturbance *disturbance)
{
    nanos at = struck_at(m, disturbance);

    for (size_t i = 0; i < caller->opening_count; i++) {
        const struct opening *opening = &caller->openings[i];
        if (opening->from <= disturbance->onset && opening->to >= at &&
            measure_is_among(disturbance->targets, disturbance->target_count,
                             node_of(caller, opening, at))) {
            return true;
        }
    }
    return false;
}

static size_t count_faults(const struct measure_state *m, const struct disturbance *disturbance,
                           enum fault_kind kind)
{
    size_t count = 0;

    for (size_t i = 0; disturbance->kind == DISTURBANCE_FAULT && i < disturbance->fault_count;
         i++) {
        uint32_t fault = m->ret->faults[disturbance->faults[i]].fault;
        count += scenario_fault_acts_as(&m->scenario->faults[fault]) == kind;
    }
    return count;
}

/* A restart may be over before the next event is due. So the first one after it counts too. */
static nanos first_elsewhere(const struct measure_state *m, const struct caller *caller,
                             const struct disturbance *disturbance)
{
    bool is_restart = count_faults(m, disturbance, FAULT_RESTART) == disturbance->fault_count;

    for (size_t i = 0; i < caller->events.count; i++) {
        const struct event *event = caller->events.events[i];
        bool is_elsewhere =
            !measure_is_among(disturbance->targets, disturbance->target_count, event->node);
        if (event->at > disturbance->end) {
            return is_restart && is_elsewhere ? event->at : NANOS_NEVER;
        }
        if (event->at >= disturbance->onset && is_elsewhere) {
            return event->at;
        }
    }
    return NANOS_NEVER;
}

/* Was the stream silent for too long in the disturbance? In the aftermath it had its node again. */
static bool was_silent(const struct measure_state *m, uint32_t caller, uint32_t disturbance)
{
    for (size_t i = 0; i < m->disturbed_count; i++) {
        const struct disturbed *disturbed = &m->disturbed[i];
        if (disturbed->record == RECORD_NONE && disturbed->caller == caller &&
            disturbed->disturbance == disturbance &&
            disturbed->due < m->ret->disturbances[disturbance].end) {
            return true;
        }
    }
    return false;
}

static struct figure switchover_of(const struct measure_state *m, uint32_t index)
{
    const struct disturbance *disturbance = &m->ret->disturbances[index];
    struct figure worst = {.state = FIGURE_ABSENT};

    for (uint32_t i = 0; i < m->caller_count; i++) {
        const struct caller *caller = &m->callers[i];
        if (!was_on_target(m, caller, disturbance)) {
            continue;
        }
        nanos at = first_elsewhere(m, caller, disturbance);
        if (at != NANOS_NEVER) {
            worst = measure_figures_worse(worst, figure_of(at - disturbance->onset));
        } else if (was_silent(m, i, index)) {
            worst = (struct figure){.state = FIGURE_UNRECOVERED};
        }
    }
    return worst;
}

/* For so long after the onset an event may still come that the node had sent before. */
static const nanos under_way_ns = 50 * NANOS_PER_MS;

/* Returns when an opening of the stream last ended in the disturbance, or INT64_MIN. */
static nanos last_ended(const struct measure_state *m, const struct caller *caller,
                        const struct disturbance *disturbance)
{
    nanos ended = INT64_MIN;

    for (size_t i = 0; i < caller->opening_count; i++) {
        nanos to = caller->openings[i].to;
        if (to >= disturbance->onset && to < nanos_min(disturbance->end, m->ret->traffic_end)) {
            ended = to;
        }
    }
    return ended;
}

/* A program may feed its streams until it ends, long after it has closed its port. An operation
   may strike until its programs are done. */
static nanos onset_or_last_exit(const struct measure_state *m,
                                const struct disturbance *disturbance)
{
    nanos last = disturbance->onset;

    for (size_t i = 0; i < disturbance->fault_count; i++) {
        const struct fault_record *fault = &m->ret->faults[disturbance->faults[i]];
        last = fault->drain.exit > fault->applied ? nanos_max(last, fault->drain.exit) : last;
        nanos done = measure_operation_done_at(m, fault);
        last = done != NANOS_NEVER ? nanos_max(last, done) : last;
    }
    return last;
}

/* A fault that joins may strike a stream that had just moved, or come back. */
static bool was_struck_again(const struct measure_state *m, const struct event *last,
                             const struct disturbance *disturbance)
{
    for (size_t i = 1; i < disturbance->fault_count; i++) {
        const struct fault_record *fault = &m->ret->faults[disturbance->faults[i]];
        if (last->at - under_way_ns < fault->onset &&
            !m->scenario->faults[fault->fault].by_chance &&
            measure_is_among(fault->targets, fault->target_count, last->node)) {
            return true;
        }
    }
    return false;
}

/* A stream that said nothing since it was struck may be dead, however long its interval. Any may
   have run through a service, and one whose node nobody tells may have been at any. */
static void find_struck(struct measure_state *m, uint32_t index)
{
    struct disturbance *disturbance = &m->ret->disturbances[index];
    bool is_operation = count_faults(m, disturbance, FAULT_RUN) > 0; /* It has no targets. */
    bool hits_service = scenario_count_nodes(m->scenario, disturbance->targets,
                                             disturbance->target_count) < disturbance->target_count;

    for (uint32_t i = 0; i < m->caller_count; i++) {
        const struct caller *caller = &m->callers[i];
        size_t count = caller->events.count;
        nanos last = count == 0 ? 0 : caller->events.events[count - 1]->at;
        nanos ended = last_ended(m, caller, disturbance);
        bool was_there = was_on_target(m, caller, disturbance);
        bool was_met = was_there || ((is_operation || hits_service) && ended != INT64_MIN) ||
                       was_silent(m, i, index);

        disturbance->met_stream |= was_met;
        m->ret->was_stream_met[caller->entry] |= was_met;
        bool is_mute = last < onset_or_last_exit(m, disturbance) + under_way_ns;
        bool is_anywhere = count > 0 && caller->events.events[count - 1]->node == NODE_NONE &&
                           disturbance->target_count > 0;
        if ((is_operation && last <= ended) ||
            (is_mute && (is_operation || hits_service || is_anywhere)) ||
            (count > 0 && was_struck_again(m, caller->events.events[count - 1], disturbance)) ||
            (is_mute && was_there && first_elsewhere(m, caller, disturbance) == NANOS_NEVER)) {
            m->ret->silent_at_end = nanos_max(m->ret->silent_at_end, m->ret->traffic_end - last);
        }
    }
}

/* More load may strike any stream. */
static void find_silent_since_a_rise(struct measure_state *m)
{
    for (uint32_t i = 0; i < m->caller_count; i++) {
        const struct event_list *events = &m->callers[i].events;
        nanos last = events->count == 0 ? 0 : events->events[events->count - 1]->at;
        if (rate_next_rise(&m->scenario->traffic, last) < m->ret->traffic_end) {
            m->ret->silent_at_end = nanos_max(m->ret->silent_at_end, m->ret->traffic_end - last);
        }
    }
}

void measure_streams_fill(struct measure_state *m)
{
    measure_stream_numbers_fill(m);
    measure_stream_order_fill(m);
    measure_streams_compare_messages(m);
    measure_stream_pauses_fill(m);
    if (scenario_client_is_external(&m->scenario->client)) {
        measure_stream_sources_fill(m);
    }
    measure_stream_pace_fill(m);
    find_silent_since_a_rise(m);
    m->ret->was_stream_met = ARENA_ARRAY(m->arena, bool, m->scenario->traffic.stream_count + 1);
    for (uint32_t i = 0; i < m->ret->disturbance_count; i++) {
        struct disturbance *disturbance = &m->ret->disturbances[i];
        find_struck(m, i);
        if (disturbance->kind == DISTURBANCE_FAULT && !disturbance->unreached &&
            scenario_count_nodes(m->scenario, disturbance->targets, disturbance->target_count) <
                m->scenario->node_count) {
            disturbance->figures[METRIC_STREAM_SWITCHOVER] = switchover_of(m, i);
        }
    }
}
