/* What the figures do not tell of programs that ended, or began again. docs/faults.md, "Programs
   that end or begin". */
#include "core/verdict/parts.h"

enum { HUNG_UP_QUESTIONS = 5 };

/* A server may load its application at the first request, and ours come before those of callers. */
static void note_cold_starts(struct arena *arena, const struct journal *journal,
                             struct run_result *run)
{
    const struct scenario *scenario = run->scenario;
    bool *is_back = ARENA_ARRAY(arena, bool, scenario->process_count);

    for (size_t i = 0; i < journal->count; i++) {
        const struct event *event = journal_at(journal, i);
        if (event->kind == EVENT_NODE) {
            is_back[event->node] = event->at > 0 && event->node_change.state == NODE_STATE_READY;
        } else if (event->kind == EVENT_ASKED && is_back[event->node] && event->asked.right) {
            is_back[event->node] = false;
        } else if (event->kind == EVENT_ASKED && is_back[event->node] &&
                   event->asked.outcome == OUTCOME_TIMEOUT) {
            reason_list_add(
                &run->notes, arena, REASONS, "fault",
                arena_printf(arena,
                             "'%s' was ready again and kept bascule's own first request waiting; "
                             "if it loads at its first request, that spared callers the wait",
                             scenario->nodes[event->node].name));
            return;
        }
    }
}

/* A 503 asks for time. Other errors may be those of the first requests, whenever these come. */
static void note_first_errors(struct arena *arena, const struct journal *journal,
                              struct run_result *run, uint16_t node)
{
    bool is_back = false;
    size_t errors = 0;

    for (size_t i = 0; i < journal->count; i++) {
        const struct event *event = journal_at(journal, i);
        if (event->node == node && event->kind == EVENT_NODE) {
            is_back = event->at > 0 && (is_back || event->node_change.state == NODE_STATE_EXITED);
        } else if (event->node == node && event->kind == EVENT_ASKED && is_back) {
            errors += event->asked.status >= 500 && event->asked.status != 503;
            is_back = !event->asked.right;
        }
    }
    if (errors > 0) {
        reason_list_add(
            &run->notes, arena, REASONS, "fault",
            arena_printf(arena,
                         "'%s' was started again and failed %zu of bascule's own requests; if it "
                         "fails its first ones whenever they come, that spared callers; to see it, "
                         "put its health check first in 'traffic.requests'",
                         run->scenario->nodes[node].name, errors));
    }
}

/* Did the node hang up on several questions since it was last ready, and never answer one? */
static bool has_only_hung_up(const struct journal *journal, uint16_t node)
{
    size_t hung_up = 0;

    for (size_t i = 0; i < journal->count; i++) {
        const struct event *event = journal_at(journal, i);
        if (event->node == node && event->kind == EVENT_NODE &&
            event->node_change.state == NODE_STATE_READY) {
            hung_up = 0;
        } else if (event->node == node && event->kind == EVENT_ASKED) {
            if (event->asked.right || event->asked.outcome == OUTCOME_ANSWER) {
                return false;
            }
            hung_up +=
                event->asked.outcome == OUTCOME_RESET || event->asked.outcome == OUTCOME_TRUNCATED;
        }
    }
    return hung_up >= HUNG_UP_QUESTIONS;
}

static void note_other_protocol(struct arena *arena, const struct journal *journal,
                                struct run_result *run)
{
    for (size_t i = 0; i < run->measurement.fault_count; i++) {
        const struct fault_record *record = &run->measurement.faults[i];
        bool is_away = verdict_never_returned(
            &run->measurement, &run->scenario->faults[record->fault], record, QUIET_NS);
        for (size_t k = 0; is_away && k < record->target_count; k++) {
            if (has_only_hung_up(journal, record->targets[k])) {
                reason_list_add(
                    &run->notes, arena, REASONS, "fault",
                    arena_printf(
                        arena,
                        "'%s' took connections again, but hung up on each of bascule's own "
                        "requests; if it speaks TLS, its 'url' has to begin with https://; if it "
                        "speaks no HTTP, list it under 'services', and what callers ask under "
                        "'nodes'",
                        run->scenario->nodes[record->targets[k]].name));
                return;
            }
        }
    }
}

static void note_harm_at_exit(struct arena *arena, struct run_result *run)
{
    for (size_t i = 0; i < run->measurement.fault_count; i++) {
        const struct fault_record *record = &run->measurement.faults[i];
        if (record->drain.only_harm > 0) {
            reason_list_add(
                &run->notes, arena, REASONS, "fault",
                arena_printf(arena,
                             "callers were disturbed for %s when the process of '%s' ended after "
                             "its drain; the figures count that as a relapse",
                             verdict_nanos_text(arena, record->drain.only_harm),
                             run->scenario->faults[record->fault].id));
        }
    }
}

/* Every program looks a name up when it starts, also one that never does again. */
static void note_look_up_by_restart(struct arena *arena, struct run_result *run,
                                    const struct fault_record *move)
{
    const struct scenario *scenario = run->scenario;

    for (size_t i = 0; move->followed_after > 0 && i < run->measurement.fault_count; i++) {
        const struct fault_record *record = &run->measurement.faults[i];
        if (measure_ends_process(&scenario->faults[record->fault]) && record->target_count > 0 &&
            record->targets[record->target_count - 1] >= scenario->node_count &&
            record->cleared > move->applied &&
            record->applied < move->applied + move->followed_after + VERDICT_BLINK_NS) {
            reason_list_add(
                &run->notes, arena, REASONS, "fault",
                arena_printf(arena,
                             "callers followed '%s' only after '%s' had ended a service; to learn "
                             "whether that looks the name up by itself, leave it running",
                             scenario->faults[move->fault].id, scenario->faults[record->fault].id));
            return;
        }
    }
}

void verdict_note_restarts(struct arena *arena, const struct journal *journal,
                           struct run_result *run)
{
    note_other_protocol(arena, journal, run);
    if (run->verdict != VERDICT_PASS) {
        return;
    }
    note_cold_starts(arena, journal, run);
    for (uint16_t node = 0; node < run->scenario->node_count; node++) {
        if (run->scenario->nodes[node].kind != NODE_STUB) {
            note_first_errors(arena, journal, run, node);
        }
    }
    note_harm_at_exit(arena, run);
    for (size_t i = 0; i < run->measurement.fault_count; i++) {
        note_look_up_by_restart(arena, run, &run->measurement.faults[i]);
    }
}
