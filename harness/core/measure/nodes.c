/* What does each node measure? Its attempts and their latency, what clients believed of it, its
   share of the successes, and whether callers came back to it as a herd. */
#include "base/text.h"
#include "core/measure/shutdown.h"
#include "core/stats.h"

/* It is a herd if most of those that come in the first second after a return come within 10 ms.
   Fewer than 50 say nothing. */
#define HERD_FIRST_NS  NANOS_PER_S
#define HERD_WINDOW_NS (10 * NANOS_PER_MS)
#define HERD_ARRIVALS  50

/* An attempt that was given up for another reason is no failure of the node. */
static bool has_failed(const struct attempt *attempt)
{
    return attempt->outcome != OUTCOME_BEATEN && attempt->outcome != OUTCOME_CANCELLED &&
           (attempt->outcome != OUTCOME_ANSWER || attempt->status >= 500);
}

static bool is_measured(const struct attempt *attempt)
{
    return attempt->known && attempt->record != RECORD_NONE && attempt->purpose != PURPOSE_PROBE &&
           attempt->node != NODE_NONE;
}

static void count_attempt(const struct measure_state *m, uint32_t id)
{
    const struct attempt *attempt = &m->attempts[id];
    struct node_measurement *node = &m->ret->nodes[attempt->node];
    bool is_hedge = attempt->purpose == PURPOSE_HEDGE;

    node->requests++;
    node->failures += has_failed(attempt);
    node->retries += !is_hedge && attempt->next != ATTEMPT_NONE;
    node->hedges_won += is_hedge && m->answer_attempt[attempt->record] == id;
    node->hedges_lost += is_hedge && attempt->outcome == OUTCOME_BEATEN;
}

static void fill_attempts(struct measure_state *m)
{
    struct node_measurement *nodes = m->ret->nodes;
    size_t node_count = m->scenario->node_count;
    int64_t **samples = ARENA_ARRAY(m->scratch, int64_t *, node_count + 1);
    size_t *filled = ARENA_ARRAY(m->scratch, size_t, node_count + 1);

    for (size_t i = 0; i < m->attempt_count; i++) {
        if (is_measured(&m->attempts[i])) {
            count_attempt(m, (uint32_t)i);
        }
    }
    for (size_t node = 0; node < node_count; node++) {
        samples[node] = ARENA_ARRAY(m->scratch, int64_t, nodes[node].requests + 1);
    }
    for (size_t i = 0; i < m->attempt_count; i++) {
        const struct attempt *attempt = &m->attempts[i];
        if (is_measured(attempt)) {
            nanos end = attempt->end == NANOS_NEVER ? m->ret->drain_end : attempt->end;
            samples[attempt->node][filled[attempt->node]++] = nanos_max(end - attempt->start, 0);
        }
    }
    for (size_t node = 0; node < node_count; node++) {
        nodes[node].latency = measure_totals_summary(samples[node], filled[node]);
    }
}

static size_t node_of(const struct measure_state *m, const struct event *event)
{
    (void)m;
    return event->node;
}

static void fill_believed(struct measure_state *m)
{
    size_t node_count = m->scenario->node_count;
    const struct event_list *beliefs =
        measure_group_events(m, m->events[EVENT_BELIEF], node_count, node_of);

    for (size_t node = 0; node < node_count; node++) {
        struct state_change *changes =
            ARENA_ARRAY(m->arena, struct state_change, beliefs[node].count + 1);
        for (size_t i = 0; i < beliefs[node].count; i++) {
            const struct event *event = beliefs[node].events[i];
            changes[i] =
                (struct state_change){.at = event->at,
                                      .state = event->belief.belief,
                                      .client = event->belief.client,
                                      /* The journal does not live as long as the
                                         figures. */
                                      .why = arena_printf(m->arena, "%s", event->belief.why)};
        }
        m->ret->nodes[node].believed = changes;
        m->ret->nodes[node].believed_count = beliefs[node].count;
    }
}

/* No client tells a belief twice. */
static void count_ejections(struct measure_state *m)
{
    for (size_t node = 0; node < m->scenario->node_count; node++) {
        struct node_measurement *ret = &m->ret->nodes[node];
        for (size_t i = 0; i < ret->believed_count; i++) {
            const struct state_change *change = &ret->believed[i];
            bool counts = change->at >= 0 && change->state == BELIEF_FAILED &&
                          !text_equal(change->why, "isolated");
            ret->ejections += counts;
            ret->breaker_opened += counts && text_equal(change->why, "breaker");
        }
    }
}

static void fill_shares(struct measure_state *m)
{
    struct measurement *ret = m->ret;
    int64_t successes = 0;

    for (size_t i = 0; i < ret->request_count; i++) {
        const struct request_record *record = &ret->requests[i];
        successes += record->success;
        if (record->success && record->node != NODE_NONE) {
            ret->nodes[record->node].successes++;
        }
    }
    ret->share = ARENA_ARRAY(m->arena, struct figure, m->scenario->node_count + 1);
    ret->servers_known = measure_arrivals_servers_known(m);
    for (size_t node = 0; ret->servers_known && successes > 0 && node < m->scenario->node_count;
         node++) {
        ret->share[node] = figure_of((int64_t)ret->nodes[node].successes * RATIO_ONE / successes);
    }
}

static void fill_amplification(struct measure_state *m)
{
    int64_t attempts = 0;
    int64_t sent = 0;

    for (size_t i = 0; i < m->ret->request_count; i++) {
        attempts += m->ret->requests[i].attempts;
        sent += m->ret->requests[i].started != NANOS_NEVER;
    }
    if (measure_arrivals_servers_known(m) && sent > 0) {
        m->ret->metrics[METRIC_ATTEMPTS_PER_REQUEST] = figure_of(attempts * RATIO_ONE / sent);
    }
}

/* What arrived on one node in the second after one of its returns. */
struct arrivals {
    int64_t *starts;
    size_t count;
};

/* The largest share of the arrivals that lies within any window. */
static struct figure largest_share(const struct arrivals *arrivals)
{
    size_t largest = 0;
    size_t first = 0;

    if (arrivals->count < HERD_ARRIVALS) {
        return (struct figure){.state = FIGURE_ABSENT};
    }
    stats_sort(arrivals->starts, arrivals->count);
    for (size_t i = 0; i < arrivals->count; i++) {
        while (arrivals->starts[i] - arrivals->starts[first] >= HERD_WINDOW_NS) {
            first++;
        }
        largest = i + 1 - first > largest ? i + 1 - first : largest;
    }
    return figure_of((int64_t)largest * RATIO_ONE / (int64_t)arrivals->count);
}

/* Which return of the node does an arrival follow within a second? Returns an index into the states
   of the node, 0 if there is none. */
static size_t return_of(const struct measure_state *m, uint16_t node, nanos start)
{
    if (node == NODE_NONE || start < 0) {
        return 0;
    }
    size_t index = measure_ability_index(m, node, start);
    const struct state_change *change = &m->ret->nodes[node].states[index];

    return change->state == ABILITY_ABLE && start - change->at < HERD_FIRST_NS ? index : 0;
}

/* lead: the node may have been able for so long before that was known. */
static void add_start(const struct measure_state *m, struct arrivals **arrivals, uint16_t node,
                      nanos at, nanos lead)
{
    size_t index = return_of(m, node, at + lead);

    if (index == 0) {
        return;
    }
    struct arrivals *of = &arrivals[node][index];
    if (of->starts != nullptr) {
        of->starts[of->count] = at;
    }
    of->count++;
}

/* That a program has returned is known only from the answer to the next question. What it answered
   just before that was part of the rush. */
static nanos lead_of(const struct measure_state *m, const struct attempt *attempt)
{
    bool is_program = attempt->node < m->scenario->node_count &&
                      m->scenario->nodes[attempt->node].kind != NODE_STUB;

    return is_program && !has_failed(attempt) ? MEASURE_SHUTDOWN_ASKED_NS : 0;
}

/* Attempts of all kinds, and openings of streams. The first call counts them, the second fills them
   in. */
static void add_starts(const struct measure_state *m, struct arrivals **arrivals)
{
    const struct event_list *openings = &m->events[EVENT_STREAM_OPEN];

    for (size_t i = 0; i < m->attempt_count; i++) {
        const struct attempt *attempt = &m->attempts[i];
        if (attempt->known) {
            add_start(m, arrivals, attempt->node, attempt->start, lead_of(m, attempt));
        }
    }
    for (size_t i = 0; i < openings->count; i++) {
        add_start(m, arrivals, openings->events[i]->node, openings->events[i]->at, 0);
    }
}

static void fill_herd(struct measure_state *m)
{
    size_t nodes = m->scenario->node_count;
    struct arrivals **arrivals = ARENA_ARRAY(m->scratch, struct arrivals *, nodes + 1);
    struct figure worst = {.state = FIGURE_ABSENT};

    for (size_t node = 0; node < nodes; node++) {
        arrivals[node] = ARENA_ARRAY(m->scratch, struct arrivals, m->ret->nodes[node].state_count);
    }
    add_starts(m, arrivals);
    for (size_t node = 0; node < nodes; node++) {
        for (size_t k = 0; k < m->ret->nodes[node].state_count; k++) {
            struct arrivals *of = &arrivals[node][k];
            of->starts = ARENA_ARRAY(m->scratch, int64_t, of->count + 1);
            of->count = 0;
        }
    }
    add_starts(m, arrivals);
    for (size_t node = 0; node < nodes; node++) {
        for (size_t k = 0; k < m->ret->nodes[node].state_count; k++) {
            worst = measure_figures_worse(worst, largest_share(&arrivals[node][k]));
        }
    }
    m->ret->metrics[METRIC_HERD] = worst;
}

void measure_nodes_fill(struct measure_state *m)
{
    fill_attempts(m);
    fill_believed(m);
    count_ejections(m);
    fill_shares(m);
    fill_amplification(m);
    fill_herd(m);
}
