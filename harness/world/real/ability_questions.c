/* What those are asked who are to be asked, how often, and which answers are right. */
#include "scenario/rate.h"
#include "world/real/ability_parts.h"

enum { PATIENCE_IN_SLOWS = 20 };

#define NEWCOMER_INTERVAL (500 * NANOS_PER_MS)
#define NEWCOMER_PATIENCE (2 * NANOS_PER_S)

bool ability_is_right_status(const struct right_answer *right, uint16_t status)
{
    if (right == nullptr || right->status_count == 0) {
        return status >= 200 && status < 300;
    }
    return scenario_right_names_status(right, status);
}

/* The GET of the mix may be meant for another node, and so may the secrets in its headers. */
static bool is_only_connected_to(const struct ability_asker *ability, uint16_t node)
{
    const struct scenario *scenario = ability->settings.scenario;
    const struct traffic_request *get = ability->get;

    return ability_is_front(ability, node) ||
           (ability->nodes[node].stage == ABILITY_WATCHED &&
            (get == nullptr || scenario->client.profile == PROFILE_DIRECT ||
             (get->node != nullptr && scenario_node_index(scenario, get->node) != node)));
}

/* Behind a load balancer a newcomer might be a hit of some other fault, and so confirm it. */
static bool asks_as_callers_do(const struct ability_asker *ability, uint16_t node)
{
    const struct scenario *scenario = ability->settings.scenario;

    return ability->nodes[node].stage == ABILITY_WATCHED && ability->get != nullptr &&
           scenario_is_asked_directly(scenario, node) && scenario_has_only_operations(scenario);
}

static void ask(struct ability_asker *ability, uint16_t node, struct node_question *question,
                nanos limit, nanos now)
{
    const struct ability_settings *settings = &ability->settings;
    const struct asked_node *asked = &ability->nodes[node];
    const char *path =
        ability->get != nullptr ? ability->get->path : settings->scenario->nodes[node].ready.http;
    bool is_direct = asks_as_callers_do(ability, node);
    bool wants_body = asked->stage == ABILITY_WATCHED || asked->stage == ABILITY_NAMED;
    const struct node_question_what what = {
        .loop = settings->loop,
        .http = settings->http,
        .place = &settings->places->own[node],
        .is_direct = is_direct,
        .path = !is_direct && is_only_connected_to(ability, node) ? nullptr : path,
        .get = ability->get,
        .judged_by = wants_body && !asked->is_too_much ? ability->right : nullptr,
        .node = node,
        .limit = nanos_add(now, limit),
    };
    node_question_ask(question, &what, now);
}

/* Until a caller of that very GET was served, the other entries have to tell what is usual. */
static const struct usual_bodies *usual_of(const struct ability_asker *ability)
{
    return ability->usual_of_get.count > 0 ? &ability->usual_of_get : &ability->usual_of_all;
}

/* A node that a redirect names stands in for the others, and so is held to what they gave. */
static bool is_right_body_due(const struct ability_asker *ability,
                              const struct node_question *question)
{
    const struct asked_node *asked = &ability->nodes[question->what.node];

    if (asked->stage == ABILITY_NAMED) {
        return question->status < 300 && ability->has_seen_fault && !ability->was_led_to_wrong_body;
    }
    return asked->had_right_body;
}

static bool is_right(const struct ability_asker *ability, const struct node_question *question)
{
    if (question->outcome != OUTCOME_ANSWER || question->what.path == nullptr) {
        return question->outcome == OUTCOME_ANSWER;
    }

    bool is_meant_empty = question->status == 204 && ability->right != nullptr &&
                          scenario_right_names_status(ability->right, 204);
    bool is_usual =
        usual_bodies_excuse(usual_of(ability), usual_bodies_oddities(usual_of(ability), question),
                            ability->nodes[question->what.node].odd_row);
    bool is_body_wrong = question->body == BODY_WRONG || !(is_usual || is_meant_empty);
    return ability_is_right_status(ability->right, question->status) &&
           !(is_body_wrong && is_right_body_due(ability, question));
}

/* An answer did not come whole in time. Is it of a kind that never does, such as a big download? */
static bool is_status_enough(const struct ability_asker *ability,
                             const struct node_question *question)
{
    const struct asked_node *asked = &ability->nodes[question->what.node];

    return asked->stage == ABILITY_NAMED
               ? question->status != 0 && !is_right_body_due(ability, question)
               : !asked->was_asked;
}

static void take_answer(struct ability_asker *ability, uint16_t node,
                        const struct node_question *question)
{
    struct asked_node *asked = &ability->nodes[node];
    bool right = is_right(ability, question);
    const struct world_event told = {
        .at = question->start,
        .kind = WORLD_EVENT_ASKED,
        .node = node,
        .asked = {.end = question->end,
                  .status = question->status,
                  .outcome = question->outcome,
                  .right = right,
                  .is_setback = !right && asked->stage == ABILITY_WATCHED && asked->quickest > 0},
    };
    nanos took = nanos_max(question->end - question->start, 1);
    if (right && (asked->quickest == 0 || took < asked->quickest)) {
        asked->quickest = took;
    }
    unsigned oddities = usual_bodies_oddities(usual_of(ability), question);
    bool has_body = question->body != BODY_WRONG && (oddities & 1U << ODDITY_HOLLOW) == 0 &&
                    usual_bodies_excuse(usual_of(ability), oddities, 0);
    asked->odd_row = oddities != 0 ? asked->odd_row + 1 : 0;
    asked->had_right_body |= right && has_body;
    ability->was_led_to_wrong_body |=
        asked->stage == ABILITY_NAMED && !ability->has_seen_fault && right && !has_body;
    asked->is_too_much |=
        question->outcome != OUTCOME_ANSWER && is_status_enough(ability, question);
    asked->was_asked = true;
    if (asked->stage == ABILITY_NAMED || (asked->stage == ABILITY_RETURNING && right)) {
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

/* A handshake with a far server takes longer than a request over an open connection. */
static nanos newcomer_patience(const struct asked_node *asked, const struct scenario *scenario)
{
    nanos slow = scenario->traffic.slow;
    nanos most = nanos_min(nanos_max(NEWCOMER_PATIENCE, slow), scenario->client.request_deadline);

    return asked->quickest == 0 ? most : nanos_min(most, slow + 2 * asked->quickest);
}

/* In step with the callers, newcomers might take every turn of one backend behind a round-robin
   balancer. With the golden section of a request on top they are in step with no number of these.
 */
static nanos newcomer_interval(const struct traffic *traffic, nanos now)
{
    const nanos spacing = nanos_max(rate_span(traffic, now, 1), 1);
    const nanos section = spacing / 1000 * 382;

    return nanos_max((NEWCOMER_INTERVAL - section) / spacing, 1) * spacing + section;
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
        asked->next =
            now + newcomer_interval(&ability->settings.scenario->traffic, now - ability->t0);
        ask(ability, node, &asked->question, newcomer_patience(asked, ability->settings.scenario),
            now);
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
