/* Was a queue still growing when the run ended, or when the node came back that a standby had stood
   in for? A standby that does 95 requests a second of 100 keeps any bound in a run, or under a
   fault, that is short enough. docs/metrics.md, "When a run may pass". */
#include "base/search.h"
#include "core/trend.h"
#include "core/verdict/proof/proof.h"
#include "core/verdict/proof/queue.h"

/* It would take ten such steps to look like a trend. */
#define FLAT_STAIR_NS (10 * NANOS_PER_MS)

/* The time in which a queue is looked for. */
struct queue_search {
    const struct review *review;
    nanos until;
    nanos since_first;                /* for how long it may have grown by then ... */
    nanos since_last;                 /* ... and for how long since the last change */
    const struct fault_record *fault; /* whose targets are left out; nullptr */
};

static nanos growth_in(const struct queue_search *search, uint16_t node, size_t mix,
                       int64_t *samples)
{
    const struct measurement *measurement = search->review->measurement;
    const struct answer_source queue = {node, mix, search->until};
    nanos growth = verdict_growth_by_steps(measurement, queue, samples);

    return growth > 0 ? growth
                      : verdict_growth_by_trend(measurement, queue, search->since_first,
                                                search->since_last);
}

/* A quick entry must not hide that another one queues. */
static nanos worst_growth_at(const struct queue_search *search, uint16_t node, int64_t *samples)
{
    size_t entries = search->review->scenario->traffic.request_count;
    nanos growth = growth_in(search, node, QUEUE_ALL_ENTRIES, samples);

    for (size_t mix = 0; entries > 1 && mix < entries; mix++) {
        growth = nanos_max(growth, growth_in(search, node, mix, samples));
    }
    return growth;
}

static size_t due_up_to(const struct measurement *measurement, nanos at)
{
    return COUNT_UP_TO(measurement->requests, measurement->request_count, due, at);
}

/* Mostly nobody waited in the later half as long as the least queue demands, which spares the
   search. */
static bool has_late_waits(const struct measurement *measurement, nanos from, nanos until)
{
    for (size_t i = due_up_to(measurement, until);
         i > 0 && measurement->requests[i - 1].due >= from; i--) {
        const struct request_record *record = &measurement->requests[i - 1];
        if (record->success &&
            record->ended - record->started >= (QUEUE_STEPS - 1) * QUEUE_STEP_GROWTH_MIN) {
            return true;
        }
    }
    return false;
}

static nanos worst_growth(const struct queue_search *search)
{
    const struct review *review = search->review;
    const struct fault_record *fault = search->fault;
    size_t recent = due_up_to(review->measurement, search->until) -
                    due_up_to(review->measurement, search->until - QUEUE_STEPS * QUEUE_STEP - 1);
    int64_t *samples = ARENA_ARRAY(review->arena, int64_t, recent + 1);
    nanos growth = worst_growth_at(search, NODE_NONE, samples);

    for (uint16_t node = 0; node < review->scenario->node_count; node++) {
        if (fault == nullptr ||
            !verdict_share_a_node(&node, 1, fault->targets, fault->target_count)) {
            growth = nanos_max(growth, worst_growth_at(search, node, samples));
        }
    }
    return growth;
}

/* Faults that slow answers step by step look like a queue. Returns when the last of several came
   that held up to the last points of a trend, or INT64_MIN. */
static nanos last_stair(const struct review *review)
{
    const struct measurement *measurement = review->measurement;
    nanos lately = measurement->traffic_end / TREND_POINTS_MAX * (TREND_POINTS_MAX - 2);
    nanos last = INT64_MIN;
    bool follows_another = false;

    for (size_t i = 0; i < measurement->fault_count; i++) {
        const struct fault_record *record = &measurement->faults[i];
        const struct fault *fault = &review->scenario->faults[record->fault];
        bool is_flat = (fault->kind == FAULT_DELAY || fault->kind == FAULT_SLOW) &&
                       fault->parameters.by <= FLAT_STAIR_NS;
        if (!record->changed_nothing && record->applied != NANOS_NEVER &&
            verdict_only_slows(fault->kind) && !is_flat) {
            last = follows_another && record->cleared > lately ? record->applied : last;
            follows_another = true;
        }
    }
    return last;
}

/* A known issue about waiting may be this very queue. It excuses that only if the scenario has no
   other bound that a longer queue would miss. */
static bool may_be_known(const struct review *review)
{
    const struct scenario *scenario = review->scenario;
    bool is_known = false;

    for (size_t i = 0; i < scenario->expectation_count; i++) {
        const struct expectation *bound = &scenario->expectations[i];
        bool is_of_waits =
            metric_unit(bound->metric) == UNIT_NANOS || bound->metric == METRIC_SLOW_REQUESTS;
        if (verdict_is_known_to_fail(review, bound)) {
            is_known |= is_of_waits;
        } else if (verdict_is_upper_bound(bound)
                       ? is_of_waits || bound->metric == METRIC_FAILED_REQUESTS
                       : bound->metric == METRIC_SUCCESS_RATIO) {
            return false;
        }
    }
    return is_known;
}

const char *verdict_growing_queue(const struct review *review)
{
    const struct measurement *measurement = review->measurement;
    const nanos end = measurement->traffic_end;

    if (measurement->ignored_faults != nullptr) {
        return nullptr; /* The steps of an ignored delay would look like one. */
    }
    if (review->scenario->expectation_count == 0 || !has_late_waits(measurement, end / 2, end) ||
        may_be_known(review)) {
        return nullptr;
    }
    nanos changed = measurement->settled == NANOS_NEVER ? 0 : measurement->settled - QUIET_NS;
    nanos first = nanos_max(nanos_min(measurement->usual_until, changed), last_stair(review));
    nanos growth = worst_growth(&(struct queue_search){
        .review = review, .until = end, .since_first = end - first, .since_last = end - changed});

    return growth == 0 ? nullptr
                       : arena_printf(review->arena,
                                      "a queue was still growing when the run ended: with each "
                                      "second callers waited %s longer; a longer 'duration' tells "
                                      "where that ends",
                                      verdict_nanos_text(review->arena, growth));
}

/* A fault that only slows answers is there to make callers wait. */
const char *verdict_queue_under_fault(const struct review *review)
{
    const struct measurement *measurement = review->measurement;

    for (size_t i = 0; i < measurement->fault_count; i++) {
        const struct fault_record *record = &measurement->faults[i];
        const struct fault *fault = &review->scenario->faults[record->fault];
        if (!record->opens || verdict_only_slows(fault->kind) ||
            record->cleared >= measurement->traffic_end || record->onset >= record->cleared) {
            continue;
        }
        const nanos span = record->cleared - record->onset;
        const struct queue_search search = {review, record->cleared, span, span, record};
        if (span >= QUEUE_STEPS * QUEUE_STEP / 2 &&
            has_late_waits(measurement, record->cleared - span / 2, record->cleared) &&
            worst_growth(&search) > 0) {
            return arena_printf(review->arena,
                                VERDICT_QUEUE_UNDER_FAULT
                                ", so the other nodes may not bear a longer one; try '%s' without "
                                "'for'",
                                fault->id);
        }
    }
    return nullptr;
}
