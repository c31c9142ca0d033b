/* Which entry of the mix has a pass not tried? */
#include "base/text.h"
#include "core/verdict/parts.h"

/* A rare entry of the mix may by chance miss all faults. */
static void note_untried_entries(struct arena *arena, struct run_result *run)
{
    const struct measurement *measurement = &run->measurement;
    const struct traffic *traffic = &run->scenario->traffic;
    bool *was_tried = ARENA_ARRAY(arena, bool, traffic->request_count);
    const struct traffic_request *first = nullptr;
    size_t untried = 0;

    for (size_t i = 0; i < measurement->fault_count; i++) {
        const struct fault_record *fault = &measurement->faults[i];
        nanos until = verdict_held_until(run->scenario, measurement, fault);
        bool is_long = until >= nanos_add(fault->applied, QUIET_NS);
        /* What the old process served while it drained was not tried. */
        nanos left = fault->drain.served_until;
        nanos from = until >= nanos_add(left, QUIET_NS) ? left : fault->applied;
        /* An order does not vouch for the faults beside it. */
        bool is_move =
            measurement->disturbance_count == 0 && verdict_is_move_by_order(run->scenario, fault);
        bool counts = (fault->was_active || is_move) && (is_long || measurement->fault_count == 1);
        /* After a short one callers may have stayed where it sent them. */
        until = is_long ? until : NANOS_NEVER;
        for (size_t k = 0; counts && k < measurement->request_count; k++) {
            const struct request_record *record = &measurement->requests[k];
            if (record->due < until && record->ended > from &&
                record->mix < traffic->request_count) {
                was_tried[record->mix] = true;
            }
        }
    }
    for (size_t mix = 0; mix < traffic->request_count; mix++) {
        if (!was_tried[mix] && untried++ == 0) {
            first = &traffic->requests[mix];
        }
    }
    if (first != nullptr && untried < traffic->request_count) {
        const char *more =
            untried > 1 ? arena_printf(arena, ", nor %zu more of the mix", untried - 1) : "";
        reason_list_add(
            &run->notes, arena, REASONS, "mix",
            arena_printf(arena,
                         "no %s %s came while a fault held%s; raise its 'weight', or the rate",
                         http_method_word(first->method), first->path, more));
    }
}

/* A rare entry may fail in a failover and never be asked again. */
static void note_failed_last(struct arena *arena, struct run_result *run)
{
    const struct measurement *measurement = &run->measurement;
    const struct traffic *traffic = &run->scenario->traffic;
    bool *came_later = ARENA_ARRAY(arena, bool, traffic->request_count);
    size_t served_later = 0;

    for (size_t i = measurement->request_count; i > 0; i--) {
        const struct request_record *record = &measurement->requests[i - 1];
        if (record->mix >= traffic->request_count) {
            continue;
        }
        if (record->failed && record->disturbed && served_later >= QUIET_REQUESTS &&
            !came_later[record->mix]) {
            const struct traffic_request *entry = &traffic->requests[record->mix];
            reason_list_add(&run->notes, arena, REASONS, "mix",
                            arena_printf(arena,
                                         "the last %s %s failed, so nobody saw it work again; "
                                         "raise its 'weight', or lengthen 'duration'",
                                         http_method_word(entry->method), entry->path));
            return;
        }
        came_later[record->mix] = true;
        served_later += record->success;
    }
}

/* A version may be wrong for one kind of request alone, or for streams. */
static void note_untried_version(struct arena *arena, struct run_result *run)
{
    const struct traffic *traffic = &run->scenario->traffic;
    const bool *has_met = run->measurement.met_new_version;
    size_t mix = 0;

    if (has_met == nullptr) {
        return;
    }
    while (mix < traffic->request_count && has_met[mix]) {
        mix++;
    }
    if (mix < traffic->request_count && run->measurement.request_count > 0) {
        reason_list_add(&run->notes, arena, REASONS, "mix",
                        arena_printf(arena,
                                     "no %s %s was served by the new version; see in its log "
                                     "whether it failed them, or raise its 'weight', or the rate",
                                     http_method_word(traffic->requests[mix].method),
                                     traffic->requests[mix].path));
    }
    if (traffic->stream_count > 0 && !run->measurement.new_version_fed_stream) {
        reason_list_add(&run->notes, arena, REASONS, "stream",
                        run->measurement.are_feeders_known
                            ? "no stream had an event from the new version; see in its log whether "
                              "it failed them, or upgrade all nodes"
                            : "nobody sees whether the new version fed a stream; see its log");
    }
}

static void note_bypassed_entry(struct arena *arena, struct run_result *run)
{
    const struct traffic_request *entry = run->measurement.bypassed;

    if (entry != nullptr) {
        reason_list_add(
            &run->notes, arena, REASONS, "mix",
            arena_printf(arena,
                         "no %s %s reached a node%s: something before the nodes answers it, so it "
                         "was not tried, or passes it on without its X-Request-Id",
                         http_method_word(entry->method), entry->path,
                         run->measurement.fault_count > 0 ? " since the first fault" : ""));
    }
}

void verdict_note_untried_mix(struct arena *arena, struct run_result *run)
{
    if (run->scenario->traffic.request_count > 1) {
        note_untried_entries(arena, run);
        note_failed_last(arena, run);
        note_bypassed_entry(arena, run);
    }
    note_untried_version(arena, run);
}
