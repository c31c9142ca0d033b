/* What does each disturbance measure?

   The primary is killed at 2 s and answers again from 6 s on. The client gives it up after 400 ms,
   and returns to it after another 300 ms:

     time             2 s                                          6 s
     primary          x down ─────────────────────────────────────┤ able
     callers        ✓ x x x x x x ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓
     served by      p             b b b b b b b b b b b b b b b b b b b p p
     detection        ├─ 0.4 s ─┤                 the client believes that the primary failed
     first_success    ├─ 0.45 s ──┤               somebody else served a caller
     outage         ├── 0.46 s ───┤               nobody was answered
     failback                                                      ├ 0.3 s ┤

   `switchover` and `relapses` are known by now (quiet.c), but callers have only switched once
   another node has served them. One sweep over the requests counts for all disturbances at once. A
   request belongs to the first disturbance that any moment of its life touches; those that were
   disturbed have been assigned already.

   docs/metrics.md, "Quiet, recovered, switchover", defines each figure. */
#include "base/search.h"
#include "core/measure/parts.h"
#include "core/stats.h"

/* What the sweep over the requests gathers for a disturbance. */
struct figure_tally {
    nanos worst_latency; /* -1: no request */
    bool any_met;        /* a request came while it lasted, not only in its aftermath */
    int64_t failed;
    int64_t slow;
    nanos *served;    /* by node: when its first success ended, NANOS_NEVER */
    bool *is_missed;  /* by node: callers need another one instead */
    bool must_switch; /* faults left some nodes unable as a whole, but not all */
};

struct figure measure_figures_worse(struct figure a, struct figure b)
{
    if (a.state != b.state) {
        return a.state == FIGURE_UNRECOVERED || b.state == FIGURE_ABSENT ? a : b;
    }
    return a.value >= b.value ? a : b;
}

/* ---- The sweep ---- */

static void count_request(struct figure_tally *tally, const struct request_record *record,
                          bool is_aftermath)
{
    /* How long a caller waits who gives up undisturbed depends on their own patience. */
    if (!record->unavoidable && (!record->cancelled || record->disturbed)) {
        tally->worst_latency = nanos_max(tally->worst_latency, record->ended - record->due);
    }
    tally->any_met = tally->any_met || (!record->unavoidable && !is_aftermath);
    tally->failed += record->disturbed && record->failed;
    tally->slow += record->disturbed && !record->failed;
    if (record->success && record->node != NODE_NONE && !is_aftermath) {
        tally->served[record->node] = nanos_min(tally->served[record->node], record->ended);
    }
}

/* Was the request waiting for a node that callers miss when the disturbance began? */
static bool was_on_missed_node(const struct measure_state *m, const struct figure_tally *tally,
                               uint32_t record, nanos onset)
{
    for (uint32_t id = m->first_attempt[record]; id != ATTEMPT_NONE; id = m->attempts[id].next) {
        const struct attempt *attempt = &m->attempts[id];
        if (attempt->end > onset && attempt->node != NODE_NONE && tally->is_missed[attempt->node]) {
            return true;
        }
    }
    return false;
}

/* A success may be the first one by another node for each disturbance that its life touches. */
static void note_success(const struct measure_state *m, struct figure_tally *tallies,
                         uint32_t index, size_t first)
{
    const struct measurement *ret = m->ret;
    const struct request_record *record = &ret->requests[index];

    if (!record->success || record->node == NODE_NONE) {
        return;
    }
    for (size_t i = first;
         i < ret->disturbance_count && ret->disturbances[i].onset <= record->ended; i++) {
        const struct disturbance *disturbance = &ret->disturbances[i];
        struct figure_tally *tally = &tallies[i];
        bool may_count = record->ended <= disturbance->end &&
                         record->ended < disturbance->takeovers[record->node];
        if (may_count && (record->due >= disturbance->onset ||
                          was_on_missed_node(m, tally, index, disturbance->onset))) {
            disturbance->takeovers[record->node] = record->ended;
        }
    }
}

/* Does a fault leave its targets unable as a whole? That of a spare, which joined a fault that met
   callers, does not speak for the disturbance. */
static bool does_any_disable(const struct measure_state *m, const struct disturbance *disturbance)
{
    bool any = false;
    bool any_met = false;
    bool any_met_disables = false;

    for (size_t i = 0; i < disturbance->fault_count; i++) {
        const struct fault_record *fault = &m->ret->faults[disturbance->faults[i]];
        bool disables = measure_harm_disables(&m->scenario->faults[fault->fault]);
        any |= disables;
        any_met |= !fault->was_idle;
        any_met_disables |= disables && !fault->was_idle;
    }
    return disturbance->kind != DISTURBANCE_RECOVERY && (any_met ? any_met_disables : any);
}

/* Callers miss the nodes that faults left unable as a whole: one that is only a little slower may
   serve them. If there is no such node, they miss all targets. */
static void find_missed(const struct measure_state *m, const struct disturbance *disturbance,
                        struct figure_tally *tally)
{
    bool any_disables = does_any_disable(m, disturbance);
    size_t missed = 0;

    for (size_t i = 0; any_disables && i < disturbance->fault_count; i++) {
        const struct fault_record *fault = &m->ret->faults[disturbance->faults[i]];
        bool disables = measure_harm_disables(&m->scenario->faults[fault->fault]);
        for (size_t k = 0; disables && k < fault->target_count; k++) {
            tally->is_missed[fault->targets[k]] = true;
        }
    }
    for (size_t node = 0; node < m->scenario->node_count; node++) {
        missed += tally->is_missed[node];
    }
    tally->must_switch = missed > 0 && missed < m->scenario->node_count;
    for (size_t i = 0; missed == 0 && i < disturbance->target_count; i++) {
        tally->is_missed[disturbance->targets[i]] = true;
    }
}

static struct figure_tally *sweep_requests(const struct measure_state *m)
{
    struct measurement *ret = m->ret;
    size_t nodes = m->scenario->process_count;
    struct figure_tally *tallies =
        ARENA_ARRAY(m->scratch, struct figure_tally, ret->disturbance_count + 1);

    for (size_t i = 0; i < ret->disturbance_count; i++) {
        tallies[i] = (struct figure_tally){
            .worst_latency = -1,
            .served = ARENA_ARRAY(m->scratch, nanos, nodes + 1),
            .is_missed = ARENA_ARRAY(m->scratch, bool, nodes + 1),
        };
        find_missed(m, &ret->disturbances[i], &tallies[i]);
        const struct disturbance *carried = measure_carried(m, ret->disturbances[i].onset);
        ret->disturbances[i].takeovers = ARENA_ARRAY(m->arena, nanos, nodes + 1);
        for (size_t node = 0; node < nodes; node++) {
            tallies[i].served[node] = NANOS_NEVER;
            ret->disturbances[i].takeovers[node] =
                carried != nullptr ? carried->takeovers[node] : NANOS_NEVER;
        }
    }
    for (size_t i = 0; i < ret->request_count; i++) {
        struct request_record *record = &ret->requests[i];
        size_t first = COUNT_UP_TO(ret->disturbances, ret->disturbance_count, end, record->due);

        if (!record->disturbed && first < ret->disturbance_count &&
            ret->disturbances[first].onset <= record->ended) {
            record->disturbance = (uint32_t)first;
        }
        if (record->disturbance != DISTURBANCE_NONE) {
            count_request(&tallies[record->disturbance], record,
                          record->due >= ret->disturbances[record->disturbance].end);
        }
        note_success(m, tallies, (uint32_t)i, first);
    }
    return tallies;
}

/* ---- Who served, and when ---- */

static void fill_served_by(const struct measure_state *m, struct disturbance *disturbance,
                           const struct figure_tally *tally)
{
    uint16_t *served_by = ARENA_ARRAY(m->arena, uint16_t, m->scenario->node_count + 1);
    size_t count = 0;

    for (uint16_t node = 0; node < m->scenario->node_count; node++) {
        if (tally->served[node] == NANOS_NEVER) {
            continue;
        }
        size_t place = count++;
        while (place > 0 && tally->served[served_by[place - 1]] > tally->served[node]) {
            served_by[place] = served_by[place - 1];
            place--;
        }
        served_by[place] = node;
    }
    disturbance->served_by = served_by;
    disturbance->served_by_count = count;
}

static struct figure first_success_of(const struct measure_state *m,
                                      const struct disturbance *disturbance,
                                      const struct figure_tally *tally)
{
    nanos first = NANOS_NEVER;

    for (size_t node = 0; node < m->scenario->node_count; node++) {
        first = tally->is_missed[node] ? first : nanos_min(first, disturbance->takeovers[node]);
    }
    return first == NANOS_NEVER ? (struct figure){.state = FIGURE_ABSENT}
                                : figure_of(first - disturbance->onset);
}

/* A program that is told to end may serve on for a while: callers need nobody else before that. */
static nanos served_until(const struct measure_state *m, const struct disturbance *disturbance)
{
    nanos until = disturbance->onset;

    for (size_t i = 0; i < disturbance->fault_count; i++) {
        const struct fault_record *fault = &m->ret->faults[disturbance->faults[i]];
        bool may_drain = measure_may_drain(m->scenario->faults[fault->fault].kind);
        for (size_t k = 0; may_drain && k < fault->target_count; k++) {
            uint16_t node = fault->targets[k];
            if (node >= m->scenario->node_count || m->scenario->nodes[node].kind == NODE_STUB) {
                continue;
            }
            const struct serving *successes = m->successes[node];
            size_t count = COUNT_UP_TO(successes, m->success_counts[node], ended, fault->effective);
            until = count == 0 ? until : nanos_max(until, successes[count - 1].ended);
        }
    }
    return until;
}

/* Callers have switched only once somebody else has served them. That cannot be asked where streams
   are the only callers: what they receive elsewhere has a figure of its own. */
static void demand_first_success(const struct measure_state *m, struct disturbance *disturbance,
                                 const struct figure_tally *tally)
{
    struct figure first_success = disturbance->figures[METRIC_FIRST_SUCCESS];
    struct figure *switchover = &disturbance->figures[METRIC_SWITCHOVER];

    if (m->ret->request_count == 0 || !tally->must_switch || !disturbance->recovered ||
        !measure_arrivals_servers_known(m)) {
        return;
    }
    if (first_success.state == FIGURE_ABSENT) {
        disturbance->recovered = false;
        disturbance->unrecovered_why = unrecovered_nobody_else;
        *switchover = (struct figure){.state = FIGURE_UNRECOVERED};
    } else {
        nanos served = disturbance->onset + first_success.value;
        nanos wait = nanos_max(served - served_until(m, disturbance), 0);
        *switchover = measure_figures_worse(*switchover, figure_of(wait));
    }
}

/* ---- Outage ---- */

/* The times of all right answers, and the beginning and the end of traffic. */
static size_t collect_answers(const struct measure_state *m, int64_t *answers)
{
    const struct measurement *ret = m->ret;
    size_t count = 0;

    answers[count++] = 0;
    for (size_t i = 0; i < ret->request_count; i++) {
        const struct request_record *record = &ret->requests[i];
        if (record->success && record->ended >= 0 && record->ended <= ret->traffic_end) {
            answers[count++] = record->ended;
        }
    }
    answers[count++] = ret->traffic_end;
    stats_sort(answers, count);
    return count;
}

/* The outage of a recovery begins with the dark time that it ends. A program may answer its first
   callers a moment before it counts as able, and the outage would belong to nobody. */
static nanos outage_begins(const struct measure_state *m, const struct disturbance *disturbance)
{
    size_t i = measure_dark_after(&m->dark_all, disturbance->onset - NANOS_PER_MS - 1);

    return disturbance->kind == DISTURBANCE_RECOVERY && i < m->dark_all.count
               ? nanos_min(disturbance->onset, m->dark_all.items[i].from)
               : disturbance->onset;
}

/* The longest time between two answers that the disturbance has a part in. If the disturbance is
   but a moment, the times that touch it count. */
static struct figure outage_of(const struct measure_state *m, const struct disturbance *disturbance,
                               const int64_t *answers, size_t count)
{
    size_t before = stats_below(answers, count - 1, outage_begins(m, disturbance) + 1);
    size_t first = before == 0 ? 1 : before;
    nanos outage = answers[first] - answers[first - 1];

    for (size_t i = first + 1; i < count && answers[i - 1] < disturbance->end; i++) {
        outage = nanos_max(outage, answers[i] - answers[i - 1]);
    }
    for (size_t i = first - 1;
         i > 0 && disturbance->onset == disturbance->end && answers[i] == disturbance->onset; i--) {
        outage = nanos_max(outage, answers[i] - answers[i - 1]);
    }
    return figure_of(outage);
}

/* ---- All figures ---- */

void measure_figures_fill(struct measure_state *m)
{
    struct measurement *ret = m->ret;
    const struct figure_tally *tallies = sweep_requests(m);
    int64_t *answers = ARENA_ARRAY(m->scratch, int64_t, ret->request_count + 2);
    size_t answer_count = collect_answers(m, answers);
    bool spreads = scenario_client_spreads(&m->scenario->client);

    for (size_t i = 0; i < ret->disturbance_count; i++) {
        struct disturbance *disturbance = &ret->disturbances[i];
        const struct figure_tally *tally = &tallies[i];
        struct figure *figures = disturbance->figures;

        fill_served_by(m, disturbance, tally);
        if (disturbance->unreached) {
            continue;
        }
        measure_detection_fill(m, disturbance);
        if (!spreads) {
            figures[METRIC_FIRST_SUCCESS] = first_success_of(m, disturbance, tally);
        }
        if (tally->worst_latency >= 0) {
            figures[METRIC_WORST_LATENCY] = figure_of(tally->worst_latency);
        }
        disturbance->untouched = !tally->any_met;
        figures[METRIC_FAILED_REQUESTS] = figure_of(tally->failed);
        figures[METRIC_SLOW_REQUESTS] = figure_of(tally->slow);
        if (ret->request_count > 0) { /* streams alone are given no answers */
            figures[METRIC_OUTAGE] = outage_of(m, disturbance, answers, answer_count);
            figures[METRIC_FAILBACK] = measure_failback_of(m, disturbance);
        }
        if (!spreads) {
            demand_first_success(m, disturbance, tally);
        }
    }
}
