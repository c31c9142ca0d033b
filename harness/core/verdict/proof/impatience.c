/* Was a bound on time kept only because callers gave up? */
#include "core/verdict/proof/proof.h"
#include "scenario/rate.h"

/* So many requests are looked at, so that ten give up even if only one node of three is bad. */
#define LATE_REQUESTS 40

/* A short past makes almost any share likely. But if nobody in it waited until `cancel.after`, it
   excuses only one caller in so many. */
#define UNPRECEDENTED_ONE_IN 10

/* A long run has many stretches of so many requests. Where some callers have always given up,
   chance triples a small share in one of these, but none to so many. */
#define BURST_REQUESTS 100
#define BURST_MIN      30

struct giving_up {
    uint64_t requests, cancelled;
    bool has_precedent; /* of the past: somebody waited until `cancel.after` */
};

static struct giving_up tally_past(const struct review *review, size_t group)
{
    const struct measurement *measurement = review->measurement;
    struct giving_up past = {.requests = 0};

    for (size_t i = 0; i < measurement->request_count; i++) {
        const struct request_record *record = &measurement->requests[i];
        if (record->ended < measurement->usual_until &&
            verdict_is_in_group(&review->scenario->traffic, record, group)) {
            past.requests++;
            past.cancelled += record->cancelled;
            past.has_precedent |=
                record->ended - record->due >= review->scenario->traffic.cancel_after;
        }
    }
    return past;
}

bool verdict_was_giving_up_usual(const struct review *review, size_t group)
{
    return tally_past(review, group).cancelled > 0;
}

static bool has_risen(struct giving_up past, struct giving_up now)
{
    return now.cancelled >= QUIET_REQUESTS &&
           (now.cancelled * past.requests > 3 * (past.cancelled + 3) * now.requests ||
            (!past.has_precedent && now.cancelled * UNPRECEDENTED_ONE_IN > now.requests));
}

uint64_t verdict_gave_up_more(const struct review *review, nanos from, nanos to)
{
    const struct measurement *measurement = review->measurement;
    struct giving_up now = {.requests = 0};

    for (size_t i = 0; i < measurement->request_count; i++) {
        const struct request_record *record = &measurement->requests[i];
        if (record->ended >= measurement->usual_until && record->due >= from && record->due < to) {
            now.requests++;
            now.cancelled += record->cancelled;
        }
    }
    return has_risen(tally_past(review, VERDICT_EVERYBODY), now) ? now.cancelled : 0;
}

uint64_t verdict_gave_up_in_a_burst(const struct review *review)
{
    const struct measurement *measurement = review->measurement;
    const size_t first = measure_requests_first_due(measurement, measurement->usual_until);
    const struct giving_up past = tally_past(review, VERDICT_EVERYBODY);
    struct giving_up window = {.requests = BURST_REQUESTS};
    uint64_t all = 0;
    size_t row = 0;
    bool is_burst = false;

    for (size_t i = first; i < measurement->request_count; i++) {
        const bool is_gone = measurement->requests[i].cancelled;
        all += is_gone;
        row = is_gone ? row + 1 : 0;
        window.cancelled += is_gone;
        window.cancelled -=
            i >= first + BURST_REQUESTS && measurement->requests[i - BURST_REQUESTS].cancelled;
        is_burst |= past.has_precedent ? has_risen(past, window) && window.cancelled >= BURST_MIN
                                       : has_risen(past, window) || row >= VERDICT_CALLERS_MIN;
    }
    return is_burst ? all : 0;
}

/* Callers who give up soon are no `downtime`, also while nobody at all is answered, or behind a
   caller who waited in vain, or one after the other where nobody used to, or after a wait that
   nobody used to have. Returns the downtime of that address with them. */
static nanos downtime_with_leavers(const struct review *review, struct gaps gaps, size_t address)
{
    const struct measurement *measurement = review->measurement;
    const struct traffic *traffic = &review->scenario->traffic;
    const size_t addresses = scenario_addresses(traffic);
    const size_t group = addresses > 1 ? address : VERDICT_EVERYBODY;
    const struct giving_up past = tally_past(review, group);
    const bool is_wait_new = past.requests > 0 && !past.has_precedent;
    nanos down = measurement->addresses[address].downtime;
    bool was_last_down = false;
    bool has_last_left = false;

    for (size_t i = 0, gap = 0; i < measurement->request_count; i++) {
        const struct request_record *record = &measurement->requests[i];
        bool is_slow = record->ended - record->due > traffic->slow;
        if (!verdict_is_in_group(traffic, record, group)) {
            continue;
        }
        bool is_new_row = has_last_left && past.cancelled == 0;
        has_last_left = record->cancelled;
        if (!record->cancelled || is_slow) {
            was_last_down = is_slow || record->failed;
            continue;
        }
        while (gap < gaps.count && gaps.items[gap].to <= record->ended) {
            gap++;
        }
        if (was_last_down || is_new_row || is_wait_new ||
            (gap < gaps.count && gaps.items[gap].from < record->due)) {
            down += rate_span(traffic, record->due, addresses);
        }
    }
    return down;
}

static const char *downtime_text(const struct review *review)
{
    const struct measurement *measurement = review->measurement;
    const struct gaps gaps = verdict_find_gaps(review);
    nanos down = 0;

    for (size_t i = 0; i < scenario_addresses(&review->scenario->traffic); i++) {
        down = nanos_max(down, downtime_with_leavers(review, gaps, i));
    }
    for (size_t i = 0; i < review->scenario->expectation_count; i++) {
        const struct expectation *bound = &review->scenario->expectations[i];
        if (bound->metric == METRIC_DOWNTIME && verdict_is_upper_bound(bound) &&
            down > bound->limit && down > measurement->metrics[METRIC_DOWNTIME].value) {
            return arena_printf(
                review->arena,
                "'%s' leaves out callers who gave up before they were slow, and "
                "would be %s with them; to count them, set 'traffic.slow' below the time after "
                "which they do",
                bound->name, verdict_nanos_text(review->arena, down));
        }
    }
    return nullptr;
}

/* Nor are they disturbed, so a stretch is quiet as soon as ten others have been served in it. */
static const char *switchover_text(const struct review *review, uint32_t index)
{
    const struct scenario *scenario = review->scenario;
    const struct disturbance *disturbance = &review->measurement->disturbances[index];

    for (size_t i = 0; disturbance->was_active && i < scenario->expectation_count; i++) {
        const struct expectation *bound = &scenario->expectations[i];
        struct figure figure = disturbance->figures[METRIC_SWITCHOVER];
        if (bound->metric != METRIC_SWITCHOVER ||
            !verdict_is_upper_bound_on(review, bound, index) || figure.state != FIGURE_VALUE ||
            figure.value > bound->limit) {
            continue;
        }
        nanos from = nanos_min(nanos_add(disturbance->onset, bound->limit), disturbance->end);
        nanos to = from + nanos_max(QUIET_NS, rate_span(&scenario->traffic, from, LATE_REQUESTS));
        if (verdict_gave_up_more(review, from, nanos_min(to, disturbance->end)) > 0) {
            return arena_printf(
                review->arena,
                "'%s' leaves out callers who gave up before they were slow, and many "
                "still did when its time was over; to count them, set 'traffic.slow' below the "
                "time after which they do",
                bound->name);
        }
    }
    return nullptr;
}

/* Nor are they in a latency or a service time, although each has waited for at least so long. */
static const char *latency_text(const struct review *review, const struct expectation *bound)
{
    const struct measurement *measurement = review->measurement;
    const bool is_service =
        bound->metric >= METRIC_SERVICE_P50 && bound->metric <= METRIC_SERVICE_MAX;
    const bool is_latency =
        bound->metric >= METRIC_LATENCY_P50 && bound->metric <= METRIC_LATENCY_MAX;
    nanos patience = review->scenario->traffic.cancel_after;
    size_t ranked = 0;
    size_t beyond = 0;

    if (!(is_service || is_latency) || !verdict_is_upper_bound(bound) || patience <= bound->limit ||
        measurement->metrics[bound->metric].value > bound->limit) {
        return nullptr;
    }
    for (size_t i = 0; i < measurement->request_count; i++) {
        const struct request_record *record = &measurement->requests[i];
        const nanos since = is_service ? record->started : record->due;
        ranked += since != NANOS_NEVER;
        beyond += since != NANOS_NEVER && record->ended - since > bound->limit;
    }
    if (beyond * 1000 <= ranked * measure_thousandths_beyond(bound->metric)) {
        return nullptr;
    }
    const enum metric p50 = is_service ? METRIC_SERVICE_P50 : METRIC_LATENCY_P50;
    return arena_printf(
        review->arena,
        "'%s' leaves out callers who gave up after %s, and would be missed with them; "
        "if only those who were served are meant, bound '%s' in its place",
        bound->name, verdict_nanos_text(review->arena, patience),
        metric_word((enum metric)(METRIC_LATENCY_OK_P50 + (bound->metric - p50))));
}

/* `worst_latency` has them only once they are slow. */
static const char *worst_latency_text(const struct review *review, uint32_t index)
{
    const struct measurement *measurement = review->measurement;
    const struct expectation *bound = verdict_tightest_bound(review, METRIC_WORST_LATENCY, index);
    nanos longest = 0;

    for (size_t i = 0; bound != nullptr && i < measurement->request_count; i++) {
        const struct request_record *record = &measurement->requests[i];
        if (record->cancelled && !record->unavoidable &&
            verdict_judged_in(measurement, record) == index) {
            longest = nanos_max(longest, record->ended - record->due);
        }
    }
    if (bound == nullptr || longest <= bound->limit ||
        measurement->disturbances[index].figures[METRIC_WORST_LATENCY].value > bound->limit) {
        return nullptr;
    }
    return arena_printf(
        review->arena,
        "'%s' leaves out callers who gave up before they were slow, and one had waited for %s; "
        "to count them, set 'traffic.slow' below the time after which they do",
        bound->name, verdict_nanos_text(review->arena, longest));
}

const char *verdict_kept_by_impatience(const struct review *review)
{
    struct figure cancelled = review->measurement->metrics[METRIC_CANCELLED];

    if (cancelled.state != FIGURE_VALUE || cancelled.value == 0) {
        return nullptr;
    }
    const char *text = downtime_text(review);
    for (uint32_t i = 0; text == nullptr && i < review->measurement->disturbance_count; i++) {
        text = switchover_text(review, i);
        text = text != nullptr ? text : worst_latency_text(review, i);
    }
    for (size_t i = 0; text == nullptr && i < review->scenario->expectation_count; i++) {
        text = latency_text(review, &review->scenario->expectations[i]);
    }
    return text;
}
