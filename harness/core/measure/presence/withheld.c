/* Was the answer still held back when its caller was told of a success?

     node      request ├─────────── held for 2 s ───────────┤ answer
     client            ├─ 300 ms ─┤ gives up, and tells an old answer

   A fault that holds all answers tells that by its times. Of all else a stub's log
   tells, or whoever saw the client hang up (tries.c). */
#include "core/measure/presence/presence.h"

/* An answer may bear the time of the turn in which it was read, which began a little before. */
static const nanos stamped_within_ns = 100 * NANOS_PER_MS;

/* Did the caller have its answer sooner than a fault let any through from that node? What is held
   back goes out at once when the fault is undone, a little before that is confirmed. */
static bool was_too_soon(const struct measure_state *m, uint16_t node, uint32_t request)
{
    bool is_too_soon[FAULT_KINDS] = {false}; /* Of two of one kind the later one acts. */

    for (size_t i = 0; i < m->ret->fault_count && m->record_of[request] != RECORD_NONE; i++) {
        const struct request_record *record = &m->ret->requests[m->record_of[request]];
        const struct fault_record *held = &m->ret->faults[i];
        const struct fault *fault = &m->scenario->faults[held->fault];
        if (!measure_presence_targets(held, node) || held->applied > record->ended ||
            held->cleared < record->due) {
            continue;
        }
        is_too_soon[fault->kind] =
            held->effective <= record->due &&
            held->cleared >= nanos_add(record->ended, m->scenario->traffic.slow) &&
            record->ended - record->due < measure_harm_least_wait(fault);
        if (!scenario_fault_is_slight(m->scenario, fault) && !is_too_soon[fault->kind]) {
            return false; /* This fault may have taken the place of another one. */
        }
    }
    return is_too_soon[FAULT_DELAY] || is_too_soon[FAULT_SLOW] || is_too_soon[FAULT_THROTTLE];
}

/* Had the stub not let out all of the answer? Who tells of another body may have taken a part for
   the whole, which `corrupted` counts. */
static bool was_unsent(const struct measure_state *m, const struct event *logged)
{
    const struct reply *reply = &m->replies[logged->executed.request];
    uint64_t whole = logged->executed.answer_hash;

    if (logged->executed.end - stamped_within_ns > reply->ended) {
        return true;
    }
    return logged->executed.cut && whole != HASH_OF_NOTHING &&
           (!reply->has_body_hash || reply->body_hash == whole);
}

bool measure_presence_was_withheld(const struct measure_state *m, const struct event *arrival)
{
    return was_too_soon(m, arrival->node, measure_arrived_request(arrival)) ||
           (arrival->kind == EVENT_EXECUTED && was_unsent(m, arrival));
}
