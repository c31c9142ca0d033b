/* Did a fault that spoils bodies meet a caller's answer that had one? Answers to HEAD have none,
   nor have many to writes, while a health check may have one and so confirm the fault. These faults
   are for stubs, whose logs tell what they meant to send. docs/metrics.md, "Faults". */
#include "core/measure/parts.h"

static bool are_all_heads(const struct traffic *traffic)
{
    for (size_t mix = 0; mix < traffic->request_count; mix++) {
        if (traffic->requests[mix].method != METHOD_HEAD) {
            return false;
        }
    }
    return true;
}

static bool were_all_answers_empty(const struct measure_state *m, const struct fault_record *held)
{
    const struct event_list *list = &m->events[EVENT_EXECUTED];
    bool any = false;

    for (size_t i = 0; i < list->count; i++) {
        const struct event *event = list->events[i];
        if (event->executed.request >= m->request_ids || event->executed.end < held->applied ||
            event->at > held->cleared ||
            !measure_is_among(held->targets, held->target_count, event->node)) {
            continue;
        }
        if (event->executed.answer_hash != HASH_OF_NOTHING) {
            return false;
        }
        any = true;
    }
    return any;
}

void measure_bodies_find(struct measure_state *m)
{
    const struct traffic *traffic = &m->scenario->traffic;

    for (size_t i = 0; !scenario_judges_streams(m->scenario) && i < m->ret->fault_count; i++) {
        struct fault_record *held = &m->ret->faults[i];
        enum fault_kind kind = m->scenario->faults[held->fault].kind;
        held->met_no_body =
            (kind == FAULT_STALL || kind == FAULT_TRUNCATE || kind == FAULT_TRICKLE) &&
            (are_all_heads(traffic) || were_all_answers_empty(m, held));
    }
}
