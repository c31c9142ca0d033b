/* Was a bound on `downtime` kept only because those who were hurt are few? Each request
   stands for the time until the next one of any entry, so a rare one weighs little, however long it
   suffers:

     GET /seats    · · · · · · · · · · · · · · · · · ·
     POST /login    x      x      x      x      x        downtime 500 ms
                    ├──────────── 4 s ──────────┤        `downtime: < 1s` is not proved

   docs/metrics.md, "Downtime". */
#include "core/verdict/proof/proof.h"

/* Fewer may have met the few bad moments of a node that mostly answers. */
enum { ROW_MIN = 5 };
/* So many times the share of all callers is no accident, if it is that of ten or more. */
enum { SHARE_FACTOR = 5 };

/* Requests of one group that got no right answer or were slow, without a good one between them. */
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
    return !verdict_allows_lasting_harm(review) &&
           !verdict_is_bounded(review, METRIC_SUCCESS_RATIO, DISTURBANCE_NONE) &&
           !verdict_is_bounded(review, record->answered_4xx ? METRIC_ANSWERED_4XX : count,
                               judged_in);
}

/* Then it may get a 4xx whatever happens. */
static bool was_refused_before_faults(const struct review *review, size_t group)
{
    for (size_t i = 0; i < review->measurement->request_count; i++) {
        const struct request_record *record = &review->measurement->requests[i];
        if (record->answered_4xx && record->ended < review->measurement->first_fault &&
            verdict_is_in_group(&review->scenario->traffic, record, group)) {
            return true;
        }
    }
    return false;
}

/* Returns the last part of that time in which no write was taken; it may be empty. The first one
   may still have gone to the old node; after such a one it takes two. */
static struct interval untaken_in(const struct review *review, size_t group, struct interval held,
                                  bool is_4xx_new)
{
    const struct measurement *measurement = review->measurement;
    struct row row = {.from = held.from};
    bool was_any_taken = false;

    for (size_t i = measure_requests_first_due(measurement, held.from);
         i < measurement->request_count && measurement->requests[i].due < held.to; i++) {
        const struct request_record *record = &measurement->requests[i];
        if (!verdict_is_in_group(&review->scenario->traffic, record, group) || record->cancelled) {
            continue;
        }
        bool is_unserved = record->failed || (record->answered_4xx && is_4xx_new);
        if (!is_unserved && record->ended < held.to) {
            was_any_taken = true;
            row.count = 0;
        } else if (is_unserved && is_left_to_downtime(review, record)) {
            row.from = row.count++ == 0 && was_any_taken ? record->due : row.from;
        }
    }
    nanos until = nanos_min(held.to, measurement->traffic_end);
    return (struct interval){row.count >= (was_any_taken ? 2U : 1U) ? row.from : until, until};
}

/* If no write under a fault was taken, however few came, they stand for all of its time. */
static const char *untaken_writes_text(const struct review *review, const struct expectation *bound,
                                       size_t group)
{
    const struct measurement *measurement = review->measurement;
    bool is_4xx_new = !was_refused_before_faults(review, group);
    nanos counted_until = 0;
    nanos time = 0;

    for (size_t i = 0; i < measurement->fault_count; i++) {
        const struct fault_record *fault = &measurement->faults[i];
        const struct interval held = {fault->onset, fault->cleared};
        const struct interval acted = {fault->onset, verdict_acted_until(fault)};
        struct interval untaken = untaken_in(review, group, held, is_4xx_new);
        /* A write of an operation's `settle` does not speak for the time of its programs. */
        if (untaken.to <= untaken.from) {
            untaken = untaken_in(review, group, acted, is_4xx_new);
        }
        nanos since = nanos_max(untaken.from, counted_until);
        if (untaken.to > since) {
            time += untaken.to - since;
            counted_until = untaken.to;
        }
    }
    if (time <= bound->limit) {
        return nullptr;
    }
    return arena_printf(review->arena,
                        "none of the few writes was taken that came in %s of faults, so '%s' is "
                        "not proved for them; raise their 'weight', or the rate",
                        verdict_nanos_text(review->arena, time), bound->name);
}

/* Returns all rows of the group laid end to end, from time 0 on. */
static struct row all_rows(const struct review *review, size_t group)
{
    struct row all = {.count = 0};
    struct row row = {.count = 0};
    bool was_served = false;
    bool was_refused = was_refused_before_faults(review, group);

    for (size_t i = 0; i < review->measurement->request_count; i++) {
        const struct request_record *record = &review->measurement->requests[i];
        if (!verdict_is_in_group(&review->scenario->traffic, record, group) || record->cancelled) {
            continue;
        }
        was_served |= record->success;
        if (!is_left_to_downtime(review, record) ||
            (record->answered_4xx && was_refused && !was_served && !record->disturbed)) {
            row = (struct row){.count = 0};
            continue;
        }
        row.from = row.count++ == 0 ? record->due : row.from;
        row.has_failures |= record->failed || !record->disturbed; /* A slow 4xx is told as slow. */
        if (row.count >= ROW_MIN) {
            all.to += record->due - row.from;
            all.has_failures |= row.has_failures;
            row.from = record->due;
        }
    }
    return all;
}

/* Returns the downtime that failures since the first fault make for the group alone, in a row or
   not; 0 unless it is plainly more than that of all. */
static nanos own_downtime(const struct review *review, size_t group)
{
    const struct measurement *measurement = review->measurement;
    struct row failed = {.count = 0};
    int64_t all = 0;

    for (size_t i = 0; i < measurement->request_count; i++) {
        const struct request_record *record = &measurement->requests[i];
        if (!verdict_is_in_group(&review->scenario->traffic, record, group)) {
            continue;
        }
        all++;
        if (record->failed && record->ended >= measurement->first_fault &&
            is_left_to_downtime(review, record)) {
            failed.from = failed.count++ == 0 ? record->due : failed.from;
            failed.to = record->due;
        }
    }
    if (failed.count < QUIET_REQUESTS) {
        return 0;
    }
    nanos own =
        nanos_min(measurement->traffic_end / all * (int64_t)failed.count, failed.to - failed.from);
    return own / SHARE_FACTOR >= measurement->metrics[METRIC_DOWNTIME].value ? own : 0;
}

static const char *entry_text(const struct review *review, const struct expectation *bound)
{
    const struct measurement *measurement = review->measurement;
    const struct traffic *traffic = &review->scenario->traffic;

    /* The only entry of a mix, or the only instance of a client, is diluted by no other. */
    size_t instances = review->scenario->client.instances;
    size_t groups = verdict_group_count(traffic) + (instances > 1 ? instances : 0);
    for (size_t group = traffic->request_count == 1 ? 1 : 0; group < groups; group++) {
        struct row row = all_rows(review, group);
        if (row.to - row.from > bound->limit && !row.has_failures) {
            const char *who = arena_printf(
                review->arena,
                "'%s' counts only their share, but every %s was slow for %s, and callers waited",
                bound->name, verdict_group_name(review, group),
                verdict_nanos_text(review->arena, row.to - row.from));
            return verdict_wait_text(review, who, measurement->metrics[METRIC_LATENCY_MAX].value,
                                     METRIC_LATENCY_MAX);
        }
        bool is_row = row.to - row.from > bound->limit;
        nanos down = is_row ? row.to - row.from : own_downtime(review, group);
        if (down > bound->limit) {
            return arena_printf(
                review->arena,
                "no %s got a right answer in time for %s%s, which '%s' counts only by their share "
                "of the requests; if that is allowed, add to expect: 'success_ratio: \">= "
                "%lld%%\"'",
                verdict_group_name(review, group), verdict_nanos_text(review->arena, down),
                is_row ? "" : " in all", bound->name,
                (long long)(measurement->metrics[METRIC_SUCCESSES].value * 100 /
                            (int64_t)measurement->request_count));
        }
        const char *text = verdict_is_group_of_writes(traffic, group)
                               ? untaken_writes_text(review, bound, group)
                               : nullptr;
        if (text != nullptr) {
            return text;
        }
    }
    return nullptr;
}

const char *verdict_diluted_downtime(const struct review *review)
{
    const char *text = nullptr;

    for (size_t i = 0; text == nullptr && i < review->scenario->expectation_count; i++) {
        const struct expectation *bound = &review->scenario->expectations[i];
        if (bound->metric == METRIC_DOWNTIME && verdict_is_upper_bound(bound) &&
            bound->pooled != POOLED_MIN && bound->pooled != POOLED_P50) {
            text = entry_text(review, bound);
        }
    }
    return text;
}
