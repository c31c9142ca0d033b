/* Some faults can be in force and yet leave untried what they are there to try. Harm that callers
   came to is real all the same, but a run without harm is no pass. */
#include "base/text.h"
#include "core/verdict/parts.h"

/* Dark time that is shorter may be there only to end all connections. */
#define BLINK_NS (100 * NANOS_PER_MS)

/* Did all nodes fail between two requests, or after the last? */
static bool is_dark_unseen(const struct review *review, const struct fault_record *record)
{
    const struct measurement *measurement = review->measurement;

    if (!record->opens || record->disturbance == DISTURBANCE_NONE ||
        verdict_are_streams_judged(review->scenario)) {
        return false;
    }
    const struct disturbance *dark = &measurement->disturbances[record->disturbance];
    if (dark->unrecovered_why == NULL || !text_equal(dark->unrecovered_why, "dark") ||
        record->cleared < nanos_add(record->onset, BLINK_NS)) {
        return false;
    }
    for (size_t i = 0; i < measurement->request_count; i++) {
        const struct request_record *request = &measurement->requests[i];
        if (request->due < record->cleared && request->ended >= record->onset) {
            return false;
        }
    }
    return true;
}

static bool are_all_turns_shunned(const struct measurement *measurement, uint32_t fault)
{
    for (size_t i = 0; i < measurement->fault_count; i++) {
        if (measurement->faults[i].fault == fault && !measurement->faults[i].was_shunned) {
            return false;
        }
    }
    return true;
}

/* Does `lost` leave out one of its targets, and does `diverged` not speak for that one either? */
static bool is_left_out(const struct review *review, const struct fault_record *record)
{
    const struct register_measurement *seen = &review->measurement->registers;

    for (size_t i = 0; seen->kept.any_value && i < record->target_count; i++) {
        uint16_t node = record->targets[i];
        if (node < review->scenario->node_count && !seen->kept.has_answered[node] &&
            !seen->copies.has_answered[node]) {
            return true;
        }
    }
    return false;
}

/* Did a fault hold for a second or more while the register was not both written and read? */
static bool is_register_idle(const struct review *review, const struct fault_record *record)
{
    const struct measurement *measurement = review->measurement;
    bool was_written = false;
    bool was_read = false;

    if (!review->scenario->registers.enabled || !record->opens ||
        nanos_min(record->cleared, measurement->traffic_end) < nanos_add(record->onset, QUIET_NS)) {
        return false;
    }
    for (size_t i = 0; i < measurement->request_count; i++) {
        const struct request_record *request = &measurement->requests[i];
        enum register_role role = review->scenario->traffic.requests[request->mix].role;
        if (request->due < record->cleared && request->ended >= record->onset) {
            was_written |= role == REGISTER_CREATES || role == REGISTER_WRITES;
            was_read |= role == REGISTER_READS;
        }
    }
    return measurement->registers.any_value && !(was_written && was_read);
}

/* Was a write under way while the fault held or, if that will do, a disturbed request? */
static bool has_met_write(const struct review *review, const struct fault_record *record,
                          bool or_harm)
{
    for (size_t i = 0; i < review->measurement->request_count; i++) {
        const struct request_record *request = &review->measurement->requests[i];
        if (request->due < record->cleared && request->ended >= record->applied &&
            ((or_harm && request->disturbed) ||
             measure_is_write(review->scenario->traffic.requests[request->mix].method))) {
            return true;
        }
    }
    return false;
}

/* Are `duplicates` bounded, and writes so rare that none came in faults of a second or more? */
static bool were_writes_spared(const struct review *review)
{
    bool is_asked = verdict_is_bounded(review, METRIC_DUPLICATES, DISTURBANCE_NONE) &&
                    measure_has_writes(&review->scenario->traffic);
    bool any_long = false;

    for (size_t i = 0; is_asked && i < review->measurement->fault_count; i++) {
        const struct fault_record *record = &review->measurement->faults[i];
        if (has_met_write(review, record, false)) {
            return false;
        }
        any_long |= record->opens && record->cleared >= nanos_add(record->applied, QUIET_NS);
    }
    return any_long;
}

static const char *why_unfelt(const struct review *review, const struct fault_record *record)
{
    const struct fault *fault = &review->scenario->faults[record->fault];

    if (fault->kind == FAULT_UPGRADE && record->cleared >= review->measurement->traffic_end) {
        return "a node did not answer right in its new version before traffic ended; see its log, "
               "or lengthen 'duration'";
    }
    if (fault->parameters.between == BETWEEN_NODES && record->hits == 0) {
        return "no packet between nodes was lost; nodes reach each other at $(address.NODE), and "
               "built-in stubs never do";
    }
    if (fault->kind == FAULT_NAME && record->hits == 0) {
        return "nobody looked the name up while it held; hold it for longer than the 'ttl', or "
               "stop the old node too";
    }
    if (fault->kind == FAULT_NAME && record->was_shunned && record->was_met) {
        return "the name was looked up, but callers stayed with the old node; stop that too, to "
               "see whether they can follow";
    }
    if (fault->kind == FAULT_UPGRADE && are_all_turns_shunned(review->measurement, record->fault)) {
        return "no caller came to the new version, but perhaps for a trial; see its log, upgrade "
               "all nodes, lengthen 'each' and "
               "'duration', or spread the load ('order: round-robin')";
    }
    /* Many servers sync now and then by themselves, which confirms a bad disk all the same. */
    if (fault->kind == FAULT_DISK && !has_met_write(review, record, true)) {
        return "no caller wrote while it held; add a write to 'traffic.requests'";
    }
    if (fault->parameters.data == DATA_LOST && is_left_out(review, record)) {
        return "the node that lost its data answered no read at the end; see its log, or, if only "
               "a leader answers, give 'register' a 'local'";
    }
    if (!fault->by_chance && is_register_idle(review, record)) {
        return "the register was not both written and read while it held; raise the rate, or the "
               "'weight' of 'register'";
    }
    if (!fault->by_chance && is_dark_unseen(review, record)) {
        return "no request came while no node could answer; hold it longer, or raise the rate";
    }
    return NULL;
}

const char *verdict_unfelt_fault(const struct review *review)
{
    for (size_t i = 0; i < review->measurement->fault_count; i++) {
        const struct fault_record *record = &review->measurement->faults[i];
        const char *why = why_unfelt(review, record);
        if (why != NULL) {
            return arena_printf(review->arena, "fault '%s' shows nothing: %s",
                                review->scenario->faults[record->fault].id, why);
        }
    }
    return were_writes_spared(review) ? "no write came while a fault held, so 'duplicates' shows "
                                        "nothing; raise the 'weight' of writes, or the rate"
                                      : NULL;
}
