/* A `switchover` of "never" is no failure if the disturbance was too short for any system to show a
   better one. docs/metrics.md, "What can be measured with what". */
#include "base/text.h"
#include "core/verdict/proof/proof.h"
#include "scenario/rate.h"

/* A program of the user's that is told to end may be back before anybody could have shown to have
   recovered within the bound: that takes the time of the bound and a quiet second behind it. So may
   one that seldom syncs, and a name may move on as soon. Returns what to do about it, or nullptr if
   that was not so. */
static const char *early_return_advice(const struct review *review,
                                       const struct expectation *expectation,
                                       const struct disturbance *disturbance)
{
    if (disturbance->end - disturbance->onset >= nanos_add(expectation->limit, QUIET_NS)) {
        return nullptr;
    }
    for (size_t i = 0; i < disturbance->fault_count; i++) {
        const struct fault_record *fault = &review->measurement->faults[disturbance->faults[i]];
        enum fault_kind kind = review->scenario->faults[fault->fault].kind;
        if (kind == FAULT_NAME && disturbance->end - disturbance->onset < QUIET_NS &&
            disturbance->figures[METRIC_FAILED_REQUESTS].value == 0) {
            return "hold the move longer, or put the bound into the 'expect' of the last one";
        }
        if (kind == FAULT_DISK && fault->onset >= fault->applied + QUIET_NS) {
            return "it met its bad disk late, so hold that longer";
        }
        for (size_t k = 0; measure_may_drain(kind) && k < fault->target_count; k++) {
            if (review->scenario->nodes[fault->targets[k]].kind != NODE_STUB) {
                return "use 'kill' with 'for'";
            }
        }
    }
    return nullptr;
}

/* Where callers are rare, the ten of a quiet stretch take longer than a second. Returns how long
   the disturbance would have had to last, or 0 if it did, or if anybody was hurt too late. */
static nanos time_for_rare_callers(const struct review *review, nanos limit, uint32_t index)
{
    const struct measurement *measurement = review->measurement;
    const struct disturbance *disturbance = &measurement->disturbances[index];
    nanos spacing = measurement->request_count > 0 ? rate_resolution(&review->scenario->traffic)
                                                   : verdict_longest_interval(review->scenario);
    nanos needed = nanos_add(limit, QUIET_REQUESTS * spacing);

    if (QUIET_REQUESTS * spacing <= QUIET_NS || disturbance->end - disturbance->onset >= needed ||
        review->scenario->client.page.given ||
        measurement->metrics[METRIC_STREAM_GAP].value >= limit ||
        !text_equal(disturbance->unrecovered_why, unrecovered_no_quiet)) {
        return 0;
    }
    return verdict_requests_met(review->scenario, measurement, nanos_add(disturbance->onset, limit),
                                disturbance->end)
                   .disturbed
               ? 0
               : needed;
}

const char *verdict_why_too_short(const struct review *review,
                                  const struct expectation *expectation, uint32_t index)
{
    const struct disturbance *disturbance = &review->measurement->disturbances[index];

    if (expectation->metric != METRIC_SWITCHOVER ||
        disturbance->figures[METRIC_SWITCHOVER].state != FIGURE_UNRECOVERED) {
        return nullptr;
    }
    const char *advice = early_return_advice(review, expectation, disturbance);
    if (advice != nullptr) {
        uint32_t first = review->measurement->faults[disturbance->faults[0]].fault;
        bool is_cut = disturbance->end == review->measurement->traffic_end;
        const char *over = review->scenario->faults[first].kind == FAULT_NAME ? "the move was over"
                                                                              : "the node was back";
        return arena_printf(
            review->arena, "%s after %s, too soon to show a switchover; %s",
            is_cut ? "the run was over" : over,
            verdict_nanos_text(review->arena, disturbance->end - disturbance->onset),
            is_cut ? "give it a longer 'duration'" : advice);
    }
    nanos needed = time_for_rare_callers(review, expectation->limit, index);
    return needed == 0
               ? nullptr
               : arena_printf(review->arena,
                              "too few requests or events came to show that callers had recovered; "
                              "let fault and traffic last for %s, or let them come more often",
                              verdict_nanos_text(review->arena, needed));
}
