/* Did a node serve on that a fault had killed, frozen or taken off its network? Then the fault has
   hit something else than the server: a container that only publishes the port, or a program that
   had another one start the server. What served on proves no failover.

   Only the harness's own attempts tell for certain who answered. With other clients such answers
   count as made up (presence/made_up.c), and the events of such a node count as silence.
   docs/faults.md states the rule. */
#include "core/measure/parts.h"

static bool silences(const struct fault *fault)
{
    enum fault_kind kind = scenario_fault_acts_as(fault);

    return kind == FAULT_KILL || kind == FAULT_TERMINATE || kind == FAULT_PAUSE ||
           kind == FAULT_DISCONNECT;
}

/* A node is back some time before that is confirmed. So what counts is when it was to come back, be
   that by a later fault. */
static nanos surely_holds_until(const struct measure_state *m, const struct fault_record *held,
                                uint16_t node)
{
    const struct fault *fault = &m->scenario->faults[held->fault];
    nanos length = fault->kind == FAULT_FLAP ? fault->parameters.down : held->hold;
    nanos until = nanos_min(nanos_add(held->planned, length), held->cleared);

    for (const struct fault_record *later = held + 1; later < m->ret->faults + m->ret->fault_count;
         later++) {
        if (m->scenario->faults[later->fault].kind == FAULT_RUN ||
            measure_is_among(later->targets, later->target_count, node)) {
            until = nanos_min(until, later->planned);
        }
    }
    return nanos_min(until, m->ret->traffic_end);
}

/* Only the first attempt tells, since a supervisor may start the node again for a later one. */
static bool answers_next_request(const struct measure_state *m, uint16_t node, nanos from,
                                 nanos until)
{
    const struct attempt *first = nullptr;

    for (size_t i = 0; i < m->attempt_count; i++) {
        const struct attempt *attempt = &m->attempts[i];
        if (attempt->known && attempt->node == node && attempt->purpose != PURPOSE_PROBE &&
            attempt->start > from && (first == nullptr || attempt->start < first->start)) {
            first = attempt;
        }
    }
    return first != nullptr && first->outcome == OUTCOME_ANSWER && first->status < 500 &&
           first->end < until;
}

void measure_survivors_find(struct measure_state *m)
{
    if (!scenario_client_is_seen(&m->scenario->client)) {
        return;
    }
    for (size_t i = 0; i < m->ret->fault_count; i++) {
        struct fault_record *held = &m->ret->faults[i];
        if (!silences(&m->scenario->faults[held->fault]) || held->effective == NANOS_NEVER) {
            continue;
        }
        for (size_t k = 0; k < held->target_count; k++) {
            uint16_t node = held->targets[k];
            if (m->scenario->nodes[node].kind != NODE_STUB &&
                answers_next_request(m, node, held->effective, surely_holds_until(m, held, node))) {
                held->survivor = m->scenario->nodes[node].name;
            }
        }
    }
}
