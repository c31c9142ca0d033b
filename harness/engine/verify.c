/* After the traffic each acknowledged write is looked for; verify_write.c does that for one.

   A node that is frozen for good stays so, unless callers depend on it and get no answer. If what
   they depend on is too busy for our questions, these wait. Where nodes were also split, the
   writes must still be there after it has thawed. */
#include "engine/verify.h"

#define BUSY_PAUSE (50 * NANOS_PER_MS)

bool engine_verify_is_to_be_found(const struct engine *engine, uint32_t request)
{
    const struct request_slot *slot = &engine->requests[request];

    return slot->acknowledged && !slot->was_missed &&
           scenario_request_is_numbered_write(&engine->scenario->traffic.requests[slot->mix]);
}

static void end_faults(struct engine *engine)
{
    engine->verify->keeps_faults = false;
    if (engine->ops->release != nullptr) {
        engine->ops->release(engine->world);
    }
}

/* Puts the questions that wait once more, if there are any: without faults, else after a pause. */
static bool ask_again(struct engine *engine)
{
    bool any = false;

    for (uint32_t place = 0; place < LOOKUPS_AT_ONCE; place++) {
        any |= engine->verify->places[place].waits;
    }
    if (any && engine->verify->keeps_faults && !engine->verify->was_answered) {
        end_faults(engine);
    } else if (any) {
        engine->verify->pauses++;
        engine_wait_until(engine, engine->now + BUSY_PAUSE);
    }
    for (uint32_t place = 0; place < LOOKUPS_AT_ONCE; place++) {
        if (engine->verify->places[place].waits) {
            engine->verify->places[place].waits = false;
            engine->verify->places[place].asked--;
            engine_verify_ask(engine, place);
        }
    }
    return any;
}

/* Waits until fewer than that many questions are out. Returns false if the user wants to stop, or
   it takes too long. */
static bool wait_for(struct engine *engine, uint32_t fewer_than, nanos limit)
{
    while (engine->verify->out >= fewer_than) {
        if (!ask_again(engine)) {
            engine_wait_once(engine, limit);
        }
        if (engine->signal != 0 || engine->now >= limit) {
            return false;
        }
    }
    return true;
}

static struct world_event nobody_answered(const struct engine *engine)
{
    return (struct world_event){.at = engine->ops->now(engine->world), .node = NODE_NONE};
}

bool engine_verify_await_answers(struct engine *engine, nanos limit)
{
    /* The last answer may come just as the time is up. */
    if (wait_for(engine, 1, limit) || engine->verify->out == 0) {
        return true;
    }
    const struct world_event nobody = nobody_answered(engine);
    for (uint32_t place = 0; place < LOOKUPS_AT_ONCE; place++) {
        if (engine->verify->places[place].request != REQUEST_NONE) {
            engine_verify_conclude(engine, place, &nobody);
        }
    }
    return false;
}

/* A leader that is cut off drops its writes only once it hears of the new one. */
static void reunite_nodes(struct engine *engine)
{
    for (uint32_t i = 0; i < engine->scenario->fault_count; i++) {
        if (scenario_fault_is_between_nodes(&engine->scenario->faults[i]) &&
            !engine->faults[i].is_undone) {
            engine_undo_fault(engine, i);
        }
    }
}

bool engine_verify_is_for_good(const struct engine *engine, uint32_t index)
{
    const struct fault *fault = &engine->scenario->faults[index];
    const struct fault_slot *slot = &engine->faults[index];
    bool outlasts_traffic =
        scenario_is_to_the_end(engine->scenario, slot->ends_at, engine->traffic_end) &&
        !slot->is_undone;

    return (fault->hold == NANOS_NEVER || outlasts_traffic) &&
           !scenario_fault_is_between_nodes(fault);
}

/* A node that is let go may still pass on what it alone has, which callers would never get. But
   `corrupt` would spoil the answers that come through a load balancer. */
static bool should_keep_faults(const struct engine *engine)
{
    const struct scenario *scenario = engine->scenario;
    bool any_for_good = false;

    for (uint32_t i = 0; i < scenario->fault_count; i++) {
        const struct fault *fault = &scenario->faults[i];
        if (fault->kind == FAULT_CORRUPT && scenario->client.profile == PROFILE_DIRECT) {
            return false;
        }
        any_for_good |= engine_verify_is_for_good(engine, i);
    }
    return any_for_good && !scenario_has_only_stubs(scenario);
}

void engine_verify_init(struct engine *engine)
{
    const struct scenario *scenario = engine->scenario;

    if (!scenario->verify.enabled || engine->ops->look_up == nullptr) {
        return;
    }
    engine->verify = ARENA_NEW(engine->arena, struct verify_run);
    engine->verify->takers =
        ARENA_ARRAY(engine->arena, struct taker, scenario_request_count(scenario) + 1);
    engine_verify_find_home(engine);
    engine->verify->is_deaf = ARENA_ARRAY(engine->arena, bool, scenario->node_count);
    for (uint32_t place = 0; place < LOOKUPS_AT_ONCE; place++) {
        engine->verify->places[place].request = REQUEST_NONE;
    }
    engine_verify_choose_early(engine);
}

/* Returns the last write that is to be found, of those that the node took unless that is NODE_NONE;
   or REQUEST_NONE. */
static uint32_t find_last_write(const struct engine *engine, uint16_t node)
{
    for (uint32_t request = (uint32_t)scenario_request_count(engine->scenario); request-- > 0;) {
        if (engine_verify_is_to_be_found(engine, request) &&
            (node == NODE_NONE || engine->verify->takers[request].node == node)) {
            return request;
        }
    }
    return REQUEST_NONE;
}

/* A node that drops the questions for what it lacks is not deaf, and will have the last write that
   it took itself. Behind a balancer no other one will do. */
static void try_last_write(struct engine *engine, uint16_t node, nanos limit)
{
    uint32_t request = find_last_write(engine, node);

    if (request == REQUEST_NONE && engine->scenario->client.profile != PROFILE_DIRECT) {
        request = find_last_write(engine, NODE_NONE);
    }
    if (request != REQUEST_NONE && node != NODE_NONE) {
        engine_verify_try(engine, request, node);
        (void)wait_for(engine, 1, limit);
    }
}

/* A leader may have no write at all, and make an error of each question or drop it. It still has
   to answer them, if they are shown to be good ones. Behind a balancer all nodes may have other
   paths, so one of them has to show the last write under this one, whoever took it. */
static bool prove_question_for_leader(struct engine *engine, uint16_t leader, nanos limit)
{
    if (engine_verify_is_out_of_reach(engine, leader)) {
        return false;
    }
    if (engine->scenario->client.profile != PROFILE_DIRECT) {
        return true;
    }
    const uint32_t last = find_last_write(engine, NODE_NONE);
    for (uint16_t node = 0; last != REQUEST_NONE && !engine->verify->was_answered &&
                            node < engine->scenario->node_count;
         node++) {
        engine_verify_try(engine, last, node);
        (void)wait_for(engine, 1, limit);
    }
    return engine->verify->was_answered;
}

/* Queues, indexes and replicas show a write a moment after they have acknowledged it. To ask again
   instead would let a load balancer find whichever node has it. Returns false if the user wants to
   stop. */
static bool let_nodes_settle(struct engine *engine)
{
    (void)engine_wait_for_returns(engine);
    engine_wait_until(engine, engine->replicas_follow_by);
    engine_leader_await_one(engine);
    engine_wait_until(engine, engine->now + engine->scenario->verify.settle);
    return engine->signal == 0;
}

/* Returns false if there was no time to ask. If one write cannot be checked, the result as a whole
   is unknown. */
static bool look_for(struct engine *engine, uint32_t request, nanos limit)
{
    if (!wait_for(engine, LOOKUPS_AT_ONCE, limit)) {
        const struct world_event nobody = nobody_answered(engine);
        engine_verify_record(engine, request, &nobody, false);
        return false;
    }
    engine_verify_look_for(engine, request);
    return true;
}

/* Returns whether there were writes, and time to hear of them all. */
static bool look_for_writes(struct engine *engine, nanos limit)
{
    uint64_t count = scenario_request_count(engine->scenario);
    bool has_writes = false;
    bool has_time = true;

    for (uint32_t request = 0; has_time && request < count; request++) {
        if (engine_verify_is_to_be_found(engine, request)) {
            has_writes = true;
            has_time = look_for(engine, request, limit);
        }
    }
    has_time = engine_verify_await_answers(engine, limit) && has_time;
    /* A 0 holds nothing, unless it is the number of that write, as the others had theirs. */
    if (engine->verify->zero != nullptr) {
        engine->verify->zero->looked_up.holds |= engine->verify->echoes;
        engine_verify_record(engine, 0, engine->verify->zero, true);
        engine->verify->zero = nullptr;
    }
    return has_writes && has_time;
}

/* What was found must also be at each other node on which callers stay, if that takes such
   questions. */
static void look_at_other_homes(struct engine *engine)
{
    struct verify_run *verify = engine->verify;
    const struct verify_run first = *verify;
    const enum stay *stays = engine_verify_find_stays(engine);

    for (uint16_t node = 0; engine->signal == 0 && node < engine->scenario->node_count; node++) {
        if (node == first.home || stays[node] == STAY_NONE) {
            continue;
        }
        nanos limit = engine->ops->now(engine->world) + VERIFY_LIMIT;
        verify->home = verify->likely_home = node;
        verify->is_second_look = true;
        verify->was_answered = verify->is_deaf[node] = false;
        try_last_write(engine, node, limit);
        if (!verify->was_answered && node == engine_leader_sole(engine)) {
            verify->was_answered = prove_question_for_leader(engine, node, limit);
        }
        if (verify->was_answered) {
            verify->home = stays[node] == STAY_SURE ? node : NODE_NONE;
            (void)look_for_writes(engine, limit);
        }
    }
    verify->home = first.home;
    verify->likely_home = first.likely_home;
    verify->is_second_look = first.is_second_look;
    verify->was_answered = first.was_answered;
}

/* The last question is about a write that never was. If it is found too, the answers mean
   nothing. */
static void look_for_all(struct engine *engine)
{
    nanos limit = engine->ops->now(engine->world) + VERIFY_LIMIT;

    try_last_write(engine, engine->verify->home, limit);
    if (!look_for_writes(engine, limit)) {
        return;
    }
    look_at_other_homes(engine);
    if (engine->scenario->client.profile == PROFILE_DIRECT) {
        engine_verify_look_at_nodes(engine);
    }
    if (engine->verify->keeps_faults) {
        end_faults(engine); /* Only all nodes together can say that none has it. */
    }
    limit = engine->ops->now(engine->world) + VERIFY_LIMIT;
    (void)look_for(engine, (uint32_t)scenario_request_count(engine->scenario), limit);
    (void)engine_verify_await_answers(engine, limit);
}

/* After a split, a node that is only held back may be the new leader, of which the old one has yet
   to hear. One that has ended will take nothing back. */
static bool may_hide_new_leader(const struct engine *engine)
{
    const struct scenario *scenario = engine->scenario;
    bool holds_one_back = false;

    for (uint32_t i = 0; i < scenario->fault_count; i++) {
        const struct fault *fault = &scenario->faults[i];
        holds_one_back |=
            engine_verify_is_for_good(engine, i) &&
            (fault->kind == FAULT_PAUSE || fault_kind_class(fault->kind) != FAULT_CLASS_PROCESS);
    }
    return holds_one_back && scenario_has_fault_between_nodes(scenario);
}

static bool has_missed_one(const struct engine *engine)
{
    for (uint64_t request = scenario_request_count(engine->scenario); request-- > 0;) {
        if (engine->requests[request].was_missed) {
            return true;
        }
    }
    return false;
}

void engine_verify(struct engine *engine)
{
    if (engine->verify == nullptr) {
        return;
    }
    engine_verify_end_early(engine);
    bool keeps_faults = should_keep_faults(engine);
    if (keeps_faults) {
        reunite_nodes(engine);
    } else if (scenario_has_fault_between_nodes(engine->scenario)) {
        engine_second_look_after_release(engine);
        end_faults(engine); /* Nodes need their time to hear of each other, too. */
    }
    if (!let_nodes_settle(engine)) {
        return;
    }
    engine_verify_find_home(engine);
    engine->verify->keeps_faults = keeps_faults;
    if (!keeps_faults) {
        end_faults(engine);
    }
    const nanos look_again = engine->scenario->verify.look_again;
    nanos due = engine_second_look_due(engine, look_again);
    look_for_all(engine);
    engine->verify->is_second_look = true;
    if (keeps_faults && may_hide_new_leader(engine)) {
        engine_second_look_after_release(engine);
        end_faults(engine);
        if (!let_nodes_settle(engine)) {
            return;
        }
        due = engine_second_look_due(engine, look_again);
        look_for_all(engine);
    }
    if (engine_second_look_await(engine, due, has_missed_one(engine))) {
        look_for_all(engine);
    }
}
