/* Was a bound on `downtime` or `outage` kept only because those who were hurt are few? Each request
   stands for the time until the next one of any entry, so a rare one weighs little, however long it
   suffers:

     GET /seats    · · · · · · · · · · · · · · · · · ·
     POST /login    x      x      x      x      x        downtime 500 ms
                    ├──────────── 4 s ──────────┤        `downtime: < 1s` is not proved

   docs/metrics.md, "Downtime". */
#include "core/verdict/parts.h"

/* Fewer may have met the few bad moments of a node that mostly answers. */
enum { ROW_MIN = 5 };

/* Requests of one entry that got no right answer or were slow, without a good one between them. */
struct row {
    size_t count;
    nanos from;
    nanos to;
    bool has_failures;
};

/* Was that caller hurt in a way that only `downtime` counts? */
static bool is_left_to_downtime(const struct review *review, const struct request_record *record)
{
    uint32_t judged_in =
        record->unavoidable ? DISTURBANCE_NONE : verdict_judged_in(review->measurement, record);

    if (record->disturbed && !record->failed &&
        !verdict_is_each_wait_bounded(review, judged_in, record->success)) {
        return true;
    }
    if (record->success) {
        return false;
    }
    enum metric count = record->unavoidable ? METRIC_UNAVOIDABLE : METRIC_FAILED_REQUESTS;
    return !verdict_is_bounded(review, METRIC_SUCCESSES, DISTURBANCE_NONE) &&
           !verdict_is_bounded(review, METRIC_SUCCESS_RATIO, DISTURBANCE_NONE) &&
           !verdict_is_bounded(review, record->answered_4xx ? METRIC_ANSWERED_4XX : count,
                               judged_in);
}

static struct row longest_row(const struct review *review, size_t mix)
{
    struct row longest = {.count = 0};
    struct row row = {.count = 0};
    bool was_served = false;
    bool was_refused = false; /* before the first fault: it may get a 4xx whatever happens */

    for (size_t i = 0; i < review->measurement->request_count; i++) {
        const struct request_record *record = &review->measurement->requests[i];
        if (record->mix != mix || record->cancelled) {
            continue;
        }
        was_served |= record->success;
        was_refused |= record->answered_4xx && record->ended < review->measurement->first_fault;
        if (!is_left_to_downtime(review, record) ||
            (record->answered_4xx && was_refused && !was_served && !record->disturbed)) {
            row = (struct row){.count = 0};
            continue;
        }
        row.from = row.count++ == 0 ? record->due : row.from;
        row.to = record->due;
        row.has_failures |= record->failed || !record->disturbed; /* A slow 4xx is told as slow. */
        if (row.count >= ROW_MIN && row.to - row.from > longest.to - longest.from) {
            longest = row;
        }
    }
    return longest;
}

static const char *entry_text(const struct review *review, const struct expectation *bound)
{
    const struct measurement *measurement = review->measurement;
    const struct traffic *traffic = &review->scenario->traffic;

    for (size_t mix = 0; mix < traffic->request_count; mix++) {
        struct row row = longest_row(review, mix);
        if (row.to - row.from > bound->limit && !row.has_failures) {
            const char *who = arena_printf(
                review->arena,
                "'%s' counts only their share, but every %s %s was slow for %s, and callers waited",
                bound->name, http_method_word(traffic->requests[mix].method),
                traffic->requests[mix].path, verdict_nanos_text(review->arena, row.to - row.from));
            return verdict_wait_text(review, who, measurement->metrics[METRIC_LATENCY_MAX].value,
                                     METRIC_LATENCY_MAX);
        }
        if (row.to - row.from > bound->limit) {
            return arena_printf(
                review->arena,
                "no %s %s got a right answer in time for %s, which '%s' counts only by their share "
                "of the requests; if that is allowed, add to expect: 'success_ratio: \">= "
                "%lld%%\"'",
                http_method_word(traffic->requests[mix].method), traffic->requests[mix].path,
                verdict_nanos_text(review->arena, row.to - row.from), bound->name,
                (long long)(measurement->metrics[METRIC_SUCCESSES].value * 100 /
                            (int64_t)measurement->request_count));
        }
    }
    return NULL;
}

/* Any answer ends an `outage`, so reads hide that writes stand still. Returns the longest time in
   which callers of the entry kept coming while none of them was answered. */
static nanos longest_standstill(const struct review *review, const struct expectation *bound,
                                size_t mix)
{
    struct row row = {.count = 0};
    nanos longest = 0;

    for (size_t i = 0; i < review->measurement->request_count; i++) {
        const struct request_record *record = &review->measurement->requests[i];
        if (record->mix != mix || !record->success) {
            continue;
        }
        if (!is_left_to_downtime(review, record) || record->disturbance == DISTURBANCE_NONE ||
            !verdict_is_upper_bound_on(review, bound, record->disturbance)) {
            row.count = 0;
            continue;
        }
        if (row.count == 0 || record->due >= row.to) {
            row = (struct row){.from = record->due, .to = record->ended};
        }
        row.to = nanos_min(row.to, record->ended);
        if (++row.count >= ROW_MIN) {
            longest = nanos_max(longest, record->due - row.from);
        }
    }
    return longest;
}

static const char *standstill_text(const struct review *review, const struct expectation *bound)
{
    const struct traffic *traffic = &review->scenario->traffic;

    for (size_t mix = 0; mix < traffic->request_count; mix++) {
        nanos time = longest_standstill(review, bound, mix);
        if (time > bound->limit) {
            const char *who = arena_printf(
                review->arena, "any answer ends '%s', but no %s %s got one for %s: callers waited",
                bound->name, http_method_word(traffic->requests[mix].method),
                traffic->requests[mix].path, verdict_nanos_text(review->arena, time));
            return verdict_wait_text(review, who,
                                     review->measurement->metrics[METRIC_LATENCY_MAX].value,
                                     METRIC_LATENCY_MAX);
        }
    }
    return NULL;
}

const char *verdict_rare_entry(const struct review *review)
{
    const char *text = NULL;

    if (review->scenario->traffic.request_count < 2) {
        return NULL;
    }
    for (size_t i = 0; text == NULL && i < review->scenario->expectation_count; i++) {
        const struct expectation *bound = &review->scenario->expectations[i];
        if (bound->metric == METRIC_DOWNTIME && verdict_is_upper_bound(bound) &&
            bound->pooled != POOLED_MIN && bound->pooled != POOLED_P50) {
            text = entry_text(review, bound);
        } else if (bound->metric == METRIC_OUTAGE && verdict_is_upper_bound(bound) &&
                   (bound->pooled == POOLED_NONE || bound->pooled == POOLED_MAX) &&
                   !verdict_is_bounded(review, METRIC_DOWNTIME, DISTURBANCE_NONE)) {
            text = standstill_text(review, bound);
        }
    }
    return text;
}
