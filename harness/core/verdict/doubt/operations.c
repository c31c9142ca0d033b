/* An operation that failed, or did not come to its end, proves nothing good. The harm that callers
   met meanwhile was real, so a run that failed stays failed. */
#include "core/verdict/parts.h"

static void doubt_programs(const struct review *review, const struct fault *fault,
                           const struct operation_record *record)
{
    static const char *const programs[OPERATION_STAGES] = {[OPERATION_EXITED] = "the command",
                                                           [OPERATION_DONE] = "'until'",
                                                           [OPERATION_UNDONE] = "'undo'"};

    for (size_t stage = OPERATION_EXITED; stage < OPERATION_STAGES; stage++) {
        const char *words = record->last_words[stage];
        if (record->status[stage] != 0 && programs[stage] != nullptr) {
            VERDICT_ADD_REASON(review, REASON_OPERATION_FAILED,
                               "%s of '%s' ended with status %u%s%s", programs[stage], fault->id,
                               record->status[stage], words[0] != '\0' ? "; its last words: " : "",
                               words);
        }
    }
}

const char *verdict_failed_leftover(const struct review *review, const struct fault_record *record)
{
    const struct operation_record *operation = record->operation;

    if (operation == nullptr || operation->status[OPERATION_LEFTOVER_FAILED] == 0) {
        return nullptr;
    }
    return arena_printf(review->arena,
                        "'%s' left '%s' in the background, which ended with status %u; if that "
                        "does no harm, add '|| true' to it",
                        review->scenario->faults[record->fault].id,
                        operation->last_words[OPERATION_LEFTOVER_FAILED],
                        operation->status[OPERATION_LEFTOVER_FAILED]);
}

static const char *what_went_on(const struct review *review, const struct fault *fault,
                                const struct operation_record *record, nanos end)
{
    if (record->at[OPERATION_EXITED] > end) {
        return "its command was still running";
    }
    if (record->at[OPERATION_DONE] <= end) {
        return arena_printf(review->arena,
                            "callers had not been undisturbed for as long as 'settle' asks%s",
                            review->measurement->metrics[METRIC_ANSWERED_4XX].value > 0
                                ? "; a 4xx disturbs, unless 'right' names it"
                                : "");
    }
    return fault->operation.until.count > 0
               ? "'until' was not true, or a process that it left behind was still running"
               : "a process that it left behind was still running";
}

/* The callers of each address must have been served before it: those of one say nothing of
   another. */
static void doubt_start(const struct review *review, const struct fault *fault, nanos start)
{
    const struct measurement *measurement = review->measurement;
    const struct traffic *traffic = &review->scenario->traffic;
    size_t addresses = scenario_addresses(traffic);

    for (size_t address = 0; address < addresses; address++) {
        bool was_served = false;
        for (size_t i = 0; i < measurement->request_count && !was_served; i++) {
            const struct request_record *record = &measurement->requests[i];
            was_served =
                record->mix % addresses == address && record->success && record->ended < start;
        }
        if (!was_served && !reason_list_has(review->reasons, REASON_BASELINE_UNHEALTHY)) {
            VERDICT_ADD_REASON(review, REASON_BASELINE_UNHEALTHY,
                               "no caller of '%s' had been served when '%s' began, the warm-up "
                               "aside; if it came too soon for that, give it a later 'at'",
                               traffic->requests[address].path, fault->id);
        }
    }
}

bool verdict_doubt_operations(const struct review *review)
{
    const struct measurement *measurement = review->measurement;
    size_t before = review->reasons->count;

    for (size_t i = 0; i < measurement->fault_count; i++) {
        const struct fault_record *record = &measurement->faults[i];
        const struct fault *fault = &review->scenario->faults[record->fault];
        if (record->operation == nullptr || record->effective == NANOS_NEVER) {
            continue;
        }
        doubt_start(review, fault, record->applied);
        doubt_programs(review, fault, record->operation);
        /* That may have been a mere helper, or the very thing that was to reach callers. */
        const char *leftover = verdict_failed_leftover(review, record);
        if (leftover != nullptr && !record->operation->reached) {
            VERDICT_ADD_REASON(review, REASON_FAULT_UNCONFIRMED, "%s", leftover);
        }
        if (record->cleared == NANOS_NEVER) {
            nanos end =
                nanos_min(measurement->traffic_end, record->planned + fault->operation.within);
            VERDICT_ADD_REASON(review, REASON_OPERATION_UNFINISHED,
                               "'%s' was not over after %s: %s", fault->id,
                               verdict_nanos_text(review->arena, end - record->planned),
                               what_went_on(review, fault, record->operation, end));
        }
    }
    return review->reasons->count > before;
}
