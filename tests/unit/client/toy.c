#include "unit/client/toy.h"

#include "unit/test.h"

#define STEPS_A_MOMENT_MAX 100000

#define MUST(condition) must((condition), #condition, __LINE__)

struct toy toy;
static struct arena arena;

static void must(bool holds, const char *condition, int line)
{
    if (!holds) {
        fail_msg("seed=%llu at %lld us, line %d: not %s", (unsigned long long)toy.seed,
                 (long long)(toy.now / NANOS_PER_US), line, condition);
    }
}

void toy_init(const struct client_settings *settings, uint16_t node_count, uint32_t request_max,
              uint64_t seed)
{
    uint32_t attempt_max = 4 * request_max + 10000;

    arena_done(&arena);
    toy = (struct toy){
        .settings = *settings,
        .policy = policy_new(&arena, settings, node_count, 0, request_max, seed),
        .node_count = node_count,
        .requests = ARENA_ARRAY(&arena, struct toy_request, request_max),
        .request_max = request_max,
        .attempts = ARENA_ARRAY(&arena, struct toy_attempt, attempt_max),
        .attempt_max = attempt_max,
        .active = scenario_client_spreads(settings) ? NODE_NONE : 0,
        .held = NODE_NONE,
        .seed = seed,
    };
    alarms_init(&toy.ends, &arena);
    for (uint16_t node = 0; node < node_count; node++) {
        toy.nodes[node].latency = 2 * NANOS_PER_MS;
    }
}

static nanos end_time(const struct toy_attempt *attempt)
{
    const struct toy_node *node = &toy.nodes[attempt->node];

    switch (node->way) {
    case TOY_HUNG:
        return NANOS_NEVER;
    case TOY_DARK:
        return attempt->connect_limit;
    case TOY_STALLED:
        return attempt->purpose == PURPOSE_PROBE ? nanos_add(toy.now, node->latency) : NANOS_NEVER;
    case TOY_REFUSING:
        return nanos_add(toy.now, 20 * NANOS_PER_US);
    case TOY_WELL:
    case TOY_FAILING:
    case TOY_BUSY:
    case TOY_LIMITING:
    case TOY_RESETTING:
    case TOY_CUTTING:
    case TOY_UNHEALTHY:
    case TOY_WAYS:
    default:
        return nanos_add(toy.now, node->latency);
    }
}

/* ---- What the policy may ask for ---- */

static void watch_probe(const struct output *output)
{
    struct toy_node *node = &toy.nodes[output->node];

    MUST(output->attempt.request == REQUEST_NONE);
    MUST(node->probes == 0);
    node->probes++;
}

static uint32_t trials_max(void)
{
    return toy.settings.breaker.enabled ? toy.settings.breaker.trials : 1;
}

static void watch_attempt(const struct output *output)
{
    struct toy_node *node = &toy.nodes[output->node];
    bool is_trial = output->attempt.purpose == PURPOSE_TRIAL;
    bool is_hedge = output->attempt.purpose == PURPOSE_HEDGE;
    bool is_last = output->attempt.purpose == PURPOSE_LAST_RESORT;

    MUST(output->attempt.request < toy.request_count);
    struct toy_request *request = &toy.requests[output->attempt.request];
    MUST(!request->answered);
    MUST(request->under_way == (is_hedge ? 1 : 0));
    MUST(!is_hedge || (request->idempotent && toy.settings.hedge.enabled));
    MUST(!is_hedge || node->belief == BELIEF_HEALTHY);
    MUST(request->idempotent || request->sent == 0 || toy.settings.retry_all_methods);
    MUST(request->attempts < 3 * toy.settings.retry_attempts + toy.settings.hedge.enabled);
    if (toy.settings.profile == PROFILE_RESILIENT) {
        MUST(toy.now >= node->pushed_back_until);
        MUST(!is_trial || (node->belief == BELIEF_PROBING && node->trials < trials_max()));
        MUST(is_trial || is_last || node->belief == BELIEF_HEALTHY || toy.in_panic);
        MUST(!is_last || (node->belief != BELIEF_HEALTHY && !toy.in_panic));
    }
    request->attempts++;
    request->under_way++;
    node->trials += is_trial;
}

static void begin_attempt(const struct output *output)
{
    uint32_t id = output->attempt.ref.id;

    MUST(id == toy.attempt_count && id < toy.attempt_max);
    MUST(output->node < toy.node_count);
    if (output->attempt.purpose == PURPOSE_PROBE) {
        watch_probe(output);
    } else {
        watch_attempt(output);
    }
    struct toy_attempt *attempt = &toy.attempts[toy.attempt_count++];
    *attempt = (struct toy_attempt){
        .ref = output->attempt.ref,
        .started = toy.now,
        .connect_limit = output->attempt.connect_limit,
        .request = output->attempt.request,
        .node = output->node,
        .purpose = (uint8_t)output->attempt.purpose,
        .under_way = true,
    };
    alarms_set(&toy.ends, &attempt->end, end_time(attempt));
}

/* Takes the attempt off its node and request. */
static void leave(struct toy_attempt *attempt, enum outcome outcome, bool sent)
{
    MUST(attempt->under_way);
    attempt->under_way = false;
    alarms_set(&toy.ends, &attempt->end, NANOS_NEVER);
    toy.nodes[attempt->node].probes -= attempt->purpose == PURPOSE_PROBE;
    toy.nodes[attempt->node].trials -= attempt->purpose == PURPOSE_TRIAL;
    if (attempt->request != REQUEST_NONE) {
        struct toy_request *request = &toy.requests[attempt->request];
        request->under_way--;
        request->sent += sent;
        request->last =
            outcome == OUTCOME_MOVED || outcome == OUTCOME_BEATEN ? request->last : outcome;
    }
}

static void cancel(const struct output *output)
{
    MUST(output->cancel.ref.id < toy.attempt_count);
    struct toy_attempt *attempt = &toy.attempts[output->cancel.ref.id];
    nanos limit_ns = attempt->purpose == PURPOSE_PROBE ? toy.settings.health_check.timeout
                                                       : toy.settings.attempt_timeout;

    MUST(toy.now - attempt->started <= limit_ns);
    if (output->cancel.outcome == OUTCOME_MOVED) {
        MUST(toy.requests[attempt->request].idempotent || toy.settings.retry_all_methods);
        MUST(toy.nodes[attempt->node].belief != BELIEF_HEALTHY);
    }
    leave(attempt, output->cancel.outcome, true);
}

static void answer(const struct output *output)
{
    MUST(output->answer.request < toy.request_count);
    struct toy_request *request = &toy.requests[output->answer.request];
    MUST(!request->answered);
    MUST(request->under_way == 0);
    MUST(output->answer.attempts == request->attempts);
    MUST(toy.now <= nanos_add(request->due, toy.settings.request_deadline));
    MUST(output->answer.outcome == request->last);
    MUST((output->answer.attempt == ATTEMPT_NONE) ==
         (request->attempts == 0 || output->answer.outcome == OUTCOME_CANCELLED));
    MUST((output->node != NODE_NONE) == (output->answer.outcome == OUTCOME_ANSWER));
    request->answered = true;
    request->ended = toy.now;
    request->outcome = output->answer.outcome;
    request->status = output->answer.status;
    request->node = output->node;
}

static void believe(const struct output *output)
{
    struct toy_node *node = &toy.nodes[output->node];
    enum belief belief = output->belief.belief;

    MUST(belief != node->belief);
    MUST(belief != BELIEF_PROBING || node->belief == BELIEF_FAILED);
    MUST(output->belief.why != nullptr);
    node->belief = belief;
    node->failed += belief == BELIEF_FAILED;
    if (belief == BELIEF_FAILED && toy.held == output->node) {
        toy.held = NODE_NONE;
    }
}

static void take(const struct output *output)
{
    switch (output->kind) {
    case OUTPUT_ATTEMPT:
        begin_attempt(output);
        break;
    case OUTPUT_CANCEL:
        cancel(output);
        break;
    case OUTPUT_ANSWER:
        answer(output);
        break;
    case OUTPUT_BELIEF:
        believe(output);
        break;
    case OUTPUT_ACTIVE:
        MUST(!scenario_client_spreads(&toy.settings));
        MUST(output->node != toy.active);
        toy.active = output->node;
        break;
    case OUTPUT_PANIC:
        MUST(output->panic.on != toy.in_panic);
        toy.in_panic = output->panic.on;
        break;
    case OUTPUT_DONE:
        toy.held = toy.switching ? output->node : toy.held;
        break;
    case OUTPUT_DROP:
    case OUTPUT_REFUSED:
        break;
    }
}

static uint32_t step(const struct input *input)
{
    struct outputs outputs;

    policy_step(toy.policy, toy.now, input, &outputs);
    for (uint32_t i = 0; i < outputs.count; i++) {
        take(&outputs.item[i]);
    }
    return outputs.count;
}

/* ---- Time ---- */

static bool is_usable(uint16_t node)
{
    return toy.nodes[node].belief == BELIEF_HEALTHY && toy.nodes[node].pushed_back_until <= toy.now;
}

static void watch_moment(void)
{
    bool any_healthy = false;
    bool any_usable = false;

    for (uint16_t node = 0; node < toy.node_count; node++) {
        MUST(policy_belief(toy.policy, node) == toy.nodes[node].belief);
        any_healthy |= toy.nodes[node].belief == BELIEF_HEALTHY;
        any_usable |= is_usable(node);
    }
    MUST(policy_active(toy.policy) == toy.active);
    if (toy.settings.profile == PROFILE_RESILIENT) {
        MUST(toy.in_panic == !any_healthy);
    }
    if (toy.settings.profile == PROFILE_RESILIENT && !scenario_client_spreads(&toy.settings)) {
        MUST(is_usable(toy.active) || !any_usable);
        MUST(toy.held == NODE_NONE || toy.active == toy.held || !is_usable(toy.held));
    }
}

static void pass_deadlines(void)
{
    static const struct input input = {.kind = INPUT_DEADLINE};
    uint32_t steps = 0;

    for (nanos at = policy_deadline(toy.policy); at <= toy.now; at = policy_deadline(toy.policy)) {
        uint32_t told = step(&input);
        /* No step is in vain: it has an output, or the deadline moves on. */
        MUST(told > 0 || policy_deadline(toy.policy) > at);
        MUST(++steps < STEPS_A_MOMENT_MAX);
    }
    watch_moment();
}

static struct input ending_of(const struct toy_attempt *attempt)
{
    struct toy_node *node = &toy.nodes[attempt->node];
    bool is_probe = attempt->purpose == PURPOSE_PROBE;
    struct input input = {
        .kind = INPUT_ATTEMPT_ENDED,
        .ended = {.ref = attempt->ref, .outcome = OUTCOME_ANSWER, .status = 200, .sent = true},
    };

    if (node->way == TOY_REFUSING) {
        input.ended.outcome = OUTCOME_REFUSED;
    } else if (node->way == TOY_DARK) {
        input.ended.outcome = OUTCOME_CONNECT_TIMEOUT;
    } else if (node->way == TOY_RESETTING) {
        input.ended.outcome = OUTCOME_RESET;
        input.ended.reused = attempt->ref.id % 3 == 0;
        input.ended.begun = attempt->ref.id % 2 == 0;
    } else if (node->way == TOY_CUTTING && !is_probe) {
        input.ended.outcome = OUTCOME_TRUNCATED;
    } else if (node->way == TOY_FAILING && !is_probe) {
        input.ended.status = 500;
    } else if (node->way == TOY_UNHEALTHY && is_probe) {
        input.ended.status = 503;
    } else if ((node->way == TOY_BUSY || node->way == TOY_LIMITING) && !is_probe) {
        input.ended.status = node->way == TOY_BUSY ? 503 : 429;
        input.ended.retry_after = NANOS_PER_S;
        node->pushed_back_until = nanos_add(toy.now, NANOS_PER_S);
    }
    if (input.ended.outcome != OUTCOME_ANSWER) {
        input.ended.status = 0;
        input.ended.sent = input.ended.outcome != OUTCOME_REFUSED &&
                           input.ended.outcome != OUTCOME_CONNECT_TIMEOUT;
    }
    return input;
}

static void end(struct toy_attempt *attempt, struct input input)
{
    leave(attempt, input.ended.outcome, input.ended.sent);
    (void)step(&input);
}

static void pass_ends(void)
{
    for (struct alarm *alarm = alarms_take(&toy.ends, toy.now); alarm != nullptr;
         alarm = alarms_take(&toy.ends, toy.now)) {
        struct toy_attempt *attempt = (void *)((char *)alarm - offsetof(struct toy_attempt, end));
        end(attempt, ending_of(attempt));
    }
}

void toy_advance(nanos until)
{
    for (;;) {
        nanos next = nanos_min(policy_deadline(toy.policy), alarms_next(&toy.ends));
        if (next > until) {
            break;
        }
        toy.now = nanos_max(toy.now, next);
        pass_ends();
        pass_deadlines();
    }
    toy.now = nanos_max(toy.now, until);
}

void toy_request(bool idempotent)
{
    uint32_t number = toy.request_count++;

    MUST(number < toy.request_max);
    toy.requests[number] = (struct toy_request){
        .due = toy.now,
        .idempotent = idempotent,
        .last = OUTCOME_TIMEOUT,
    };
    (void)step(&(struct input){
        .kind = INPUT_REQUEST,
        .request =
            {.due = toy.now, .request = number, .idempotent = idempotent, .safe = idempotent},
    });
    pass_deadlines();
}

void toy_cancel(uint32_t request)
{
    if (!toy.requests[request].answered) {
        toy.requests[request].last = OUTCOME_CANCELLED;
        (void)step(&(struct input){.kind = INPUT_CANCEL, .cancel = {.request = request}});
        MUST(toy.requests[request].answered);
        pass_deadlines();
    }
}

void toy_command(enum input_kind kind, uint16_t node)
{
    toy.switching = kind == INPUT_SWITCH;
    (void)step(&(struct input){.kind = kind, .command = {.node = node}});
    toy.switching = false;
    pass_deadlines();
}

void toy_set(uint16_t node, enum toy_way way)
{
    enum toy_way before = toy.nodes[node].way;
    uint32_t count = toy.attempt_count;

    toy.nodes[node].way = way;
    for (uint32_t i = 0; i < count && way != before; i++) {
        struct toy_attempt *attempt = &toy.attempts[i];
        if (!attempt->under_way || attempt->node != node) {
            continue;
        }
        if (way == TOY_REFUSING) {
            end(attempt, (struct input){
                             .kind = INPUT_ATTEMPT_ENDED,
                             .ended = {.ref = attempt->ref, .outcome = OUTCOME_RESET, .sent = true},
                         });
        } else if (way == TOY_HUNG || way == TOY_DARK || way == TOY_STALLED) {
            alarms_set(&toy.ends, &attempt->end, NANOS_NEVER);
        } else if (attempt->end.place == 0) {
            alarms_set(&toy.ends, &attempt->end, end_time(attempt));
        }
    }
    pass_deadlines();
}
