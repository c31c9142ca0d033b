/* Faults on the leader: shortly before one is due all nodes are asked who leads, and the one that
   says so is hit. They are also asked while a fault waits for its cue, and when a fault of a disk
   ends, since a leader that outlasts its disk explains much, and before `verify`. An operator may
   strike at any time, so under one they are always asked. */
#include "engine/parts.h"

#include "base/text.h"

#define ASK_BEFORE          (500 * NANOS_PER_MS)
#define ASK_EVERY           (100 * NANOS_PER_MS)
#define STEPPING_DOWN_LIMIT (15 * NANOS_PER_S)
#define SILENT_FROM         3 /* open questions */

void engine_leader_init(struct engine *engine)
{
    const struct scenario *scenario = engine->scenario;

    engine->leader_ask_at = NANOS_NEVER;
    if (!scenario->leader.enabled || engine->ops->look_up == nullptr) {
        return;
    }
    engine->leaders = ARENA_ARRAY(engine->arena, struct leader_answer, scenario->node_count);
    for (size_t node = 0; node < scenario->node_count; node++) {
        engine->leaders[node].at = NANOS_NEVER;
    }
    engine->leader_ask_at = -scenario->warmup;
}

bool engine_leader_claims(const struct engine *engine, uint16_t node, nanos since)
{
    nanos at = engine->leaders[node].at;

    return at != NANOS_NEVER && at >= engine->now - ASK_BEFORE && at > since;
}

void engine_leader_record(struct engine *engine, uint16_t node, uint32_t fault)
{
    const char *text =
        arena_printf(engine->settings->journal->arena, "%s: %s",
                     engine->scenario->leader.question.field, engine->leaders[node].said);

    engine_record(engine, (struct event){.at = engine->leaders[node].at,
                                         .node = node,
                                         .kind = EVENT_LEADER,
                                         .leader = {.text = text, .fault = fault}});
}

/* Returns when it must be known next who leads, or NANOS_NEVER. */
static nanos next_need(const struct engine *engine)
{
    const bool is_open = engine_cues_are_waiting(engine) || engine->settings->attend != nullptr;
    nanos need = is_open ? engine->now + ASK_BEFORE : NANOS_NEVER;

    for (size_t i = 0; i < engine->scenario->fault_count; i++) {
        if (engine->faults[i].leaders_noted_at > 0) {
            need = nanos_min(need, engine->faults[i].leaders_noted_at);
        }
    }
    for (size_t i = engine->next_step; i < engine->plan.step_count; i++) {
        const struct plan_step *step = &engine->plan.steps[i];
        const struct fault_slot *slot = &engine->faults[step->fault];
        bool wants = engine->scenario->faults[step->fault].target == TARGET_LEADER ||
                     slot->awaits_new_leader;
        if (wants && !step->undo && slot->nodes == nullptr) {
            return nanos_min(need, step->at);
        }
    }
    return need;
}

static void note_leaders(struct engine *engine)
{
    for (uint32_t i = 0; engine->leaders != nullptr && i < engine->scenario->fault_count; i++) {
        struct fault_slot *slot = &engine->faults[i];
        if (slot->leaders_noted_at == 0 || slot->leaders_noted_at > engine->now) {
            continue;
        }
        slot->leaders_noted_at = 0;
        for (uint16_t node = 0; node < engine->scenario->node_count; node++) {
            if (engine_leader_claims(engine, node, INT64_MIN)) {
                engine_leader_record(engine, node, i);
            }
        }
    }
}

nanos engine_leader_deadline(const struct engine *engine)
{
    if (engine->leaders == nullptr || engine->traffic_over) {
        return NANOS_NEVER;
    }
    nanos need = next_need(engine);
    return need == NANOS_NEVER ? NANOS_NEVER : nanos_max(need - ASK_BEFORE, engine->leader_ask_at);
}

static void ask_node(struct engine *engine, uint16_t node, nanos patience)
{
    const struct world_lookup lookup = {
        .question = &engine->scenario->leader.question,
        .also = engine->scenario->leader.same_as,
        .limit = engine->now + patience,
        .lookup = LOOKUP_LEADER,
        .request = REQUEST_NONE,
        .node = node,
    };

    engine->leaders[node].open++;
    engine->ops->look_up(engine->world, &lookup);
}

void engine_leader_ask(struct engine *engine)
{
    note_leaders(engine);
    if (engine_leader_deadline(engine) <= engine->now) {
        for (uint16_t node = 0; node < engine->scenario->node_count; node++) {
            ask_node(engine, node, ASK_BEFORE);
        }
        engine->leader_ask_at = engine->now + ASK_EVERY;
    }
}

static bool may_be_silenced(const struct engine *engine, uint16_t node)
{
    for (uint32_t i = 0; i < engine->scenario->fault_count; i++) {
        const struct fault *fault = &engine->scenario->faults[i];
        if (engine_fault_has_struck(engine, i, node) && !engine->faults[i].is_undone &&
            !scenario_fault_is_between_nodes(fault)) {
            return true;
        }
    }
    return false;
}

/* An old leader that misses its followers may be slow to answer, or call itself unwell. One that
   leaves the question open up to the limit, and that no fault silences, may well lead. */
static unsigned count_claims(struct engine *engine, nanos limit)
{
    nanos asked_at = engine->now;
    nanos patience = nanos_max(limit - asked_at, LOOKUP_LIMIT);
    unsigned claims = 0;

    for (uint16_t node = 0; node < engine->scenario->node_count; node++) {
        ask_node(engine, node, may_be_silenced(engine, node) ? LOOKUP_LIMIT : patience);
    }
    engine_wait_until(engine, asked_at + ASK_BEFORE);
    for (uint16_t node = 0; node < engine->scenario->node_count; node++) {
        const struct leader_answer *answer = &engine->leaders[node];
        while (answer->open > 0 && engine->now < asked_at + patience && engine->signal == 0) {
            engine_wait_once(engine, asked_at + patience);
        }
        bool is_silent = answer->open > 0 || answer->ended_at >= asked_at + patience;
        claims += is_silent ? !may_be_silenced(engine, node) : answer->says_so;
    }
    return claims;
}

/* An old leader may step down first, and drop its writes only when it hears from the next. Where
   none is elected, nobody will take writes back. */
void engine_leader_await_one(struct engine *engine)
{
    nanos limit = engine->now + STEPPING_DOWN_LIMIT;
    unsigned claims = 0;

    while (engine->leaders != nullptr && engine->signal == 0 && claims != 1 &&
           engine->now < limit) {
        claims = count_claims(engine, limit);
    }
    if (claims > 1 && engine->signal == 0) {
        engine_record_problem(
            engine, engine->now, NODE_NONE, REASON_NOT_MEASURED,
            "several nodes still said that they lead 15s after the traffic, or left the question "
            "open, so nobody knows whose writes will last; see their logs");
    }
}

uint16_t engine_leader_sole(const struct engine *engine)
{
    uint16_t found = NODE_NONE;
    unsigned claims = 0;

    for (uint16_t node = 0; engine->leaders != nullptr && node < engine->scenario->node_count;
         node++) {
        if (engine->leaders[node].says_so) {
            found = node;
            claims++;
        }
    }
    return claims == 1 ? found : NODE_NONE;
}

static bool says_that_it_leads(const struct leader_settings *leader, const struct world_event *seen)
{
    const char *wanted = leader->is != nullptr ? leader->is : seen->looked_up.other;
    const char *said = seen->looked_up.value;

    if (said == nullptr || wanted == nullptr) {
        return false;
    }
    /* YAML may write a truth as True, which JSON never does. */
    bool is_truth = text_equal(said, "true") || text_equal(said, "false");
    return is_truth ? text_equal_caseless(said, wanted) : text_equal(said, wanted);
}

void engine_leader_hear(struct engine *engine, const struct world_event *seen)
{
    const struct leader_settings *leader = &engine->scenario->leader;
    struct leader_answer *answer = &engine->leaders[seen->node];

    answer->open--;
    answer->at = NANOS_NEVER;
    answer->was_heard = seen->looked_up.status != 0;
    answer->says_so = says_that_it_leads(leader, seen);
    answer->ended_at = seen->at;
    if (answer->says_so && seen->looked_up.status / 100 == 2) {
        answer->at = seen->at;
        /* A monitor hears the same for hours. */
        if (!text_equal(answer->said, seen->looked_up.value)) {
            answer->said = arena_printf(engine->arena, "%s", seen->looked_up.value);
        }
    }
}

enum struck { STRUCK_NEVER, STRUCK_BEFORE, STRUCK_STILL };

/* Of a partition nobody knows which side suffers, unless it was aimed at the leader. A process that
   was ended and says something has been started again. */
static enum struck how_struck(const struct engine *engine, uint16_t node)
{
    enum struck struck = STRUCK_NEVER;

    for (uint32_t i = 0; struck != STRUCK_STILL && i < engine->scenario->fault_count; i++) {
        const struct fault *fault = &engine->scenario->faults[i];
        bool holds =
            !engine->faults[i].is_undone && fault_kind_class(fault->kind) != FAULT_CLASS_PROCESS;
        if (engine_fault_has_struck(engine, i, node) &&
            (fault->kind != FAULT_PARTITION || fault->target == TARGET_LEADER)) {
            struck = holds ? STRUCK_STILL : STRUCK_BEFORE;
        }
    }
    return struck;
}

/* A node that no fault has hit, and that leaves the questions open, may be a busy leader. */
static void doubt_the_silent(struct engine *engine, uint32_t fault)
{
    for (uint16_t node = 0; engine->leaders != nullptr && node < engine->scenario->node_count;
         node++) {
        const struct leader_answer *answer = &engine->leaders[node];
        bool has_answered = answer->was_heard && answer->ended_at >= engine->now - ASK_BEFORE;
        if (!has_answered && answer->open >= SILENT_FROM &&
            how_struck(engine, node) == STRUCK_NEVER) {
            engine_record_problem(
                engine, engine->now, NODE_NONE, REASON_FAULT_UNCONFIRMED,
                arena_printf(engine->settings->journal->arena,
                             "'%s' did not say within %lldms whether it leads, so '%s' may have "
                             "missed the leader; give 'leader' a path that is answered sooner",
                             engine->scenario->nodes[node].name,
                             (long long)(ASK_BEFORE / NANOS_PER_MS),
                             engine->scenario->faults[fault].id));
        }
    }
}

/* An old leader may not know yet that it is none, so of several that say so it is the one that has
   been spared most. That is sure only while faults hold on all others: one whose fault is over may
   have been elected again. A claim that comes with an error is a rival, but no target. */
uint16_t engine_leader_find(struct engine *engine, uint32_t fault)
{
    uint16_t found = NODE_NONE;
    unsigned claims = 0;
    unsigned free_claims = 0;

    for (uint16_t node = 0; engine->leaders != nullptr && node < engine->scenario->node_count;
         node++) {
        const struct leader_answer *answer = &engine->leaders[node];
        enum struck struck = how_struck(engine, node);
        if (answer->says_so && answer->ended_at >= engine->now - ASK_BEFORE) {
            claims++;
            free_claims += struck != STRUCK_STILL;
        }
        if (engine_leader_claims(engine, node, INT64_MIN)) {
            found = found == NODE_NONE || struck <= how_struck(engine, found) ? node : found;
        }
    }
    if (found != NODE_NONE && claims > 1 &&
        (free_claims != 1 || how_struck(engine, found) == STRUCK_STILL)) {
        engine_record_problem(
            engine, engine->now, NODE_NONE, REASON_FAULT_UNCONFIRMED,
            arena_printf(engine->settings->journal->arena,
                         "%u nodes said that they lead, so '%s' may have hit a follower; give "
                         "'leader' a field in which only one has that text",
                         claims, engine->scenario->faults[fault].id));
    }
    doubt_the_silent(engine, fault);
    if (found != NODE_NONE) {
        engine_leader_record(engine, found, fault);
    }
    return found;
}
