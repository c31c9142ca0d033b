/* A comparison in words: cells of its table, and the sentence that sums it up. */
#include "report/compare/changes_words.h"

#include "report/document/words.h"
#include "report/words/texts.h"

#include <math.h>

#define SMALLEST_P 0.0001

const char *changes_words_metric(enum archive_metric metric)
{
    static const char *const words[] = {
        [ARCHIVE_SWITCHOVER] = TEXT_SWITCHOVER,       [ARCHIVE_OUTAGE] = TEXT_OUTAGE,
        [ARCHIVE_WORST_LATENCY] = TEXT_WORST_LATENCY, [ARCHIVE_FAILED_REQUESTS] = TEXT_FAILED,
        [ARCHIVE_SUCCESS_RATIO] = TEXT_SUCCESS_RATIO,
    };

    return archive_is_occasional(metric) ? archive_metric_word(metric) : words[metric];
}

/* ---- Cells ---- */

static const char *value_text(struct arena *arena, enum archive_metric metric, double value)
{
    bool never = isinf(value);

    return document_words_figure(
        arena,
        archive_metric_word(metric == ARCHIVE_UNRECOVERED ? ARCHIVE_FAILED_REQUESTS : metric),
        (struct document_figure){.value = never ? 0 : value,
                                 .state = never ? DOCUMENT_NEVER : DOCUMENT_VALUE});
}

/* Of what is mostly one number the mean says more than an interval. */
static const char *mean_text(struct arena *arena, struct sample sample, double median)
{
    double mean = sample_mean(sample);

    return fabs(mean - median) < 1e-9 ? "" : arena_printf(arena, TEXT_MEAN, mean);
}

static const char *interval_text(struct arena *arena, struct sample sample, double median,
                                 bool plain)
{
    struct sample_interval interval = sample_median_interval(sample);
    const char *sign = plain ? "+-" : "±";

    if (!interval.known || isinf(median) || !(median > 0)) {
        return "";
    }
    if (isinf(interval.high)) {
        return " .. " TEXT_NEVER;
    }
    double reach = fmax(interval.high - median, median - interval.low);
    return arena_printf(arena, " %s %.0f%%", sign, 100 * reach / median);
}

const char *changes_words_side(struct arena *arena, enum archive_metric metric,
                               const struct changes_side *side, bool plain)
{
    if (side->sample.count == 0) {
        return TEXT_NOT_MEASURED;
    }
    double median = sample_median(side->sample);
    return arena_printf(arena, "%s%s", value_text(arena, metric, median),
                        archive_is_time(metric) ? interval_text(arena, side->sample, median, plain)
                                                : mean_text(arena, side->sample, median));
}

/* Where base is 0, or the figure itself a ratio, parts of it would say nothing. */
static const char *shift_text(struct arena *arena, const struct changes_row *row)
{
    const struct compare_answer *answer = &row->answer;

    if (isinf(answer->shift)) {
        return answer->shift > 0 ? TEXT_NEVER : TEXT_RECOVERS;
    }
    if (row->metric == ARCHIVE_SUCCESS_RATIO || isinf(answer->change)) {
        return archive_is_time(row->metric) ? arena_printf(arena, "%+.1f ms", answer->shift)
                                            : arena_printf(arena, "%+.4g", answer->shift);
    }
    return arena_printf(arena, "%+.1f%%", 100 * answer->change);
}

const char *changes_words_change(struct arena *arena, const struct changes_row *row)
{
    const struct compare_answer *answer = &row->answer;

    switch (answer->outcome) {
    case COMPARE_ABSENT:
        return "";
    case COMPARE_SAME:
        if (answer->too_small) {
            break;
        }
        return answer->tested ? "~" : "=";
    case COMPARE_TOO_FEW:
        return "?";
    case COMPARE_WORSE:
    case COMPARE_BETTER:
        break;
    }
    return shift_text(arena, row);
}

const char *changes_words_p(struct arena *arena, const struct compare_answer *answer)
{
    if (!answer->tested || answer->outcome == COMPARE_TOO_FEW) {
        return "-";
    }
    if (answer->holm < SMALLEST_P) {
        return "<0.0001";
    }
    return arena_printf(arena, answer->holm < 0.01 ? "%.4f" : "%.3f", answer->holm);
}

const char *changes_words_counts(struct arena *arena, const struct changes_row *row)
{
    return arena_printf(arena, "%zu+%zu", row->base.sample.count, row->head.sample.count);
}

static bool is_blind(const struct compare_answer *answer, double threshold)
{
    return answer->outcome == COMPARE_SAME && answer->detectable > threshold;
}

const char *changes_words_outcome(struct arena *arena, const struct compare_answer *answer,
                                  double threshold)
{
    switch (answer->outcome) {
    case COMPARE_ABSENT:
        return TEXT_LEFT_OUT;
    case COMPARE_SAME:
        if (is_blind(answer, threshold)) {
            return arena_printf(arena, TEXT_FINDS_FROM, 100 * answer->detectable);
        }
        return answer->too_small ? TEXT_SMALL : "";
    case COMPARE_WORSE:
        return TEXT_WORSE;
    case COMPARE_BETTER:
        return TEXT_BETTER;
    case COMPARE_TOO_FEW:
        return TEXT_TOO_FEW;
    }
    return "";
}

/* ---- Sentences ---- */

const char *changes_words_verdict(struct arena *arena, const struct changes *changes)
{
    const struct compare_total *total = &changes->total;
    const char *better = "";

    if (total->better > 0) {
        better = arena_printf(arena, TEXT_SOME_BETTER, total->better);
    }
    if (total->worse > 0) {
        return arena_printf(arena, TEXT_SOME_WORSE, total->worse, TEXT_PLURAL(total->worse),
                            better);
    }
    if (changes->compared == 0) {
        return TEXT_NOTHING_TO_COMPARE;
    }
    if (total->too_few > 0) {
        return arena_printf(arena, TEXT_TOO_FEW_RUNS, total->too_few, TEXT_PLURAL(total->too_few),
                            better);
    }
    if (changes->unusable > 0) {
        return arena_printf(arena, TEXT_NO_RUN_COUNTS, changes->unusable,
                            TEXT_PLURAL(changes->unusable), better);
    }
    if (changes->has_death) {
        return arena_printf(arena, TEXT_DIED_IN_HEAD, better);
    }
    if (changes->lacks_worst_runs) {
        return arena_printf(arena, TEXT_STUCK_IN_HEAD, better);
    }
    if (changes->is_unproved) {
        return arena_printf(arena, TEXT_UNPROVED_IN_HEAD, better);
    }
    if (changes->new_damage != nullptr) {
        return arena_printf(arena, TEXT_DAMAGE_IN_HEAD, changes->new_damage, better);
    }
    if (changes->is_untried) {
        return arena_printf(arena, TEXT_UNTRIED_IN_HEAD, better);
    }
    return arena_printf(arena, TEXT_NOTHING_WORSE, better);
}

const char *changes_words_method(struct arena *arena, const struct changes *changes)
{
    size_t family = changes->total.family;

    if (family == 0) {
        return nullptr;
    }
    return arena_printf(arena, TEXT_FIGURES_TESTED, family, TEXT_PLURAL(family),
                        family == 1 ? "" : TEXT_TOGETHER);
}

const char *changes_words_limits(struct arena *arena, const struct changes *changes)
{
    return arena_printf(arena, TEXT_THRESHOLD, 100 * changes->threshold);
}

const char *changes_words_needed(struct arena *arena, const struct changes *changes)
{
    size_t runs = changes->total.runs_needed;

    if (runs == 0) {
        return nullptr;
    }
    return arena_printf(arena, TEXT_RUNS_NEEDED, runs, runs);
}

const char *changes_words_scatter(const struct changes *changes)
{
    for (size_t i = 0; i < changes->count; i++) {
        const struct changes_scenario *scenario = &changes->scenarios[i];
        for (size_t k = 0; k < scenario->row_count; k++) {
            if (is_blind(&scenario->rows[k].answer, changes->threshold)) {
                return TEXT_WIDE_SCATTER;
            }
        }
    }
    return nullptr;
}
