/* Were callers too rare to show what a bound asks for?

     GET /seats    · · · ┤ kill ├ x · · · · · · · · · · ·     a quiet stretch
     POST /login     ·   ┤      ├       x     x               and no login since the kill

   docs/metrics.md, "When a run may pass". */
#include "core/verdict/proof/proof.h"

/* So much more than its bound `staleness` may be without being seen. */
#define STALENESS_RESOLUTION_NS (500 * NANOS_PER_MS)

/* Returns true if each request of the group was hurt in the disturbance, and one of them was a
   write that failed, or came when others were served again. The latter counts only from `detection`
   on: until then a client that spreads load sends anybody to the bad node. */
static bool is_left_behind(const struct review *review, uint32_t index, size_t group)
{
    const struct measurement *measurement = review->measurement;
    const struct traffic *traffic = &review->scenario->traffic;
    const struct disturbance *disturbance = &measurement->disturbances[index];
    struct figure detection = disturbance->figures[METRIC_DETECTION];
    nanos given_up = disturbance->onset + (detection.state == FIGURE_VALUE ? detection.value : 0);
    nanos others_served = NANOS_NEVER;
    bool is_behind = false;

    for (size_t i = measure_requests_first_due(measurement, disturbance->onset - QUIET_NS);
         i < measurement->request_count && measurement->requests[i].due < disturbance->end; i++) {
        const struct request_record *record = &measurement->requests[i];
        if (record->due < disturbance->onset &&
            !(record->disturbed && record->disturbance == index)) {
            continue;
        }
        if (!verdict_is_in_group(traffic, record, group)) {
            others_served =
                record->disturbed ? NANOS_NEVER : nanos_min(others_served, record->ended);
        } else if (record->disturbed) {
            is_behind |= record->due > nanos_max(others_served, given_up) ||
                         (record->failed && method_is_write(traffic->requests[record->mix].method));
        } else {
            return false;
        }
    }
    return is_behind;
}

/* Did the others move to a node that is unable for the group? Dark time excuses the client, but
   these callers have not recovered. */
static bool is_left_in_the_dark(const struct review *review, const struct disturbance *disturbance,
                                size_t group)
{
    const struct measurement *measurement = review->measurement;
    bool has_suffered = false;
    size_t others_served = 0;

    for (size_t i = measure_requests_first_due(measurement, disturbance->onset);
         i < measurement->request_count && measurement->requests[i].due < disturbance->end; i++) {
        const struct request_record *record = &measurement->requests[i];
        bool is_hurt = record->unavoidable || record->disturbed;
        if (!verdict_is_in_group(&review->scenario->traffic, record, group)) {
            others_served += has_suffered && record->success && !is_hurt;
        } else if (record->success && !is_hurt && record->ended < disturbance->end) {
            return false;
        } else {
            has_suffered |= record->unavoidable;
        }
    }
    return others_served >= QUIET_REQUESTS;
}

static const char *switchover_text(const struct review *review, const struct expectation *bound)
{
    for (uint32_t i = 0; i < review->measurement->disturbance_count; i++) {
        const struct disturbance *disturbance = &review->measurement->disturbances[i];
        if (!disturbance->was_active || !disturbance->recovered ||
            !verdict_is_upper_bound_on(review, bound, i)) {
            continue;
        }
        for (size_t group = 0; group < verdict_group_count(&review->scenario->traffic); group++) {
            if (disturbance->figures[METRIC_SWITCHOVER].state == FIGURE_VALUE &&
                is_left_in_the_dark(review, disturbance, group)) {
                return arena_printf(
                    review->arena,
                    "no node was left that could answer any %s, so '%s' is only that of the other "
                    "requests; leave one that can, or bound 'downtime' in its place",
                    verdict_group_name(review, group), bound->name);
            }
            if (is_left_behind(review, i, group)) {
                return arena_printf(
                    review->arena,
                    "each %s under the fault failed or was slow, so '%s' is only that of the other "
                    "requests; raise its 'weight', or the rate",
                    verdict_group_name(review, group), bound->name);
            }
        }
    }
    return nullptr;
}

/* Whoever allows no stale read does not mean to allow a copy that is a second behind. */
static bool limits_staleness(const struct expectation *bound)
{
    return verdict_is_upper_bound(bound) &&
           (bound->metric == METRIC_STALENESS ||
            (bound->metric == METRIC_STALE_READS &&
             verdict_shortfall(figure_of(1), bound->comparison, bound->limit) > 0));
}

static const char *staleness_text(const struct review *review, const struct expectation *bound)
{
    nanos resolution = review->measurement->registers.resolution;
    nanos needed = bound->metric == METRIC_STALENESS
                       ? nanos_add(bound->limit, STALENESS_RESOLUTION_NS)
                       : QUIET_NS;

    if (resolution == NANOS_NEVER || resolution <= needed) {
        return nullptr;
    }
    return arena_printf(
        review->arena,
        "'%s' rests on reads of values that were %s old or more, so a copy may be that far "
        "behind; raise the rate, or the 'weight' of 'register'",
        bound->name, verdict_nanos_text(review->arena, resolution));
}

const char *verdict_sparse_traffic(const struct review *review)
{
    const char *text = nullptr;

    for (size_t i = 0; text == nullptr && i < review->scenario->expectation_count; i++) {
        const struct expectation *bound = &review->scenario->expectations[i];
        if (bound->metric == METRIC_SWITCHOVER) {
            text = switchover_text(review, bound);
        } else if (limits_staleness(bound)) {
            text = staleness_text(review, bound);
        }
    }
    return text;
}
