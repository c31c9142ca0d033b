/* Which fault tried less than the scenario's author will have meant it to? */
#include "base/text.h"
#include "core/verdict/proof/proof.h"

/* A program that comes back as a standby refuses callers, and so counts as unable. The next fault
   then makes it dark, which the scenario's author may not have meant. */
static bool is_swallowed_unasked(const struct run_result *run, const struct fault_record *record)
{
    const struct measurement *measurement = &run->measurement;

    return run->verdict == VERDICT_PASS && record->was_active &&
           record->disturbance != DISTURBANCE_NONE &&
           !measurement->disturbances[record->disturbance].was_active &&
           scenario_count_nodes(run->scenario, record->targets, record->target_count) <
               run->scenario->node_count &&
           scenario_has_node(run->scenario, NODE_COMMAND);
}

static const char *swallowed_text(struct arena *arena, const struct scenario *scenario)
{
    return arena_printf(arena,
                        "was followed by a time in which no node answered right before callers "
                        "could recover, so its "
                        "switchover is not judged; if a standby was there to take over, bound '%s'",
                        metric_word(verdict_dark_metric(scenario)));
}

/* Of two faults of one kind on a node only the later one acts. One that is due as the other ends
   may be applied a moment before that is cleared. */
static bool was_replaced(const struct run_result *run, const struct fault_record *record)
{
    const struct measurement *measurement = &run->measurement;
    const struct fault *fault = &run->scenario->faults[record->fault];

    for (const struct fault_record *later = record + 1;
         later < measurement->faults + measurement->fault_count; later++) {
        const struct fault *other = &run->scenario->faults[later->fault];
        bool is_alike = other->kind == fault->kind &&
                        nanos_add(later->applied, VERDICT_BLINK_NS) < record->cleared &&
                        other->parameters.path == nullptr &&
                        (fault_kind_class(fault->kind) == FAULT_CLASS_ANSWER ||
                         fault_kind_class(fault->kind) == FAULT_CLASS_WIRE);
        if (is_alike && verdict_share_a_node(later->targets, later->target_count, record->targets,
                                             record->target_count)) {
            return true;
        }
    }
    return false;
}

static bool was_not_drained(const struct measurement *measurement,
                            const struct fault_record *record)
{
    nanos end = nanos_min(record->cleared, measurement->traffic_end);
    size_t count = 0;

    for (size_t i = 0; record->applied <= end - 2 * QUIET_NS && i < measurement->request_count;
         i++) {
        const struct request_record *request = &measurement->requests[i];
        count += request->due >= end - QUIET_NS && request->ended < end &&
                 verdict_share_a_node(&request->place, 1, record->targets, record->target_count);
    }
    return count >= VERDICT_CALLERS_MIN;
}

/* A replica gets its writes from other nodes, so this is no reason for doubt. */
static bool went_writes_elsewhere(const struct run_result *run, const struct fault_record *record)
{
    const struct traffic *traffic = &run->scenario->traffic;
    bool any = false;

    for (size_t i = 0; i < run->measurement.request_count; i++) {
        const struct request_record *request = &run->measurement.requests[i];
        if (request->ended < record->applied || request->due >= record->cleared ||
            !scenario_stands_for_writes(traffic, request->mix)) {
            continue;
        }
        if (request->disturbed || request->attempts > 1 || request->place == NODE_NONE ||
            verdict_share_a_node(&request->place, 1, record->targets, record->target_count)) {
            return false;
        }
        any = true;
    }
    return any;
}

/* Any bytes make a service count as used, even those of health checks. */
static bool may_be_idle_service(const struct run_result *run, const struct fault_record *record)
{
    const struct review review = {.scenario = run->scenario, .measurement = &run->measurement};

    return record->was_active && record->target_count == 1 &&
           record->targets[0] >= run->scenario->node_count &&
           !scenario_is_asked_directly(run->scenario, record->targets[0]) &&
           verdict_is_bounded(&review, METRIC_SWITCHOVER, record->disturbance) &&
           !verdict_requests_met(run->scenario, &run->measurement, record->applied, record->cleared)
                .disturbed;
}

/* Did the node serve an entry of the mix before the fault, and never since? The old process may
   serve on until it has ended. */
static bool has_lost_an_entry(const struct run_result *run, const struct fault_record *record)
{
    for (size_t mix = 0; mix < run->scenario->traffic.request_count; mix++) {
        nanos last = NANOS_NEVER;
        for (size_t i = 0; i < run->measurement.request_count; i++) {
            const struct request_record *request = &run->measurement.requests[i];
            if (request->mix == mix && request->success &&
                verdict_share_a_node(&request->place, 1, record->targets, record->target_count)) {
                last = request->due;
            }
        }
        if (last < record->effective) {
            return true;
        }
    }
    return false;
}

static const char *what_service_leaves_open(const struct run_result *run,
                                            const struct fault_record *record)
{
    const struct scenario *scenario = run->scenario;

    for (size_t i = 0; i < record->target_count; i++) {
        const struct scenario_node *target = &scenario->nodes[record->targets[i]];
        if (record->targets[i] < scenario->node_count) {
            continue;
        }
        if (scenario->faults[record->fault].parameters.data == DATA_LOST) {
            return "emptied a service, and nobody sees whether it was used again; if another one "
                   "stood in for it, stop that afterwards";
        }
        if (!record->was_active && target->kind == NODE_COMMAND && target->port == 0) {
            return "hit a service without a 'port', so nobody sees whether it was in use";
        }
    }
    return nullptr;
}

static const char *what_pass_leaves_open(const struct run_result *run,
                                         const struct fault_record *record)
{
    const struct scenario *scenario = run->scenario;
    const struct fault *fault = &scenario->faults[record->fault];

    if (fault->kind == FAULT_UNHEALTHY && was_not_drained(&run->measurement, record)) {
        return "did not drain its node: callers still came to it in its last second";
    }
    if (fault->kind == FAULT_TERMINATE && fault->hold != NANOS_NEVER &&
        record->drain.served_until - record->applied > fault->hold / 2) {
        return "kept its node away for less than half of 'for', which counts from the signal, as "
               "the process served on; lengthen that";
    }
    if (record->left_a_name) {
        return "left another name on the old node, so nobody knows whether all callers followed; "
               "move that one too, or, if it has just come there, stop the old node";
    }
    if (record->was_cut_short) {
        return "was over, or the run was, while callers still came to the old node, so nobody "
               "knows whether all "
               "follow; let each move hold for 1.5 s more than the 'ttl', with no other fault on "
               "that node in its last 1.5 s";
    }
    if (record->left_an_entry && run->verdict == VERDICT_PASS) {
        return "was not seen to move every entry of the mix, as the last request of one went to "
               "the old node; raise its 'weight', or let the move hold longer";
    }
    if ((fault->kind == FAULT_DISK && went_writes_elsewhere(run, record)) ||
        verdict_were_stakes_elsewhere(run, record)) {
        return "hit a node to which no caller wrote; it was tried only if others pass writes on to "
               "it";
    }
    if (fault->kind == FAULT_NAME && fault->parameters.to == NODE_NONE &&
        !verdict_requests_met(scenario, &run->measurement, record->applied, record->cleared)
             .disturbed) {
        return "made a name unknown, and no caller felt it; any program's look-up confirms that, "
               "so see that one which serves callers needs the name";
    }
    if (fault->kind == FAULT_NAME && scenario->traffic.stream_count > 0 &&
        scenario_has_node(scenario, NODE_COMMAND)) {
        return "moved a name, and nobody sees at servers of yours whether streams followed; stop "
               "the old node too";
    }
    if (fault->parameters.data == DATA_LOST && scenario->verify.enabled &&
        scenario->node_count > 1) {
        return "emptied a node, and 'verify' is content if another has a write; 'register' asks "
               "each";
    }
    if (fault->parameters.data == DATA_LOST && !scenario->registers.enabled &&
        has_lost_an_entry(run, record)) {
        return "emptied a node, which never served some entry of the mix again; see in its log "
               "whether it failed these";
    }
    if (fault_kind_class(fault->kind) == FAULT_CLASS_PROCESS && record->was_shunned &&
        record->was_active && record->cleared < run->measurement.traffic_end - QUIET_NS) {
        return "was over, but no caller came back to its node; to try that, lengthen 'duration', "
               "or stop the other nodes afterwards";
    }
    if (verdict_may_have_hit_mirror(run->scenario, &run->measurement, record)) {
        return "may have hit a mirror: nobody missed its node, whose requests came to another one "
               "too";
    }
    if (may_be_idle_service(run, record)) {
        return "hit a service that no request missed; it counts as used since it had got bytes, so "
               "see in its log that these were more than health checks";
    }
    return nullptr;
}

static const char *inactive_text(const struct disturbance *disturbance)
{
    return disturbance->unjudged.count > 0
               ? "hit a node that served nobody, so no time of it is judged; yet callers were "
                 "disturbed during or after it"
               : "met no caller, so no time of it is judged";
}

static void note_order(struct arena *arena, struct run_result *run,
                       const struct fault_record *record)
{
    const struct measurement *measurement = &run->measurement;
    const struct fault *fault = &run->scenario->faults[record->fault];

    if (verdict_isolates_spare(run->scenario, measurement, record)) {
        reason_list_add(
            &run->notes, arena, REASONS, "fault",
            arena_printf(arena, "fault '%s' met no caller: its node was never asked", fault->id));
    }
    if (fault->kind == FAULT_ISOLATE && !fault->by_chance && record->refusal == nullptr &&
        measurement->request_count > 0 &&
        !verdict_requests_met(run->scenario, measurement, record->applied, record->cleared).any) {
        reason_list_add(
            &run->notes, arena, REASONS, "fault",
            arena_printf(arena, "fault '%s' came and went between two requests", fault->id));
    }
    if (run->verdict == VERDICT_PASS && record == measure_last_fault(measurement) &&
        verdict_is_order_void(run->scenario, measurement, measurement->traffic_end - QUIET_NS)) {
        reason_list_add(&run->notes, arena, REASONS, "fault",
                        arena_printf(arena,
                                     "in the end callers had left the node of '%s' again, although "
                                     "no fault hit it; see its log",
                                     fault->id));
    }
    if (record->refusal != nullptr && run->verdict == VERDICT_PASS) {
        reason_list_add(
            &run->notes, arena, REASONS, "fault",
            arena_printf(arena, "the client refused '%s' (%s), so no move by that order was tried",
                         fault->id, record->refusal));
    }
}

/* Requests may have been going to its node, and yet none came. */
static bool came_between_requests(const struct run_result *run, const struct fault_record *record)
{
    return record->met_stream && run->measurement.request_count > 0 &&
           !verdict_requests_met(run->scenario, &run->measurement, record->applied, record->cleared)
                .any;
}

static const char *how_turn_was_missed(const struct fault_record *record)
{
    return record->may_lack_turn ? "may have met no caller: its node had few turns before"
                                 : "met no caller: no request went to its node while it held";
}

/* That no fault at all met a caller is told elsewhere. */
static void note_fault(struct arena *arena, struct run_result *run,
                       const struct fault_record *record)
{
    const struct measurement *measurement = &run->measurement;
    const struct fault *fault = &run->scenario->faults[record->fault];
    const char *what = nullptr;

    if (!record->opens || record->effective == NANOS_NEVER || fault->by_chance ||
        fault->kind == FAULT_FLAP || fault->kind == FAULT_UPGRADE) {
        return;
    }
    const char *how_streams_were_spared = verdict_how_streams_were_spared(run, record);
    if (verdict_never_returned(measurement, fault, record, QUIET_NS)) {
        what = "was over, but its node was not seen to serve again when the run ended: see its "
               "log, or give its return more time";
    } else if (!record->was_active && !record->was_met && !measurement->met_nobody &&
               record->disturbance != DISTURBANCE_NONE &&
               !measurement->disturbances[record->disturbance].was_active) {
        what = inactive_text(&measurement->disturbances[record->disturbance]);
    } else if (is_swallowed_unasked(run, record)) {
        what = swallowed_text(arena, run->scenario);
    } else if (was_replaced(run, record)) {
        what = "gave way to a later one of its kind on the same node, for all that this hits: the "
               "two do not add up";
    } else if (fault->target == TARGET_LEADER && !scenario_fault_deposes(run->scenario, fault) &&
               (fault->kind == FAULT_CUT_OFF || fault->kind == FAULT_BLACKHOLE) &&
               scenario_has_node(run->scenario, NODE_COMMAND)) {
        what = "came only between the leader and those who ask at its 'port'; to try an election, "
               "use 'pause', "
               "'kill' or 'partition'";
    } else if (how_streams_were_spared != nullptr) {
        what = how_streams_were_spared;
    } else if (fault->kind == FAULT_PARTITION && record->hits == 0) {
        what = "stopped no packet: the nodes did not try to reach each other, or only through a "
               "service";
    } else if (record->applied >= 0 && !scenario_judges_streams(run->scenario) &&
               !run->scenario->client.page.given && fault->kind != FAULT_RUN &&
               run->verdict == VERDICT_PASS &&
               !verdict_requests_met(run->scenario, measurement, record->applied, record->cleared)
                    .any) {
        what = "came and went between two requests: only kept connections can have felt it";
    } else if (run->verdict == VERDICT_PASS &&
               verdict_had_no_turn(run->scenario, measurement, record)) {
        what = how_turn_was_missed(record);
    } else if (run->verdict == VERDICT_PASS &&
               (verdict_met_only_streams(run->scenario, measurement, record) ||
                came_between_requests(run, record))) {
        what = "met only streams, so the bounds on requests say nothing of it";
    }
    if (what == nullptr && run->verdict == VERDICT_PASS) {
        what = what_service_leaves_open(run, record);
    }
    if (what == nullptr && run->verdict == VERDICT_PASS) {
        what = what_pass_leaves_open(run, record);
    }
    if (what != nullptr) {
        reason_list_add(&run->notes, arena, REASONS, "fault",
                        arena_printf(arena, "fault '%s' %s", fault->id, what));
    }
}

static void note_upgraded_service(struct arena *arena, struct run_result *run)
{
    for (size_t i = 0; run->verdict == VERDICT_PASS && i < run->measurement.fault_count; i++) {
        const struct fault_record *turn = &run->measurement.faults[i];
        if (run->scenario->faults[turn->fault].kind == FAULT_UPGRADE && turn->target_count > 0 &&
            turn->targets[0] >= run->scenario->node_count) {
            reason_list_add(&run->notes, arena, REASONS, "fault",
                            arena_printf(arena,
                                         "'%s' is a service, so nobody sees whether its new "
                                         "version was used; see its log, or make it a node",
                                         run->scenario->nodes[turn->targets[0]].name));
            return;
        }
    }
}

static void note_unasked_paths(struct arena *arena, const struct journal *journal,
                               struct run_result *run)
{
    for (size_t i = 0; i < run->measurement.fault_count; i++) {
        const struct fault_record *record = &run->measurement.faults[i];
        const struct fault *fault = &run->scenario->faults[record->fault];
        if (verdict_is_path_unasked(run->scenario, journal, record)) {
            reason_list_add(
                &run->notes, arena, REASONS, "fault",
                arena_printf(
                    arena,
                    "fault '%s' may have met only health checks: no caller asks for exactly %s",
                    fault->id, fault->parameters.path));
        }
    }
}

static void note_thin_chaos(struct arena *arena, struct run_result *run)
{
    const struct chaos *chaos = &run->scenario->chaos;

    if (chaos->forgone > chaos->drawn) {
        reason_list_add(
            &run->notes, arena, REASONS, "fault",
            arena_printf(
                arena,
                "'chaos' found a free node in only %zu of %zu stretches: a fault holds its node "
                "for 'heal', and a killed program for 'ready.within' more; shorten these",
                chaos->drawn, chaos->drawn + chaos->forgone));
    }
}

void verdict_note_faults(struct arena *arena, const struct journal *journal, struct run_result *run)
{
    for (size_t i = 0; i < run->measurement.fault_count; i++) {
        note_order(arena, run, &run->measurement.faults[i]);
        note_fault(arena, run, &run->measurement.faults[i]);
    }
    if (run->verdict == VERDICT_PASS) {
        verdict_note_untried_mix(arena, run);
        note_thin_chaos(arena, run);
        note_unasked_paths(arena, journal, run);
        note_upgraded_service(arena, run);
        verdict_note_bypassed_faults(arena, run);
    }
    verdict_note_restarts(arena, journal, run);
}
