/* Was a bound on `outage` kept only because any answer ends it? So reads hide that writes stand
   still, and one address that another is down:

     GET /seats    · · · · · · · · · · · · · · · · · ·
     POST /orders   ·  ├──┼──┼──┼──┼── all wait ──┤ ·       outage 20 ms
                       ├─── 4 s ───┤                        `outage: < 1s` is not proved

   docs/metrics.md, "Downtime". */
#include "core/stats.h"
#include "core/verdict/proof/proof.h"

/* Fewer may have met the few bad moments of a node that mostly answers. */
enum { WAITING_MIN = 5 };

/* The times at which the group got right answers, in order, and then NANOS_NEVER. */
static const int64_t *answers_of(struct arena *scratch, const struct review *review, size_t group)
{
    const struct measurement *measurement = review->measurement;
    int64_t *answers = ARENA_ARRAY(scratch, int64_t, measurement->request_count + 1);
    size_t count = 0;

    for (size_t i = 0; i < measurement->request_count; i++) {
        const struct request_record *record = &measurement->requests[i];
        if (record->success && verdict_is_in_group(&review->scenario->traffic, record, group)) {
            answers[count++] = record->ended;
        }
    }
    stats_sort(answers, count);
    answers[count] = NANOS_NEVER;
    return answers;
}

static bool is_meant_by(const struct review *review, const struct expectation *bound,
                        const struct request_record *record)
{
    return record->disturbance != DISTURBANCE_NONE &&
           verdict_is_upper_bound_on(review, bound, record->disturbance);
}

/* Other harm has a bound of its own, and a figure that misses this one hides nothing. */
static bool has_waited_unbounded(const struct review *review, const struct expectation *bound,
                                 const struct request_record *record)
{
    const struct measurement *measurement = review->measurement;
    const uint32_t judged_in = verdict_judged_in(measurement, record);

    return (record->success || record->cancelled) && !record->unavoidable &&
           is_meant_by(review, bound, record) &&
           !verdict_is_each_wait_bounded(review, judged_in, record->success) &&
           (judged_in == DISTURBANCE_NONE ||
            measurement->disturbances[judged_in].figures[METRIC_OUTAGE].value <= bound->limit);
}

/* Who asks several addresses means each of them, so there any harm counts. */
static bool has_asked_address(const struct review *review, const struct expectation *bound,
                              const struct request_record *record)
{
    return bound->fault == FAULT_NONE || is_meant_by(review, bound, record);
}

/* Returns the longest time in which callers of the group kept coming while none of them got a
   right answer. As for `outage` itself, a late answer to an earlier caller ends it. */
static nanos longest_standstill(const struct review *review, const struct expectation *bound,
                                size_t group)
{
    const bool is_address = scenario_names_nodes(&review->scenario->traffic);
    const bool do_leavers_count = !verdict_was_giving_up_usual(review, group);
    const size_t callers_min = is_address ? 1 : WAITING_MIN;
    struct arena scratch;
    nanos since = 0;
    nanos longest = 0;
    size_t callers = 0;

    arena_init(&scratch, 0);
    const int64_t *first = answers_of(&scratch, review, group);
    const int64_t *next = first;
    for (size_t i = 0; i < review->measurement->request_count; i++) {
        const struct request_record *record = &review->measurement->requests[i];
        if (!verdict_is_in_group(&review->scenario->traffic, record, group)) {
            continue;
        }
        for (; *next <= record->due; next++) {
            callers = 0;
        }
        /* The answers of the warm-up are in no record, so the first wait may be the usual one. */
        const bool is_usual = next == first && record->success && !record->disturbed;
        const bool counts =
            (do_leavers_count || !record->cancelled) &&
            (is_address ? has_asked_address : has_waited_unbounded)(review, bound, record);
        if (callers == 0 ? counts && !is_usual : counts || is_address) {
            since = callers++ == 0 ? record->due : since;
            longest = callers >= callers_min ? nanos_max(longest, record->due - since) : longest;
        }
    }
    arena_done(&scratch);
    return longest;
}

static const char *group_text(const struct review *review, const struct expectation *bound,
                              size_t group)
{
    const nanos time = longest_standstill(review, bound, group);

    if (time <= bound->limit) {
        return nullptr;
    }
    const char *who = arena_printf(
        review->arena, "any answer ends '%s', but no %s got one for %s: callers waited",
        bound->name, verdict_group_name(review, group), verdict_nanos_text(review->arena, time));
    /* Unlike `latency.max`, this has the callers who gave up. */
    return verdict_wait_text(review, who, review->measurement->addresses[0].worst_latency,
                             METRIC_LATENCY_MAX);
}

static const char *address_text(const struct review *review, const struct expectation *bound,
                                size_t address)
{
    const nanos time = longest_standstill(review, bound, address);

    if (time <= bound->limit) {
        return nullptr;
    }
    return arena_printf(review->arena,
                        "an answer from any address ends '%s', but %s at '%s' got no right one for "
                        "%s; bound 'downtime' in its place, which counts for each address",
                        bound->name, verdict_group_name(review, address),
                        review->scenario->traffic.requests[address].node,
                        verdict_nanos_text(review->arena, time));
}

static const char *bound_text(const struct review *review, const struct expectation *bound)
{
    const struct traffic *traffic = &review->scenario->traffic;
    const bool has_addresses = scenario_names_nodes(traffic);
    const char *text = nullptr;

    if (traffic->request_count == 1 ||
        (has_addresses ? verdict_is_known_to_fail(review, bound)
                       : verdict_is_bounded(review, METRIC_DOWNTIME, DISTURBANCE_NONE))) {
        return nullptr;
    }
    for (size_t group = 0; text == nullptr && group < verdict_group_count(traffic); group++) {
        text =
            has_addresses ? address_text(review, bound, group) : group_text(review, bound, group);
    }
    return text;
}

const char *verdict_hidden_outage(const struct review *review)
{
    const char *text = nullptr;

    for (size_t i = 0; text == nullptr && i < review->scenario->expectation_count; i++) {
        const struct expectation *bound = &review->scenario->expectations[i];
        if (bound->metric == METRIC_OUTAGE && verdict_is_upper_bound(bound) &&
            (bound->pooled == POOLED_NONE || bound->pooled == POOLED_MAX)) {
            text = bound_text(review, bound);
        }
    }
    return text;
}
