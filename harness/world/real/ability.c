/* Who is asked when, and which answers count. */
#include "world/real/ability.h"

#include "scenario/rate.h"
#include "world/http/node_question.h"

enum { PATIENCE_IN_SLOWS = 20 };

#define NEWCOMER_INTERVAL (500 * NANOS_PER_MS)
/* A handshake with a far server takes longer than a request over an open connection. */
#define NEWCOMER_PATIENCE (2 * NANOS_PER_S)

enum ability_stage {
    ABILITY_UNASKED,
    ABILITY_ENDING,    /* asked, until its process has ended */
    ABILITY_AWAY,      /* there is nobody to ask */
    ABILITY_RETURNING, /* asked, until it answers right */
    ABILITY_NAMED,     /* asked once, since a redirect led there */
    ABILITY_WATCHED,   /* asked all the time, but seldom, since an operation may close it */
};

struct asked_node {
    struct node_question question;
    /* A node that returns and answers right, but late, is able: it excuses nobody. So beside the
       questions that are soon given up one waits for longer. */
    struct node_question patient;
    enum ability_stage stage;
    nanos next;
    bool had_right_body; /* so the question can get one */
    bool is_too_much;    /* its first answer did not come whole in time: the status has to do */
    bool was_asked;
    uint32_t blackholes; /* that are on it: a question would be one of their hits */
};

struct ability_asker {
    struct ability_settings settings;
    const char *path;                 /* NULL: a connection is enough */
    const struct right_answer *right; /* NULL: any 2xx */
    struct asked_node *nodes;
    bool saw_hollow; /* a caller got a hollow answer, so a newcomer may, too */
    bool has_work;   /* somebody is asked, or to be asked */
};

struct ability_asker *ability_new(const struct ability_settings *settings)
{
    const struct traffic_request *get = scenario_common_get(settings->scenario);
    struct ability_asker *ability = ARENA_NEW(settings->arena, struct ability_asker);
    *ability = (struct ability_asker){
        .settings = *settings,
        .path = get != NULL ? get->path : NULL,
        .right = get != NULL ? &get->right : NULL,
        .nodes = ARENA_ARRAY(settings->arena, struct asked_node, settings->scenario->process_count),
    };
    return ability;
}

/* ---- who is asked ---- */

static bool is_program(const struct ability_asker *ability, uint16_t node)
{
    const struct scenario *scenario = ability->settings.scenario;
    return node < scenario->node_count &&
           (scenario->nodes[node].kind == NODE_COMMAND ||
            (scenario->nodes[node].kind == NODE_CONTAINER && scenario->nodes[node].port != 0));
}

/* Of the service that callers ask it is only wanted whether it takes connections while it ends. */
static bool is_front(const struct ability_asker *ability, uint16_t node)
{
    const struct scenario *scenario = ability->settings.scenario;
    return node >= scenario->node_count && scenario_is_asked_directly(scenario, node);
}

static void begin(struct ability_asker *ability, uint16_t node, enum ability_stage stage, nanos now)
{
    if (is_program(ability, node) || (is_front(ability, node) && stage == ABILITY_ENDING)) {
        ability->nodes[node].stage = stage;
        ability->nodes[node].next = now;
        ability->has_work = true;
    }
}

void ability_watch(struct ability_asker *ability, nanos from)
{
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

static bool is_right_status(const struct right_answer *right, uint16_t status)
{
    if (right == NULL || right->status_count == 0) {
        return status >= 200 && status < 300;
    }
    for (size_t i = 0; i < right->status_count; i++) {
        if (right->statuses[i] == status) {
            return true;
        }
    }
    return false;
}

/* A redirect is right only if it leads to a node that answers, and callers may never ask that one.
 */
static void saw_answer(struct ability_asker *ability, const struct answer_facts *answer,
                       uint16_t status, nanos at)
{
    ability->saw_hollow |= (answer->flags & ANSWER_HOLLOW) != 0;
    if ((answer->flags & ANSWER_LEADS_ON) != 0 && ability->path != NULL &&
        is_right_status(ability->right, status) &&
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
        saw_applied(ability, told);
    } else if (told->kind == WORLD_EVENT_FAULT_CLEARED) {
        saw_cleared(ability, told);
    } else if (told->kind == WORLD_EVENT_NODE && told->node_change.state == NODE_STATE_EXITED &&
               ability->nodes[told->node].stage != ABILITY_UNASKED &&
               ability->nodes[told->node].stage != ABILITY_WATCHED) {
        ability->nodes[told->node].stage = ABILITY_AWAY;
    } else if (told->kind == WORLD_EVENT_ATTEMPT_ENDED && told->attempt.outcome == OUTCOME_ANSWER) {
        saw_answer(ability, &told->attempt.answer, told->attempt.status, told->at);
    } else if (told->kind == WORLD_EVENT_SAID && told->said.kind == SAID_ANSWER) {
        saw_answer(ability, &told->said.answer, told->said.status, told->at);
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

/* ---- questions and answers ---- */

/* The GET of the mix may be meant for another node, and so may the secrets in its headers. */
static bool is_only_connected_to(const struct ability_asker *ability, uint16_t node)
{
    const struct scenario *scenario = ability->settings.scenario;
    const struct traffic_request *get = scenario_common_get(scenario);

    return is_front(ability, node) ||
           (ability->nodes[node].stage == ABILITY_WATCHED &&
            (get == NULL || scenario->client.profile == PROFILE_DIRECT ||
             (get->node != NULL && scenario_node_index(scenario, get->node) != node)));
}

static void ask(struct ability_asker *ability, uint16_t node, struct node_question *question,
                nanos limit, nanos now)
{
    const struct ability_settings *settings = &ability->settings;
    const struct asked_node *asked = &ability->nodes[node];
    const char *path =
        ability->path != NULL ? ability->path : settings->scenario->nodes[node].ready.http;
    const struct node_question_what what = {
        .loop = settings->loop,
        .http = settings->http,
        .place = &settings->places->own[node],
        .path = is_only_connected_to(ability, node) ? NULL : path,
        .judged_by = asked->stage == ABILITY_WATCHED && !asked->is_too_much ? ability->right : NULL,
        .headers = HEADERS_OF_COMMON_GET,
        .node = node,
        .limit = nanos_add(now, limit),
    };
    node_question_ask(question, &what, now);
}

static bool is_right(const struct ability_asker *ability, const struct node_question *question)
{
    if (question->outcome != OUTCOME_ANSWER || question->what.path == NULL) {
        return question->outcome == OUTCOME_ANSWER;
    }
    bool is_body_wrong =
        question->body == BODY_WRONG || (question->is_hollow && !ability->saw_hollow);
    return is_right_status(ability->right, question->status) &&
           !(is_body_wrong && ability->nodes[question->what.node].had_right_body);
}

static void take_answer(struct ability_asker *ability, uint16_t node,
                        const struct node_question *question)
{
    struct asked_node *asked = &ability->nodes[node];
    const struct world_event told = {
        .at = question->start,
        .kind = WORLD_EVENT_ASKED,
        .node = node,
        .asked = {.end = question->end,
                  .status = question->status,
                  .outcome = question->outcome,
                  .right = is_right(ability, question)},
    };
    asked->had_right_body |=
        told.asked.right && question->body != BODY_WRONG && !question->is_hollow;
    asked->is_too_much |= !asked->was_asked && question->outcome != OUTCOME_ANSWER;
    asked->was_asked = true;
    if (asked->stage == ABILITY_NAMED || (asked->stage == ABILITY_RETURNING && told.asked.right)) {
        asked->stage = ABILITY_UNASKED;
        ability_let_go(ability, node);
    }
    ability->settings.report(ability->settings.context, &told);
}

static bool is_asked(const struct asked_node *asked)
{
    return asked->stage != ABILITY_UNASKED && asked->stage != ABILITY_AWAY;
}

static bool is_to_ask(const struct asked_node *asked)
{
    return is_asked(asked) && !asked->question.is_on && asked->blackholes == 0;
}

nanos ability_deadline(const struct ability_asker *ability)
{
    nanos deadline = NANOS_NEVER;
    for (uint16_t node = 0; ability->has_work && node < ability->settings.scenario->process_count;
         node++) {
        const struct asked_node *asked = &ability->nodes[node];
        deadline = nanos_min(deadline, is_to_ask(asked) ? asked->next
                                                        : node_question_deadline(&asked->question));
        deadline = nanos_min(deadline, node_question_deadline(&asked->patient));
    }
    return deadline;
}

static void poll_node(struct ability_asker *ability, uint16_t node, nanos now)
{
    struct asked_node *asked = &ability->nodes[node];
    nanos slow = ability->settings.scenario->traffic.slow;

    if (node_question_poll(&asked->patient, now) && is_right(ability, &asked->patient)) {
        take_answer(ability, node, &asked->patient);
    }
    if (node_question_poll(&asked->question, now)) {
        take_answer(ability, node, &asked->question);
        if (asked->stage == ABILITY_RETURNING && asked->question.outcome == OUTCOME_TIMEOUT &&
            !asked->patient.is_on) {
            ask(ability, node, &asked->patient, PATIENCE_IN_SLOWS * slow, now);
        }
    }
    if (!is_to_ask(asked) || asked->next > now) {
        return;
    }
    if (asked->stage == ABILITY_WATCHED) {
        nanos spacing = rate_resolution(&ability->settings.scenario->traffic);
        asked->next = now + nanos_max(NEWCOMER_INTERVAL, spacing);
        ask(ability, node, &asked->question, nanos_max(NEWCOMER_PATIENCE, slow), now);
    } else {
        asked->next = now + ABILITY_INTERVAL;
        ask(ability, node, &asked->question, slow, now);
    }
}

void ability_poll(struct ability_asker *ability, nanos now)
{
    bool has_work = false;
    for (uint16_t node = 0; ability->has_work && node < ability->settings.scenario->process_count;
         node++) {
        const struct asked_node *asked = &ability->nodes[node];
        poll_node(ability, node, now);
        has_work = has_work || asked->question.is_on || asked->patient.is_on || is_asked(asked);
    }
    ability->has_work = has_work;
}
