/* Is one write there? One node after the other is asked, until one has an answer. Where callers
   have one address (`direct`), that is asked each time. */
#include "base/check.h"
#include "base/text.h"
#include "core/measure/measure.h"
#include "engine/verify.h"

#include <stdio.h>

/* Who has answered none after so many pauses takes no such questions. */
#define BUSY_PAUSES_MAX   20
/* In so many rounds chance misses the one leader less than once in a million times. */
#define REDIRECTED_ROUNDS 16

/* Is a node asked itself, although callers have one address? That may have other paths, so it first
   has to show a write. */
static bool bypasses_balancer(const struct engine *engine)
{
    return engine->scenario->client.profile == PROFILE_DIRECT && engine->verify->home != NODE_NONE;
}

static bool is_direct(const struct engine *engine, const struct verification *verification)
{
    return engine->scenario->client.profile == PROFILE_DIRECT && !bypasses_balancer(engine) &&
           !verification->is_for_nodes;
}

static bool is_serving(const struct engine *engine, uint16_t node)
{
    return node != NODE_NONE && node == engine->verify->home;
}

/* Returns whom to ask first: the node that serves, if callers depend on one, else another one for
   each write. Nodes that gave no answer to the last question are passed over. */
static uint16_t first_node(const struct engine *engine, uint32_t request)
{
    size_t nodes = engine->scenario->node_count;
    size_t node =
        engine->verify->likely_home != NODE_NONE ? engine->verify->likely_home : request % nodes;

    for (size_t i = 0; i < nodes && engine->verify->is_deaf[node]; i++) {
        node = (node + 1) % nodes;
    }
    return (uint16_t)node;
}

void engine_verify_ask(struct engine *engine, uint32_t place)
{
    struct verification *verification = &engine->verify->places[place];
    size_t nodes = engine->scenario->node_count;
    size_t node = (verification->first + (verification->stays ? 0U : verification->asked)) % nodes;
    const struct world_lookup lookup = {
        .question = &engine->scenario->verify.question,
        .limit = engine->ops->now(engine->world) + LOOKUP_LIMIT,
        .lookup = place,
        .request = verification->request,
        .node = is_direct(engine, verification) ? NODE_NONE : (uint16_t)node,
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

/* Many a server makes an error of what it does not find, or sends people back to the list. One that
   is busy, names another node for it, or takes no such question at all, says nothing of the
   write. */
static bool may_lack_write(uint16_t home, const struct world_event *seen)
{
    uint16_t status = seen->looked_up.status;

    return home != NODE_NONE && seen->node == home && status >= 300 &&
           !engine_declines_question(status) && status != 429 && status != 503;
}

/* What does the answer to a trial show? Once other nodes have answered such questions, an error
   is not the fault of the question. */
static bool takes_questions(const struct engine *engine, const struct world_event *seen)
{
    if (bypasses_balancer(engine)) {
        return is_success(seen) && seen->looked_up.holds;
    }
    return is_success(seen) || is_missing(seen) ||
           (engine->verify->is_second_look && may_lack_write(seen->node, seen));
}

/* Where any node may have the write, it is gone once each has said so. */
static bool is_answer(const struct engine *engine, const struct verification *verification,
                      const struct world_event *seen)
{
    return (is_success(seen) && !verification->is_in_doubt) ||
           (bypasses_balancer(engine) && may_lack_write(engine->verify->home, seen)) ||
           (is_missing(seen) &&
            (is_direct(engine, verification) || is_serving(engine, seen->node) ||
             verification->lacking == engine->scenario->node_count));
}

/* Does the field hold the very number of the request? */
static bool is_echo(uint32_t request, const struct world_event *seen)
{
    char number[sizeof "4294967295"];

    (void)snprintf(number, sizeof number, "%u", request);
    return is_success(seen) && text_equal(seen->looked_up.value, number);
}

static void doubt_other_write(struct engine *engine, uint32_t request,
                              const struct world_event *seen)
{
    if (!engine->verify->has_found_another &&
        engine_verify_shows_another_write(engine, request, seen->looked_up.value)) {
        engine->verify->has_found_another = true;
        engine_record_problem(
            engine, seen->at, seen->node, REASON_NOT_MEASURED,
            arena_printf(engine->arena,
                         "'verify' asked for the write of request %u and got that of another, so "
                         "it may be lost; see whether the question matches exactly, and whether a "
                         "node has mixed its records up",
                         request));
    }
}

void engine_verify_record(struct engine *engine, uint32_t request, const struct world_event *seen,
                          bool answered)
{
    bool found = is_success(seen) && seen->looked_up.holds;
    bool was_made = request < scenario_request_count(engine->scenario);
    bool is_as_it_should_be = was_made ? found && answered : !found;
    /* A node behind a balancer may refer us to another. It may not keep us waiting to the end. */
    bool was_referred = bypasses_balancer(engine) && !answered && seen->node != NODE_NONE;

    if (was_made && is_as_it_should_be) {
        doubt_other_write(engine, request, seen);
    }
    if ((engine->verify->is_second_look && is_as_it_should_be) || was_referred) {
        return;
    }
    if (was_made) {
        engine->requests[request].was_missed = !is_as_it_should_be;
    }
    engine_record(engine, (struct event){.at = seen->at,
                                         .node = answered ? seen->node : NODE_NONE,
                                         .kind = EVENT_VERIFIED,
                                         .verified = {
                                             .request = request,
                                             .status = answered ? seen->looked_up.status : 0,
                                             .found = found,
                                         }});
}

void engine_verify_conclude(struct engine *engine, uint32_t place, const struct world_event *seen)
{
    uint32_t request = engine->verify->places[place].request;

    engine->verify->echoes |= request > 1 && is_echo(request, seen);
    if (request == 0 && !engine->verify->places[place].is_early && is_echo(request, seen)) {
        engine->verify->zero = ARENA_NEW(engine->arena, struct world_event);
        *engine->verify->zero = *seen;
    } else if (!engine->verify->places[place].is_early) {
        engine_verify_record(engine, request, seen,
                             is_answer(engine, &engine->verify->places[place], seen));
    } else if (is_success(seen) && seen->looked_up.holds &&
               engine->requests[request].state == REQUEST_STATE_TO_COME) {
        engine_verify_record(engine, (uint32_t)scenario_request_count(engine->scenario), seen,
                             true);
    }
    engine->verify->places[place].request = REQUEST_NONE;
    engine->verify->out--;
}

/* All nodes are asked twice if one of them gave no answer at all: its accept queue may have been
   full. A load balancer is asked as often, since it may choose a dead node again, and more often
   where it chooses followers that name their leader. */
static bool has_more_to_ask(const struct engine *engine, const struct verification *verification,
                            uint16_t status)
{
    size_t nodes = engine->scenario->node_count;

    if (is_direct(engine, verification) && status_asks_to_resend(status)) {
        return verification->asked < REDIRECTED_ROUNDS * nodes;
    }
    return verification->asked <
           (verification->unheard || is_direct(engine, verification) ? 2 * nodes : nodes);
}

/* Who has answered other questions can answer this one, too, and nobody else may in its place. */
static bool has_to_wait(const struct engine *engine, const struct verification *verification,
                        const struct world_event *seen)
{
    uint16_t status = seen->looked_up.status;
    bool is_busy = status == 429 || status == 503;

    return engine->verify->was_answered
               ? is_busy || status == 0 ||
                     (is_direct(engine, verification) && (status == 502 || status == 504))
               : engine->verify->keeps_faults ||
                     (is_busy && engine->verify->pauses < BUSY_PAUSES_MAX);
}

/* Would a caller who asked for a write get no good answer in time from a node under that fault? */
static bool hinders_callers(const struct fault *fault)
{
    enum { BYTES_PER_S_MIN = 500 /* A question and its answer may well have 1 kB. */ };
    bool spoils = fault->kind == FAULT_CORRUPT || fault->kind == FAULT_RESET ||
                  (fault->kind == FAULT_THROTTLE && fault->parameters.rate_bytes < BYTES_PER_S_MIN);

    return (spoils && fault->parameters.of_ppm >= RATIO_ONE) || fault->kind == FAULT_ISOLATE ||
           measure_harm_least_wait(fault) >= LOOKUP_LIMIT;
}

bool engine_verify_is_out_of_reach(const struct engine *engine, uint16_t node)
{
    for (uint32_t i = 0; engine->verify->keeps_faults && i < engine->scenario->fault_count; i++) {
        const struct fault *fault = &engine->scenario->faults[i];
        if (engine_fault_has_struck(engine, i, node) && engine_verify_is_for_good(engine, i) &&
            fault_kind_class(fault->kind) != FAULT_CLASS_PROCESS &&
            (measure_harm_disables(fault) ||
             (hinders_callers(fault) && !is_serving(engine, node)))) {
            return true;
        }
    }
    return false;
}

void engine_verify_hear(struct engine *engine, const struct world_event *seen)
{
    uint32_t place = seen->looked_up.lookup;
    struct world_event unheard = *seen;

    if (is_success(seen) && engine_verify_is_out_of_reach(engine, seen->node)) {
        unheard.looked_up.status = 0;
        seen = &unheard;
    }

    CHECK(place < LOOKUPS_AT_ONCE);
    struct verification *verification = &engine->verify->places[place];
    if (verification->request == REQUEST_NONE) {
        return; /* it was given up */
    }
    if (verification->is_trial) {
        engine->verify->was_answered = takes_questions(engine, seen);
        if (seen->looked_up.status != 0) {
            engine->verify->last_trial = (struct world_event){
                .at = seen->at, .node = seen->node, .looked_up.status = seen->looked_up.status};
        }
        verification->request = REQUEST_NONE;
        engine->verify->out--;
        return;
    }
    if (!verification->is_early &&
        (is_direct(engine, verification) || is_serving(engine, seen->node))) {
        bool is_told = is_success(seen) || is_missing(seen);
        engine->verify->was_answered |= is_told;
        verification->waits = !is_told && has_to_wait(engine, verification, seen);
        if (verification->waits) {
            return;
        }
    }
    if (!is_direct(engine, verification) && !verification->is_early) {
        engine->verify->is_deaf[seen->node] = seen->looked_up.status == 0;
        verification->stays |= may_lack_write(engine->verify->home, seen);
        verification->is_in_doubt |= may_lack_write(engine->verify->likely_home, seen);
    }
    verification->unheard |= seen->looked_up.status == 0;
    if (is_missing(seen) && verification->asked <= engine->scenario->node_count) {
        verification->lacking++;
    }
    if (!is_answer(engine, verification, seen) &&
        has_more_to_ask(engine, verification, seen->looked_up.status)) {
        engine_verify_ask(engine, place);
        return;
    }
    verification->waits = verification->is_early && !engine->verify->is_early_over &&
                          !(is_success(seen) && seen->looked_up.holds);
    if (!verification->waits) {
        engine_verify_conclude(engine, place, seen);
    }
}

static void begin(struct engine *engine, struct verification verification)
{
    uint32_t place = 0;

    CHECK(engine->verify->out < LOOKUPS_AT_ONCE);
    while (engine->verify->places[place].request != REQUEST_NONE) {
        place++;
    }
    engine->verify->places[place] = verification;
    engine->verify->out++;
    engine_verify_ask(engine, place);
}

void engine_verify_look_for(struct engine *engine, uint32_t request)
{
    begin(engine, (struct verification){.request = request, .first = first_node(engine, request)});
}

void engine_verify_try(struct engine *engine, uint32_t request, uint16_t node)
{
    begin(engine, (struct verification){.request = request, .first = node, .is_trial = true});
}
