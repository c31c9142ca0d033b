/* Who is asked, from when and until when. */
#include "world/real/ability_parts.h"

struct ability_asker *ability_new(const struct ability_settings *settings)
{
    const struct traffic_request *get = scenario_common_get(settings->scenario);
    struct ability_asker *ability = ARENA_NEW(settings->arena, struct ability_asker);
    *ability = (struct ability_asker){
        .settings = *settings,
        .get = get,
        .right = get != nullptr ? &get->right : nullptr,
        .nodes = ARENA_ARRAY(settings->arena, struct asked_node, settings->scenario->process_count),
    };
    return ability;
}

static bool is_program(const struct ability_asker *ability, uint16_t node)
{
    const struct scenario *scenario = ability->settings.scenario;
    return node < scenario->node_count &&
           (scenario->nodes[node].kind == NODE_COMMAND ||
            (scenario->nodes[node].kind == NODE_CONTAINER && scenario->nodes[node].port != 0));
}

static void begin(struct ability_asker *ability, uint16_t node, enum ability_stage stage, nanos now)
{
    if (is_program(ability, node) || (ability_is_front(ability, node) && stage == ABILITY_ENDING)) {
        ability->nodes[node].stage = stage;
        ability->nodes[node].next = now;
        ability->has_work = true;
    }
}

void ability_watch(struct ability_asker *ability, nanos from)
{
    ability->t0 = from;
    for (uint16_t node = 0; node < ability->settings.scenario->process_count; node++) {
        if (scenario_gets_newcomers(ability->settings.scenario, node)) {
            ability->nodes[node].stage = ABILITY_WATCHED;
            ability->nodes[node].next = from;
            ability->has_work = true;
        }
    }
}

/* A question whose packets are lost says nothing about the node. */
static bool loses_questions(const struct fault *fault)
{
    return fault->kind == FAULT_BLACKHOLE ||
           (fault->kind == FAULT_LOSS && fault->parameters.between == BETWEEN_CLIENTS);
}

bool ability_loses_questions(const struct ability_asker *ability, uint16_t node)
{
    return ability->nodes[node].blackholes > 0;
}

static void saw_applied(struct ability_asker *ability, const struct world_event *told)
{
    enum fault_kind kind =
        scenario_fault_acts_as(&ability->settings.scenario->faults[told->fault.fault]);
    if (loses_questions(&ability->settings.scenario->faults[told->fault.fault])) {
        ability->nodes[told->node].blackholes++;
        ability_let_go(ability, told->node);
    } else if (told->fault.was_up && (kind == FAULT_TERMINATE || kind == FAULT_RESTART)) {
        begin(ability, told->node, ABILITY_ENDING, told->at);
    }
}

/* A redirect is right only if it leads to a node that answers, and callers may never ask that
   one. */
static void saw_answer(struct ability_asker *ability, const struct traffic_request *entry,
                       const struct answer_facts *answer, uint16_t status, nanos at)
{
    usual_bodies_add(&ability->usual_of_all, answer, status, ability->has_seen_fault);
    if (entry == ability->get) {
        usual_bodies_add(&ability->usual_of_get, answer, status, ability->has_seen_fault);
    }
    if ((answer->flags & ANSWER_LEADS_ON) != 0 &&
        answer->leads_to < ability->settings.scenario->node_count && ability->get != nullptr &&
        ability_is_right_status(ability->right, status) &&
        ability->nodes[answer->leads_to].stage == ABILITY_UNASKED &&
        ability->nodes[answer->leads_to].next <= at) {
        begin(ability, answer->leads_to, ABILITY_NAMED, at);
    }
}

static void saw_cleared(struct ability_asker *ability, const struct world_event *told)
{
    const struct fault *fault = &ability->settings.scenario->faults[told->fault.fault];
    ability->nodes[told->node].blackholes -= loses_questions(fault);
}

void ability_see(struct ability_asker *ability, const struct world_event *told)
{
    if (told->kind == WORLD_EVENT_FAULT_APPLIED) {
        ability->has_seen_fault = true;
        saw_applied(ability, told);
    } else if (told->kind == WORLD_EVENT_FAULT_CLEARED) {
        saw_cleared(ability, told);
    } else if (told->kind == WORLD_EVENT_NODE && told->node_change.state == NODE_STATE_EXITED &&
               ability->nodes[told->node].stage != ABILITY_UNASKED &&
               ability->nodes[told->node].stage != ABILITY_WATCHED) {
        ability->nodes[told->node].stage = ABILITY_AWAY;
    } else if (told->kind == WORLD_EVENT_ATTEMPT_ENDED && told->attempt.outcome == OUTCOME_ANSWER &&
               told->attempt.request != REQUEST_NONE) {
        saw_answer(ability, told->attempt.entry, &told->attempt.answer, told->attempt.status,
                   told->at);
    } else if (told->kind == WORLD_EVENT_SAID && told->said.kind == SAID_ANSWER) {
        saw_answer(ability, told->said.entry, &told->said.answer, told->said.status, told->at);
    }
}

void ability_started(struct ability_asker *ability, uint16_t node, nanos now)
{
    ability_let_go(ability, node); /* it was for the process before */
    begin(ability, node, ABILITY_RETURNING, now);
}

void ability_let_go(struct ability_asker *ability, uint16_t node)
{
    node_question_drop(&ability->nodes[node].question);
    node_question_drop(&ability->nodes[node].patient);
}

void ability_stop(struct ability_asker *ability)
{
    for (uint16_t node = 0; node < ability->settings.scenario->process_count; node++) {
        ability_let_go(ability, node);
        ability->nodes[node].stage = ABILITY_UNASKED;
    }
    ability->has_work = false;
}
