/* What has a pass not tried of streams? They stay where they are for as long as they can, so a
   fault may miss some, and nobody opens one at a node that has come back. */
#include "core/verdict/parts.h"

/* That a fault met no stream at all is told with the fault. */
static void note_spared_entries(struct arena *arena, struct run_result *run)
{
    const struct traffic *traffic = &run->scenario->traffic;
    bool any = false;

    for (size_t i = 0; i < traffic->stream_count; i++) {
        any |= run->measurement.was_stream_met[i];
    }
    for (size_t i = 0; any && i < traffic->stream_count; i++) {
        if (!run->measurement.was_stream_met[i]) {
            reason_list_add(&run->notes, arena, REASONS, "stream",
                            arena_printf(arena,
                                         "no fault met a stream of %s, so nobody knows whether it "
                                         "fails over; raise its 'count', or hit its node too",
                                         traffic->streams[i].path));
        }
    }
}

static bool has_fed_since(const struct journal *journal, const struct fault_record *restart)
{
    for (size_t i = journal->count; i > 0; i--) {
        const struct event *event = journal_at(journal, i - 1);
        if (event->kind == EVENT_STREAM_EVENT && event->at > restart->cleared &&
            verdict_share_a_node(&event->node, 1, restart->targets, restart->target_count)) {
            return true;
        }
    }
    return false;
}

static void note_restarted_nodes(struct arena *arena, const struct journal *journal,
                                 struct run_result *run)
{
    bool any = false;

    for (size_t i = 0; i < run->measurement.fault_count; i++) {
        const struct fault_record *record = &run->measurement.faults[i];
        if (run->scenario->faults[record->fault].kind != FAULT_RESTART ||
            scenario_count_nodes(run->scenario, record->targets, record->target_count) == 0) {
            continue;
        }
        if (has_fed_since(journal, record)) {
            return;
        }
        any |= verdict_hits_program(run->scenario, record);
    }
    if (any) {
        reason_list_add(&run->notes, arena, REASONS, "stream",
                        "no stream had an event from a node that was restarted; restart all nodes "
                        "in turn to try that");
    }
}

void verdict_note_streams(struct arena *arena, const struct journal *journal,
                          struct run_result *run)
{
    if (run->verdict == VERDICT_PASS && scenario_judges_streams(run->scenario) &&
        run->measurement.are_feeders_known) {
        note_spared_entries(arena, run);
        note_restarted_nodes(arena, journal, run);
        if (run->measurement.streams.has_only_heartbeats) {
            reason_list_add(&run->notes, arena, REASONS, "stream",
                            "a stream brought only heartbeats, so just its connection was tried; "
                            "give its servers something to tell");
        }
        if (scenario_client_is_seen(&run->scenario->client) &&
            verdict_have_orders_left_streams(run->scenario, journal, &run->measurement)) {
            reason_list_add(&run->notes, arena, REASONS, "stream",
                            "'switch_to' moved no stream, so the bounds on streams say nothing of "
                            "the new node; 'isolate' the old one");
        }
    }
}
