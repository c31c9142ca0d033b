/* The figures of a page's disturbance end with its fault, or with the first good repetition. Was a
   bound kept only because people were harmed later, as by a node that returns before it is warm?

     primary    ── serves ──┤ killed ──────────┤ back ──────────────────────
     tab        ├─┤  ├─┤     ├─┤  ├─┤  ├─┤  ├─┤   ├────── waits ──────┤  ├─┤
                            ├── disturbance ───┼── aftermath ───────────────

   docs/metrics.md, "Pages". */
#include "core/verdict/page.h"
#include "core/verdict/proof/proof.h"

static nanos next_active_onset(const struct measurement *measurement, uint32_t index)
{
    for (size_t i = index + 1; i < measurement->disturbance_count; i++) {
        if (measurement->disturbances[i].was_active) {
            return measurement->disturbances[i].onset;
        }
    }
    return NANOS_NEVER;
}

static nanos wait_of(const struct repetition *repetition, enum starving starving)
{
    return repetition->wait - (starving == STARVING_EXCUSES ? repetition->starved : 0);
}

static bool is_missed_later(const struct review *review, const struct expectation *bound,
                            uint32_t index, enum starving starving)
{
    const struct measurement *measurement = review->measurement;
    const struct disturbance *disturbance = &measurement->disturbances[index];
    nanos *of_tab = ARENA_ARRAY(review->arena, nanos, review->scenario->client.page.tabs);
    nanos end = next_active_onset(measurement, index);
    int64_t value = disturbance->figures[bound->metric].value;
    int64_t long_waits = 0;

    for (size_t i = 0; i < measurement->request_count; i++) {
        const struct request_record *record = &measurement->requests[i];
        nanos wait = wait_of(&measurement->page.repetitions[i], starving);
        if (record->ended <= disturbance->end || record->due >= end || record->unavoidable ||
            verdict_judged_in(measurement, record) != DISTURBANCE_NONE) {
            continue;
        }
        if (bound->metric == METRIC_WORST_LATENCY) {
            long_waits += wait > bound->limit;
            value = record->disturbed || long_waits >= VERDICT_CALLERS_MIN ? nanos_max(value, wait)
                                                                           : value;
        } else if (bound->metric == METRIC_SWITCHOVER) {
            of_tab[record->client] += record->disturbed ? wait : 0;
            value = nanos_max(value, of_tab[record->client]);
        } else {
            value += record->disturbed && bound->metric == (record->failed ? METRIC_FAILED_REQUESTS
                                                                           : METRIC_SLOW_REQUESTS);
        }
    }
    return verdict_judge(bound, disturbance->figures[bound->metric], 0).verdict == VERDICT_PASS &&
           verdict_judge(bound, figure_of(value), 0).verdict == VERDICT_FAIL;
}

static const char *aftermath_text(const struct review *review, uint32_t index,
                                  enum starving starving)
{
    const struct disturbance *disturbance = &review->measurement->disturbances[index];

    for (size_t i = 0; disturbance->was_active && i < review->scenario->expectation_count; i++) {
        const struct expectation *bound = &review->scenario->expectations[i];
        if (verdict_is_per_disturbance(bound->metric, bound->fault) &&
            verdict_is_upper_bound_on(review, bound, index) &&
            is_missed_later(review, bound, index, starving)) {
            return arena_printf(review->arena,
                                "'%s' ends with its fault at %s, and after that people were harmed "
                                "more than it allows; "
                                "see how the node comes back, or, if that is allowed, bound "
                                "'page_wait' and 'page_well' in its place",
                                bound->name, verdict_nanos_text(review->arena, disturbance->end));
        }
    }
    return nullptr;
}

/* Returns the bound that each wait of the disturbance has to keep, if no figure sees to that.
   `worst_latency` does, but not under the fault of a spare, for which people may wait too. */
static const struct expectation *bound_on_each_wait(const struct review *review, uint32_t index)
{
    const struct disturbance *disturbance = &review->measurement->disturbances[index];
    const struct expectation *switchover = verdict_tightest_bound(review, METRIC_SWITCHOVER, index);
    const struct expectation *worst = verdict_tightest_bound(review, METRIC_WORST_LATENCY, index);

    if (verdict_is_bounded(review, METRIC_PAGE_WAIT, index)) {
        return nullptr;
    }
    if (disturbance->was_active) {
        return verdict_is_bounded(review, METRIC_WORST_LATENCY, index) ? nullptr : switchover;
    }
    if (disturbance->kind != DISTURBANCE_FAULT) {
        return nullptr;
    }
    return worst != nullptr ? worst : switchover;
}

/* Of the waits that are not overdue only the first of each tab is in `switchover`, and that may
   have been a lucky one. */
static const char *later_wait_text(const struct review *review, uint32_t index,
                                   enum starving starving)
{
    const struct measurement *measurement = review->measurement;
    const struct disturbance *disturbance = &measurement->disturbances[index];
    const struct expectation *bound = bound_on_each_wait(review, index);

    for (size_t i = 0; bound != nullptr && i < measurement->request_count; i++) {
        const struct request_record *record = &measurement->requests[i];
        const struct repetition *repetition = &measurement->page.repetitions[i];
        bool stands_out =
            starving == STARVING_EXCUSES ? repetition->stands_out : repetition->may_stand_out;
        if (record->due >= disturbance->onset && record->due < disturbance->end &&
            !record->disturbed && stands_out && wait_of(repetition, starving) > bound->limit) {
            return verdict_wait_text(
                review,
                disturbance->was_active
                    ? "'switchover' leaves out later waits below 'slow', but people waited"
                    : "no time is judged of a fault that hit a spare, but people waited",
                repetition->wait, METRIC_PAGE_WAIT);
        }
    }
    return nullptr;
}

const char *verdict_page_later_harm(const struct review *review, uint32_t index,
                                    enum starving starving)
{
    const char *text = aftermath_text(review, index, starving);

    return text != nullptr ? text : later_wait_text(review, index, starving);
}
