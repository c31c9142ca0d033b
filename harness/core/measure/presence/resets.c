/* An answer that is reset midway fails its caller, or is asked for again. Where neither happens, a
   client has told of a success that it did not get. */
#include "base/request_form.h"
#include "core/measure/presence/presence.h"

/* Fewer resets may all have met health checks. */
enum { RESETS_MIN = 3 };

/* Returns how often a request failed under the fault, or came again. Fills by record whether its
   last try was at a target while the fault held. */
static uint64_t count_noticed(const struct measure_state *m, const struct fault_record *fault,
                              bool *was_there)
{
    const bool *is_aside = measure_presence_find_side_arrivals(m);
    size_t *lasts = ARENA_ARRAY(m->scratch, size_t, m->ret->request_count + 1); /* arrivals */
    uint64_t noticed = 0;

    for (size_t i = 0; i < m->arrivals.count; i++) {
        const struct event *arrival = m->arrivals.events[i];
        uint32_t record = m->record_of[measure_arrived_request(arrival)];
        if (record == RECORD_NONE) {
            continue;
        }
        /* An audit is not the request once more, whichever of the two was taken for which. */
        const struct event *before =
            was_there[record] ? m->arrivals.events[lasts[record]] : nullptr;
        bool is_another = before != nullptr && (is_aside[i] || is_aside[lasts[record]]) &&
                          ((measure_arrived_form(before) ^ measure_arrived_form(arrival)) &
                           REQUEST_FORM_OUTLINE) != 0;
        if (is_another && !measure_presence_targets(fault, arrival->node)) {
            continue;
        }
        bool is_repeated = was_there[record] && !is_another;
        lasts[record] = i;
        was_there[record] = measure_presence_targets(fault, arrival->node) &&
                            m->ret->requests[record].ended >= fault->applied &&
                            arrival->at < fault->cleared;
        noticed += is_repeated || (was_there[record] && !m->ret->requests[record].success);
    }
    return noticed;
}

/* A client may notice only the resets that fall into a head, or those of one path, so such callers
   vouch for no others. Health checks are reset too, and under a share, or where few succeeded, may
   explain all hits. */
static void mark_unnoticed(struct measure_state *m, const struct fault_record *fault)
{
    bool *was_there = ARENA_ARRAY(m->scratch, bool, m->ret->request_count + 1);
    const uint64_t noticed = count_noticed(m, fault, was_there);
    size_t successes = 0;

    for (size_t i = 0; i < m->ret->request_count; i++) {
        was_there[i] &= m->ret->requests[i].success && m->ret->requests[i].due >= fault->effective;
        successes += was_there[i];
    }
    const bool are_few_noticed = fault->hits >= 2 * noticed + RESETS_MIN;
    const bool are_many_unnoticed =
        m->scenario->faults[fault->fault].parameters.of_ppm >= RATIO_ONE &&
        successes >= MADE_UP_MIN && fault->hits >= noticed + noticed / 4 + MADE_UP_MIN;
    for (size_t i = 0; i < m->ret->request_count; i++) {
        struct request_record *record = &m->ret->requests[i];
        record->made_up |=
            was_there[i] &&
            (are_many_unnoticed ||
             (are_few_noticed && (noticed == 0 || !m->replies[record->request].has_body_hash)));
    }
}

void measure_presence_mark_unnoticed_resets(struct measure_state *m)
{
    for (size_t i = 0; m->caller_count == 0 && i < m->ret->fault_count; i++) {
        const struct fault_record *held = &m->ret->faults[i];
        const struct fault *fault = &m->scenario->faults[held->fault];
        if (fault->kind == FAULT_RESET && fault->parameters.after_bytes > 0) {
            mark_unnoticed(m, held);
        }
    }
}
