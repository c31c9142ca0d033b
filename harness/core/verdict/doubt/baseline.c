/* Did it work before the first fault? If not, nobody can tell what the fault did. */
#include "core/stats.h"
#include "core/verdict/parts.h"
#include "scenario/rate.h"

/* A fault that comes sooner leaves too little time to ask for a success before it. */
static const nanos baseline_min_ns = NANOS_PER_S;

static bool any_success_before(const struct measurement *measurement, nanos time)
{
    if (measurement->request_count == 0 && measurement->baseline_events > 0) {
        return true; /* streams are callers too */
    }
    for (size_t i = 0; i < measurement->request_count; i++) {
        if (measurement->requests[i].success && measurement->requests[i].ended < time) {
            return true;
        }
    }
    return false;
}

/* A page has done its task in the warm-up, and the pause after that may outlast the baseline. A
   repetition that is overdue before the fault is found in page.c. */
static bool has_page_paused(const struct review *review)
{
    const struct measurement *measurement = review->measurement;

    return review->scenario->client.page.given && measurement->request_count > 0 &&
           measurement->requests[0].due > 0;
}

/* An adapter learns from the first answers what its client usually does with one. Did the client
   sleep through them all, those of the warm-up too? */
static bool has_client_overslept(const struct review *review)
{
    const struct scenario *scenario = review->scenario;
    nanos fault = review->measurement->first_fault;
    bool was_asked = false;

    for (size_t i = 0; i < review->journal->count; i++) {
        const struct event *event = journal_at(review->journal, i);
        if (event->kind == EVENT_REQUEST_END && event->at < fault) {
            return false;
        }
        was_asked |= event->kind == EVENT_REQUEST && event->at <= fault - baseline_min_ns;
    }
    return was_asked && scenario_client_is_external(&scenario->client);
}

/* Requests pile up in a client program that is too slow for them: more are under way at that moment
   than come within `slow`. */
const char *verdict_backlog_text(const struct review *review, nanos at)
{
    const struct measurement *measurement = review->measurement;
    const struct traffic *traffic = &review->scenario->traffic;
    uint64_t waiting = 0;

    if (!scenario_client_is_external(&review->scenario->client)) {
        return "";
    }
    for (size_t i = 0; i < measurement->request_count; i++) {
        const struct request_record *record = &measurement->requests[i];
        waiting += record->started < at && record->ended > at;
    }
    if ((waiting == 0 || rate_span(traffic, at - traffic->slow, waiting) <= traffic->slow) &&
        waiting < traffic->max_in_flight) {
        return "";
    }
    return arena_printf(review->arena,
                        "; %llu waited for the client by then: it answers more slowly than they "
                        "come",
                        (unsigned long long)waiting);
}

/* How the first failed request was answered. Often it is a redirect to a page for logging in. */
static const char *first_failure_text(const struct review *review)
{
    const struct measurement *measurement = review->measurement;

    for (size_t i = 0; i < measurement->request_count; i++) {
        const struct request_record *record = &measurement->requests[i];
        if (!record->failed || record->outcome != OUTCOME_ANSWER) {
            continue;
        }
        const struct traffic *traffic = &review->scenario->traffic;
        if (record->status / 100 == 3 && record->mix < traffic->request_count &&
            scenario_right_names_status(&traffic->requests[record->mix].right, record->status)) {
            return arena_printf(review->arena,
                                ", the first with %u (see whether it leads to a node that is down, "
                                "or redirects too)",
                                record->status);
        }
        return record->status >= 300 && record->status < 400
                   ? arena_printf(review->arena,
                                  ", the first with %u (if such an answer is right, add 'right: "
                                  "{status: %u}' to that request)",
                                  record->status, record->status)
                   : arena_printf(review->arena, ", the first with %u", record->status);
    }
    for (size_t i = 0; i < review->journal->count; i++) {
        const struct event *event = journal_at(review->journal, i);
        if (event->kind == EVENT_REQUEST_END && event->at >= 0 &&
            event->request_end.why != nullptr) {
            return arena_printf(review->arena, ", the first as the client says with '%s'",
                                event->request_end.why);
        }
    }
    return "";
}

/* Most requests were slow before the first fault: nothing disturbed them, but `slow` is set too
   low. */
static const char *usually_slow_text(const struct review *review)
{
    const struct measurement *measurement = review->measurement;
    int64_t *latencies = ARENA_ARRAY(review->arena, int64_t, measurement->request_count + 1);
    size_t count = 0;

    for (size_t i = 0; i < measurement->request_count; i++) {
        const struct request_record *record = &measurement->requests[i];
        if (record->ended < measurement->first_fault) {
            latencies[count++] = record->ended - record->due;
        }
    }
    if (count == 0) {
        return "requests were slow before the first fault";
    }
    stats_sort(latencies, count);
    nanos usual = stats_rank(latencies, count, 500);
    nanos slow = (2 * usual / NANOS_PER_S + 1) * NANOS_PER_S;
    return arena_printf(review->arena,
                        "a request usually took %s before the first fault, and counts as slow from "
                        "%s on%s; if that is as it should be, raise it: 'traffic: {slow: %s}'",
                        verdict_nanos_text(review->arena, usual),
                        verdict_nanos_text(review->arena, review->scenario->traffic.slow),
                        verdict_backlog_text(review, measurement->first_fault),
                        verdict_nanos_text(review->arena, slow));
}

/* A backdrop from the start leaves no baseline. A run that is meant to fail could then do so for a
   wrong path. */
static bool has_failed_under_backdrop(const struct review *review)
{
    const struct scenario *scenario = review->scenario;
    const struct measurement *measurement = review->measurement;
    const bool *backdrop = scenario->must == MUST_FAIL || scenario->known_why != nullptr
                               ? verdict_find_backdrop(review->arena, scenario, measurement)
                               : nullptr;
    nanos until =
        backdrop == nullptr ? INT64_MIN : verdict_first_besides_backdrop(review, backdrop);

    for (size_t i = 0; i < measurement->request_count && measurement->requests[i].due < until;
         i++) {
        if (measurement->requests[i].failed && measurement->requests[i].ended < until) {
            return true;
        }
    }
    return false;
}

static const char *no_success_text(const struct review *review)
{
    const struct measurement *measurement = review->measurement;
    const char *why = "if answers take that long, let it come later";

    for (size_t i = 0; i < measurement->request_count; i++) {
        const struct request_record *record = &measurement->requests[i];
        if (record->ended < measurement->first_fault && record->status >= 400) {
            why = arena_printf(review->arena, "one got %u, so check its path, body and headers",
                               (unsigned)record->status);
            break;
        }
    }
    return arena_printf(review->arena, "no request succeeded in the %s before the first fault; %s",
                        verdict_nanos_text(review->arena, measurement->first_fault), why);
}

void verdict_doubt_baseline(const struct review *review)
{
    const struct measurement *measurement = review->measurement;
    uint64_t all = measurement->baseline_requests;
    uint64_t failed = measurement->baseline_failed;
    uint64_t slow = measurement->baseline_slow;
    const char *text = nullptr;

    if (measurement->first_fault == NANOS_NEVER) {
        if (measurement->request_count > 0 && !any_success_before(measurement, NANOS_NEVER)) {
            VERDICT_ADD_REASON(review, REASON_BASELINE_UNHEALTHY,
                               "not one request succeeded, and no fault can be blamed for that");
        }
        const char *backlog = verdict_backlog_text(review, measurement->traffic_end);
        if (backlog[0] != '\0') {
            VERDICT_ADD_REASON(review, REASON_OVERLOAD, "the client is the bottleneck%s", backlog);
        }
        return;
    }
    if (failed > 0) {
        text = arena_printf(review->arena,
                            "%llu of %llu requests failed before the first fault%s; what is broken "
                            "undisturbed cannot be judged",
                            (unsigned long long)failed, (unsigned long long)all,
                            first_failure_text(review));
    } else if (has_failed_under_backdrop(review)) {
        text = arena_printf(review->arena,
                            "requests failed before any fault that could explain it%s; what is "
                            "broken undisturbed cannot be judged",
                            first_failure_text(review));
    } else if (slow * 2 > all) {
        text = usually_slow_text(review);
    } else if (slow * 100 > all * VERDICT_BASELINE_SLOW_PERCENT) {
        text = arena_printf(review->arena,
                            "%llu of %llu requests were disturbed before the first fault, more "
                            "than %u %%%s",
                            (unsigned long long)slow, (unsigned long long)all,
                            VERDICT_BASELINE_SLOW_PERCENT,
                            verdict_backlog_text(review, measurement->first_fault));
    } else if (measurement->baseline_silences > 0) {
        text = arena_printf(
            review->arena,
            "streams were silent for too long before the first fault (silences: %llu); see that "
            "their 'path' sends events as often as their 'interval' says",
            (unsigned long long)measurement->baseline_silences);
    } else if (measurement->first_fault >= baseline_min_ns && !has_page_paused(review) &&
               !any_success_before(measurement, measurement->first_fault)) {
        text = no_success_text(review);
    } else if (has_client_overslept(review)) {
        text = "the client had answered nobody before the first fault, not even in the warm-up; if "
               "it takes that long, raise 'warmup'";
    }
    if (text != nullptr) {
        VERDICT_ADD_REASON(review, REASON_BASELINE_UNHEALTHY, "%s", text);
    }
}
