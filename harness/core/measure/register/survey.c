/* Is anything of a register lost, and do the nodes agree? What was seen amiss counts in any case.
   That nothing is amiss needs an answer for every key. */
#include "core/measure/parts.h"

/* Takes the answers of all nodes for one key. Returns whether it is amiss. */
static bool judge_key(struct register_survey *survey, const struct event *const *answers,
                      size_t count)
{
    const bool is_copy = answers[0]->registered.step == REGISTER_STEP_COPY;
    const struct event *odd = nullptr;
    uint32_t due = REGISTER_UNKNOWN;
    uint16_t holder = NODE_NONE;
    bool is_unknown = false;

    for (size_t i = 0; i < count; i++) {
        uint32_t value = answers[i]->registered.value;
        if (!is_copy) {
            due = answers[i]->registered.request;
        } else if (due == REGISTER_UNKNOWN) {
            due = value;
        }
        if (value == REGISTER_UNKNOWN) {
            is_unknown |= survey->has_answered[answers[i]->node] || answers[i]->registered.is_owed;
            survey->has_leader_failed |= answers[i]->registered.is_owed;
        } else if (value == due) {
            holder = answers[i]->node;
        } else if (odd == nullptr) {
            odd = answers[i];
        }
    }
    survey->keys++;
    survey->unknown += is_unknown || due == REGISTER_FOREIGN; /* Two foreign values may differ. */
    if (odd != nullptr && survey->amiss++ == 0) {
        survey->request = odd->registered.request;
        survey->node = odd->node;
        survey->value = odd->registered.value;
        survey->other_node = holder;
        survey->other_value = due;
    }
    return odd != nullptr;
}

/* Returns how many nodes have answered. The events of one key stand together. */
static size_t take_survey(struct measure_state *m, enum register_step step,
                          struct register_survey *survey)
{
    const struct event_list *all = &m->events[EVENT_REGISTER];
    const struct event **answers = ARENA_ARRAY(m->scratch, const struct event *, all->count + 1);
    size_t count = 0;
    size_t nodes = 0;
    bool *is_lost = ARENA_ARRAY(m->scratch, bool, m->request_ids + 1);

    survey->was_asked = ARENA_ARRAY(m->arena, bool, m->scenario->node_count);
    survey->has_answered = ARENA_ARRAY(m->arena, bool, m->scenario->node_count);
    for (size_t i = 0; i < all->count; i++) {
        const struct event *event = all->events[i];
        if (event->registered.step == step) {
            bool is_answer = event->registered.value != REGISTER_UNKNOWN;
            answers[count++] = event;
            nodes += is_answer && !survey->has_answered[event->node];
            survey->was_asked[event->node] = true;
            survey->has_answered[event->node] |= is_answer;
            survey->any_value |= event->registered.value < REGISTER_FOREIGN;
        }
    }
    for (size_t from = 0, to = 1; to <= count; to++) {
        if (to == count || answers[to]->registered.key != answers[from]->registered.key) {
            uint32_t write = answers[from]->registered.request;
            if (judge_key(survey, answers + from, to - from) && step == REGISTER_STEP_KEPT &&
                write < m->request_ids) {
                is_lost[write] = true;
            }
            from = to;
        }
    }
    measure_recurrence_of_losses(m, is_lost);
    return nodes;
}

void measure_register_surveys(struct measure_state *m)
{
    struct register_measurement *ret = &m->ret->registers;
    int64_t lost = m->ret->metrics[METRIC_LOST].value; /* as the logs of stubs show it */
    const bool any_told = take_survey(m, REGISTER_STEP_KEPT, &ret->kept) > 0;
    const bool all_told =
        take_survey(m, REGISTER_STEP_COPY, &ret->copies) == m->scenario->node_count;

    ret->any_value |= ret->kept.any_value;
    if (ret->any_value && ret->kept.amiss > 0) {
        ret->lost_at = m->replies[ret->kept.request].ended;
        lost = nanos_max(lost, (int64_t)ret->kept.amiss);
    }
    measure_set_count(m, METRIC_LOST, lost, ret->any_value && any_told && ret->kept.unknown == 0);
    if (ret->copies.any_value) {
        measure_set_count(m, METRIC_DIVERGED, (int64_t)ret->copies.amiss,
                          all_told && ret->copies.unknown == 0 && m->scenario->node_count > 1);
    }
}
