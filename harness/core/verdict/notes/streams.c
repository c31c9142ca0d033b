/* What has a pass not tried of streams? They stay where they are for as long as they can, so a
   fault may miss some, and nobody opens one at a node that has come back. */
#include "core/verdict/parts.h"

#define MET_NO_STREAM "met no stream, so the bounds on streams say nothing of it"

static bool has_passed_streams(const struct run_result *run)
{
    return run->verdict == VERDICT_PASS && scenario_judges_streams(run->scenario) &&
           run->measurement.are_feeders_known;
}

static bool can_touch_a_stream(const struct traffic *traffic, const struct fault *fault)
{
    bool has_path = fault->parameters.path == nullptr;

    for (size_t i = 0; !has_path && i < traffic->stream_count; i++) {
        has_path = scenario_fault_covers_path(&fault->parameters, traffic->streams[i].path);
    }
    return has_path && fault->kind != FAULT_WRONG_ROLE;
}

static bool hits_a_share(const struct fault *fault)
{
    return fault->parameters.of_ppm < RATIO_ONE ||
           (fault_kind_class(fault->kind) == FAULT_CLASS_ANSWER &&
            fault->parameters.ratio_ppm < RATIO_ONE);
}

/* Streams stay where a fault has sent them, while requests may return. */
const char *verdict_how_streams_were_spared(const struct run_result *run,
                                            const struct fault_record *record)
{
    if (!has_passed_streams(run) || record->disturbance == DISTURBANCE_NONE) {
        return nullptr;
    }
    const struct disturbance *disturbance = &run->measurement.disturbances[record->disturbance];
    const struct fault *fault = &run->scenario->faults[record->fault];
    if (!disturbance->was_active || disturbance->kind != DISTURBANCE_FAULT ||
        disturbance->fault_count != 1) {
        return nullptr;
    }
    if (!disturbance->met_stream ||
        (!can_touch_a_stream(&run->scenario->traffic, fault) &&
         disturbance->figures[METRIC_STREAM_SWITCHOVER].state == FIGURE_ABSENT)) {
        return fault->kind == FAULT_RUN ? "ended no stream, and none was opened after it: the "
                                          "bounds on streams speak only of those that were open"
                                        : MET_NO_STREAM;
    }
    return hits_a_share(fault) && record->stream_hold_up < VERDICT_BLINK_NS
               ? "hits only a share, and neither ended nor held up a stream, so the bounds on "
                 "streams may say nothing of it"
               : nullptr;
}

/* Streams leave in the first phase that meets them, so one is enough. */
static bool has_flap_spared_streams(const struct run_result *run, uint32_t fault)
{
    bool was_active = false;

    for (size_t i = 0; i < run->measurement.fault_count; i++) {
        const struct fault_record *phase = &run->measurement.faults[i];
        if (phase->fault != fault || phase->disturbance == DISTURBANCE_NONE) {
            continue;
        }
        if (run->measurement.disturbances[phase->disturbance].met_stream) {
            return false;
        }
        was_active |= phase->was_active;
    }
    return was_active;
}

static void note_spared_flaps(struct arena *arena, struct run_result *run)
{
    for (uint32_t i = 0; i < run->scenario->fault_count; i++) {
        const struct fault *fault = &run->scenario->faults[i];
        if (fault->kind == FAULT_FLAP && !fault->by_chance && has_flap_spared_streams(run, i)) {
            reason_list_add(&run->notes, arena, REASONS, "fault",
                            arena_printf(arena, "fault '%s' " MET_NO_STREAM, fault->id));
        }
    }
}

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
    if (run->verdict == VERDICT_PASS && run->measurement.streams.is_self_counted) {
        reason_list_add(&run->notes, arena, REASONS, "stream",
                        "nobody saw whether a stream lost anything: " VERDICT_COUNTS_EVENTS);
    }
    if (has_passed_streams(run)) {
        note_spared_flaps(arena, run);
        note_spared_entries(arena, run);
        note_restarted_nodes(arena, journal, run);
        if (run->measurement.streams.has_only_heartbeats) {
            reason_list_add(&run->notes, arena, REASONS, "stream",
                            "a stream brought only heartbeats, so just its connection was tried; "
                            "give its servers something to tell");
        }
        if (verdict_have_orders_left_streams(run->scenario, &run->measurement)) {
            reason_list_add(&run->notes, arena, REASONS, "stream",
                            "'switch_to' moved no stream, so the bounds on streams say nothing of "
                            "the new node; 'isolate' the old one");
        }
    }
}
