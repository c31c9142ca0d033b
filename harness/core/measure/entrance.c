/* Could one more caller, on a new connection, get in when the run was over? */
#include "base/text.h"
#include "core/measure/parts.h"

static bool could_serve(const struct measure_state *m, uint16_t node, nanos until)
{
    const struct event_list *changes = &m->events[EVENT_NODE];
    nanos exited = NANOS_NEVER;
    nanos since = 0;

    for (size_t i = 0; i < changes->count && changes->events[i]->at <= until; i++) {
        if (changes->events[i]->node == node) {
            exited = changes->events[i]->node_change.state == NODE_STATE_EXITED
                         ? changes->events[i]->at
                         : NANOS_NEVER;
        }
    }
    size_t count = m->ret->request_count;
    while (scenario_names_nodes(&m->scenario->traffic) && count > 0 &&
           m->ret->requests[count - 1].node != node) {
        count--;
    }
    const nanos served = count > 0 && m->ret->requests[count - 1].success
                             ? m->ret->requests[count - 1].due
                             : INT64_MIN;
    if (exited != NANOS_NEVER) {
        /* An operation may have started a server in its place. */
        return served > exited && scenario_has_fault(m->scenario, FAULT_RUN);
    }
    /* One that has room for a single caller never looks ready, and serves that one all the same. */
    return measure_ability_at(m, node, m->ret->traffic_end - 1, &since) != ABILITY_UNABLE ||
           served > since;
}

/* The first try of a newcomer goes where callers were served, and its tries end with one that gets
   in. */
void measure_entrance_fill(struct measure_state *m)
{
    const struct event_list *tries = &m->events[EVENT_NEWCOMER];
    bool has_one_for_each_node = scenario_names_nodes(&m->scenario->traffic);

    for (size_t i = 0; i < tries->count; i++) {
        const struct event *first = tries->events[i];
        while (i + 1 < tries->count &&
               (!has_one_for_each_node || tries->events[i + 1]->node == first->node)) {
            i++;
        }
        const struct event *last = tries->events[i];
        if (!last->asked.right && first->asked.outcome != OUTCOME_UNSENT &&
            could_serve(m, first->node, last->asked.end)) {
            m->ret->closed_entrance = m->scenario->nodes[first->node].name;
            m->ret->newcomer_outcome =
                first->asked.outcome == OUTCOME_ANSWER
                    ? arena_printf(m->arena, "status %u", first->asked.status)
                    : outcome_word((enum outcome)first->asked.outcome);
        }
    }
}
