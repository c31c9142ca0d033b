/* Comes to a process on a new connection, and waits for what comes of it. It goes past the
   proxy, unless it asks at the URL of `direct`. */
#include "world/http/node_question.h"
#include "world/real/parts.h"

struct event real_try_connection(struct world *world, uint16_t process,
                                 const struct traffic_request *get, nanos patience)
{
    struct real *real = (struct real *)(void *)world;
    struct node_question question = {.is_on = false};
    nanos start = loop_clock();
    const struct node_question_what what = {
        .loop = real->loop,
        .http = real->http,
        .place = &real->places.own[process],
        .path = get != nullptr ? get->path : nullptr,
        .get = get,
        .node = process,
        .is_direct = scenario_is_asked_directly(real->settings.scenario, process),
        .limit = nanos_add(start, patience),
    };
    struct event event = {.at = start - real->t0,
                          .node = process,
                          .kind = EVENT_NEWCOMER,
                          .asked = {.outcome = OUTCOME_UNSENT}};

    if (!ability_loses_questions(real->ability, process)) {
        node_question_ask(&question, &what, start);
        while (!node_question_poll(&question, loop_clock()) && !real->interrupt_told) {
            real_turn(real, node_question_deadline(&question));
            real_look_for_signal(real);
        }
        node_question_drop(&question);
        event.asked.outcome = (uint8_t)question.outcome;
        event.asked.status = question.status;
    }
    event.asked.end = loop_clock() - real->t0;
    return event;
}
