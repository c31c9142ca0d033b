/* A fault may hit only a share of the connections, requests or packets, and health checks are among
   these. Did it hit nothing else? docs/metrics.md, "Faults". */
#include "core/verdict/proof/proof.h"

/* How long did answers take anyway, at most? Without a past the quickest under the fault tells. */
static nanos usual_wait(const struct review *review, struct requests_met met)
{
    const struct measurement *measurement = review->measurement;
    nanos usual = -1;

    for (size_t i = 0; i < measurement->request_count; i++) {
        const struct request_record *request = &measurement->requests[i];
        if (request->ended < measurement->first_fault) {
            usual = nanos_max(usual, request->ended - request->due);
        }
    }
    return usual >= 0 ? usual : met.shortest;
}

static bool silences(const struct fault *fault)
{
    return fault->kind == FAULT_CUT_OFF || fault->kind == FAULT_BLACKHOLE ||
           fault->kind == FAULT_LOSS;
}

/* Returns how long a caller waits at least whom the fault hits, and whose attempt does not fail.
   It is 0 or less where no wait tells. */
static nanos wait_of_a_hit(const struct fault *fault)
{
    struct fault whole = *fault;

    if (fault->kind == FAULT_RESET || fault->kind == FAULT_RESPOND ||
        fault->kind == FAULT_CORRUPT) {
        return NANOS_NEVER;
    }
    if (fault->kind == FAULT_TRICKLE) {
        return VERDICT_BLINK_NS / 10; /* One that holds nobody up for longer is as good as none. */
    }
    whole.parameters.of_ppm = whole.parameters.ratio_ppm = RATIO_ONE;
    return silences(fault) ? 2 * VERDICT_BLINK_NS : measure_harm_least_wait(&whole);
}

/* A delay lets each request through to its node. So a caller whose only attempt was answered sooner
   than that was held up by something else, such as a busy machine. */
static bool has_passed_all_unhindered(const struct review *review,
                                      const struct fault_record *record, nanos long_wait)
{
    const struct measurement *measurement = review->measurement;
    const struct fault *fault = &review->scenario->faults[record->fault];
    const nanos least = wait_of_a_hit(fault);
    bool is_known = fault->kind == FAULT_DELAY || fault->kind == FAULT_SLOW;

    for (size_t i = 0; i < record->target_count; i++) {
        is_known &= record->targets[i] < review->scenario->node_count;
    }
    for (size_t i = 0; is_known && i < measurement->request_count; i++) {
        const struct request_record *request = &measurement->requests[i];
        const nanos wait = request->ended - request->due;
        if (request->ended >= record->applied && request->due < record->cleared &&
            (request->disturbed || wait >= long_wait)) {
            is_known = request->success && request->attempts == 1 && wait < least;
        }
    }
    return is_known;
}

/* Nobody sees the attempts of this client. But a caller who is silenced or delayed has to wait
   for some time limit. A reset shows in no wait. */
static bool has_held_up_no_caller(const struct review *review, const struct fault_record *record)
{
    const nanos least = wait_of_a_hit(&review->scenario->faults[record->fault]);
    const struct requests_met met = verdict_met_by(review, record);
    const nanos long_wait = usual_wait(review, met) + VERDICT_BLINK_NS;

    return least >= 2 * VERDICT_BLINK_NS && least != NANOS_NEVER &&
           ((!met.disturbed && met.longest < long_wait) ||
            has_passed_all_unhindered(review, record, long_wait)) &&
           (!scenario_judges_streams(review->scenario) ||
            record->stream_hold_up < VERDICT_BLINK_NS);
}

/* A built-in client that gave the node up for its health checks was tried. */
static bool has_spared_all_attempts(const struct review *review, const struct fault_record *record)
{
    const nanos least = wait_of_a_hit(&review->scenario->faults[record->fault]);
    const struct requests_met met = verdict_met_by(review, record);

    if (least <= 0 || record->disturbance == DISTURBANCE_NONE ||
        review->measurement->disturbances[record->disturbance].figures[METRIC_DETECTION].state !=
            FIGURE_ABSENT) {
        return false;
    }
    if (review->measurement->request_count == 0) {
        return record->stream_hold_up < least / 2;
    }
    const nanos usual = nanos_min(met.shortest, usual_wait(review, met));
    return met.any && !met.stumbled && met.longest < nanos_max(least, nanos_add(usual, least / 2));
}

/* Would a caller who met that `respond` be seen to have got no right answer? */
static bool refuses_callers(const struct traffic *traffic, const struct fault_parameters *how)
{
    bool is_asked = false;

    for (size_t mix = 0; mix < traffic->request_count; mix++) {
        const struct traffic_request *entry = &traffic->requests[mix];
        is_asked |= how->path == nullptr || scenario_fault_covers_path(how, entry->path);
        for (size_t i = 0; i < how->status_count; i++) {
            uint16_t status = how->statuses[i];
            if (status < 400 ||
                (status < 500 && scenario_right_names_status(&entry->right, status))) {
                return false;
            }
        }
    }
    return is_asked;
}

/* That is known only where all callers make requests, and their attempts are seen. */
static bool has_spared_all_callers(const struct review *review, const struct fault_record *record)
{
    return record->was_active && review->scenario->traffic.stream_count == 0 &&
           scenario_client_is_seen(&review->scenario->client) &&
           has_spared_all_attempts(review, record);
}

/* Health checks keep their connection, which may be the only one that carries so many bytes. */
static bool has_reset_too_late(const struct review *review, const struct fault_record *record)
{
    const struct fault *fault = &review->scenario->faults[record->fault];

    return fault->kind == FAULT_RESET && fault->parameters.after_bytes > 0 && record->was_active &&
           record->stream_hold_up != NANOS_NEVER &&
           scenario_client_is_seen(&review->scenario->client) &&
           has_spared_all_attempts(review, record);
}

/* A bit may also flip in a header that nobody reads. */
static bool has_damaged_no_answer(const struct review *review, const struct fault_record *record)
{
    const struct measurement *measurement = review->measurement;
    const struct figure corrupted = measurement->metrics[METRIC_CORRUPTED];
    const bool are_bodies_whole =
        corrupted.state == FIGURE_VALUE ? corrupted.value == 0 : measurement->unproven_bodies == 0;

    return are_bodies_whole && measurement->streams.unproven == 0 && record->was_active &&
           record->stream_hold_up != NANOS_NEVER &&
           scenario_client_is_seen(&review->scenario->client) &&
           has_spared_all_attempts(review, record);
}

const char *verdict_why_share_is_unfelt(const struct review *review,
                                        const struct fault_record *record)
{
    const struct fault *fault = &review->scenario->faults[record->fault];
    const bool has_ratio =
        fault->kind == FAULT_SLOW ||
        (fault->kind == FAULT_LOSS && fault->parameters.between == BETWEEN_CLIENTS);
    const uint32_t share = has_ratio ? fault->parameters.ratio_ppm : fault->parameters.of_ppm;

    if (fault->kind == FAULT_CORRUPT) {
        return has_damaged_no_answer(review, record)
                   ? "no caller's answer was damaged, so it hit only health checks or headers that "
                     "nobody reads; raise 'ratio' or 'of'"
                   : nullptr;
    }
    if (fault->kind == FAULT_TRICKLE) {
        return has_spared_all_callers(review, record)
                   ? "it held no caller's answer up; lower its 'rate'"
                   : nullptr;
    }
    /* Health checks may ask for the same path as callers. */
    if (fault->kind == FAULT_RESPOND && fault->parameters.ratio_ppm < RATIO_ONE &&
        refuses_callers(&review->scenario->traffic, &fault->parameters) &&
        has_spared_all_callers(review, record)) {
        return "no attempt of a caller failed, so it hit only health checks; raise 'ratio' or the "
               "rate";
    }
    if (share == RATIO_ONE && has_reset_too_late(review, record)) {
        return "no attempt of a caller failed, so it hit only health checks; lower 'after_bytes'";
    }
    if (share == RATIO_ONE || !record->was_active ||
        !(scenario_client_is_seen(&review->scenario->client)
              ? has_spared_all_attempts(review, record)
              : has_held_up_no_caller(review, record))) {
        return nullptr;
    }
    return has_ratio
               ? "no caller had to wait, so it may have hit only health checks; raise 'ratio' or "
                 "the rate"
               : "no caller had to wait, so it may have hit only health checks; raise 'of'";
}

bool verdict_has_proxy_held_up_nobody(const struct review *review, const struct fault_record *asked)
{
    bool is_among = false;

    for (size_t i = 0; i < review->measurement->fault_count; i++) {
        const struct fault_record *record = &review->measurement->faults[i];
        if (fault_kind_holds_bytes_back(review->scenario->faults[record->fault].kind)) {
            if (!has_held_up_no_caller(review, record)) {
                return false;
            }
            is_among |= record == asked;
        }
    }
    return is_among;
}

bool verdict_has_share_missed(const struct run_result *run, const struct fault_record *record)
{
    const struct review review = {.scenario = run->scenario, .measurement = &run->measurement};

    return verdict_why_share_is_unfelt(&review, record) != nullptr;
}
