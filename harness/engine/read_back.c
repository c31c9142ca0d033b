/* After the traffic every node that is ready is asked for the register's keys: by `local` for all,
   then by `read` for those that were acknowledged, as reading may repair a copy. Copies lag, so
   what is amiss is asked for again, round after round, until a round has begun after the time of
   grace. Asking until the answer pleases would flatter a node that is right only now and then, so
   all has to be right in one round. The last answers go into the journal.

   A write that the kernel sends again may overwrite a newer one long after. Waiting for it first
   would give copies more time, so what was found right is asked for once more after it. */
#include "engine/register.h"

#include <string.h>

#define AT_ONCE      8 /* so many questions fit into a short accept queue */
#define ANSWER_LIMIT (2 * NANOS_PER_S)
#define GRACE        (10 * NANOS_PER_S)
#define ROUND_PAUSE  (250 * NANOS_PER_MS)
#define ASKING_LIMIT (120 * NANOS_PER_S) /* what was not asked by then is unknown */

struct read_back {
    enum register_step step;
    const struct traffic_request *how;
    struct question question;
    const uint8_t *states; /* by node: enum node_state */
    uint32_t *values;      /* by node, then by key */
    bool *is_open;         /* by key: it is asked for in this round */
    uint32_t out;          /* questions */
    uint32_t silences;     /* in a row, of the node that is being asked */
    nanos limit;
    bool is_whole;          /* this round asks for everything */
    bool has_leader_failed; /* to tell a value; not if it takes no reads, or names another node */
};

struct read_backs {
    struct read_back *copies; /* nullptr without `local` */
    struct read_back *kept;
};

/* Returns the state of each node. */
static uint8_t *find_states(const struct engine *engine)
{
    const struct journal *journal = engine->settings->journal;
    const size_t nodes = engine->scenario->node_count;
    uint8_t *states = memset(arena_alloc(engine->arena, nodes), NODE_STATE_READY, nodes);

    if (scenario_has_fault(engine->scenario, FAULT_RUN)) {
        return states; /* An operation may have started a server in the place of any that ended. */
    }
    for (size_t i = 0; i < journal->count; i++) {
        const struct event *event = journal_at(journal, i);
        if (event->kind == EVENT_NODE && event->node < nodes) {
            states[event->node] = event->node_change.state;
        }
    }
    return states;
}

static uint32_t *value_at(const struct register_run *run, size_t node, size_t key)
{
    return &run->read_back->values[node * run->key_count + key];
}

static bool has_name(const struct engine *engine, const struct register_key *key)
{
    return key->id != nullptr || !register_step_has(engine->registers->read_back->how, "$(id)");
}

static bool is_wanted(const struct engine *engine, const struct register_key *key)
{
    return engine->registers->read_back->step == REGISTER_STEP_COPY
               ? has_name(engine, key)
               : engine->requests[key->creator].acknowledged;
}

/* Which write does the node owe under that key? Several may have been the last: those that were not
   acknowledged before the latest acknowledged one began. If it has one of them, that will do. */
static uint32_t owed_write(const struct register_run *run, size_t node, size_t key)
{
    const uint32_t value = *value_at(run, node, key);
    const uint32_t latest = run->keys[key].latest;

    return value < run->begun && run->key_of[value] == key && run->covered_from[value] > latest
               ? value
               : latest;
}

/* Does a node lack what was written, or what the first of them has? */
static bool is_amiss(const struct engine *engine, size_t key, bool counts_unknown)
{
    const struct register_run *run = engine->registers;
    const struct read_back *back = run->read_back;
    uint32_t due = REGISTER_UNKNOWN;

    for (size_t node = 0; node < engine->scenario->node_count; node++) {
        uint32_t value = *value_at(run, node, key);
        if (back->step == REGISTER_STEP_KEPT) {
            due = owed_write(run, node, key);
        } else if (due == REGISTER_UNKNOWN) {
            due = value;
        }
        if (back->states[node] == NODE_STATE_READY &&
            (value == REGISTER_UNKNOWN ? counts_unknown : value != due)) {
            return true;
        }
    }
    return false;
}

void engine_read_back_hear(struct engine *engine, const struct world_event *seen)
{
    struct read_back *back = engine->registers->read_back;
    const uint16_t status = seen->looked_up.status;
    uint32_t value = register_value_of(status, seen->looked_up.value);

    back->out--;
    back->silences = status == 0 ? back->silences + 1 : 0;
    if (value != REGISTER_UNKNOWN) {
        *value_at(engine->registers, seen->node, seen->looked_up.lookup) = value;
    } else if (seen->node == engine_leader_sole(engine)) {
        back->has_leader_failed |= !engine_declines_question(status);
    }
}

static void await_answers(struct engine *engine, uint32_t most_out)
{
    while (engine->registers->read_back->out > most_out && engine->signal == 0) {
        engine_wait_once(engine, engine->now + ANSWER_LIMIT);
    }
}

/* A node that stays silent is left alone until the next round. */
static void ask_node(struct engine *engine, uint16_t node)
{
    struct register_run *run = engine->registers;
    struct read_back *back = run->read_back;

    back->silences = 0;
    for (uint32_t key = 0; key < run->key_count && back->silences < AT_ONCE &&
                           engine->now < back->limit && engine->signal == 0;
         key++) {
        if (!back->is_open[key] || (!back->is_whole && back->step == REGISTER_STEP_KEPT &&
                                    *value_at(run, node, key) == owed_write(run, node, key))) {
            continue;
        }
        const struct world_filled filled = engine_register_fill_step(engine, back->how, key, 0);
        back->question.path = filled.path;
        back->question.body = filled.body;
        back->out++;
        engine->ops->look_up(engine->world,
                             &(struct world_lookup){.question = &back->question,
                                                    .limit = engine->now + ANSWER_LIMIT,
                                                    .lookup = key,
                                                    .request = REQUEST_NONE,
                                                    .node = node,
                                                    .is_of_register = true});
        await_answers(engine, AT_ONCE - 1);
    }
    await_answers(engine, 0);
}

/* Returns whether anything is left to ask for. */
static bool find_open(struct engine *engine, bool is_whole)
{
    const struct register_run *run = engine->registers;
    bool any = false;

    run->read_back->is_whole = is_whole;
    for (size_t key = 0; key < run->key_count; key++) {
        run->read_back->is_open[key] = is_wanted(engine, &run->keys[key]) &&
                                       has_name(engine, &run->keys[key]) &&
                                       (is_whole || is_amiss(engine, key, true));
        any |= run->read_back->is_open[key];
    }
    return any;
}

static struct register_news news_of(const struct engine *engine, uint16_t node, uint32_t key)
{
    const struct register_run *run = engine->registers;
    const struct read_back *back = run->read_back;
    const bool is_kept = back->step == REGISTER_STEP_KEPT;
    const uint32_t value = *value_at(run, node, key);

    return (struct register_news){
        .request = is_kept ? owed_write(run, node, key) : run->keys[key].creator,
        .key = key,
        .value = value,
        .step = (uint8_t)back->step,
        .is_owed = is_kept && value == REGISTER_UNKNOWN && back->has_leader_failed &&
                   node == engine_leader_sole(engine),
    };
}

static void record(struct engine *engine, struct read_back *back)
{
    struct register_run *run = engine->registers;

    run->read_back = back;
    for (uint32_t key = 0; key < run->key_count; key++) {
        for (uint16_t node = 0; node < engine->scenario->node_count; node++) {
            if (is_wanted(engine, &run->keys[key]) && back->states[node] == NODE_STATE_READY) {
                engine_record(engine, (struct event){.at = engine->now,
                                                     .node = node,
                                                     .kind = EVENT_REGISTER,
                                                     .registered = news_of(engine, node, key)});
            }
        }
    }
}

static struct read_back *ask_all(struct engine *engine, enum register_step step,
                                 const uint8_t *states, nanos grace_end)
{
    const struct register_settings *settings = &engine->scenario->registers;
    const struct traffic_request *how =
        step == REGISTER_STEP_COPY ? &settings->local : &settings->read;
    const size_t nodes = engine->scenario->node_count;
    const size_t keys = engine->registers->key_count;
    struct read_back *back = ARENA_NEW(engine->arena, struct read_back);

    *back = (struct read_back){
        .step = step,
        .how = how,
        .question = {.method = how->method, .field = how->field != nullptr ? how->field : ""},
        .states = states,
        .values = ARENA_ARRAY(engine->arena, uint32_t, nodes *keys + 1),
        .is_open = ARENA_ARRAY(engine->arena, bool, keys + 1),
        .limit = engine->now + ASKING_LIMIT,
    };
    engine->registers->read_back = back;
    for (size_t i = 0; i < nodes * keys; i++) {
        back->values[i] = REGISTER_UNKNOWN;
    }
    bool goes_on = find_open(engine, true);
    for (nanos next = engine->now; goes_on && engine->signal == 0;
         next = nanos_min(engine->now + ROUND_PAUSE, grace_end)) {
        engine_wait_until(engine, next);
        const bool was_whole = back->is_whole;
        const bool has_grace = engine->now < grace_end;
        for (uint16_t node = 0; node < nodes; node++) {
            if (back->states[node] == NODE_STATE_READY) {
                ask_node(engine, node);
            }
        }
        if (find_open(engine, false)) {
            goes_on = has_grace;
        } else { /* What was found piecemeal is confirmed by a whole round. */
            goes_on = !was_whole && find_open(engine, true);
        }
    }
    return back;
}

static struct read_backs read_all(struct engine *engine, const uint8_t *states)
{
    const nanos grace_end = engine->now + GRACE;
    struct read_backs reading = {};

    if (engine->scenario->registers.local.path != nullptr) {
        reading.copies = ask_all(engine, REGISTER_STEP_COPY, states, grace_end);
    }
    reading.kept = ask_all(engine, REGISTER_STEP_KEPT, states, grace_end);
    return reading;
}

static void await_resent(struct engine *engine)
{
    const nanos limit = engine->now + WORLD_RESEND_LIMIT;

    while (engine->signal == 0 && engine->ops->is_resending(engine->world, limit - engine->now)) {
        engine_wait_until(engine, engine->now + ROUND_PAUSE);
    }
    engine_wait_until(engine, engine->now + engine->scenario->registers.settle);
}

/* Takes the later answers for each key in which the first reading found no wrong value. */
static void keep_worse(struct engine *engine, struct read_back *first,
                       const struct read_back *later)
{
    struct register_run *run = engine->registers;

    run->read_back = first;
    for (size_t key = 0; first != nullptr && key < run->key_count; key++) {
        const bool was_wrong = is_amiss(engine, key, false);
        for (size_t node = 0; !was_wrong && node < engine->scenario->node_count; node++) {
            if (*value_at(run, node, key) != REGISTER_UNKNOWN) {
                *value_at(run, node, key) = later->values[node * run->key_count + key];
            }
        }
    }
}

static void read_again(struct engine *engine, const uint8_t *states, struct read_backs first)
{
    const struct read_backs later = read_all(engine, states);

    keep_worse(engine, first.copies, later.copies);
    keep_worse(engine, first.kept, later.kept);
}

static bool has_lost_one(struct engine *engine, struct read_back *kept)
{
    struct register_run *run = engine->registers;

    run->read_back = kept;
    for (size_t key = 0; key < run->key_count; key++) {
        if (is_wanted(engine, &run->keys[key]) && is_amiss(engine, key, false)) {
            return true;
        }
    }
    return false;
}

void engine_read_back(struct engine *engine)
{
    const struct register_settings *settings = &engine->scenario->registers;
    struct register_run *run = engine->registers;

    if (run == nullptr || engine->signal != 0 || engine->run_invalid ||
        engine->settings->attend != nullptr) {
        return;
    }
    engine_second_look_after_release(engine);
    engine->ops->release(engine->world);
    engine_wait_once(engine, engine->now);
    const bool counts_from_now = engine_wait_for_returns(engine) || engine->leaders != nullptr;
    engine_leader_await_one(engine);
    engine_wait_until(engine, (counts_from_now ? engine->now : run->written_at) + settings->settle);
    const uint8_t *states = find_states(engine);
    const bool awaits_writes = engine->ops->is_resending != nullptr &&
                               engine->ops->is_resending(engine->world, WORLD_RESEND_LIMIT);
    const bool awaits_replicas = engine->now < engine->replicas_follow_by;
    const nanos second_look = engine_second_look_due(engine, settings->look_again);
    struct read_backs reading = read_all(engine, states);
    if (awaits_writes) {
        await_resent(engine);
    }
    if (awaits_writes || awaits_replicas) {
        engine_wait_until(engine, engine->replicas_follow_by);
        read_again(engine, states, reading);
    }
    if (engine_second_look_await(engine, second_look, has_lost_one(engine, reading.kept))) {
        read_again(engine, states, reading);
    }
    if (engine->signal != 0) {
        return; /* The copies have not had their time. */
    }
    if (reading.copies != nullptr) {
        record(engine, reading.copies);
    }
    record(engine, reading.kept);
}
