/* The metric that was missed says which requests are its victims, and where to look for a cause. A
   flaw that has nothing to do with the miss is not told. */
#include "core/cause/parts.h"
#include "core/verdict/parts.h"

/* Beyond that the search would take longer than anybody waits for it. */
#define EVENTS_MAX 10000000

const struct cause_words cause_words[CAUSE_KINDS] = {
#define CAUSE(name, ...) [CAUSE_##name] = {__VA_ARGS__},
#include "core/cause/causes.def"
#undef CAUSE
};

static bool is_upper_bound(const struct expectation *expectation)
{
    return expectation->comparison < COMPARISON_EQUAL ||
           (expectation->comparison == COMPARISON_EQUAL && expectation->limit == 0);
}

static bool is_latency(enum metric metric)
{
    return metric == METRIC_WORST_LATENCY ||
           (metric >= METRIC_LATENCY_P50 && metric <= METRIC_SERVICE_MAX);
}

static bool counts_from_onset(enum metric metric)
{
    return metric == METRIC_SWITCHOVER || metric == METRIC_FIRST_SUCCESS || metric == METRIC_OUTAGE;
}

nanos cause_target(const struct scenario *scenario)
{
    nanos target = NANOS_NEVER;

    for (size_t i = 0; i < scenario->expectation_count; i++) {
        const struct expectation *bound = &scenario->expectations[i];
        if (is_upper_bound(bound) && bound->limit > 0 &&
            (counts_from_onset(bound->metric) || is_latency(bound->metric) ||
             bound->metric == METRIC_DOWNTIME)) {
            target = nanos_min(target, bound->limit);
        }
    }
    return target;
}

static bool is_victim(const struct inquest *q, const struct request_record *record)
{
    const struct measurement *measurement = q->measurement;
    enum metric metric = q->missed->metric;
    bool is_in_disturbance = record->disturbance < measurement->disturbance_count;

    if (record->unavoidable ||
        (q->missed->fault != FAULT_NONE &&
         !(is_in_disturbance &&
           verdict_disturbance_has_fault(measurement, record->disturbance, q->missed->fault)))) {
        return false;
    }
    if (is_latency(metric)) {
        return record->ended - record->due >= q->target;
    }
    if (counts_from_onset(metric) && is_in_disturbance && record->disturbed) {
        const struct disturbance *disturbance = &measurement->disturbances[record->disturbance];
        /* A fault that is over sooner than the target is missed by all who never got away from
           it. */
        return !disturbance->recovered || record->ended - disturbance->onset >= q->target;
    }
    if (metric == METRIC_FAILED_REQUESTS || metric == METRIC_SUCCESSES ||
        metric == METRIC_SUCCESS_RATIO) {
        return record->failed;
    }
    return record->disturbed &&
           (metric == METRIC_DOWNTIME || metric == METRIC_RELAPSES ||
            metric == METRIC_SWITCH_TIME || (metric == METRIC_SLOW_REQUESTS && !record->failed));
}

/* A program that gets no processor seems to wait for nodes, and to blame them. It shows in that it
is late even with answers that it has got from nodes that are well, or fails before any fault. */
static bool client_lagged(const struct inquest *q)
{
    size_t answers = 0;
    size_t late = 0;

    for (size_t i = 0; i < q->measurement->request_count && !q->sees_attempts; i++) {
        const struct request_record *record = q->trips[i].record;
        const struct visit *visit = q->trips[i].logged;
        while (visit != nullptr &&
               (cause_visit_failed(visit) ||
                cause_blow_on(q, visit->node, record->due, visit->to + CAUSE_MOMENT) != nullptr)) {
            visit = visit->next;
        }
        if (visit != nullptr) {
            answers++;
            late += record->ended - visit->to > CAUSE_MOMENT;
        }
    }
    return late * 20 > answers ||
           (!q->sees_attempts &&
            q->measurement->baseline_failed * 20 > q->measurement->baseline_requests &&
            q->blow_count > 0);
}

/* Would the percentile be missed even if no fault had kept anybody waiting? */
static bool is_missed_anyway(const struct inquest *q)
{
    enum metric metric = q->missed->metric;
    size_t beyond = 0;

    if (!is_latency(metric) || metric == METRIC_WORST_LATENCY ||
        measure_thousandths_beyond(metric) == 0) {
        return false;
    }
    for (size_t i = 0; i < q->victim_count; i++) {
        const struct trip *trip = q->victims[i];
        beyond += !trip->record->disturbed && trip->attempts == 1 && trip->blow == nullptr;
    }
    return beyond * 1000 > q->measurement->request_count * measure_thousandths_beyond(metric);
}

static bool was_cut(const struct inquest *q, const struct trip *trip)
{
    (void)q;
    return trip->record->was_cut;
}

static void look_at_victims(struct inquest *q)
{
    nanos until = 0;

    q->victim_count = 0;

    for (size_t i = 0; i < q->measurement->request_count; i++) {
        if (is_victim(q, q->trips[i].record)) {
            q->victims[q->victim_count++] = &q->trips[i];
            until = nanos_max(until, q->trips[i].record->ended);
        }
    }
    /* A client that saw no failure had no reason to ask elsewhere. */
    if (q->victim_count > 0 && !is_missed_anyway(q) &&
        !cause_tell_if_common(q, CAUSE_CUT_ANSWER, was_cut,
                              "got only a part of their answer, with a good status")) {
        nanos from = q->victims[0]->record->due - CAUSE_MOMENT;
        cause_of_ejections(q, from, until);
        cause_of_false_returns(q, from, until);
        cause_of_trials(q);
        cause_of_waits(q);
        cause_of_failures(q);
        cause_of_keeping(q);
    }
}

/* A metric that is not named here, or in is_victim, has no known causes. */
static void explain(struct inquest *q)
{
    enum metric metric = q->missed->metric;
    bool wants_more = metric == METRIC_SUCCESSES || metric == METRIC_SUCCESS_RATIO;
    struct figure herd = q->measurement->metrics[METRIC_HERD];

    q->target = metric_unit(metric) == UNIT_NANOS ? q->missed->limit : cause_target(q->scenario);
    if (metric != METRIC_SHARE && is_upper_bound(q->missed) == wants_more) {
        return; /* The scenario wanted more harm than there was. */
    }
    cause_of_answers(q);
    cause_of_streams(q);
    if (client_lagged(q)) {
        return;
    }
    look_at_victims(q);
    if (metric == METRIC_SWITCHES || metric == METRIC_WRONG_EJECTIONS || metric == METRIC_SHARE) {
        cause_of_ejections(q, 0, NANOS_NEVER);
    }
    if (metric == METRIC_SWITCHES) {
        cause_of_false_returns(q, 0, NANOS_NEVER);
        cause_of_flapping(q);
    }
    if (metric == METRIC_STATUS_STALE ||
        (metric == METRIC_FAILBACK && (q->scenario->client.profile != PROFILE_RESILIENT ||
                                       q->scenario->client.failback == FAILBACK_IMMEDIATE))) {
        cause_of_absence(q); /* Whoever wrote another `failback` means to stay away. */
    }
    if (metric == METRIC_DETECTION || metric == METRIC_STATUS_STALE || metric == METRIC_SHARE) {
        cause_of_blindness(q);
    }
    if (metric == METRIC_HERD && herd.state == FIGURE_VALUE && herd.value * 3 >= RATIO_ONE) {
        cause_tell(q, CAUSE_HERD, nullptr,
                   "%d%% of what reached the node in its first second came within 10ms",
                   (int)(herd.value * 100 / RATIO_ONE));
    }
}

static bool may_be_missed(const struct run_result *run, const struct expectation *expectation)
{
    for (size_t i = 0; i < run->result_count; i++) {
        if (run->results[i].expectation == expectation && run->results[i].verdict == VERDICT_FAIL) {
            return true;
        }
    }
    return expectation->pooled != POOLED_NONE;
}

void cause_find(struct arena *arena, const struct run_result *run, const struct journal *journal,
                struct cause_list *causes)
{
    const struct scenario *scenario = run->scenario;
    struct arena scratch;
    struct inquest q = {.arena = arena,
                        .scratch = &scratch,
                        .scenario = scenario,
                        .measurement = &run->measurement,
                        .causes = causes};

    /* Nobody knows whom an operation hit, nor which requests of a page are one. */
    if (run->verdict == VERDICT_INCONCLUSIVE || scenario_has_fault(scenario, FAULT_RUN) ||
        scenario->client.page.given || journal->count > EVENTS_MAX) {
        return;
    }
    arena_init(&scratch, 0);
    for (size_t i = 0; i < scenario->expectation_count; i++) {
        q.missed = &scenario->expectations[i];
        if (!may_be_missed(run, q.missed)) {
            continue;
        }
        if (q.trips == nullptr) {
            cause_gather(&q, journal);
            q.victims =
                ARENA_ARRAY(&scratch, const struct trip *, run->measurement.request_count + 1);
        }
        explain(&q);
    }
    arena_done(&scratch);
}
