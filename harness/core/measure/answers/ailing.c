/* Were callers redirected to a node that answers, but badly? Nobody follows a redirect, so what
   they would have suffered there is in no figure. Two things tell of it: a fault on that node, and
   the questions with which the harness tries it.

     the follower says   307 307 307 307 307 307 307
     the leader, tried   200     500     500     500     three signs are no accident

   docs/metrics.md, "Right answers". */
#include "core/measure/answers/answers.h"

enum { SIGNS_MIN = 3 };

struct destination {
    unsigned signs;
    bool has_failed; /* its latest try, which is no sign yet */
    bool was_tried;  /* before the first fault */
    bool was_right;  /* then; otherwise it is meant for other paths than the one that is tried */
};

/* Faults that leave a node unable, also for one path or for writes, fail the redirect itself. */
static bool may_hurt(const struct scenario *scenario, const struct fault *fault)
{
    if (fault->kind == FAULT_SLOW || fault->kind == FAULT_DELAY) {
        return fault->parameters.by > scenario->traffic.slow;
    }
    return fault_kind_needs_hits(fault->kind) && fault->parameters.path == nullptr &&
           !scenario_fault_is_between_nodes(fault) && fault->kind != FAULT_UNHEALTHY &&
           fault->kind != FAULT_WRONG_ROLE && fault->kind != FAULT_SLOW_CLOSE;
}

static bool is_impaired(const struct measure_state *m, uint16_t node, nanos at)
{
    for (size_t i = 0; i < m->effect_count; i++) {
        const struct effect *effect = &m->effects[i];
        if (effect->node == node && effect->from <= at && at < effect->to &&
            effect->fault != FAULT_NONE &&
            may_hurt(m->scenario, &m->scenario->faults[m->ret->faults[effect->fault].fault])) {
            return true;
        }
    }
    return false;
}

static void take_try(const struct measure_state *m, const struct event *asked,
                     struct destination *node)
{
    if (asked->at < m->ret->usual_until) {
        node->was_tried = true;
        node->was_right |= asked->asked.right;
    } else {
        node->has_failed = !asked->asked.right && (node->was_right || !node->was_tried);
    }
}

const char *measure_answers_find_ailing(const struct measure_state *m)
{
    const struct event_list *ends = &m->events[EVENT_REQUEST_END];
    const struct event_list *tries = &m->events[EVENT_ASKED];
    size_t count = m->scenario->process_count;
    struct destination *nodes = ARENA_ARRAY(m->scratch, struct destination, count + 1);

    for (size_t i = 0, next = 0; i < ends->count; i++) {
        const struct event *end = ends->events[i];
        uint16_t to = end->request_end.answer.leads_to;
        if ((end->request_end.answer.flags & ANSWER_LEADS_ON) == 0 || to >= count ||
            to == end->node || !measure_answers_served(m, end)) {
            continue;
        }
        for (; next < tries->count && tries->events[next]->at <= end->at; next++) {
            if (tries->events[next]->node < count) {
                take_try(m, tries->events[next], &nodes[tries->events[next]->node]);
            }
        }
        nodes[to].signs += nodes[to].has_failed || is_impaired(m, to, end->at);
        nodes[to].has_failed = false;
        if (nodes[to].signs >= SIGNS_MIN) {
            return m->scenario->nodes[to].name;
        }
    }
    return nullptr;
}
