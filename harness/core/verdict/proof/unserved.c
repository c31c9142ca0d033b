/* Were callers still unserved when the run ended? Any client keeps a bound on `downtime` or a
   budget of failures, if only the run is short enough.

     requests   · · · ┤ fault ├ x · x · x · x · ┤ end      'at most 9' is not proved

   docs/metrics.md, "When a run may pass". */
#include "core/verdict/proof/proof.h"
#include "scenario/rate.h"

/* `downtime` counts those who wait or get a 4xx too, a budget only avoidable failures. */
enum unserved { UNSERVED_DOWN, UNSERVED_FAILED, UNSERVED_SLOW, UNSERVED_GONE };

static bool was_unserved(const struct traffic *traffic, const struct request_record *record,
                         enum unserved how)
{
    if (how == UNSERVED_GONE) {
        return record->cancelled;
    }
    if (how == UNSERVED_SLOW) {
        return record->disturbed && !record->failed;
    }
    return how == UNSERVED_FAILED ? record->failed && !record->unavoidable
                                  : !(record->success || record->cancelled) ||
                                        record->ended - record->due > traffic->slow;
}

/* Who gave up early, or met the dark time of a postscript, ends no row of the unserved. */
static bool tells_nothing(const struct review *review, const struct request_record *record,
                          enum unserved how)
{
    const struct measurement *measurement = review->measurement;
    bool met_postscript = record->unavoidable && measurement->fault_count > 0 &&
                          measurement->faults[measurement->fault_count - 1].is_postscript;

    return (record->cancelled || met_postscript) &&
           !was_unserved(&review->scenario->traffic, record, how);
}

/* Did nobody else go unserved since a fault last came or went, and had as many callers been served
   by then as there are nodes? Such a failure is not one of the failover, but of what came of it. */
static bool has_failed_alone(const struct review *review, nanos changed, enum unserved how,
                             const struct request_record *failed)
{
    const struct measurement *measurement = review->measurement;
    size_t served = 0;

    for (size_t i = measure_requests_first_due(measurement, changed);
         i < measurement->request_count; i++) {
        const struct request_record *record = &measurement->requests[i];
        if (record->mix != failed->mix && !record->answered_4xx &&
            was_unserved(&review->scenario->traffic, record, how)) {
            return false;
        }
        served += record->success && record->ended <= failed->due;
    }
    return served >= review->scenario->node_count;
}

/* Callers may be too rare for a row of five. Has none of the group, whose last request went
   unserved, been served since all settled? A 4xx may be chance, and so may one failure among
   those of others. */
static bool is_unserved_since(const struct review *review, nanos settled, size_t group,
                              enum unserved how, const struct request_record *last)
{
    const struct measurement *measurement = review->measurement;
    const struct traffic *traffic = &review->scenario->traffic;
    size_t own = 0;
    size_t others = 0;

    for (size_t i = measure_requests_first_due(measurement, settled);
         i < measurement->request_count; i++) {
        const struct request_record *record = &measurement->requests[i];
        bool is_unserved =
            was_unserved(traffic, record, how) && (record->disturbed || !record->answered_4xx);
        if (!verdict_is_in_group(traffic, record, group)) {
            others += is_unserved;
        } else if (is_unserved) {
            own++;
        } else if (!tells_nothing(review, record, how)) {
            return false;
        }
    }
    if (own == 0) { /* Then nobody has seen that writes, or any requests, work again. */
        bool is_missed = verdict_is_group_of_writes(traffic, group) ||
                         last == &measurement->requests[measurement->request_count - 1] ||
                         has_failed_alone(review, settled - QUIET_NS, how, last);
        return is_missed && settled <= measurement->traffic_end && last->failed &&
               last->ended >= measurement->first_fault;
    }
    return own >= (others == 0 ? 1U : 2U);
}

/* Reads that are served must not hide that no write is. Returns for how long that had been so. */
static nanos unended_row(const struct review *review, enum unserved how)
{
    const struct measurement *measurement = review->measurement;
    const struct traffic *traffic = &review->scenario->traffic;
    /* An operation settles when nobody is disturbed, which may be between two rare callers. */
    bool has_operation = scenario_has_fault(review->scenario, FAULT_RUN);

    for (size_t group = 0; group < verdict_group_count(traffic); group++) {
        size_t count = 0;
        const struct request_record *last = nullptr;
        nanos since = 0;
        for (size_t i = measurement->request_count; i > 0; i--) {
            const struct request_record *record = &measurement->requests[i - 1];
            if (!verdict_is_in_group(traffic, record, group) ||
                tells_nothing(review, record, how)) {
                continue;
            }
            if (!was_unserved(traffic, record, how)) {
                break;
            }
            last = count++ == 0 ? record : last;
            since = record->due;
        }
        if (count >= 5 ||
            (last != nullptr &&
             is_unserved_since(review, measurement->settled, group, how, last)) ||
            (last != nullptr && has_operation &&
             is_unserved_since(review, measurement->settled_early, group, how, last))) {
            return measurement->traffic_end - since;
        }
    }
    return 0;
}

/* Are some callers still failing at the end, between others who are served? They are unless the
   good run at the end is over twice as long as any between the failures since that time. Where
   callers are too few for three such runs, it has to be longer than two.
   Returns for how long that has gone on at least, or 0. */
static nanos unended_share(const struct review *review, enum unserved how, nanos from)
{
    const struct measurement *measurement = review->measurement;
    const struct traffic *traffic = &review->scenario->traffic;
    size_t tail = 0; /* served requests behind the last one that was not */
    size_t run = 0;
    size_t longest = 0;
    size_t pauses = 0;
    size_t late = 0; /* unserved requests since all settled */
    nanos since = NANOS_NEVER;

    for (size_t back = 1; back <= measurement->request_count; back++) {
        const struct request_record *record =
            &measurement->requests[measurement->request_count - back];
        if (back > 2 * (size_t)QUIET_REQUESTS && record->due < from) {
            break;
        }
        if (record->answered_4xx || !was_unserved(traffic, record, how)) {
            run++;
            continue;
        }
        if (since == NANOS_NEVER) {
            tail = run;
        } else if (run > 0) {
            pauses++;
            longest = run > longest ? run : longest;
        }
        late += record->due >= measurement->settled;
        since = record->due;
        run = 0;
    }
    bool goes_on =
        pauses >= 3 ? tail <= 2 * longest : pauses > 0 && tail <= 2 && late >= VERDICT_CALLERS_MIN;
    return goes_on ? measurement->traffic_end - since : 0;
}

static nanos lately(const struct review *review)
{
    return review->measurement->traffic_end - 2 * QUIET_NS;
}

/* One or two unserved callers of an address may be the 404 that comes now and then, but not if the
   last was never answered. */
nanos verdict_unended_downtime(const struct review *review)
{
    const struct measurement *measurement = review->measurement;
    const struct traffic *traffic = &review->scenario->traffic;
    size_t addresses = scenario_addresses(traffic);

    for (size_t address = 0; address < addresses; address++) {
        size_t count = 0;
        nanos since = 0;
        bool has_timed_out = false;
        for (size_t i = measurement->request_count; i > 0; i--) {
            const struct request_record *record = &measurement->requests[i - 1];
            if (record->mix % addresses != address) {
                continue;
            }
            if (!was_unserved(traffic, record, UNSERVED_DOWN)) {
                break;
            }
            has_timed_out |= count++ == 0 && record->outcome == OUTCOME_TIMEOUT;
            since = record->due;
        }
        if (count > 2 || has_timed_out) {
            return rate_span(traffic, since, count * addresses);
        }
    }
    return nanos_max(unended_row(review, UNSERVED_DOWN),
                     unended_share(review, UNSERVED_DOWN, lately(review)));
}

/* Did twice as many fail in the last two seconds as the bound on the ratio allows? */
static bool ends_far_below(const struct measurement *measurement, const struct expectation *bound)
{
    int64_t all = 0;
    int64_t failed = 0;

    for (size_t i = 0; i < measurement->request_count; i++) {
        bool is_late = measurement->requests[i].due >= measurement->traffic_end - 2 * QUIET_NS;
        all += is_late;
        failed += is_late && measurement->requests[i].failed;
    }
    return failed * RATIO_ONE > 2 * all * (RATIO_ONE - bound->limit);
}

/* Did nothing but orders, and faults that changed nothing, follow this one? */
static bool was_last_to_strike(const struct measurement *measurement, uint32_t fault)
{
    for (size_t i = measurement->fault_count; i > 0; i--) {
        const struct fault_record *record = &measurement->faults[i - 1];
        if (record->fault == fault || (record->opens && !record->changed_nothing)) {
            return record->fault == fault;
        }
    }
    return false;
}

static bool is_of_the_end(const struct measurement *measurement, const struct expectation *bound)
{
    return bound->fault == FAULT_NONE ||
           (measurement->disturbance_count > 0 &&
            verdict_disturbance_has_fault(measurement, (uint32_t)measurement->disturbance_count - 1,
                                          bound->fault)) ||
           was_last_to_strike(measurement, bound->fault);
}

/* Did callers bear that fault of a spare until the load rose? Their harm need not end with it. */
static bool was_borne_until_a_rise(const struct review *review, const struct fault_record *record)
{
    const struct measurement *measurement = review->measurement;
    nanos rise = rate_next_rise(&review->scenario->traffic, record->applied);
    bool was_borne = record->was_idle && rise < measurement->traffic_end;

    for (size_t i = 0; was_borne && i < measurement->request_count; i++) {
        const struct request_record *request = &measurement->requests[i];
        was_borne = request->ended >= rise || !(request->disturbed || request->unavoidable);
    }
    return was_borne;
}

/* Returns when the last fault struck, or what stands for it; NANOS_NEVER if none did, or one is
   still to be undone. */
static nanos last_onset(const struct review *review, bool with_postscripts)
{
    const struct measurement *measurement = review->measurement;
    nanos last = NANOS_NEVER;
    const struct fault_record *holding = nullptr;

    if (measurement->fault_count == 0) {
        return measurement->settled == NANOS_NEVER ? NANOS_NEVER : measurement->usual_until;
    }
    for (size_t i = 0; i < measurement->fault_count; i++) {
        const struct fault_record *record = &measurement->faults[i];
        const struct fault *fault = &review->scenario->faults[record->fault];
        if (record->changed_nothing || (record->is_postscript && !with_postscripts) ||
            (holding != nullptr && scenario_fault_is_slight(review->scenario, fault))) {
            continue;
        }
        nanos undone = nanos_min(verdict_acted_until(record), verdict_started_again(fault, record));
        bool lasts = record->hold == NANOS_NEVER;
        if (!lasts && undone > measurement->traffic_end - QUIET_NS &&
            !verdict_isolates_spare(review->scenario, measurement, record) &&
            !was_borne_until_a_rise(review, record)) {
            holding = record;
        } else if (holding != nullptr && (holding->is_bystander || (lasts && record->opens))) {
            holding = nullptr; /* Its end need not be that of the harm which this one does. */
        }
        last = record->opens ? record->onset : last;
    }
    if (holding != nullptr) {
        return NANOS_NEVER;
    }
    /* An order to the client opens no disturbance, and may send callers to their harm. */
    return last == NANOS_NEVER ? measure_last_fault(measurement)->onset : last;
}

/* Some callers may change their minds at any time, so it takes more of them than usual. */
static nanos unended_giving_up(const struct review *review, bool has_settled)
{
    nanos wait = 0;

    if (verdict_gave_up_more(review, lately(review), NANOS_NEVER) > 0) {
        wait = nanos_max(unended_row(review, UNSERVED_GONE),
                         has_settled ? unended_share(review, UNSERVED_GONE, lately(review)) : 0);
    } else if (!verdict_was_giving_up_usual(review, VERDICT_EVERYBODY)) {
        wait = unended_row(review, UNSERVED_GONE);
    }
    return wait == 0 && has_settled && review->measurement->metrics[METRIC_CANCELLED].value > 0
               ? unended_row(review, UNSERVED_DOWN)
               : wait;
}

/* Did the very last request fail, or one that came when others were being served again? */
static bool do_failures_go_on(const struct measurement *measurement, nanos onset)
{
    nanos served = NANOS_NEVER;

    for (size_t i = measure_requests_first_due(measurement, onset); i < measurement->request_count;
         i++) {
        const struct request_record *record = &measurement->requests[i];
        if (record->failed && record->due > served) {
            return true;
        }
        served = record->success ? nanos_min(served, record->ended) : served;
    }
    return measurement->request_count > 0 &&
           measurement->requests[measurement->request_count - 1].failed;
}

/* Returns for how long callers had been using this budget up at the end, or 0. A share that goes on
   failing uses up any count, but not any ratio. Soon after a fault failures are no news, unless a
   whole group has not come out of them. */
static nanos unended_spending(const struct review *review, const struct expectation *bound,
                              nanos onset)
{
    const struct measurement *measurement = review->measurement;
    bool has_settled = onset <= measurement->traffic_end - MEASURE_LATE_FAULT_NS;
    bool is_upper = verdict_is_upper_bound(bound);
    bool is_count = bound->metric == METRIC_FAILED_REQUESTS && is_upper;
    bool is_ratio = bound->metric == METRIC_SUCCESS_RATIO && !is_upper;

    if (bound->metric == METRIC_CANCELLED && is_upper) {
        return unended_giving_up(review, has_settled);
    }
    if (bound->metric == METRIC_RELAPSES && is_upper && bound->limit > 0) { /* One may never end. */
        return has_settled && is_of_the_end(measurement, bound) ? unended_row(review, UNSERVED_DOWN)
                                                                : 0;
    }
    if (bound->metric == METRIC_SLOW_REQUESTS && is_upper) {
        return is_of_the_end(measurement, bound) ? unended_row(review, UNSERVED_SLOW) : 0;
    }
    if (!is_count && !is_ratio) {
        return verdict_time_beyond_percentile(measurement, bound);
    }
    nanos wait = unended_row(review, UNSERVED_FAILED);
    if (!has_settled) {
        return do_failures_go_on(measurement, onset) ? wait : 0;
    }
    return wait == 0 && (is_count || ends_far_below(measurement, bound))
               ? unended_share(review, UNSERVED_FAILED, lately(review))
               : wait;
}

/* A small share shows only in all the time since a fault last came or went. Who bounds the ratio
   has said that some may fail for good. */
static const char *small_share_text(const struct review *review, const struct expectation *bound,
                                    nanos excused)
{
    nanos settled = review->measurement->settled;
    bool is_slow = bound->metric == METRIC_SLOW_REQUESTS;
    bool is_either = bound->metric == METRIC_DOWNTIME || bound->metric == METRIC_RELAPSES;

    if (!verdict_is_upper_bound(bound) || !is_of_the_end(review->measurement, bound) ||
        settled > lately(review) ||
        (!is_slow && !is_either && bound->metric != METRIC_FAILED_REQUESTS) ||
        (!is_slow && verdict_is_bounded(review, METRIC_SUCCESS_RATIO, DISTURBANCE_NONE))) {
        return nullptr;
    }
    enum unserved how = is_either ? UNSERVED_DOWN : UNSERVED_FAILED;
    nanos wait = unended_share(review, is_slow ? UNSERVED_SLOW : how, settled);
    return wait <= excused
               ? nullptr
               : arena_printf(
                     review->arena,
                     "for the last %s some callers kept %s now and then, so '%s' only holds "
                     "for this 'duration'; if that may last for good, bound '%s' too",
                     verdict_nanos_text(review->arena, wait),
                     is_slow ? "waiting" : "going unserved", bound->name,
                     is_slow ? "successes" : "success_ratio");
}

const char *verdict_growing_count(const struct review *review)
{
    for (size_t i = 0; i < review->scenario->expectation_count; i++) {
        const struct expectation *bound = &review->scenario->expectations[i];
        /* Slow requests are counted for each disturbance, and not for the run. */
        bool counts_it = bound->metric == METRIC_SLOW_REQUESTS
                             ? is_of_the_end(review->measurement, bound)
                             : review->measurement->metrics[bound->metric].value > 0;
        if (verdict_is_upper_bound(bound) && review->measurement->goes_on[bound->metric] &&
            counts_it && !verdict_is_known_to_fail(review, bound)) {
            return arena_printf(review->arena,
                                "'%s' was still growing when the run ended; a longer "
                                "'duration' tells whether its bound holds",
                                bound->name);
        }
    }
    return nullptr;
}

/* For how long harm must have gone on at the end to be older than every postscript. */
static nanos age_of_postscripts(const struct measurement *measurement)
{
    for (size_t i = 0; i < measurement->fault_count; i++) {
        if (measurement->faults[i].is_postscript) {
            return measurement->traffic_end - measurement->faults[i].applied;
        }
    }
    return 0;
}

/* Harm counts if it had gone on for longer than is excused. */
static const char *open_budget_text(const struct review *review, nanos onset, nanos excused)
{
    if (onset == NANOS_NEVER || verdict_allows_lasting_harm(review)) {
        return nullptr;
    }
    for (size_t i = 0; i < review->scenario->expectation_count; i++) {
        const struct expectation *bound = &review->scenario->expectations[i];
        if (verdict_is_known_to_fail(review, bound)) {
            continue;
        }
        nanos wait = unended_spending(review, bound, onset);
        if (wait > excused) {
            bool is_of_waits =
                bound->metric == METRIC_SLOW_REQUESTS || metric_unit(bound->metric) == UNIT_NANOS;
            return arena_printf(
                review->arena,
                "some or all callers had %s for %s when the run ended; a longer "
                "'duration', or a fault that is over before the end, tells whether "
                "'%s' holds; if that may last for good, bound 'successes' too, near "
                "what came",
                is_of_waits ? "been kept waiting" : "gone unserved",
                verdict_nanos_text(review->arena, wait), bound->name);
        }
        const char *text = small_share_text(review, bound, excused);
        if (text != nullptr) {
            return text;
        }
    }
    return verdict_growing_count(review);
}

const char *verdict_open_budget(const struct review *review)
{
    const char *text = open_budget_text(review, last_onset(review, true), 0);
    nanos age = age_of_postscripts(review->measurement);

    if (text != nullptr || age == 0) {
        return text;
    }
    /* A postscript may have come between rare callers, or amid waits that disturb nobody. */
    struct measurement measurement = *review->measurement;
    struct review without = *review;
    measurement.settled = measurement.settled_early;
    without.measurement = &measurement;
    return open_budget_text(&without, last_onset(review, false),
                            age + nanos_min(review->scenario->traffic.slow, QUIET_NS / 2));
}
