/* How soon did the client give up what a fault had struck, and did it keep a target?

   docs/metrics.md, "Quiet, recovered, switchover", defines `detection`. */
#include "core/measure/parts.h"

/* The time from that onset until the last client had given up one of these nodes. A client may give
   up a node that drains before callers could notice anything: that counts as 0. */
static struct figure time_to_give_up(const struct measure_state *m,
                                     const struct disturbance *disturbance, const uint16_t *nodes,
                                     size_t count, nanos onset)
{
    const struct event_list *beliefs = &m->events[EVENT_BELIEF];
    bool *has_detected = ARENA_ARRAY(m->scratch, bool, UINT16_MAX + 1);
    struct figure detection = {.state = FIGURE_ABSENT};
    nanos begun = disturbance->onset;

    for (size_t i = 0; disturbance->kind == DISTURBANCE_FAULT && i < disturbance->fault_count;
         i++) {
        begun = nanos_min(begun, m->ret->faults[disturbance->faults[i]].applied);
    }
    for (size_t i = 0; i < beliefs->count && beliefs->events[i]->at < disturbance->end; i++) {
        const struct event *event = beliefs->events[i];
        if (event->at >= begun && event->belief.belief == BELIEF_FAILED &&
            measure_is_among(nodes, count, event->node) && !has_detected[event->belief.client]) {
            has_detected[event->belief.client] = true;
            detection = figure_of(nanos_max(event->at - onset, 0));
        }
    }
    return detection;
}

/* Was a request of a caller tried at that target in vain, or slow there? */
static bool has_hurt(const struct measure_state *m, const struct fault_record *fault, uint16_t node)
{
    for (size_t i = 0; i < m->attempt_count; i++) {
        const struct attempt *attempt = &m->attempts[i];
        if (attempt->known && attempt->record != RECORD_NONE &&
            attempt->purpose == PURPOSE_REQUEST && attempt->end >= fault->onset &&
            attempt->start < fault->cleared && attempt->node == node &&
            (attempt->outcome != OUTCOME_ANSWER || attempt->status >= 500 ||
             attempt->end - attempt->start > m->scenario->traffic.slow)) {
            return true;
        }
    }
    return false;
}

/* Of faults that joined, one that is noticed at once must not speak for one that is noticed late,
   or never. Nor must a spare among the targets for one at which callers suffer. */
static struct figure detection_of(const struct measure_state *m,
                                  const struct disturbance *disturbance)
{
    struct figure detection = time_to_give_up(m, disturbance, disturbance->targets,
                                              disturbance->target_count, disturbance->onset);

    for (size_t i = 0; disturbance->kind == DISTURBANCE_FAULT && disturbance->target_count > 1 &&
                       i < disturbance->fault_count;
         i++) {
        const struct fault_record *fault = &m->ret->faults[disturbance->faults[i]];
        uint16_t *hurtful = ARENA_ARRAY(m->scratch, uint16_t, fault->target_count + 1);
        size_t count = 0;
        for (size_t k = 0; k < fault->target_count; k++) {
            if (has_hurt(m, fault, fault->targets[k])) {
                hurtful[count++] = fault->targets[k];
            }
        }
        if (count == 0) {
            continue;
        }
        struct figure own = time_to_give_up(m, disturbance, hurtful, count, fault->onset);
        if (own.state == FIGURE_ABSENT) {
            return own;
        }
        detection = measure_figures_worse(detection, own);
    }
    return detection;
}

/* By client: did it believe that the node had failed, at any moment of the disturbance? */
static const bool *find_who_gave_up(const struct measure_state *m,
                                    const struct disturbance *disturbance, uint16_t node)
{
    const struct event_list *beliefs = &m->events[EVENT_BELIEF];
    bool *has_given_up = ARENA_ARRAY(m->scratch, bool, m->scenario->client.instances);

    for (size_t i = 0; i < beliefs->count && beliefs->events[i]->at < disturbance->end; i++) {
        const struct event *event = beliefs->events[i];
        uint16_t client = event->belief.client;
        if (event->node == node && client < m->scenario->client.instances &&
            (!has_given_up[client] || event->at < disturbance->onset)) {
            has_given_up[client] = event->belief.belief == BELIEF_FAILED;
        }
    }
    return has_given_up;
}

/* Was the target given up by nobody, or kept by a client whose callers went on suffering? */
static bool is_kept(const struct measure_state *m, const struct disturbance *disturbance,
                    const bool *has_given_up)
{
    size_t clients = m->scenario->client.instances;
    size_t *disturbed = ARENA_ARRAY(m->scratch, size_t, clients);
    bool has_any = false;

    for (size_t i = measure_requests_first_due(m->ret, disturbance->onset);
         i < m->ret->request_count && m->ret->requests[i].due < disturbance->end; i++) {
        const struct request_record *record = &m->ret->requests[i];
        if (record->disturbed && record->client < clients && !has_given_up[record->client] &&
            ++disturbed[record->client] >= QUIET_REQUESTS) {
            return true;
        }
    }
    for (size_t i = 0; i < clients; i++) {
        has_any |= has_given_up[i];
    }
    return !has_any;
}

/* `detection` ends with the first target that is given up, by the clients that do so. Where load is
   spread callers meet all targets, and go on suffering from one that is kept. */
static const char *kept_target_of(const struct measure_state *m,
                                  const struct disturbance *disturbance)
{
    const char *kept = nullptr;

    for (size_t i = 0; disturbance->kind == DISTURBANCE_FAULT && i < disturbance->target_count;
         i++) {
        uint16_t node = disturbance->targets[i];
        if (node >= m->scenario->node_count) {
            continue;
        }
        if (is_kept(m, disturbance, find_who_gave_up(m, disturbance, node))) {
            kept = kept != nullptr ? kept : m->scenario->nodes[node].name;
        } else if (!scenario_client_spreads(&m->scenario->client)) {
            return nullptr;
        }
    }
    return kept;
}

void measure_detection_fill(const struct measure_state *m, struct disturbance *disturbance)
{
    disturbance->figures[METRIC_DETECTION] = detection_of(m, disturbance);
    if (disturbance->figures[METRIC_DETECTION].state == FIGURE_VALUE) {
        disturbance->kept_target = kept_target_of(m, disturbance);
    }
}
