/* After the traffic each acknowledged write is looked for: one node after the other is asked, until
   one has an answer. Where callers have one address (`direct`), that is asked each time.

   The numbers of requests are the same in each run, and a store may outlive one. So a few writes
   are looked for before they are made, too: if they are there, finding them later proves nothing.

   A node that is frozen for good stays so, unless callers depend on it and get no answer. If what
   they depend on is too busy for our questions, these wait.
 */
#include "base/check.h"
#include "base/text.h"
#include "engine/parts.h"

#include <stdio.h>

/* So many questions at a time. All may go to one node, and fit into a short accept queue. */
#define LOOKUPS_AT_ONCE 8
#define LOOKUPS_EARLY   4
#define LOOKUP_LIMIT    (2 * NANOS_PER_S)
/* The whole search ends then: if all nodes are gone, none answers. */
#define VERIFY_LIMIT    (60 * NANOS_PER_S)
#define BUSY_PAUSE      (50 * NANOS_PER_MS)
/* Who has answered none after so many pauses takes no such questions. */
#define BUSY_PAUSES_MAX 20

/* A form that was taken is answered with a redirect, where the scenario calls that right. */
bool engine_verify_acknowledges(const struct engine *engine, uint32_t request, uint16_t status)
{
    const struct right_answer *right =
        &engine->scenario->traffic.requests[engine->requests[request].mix].right;

    return status < 300 ||
           ((status == 302 || status == 303) && scenario_right_names_status(right, status));
}

static bool is_acknowledged_write(const struct engine *engine, uint32_t request)
{
    const struct request_slot *slot = &engine->requests[request];

    return slot->acknowledged &&
           scenario_request_is_numbered_write(&engine->scenario->traffic.requests[slot->mix]);
}

static bool is_direct(const struct engine *engine)
{
    return engine->scenario->client.profile == PROFILE_DIRECT;
}

/* Returns whether callers depend on this node alone. What it lacks is lost to them, even if others
   have it. */
static bool is_serving(const struct engine *engine, uint16_t node)
{
    const struct client_settings *client = &engine->scenario->client;

    return scenario_client_is_seen(client) && !scenario_client_spreads(client) &&
           node == engine->serving;
}

/* Returns whom to ask first: the node that serves, if callers depend on one, else another one for
   each write. Nodes that gave no answer to the last question are passed over. */
static uint16_t first_node(const struct engine *engine, uint32_t request)
{
    size_t nodes = engine->scenario->node_count;
    size_t node = is_serving(engine, engine->serving) ? engine->serving : request % nodes;

    for (size_t i = 0; i < nodes && engine->deaf[node]; i++) {
        node = (node + 1) % nodes;
    }
    return (uint16_t)node;
}

/* Asks the next node. */
static void ask(struct engine *engine, uint32_t place)
{
    struct verification *verification = &engine->verifications[place];
    size_t nodes = engine->scenario->node_count;
    size_t node = (verification->first + (verification->stays ? 0U : verification->asked)) % nodes;
    const struct world_lookup lookup = {
        .question = &engine->scenario->verify.question,
        .limit = engine->ops->now(engine->world) + LOOKUP_LIMIT,
        .lookup = place,
        .request = verification->request,
        .node = is_direct(engine) ? NODE_NONE : (uint16_t)node,
    };

    verification->asked++;
    engine->ops->look_up(engine->world, &lookup);
}

static bool is_success(const struct world_event *seen)
{
    return seen->looked_up.status >= 200 && seen->looked_up.status < 300;
}

static bool is_missing(const struct world_event *seen)
{
    return seen->looked_up.status == 404 || seen->looked_up.status == 410;
}

/* Where any node may have the write, it is gone once each has said so. */
static bool is_answer(const struct engine *engine, const struct verification *verification,
                      const struct world_event *seen)
{
    return is_success(seen) ||
           (is_missing(seen) && (is_direct(engine) || is_serving(engine, seen->node) ||
                                 verification->lacking == engine->scenario->node_count));
}

/* Does the field hold the very number of the request? */
static bool is_echo(uint32_t request, const struct world_event *seen)
{
    char number[sizeof "4294967295"];

    (void)snprintf(number, sizeof number, "%u", request);
    return is_success(seen) && text_equal(seen->looked_up.value, number);
}

/* Many a server makes an error of what it does not find. One that is busy, or takes no such
   question at all, says nothing of the write. */
static bool may_lack_write(const struct engine *engine, const struct world_event *seen)
{
    uint16_t status = seen->looked_up.status;

    return is_serving(engine, seen->node) && status >= 400 && status != 405 && status != 429 &&
           status != 503;
}

static void record(struct engine *engine, uint32_t request, const struct world_event *seen,
                   bool answered)
{
    engine_record(engine, (struct event){.at = seen->at,
                                         .node = answered ? seen->node : NODE_NONE,
                                         .kind = EVENT_VERIFIED,
                                         .verified = {
                                             .request = request,
                                             .status = answered ? seen->looked_up.status : 0,
                                             .found = is_success(seen) && seen->looked_up.holds,
                                         }});
}

static void conclude(struct engine *engine, uint32_t place, const struct world_event *seen)
{
    uint32_t request = engine->verifications[place].request;

    engine->verify_echoes |= request > 1 && is_echo(request, seen);
    if (request == 0 && !engine->verifications[place].is_early && is_echo(request, seen)) {
        engine->verify_zero = ARENA_NEW(engine->arena, struct world_event);
        *engine->verify_zero = *seen;
    } else if (!engine->verifications[place].is_early) {
        record(engine, request, seen, is_answer(engine, &engine->verifications[place], seen));
    } else if (is_success(seen) && seen->looked_up.holds &&
               engine->requests[request].state == REQUEST_STATE_TO_COME) {
        record(engine, (uint32_t)scenario_request_count(engine->scenario), seen, true);
    }
    engine->verifications[place].request = REQUEST_NONE;
    engine->verifying--;
}

/* All nodes are asked twice if one of them gave no answer at all: its accept queue may have been
   full. A load balancer is asked as often, since it may choose a dead node again. */
static bool has_more_to_ask(const struct engine *engine, const struct verification *verification)
{
    size_t nodes = engine->scenario->node_count;

    return verification->asked < (verification->unheard || is_direct(engine) ? 2 * nodes : nodes);
}

/* Who has answered other questions can answer this one, too, and nobody else may in its place. */
static bool has_to_wait(const struct engine *engine, const struct world_event *seen)
{
    uint16_t status = seen->looked_up.status;
    bool is_busy = status == 429 || status == 503;

    return engine->verify_was_answered
               ? is_busy || status == 0 || (is_direct(engine) && (status == 502 || status == 504))
               : engine->verify_keeps_faults ||
                     (is_busy && engine->verify_pauses < BUSY_PAUSES_MAX);
}

void engine_verify_hear(struct engine *engine, const struct world_event *seen)
{
    uint32_t place = seen->looked_up.lookup;

    CHECK(place < LOOKUPS_AT_ONCE);
    struct verification *verification = &engine->verifications[place];
    if (verification->request == REQUEST_NONE) {
        return; /* it was given up */
    }
    if (!verification->is_early && (is_direct(engine) || is_serving(engine, seen->node))) {
        bool is_told = is_success(seen) || is_missing(seen);
        engine->verify_was_answered |= is_told;
        verification->waits = !is_told && has_to_wait(engine, seen);
        if (verification->waits) {
            return;
        }
    }
    if (!is_direct(engine) && !verification->is_early) {
        engine->deaf[seen->node] = seen->looked_up.status == 0;
        verification->stays |= may_lack_write(engine, seen);
    }
    verification->unheard |= seen->looked_up.status == 0;
    if (is_missing(seen) && verification->asked <= engine->scenario->node_count) {
        verification->lacking++;
    }
    if (!is_answer(engine, verification, seen) && has_more_to_ask(engine, verification)) {
        ask(engine, place);
        return;
    }
    conclude(engine, place, seen);
}

static void begin(struct engine *engine, uint32_t request)
{
    for (uint32_t place = 0; place < LOOKUPS_AT_ONCE; place++) {
        if (engine->verifications[place].request == REQUEST_NONE) {
            engine->verifications[place] = (struct verification){
                .request = request,
                .first = first_node(engine, request),
            };
            engine->verifying++;
            ask(engine, place);
            return;
        }
    }
    CHECK(false && "a free place");
}

static void end_faults(struct engine *engine)
{
    engine->verify_keeps_faults = false;
    if (engine->ops->release != NULL) {
        engine->ops->release(engine->world);
    }
}

/* Puts the questions that wait once more, if there are any: without faults, else after a pause. */
static bool ask_again(struct engine *engine)
{
    bool any = false;

    for (uint32_t place = 0; place < LOOKUPS_AT_ONCE; place++) {
        any |= engine->verifications[place].waits;
    }
    if (any && engine->verify_keeps_faults && !engine->verify_was_answered) {
        end_faults(engine);
    } else if (any) {
        engine->verify_pauses++;
        engine_wait_until(engine, engine->now + BUSY_PAUSE);
    }
    for (uint32_t place = 0; place < LOOKUPS_AT_ONCE; place++) {
        if (engine->verifications[place].waits) {
            engine->verifications[place].waits = false;
            engine->verifications[place].asked--;
            ask(engine, place);
        }
    }
    return any;
}

/* Waits until fewer than that many questions are out. Returns false if the user wants to stop, or
   it takes too long. */
static bool wait_for(struct engine *engine, uint32_t fewer_than, nanos limit)
{
    while (engine->verifying >= fewer_than) {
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

static void give_up(struct engine *engine)
{
    const struct world_event nobody = nobody_answered(engine);

    for (uint32_t place = 0; place < LOOKUPS_AT_ONCE; place++) {
        if (engine->verifications[place].request != REQUEST_NONE) {
            conclude(engine, place, &nobody);
        }
    }
}

/* Stubs begin empty. */
static bool may_keep_old_writes(const struct scenario *scenario)
{
    for (size_t node = 0; node < scenario->node_count; node++) {
        if (scenario->nodes[node].kind != NODE_STUB) {
            return true;
        }
    }
    return false;
}

/* A node that is let go may still pass on what it alone has, which callers would never get. But
   `corrupt` would spoil the answers, and a leader that is cut off drops its writes only once it
   hears of the new one. */
static bool should_keep_faults(const struct scenario *scenario)
{
    bool any_for_good = false;

    for (size_t i = 0; i < scenario->fault_count; i++) {
        if (scenario->faults[i].kind == FAULT_CORRUPT) {
            return false;
        }
        any_for_good |= scenario->faults[i].hold == NANOS_NEVER;
    }
    return any_for_good && !scenario_has_fault_between_nodes(scenario) &&
           may_keep_old_writes(scenario);
}

/* Chooses the first write from a sixteenth, an eighth, a quarter and a half of the duration on,
   since the earlier run may have been shorter. */
void engine_verify_init(struct engine *engine)
{
    const struct scenario *scenario = engine->scenario;
    struct pacer ahead = engine->pacer;

    if (!scenario->verify.enabled || engine->ops->look_up == NULL) {
        return;
    }
    engine->verifications = ARENA_ARRAY(engine->arena, struct verification, LOOKUPS_AT_ONCE);
    engine->deaf = ARENA_ARRAY(engine->arena, bool, scenario->node_count);
    for (uint32_t place = 0; place < LOOKUPS_AT_ONCE; place++) {
        engine->verifications[place].request = REQUEST_NONE;
    }
    while (may_keep_old_writes(scenario) && engine->verifying < LOOKUPS_EARLY &&
           pacer_due(&ahead) != NANOS_NEVER) {
        bool is_due =
            pacer_due(&ahead) >= scenario->duration >> (LOOKUPS_EARLY - engine->verifying);
        uint32_t request = 0;
        uint16_t mix = 0;
        pacer_take(&ahead, &request, &mix);
        if (is_due && scenario_request_is_numbered_write(&scenario->traffic.requests[mix])) {
            engine->verifications[engine->verifying] =
                (struct verification){.request = request,
                                      .first = (uint16_t)(engine->verifying % scenario->node_count),
                                      .is_early = true};
            engine->verifying++;
        }
    }
}

void engine_verify_begin(struct engine *engine)
{
    for (uint32_t place = 0; place < engine->verifying; place++) {
        ask(engine, place);
    }
}

void engine_verify(struct engine *engine)
{
    uint64_t count = scenario_request_count(engine->scenario);

    if (engine->verifications == NULL) {
        return;
    }
    if (scenario_has_fault_between_nodes(engine->scenario)) {
        end_faults(engine); /* Nodes need their time to hear of each other, too. */
    }
    /* Queues, indexes and replicas show a write a moment after they have acknowledged it. To ask
       again instead would let a load balancer find whichever node has it. */
    engine_wait_until(engine, engine->now + engine->scenario->verify.settle);
    if (engine->signal != 0) {
        return;
    }
    engine->verify_keeps_faults = should_keep_faults(engine->scenario);
    if (!engine->verify_keeps_faults) {
        end_faults(engine);
    }
    nanos limit = engine->ops->now(engine->world) + VERIFY_LIMIT;
    bool has_writes = false;
    for (uint64_t request = 0; request <= count; request++) {
        /* The last question is about a write that never was. If it is found too, the answers mean
           nothing. */
        bool is_control = request == count && has_writes;
        if (!is_control &&
            (request == count || !is_acknowledged_write(engine, (uint32_t)request))) {
            continue;
        }
        has_writes = true;
        /* Only all nodes together can say that none has it. */
        if (is_control && engine->verify_keeps_faults && wait_for(engine, 1, limit)) {
            end_faults(engine);
        }
        if (!wait_for(engine, LOOKUPS_AT_ONCE, limit)) {
            /* If one write cannot be checked, the result as a whole is unknown. */
            const struct world_event nobody = nobody_answered(engine);
            record(engine, (uint32_t)request, &nobody, false);
            break;
        }
        begin(engine, (uint32_t)request);
    }
    if (!wait_for(engine, 1, limit)) {
        give_up(engine);
    }
    /* A 0 holds nothing, unless it is the number of that write, as the others had theirs. */
    if (engine->verify_zero != NULL) {
        engine->verify_zero->looked_up.holds = engine->verify_echoes;
        record(engine, 0, engine->verify_zero, true);
    }
}
