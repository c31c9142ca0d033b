/* Callers keep their connections, so they never notice a server that has stopped accepting. When
   the last of them is served, one more comes on a new connection. It tries the node that served,
   then each other one that a client could turn to, until it gets in. Where the mix names nodes,
   each of them gets a newcomer. */
#include "engine/parts.h"

#define PATIENCE_MIN (2 * NANOS_PER_S)

enum { TRIES = 2 };

static void note_status(struct usual_4xx *usual_4xx, const struct event *end)
{
    uint16_t status = end->request_end.status;

    if (status / 100 == 4) {
        usual_4xx->was_seen = true;
    } else if (status > 0 && status < 400 && !usual_4xx->is_start_over) {
        *usual_4xx = (struct usual_4xx){.is_start_over = end->at >= 0};
    }
}

void engine_last_newcomer_see_end(struct engine *engine, const struct event *end)
{
    const struct scenario *scenario = engine->scenario;
    uint32_t request = end->request_end.request;
    const struct traffic_request *entry =
        &scenario->traffic.requests[engine->requests[request].mix];
    struct last_caller *last =
        &engine->last_callers[entry->node == nullptr ? 0
                                                     : scenario_node_index(scenario, entry->node)];
    nanos took = end->at - pacer_due_of(&engine->pacer, request);

    engine->longest_wait = nanos_max(engine->longest_wait, took);
    if (end->request_end.outcome == OUTCOME_CANCELLED) {
        return;
    }
    bool is_answer = end->request_end.outcome == OUTCOME_ANSWER;
    engine->was_any_unanswered |= !is_answer && end->at > engine->traffic_end - PATIENCE_MIN;
    engine->was_any_error |=
        end->request_end.status >= 500 && end->at > engine->traffic_end - PATIENCE_MIN;
    note_status(&engine->usual_4xx[entry - scenario->traffic.requests], end);
    if (!is_answer && request < last->request) {
        return; /* Later callers were answered, so this one may have been a newcomer itself. */
    }
    last->was_answered = is_answer;
    last->request = request > last->request ? request : last->request;
    if (last->was_answered && scenario_request_is_plain_get(entry)) {
        last->get = entry;
        last->get_took = took;
    } else if (last->get == entry) {
        last->get = nullptr;
    }
}

/* Returns the process on which callers keep their connections, or NODE_NONE if that is unknown. */
static uint16_t find_entrance(const struct engine *engine)
{
    const struct scenario *scenario = engine->scenario;

    for (uint16_t process = 0; process < scenario->process_count; process++) {
        if (scenario_is_asked_directly(scenario, process)) {
            return process;
        }
    }
    return scenario_client_is_seen(&scenario->client) ? engine->serving : NODE_NONE;
}

/* The newcomer goes past relays and orders, and the kernel accepts for a frozen process. So it must
   not try a node under such a fault. A dead process refuses by itself. */
static bool is_kept_from_callers(const struct engine *engine, uint16_t node)
{
    for (uint32_t i = 0; i < engine->scenario->fault_count; i++) {
        enum fault_kind kind = scenario_fault_acts_as(&engine->scenario->faults[i]);
        bool lasts = kind == FAULT_ISOLATE || kind == FAULT_PAUSE ||
                     (fault_kind_class(kind) != FAULT_CLASS_PROCESS &&
                      fault_kind_class(kind) != FAULT_CLASS_CLIENT);
        if (lasts && engine_fault_has_struck(engine, i, node) && !engine->faults[i].is_undone) {
            return true;
        }
    }
    return false;
}

/* Returns what the newcomer asks for, or nullptr if it may only connect. */
static const struct traffic_request *choose_get(const struct engine *engine, uint16_t process,
                                                const struct traffic_request *get)
{
    const struct scenario *scenario = engine->scenario;

    if (get == nullptr || scenario->nodes[process].kind == NODE_STUB) {
        return nullptr;
    }
    /* Behind a load balancer a request might be the only hit of a fault, and so confirm it, or fail
       as some on open connections do. */
    for (uint16_t i = 0; scenario->client.profile == PROFILE_DIRECT && i < scenario->process_count;
         i++) {
        if (engine->was_any_unanswered || is_kept_from_callers(engine, i)) {
            return nullptr;
        }
    }
    return get;
}

/* The requests of callers show how the entrance answers, so any status will do, unless it tells
   only the newcomer that there is no way in. Another node has to give a 2xx. */
static bool lets_in(const struct engine *engine, const struct traffic_request *get, uint16_t status,
                    bool is_entrance)
{
    /* One more request may be over a rate limit, and a path may demand the id that callers have. */
    bool may_be_our_fault =
        status == 429 || (status == 400 && get != scenario_common_get(engine->scenario));

    if (get != nullptr && status / 100 == 4 && !may_be_our_fault &&
        !engine->usual_4xx[get - engine->scenario->traffic.requests].was_seen) {
        return false;
    }
    return is_entrance ? status < 502 || status > 504 || engine->was_any_error : status < 300;
}

/* Returns the last try. */
static struct event try_to_get_in(struct engine *engine, const struct last_caller *last,
                                  uint16_t process, bool is_entrance)
{
    const struct scenario *scenario = engine->scenario;
    const struct traffic_request *get = choose_get(engine, process, last->get);
    /* A load balancer may try a dead node first, as it did for some callers. */
    nanos detour = scenario->client.profile == PROFILE_DIRECT ? engine->longest_wait : 0;
    nanos patience = nanos_max(PATIENCE_MIN, scenario->traffic.slow) + 2 * last->get_took + detour;
    struct event event = {.asked = {.right = false}};

    for (int i = 0; i < TRIES && !event.asked.right; i++) {
        event = engine->ops->try_connection(engine->world, process, get, patience);
        event.asked.right = event.asked.outcome == OUTCOME_ANSWER &&
                            lets_in(engine, get, event.asked.status, is_entrance);
        engine_record(engine, event);
    }
    return event;
}

static void follow_caller(struct engine *engine, const struct last_caller *last, uint16_t entrance)
{
    const struct scenario *scenario = engine->scenario;

    if (!last->was_answered || entrance == NODE_NONE ||
        scenario->nodes[entrance].kind == NODE_STUB ||
        scenario->nodes[entrance].kind == NODE_EXTERNAL) {
        return;
    }
    struct event first = try_to_get_in(engine, last, entrance, true);
    bool is_over = first.asked.right || first.asked.outcome == OUTCOME_UNSENT ||
                   !(scenario->client.page.given || measure_newcomer_would_move(scenario, &first));
    for (uint16_t node = 0; !is_over && node < scenario->node_count; node++) {
        is_over = node != entrance && !is_kept_from_callers(engine, node) &&
                  try_to_get_in(engine, last, node, false).asked.right;
    }
}

/* Returns the node that sent the last event of a stream, or itself the last data to a page; or
   NODE_NONE. */
static uint16_t find_last_feeder(const struct journal *journal)
{
    for (size_t i = journal->count; i > 0; i--) {
        const struct event *event = journal_at(journal, i - 1);
        if (event->kind == EVENT_STREAM_EVENT ||
            (event->kind == EVENT_CLIENT && event->program.page.sign == PAGE_DATA &&
             !event->program.page.is_relayed)) {
            return event->node;
        }
    }
    return NODE_NONE;
}

void engine_last_newcomer(struct engine *engine)
{
    const struct scenario *scenario = engine->scenario;

    if (engine->ops->try_connection == nullptr) {
        return;
    }
    if (scenario->client.page.given ||
        (scenario_request_count(scenario) == 0 && scenario_client_is_seen(&scenario->client))) {
        follow_caller(engine, &(struct last_caller){.was_answered = true},
                      find_last_feeder(engine->settings->journal));
        return;
    }
    if (!scenario->client.keepalive) {
        return; /* Each caller was a newcomer. */
    }
    if (!scenario_names_nodes(&scenario->traffic)) {
        follow_caller(engine, &engine->last_callers[0], find_entrance(engine));
        return;
    }
    for (uint16_t node = 0; node < scenario->node_count; node++) {
        follow_caller(engine, &engine->last_callers[node], node);
    }
}
