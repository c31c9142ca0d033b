/* Did a redirect lead anywhere? Even if an entry of the mix calls it right, it has failed its
   caller if the node or service that it names is unable to answer the entry, or sends callers on
   itself: two followers that send everybody to a leader who is gone serve nobody. */
#include "core/measure/answers/kinds.h"

#include "core/measure/answers/answers.h"

#include <stdlib.h>

/* An answer of a node to an entry of the mix. */
struct past_answer {
    nanos at;
    uint16_t node;
    uint16_t mix;
    bool redirects;
};

static bool is_redirect(uint16_t status)
{
    return status >= 300 && status < 400;
}

static bool takes_redirects(const struct traffic_request *entry)
{
    for (uint8_t i = 0; i < entry->right.status_count; i++) {
        if (is_redirect(entry->right.statuses[i])) {
            return true;
        }
    }
    return false;
}

static int by_time(const void *left, const void *right)
{
    nanos a = ((const struct past_answer *)left)->at;
    nanos b = ((const struct past_answer *)right)->at;

    return (a > b) - (a < b);
}

/* Callers may be led to a program that none of them asks: then the harness has asked it. */
static size_t add_asked(const struct measure_state *m, struct past_answer *answers, size_t count)
{
    const struct traffic *traffic = &m->scenario->traffic;
    const struct traffic_request *get = scenario_common_get(m->scenario);
    const struct event_list *list = &m->events[EVENT_ASKED];

    for (size_t i = 0; get != nullptr && i < list->count; i++) {
        const struct event *event = list->events[i];
        if (event->node < m->scenario->node_count && event->asked.status > 0) {
            answers[count++] = (struct past_answer){.at = event->asked.end,
                                                    .node = event->node,
                                                    .mix = (uint16_t)(get - traffic->requests),
                                                    .redirects = is_redirect(event->asked.status)};
        }
    }
    return count;
}

/* All answers of nodes to callers, by time: from the attempts, or from the nodes' logs. */
static struct past_answer *collect_answers(const struct measure_state *m, size_t *ret_count)
{
    bool is_seen = scenario_client_is_seen(&m->scenario->client);
    const struct event_list *list = &m->events[is_seen ? EVENT_ATTEMPT_END : EVENT_EXECUTED];
    struct past_answer *answers =
        ARENA_ARRAY(m->scratch, struct past_answer, list->count + m->events[EVENT_ASKED].count + 1);
    size_t count = 0;

    for (size_t i = 0; i < list->count; i++) {
        const struct event *event = list->events[i];
        uint32_t request = is_seen ? event->attempt_end.request : event->executed.request;
        uint16_t status = is_seen ? event->attempt_end.status : event->executed.status;

        if (request < m->request_ids && event->node < m->scenario->node_count && status > 0) {
            answers[count++] = (struct past_answer){.at = is_seen ? event->at : event->executed.end,
                                                    .node = event->node,
                                                    .mix = m->replies[request].mix,
                                                    .redirects = is_redirect(status)};
        }
    }
    count = add_asked(m, answers, count);
    qsort(answers, count, sizeof *answers, by_time);
    *ret_count = count;
    return answers;
}

/* A walk through the run for one entry. */
struct redirect_walk {
    const struct measure_state *m;
    const struct past_answer *answers;
    size_t answer_count, next_answer, next_edge;
    uint32_t *blocks;         /* by node: how much keeps it from answering the entry now */
    struct interval *blocked; /* by node: when that last began, and when a part of it last ended */
    bool *redirects;          /* by node: its latest answer to the entry was a redirect */
    uint16_t mix;
};

static void advance(struct redirect_walk *walk, nanos to)
{
    const struct measure_state *m = walk->m;
    const struct traffic_request *entry = &m->scenario->traffic.requests[walk->mix];

    for (; walk->next_edge < m->edge_count && m->edges[walk->next_edge].at <= to;
         walk->next_edge++) {
        const struct edge *edge = &m->edges[walk->next_edge];
        const struct effect *effect = &m->effects[edge->effect];
        if (effect->node < m->scenario->process_count && measure_harm_blocks(m, effect, entry)) {
            struct interval *blocked = &walk->blocked[effect->node];
            if (!edge->begins) {
                blocked->to = edge->at;
            } else if (walk->blocks[effect->node] == 0 && blocked->to != edge->at) {
                blocked->from = edge->at;
            }
            walk->blocks[effect->node] += edge->begins ? 1U : -1U;
        }
    }
    for (; walk->next_answer < walk->answer_count && walk->answers[walk->next_answer].at <= to;
         walk->next_answer++) {
        const struct past_answer *answer = &walk->answers[walk->next_answer];
        if (answer->mix == walk->mix) {
            walk->redirects[answer->node] = answer->redirects;
        }
    }
}

static bool has_exited(const struct measure_state *m, uint16_t node, nanos from, nanos to)
{
    const struct event_list *changes = &m->events[EVENT_NODE];

    for (size_t i = 0; i < changes->count && changes->events[i]->at <= to; i++) {
        const struct event *change = changes->events[i];
        if (change->node == node && change->at >= from &&
            change->node_change.state == NODE_STATE_EXITED) {
            return true;
        }
    }
    return false;
}

/* A node may well send callers to another path of its own. If it does so for a request that was due
   after its exit, it is back sooner than the harness knows. */
static bool leads_nowhere(const struct redirect_walk *walk, const struct event *end)
{
    uint16_t to = end->request_end.answer.leads_to;

    if ((end->request_end.answer.flags & ANSWER_LEADS_ON) == 0 ||
        to >= walk->m->scenario->process_count) {
        return false;
    }
    if (to != end->node) {
        return walk->blocks[to] > 0 || walk->redirects[to];
    }
    return walk->blocks[to] > 0 && !(scenario_client_is_seen(&walk->m->scenario->client) &&
                                     has_exited(walk->m, to, walk->blocked[to].from,
                                                walk->m->replies[end->request_end.request].due));
}

static void judge_entry(struct measure_state *m, const struct past_answer *answers, size_t count,
                        uint16_t mix)
{
    const struct event_list *ends = &m->events[EVENT_REQUEST_END];
    size_t nodes = m->scenario->process_count;
    struct redirect_walk walk = {
        .m = m,
        .answers = answers,
        .answer_count = count,
        .blocks = ARENA_ARRAY(m->scratch, uint32_t, nodes + 1),
        .blocked = ARENA_ARRAY(m->scratch, struct interval, nodes + 1),
        .redirects = ARENA_ARRAY(m->scratch, bool, nodes + 1),
        .mix = mix,
    };

    for (size_t i = 0; i < ends->count; i++) {
        const struct event *end = ends->events[i];
        uint32_t request = end->request_end.request;
        if (request >= m->request_ids || m->replies[request].mix != mix ||
            !is_redirect(end->request_end.status) || !measure_answers_served(m, end)) {
            continue;
        }
        advance(&walk, end->at);
        if (leads_nowhere(&walk, end)) {
            m->replies[request].service = SERVICE_FAILED;
            m->ret->dead_end = m->scenario->nodes[end->request_end.answer.leads_to].name;
        }
    }
}

/* A redirect without a location leads to no node either. Only a program need not tell of it. */
static bool leads(const struct measure_state *m, const struct event *end, enum astray where)
{
    const struct answer_facts *answer = &end->request_end.answer;
    bool lacks_location =
        answer_needs_location(end->request_end.status) &&
        (answer->flags & (ANSWER_LEADS_ON | ANSWER_LEADS_AWAY | ANSWER_LEADS_BACK)) == 0 &&
        m->scenario->client.profile != PROFILE_EXEC;

    const bool ways[ASTRAY_WAYS] = {
        [ASTRAY_AWAY] = (answer->flags & ANSWER_LEADS_AWAY) != 0 || lacks_location,
        [ASTRAY_BACK] = (answer->flags & ANSWER_LEADS_BACK) != 0,
        [ASTRAY_ASIDE] = (answer->flags & ANSWER_LEADS_ON) != 0 && answer->leads_to == end->node,
        [ASTRAY_INWARD] = (answer->flags & ANSWER_LEADS_INWARD) != 0,
        [ASTRAY_NOWHERE] = lacks_location,
        [ASTRAY_CIRCLE] = answer->is_circle,
    };
    return ways[where];
}

/* Nobody sees what callers find at an address that the scenario does not have, under another path,
   or back at the load balancer, which may send them to the same node again. That is no news where
   all were sent there before the fault, or nearly as many in a row. Where none was, any share is
   news that chance does not explain. Several entries together are judged only in that case.
   Returns one such answer, or nullptr. */
static const struct event *find_new_lead(const struct measure_state *m,
                                         const struct event_list *served, bool is_one_entry,
                                         enum astray where)
{
    uint8_t *are_astray = ARENA_ARRAY(m->scratch, uint8_t, served->count + 1);
    struct series series = {.kinds = are_astray};
    const struct event *found = nullptr;
    size_t row = 0;
    size_t longest_before = 0;
    bool were_some_kept = false;

    for (size_t i = 0; i < served->count; i++) {
        const struct event *end = served->events[i];
        row = leads(m, end, where) ? row + 1 : 0;
        found = row > 0 ? end : found;
        are_astray[series.count++] = row > 0;
        series.before += end->at < m->ret->usual_until;
        if (end->at < m->ret->usual_until || (!were_some_kept && end->at < m->ret->first_fault)) {
            longest_before = row > longest_before ? row : longest_before;
            were_some_kept |= row == 0;
        } else if (were_some_kept && row >= QUIET_REQUESTS + 3 * longest_before &&
                   (is_one_entry || longest_before == 0)) {
            return end;
        }
    }
    return longest_before == 0 &&
                   measure_answers_have_grown(&series, UINT32_C(1) << 1, FALSE_DOUBT_LEVEL)
               ? found
               : nullptr;
}

/* Another site may come by chance, or from one node alone, but an address that is none may not.
   Each of many entries may be too rare to tell, so those that led both ways are added up in
   `by_node_so_far`. */
static const struct event *find_broken_lead(const struct measure_state *m,
                                            const struct event_list *served, enum astray where,
                                            size_t *by_node_so_far)
{
    size_t past = measure_events_before(served, (struct moment){.at = m->ret->usual_until});
    size_t *by_node = ARENA_ARRAY(m->scratch, size_t, 2 * m->scenario->node_count + 1);
    const struct event *found = nullptr;
    bool is_new = past > 0;
    size_t count = 0;

    if (where != ASTRAY_INWARD && where != ASTRAY_NOWHERE && where != ASTRAY_CIRCLE) {
        return nullptr;
    }
    for (size_t i = 0; i < served->count; i++) {
        const struct event *end = served->events[i];
        size_t node = m->servers[end->request_end.request];
        bool is_broken = leads(m, end, where);
        found = is_broken ? end : found;
        count += is_broken;
        is_new &= !is_broken || i >= past;
        /* Only another redirect shows that an inward address is not the meant one. */
        if (node < m->scenario->node_count &&
            (where != ASTRAY_INWARD || is_redirect(end->request_end.status))) {
            by_node[2 * node + is_broken]++;
        }
    }
    for (size_t i = 0; count > 0 && count < served->count && i < 2 * m->scenario->node_count; i++) {
        by_node_so_far[i] += by_node[i];
    }
    return (is_new && count >= NEW_FLAWS_FROM) || measure_answers_has_flawed_node(m, by_node) ||
                   measure_answers_has_flawed_node(m, by_node_so_far)
               ? found
               : nullptr;
}

/* `by_way` holds the counters of find_broken_lead for each way, and is nullptr where all entries
   are looked at as one. */
static void look_for_new_leads(struct measure_state *m, const struct event_list *served,
                               size_t *by_way)
{
    const bool is_one_entry = by_way != nullptr;

    for (enum astray where = 0; m->ret->led_astray == nullptr && where < ASTRAY_WAYS; where++) {
        const struct event *end = find_new_lead(m, served, is_one_entry, where);
        end = end == nullptr && is_one_entry
                  ? find_broken_lead(m, served, where, &by_way[2 * m->scenario->node_count * where])
                  : end;
        if (end != nullptr) {
            m->ret->led_astray =
                &m->scenario->traffic.requests[m->replies[end->request_end.request].mix];
            m->ret->led_where = where;
        }
    }
}

static size_t entry_served(const struct measure_state *m, const struct event *end)
{
    const struct traffic *traffic = &m->scenario->traffic;
    size_t mix = measure_answers_served_entry(m, end);

    return mix < traffic->request_count && takes_redirects(&traffic->requests[mix]) ? mix
                                                                                    : SIZE_MAX;
}

static size_t any_served(const struct measure_state *m, const struct event *end)
{
    return entry_served(m, end) == SIZE_MAX ? SIZE_MAX : 0;
}

void measure_answers_judge_redirects(struct measure_state *m)
{
    const struct traffic *traffic = &m->scenario->traffic;
    const struct event_list *ends = &m->events[EVENT_REQUEST_END];
    struct past_answer *answers = nullptr;
    size_t count = 0;

    for (size_t mix = 0; mix < traffic->request_count; mix++) {
        if (takes_redirects(&traffic->requests[mix])) {
            answers = answers != nullptr ? answers : collect_answers(m, &count);
            judge_entry(m, answers, count, (uint16_t)mix);
        }
    }
    if (answers == nullptr) {
        return;
    }
    const struct event_list *served =
        measure_group_events(m, *ends, traffic->request_count, entry_served);
    size_t *by_way = ARENA_ARRAY(m->scratch, size_t, 2 * m->scenario->node_count * ASTRAY_WAYS + 1);
    for (size_t mix = 0; mix < traffic->request_count; mix++) {
        look_for_new_leads(m, &served[mix], by_way);
    }
    look_for_new_leads(m, measure_group_events(m, *ends, 1, any_served), nullptr);
    m->ret->ailing_destination = measure_answers_find_ailing(m);
}
