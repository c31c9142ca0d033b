/* Does a run that kept every bound prove anything? It does not if nothing worked in it, if it
   worked badly although no fault came, or if nothing was done to the client. The other files of
   this folder have one more such question each, and are asked from here, in the order in which
   their reasons help most. A run that fails is not asked. */
#include "core/verdict/proof/proof.h"
#include "core/verdict/register.h"

#include <string.h>

static bool any_success(const struct measurement *measurement)
{
    for (size_t i = 0; i < measurement->request_count; i++) {
        if (measurement->requests[i].success) {
            return true;
        }
    }
    return measurement->stream_events > 0; /* streams are callers too */
}

/* A run without any fault is held to what others are held to before their first fault, unless the
   scenario has a bound of its own for that. Returns nullptr if there is nothing to object to. */
static const char *undisturbed_text(const struct review *review)
{
    const struct measurement *measurement = review->measurement;
    unsigned long long all = measurement->baseline_requests;
    unsigned long long slow = measurement->baseline_slow;

    if (scenario_is_drill(review->scenario) && review->scenario->duration > SCENARIO_BASELINE &&
        measurement->traffic_end < SCENARIO_BASELINE) {
        return "the drill was ended while bascule still learned what the usual answers are; watch "
               "for longer";
    }
    if (measurement->baseline_failed > 0 &&
        !verdict_is_bounded(review, METRIC_DOWNTIME, DISTURBANCE_NONE) &&
        !verdict_is_bounded(review, METRIC_FAILED_REQUESTS, DISTURBANCE_NONE) &&
        !verdict_is_bounded(review, METRIC_SUCCESSES, DISTURBANCE_NONE) &&
        !verdict_is_bounded(review, METRIC_SUCCESS_RATIO, DISTURBANCE_NONE)) {
        return arena_printf(review->arena,
                            "%llu of %llu requests failed without any fault; bound "
                            "'failed_requests' or 'success_ratio' if that is allowed",
                            (unsigned long long)measurement->baseline_failed, all);
    }
    if (slow * 100 > all * VERDICT_BASELINE_SLOW_PERCENT &&
        !verdict_is_waiting_bounded(review, DISTURBANCE_NONE, true)) {
        return arena_printf(review->arena,
                            "%llu of %llu requests were slow without any fault, more than %u %%; "
                            "bound 'latency.p99', say, if that is allowed",
                            slow, all, VERDICT_BASELINE_SLOW_PERCENT);
    }
    if (measurement->baseline_silences > 0 &&
        !verdict_is_bounded(review, METRIC_STREAM_GAP, DISTURBANCE_NONE)) {
        return arena_printf(
            review->arena,
            "streams were silent for too long without any fault (silences: %llu); bound "
            "'stream_gap' if that is allowed",
            (unsigned long long)measurement->baseline_silences);
    }
    return nullptr;
}

const char *verdict_why_finds_prove_nothing(const struct review *review)
{
    const struct measurement *measurement = review->measurement;

    if (measurement->verify_finds_anything) {
        return "'verify' finds even a write that never was; its question has to tell one "
               "'$(request)' from another, and the store must hold none of an earlier run (or use "
               "'register')";
    }
    if (measurement->verify_found_before_nodes) {
        return "the callers' URL shows a write that no node shows itself, or has in its log; "
               "if a queue has yet to deliver it, give it time by "
               "'verify: {settle: 10s}', else only a cache may have it";
    }
    if (measurement->verify_found_elsewhere && review->scenario->leader.enabled) {
        return "the node that leads in the end, or one that served a client last, lacks a write "
               "that another one has, or makes an error of it; an old leader may drop it yet, "
               "which a longer 'verify: {settle: 10s}' shows";
    }
    if (measurement->verify_found_elsewhere && scenario_names_nodes(&review->scenario->traffic)) {
        return "a node that only readers name lacks a write that another one has; if they need "
               "none of them, leave these readers out of the scenario with 'verify'";
    }
    if (measurement->verify_found_elsewhere && measurement->verify_is_unanswered) {
        return "the node that served a client last lacks a write that another one has; to tell "
               "whether callers depend on it, let each client make 20 writes after its last move";
    }
    return measurement->verify_found_elsewhere
               ? "a node that took a client's last writes lacks earlier ones, which 'verify' "
                 "got from another on a new connection; if callers would get them too, say "
                 "'client: {keepalive: false}'"
               : nullptr;
}

/* Who writes `verify` asks whether writes were kept, also without a bound on `lost`. Returns
   nullptr if that was answered, or if the bound tells that it was not. */
static const char *unverified_text(const struct review *review)
{
    const struct scenario *scenario = review->scenario;

    const char *doubt = verdict_why_finds_prove_nothing(review);
    /* With that doubt more may be lost than the few that were missed. */
    bool is_open = review->measurement->metrics[METRIC_LOST].state == FIGURE_ABSENT
                       ? !verdict_is_bounded(review, METRIC_LOST, DISTURBANCE_NONE)
                       : doubt != nullptr;

    if (!scenario->verify.enabled || scenario->expectation_count == 0 || !is_open) {
        return nullptr;
    }
    return doubt != nullptr
               ? doubt
               : "'verify' could not tell whether writes were kept: none was acknowledged, or the "
                 "question for one got no 2xx";
}

/* A node may be serving and yet be hit in nothing that callers ask for: `wrong_role` under
   reads. */
static bool did_none_bite(const struct scenario *scenario, const struct measurement *measurement)
{
    for (size_t i = 0; i < measurement->fault_count; i++) {
        const struct fault_record *record = &measurement->faults[i];
        if (!record->opens ||
            (record->was_active &&
             (record->hits > 0 || !fault_kind_needs_hits(scenario->faults[record->fault].kind)))) {
            return false;
        }
    }
    return measurement->fault_count > 0;
}

/* Did all faults miss the callers, since chance aimed them? `chaos` was to meet somebody. Who
   writes `one` may as well ask whether a spare is missed, so that a run shows nothing only if it
   lacks a figure. */
static bool is_idle(const struct scenario *scenario, const struct run_result *run,
                    bool lacks_figure)
{
    bool any_by_chance = false;

    for (size_t i = 0; i < scenario->fault_count; i++) {
        const struct fault *fault = &scenario->faults[i];
        any_by_chance =
            any_by_chance || fault->by_chance || (lacks_figure && verdict_is_target_drawn(fault));
    }
    return any_by_chance &&
           (run->measurement.met_nobody || did_none_bite(scenario, &run->measurement));
}

static const char *idle_text(const struct review *review)
{
    for (size_t i = 0; i < review->measurement->request_count; i++) {
        const struct request_record *record = &review->measurement->requests[i];
        if (record->disturbed && record->disturbance != DISTURBANCE_NONE) {
            return "each fault hit a node that was serving nobody, and too few callers came there "
                   "meanwhile to show a failover; another seed may do better";
        }
    }
    return "no fault met a caller: each hit a node that was serving nobody, or nothing that "
           "callers ask for; another seed may do better";
}

bool verdict_shows_nothing(const struct scenario *scenario, const struct run_result *run)
{
    bool lacks_figure = false;

    for (size_t i = 0; i < run->result_count; i++) {
        const struct expectation_result *result = &run->results[i];
        bool is_missing =
            result->verdict == VERDICT_INCONCLUSIVE && result->reason == REASON_NOT_MEASURED;
        if (result->verdict != VERDICT_PASS && !is_missing) {
            return false;
        }
        lacks_figure = lacks_figure || is_missing;
    }
    return is_idle(scenario, run, lacks_figure);
}

/* Was nothing done to the client but to give it orders, all of which it refused? Returns nullptr if
   that is not so. */
static const char *refusal_text(const struct review *review)
{
    const struct measurement *measurement = review->measurement;

    for (size_t i = 0; i < measurement->fault_count; i++) {
        if (measurement->faults[i].refusal == nullptr) {
            return nullptr;
        }
    }
    const struct fault_record *first = &measurement->faults[0];
    return measurement->fault_count == 0
               ? nullptr
               : arena_printf(review->arena,
                              "the client refused '%s' (%s), and nothing else was done to it",
                              review->scenario->faults[first->fault].id, first->refusal);
}

/* Was the client told to move, and did it stay? Returns nullptr if that is not so. */
static const char *unmoved_text(const struct review *review)
{
    const struct measurement *measurement = review->measurement;
    size_t count = measurement->fault_count;

    if (count == 0 || review->scenario->expectation_count == 0) {
        return nullptr;
    }
    if (measurement->request_count == 0) {
        if (!verdict_have_orders_left_streams(review->scenario, measurement)) {
            return nullptr;
        }
        return scenario_client_is_seen(&review->scenario->client)
                   ? "'switch_to' moves no open stream, and nothing else was done; 'isolate' its "
                     "node"
                   : "the client took the order 'switch_to', but no stream was seen to move; let "
                     "open ones follow, and tell the 'node' of each event";
    }
    const struct fault_record *last = measure_last_fault(measurement);
    if (measurement->metrics[METRIC_SWITCH_TIME].state == FIGURE_UNRECOVERED &&
        (measurement->disturbance_count == 0 ||
         verdict_is_order_void(review->scenario, measurement, last->applied))) {
        return "the client took the order 'switch_to', but that node served nobody afterwards; "
               "to judge that, add to expect: 'switch_time: < 1s'";
    }
    return review->scenario->faults[last->fault].kind == FAULT_SWITCH_TO && last->was_shunned
               ? "the client took the order 'switch_to', but some or all requests never came to "
                 "that node, or did not stay; let all of its connections follow"
               : nullptr;
}

/* Was the client only told to move to where it was? Returns nullptr if that is not so. */
static const char *needless_order_text(const struct review *review)
{
    const struct measurement *measurement = review->measurement;
    bool was_told = false;

    for (size_t i = 0; i < measurement->fault_count; i++) {
        enum fault_kind kind = review->scenario->faults[measurement->faults[i].fault].kind;
        if (kind != FAULT_SWITCH_TO && kind != FAULT_RESET_FAILED) {
            return nullptr;
        }
        was_told |= kind == FAULT_SWITCH_TO;
    }
    return was_told && measurement->servers_known &&
                   measurement->metrics[METRIC_SWITCH_TIME].state == FIGURE_ABSENT &&
                   measurement->request_count > 0 && review->scenario->expectation_count > 0 &&
                   !verdict_is_bounded(review, METRIC_SWITCH_TIME, DISTURBANCE_NONE)
               ? "'switch_to' named the node that served already, or was refused, and nothing else "
                 "was done; name another one"
               : nullptr;
}

/* Was the client only told to forget failures that it never had? Returns nullptr if that is not so.
 */
static const char *needless_reset_text(const struct review *review)
{
    const struct measurement *measurement = review->measurement;
    bool is_needless = measurement->fault_count > 0 && review->scenario->expectation_count > 0 &&
                       measurement->alert_count == 0 &&
                       scenario_client_is_seen(&review->scenario->client);

    for (size_t i = 0; i < measurement->fault_count; i++) {
        is_needless &=
            review->scenario->faults[measurement->faults[i].fault].kind == FAULT_RESET_FAILED;
    }
    return is_needless ? "no node had failed when 'reset_failed' came, and nothing else was done; "
                         "put a fault before it"
                       : nullptr;
}

/* "500m" is minutes. Was a bound kept that is far longer than the run, and that would have been
   missed with the "s" that it may lack? */
const char *verdict_minutes_by_mistake(const struct review *review)
{
    enum { FAR_LONGER = 100, MS_PER_MINUTE = 60000 };
    nanos slow = review->scenario->traffic.slow;

    if (review->scenario->expectation_count > 0 && slow % (MS_PER_MINUTE * NANOS_PER_MS) == 0 &&
        slow / FAR_LONGER > review->measurement->traffic_end &&
        review->measurement->metrics[METRIC_LATENCY_MAX].value > slow / MS_PER_MINUTE &&
        !verdict_is_bounded(review, METRIC_LATENCY_MAX, DISTURBANCE_NONE)) {
        return arena_printf(review->arena,
                            "no request could be slow, as 'traffic.slow' is %lld minutes; write "
                            "'ms' for milliseconds, or bound 'latency.max'",
                            (long long)(slow / MS_PER_MINUTE / NANOS_PER_MS));
    }

    for (size_t i = 0; i < review->scenario->expectation_count; i++) {
        const struct expectation *bound = &review->scenario->expectations[i];
        const char *unit = strrchr(bound->limit_text, 'm');
        if (unit != nullptr && unit[1] == '\0' && verdict_is_upper_bound(bound) &&
            !scenario_has_fault(review->scenario, FAULT_RUN) &&
            bound->limit / FAR_LONGER > review->scenario->duration &&
            verdict_judge_in_run(review, bound).actual.value > bound->limit / MS_PER_MINUTE) {
            return arena_printf(review->arena,
                                "'%s: %s' means minutes, which nothing in this run could have "
                                "missed; write '%ss' for milliseconds, or the bound in seconds",
                                bound->name, bound->limit_text, bound->limit_text);
        }
    }
    return nullptr;
}

/* Adds the reason if there is a text. */
static bool add_if_any(const struct review *review, enum reason reason, const char *text)
{
    if (text != nullptr) {
        VERDICT_ADD_REASON(review, reason, "%s", text);
    }
    return text != nullptr;
}

/* A status that is not told is never wrong. A single one may be missed by accident. */
static const char *untold_status_text(const struct review *review)
{
    nanos silence = review->measurement->status_silence;

    for (size_t i = 0; i < review->scenario->expectation_count; i++) {
        const struct expectation *bound = &review->scenario->expectations[i];
        if (bound->metric == METRIC_STATUS_STALE && verdict_is_upper_bound(bound) &&
            silence > nanos_max(bound->limit, 2500 * NANOS_PER_MS)) {
            return arena_printf(review->arena,
                                "the client told no status for %s, so '%s' says nothing of that "
                                "time; let it answer also while a node is down, and see its log",
                                verdict_nanos_text(review->arena, silence), bound->name);
        }
    }
    return nullptr;
}

/* A body whose hash is not told is never counted as corrupted. */
static const char *untold_hash_text(const struct review *review)
{
    const struct measurement *measurement = review->measurement;
    const struct expectation *bound =
        verdict_tightest_bound(review, METRIC_CORRUPTED, DISTURBANCE_NONE);

    return bound == nullptr || measurement->unhashed == 0
               ? nullptr
               : arena_printf(
                     review->arena,
                     "the client told no 'body_sha256' of %llu successes since the first fault, so "
                     "'%s' says nothing of them; let it tell that after a failover too",
                     (unsigned long long)measurement->unhashed, bound->name);
}

void verdict_find_what_figures_hide(const struct review *review)
{
    if (!verdict_find_wrong_answers(review) &&
        !add_if_any(review, REASON_UNBOUNDED_HARM, verdict_made_up_answers(review)) &&
        !add_if_any(review, REASON_UNBOUNDED_HARM, verdict_altered_requests(review))) {
        add_if_any(review, REASON_UNBOUNDED_HARM, verdict_poor_events(review));
        add_if_any(review, REASON_NOT_MEASURED, verdict_growing_queue(review));
    }
}

bool verdict_find_hollow(const struct review *review, struct run_result *run)
{
    const char *unhealthy = nullptr;

    if (!any_success(review->measurement)) {
        unhealthy = "not one request succeeded; that no bound was missed proves nothing";
    } else if (review->measurement->first_fault == NANOS_NEVER) {
        unhealthy = undisturbed_text(review);
    } else {
        unhealthy = verdict_early_failover(review);
    }
    if (add_if_any(review, REASON_BASELINE_UNHEALTHY, unhealthy) ||
        add_if_any(review, REASON_FAULT_UNCONFIRMED, refusal_text(review)) ||
        add_if_any(review, REASON_FAULT_UNCONFIRMED, verdict_unfelt_fault(review)) ||
        (review->scenario->expectation_count > 0 && verdict_find_wrong_answers(review)) ||
        add_if_any(review, REASON_FAULT_UNCONFIRMED, unmoved_text(review)) ||
        add_if_any(review, REASON_FAULT_UNCONFIRMED, needless_order_text(review)) ||
        add_if_any(review, REASON_FAULT_UNCONFIRMED, needless_reset_text(review)) ||
        add_if_any(review, REASON_NOT_MEASURED, verdict_unended_wait(review)) ||
        add_if_any(review, REASON_NOT_MEASURED, untold_status_text(review)) ||
        add_if_any(review, REASON_NOT_MEASURED, untold_hash_text(review)) ||
        add_if_any(review, REASON_NOT_MEASURED, unverified_text(review)) ||
        add_if_any(review, REASON_NOT_MEASURED, verdict_partial_count(review)) ||
        add_if_any(review, REASON_NOT_MEASURED, verdict_nothing_to_lose(review)) ||
        add_if_any(review, REASON_NOT_MEASURED, verdict_register_unmeasured(review)) ||
        add_if_any(review, REASON_UNBOUNDED_HARM, verdict_hidden_harm(review)) ||
        add_if_any(review, REASON_NOT_MEASURED, verdict_kept_by_bystanders(review)) ||
        add_if_any(review, REASON_NOT_MEASURED, verdict_passing_failback(review)) ||
        add_if_any(review, REASON_NOT_MEASURED, verdict_unearned_figure(review)) ||
        add_if_any(review, REASON_NOT_MEASURED, verdict_kept_by_drain(review)) ||
        add_if_any(review, REASON_NOT_MEASURED, verdict_early_return(review)) ||
        add_if_any(review, REASON_NOT_MEASURED, verdict_growing_queue(review)) ||
        add_if_any(review, REASON_NOT_MEASURED, verdict_sparse_traffic(review)) ||
        add_if_any(review, REASON_NOT_MEASURED, verdict_peak_without_writes(review)) ||
        add_if_any(review, REASON_NOT_MEASURED, verdict_minutes_by_mistake(review)) ||
        add_if_any(review, REASON_NOT_MEASURED, verdict_only_unmissable(review))) {
        return true;
    }
    run->idle = is_idle(review->scenario, run, run->verdict == VERDICT_INCONCLUSIVE);
    return run->idle && add_if_any(review, REASON_FAULT_UNCONFIRMED, idle_text(review));
}
