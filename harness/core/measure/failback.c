/* How soon did a node serve again that had returned?

     primary     x down ──────────┤ able                     next fault x
     served by     b b b b b b b b b b b b b b p p p p p p p p
     failback                     ├───────────┤

   If it served nobody before the next fault on it, or the end of traffic, callers had not
   returned. */
#include "base/search.h"
#include "core/measure/parts.h"
#include "scenario/rate.h"

/* Faults that come so close together hit their nodes at once. */
#define SAME_BLOW_NS (100 * NANOS_PER_MS)

/* When was the fault over on that node? */
static nanos clear_of(const struct measure_state *m, uint32_t fault, uint16_t node)
{
    for (size_t i = 0; i < m->effect_count; i++) {
        if (m->effects[i].fault == fault && m->effects[i].node == node) {
            return m->effects[i].to;
        }
    }
    return NANOS_NEVER;
}

/* When does the node become able, from that time on? NANOS_NEVER if it does not. */
static nanos able_from(const struct measure_state *m, uint16_t node, nanos at)
{
    const struct node_measurement *measurement = &m->ret->nodes[node];

    for (size_t i = 1; i < measurement->state_count; i++) {
        if (measurement->states[i].at >= at && measurement->states[i].state == ABILITY_ABLE) {
            return measurement->states[i].at;
        }
    }
    return NANOS_NEVER;
}

static nanos next_fault_on(const struct measure_state *m, uint16_t node, nanos after)
{
    nanos next = m->ret->traffic_end;

    for (size_t i = 0; i < m->effect_count; i++) {
        if (m->effects[i].node == node && m->effects[i].from > after) {
            next = nanos_min(next, m->effects[i].from);
        }
    }
    return next;
}

/* Returns the node that the last order by then has named, or else the first. */
static uint16_t ordered_node(const struct measure_state *m, nanos at)
{
    bool has_orders = scenario_has_fault(m->scenario, FAULT_SWITCH_TO);
    uint16_t node = 0;

    for (size_t i = 0; has_orders && i < m->ret->fault_count; i++) {
        const struct fault_record *fault = &m->ret->faults[i];
        if (m->scenario->faults[fault->fault].kind == FAULT_SWITCH_TO &&
            fault->refusal == nullptr && fault->planned <= at && fault->target_count > 0) {
            node = fault->targets[0];
        }
    }
    return node;
}

/* Does the client then go by the order of the nodes? */
static bool keeps_order(const struct measure_state *m, nanos at)
{
    return ordered_node(m, at) == 0 && !scenario_client_spreads(&m->scenario->client);
}

static bool was_chosen_since(const struct measure_state *m, uint16_t node, nanos since)
{
    for (size_t i = m->success_counts[node]; i-- > 0 && m->successes[node][i].ended > since;) {
        if (!m->successes[node][i].is_unchosen) {
            return true;
        }
    }
    return false;
}

/* Should callers then be on that node, which has been able since that time? They should if they
   have no earlier one, and no order names another. Any other node is owed no more than a trial. */
static bool is_preferred(const struct measure_state *m, uint16_t node, nanos able, nanos at)
{
    const uint16_t ordered = ordered_node(m, at);

    if (scenario_client_spreads(&m->scenario->client) || (ordered != 0 && ordered != node)) {
        return false;
    }
    for (uint16_t earlier = 0; earlier < node; earlier++) {
        if (was_chosen_since(m, earlier, able)) {
            return false;
        }
    }
    return true;
}

static bool has_served(const struct measure_state *m, uint16_t node, nanos from, nanos to)
{
    const struct serving *successes = m->successes[node];
    size_t count = m->success_counts[node];

    return COUNT_UP_TO(successes, count, ended, to) > COUNT_UP_TO(successes, count, ended, from);
}

/* A built-in client that an earlier node serves has no reason to return to a later one. */
static bool is_needless(const struct measure_state *m, uint16_t node, nanos able, nanos limit)
{
    for (uint16_t earlier = 0; earlier < node; earlier++) {
        if (has_served(m, earlier, able, limit)) {
            return scenario_client_is_seen(&m->scenario->client) && keeps_order(m, limit);
        }
    }
    return false;
}

/* When the first success ended of a request that began since that time. A frozen node that
   thaws answers old requests, too, but with those no traffic has returned to it. Nor has it with
   trials after which the client stays away for a second and ten requests. Of a client that nobody
   looks into any request may be one, until they have come for a second. */
static nanos success_since(const struct measure_state *m, uint16_t node, nanos able, nanos since,
                           nanos limit)
{
    const struct serving *successes = m->successes[node];
    size_t count = m->success_counts[node];
    nanos first = NANOS_NEVER;

    for (size_t i = COUNT_UP_TO(successes, count, ended, since); i < count; i++) {
        if (successes[i].started < since) {
            continue;
        }
        first = nanos_min(first, successes[i].ended);
        bool may_be_trial = scenario_client_is_seen(&m->scenario->client)
                                ? successes[i].is_unchosen
                                : successes[i].ended - first < QUIET_NS &&
                                      is_preferred(m, node, able, successes[i].ended + QUIET_NS);
        if (!may_be_trial || !is_preferred(m, node, able, first)) {
            break;
        }
        size_t later = i + 1;
        while (later < count && successes[later].started < since) {
            later++;
        }
        nanos next = later < count ? nanos_min(successes[later].ended, limit) : limit;
        nanos away = rate_span(&m->scenario->traffic, successes[i].ended, QUIET_REQUESTS);
        if (next - successes[i].ended > nanos_max(QUIET_NS, away)) {
            first = NANOS_NEVER;
        }
    }
    return first;
}

/* Returns when the last request ended that had begun before that time and went badly, or that time.
 */
static nanos last_bad_news(const struct measure_state *m, nanos able)
{
    nanos last = able;

    for (size_t i = 0; i < m->ret->request_count && m->ret->requests[i].due < able; i++) {
        const struct request_record *record = &m->ret->requests[i];
        if (record->disturbed || record->failed || record->attempts > 1) {
            last = nanos_max(last, record->ended);
        }
    }
    return last;
}

static bool was_told_to_leave(const struct measure_state *m, uint16_t node, struct interval time)
{
    for (size_t i = 0; i < m->ret->fault_count; i++) {
        const struct fault_record *order = &m->ret->faults[i];
        bool names_it = measure_is_among(order->targets, order->target_count, node);
        if (m->scenario->faults[order->fault].kind ==
                (names_it ? FAULT_ISOLATE : FAULT_SWITCH_TO) &&
            order->refusal == nullptr && order->planned > time.from && order->planned <= time.to) {
            return true;
        }
    }
    return false;
}

/* A client may give a node up only after its fault, when the requests that it held time out, or
   choose only after a panic in which it asked all. What the node served before that is no return.
 */
static nanos lasting_success(const struct measure_state *m, uint16_t node, nanos able, nanos limit)
{
    const struct scenario *scenario = m->scenario;
    const bool spreads = scenario_client_spreads(&scenario->client);
    const nanos first = success_since(m, node, able, able, limit);
    const nanos decided = nanos_max(last_bad_news(m, able), spreads ? able : first);

    if (first > decided || decided >= limit) {
        return first;
    }
    const size_t turns = spreads ? scenario->node_count : scenario->client.instances;
    const nanos overdue = nanos_add(
        decided,
        nanos_max(QUIET_NS, rate_span(&scenario->traffic, decided, QUIET_REQUESTS * turns)));
    const nanos next = success_since(m, node, able, decided, limit);
    const nanos answer_time = nanos_min(scenario->traffic.slow, first - able);
    const bool has_left =
        nanos_min(next, limit) > nanos_add(overdue, answer_time) &&
        !was_told_to_leave(m, node, (struct interval){able, decided + answer_time});

    return has_left && (spreads || is_preferred(m, node, able, overdue)) ? next : first;
}

/* Has the node served nothing but trials since then? They do not tell whether callers return. */
static bool ends_with_trial(const struct measure_state *m, uint16_t node, nanos able, nanos success)
{
    size_t count = m->success_counts[node];

    for (size_t i = COUNT_BEFORE(m->successes[node], count, ended, success); i < count; i++) {
        if (!m->successes[node][i].is_unchosen) {
            return false;
        }
    }
    return node == 0 ? !scenario_client_spreads(&m->scenario->client)
                     : is_preferred(m, node, able, success);
}

/* How callers came back to a node. */
struct homecoming {
    nanos left; /* when its fault came */
    nanos able;
    nanos back;        /* its first success that was no trial */
    nanos stuck_since; /* when the first was due of those who were hurt up to then */
    uint16_t node;
};

/* Callers have not found another node by a retry that strayed there. */
static bool has_third_served(const struct measure_state *m, struct homecoming home, uint16_t hit,
                             nanos since)
{
    for (uint16_t node = 0; node < m->scenario->node_count; node++) {
        const struct serving *successes = m->successes[node];
        size_t count = node == home.node || node == hit ? 0 : m->success_counts[node];
        for (size_t i = COUNT_UP_TO(successes, count, ended, since);
             i < count && successes[i].ended <= home.back; i++) {
            if (!successes[i].is_unchosen) {
                return true;
            }
        }
    }
    return false;
}

/* Callers had to go somewhere if the node that served in its place was hit in that time: while they
   were still there, or earlier, if they had found no other since. */
static bool drives_back(const struct measure_state *m, struct homecoming home, uint16_t hit,
                        struct interval time)
{
    if (hit == home.node || hit >= m->scenario->node_count || time.from >= home.back) {
        return false;
    }
    bool is_home = is_preferred(m, home.node, home.able, home.able);
    if (is_home && has_served(m, hit, home.able, time.from)) {
        return true;
    }
    return (is_home || scenario_client_spreads(&m->scenario->client)) &&
           time.to >= home.stuck_since && time.from > nanos_add(home.left, SAME_BLOW_NS) &&
           has_served(m, hit, home.left, time.from) && !has_third_served(m, home, hit, time.from);
}

/* A fault that is over still drives callers away when the requests that it held time out. */
static nanos stuck_since(const struct measure_state *m, struct homecoming home)
{
    nanos lately =
        nanos_max(home.able + SAME_BLOW_NS, home.back - SAME_BLOW_NS - m->ret->resolution);
    nanos since = home.back;

    for (size_t i = 0; i < m->disturbed_count; i++) {
        if (m->disturbed[i].ended >= lately) {
            since = nanos_min(since, m->disturbed[i].due);
        }
    }
    return since;
}

/* A load balancer that is started anew has forgotten which nodes it had given up. */
static bool has_wiped_balancer(const struct measure_state *m, struct homecoming home,
                               const struct effect *effect)
{
    return effect->node >= m->scenario->node_count && effect->fault != FAULT_NONE &&
           m->ret->faults[effect->fault].was_active &&
           !scenario_client_is_seen(&m->scenario->client) &&
           measure_ends_process(measure_effect_fault(m, effect)) &&
           effect->from > nanos_add(home.left, SAME_BLOW_NS) && effect->from < home.back &&
           effect->to > home.able - QUIET_NS;
}

/* Did a node that served callers suffer before anything but trials had come to this one? */
static bool is_driven_back(const struct measure_state *m, struct homecoming home)
{
    const struct serving *own = m->successes[home.node];
    size_t count = m->success_counts[home.node];
    size_t next = COUNT_UP_TO(own, count, ended, home.able);
    bool is_driven = false;

    while (next < count && (own[next].started < home.able || own[next].is_unchosen)) {
        next++;
    }
    if (next == count) {
        return false;
    }
    home.back = own[next].ended;
    home.stuck_since = stuck_since(m, home);
    for (size_t i = 0; i < m->effect_count; i++) {
        const struct effect *effect = &m->effects[i];
        is_driven |=
            drives_back(m, home, effect->node, (struct interval){effect->from, effect->to}) ||
            has_wiped_balancer(m, home, effect);
    }
    for (size_t i = 0; i < m->ret->fault_count; i++) {
        const struct fault_record *order = &m->ret->faults[i];
        const struct fault *fault = &m->scenario->faults[order->fault];
        for (size_t k = 0; fault->kind == FAULT_ISOLATE && k < order->target_count; k++) {
            is_driven |= drives_back(m, home, order->targets[k],
                                     (struct interval){order->applied, order->cleared});
        }
    }
    return is_driven;
}

/* The requests that a fault held may time out so late that nobody sees whether callers return. */
static bool ends_undecided(const struct measure_state *m, uint16_t node, nanos able, nanos success,
                           nanos limit)
{
    const nanos decided = last_bad_news(m, able);

    return success < decided && success_since(m, node, able, decided, limit) > limit &&
           (scenario_client_spreads(&m->scenario->client) || is_preferred(m, node, able, limit)) &&
           !was_told_to_leave(m, node, (struct interval){able, limit});
}

static struct figure failback_on(const struct measure_state *m, struct fault_record *fault,
                                 uint16_t node, nanos able, bool *is_open)
{
    nanos limit = next_fault_on(m, node, able);
    nanos success = lasting_success(m, node, able, limit);

    if (success <= limit) {
        const nanos leave_by = nanos_max(success, last_bad_news(m, able)) + QUIET_NS;
        measure_find_return(m, fault, node,
                            (struct absence){fault->applied, able, leave_by, limit});
        *is_open |= ends_with_trial(m, node, able, success) ||
                    ends_undecided(m, node, able, success, limit);
        return figure_of(success - able);
    }
    bool is_never = limit - able >= QUIET_NS && !is_needless(m, node, able, able + QUIET_NS);
    return (struct figure){.state = is_never ? FIGURE_UNRECOVERED : FIGURE_ABSENT};
}

struct figure measure_failback_of(struct measure_state *m, const struct disturbance *disturbance)
{
    struct figure worst = {.state = FIGURE_ABSENT};
    bool is_open = false; /* of some node, for which no other may speak */

    if (!measure_arrivals_servers_known(m)) {
        return worst;
    }
    for (size_t i = 0; i < disturbance->fault_count; i++) {
        struct fault_record *fault = &m->ret->faults[disturbance->faults[i]];
        for (size_t k = 0; k < fault->target_count; k++) {
            uint16_t node = fault->targets[k];
            if (node >= m->scenario->node_count) { /* a service serves nobody itself */
                continue;
            }
            nanos cleared = clear_of(m, disturbance->faults[i], node);
            nanos able = cleared == NANOS_NEVER ? NANOS_NEVER : able_from(m, node, cleared);

            if (able < m->ret->traffic_end) {
                struct figure own = failback_on(m, fault, node, able, &is_open);
                fault->least_failback = measure_figures_worse(fault->least_failback, own);
                fault->was_driven_back |=
                    own.state == FIGURE_VALUE &&
                    is_driven_back(
                        m, (struct homecoming){.left = fault->applied, .able = able, .node = node});
                worst = measure_figures_worse(worst, own);
            }
        }
    }
    return is_open && worst.state == FIGURE_VALUE ? (struct figure){.state = FIGURE_ABSENT} : worst;
}
