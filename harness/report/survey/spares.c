/* A bound on a disturbance needs a fault that meets callers, so the scenario of a spare has none.
   Where callers did feel that fault, its report is held to these bounds here.
   docs/survey.md, "What is expected". */
#include "report/survey/table.h"

#include "report/document/words.h"

static bool exceeds(struct document_figure figure, const struct expectation *bound)
{
    struct figure actual = document_words_number(metric_unit(bound->metric), figure);

    return actual.state == FIGURE_VALUE &&
           verdict_shortfall(actual, bound->comparison, bound->limit) > 0;
}

/* A spare may go unnoticed and hurt callers when it returns. Its disturbance is then not active,
   and its `outage` was over before: the longest wait, or the downtime, has to stand for that. */
static struct document_figure felt_figure(const struct document *document, enum metric metric)
{
    struct document_figure worst = document_worst(document, metric_word(metric));

    for (size_t i = 0; i < document->run_count; i++) {
        const struct document_run *run = &document->runs[i];
        for (size_t k = 0; !run->superseded && k < run->disturbance_count; k++) {
            const struct document_disturbance *of = &run->disturbances[k];
            if (metric == METRIC_SLOW_REQUESTS || metric == METRIC_RELAPSES) {
                worst = document_worse(worst, metric == METRIC_RELAPSES ? of->relapses
                                                                        : of->slow_requests);
            } else if (metric == METRIC_OUTAGE && !of->was_active && of->relapses.value > 0) {
                worst = document_worse(document_worse(worst, of->worst_latency_ms),
                                       document_worst(document, "downtime"));
            }
        }
    }
    return worst;
}

/* Where callers had not felt the onset, their first harm counts as a relapse. That may be a moment
   at the spare's return, so it takes a second one, or many slow callers. */
static bool has_relapsed(const struct document *document)
{
    bool were_many = felt_figure(document, METRIC_SLOW_REQUESTS).value >= QUIET_REQUESTS;

    return document_worst(document, "relapses").value > 0 ||
           felt_figure(document, METRIC_RELAPSES).value > (were_many ? 0 : 1);
}

/* Was somebody slow, or did somebody fail, in each of the last two seconds of a run? */
static bool ends_in_harm(const struct document *document)
{
    for (size_t i = 0; i < document->run_count; i++) {
        const struct document_run *run = &document->runs[i];
        bool was_harmed[2] = {false, false};
        for (size_t k = 0; !run->superseded && k < run->bucket_count; k++) {
            const struct document_bucket *bucket = &run->timeline[run->bucket_count - 1 - k];
            double seconds_back = (double)k * run->bucket_ms / 1000;
            if (seconds_back < 2 && bucket->slow + bucket->failed > 0) {
                was_harmed[seconds_back >= 1] = true;
            }
        }
        if (was_harmed[0] && was_harmed[1]) {
            return true;
        }
    }
    return false;
}

/* The downtime that the switchover does not explain, for each relapse. There has to be one. */
static struct document_figure mean_relapse(const struct document *document)
{
    struct document_figure time = document_worst(document, "downtime");

    time.value -= document_worst(document, "switchover").value;
    time.value /= felt_figure(document, METRIC_RELAPSES).value;
    return time;
}

/* A budget of relapses counts them, and says nothing of how long one lasts. */
static const char *doubt_of_relapses(struct arena *arena, const struct scenario *frame,
                                     const struct document *document)
{
    const struct expectation *switchover = scenario_bound(frame, METRIC_SWITCHOVER);

    if (switchover == nullptr || !has_relapsed(document)) {
        return nullptr;
    }
    if (ends_in_harm(document)) {
        return "callers were disturbed since the fault of a spare, or its return, and still were "
               "at the end";
    }
    if (felt_figure(document, METRIC_SLOW_REQUESTS).value >= QUIET_REQUESTS &&
        exceeds(mean_relapse(document), switchover)) {
        return arena_printf(arena,
                            "the fault of a spare disturbed callers late, and for longer than "
                            "'%s %s' allows",
                            switchover->name, switchover->limit_text);
    }
    return scenario_bound(frame, METRIC_RELAPSES) != nullptr
               ? nullptr
               : "callers were disturbed by the fault of a spare long after its onset; bound "
                 "'relapses' if that is allowed";
}

const char *survey_doubt_of_spare(struct arena *arena, const struct survey_row *row,
                                  const struct document *document)
{
    if (row->frame == nullptr || document_words_verdict(document->verdict) != VERDICT_PASS) {
        return nullptr;
    }
    bool is_lasting = !survey_comes_and_goes(row->scenario->faults[0].kind);
    for (size_t i = 0; i < row->frame->expectation_count; i++) {
        const struct expectation *bound = &row->frame->expectations[i];
        if ((bound->metric == METRIC_OUTAGE || bound->metric == METRIC_SLOW_REQUESTS ||
             bound->metric == METRIC_RELAPSES ||
             (bound->metric == METRIC_SWITCHOVER && is_lasting)) &&
            exceeds(felt_figure(document, bound->metric), bound)) {
            return arena_printf(arena,
                                "callers felt the fault of a spare, by more than '%s %s' allows",
                                bound->name, bound->limit_text);
        }
    }
    const char *doubt = is_lasting ? doubt_of_relapses(arena, row->frame, document) : nullptr;
    if (doubt != nullptr) {
        return doubt;
    }
    if (!is_lasting || document_worst(document, "switchover").state != DOCUMENT_NEVER) {
        return nullptr;
    }
    if (document_worst(document, "failed_requests").value > 0) {
        return "requests failed and callers did not recover while the fault held, so the budget "
               "would not last through a longer one";
    }
    return document_worst(document, "slow_requests").value >= QUIET_REQUESTS
               ? "callers were slow for as long as the fault of a spare held"
               : nullptr;
}
