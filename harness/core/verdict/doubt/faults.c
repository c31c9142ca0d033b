/* Did every fault come when it was due, take effect, and meet traffic? What a fault did not do
   proves nothing about the client. */
#include "base/text.h"
#include "core/verdict/parts.h"

static const nanos fault_late_max_ns = 100 * NANOS_PER_MS;

/* The hits of a fault are counted in these. */
static const char *hit_word(enum fault_kind kind)
{
    switch (fault_kind_class(kind)) {
    case FAULT_CLASS_WIRE:
        return "connection";
    case FAULT_CLASS_PACKET:
        return "packet";
    case FAULT_CLASS_DISK:
        return "call";
    case FAULT_CLASS_PROCESS:
    case FAULT_CLASS_ANSWER:
    case FAULT_CLASS_CLIENT:
    case FAULT_CLASS_OPERATION:
        break;
    }
    return "request";
}

/* The proxy counts the hits of faults on the wire: if it died, the count is lost. */
static bool hits_are_lost(const struct review *review, enum fault_kind kind)
{
    return fault_kind_class(kind) == FAULT_CLASS_WIRE &&
           reason_list_has(review->reasons, REASON_PROXY_DIED);
}

/* Had one of its targets died by itself since the first fault? That is told already, and casts no
   doubt on a missed expectation. */
static bool was_target_dead(const struct measurement *measurement,
                            const struct fault_record *record)
{
    for (size_t i = 0; i < record->target_count; i++) {
        const struct node_measurement *node = &measurement->nodes[record->targets[i]];
        size_t last = 0;
        while (last + 1 < node->state_count && node->states[last + 1].at <= record->planned) {
            last++;
        }
        if (last > 0 && node->states[last].at >= measurement->first_fault &&
            text_equal(node->states[last].why, "down")) {
            return true;
        }
    }
    return false;
}

static const char *nobody_came_text(const struct review *review, const struct fault *fault)
{
    if (review->scenario->client.page.given && scenario_fault_acts_as(fault) == FAULT_RESTART) {
        return arena_printf(
            review->arena,
            "the page was not seen to do its task while the node of fault '%s' was away: let that "
            "start more slowly, as by 'sleep 2' before its command, and let the run last beyond it",
            fault->id);
    }
    if (review->scenario->client.page.given) {
        return arena_printf(review->arena,
                            "the page was not seen to do its task while fault '%s' held: hold it "
                            "longer, and let the run last until a wait would be overdue",
                            fault->id);
    }
    if (review->measurement->request_count == 0 && review->scenario->traffic.stream_count > 0 &&
        !scenario_judges_streams(review->scenario)) {
        return arena_printf(review->arena,
                            "fault '%s' could meet only streams, and none is bounded; add to "
                            "expect: 'stream_gap: < 5s'",
                            fault->id);
    }
    return arena_printf(review->arena,
                        "no request met fault '%s': hold it longer, raise the rate, or aim it at a "
                        "node that callers ask",
                        fault->id);
}

/* Returns what the fault did not do, or nullptr if it did what it should. */
static const char *unconfirmed_text(const struct review *review, const struct fault_record *record)
{
    const struct fault *fault = &review->scenario->faults[record->fault];

    if (was_target_dead(review->measurement, record)) {
        return nullptr;
    }
    if (record->failure != nullptr) {
        const char *phase = fault->kind != FAULT_FLAP
                                ? ""
                                : arena_printf(review->arena, " at %s",
                                               verdict_nanos_text(review->arena, record->planned));
        return arena_printf(review->arena, "fault '%s' failed%s: %s", fault->id, phase,
                            record->failure);
    }
    if (record->refusal != nullptr) {
        return nullptr;
    }
    if (record->applied == NANOS_NEVER) {
        if (record->planned >= review->measurement->traffic_end) {
            return nullptr;
        }
        return arena_printf(review->arena, "fault '%s' was due at %s but never applied", fault->id,
                            verdict_nanos_text(review->arena, record->planned));
    }
    if (record->effective == NANOS_NEVER && measure_may_drain(fault->kind)) {
        return arena_printf(
            review->arena,
            "fault '%s' was applied at %s, but its process %s by the end of the run; "
            "lengthen 'duration', or see in its log what it waits for",
            fault->id, verdict_nanos_text(review->arena, record->applied),
            record->opens ? "had not ended" : "was not ready");
    }
    if (record->effective == NANOS_NEVER) {
        return arena_printf(review->arena,
                            "fault '%s' was applied at %s but nothing confirmed its effect",
                            fault->id, verdict_nanos_text(review->arena, record->applied));
    }
    if (record->survivor != nullptr) {
        return arena_printf(review->arena,
                            "'%s' served on under fault '%s', which has hit something else than "
                            "its server: name the program or container that answers at its port",
                            record->survivor, fault->id);
    }
    if (record->met_no_body && !fault->by_chance) {
        return arena_printf(review->arena,
                            "fault '%s' spoils bodies, and no answer to a caller had one; add a "
                            "request to 'traffic.requests' whose answer has",
                            fault->id);
    }
    if (record->opens && record->onset >= review->measurement->traffic_end) {
        return arena_printf(review->arena,
                            "fault '%s' took effect only at %s, when there was no traffic any more",
                            fault->id, verdict_nanos_text(review->arena, record->onset));
    }
    if (record->hits > 0 || !fault_kind_needs_hits(fault->kind) || fault->by_chance ||
        fault->parameters.between == BETWEEN_NODES || hits_are_lost(review, fault->kind)) {
        return nullptr;
    }
    if (record->was_met) {
        return arena_printf(review->arena,
                            "fault '%s' (%s) hit no %s although its target was serving; it "
                            "did not bite",
                            fault->id, fault_kind_word(fault->kind), hit_word(fault->kind));
    }
    return record->was_active ? nobody_came_text(review, fault) : nullptr;
}

static void find_bad_application(const struct review *review, const struct fault_record *record)
{
    const char *text = unconfirmed_text(review, record);

    if (text != nullptr) {
        VERDICT_ADD_REASON(review, REASON_FAULT_UNCONFIRMED, "%s", text);
    }
    if (record->applied == NANOS_NEVER || record->applied - record->planned <= fault_late_max_ns) {
        return;
    }
    text = arena_printf(review->arena,
                        "fault '%s' was applied %s late; more than %s is doubt about the harness, "
                        "not the client",
                        review->scenario->faults[record->fault].id,
                        verdict_nanos_text(review->arena, record->applied - record->planned),
                        verdict_nanos_text(review->arena, fault_late_max_ns));
    VERDICT_ADD_REASON(review, REASON_FAULT_LATE, "%s", text);
}

/* When the fault should have been planned once more. NANOS_NEVER if it was planned as often as it
   was due. */
static nanos missing_since(const struct review *review, uint32_t index)
{
    const struct fault *fault = &review->scenario->faults[index];
    const struct measurement *measurement = review->measurement;
    nanos first = NANOS_NEVER;
    uint64_t count = 0;

    for (size_t i = 0; i < measurement->fault_count; i++) {
        if (measurement->faults[i].fault == index) {
            first = nanos_min(first, measurement->faults[i].planned);
            count++;
        }
    }
    if (count == 0) {
        return fault_waits(fault) ? NANOS_NEVER : fault->at_to;
    }
    if (first == NANOS_NEVER ||
        count >= scenario_fault_applications(review->scenario, fault, first)) {
        return NANOS_NEVER;
    }
    return first + (nanos)count * fault->parameters.every;
}

/* Looks for a fault, or a down phase of a flap, that the journal does not even hold as planned. */
static void find_missing_fault(const struct review *review, uint32_t index)
{
    const struct fault *fault = &review->scenario->faults[index];
    nanos at = missing_since(review, index);

    if (at < review->measurement->traffic_end) {
        VERDICT_ADD_REASON(review, REASON_FAULT_UNCONFIRMED,
                           "fault '%s' was due by %s but never applied%s", fault->id,
                           verdict_nanos_text(review->arena, at),
                           fault->kind == FAULT_UPGRADE && at > fault->at_to
                               ? " to the next node, as the one before was not ready"
                               : "");
    }
}

/* A fault proves nothing if no request was under way while it held. */
static void find_untouched_disturbances(const struct review *review)
{
    const struct measurement *measurement = review->measurement;

    if (scenario_judges_streams(review->scenario)) {
        return;
    }
    for (size_t i = 0; i < measurement->disturbance_count; i++) {
        const struct disturbance *disturbance = &measurement->disturbances[i];
        if (disturbance->kind != DISTURBANCE_FAULT || !disturbance->was_active ||
            !disturbance->untouched) {
            continue;
        }
        const struct fault_record *record = &measurement->faults[disturbance->faults[0]];
        /* Of a fault that did not hold, that is the reason. */
        if (record->failure == nullptr || was_target_dead(measurement, record)) {
            VERDICT_ADD_REASON(review, REASON_FAULT_UNCONFIRMED, "%s",
                               nobody_came_text(review, &review->scenario->faults[record->fault]));
        }
    }
}

void verdict_doubt_faults(const struct review *review)
{
    find_untouched_disturbances(review);
    for (size_t i = 0; i < review->measurement->fault_count; i++) {
        find_bad_application(review, &review->measurement->faults[i]);
    }
    for (uint32_t i = 0; i < review->scenario->fault_count; i++) {
        if (review->measurement->ignored_faults == nullptr ||
            !review->measurement->ignored_faults[i]) {
            find_missing_fault(review, i);
        }
    }
}
