/* Which figure stands for several runs? A figure of every run, or of every disturbance, goes into
   one pool, of which the scenario names the smallest, the median, the 95th percentile or the
   largest. */
#include "base/check.h"
#include "core/stats.h"
#include "core/verdict/proof/proof.h"

/* An unrecovered figure is worse than any value: it sorts last. */
static const int64_t infinite = INT64_MAX;

/* Says which figures are pooled. */
struct pool_filter {
    enum metric metric;
    uint16_t node;
    uint32_t fault;         /* only disturbances of that fault; FAULT_NONE: every active one */
    bool is_judged;         /* only runs by which the scenario is judged */
    bool is_met;            /* only runs in which a fault that chance aimed met callers */
    bool lacks_backdrop;    /* no disturbances of a backdrop alone */
    const uint32_t *met_by; /* only runs in which that written fault met callers; nullptr */
    const struct expectation *earning; /* figures that do not prove it are the worst; nullptr */
};

struct pool {
    int64_t *samples;
    size_t count;
    nanos error; /* the largest error among them */
    size_t runs; /* how many runs gave all that they should */
};

static void pool_add(struct pool *pool, struct figure figure, nanos error)
{
    if (figure.state == FIGURE_ABSENT) {
        return;
    }
    pool->samples[pool->count++] = figure.state == FIGURE_VALUE ? figure.value : infinite;
    pool->error = nanos_max(pool->error, error);
}

/* Where callers were hurt, a figure may be missing just because the client did nothing. Only
   `failback` depends on the scenario alone. */
static bool lacks_figure(const struct disturbance *disturbance, enum metric metric)
{
    return disturbance->figures[metric].state == FIGURE_ABSENT && metric != METRIC_FAILBACK &&
           disturbance->figures[METRIC_FAILED_REQUESTS].value +
                   disturbance->figures[METRIC_SLOW_REQUESTS].value >
               0;
}

/* Returns the backdrop of the run, unless there are only orders beside it. */
static const bool *backdrop_to_leave_out(struct arena *scratch, const struct run_result *run)
{
    const bool *backdrop = verdict_find_backdrop(scratch, run->scenario, &run->measurement);

    for (size_t i = 0; backdrop != nullptr && i < run->measurement.fault_count; i++) {
        if (run->measurement.faults[i].opens && !backdrop[run->measurement.faults[i].fault]) {
            return backdrop;
        }
    }
    return nullptr;
}

static bool is_of_backdrop(const struct measurement *measurement,
                           const struct disturbance *disturbance, const bool *backdrop)
{
    bool is_alone = disturbance->kind == DISTURBANCE_FAULT && disturbance->fault_count > 0;

    for (size_t i = 0; is_alone && i < disturbance->fault_count; i++) {
        const struct fault_record *record = &measurement->faults[disturbance->faults[i]];
        is_alone = (backdrop != nullptr && backdrop[record->fault]) || !record->was_active;
    }
    return is_alone;
}

/* Returns whether the run has given all that it should. A recovery alone shows no switchover. */
static bool pool_disturbances(struct pool *pool, const struct measurement *measurement,
                              const struct pool_filter *filter, const bool *backdrop)
{
    bool any = false;
    bool any_lacking = false;

    for (uint32_t i = 0; i < measurement->disturbance_count; i++) {
        const struct disturbance *disturbance = &measurement->disturbances[i];
        struct figure figure = disturbance->figures[filter->metric];
        bool is_fault = disturbance->kind == DISTURBANCE_FAULT;
        bool is_left_out =
            filter->lacks_backdrop && is_of_backdrop(measurement, disturbance, backdrop);
        if (disturbance->was_active && !is_left_out &&
            (filter->fault == FAULT_NONE || verdict_was_active_in(measurement, i, filter->fault))) {
            pool_add(pool, figure, disturbance->lateness_max);
            any |=
                figure.state != FIGURE_ABSENT && (is_fault || filter->metric != METRIC_SWITCHOVER);
            any_lacking |= is_fault && lacks_figure(disturbance, filter->metric);
        }
    }
    return any && !any_lacking;
}

const char *verdict_why_unearned(const struct scenario_result *result, const struct run_result *run,
                                 const struct expectation *bound)
{
    return run->unearned == nullptr ? nullptr
                                    : run->unearned[bound - result->scenario->expectations];
}

/* Is the bound missed by more? */
static bool is_ceiling(const struct expectation *bound)
{
    return verdict_is_upper_bound(bound) && !verdict_is_floor(bound);
}

/* Did the fault strike where callers were? Of an operation only its signs tell. */
static bool has_met_callers(const struct measurement *measurement, uint32_t fault)
{
    for (size_t i = 0; i < measurement->fault_count; i++) {
        const struct fault_record *record = &measurement->faults[i];
        if (record->fault == fault &&
            (record->operation != nullptr
                 ? record->operation->reached
                 : record->was_met || (record->was_active && !record->was_idle))) {
            return true;
        }
    }
    return false;
}

static bool is_pooled(const struct scenario *scenario, const struct run_result *run,
                      const struct pool_filter *filter)
{
    return !run->superseded && !(filter->is_judged && run->idle) &&
           (!filter->is_met || verdict_has_chance_met(scenario, run)) &&
           (filter->met_by == nullptr || has_met_callers(&run->measurement, *filter->met_by));
}

static struct pool pool_collect(struct arena *scratch, const struct scenario_result *result,
                                const struct pool_filter *filter)
{
    bool by_disturbance = verdict_is_per_disturbance(filter->metric, filter->fault);
    size_t capacity = 0;

    for (size_t i = 0; i < result->run_count; i++) {
        capacity += by_disturbance ? result->runs[i].measurement.disturbance_count : 1;
    }
    struct pool pool = {.samples = ARENA_ARRAY(scratch, int64_t, capacity)};
    for (size_t i = 0; i < result->run_count; i++) {
        const struct measurement *measurement = &result->runs[i].measurement;
        if (!is_pooled(result->scenario, &result->runs[i], filter)) {
            continue;
        }
        size_t first = pool.count;
        if (by_disturbance) {
            const bool *backdrop =
                filter->lacks_backdrop ? backdrop_to_leave_out(scratch, &result->runs[i]) : nullptr;
            pool.runs += pool_disturbances(&pool, measurement, filter, backdrop);
        } else {
            struct figure figure = verdict_run_figure(measurement, filter->metric, filter->node);
            pool_add(&pool, figure, verdict_run_error(measurement));
            pool.runs += figure.state != FIGURE_ABSENT;
        }
        if (filter->earning != nullptr &&
            verdict_why_unearned(result, &result->runs[i], filter->earning) != nullptr) {
            for (size_t k = first; k < pool.count; k++) {
                pool.samples[k] = is_ceiling(filter->earning) ? infinite : 0;
            }
        }
    }
    return pool;
}

static struct figure figure_of_sample(int64_t sample)
{
    return sample == infinite ? (struct figure){.state = FIGURE_UNRECOVERED} : figure_of(sample);
}

static struct figure pool_rank(const struct pool *pool, unsigned per_mille)
{
    return figure_of_sample(stats_rank(pool->samples, pool->count, per_mille));
}

static struct pooled_figure pool_summary(const struct pool *pool)
{
    if (pool->count == 0) {
        return (struct pooled_figure){};
    }
    stats_sort(pool->samples, pool->count);
    return (struct pooled_figure){
        .n = pool->count,
        .min = pool_rank(pool, 0),
        .p50 = pool_rank(pool, 500),
        .p95 = pool_rank(pool, 950),
        .max = pool_rank(pool, 1000),
    };
}

struct pooled_figure verdict_pool(struct arena *scratch, const struct scenario_result *result,
                                  enum metric metric, uint16_t node)
{
    struct pool_filter filter = {.metric = metric, .node = node, .fault = FAULT_NONE};
    struct pool pool = pool_collect(scratch, result, &filter);

    return pool_summary(&pool);
}

/* A `.p95` means that 19 of 20 figures keep the bound, so a lower one counts from the top. */
static struct pooled_figure summary_for(const struct pool *pool, const struct expectation *bound)
{
    struct pooled_figure summary = pool_summary(pool);

    if (pool->count > 0 && !is_ceiling(bound)) {
        summary.p95 = figure_of_sample(pool->samples[pool->count / 20]);
    }
    return summary;
}

static struct figure pick(const struct pooled_figure *summary, enum pooled pooled)
{
    switch (pooled) {
    case POOLED_MIN:
        return summary->min;
    case POOLED_P50:
        return summary->p50;
    case POOLED_P95:
        return summary->p95;
    case POOLED_MAX:
        return summary->max;
    case POOLED_NONE:
        break;
    }
    CHECK(false);
    return summary->max;
}

static int64_t shortfall_of(const struct pooled_figure *summary, const struct expectation *bound)
{
    return verdict_shortfall(pick(summary, bound->pooled), bound->comparison, bound->limit);
}

/* Runs in which chance hit a spare must not make a percentile better. */
static struct pooled_figure summarize(struct arena *scratch, const struct scenario_result *result,
                                      const struct expectation *bound, struct pool_filter filter)
{
    struct pool all = pool_collect(scratch, result, &filter);
    struct pooled_figure of_all = summary_for(&all, bound);

    filter.is_met = bound->pooled == POOLED_P50 || bound->pooled == POOLED_P95;
    struct pool met = pool_collect(scratch, result, &filter);
    struct pooled_figure of_met = summary_for(&met, bound);
    return met.count > 0 && shortfall_of(&of_met, bound) > shortfall_of(&of_all, bound) ? of_met
                                                                                        : of_all;
}

struct figure verdict_pooled_where_met(struct arena *scratch, const struct scenario_result *result,
                                       const struct expectation *bound, uint32_t fault)
{
    const struct pool_filter filter = {.metric = bound->metric,
                                       .node = bound->node,
                                       .fault = bound->fault,
                                       .is_judged = true,
                                       .met_by = &fault};
    struct pool pool = pool_collect(scratch, result, &filter);
    struct pooled_figure summary = summary_for(&pool, bound);

    return pick(&summary, bound->pooled);
}

struct pooled_actual verdict_pooled_figure(struct arena *scratch,
                                           const struct scenario_result *result,
                                           const struct expectation *expectation)
{
    struct pool_filter filter = {
        .metric = expectation->metric,
        .node = expectation->node,
        .fault = expectation->fault,
        .is_judged = true,
    };
    struct pool pool = pool_collect(scratch, result, &filter);
    struct pooled_figure summary = summarize(scratch, result, expectation, filter);

    filter.earning = expectation;
    struct pooled_figure earned = summarize(scratch, result, expectation, filter);
    filter.earning = nullptr;
    filter.lacks_backdrop = expectation->fault == FAULT_NONE;
    struct pool bare = pool_collect(scratch, result, &filter);
    struct pooled_figure of_bare =
        bare.runs > 0 ? summary_for(&bare, expectation) : (struct pooled_figure){};
    return (struct pooled_actual){
        .without_backdrop =
            pick(bare.count < pool.count ? &of_bare : &summary, expectation->pooled),
        .figure = pick(&summary, expectation->pooled),
        .earned = pick(&earned, expectation->pooled),
        .error = pool.error,
        .n = summary.n,
        .runs = pool.runs,
    };
}
