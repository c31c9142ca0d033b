/* Some faults can be in force and yet leave untried what they are there to try. Harm that callers
   came to is real all the same, but a run without harm is no pass. */
#include "base/text.h"
#include "core/verdict/proof/proof.h"

/* Streams try a fault that no request meets, unless the scenario asks whether requests are served.
 */
static bool do_streams_suffice(const struct review *review)
{
    static const enum metric of_requests[] = {METRIC_DOWNTIME, METRIC_FAILED_REQUESTS,
                                              METRIC_UNAVOIDABLE, METRIC_SUCCESS_RATIO};
    bool asks_for_requests = false;

    for (size_t i = 0; i < sizeof of_requests / sizeof *of_requests; i++) {
        asks_for_requests |= verdict_is_bounded(review, of_requests[i], DISTURBANCE_NONE);
    }
    return scenario_judges_streams(review->scenario) &&
           (review->measurement->request_count == 0 || !asks_for_requests);
}

/* Did all nodes fail between two requests, or after the last? */
static bool is_dark_unseen(const struct review *review, const struct fault_record *record)
{
    const struct measurement *measurement = review->measurement;

    if (!record->opens || record->disturbance == DISTURBANCE_NONE || do_streams_suffice(review)) {
        return false;
    }
    const struct disturbance *dark = &measurement->disturbances[record->disturbance];
    return text_equal(dark->unrecovered_why, unrecovered_dark) &&
           record->cleared >= nanos_add(record->onset, VERDICT_BLINK_NS) &&
           !verdict_requests_met(review->scenario, measurement, record->onset, record->cleared).any;
}

/* At a low rate a fault may join the disturbance of one that came long before, and have that one's
   figures, although no request came while it held. */
static bool has_joined_unseen(const struct review *review, const struct fault_record *record)
{
    enum fault_kind kind = review->scenario->faults[record->fault].kind;

    return record->opens && record->was_active && record->disturbance != DISTURBANCE_NONE &&
           review->measurement->disturbances[record->disturbance].fault_count > 1 &&
           kind != FAULT_FLAP && kind != FAULT_UPGRADE && kind != FAULT_RUN &&
           record->cleared >= nanos_add(record->onset, VERDICT_BLINK_NS) &&
           !scenario_judges_streams(review->scenario) && !verdict_met_by(review, record).any;
}

/* The requests of `settle` say nothing of the time in which its programs were at work. */
static bool has_operated_unseen(const struct review *review, const struct fault_record *record)
{
    nanos done = verdict_acted_until(record);

    return record->operation != nullptr && done >= nanos_add(record->onset, QUIET_NS) &&
           !do_streams_suffice(review) &&
           !verdict_requests_met(review->scenario, review->measurement, record->onset, done).any;
}

static bool have_streams_missed_it(const struct review *review, const struct fault_record *record)
{
    return record->opens && record->was_active && record->fell_between_events &&
           record->cleared >= nanos_add(record->onset, VERDICT_BLINK_NS) &&
           scenario_judges_streams(review->scenario) && !verdict_met_by(review, record).any;
}

/* A program may end only after the last caller has come, as while writes are verified. */
static bool is_still_draining(const struct review *review, const struct fault_record *record)
{
    const struct measurement *measurement = review->measurement;
    size_t count = measurement->request_count;
    nanos end = count > 0 ? measurement->requests[count - 1].due : measurement->traffic_end;

    return record->was_active && record->effective >= end &&
           record->drain.served_until > nanos_max(record->applied, end - QUIET_NS);
}

static bool has_any_request_arrived(const struct journal *journal)
{
    for (size_t i = 0; i < journal->count; i++) {
        const struct event *event = journal_at(journal, i);
        if ((event->kind == EVENT_EXECUTED && event->executed.request != REQUEST_NONE) ||
            (event->kind == EVENT_ARRIVED && event->arrived.request != REQUEST_NONE)) {
            return true;
        }
    }
    return false;
}

/* A spare may die unnoticed, and all nodes may behind a cache that they have filled. */
static bool were_all_unused(const struct review *review, const struct fault_record *record)
{
    size_t nodes = 0;

    for (size_t i = 0; i < record->target_count; i++) {
        nodes += record->targets[i] < review->scenario->node_count;
    }
    return record->opens && nodes == review->scenario->node_count &&
           review->measurement->met_nobody && review->scenario->expectation_count > 0 &&
           !scenario_client_is_seen(&review->scenario->client) &&
           !has_any_request_arrived(review->journal);
}

/* Clients of a cluster learn its ports from the nodes, and these lie behind the proxy. */
static bool may_be_bypassed(const struct review *review, const struct fault_record *record)
{
    return record->was_active && !scenario_client_is_seen(&review->scenario->client) &&
           record->target_count > 0 &&
           scenario_node_is_told(&review->scenario->nodes[record->targets[0]], "$(port)") &&
           verdict_is_bounded(review, METRIC_SWITCHOVER, record->disturbance) &&
           verdict_has_proxy_held_up_nobody(review, record) &&
           !has_any_request_arrived(review->journal);
}

/* Did a fault hold for a second or more while the register was not both written and read? */
static bool is_register_idle(const struct review *review, const struct fault_record *record,
                             nanos from, nanos until)
{
    const struct measurement *measurement = review->measurement;

    if (!review->scenario->registers.enabled || !record->opens ||
        nanos_min(until, measurement->traffic_end) < nanos_add(from, QUIET_NS)) {
        return false;
    }
    struct requests_met met = verdict_requests_met(review->scenario, measurement, from, until);
    return measurement->registers.any_value && !(met.register_write && met.register_read);
}

/* Each event is a hit, long before a stream has had `after_bytes`. */
static bool has_cut_no_stream(const struct review *review, const struct fault_record *record)
{
    return scenario_fault_cuts_late(&review->scenario->faults[record->fault]) &&
           record->met_stream && !record->fell_between_events &&
           scenario_judges_streams(review->scenario) && record->stream_hold_up <= QUIET_NS / 2;
}

/* The streams that bascule itself closes when traffic ends are hits as well. */
static bool has_held_no_close(const struct review *review, const struct fault_record *record)
{
    return review->scenario->faults[record->fault].kind == FAULT_SLOW_CLOSE && record->met_stream &&
           record->cleared >= review->measurement->traffic_end &&
           record->hits <= scenario_stream_callers(&review->scenario->traffic) &&
           record->stream_hold_up <= QUIET_NS / 2;
}

static bool has_any_met_requests(const struct measurement *measurement)
{
    for (size_t i = 0; i < measurement->fault_count; i++) {
        if (measurement->faults[i].met_request) {
            return true;
        }
    }
    return false;
}

/* A stream makes a fault active, and so gives it the times of requests that were elsewhere. */
static bool has_borrowed_times(const struct review *review, const struct fault_record *record)
{
    return !scenario_judges_streams(review->scenario) && record->disturbance != DISTURBANCE_NONE &&
           (verdict_is_bounded(review, METRIC_WORST_LATENCY, record->disturbance) ||
            verdict_is_bounded(review, METRIC_OUTAGE, record->disturbance) ||
            verdict_is_bounded(review, METRIC_FIRST_SUCCESS, record->disturbance)) &&
           verdict_met_only_streams(review->scenario, review->measurement, record) &&
           !has_any_met_requests(review->measurement);
}

/* Behind a client that nobody can look into, `current` is a guess: by the latest arrival, which may
   be a copy, and without requests by the events of a program. */
static const char *why_aim_was_lost(const struct review *review, const struct fault_record *record)
{
    if (review->scenario->faults[record->fault].target != TARGET_CURRENT || !record->opens ||
        record->was_active || scenario_client_is_seen(&review->scenario->client)) {
        return nullptr;
    }
    /* A flap takes aim once, and callers may well keep away from its later phases. */
    for (const struct fault_record *earlier = review->measurement->faults; earlier < record;
         earlier++) {
        if (earlier->fault == record->fault) {
            return nullptr;
        }
    }
    if (review->measurement->request_count > 0) {
        return "'current' was a node that served nobody, perhaps one that gets copies; name the "
               "one that does";
    }
    return review->measurement->are_feeders_known
               ? "no event had come from its node just then; let it come later, or give the "
                 "streams a 'warmup'"
               : "nobody knows whether a stream was at its node; have the client tell the "
                 "'node' of each event";
}

static const char *why_streams_show_nothing(const struct review *review,
                                            const struct fault_record *record)
{
    if (have_streams_missed_it(review, record)) {
        return "no event was due while it held, and no request came; hold it for longer than the "
               "streams' 'interval'";
    }
    if (has_cut_no_stream(review, record)) {
        return "no stream was cut while it held; lower 'after_bytes', or hold it longer";
    }
    if (has_borrowed_times(review, record)) {
        return "it met only streams, and only requests are bounded; hit a node that these ask, or "
               "add to expect: 'stream_gap: < 5s'";
    }
    if (has_held_no_close(review, record)) {
        return "no connection ended before the run did; kill its node meanwhile, or send requests "
               "with 'keepalive: false'";
    }
    return nullptr;
}

/* Does a bound on disturbances speak for that fault, and for none in which a node had its turn? */
static bool is_all_that_a_bound_has(const struct review *review, const struct fault_record *record)
{
    const struct measurement *measurement = review->measurement;

    for (size_t i = 0; i < review->scenario->expectation_count; i++) {
        const struct expectation *bound = &review->scenario->expectations[i];
        bool is_alone = metric_scope(bound->metric) == METRIC_SCOPE_DISTURBANCE &&
                        (bound->fault == FAULT_NONE || bound->fault == record->fault);
        for (size_t k = 0; is_alone && k < measurement->fault_count; k++) {
            const struct fault_record *other = &measurement->faults[k];
            is_alone = (bound->fault != FAULT_NONE && bound->fault != other->fault) ||
                       !other->was_active ||
                       verdict_had_no_turn(review->scenario, measurement, other);
        }
        if (is_alone) {
            return true;
        }
    }
    return false;
}

static const char *why_unfelt(const struct review *review, const struct fault_record *record)
{
    const char *why = verdict_why_kind_is_unfelt(review, record);

    if (!review->scenario->faults[record->fault].by_chance && is_still_draining(review, record)) {
        return "its process ended only after the last caller had come, and callers were not seen "
               "to have left it; lengthen 'duration'";
    }
    if (why != nullptr || review->scenario->faults[record->fault].by_chance) {
        return why;
    }
    if (review->scenario->client.page.given) {
        why = verdict_why_share_is_unfelt(review, record);
        return why != nullptr ? why : verdict_unable_standby(review, record);
    }
    if (is_register_idle(review, record, record->onset, record->cleared) ||
        is_register_idle(review, record, record->onset, verdict_acted_until(record)) ||
        is_register_idle(review, record, nanos_max(record->onset, record->drain.served_until),
                         record->cleared)) {
        return "the register was not both written and read while it held; raise the rate, or the "
               "'weight' of 'register'";
    }
    if (is_dark_unseen(review, record)) {
        return "no request came while no node could answer; hold it longer, or raise the rate";
    }
    if (has_operated_unseen(review, record)) {
        return "no request came while its programs ran; raise the rate of that time";
    }
    if (has_joined_unseen(review, record)) {
        return "no request came while it held; hold it longer, let it come sooner, or raise the "
               "rate";
    }
    why = why_aim_was_lost(review, record);
    why = why != nullptr ? why : why_streams_show_nothing(review, record);
    if (why != nullptr) {
        return why;
    }
    if (were_all_unused(review, record)) {
        return "it hit all nodes, and no request of the run had reached any; see that the client's "
               "address leads to those under 'nodes'";
    }
    why = verdict_why_share_is_unfelt(review, record);
    if (why != nullptr) {
        return why;
    }
    if (may_be_bypassed(review, record)) {
        return "no caller had to wait, and none was seen at its node; hit one that they ask, and "
               "by 'blackhole' if they learn its port from the node and so go past the proxy";
    }
    if (verdict_had_no_turn(review->scenario, review->measurement, record) &&
        (verdict_is_bounded(review, METRIC_SWITCHOVER, record->disturbance) ||
         is_all_that_a_bound_has(review, record))) {
        return record->may_lack_turn
                   ? "its node had so few turns that none need have come while it held; hold it "
                     "longer, raise the rate, or lengthen the time before it"
                   : "no request went to its node while it held; hold it longer, raise the rate, "
                     "or hit "
                     "a node that the client asks";
    }
    why = verdict_why_mirror_is_untried(review, record);
    return why != nullptr ? why : verdict_unable_standby(review, record);
}

const char *verdict_unfelt_fault(const struct review *review)
{
    for (size_t i = 0; i < review->measurement->fault_count; i++) {
        const struct fault_record *record = &review->measurement->faults[i];
        const char *why = why_unfelt(review, record);
        if (why != nullptr) {
            return arena_printf(review->arena, "fault '%s' shows nothing: %s",
                                review->scenario->faults[record->fault].id, why);
        }
    }
    for (uint32_t i = 0; i < review->scenario->fault_count; i++) {
        const char *text = verdict_untried_flap(review, i);
        text =
            text != nullptr ? text : verdict_untried_writes(review, &review->scenario->faults[i]);
        if (text != nullptr) {
            return text;
        }
    }
    return nullptr;
}
