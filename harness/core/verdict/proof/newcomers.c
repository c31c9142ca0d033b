/* A server may close its listener, or load a wrong certificate, and serve on whoever is connected.
   Would the bounds have been kept by callers who come on a new connection?

   docs/metrics.md, "New connections". */
#include "core/verdict/page.h"
#include "core/verdict/proof/proof.h"
#include "scenario/rate.h"

#define NEWCOMERS_ADVICE "'client: {keepalive: false}' shows what newcomers suffer"

static const struct event *last_unserved(const struct journal *journal)
{
    for (size_t i = journal->count; i > 0; i--) {
        const struct event *event = journal_at(journal, i - 1);
        if (event->kind == EVENT_ASKED && !event->asked.right) {
            return event;
        }
    }
    return nullptr;
}

static const char *fate_text(struct arena *arena, const struct event *last)
{
    if (last == nullptr) {
        return "none got through";
    }
    return last->asked.outcome == OUTCOME_ANSWER
               ? arena_printf(arena, "the last got %u%s", last->asked.status,
                              last->asked.status < 300 ? ", and not what callers get" : "")
               : arena_printf(arena, "the last: %s",
                              outcome_word((enum outcome)last->asked.outcome));
}

/* Returns what a figure would have been if all callers had come anew. Failures count only during an
   operation: while a program is told to end they may be unavoidable. Nobody knows that a newcomer
   whom bascule gave up would have been served. */
static int64_t figure_with_newcomers(const struct review *review, enum metric metric,
                                     const struct event *last)
{
    nanos closed = review->measurement->closed_to_newcomers;
    int64_t own = review->measurement->metrics[metric].value;
    bool have_failed = last != nullptr && scenario_gets_newcomers(review->scenario, last->node);
    int64_t failed = have_failed ? review->measurement->closed_out : 0;
    int64_t requests = (int64_t)review->measurement->request_count;

    if (metric == METRIC_SUCCESS_RATIO && requests > 0) {
        return own - failed * RATIO_ONE / requests;
    }
    if (metric == METRIC_SUCCESSES) {
        return own - failed;
    }
    if (have_failed && (metric == METRIC_FAILED_REQUESTS ||
                        (metric == METRIC_ANSWERED_4XX && last->asked.status / 100 == 4))) {
        return own + failed;
    }
    if (metric == METRIC_DOWNTIME) {
        return review->measurement->downtime_of_newcomers;
    }
    return metric == METRIC_OUTAGE ? closed : 0;
}

static bool would_miss(const struct review *review, const struct expectation *bound,
                       const struct event *last)
{
    int64_t figure = figure_with_newcomers(review, bound->metric, last);

    if (bound->metric == METRIC_SUCCESSES || bound->metric == METRIC_SUCCESS_RATIO) {
        return figure < bound->limit &&
               review->measurement->metrics[bound->metric].value >= bound->limit;
    }
    return verdict_is_upper_bound(bound) && figure > bound->limit;
}

/* Who raises `slow` allows longer waits, and no longer refusals. */
static bool was_closed_for_long(const struct review *review)
{
    return review->measurement->closed_to_newcomers >
           nanos_min(review->scenario->traffic.slow, QUIET_NS);
}

static const char *closed_time_text(const struct review *review)
{
    const struct measurement *measurement = review->measurement;
    nanos closed = measurement->closed_to_newcomers;

    if (!was_closed_for_long(review) && !measurement->is_closed_at_end) {
        return nullptr;
    }
    const struct event *last = last_unserved(review->journal);
    const struct expectation *missed = nullptr;
    bool has_budget = false;

    for (size_t i = 0; i < review->scenario->expectation_count; i++) {
        const struct expectation *bound = &review->scenario->expectations[i];
        if (verdict_is_upper_bound(bound)) {
            has_budget |= bound->metric == METRIC_DOWNTIME || bound->metric == METRIC_OUTAGE;
        }
        missed = would_miss(review, bound, last) ? bound : missed;
    }
    if (has_budget && missed == nullptr && !measurement->is_closed_at_end) {
        return nullptr;
    }
    nanos down = figure_with_newcomers(review, METRIC_DOWNTIME, last) +
                 rate_resolution(&review->scenario->traffic);
    const char *allowance =
        has_budget && missed != nullptr && missed->metric != METRIC_DOWNTIME
            ? arena_printf(review->arena, ", for which '%s' has no room", missed->name)
            : arena_printf(
                  review->arena, ", or, if that is allowed, add to expect: 'downtime: < %s'",
                  verdict_nanos_text(review->arena, (down / NANOS_PER_S + 1) * NANOS_PER_S));
    return arena_printf(review->arena,
                        "for %s%s no new connection was served in time (%s), only those that were "
                        "open; " NEWCOMERS_ADVICE "%s",
                        verdict_nanos_text(review->arena, closed),
                        measurement->is_closed_at_end ? " in all, and still near the end," : "",
                        fate_text(review->arena, last),
                        measurement->is_closed_at_end ? "" : allowance);
}

static bool has_only_listeners(const struct review *review)
{
    return review->scenario->client.page.given || review->measurement->request_count == 0;
}

static const char *listeners_text(const struct review *review)
{
    const struct measurement *measurement = review->measurement;
    const nanos closed = measurement->closed_to_newcomers;
    const enum metric metric = verdict_dark_metric(review->scenario);

    if (!was_closed_for_long(review)) {
        return nullptr;
    }
    const int64_t share = closed / (measurement->traffic_end / RATIO_ONE + 1);
    const int64_t figure =
        measurement->metrics[metric].value + (metric == METRIC_PAGE_WELL ? -share : closed);
    bool has_room = verdict_is_bounded(review, metric, DISTURBANCE_NONE);

    for (size_t i = 0; i < review->scenario->expectation_count; i++) {
        const struct expectation *bound = &review->scenario->expectations[i];
        if (bound->metric == metric) {
            has_room &= metric == METRIC_PAGE_WELL
                            ? figure >= bound->limit
                            : figure <= bound->limit || !verdict_is_upper_bound(bound);
        }
    }
    if (has_room) {
        return nullptr;
    }
    return arena_printf(
        review->arena,
        "for %s no new connection was served, only those that were open; if that is allowed, add "
        "to expect: '%s: %s'",
        verdict_nanos_text(review->arena, closed), metric_word(metric),
        metric == METRIC_PAGE_WELL
            ? verdict_page_well_floor(review, share)
            : arena_printf(
                  review->arena, "< %s",
                  verdict_nanos_text(review->arena, (figure / NANOS_PER_S + 1) * NANOS_PER_S)));
}

struct slow_newcomers {
    size_t count;
    int64_t requests; /* each stands for those since the one before */
};

/* What the quickest one took is granted for the handshake. One whom bascule gave up might have
   waited for any time, unless callers waited too and so tell for how long. */
static void add_slower(struct slow_newcomers *slow, const struct review *review, uint16_t node,
                       nanos limit)
{
    const struct journal *journal = review->journal;
    const struct traffic *traffic = &review->scenario->traffic;
    nanos quickest = NANOS_NEVER;
    nanos before = 0;

    for (size_t i = 0; i < journal->count; i++) {
        const struct event *event = journal_at(journal, i);
        if (event->kind == EVENT_ASKED && event->node == node) {
            nanos wait = event->asked.end - event->at;
            if (wait - quickest > limit ||
                (event->asked.outcome == OUTCOME_TIMEOUT && was_closed_for_long(review))) {
                slow->count++;
                slow->requests +=
                    rate_first_from(traffic, event->at) - rate_first_from(traffic, before);
            }
            quickest = event->asked.right ? nanos_min(quickest, wait) : quickest;
            before = event->at;
        }
    }
}

/* Returns how many callers the bound lets wait; INT64_MAX if it is not about waiting. */
static int64_t room_for_waits(const struct review *review, const struct expectation *bound)
{
    int64_t requests = (int64_t)review->measurement->request_count;

    if (bound->metric >= METRIC_LATENCY_P50 && bound->metric <= METRIC_SERVICE_MAX) {
        return requests * (int64_t)measure_thousandths_beyond(bound->metric) / 1000;
    }
    if (bound->metric == METRIC_SLOW_REQUESTS && bound->limit < requests) {
        return bound->limit;
    }
    return bound->metric == METRIC_WORST_LATENCY ? 0 : INT64_MAX;
}

static const char *waits_text(const struct review *review, const struct expectation *bound)
{
    const struct scenario *scenario = review->scenario;
    int64_t room = room_for_waits(review, bound);
    nanos limit = bound->metric == METRIC_SLOW_REQUESTS ? scenario->traffic.slow : bound->limit;
    struct slow_newcomers slow = {.count = 0};

    if (room == INT64_MAX || !verdict_is_upper_bound(bound) ||
        !scenario_leaves_no_choice(scenario)) {
        return nullptr;
    }
    for (uint16_t node = 0; node < scenario->process_count; node++) {
        if (scenario_gets_newcomers(scenario, node)) {
            add_slower(&slow, review, node, limit);
        }
    }
    return slow.count < VERDICT_CALLERS_MIN || slow.requests <= room
               ? nullptr
               : arena_printf(review->arena,
                              "%zu new connections waited for longer than '%s' allows, or until "
                              "they were given up, and it leaves them out; " NEWCOMERS_ADVICE,
                              slow.count, bound->name);
}

static const char *closed_entrance_text(const struct review *review)
{
    const struct measurement *measurement = review->measurement;

    if (measurement->closed_entrance == nullptr) {
        return nullptr;
    }
    return arena_printf(
        review->arena,
        "at the end '%s' served only the connections that were open (a new one: %s); %s",
        measurement->closed_entrance, measurement->newcomer_outcome,
        has_only_listeners(review)
            ? "see in its log why"
            : "'client: {keepalive: false}' shows since when, and what newcomers suffer");
}

const char *verdict_harm_of_newcomers(const struct review *review)
{
    const char *text =
        has_only_listeners(review) ? listeners_text(review) : closed_time_text(review);

    for (size_t i = 0; text == nullptr && i < review->scenario->expectation_count; i++) {
        text = waits_text(review, &review->scenario->expectations[i]);
    }
    return text != nullptr ? text : closed_entrance_text(review);
}
