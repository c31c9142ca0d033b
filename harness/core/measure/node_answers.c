#include "core/measure/node_answers.h"

struct node_answer measure_node_answer(const struct event *event)
{
    if (event->kind == EVENT_EXECUTED) {
        return (struct node_answer){event->executed.end, event->executed.answer_hash,
                                    event->executed.request, event->executed.status};
    }
    return (struct node_answer){event->at,
                                event->arrived.body.may_go_on ? 0 : event->arrived.body.hash,
                                event->arrived.request, event->arrived.status};
}

struct node_answers measure_node_answers(const struct measure_state *m)
{
    const struct event_list lists[] = {m->events[EVENT_REPLIED], m->events[EVENT_EXECUTED]};
    struct node_answers answers = {
        .items = ARENA_ARRAY(m->scratch, struct node_answer, lists[0].count + lists[1].count + 1),
    };

    for (size_t k = 0; k < sizeof lists / sizeof lists[0]; k++) {
        for (size_t i = 0; i < lists[k].count; i++) {
            const struct node_answer answer = measure_node_answer(lists[k].events[i]);
            if (measure_entry_of(m, answer.request) != nullptr) {
                answers.items[answers.count++] = answer;
            }
        }
    }
    return answers;
}
