/* Did callers wait, or streams say nothing, for longer than anybody has patience for, and does no
   expectation bound that?

     one caller    ├────────── 6 s ──────────┤       a caller waited for 6 s

   docs/metrics.md, "When a run may pass". */
#include "core/stats.h"
#include "core/verdict/proof/proof.h"
#include "scenario/rate.h"

/* Nobody was answered for a while if so many requests came due in a row and none was answered. */
static const size_t gap_requests = 10;

struct gaps verdict_find_gaps(const struct review *review)
{
    const struct measurement *measurement = review->measurement;
    int64_t *answers = ARENA_ARRAY(review->arena, int64_t, measurement->request_count + 2);
    struct gaps gaps = {.items =
                            ARENA_ARRAY(review->arena, struct gap, measurement->request_count + 2)};
    size_t count = 0;

    answers[count++] = 0;
    for (size_t i = 0; i < measurement->request_count; i++) {
        const struct request_record *record = &measurement->requests[i];
        if (record->success) {
            answers[count++] = record->ended;
        }
    }
    answers[count++] = measurement->traffic_end;
    stats_sort(answers, count);
    for (size_t i = 1; i < count; i++) {
        if (answers[i] - answers[i - 1] >=
            rate_span(&review->scenario->traffic, answers[i - 1], gap_requests)) {
            gaps.items[gaps.count++] = (struct gap){.from = answers[i - 1], .to = answers[i]};
        }
    }
    return gaps;
}

const char *verdict_wait_text(const struct review *review, const char *who, nanos longest,
                              enum metric metric)
{
    /* The bound has to hold for those, too, who waited longer and are not meant here. */
    nanos bound =
        (nanos_max(longest, review->measurement->metrics[metric].value) / NANOS_PER_S + 1) *
        NANOS_PER_S;

    return arena_printf(review->arena,
                        "%s for %s, and nothing bounds that; if it is allowed, add to expect: "
                        "'%s: < %s'",
                        who, verdict_nanos_text(review->arena, longest), metric_word(metric),
                        verdict_nanos_text(review->arena, bound));
}

/* A bound on `outage` is one on how long a caller waited if nobody was answered for most of that
   time. While others are answered no outage grows, however long somebody hangs. */
static bool waited_in_bounded_outage(const struct review *review, const struct gaps *gaps,
                                     const struct request_record *record)
{
    for (size_t i = 0; i < gaps->count; i++) {
        nanos from = nanos_max(gaps->items[i].from, record->due);
        nanos to = nanos_min(nanos_min(gaps->items[i].to, record->ended),
                             review->measurement->traffic_end);
        if (to - from > (record->ended - record->due) / 2) {
            return verdict_is_bounded(review, METRIC_OUTAGE, record->disturbance);
        }
    }
    return false;
}

/* The figures of a disturbance leave out what was unavoidable, so they are no bound on that. */
static const char *waiting_text(const struct review *review)
{
    const struct measurement *measurement = review->measurement;
    struct gaps gaps = {.items = nullptr};
    nanos longest = 0;
    bool has_ended = true;

    for (size_t i = 0; i < measurement->request_count; i++) {
        const struct request_record *record = &measurement->requests[i];
        nanos wait = record->ended - record->due;
        uint32_t counted_in =
            record->unavoidable ? DISTURBANCE_NONE : verdict_judged_in(measurement, record);
        if (wait <= VERDICT_PATIENCE_NS || wait <= longest ||
            verdict_is_waiting_bounded(review, counted_in, record->success)) {
            continue;
        }
        if (gaps.items == nullptr) {
            gaps = verdict_find_gaps(review);
        }
        longest = waited_in_bounded_outage(review, &gaps, record) ? longest : wait;
        has_ended = longest == wait ? record->outcome != OUTCOME_UNFINISHED : has_ended;
    }
    if (!has_ended) {
        return arena_printf(review->arena,
                            "a caller waited for %s and still did when the run ended, which no "
                            "bound can allow; give "
                            "the client a time limit, or end the fault ('for')",
                            verdict_nanos_text(review->arena, longest));
    }
    return longest == 0 ? nullptr
                        : verdict_wait_text(review, "a caller waited", longest, METRIC_LATENCY_MAX);
}

/* Does a figure that counts tell of that gap? A recovery may begin a moment after it. */
static bool is_judged_gap(const struct review *review, const struct expectation *bound,
                          const struct gap *gap)
{
    for (uint32_t i = 0; i < review->measurement->disturbance_count; i++) {
        const struct disturbance *disturbance = &review->measurement->disturbances[i];
        struct figure outage = disturbance->figures[METRIC_OUTAGE];
        if (disturbance->was_active && outage.state == FIGURE_VALUE &&
            outage.value >= gap->to - gap->from && disturbance->end >= gap->from &&
            disturbance->onset <= gap->to + QUIET_NS &&
            verdict_is_upper_bound_on(review, bound, i)) {
            return true;
        }
    }
    return false;
}

/* A bound at a fault speaks until another one comes that changes anything. Returns how much of the
   gap lies in such a time. */
static nanos meant_part(const struct review *review, const struct expectation *bound,
                        struct gap gap)
{
    const struct measurement *measurement = review->measurement;
    nanos since = NANOS_NEVER;

    if (bound->fault == FAULT_NONE) {
        /* Until the first answer that counts, those of a long enough warm-up came. */
        nanos covered = nanos_min(measurement->first_fault, review->scenario->warmup);
        return gap.from == 0 && gap.to <= covered ? 0 : gap.to - gap.from;
    }
    for (size_t i = 0; i < measurement->fault_count; i++) {
        const struct fault_record *record = &measurement->faults[i];
        since = record->fault == bound->fault && record->applied < gap.to ? record->applied : since;
    }
    for (size_t i = 0; i < measurement->fault_count; i++) {
        const struct fault_record *other = &measurement->faults[i];
        if (other->fault != bound->fault && other->applied > since && !other->is_bystander) {
            gap.to = nanos_min(gap.to, other->applied);
        }
    }
    return since == NANOS_NEVER ? 0 : gap.to - nanos_max(gap.from, since);
}

/* Who bounds `outage` means every outage: also one that dark time swallowed, or that came after a
   fault was over. */
static const char *unjudged_outage_text(const struct review *review)
{
    struct gaps gaps = {.items = nullptr};

    for (size_t i = 0; i < review->scenario->expectation_count; i++) {
        const struct expectation *bound = &review->scenario->expectations[i];
        bool is_upper =
            bound->comparison == COMPARISON_LESS || bound->comparison == COMPARISON_AT_MOST;
        if (bound->metric != METRIC_OUTAGE || !is_upper ||
            (bound->pooled != POOLED_NONE && bound->pooled != POOLED_MAX)) {
            continue;
        }
        gaps = gaps.items == nullptr ? verdict_find_gaps(review) : gaps;
        for (size_t k = 0; k < gaps.count; k++) {
            const struct gap *gap = &gaps.items[k];
            if (meant_part(review, bound, *gap) > bound->limit &&
                !is_judged_gap(review, bound, gap)) {
                return arena_printf(
                    review->arena,
                    "from %s on nobody was answered for %s, and '%s' leaves that out, as no "
                    "disturbance that counts has it; 'downtime' in its place counts the whole run",
                    verdict_nanos_text(review->arena, gap->from),
                    verdict_nanos_text(review->arena, gap->to - gap->from), bound->name);
            }
        }
    }
    return nullptr;
}

nanos verdict_longest_interval(const struct scenario *scenario)
{
    nanos longest = 0;

    for (size_t i = 0; i < scenario->traffic.stream_count; i++) {
        longest = nanos_max(longest, scenario->traffic.streams[i].interval);
    }
    return longest;
}

static bool is_each_phase_bounded(const struct review *review)
{
    const struct measurement *measurement = review->measurement;

    for (size_t i = 0; i < measurement->fault_count; i++) {
        const struct fault_record *phase = &measurement->faults[i];
        if ((review->scenario->faults[phase->fault].kind == FAULT_FLAP ||
             measure_series_of(review->scenario, measurement, phase) != phase->fault) &&
            phase->disturbance != DISTURBANCE_NONE &&
            !verdict_is_bounded(review, METRIC_SWITCHOVER, phase->disturbance) &&
            !verdict_is_bounded(review, METRIC_STREAM_SWITCHOVER, phase->disturbance)) {
            return false;
        }
    }
    return true;
}

/* A silence that the end of the run cut may have been longer than it was seen to be. */
static const char *silence_text(const struct review *review)
{
    const struct measurement *measurement = review->measurement;
    struct figure gap = measurement->metrics[METRIC_STREAM_GAP];
    nanos patience = VERDICT_PATIENCE_NS + verdict_longest_interval(review->scenario);
    bool is_long = gap.state == FIGURE_VALUE && gap.value > patience;

    if (verdict_is_bounded(review, METRIC_STREAM_GAP, DISTURBANCE_NONE)) {
        return nullptr;
    }
    if (is_long) {
        return verdict_wait_text(review, "a stream was silent", gap.value, METRIC_STREAM_GAP);
    }
    nanos in_all = nanos_max(measurement->streams.flapped_dark,
                             is_each_phase_bounded(review) ? 0 : measurement->streams.flapped);
    if (in_all > VERDICT_PATIENCE_NS) {
        const char *who =
            arena_printf(review->arena, "a stream was silent for %s in all, and at a stretch",
                         verdict_nanos_text(review->arena, in_all));
        return verdict_wait_text(review, who, gap.value, METRIC_STREAM_GAP);
    }
    return measurement->silent_at_end == 0
               ? nullptr
               : arena_printf(
                     review->arena,
                     "a stream had been silent for %s when the run ended, and nothing "
                     "bounds that; a longer 'duration' tells for how long, and 'stream_gap: "
                     "< %s' in expect whether that is good enough",
                     verdict_nanos_text(review->arena, measurement->silent_at_end),
                     verdict_nanos_text(review->arena, patience / NANOS_PER_S * NANOS_PER_S));
}

const char *verdict_hidden_wait(const struct review *review)
{
    const char *text = waiting_text(review);

    text = text != nullptr ? text : verdict_slow_stretch(review);
    text = text != nullptr ? text : unjudged_outage_text(review);
    text = text != nullptr ? text : silence_text(review);
    return text != nullptr ? text : verdict_poor_events(review);
}
