/* Whom did a fault meet, and for how long did it last? Proofs and notes both ask that. */
#include "core/verdict/proof/proof.h"

struct requests_met verdict_requests_met(const struct scenario *scenario,
                                         const struct measurement *measurement, nanos from,
                                         nanos to)
{
    struct requests_met met = {.any = false};

    for (size_t i = 0; i < measurement->request_count && measurement->requests[i].due < to; i++) {
        const struct request_record *request = &measurement->requests[i];
        if (request->ended < from) {
            continue;
        }
        const nanos wait = request->ended - request->due;
        met.shortest = met.any ? nanos_min(met.shortest, wait) : wait;
        met.longest = nanos_max(met.longest, wait);
        met.any = true;
        met.disturbed |= request->disturbed;
        met.stumbled |= !request->success || request->attempts > 1;
        if (request->mix < scenario->traffic.request_count) {
            const struct traffic_request *entry = &scenario->traffic.requests[request->mix];
            const bool is_write = scenario_stands_for_writes(&scenario->traffic, request->mix);
            met.write |= is_write;
            met.taken_write |= is_write && request->status / 100 != 4;
            met.register_write |= entry->role == REGISTER_CREATES || entry->role == REGISTER_WRITES;
            met.register_read |= entry->role == REGISTER_READS;
        }
    }
    return met;
}

nanos verdict_held_until(const struct scenario *scenario, const struct measurement *measurement,
                         const struct fault_record *record)
{
    nanos until = measurement->traffic_end;

    if (scenario->faults[record->fault].kind != FAULT_SWITCH_TO) {
        return nanos_min(until, verdict_acted_until(record));
    }
    for (const struct fault_record *later = record + 1;
         later < measurement->faults + measurement->fault_count; later++) {
        if (scenario->faults[later->fault].kind == FAULT_SWITCH_TO && later->refusal == nullptr) {
            until = nanos_min(until, later->applied);
        }
    }
    return until;
}

/* Did the client choose none of the targets before the fault, in several rounds of requests? */
static bool was_passed_over(const struct scenario *scenario, const struct measurement *measurement,
                            const struct fault_record *record)
{
    const size_t before = measure_requests_first_due(measurement, record->applied);

    for (size_t i = 0; i < before; i++) {
        const struct request_record *request = &measurement->requests[i];
        if (!request->was_trial &&
            verdict_share_a_node(&request->node, 1, record->targets, record->target_count)) {
            return false;
        }
    }
    return before >= VERDICT_CALLERS_MIN * scenario->node_count;
}

/* Where load is spread, each node in rotation counts as serving. But its turn may not come while
   the fault holds, and a slow one may have none. A client that gave it up in time was tried, unless
   it had hardly asked it, or only in trials. */
bool verdict_had_no_turn(const struct scenario *scenario, const struct measurement *measurement,
                         const struct fault_record *record)
{
    const bool is_seen = scenario_client_is_seen(&scenario->client);

    if (!(is_seen ? scenario_client_spreads(&scenario->client) : record->may_lack_turn) ||
        !record->was_active || record->was_met || record->disturbance == DISTURBANCE_NONE ||
        record->target_count == 0 ||
        scenario_fault_deposes(scenario, &scenario->faults[record->fault])) {
        return false;
    }
    uint64_t requests = 0;
    for (size_t i = 0; i < record->target_count; i++) {
        if (record->targets[i] >= scenario->node_count) {
            return false;
        }
        requests += measurement->nodes[record->targets[i]].requests;
    }
    const struct figure *figures = measurement->disturbances[record->disturbance].figures;
    return figures[METRIC_FAILED_REQUESTS].value + figures[METRIC_SLOW_REQUESTS].value == 0 &&
           (!is_seen || figures[METRIC_DETECTION].state == FIGURE_ABSENT ||
            requests < VERDICT_CALLERS_MIN || was_passed_over(scenario, measurement, record));
}

bool verdict_met_only_streams(const struct scenario *scenario,
                              const struct measurement *measurement,
                              const struct fault_record *record)
{
    return record->met_stream && !record->met_request && measurement->request_count > 0 &&
           scenario_count_nodes(scenario, record->targets, record->target_count) > 0 &&
           !verdict_requests_met(scenario, measurement, record->onset, record->cleared).disturbed;
}

nanos verdict_started_again(const struct fault *fault, const struct fault_record *record)
{
    if (fault->kind == FAULT_KILL || fault->kind == FAULT_TERMINATE) {
        return nanos_add(record->applied, record->hold);
    }
    return scenario_fault_acts_as(fault) == FAULT_RESTART ? record->applied : NANOS_NEVER;
}

bool verdict_never_returned(const struct measurement *measurement, const struct fault *fault,
                            const struct fault_record *record, nanos grace)
{
    return record->cleared >= measurement->traffic_end &&
           nanos_add(verdict_started_again(fault, record), grace) < measurement->traffic_end;
}

/* The faults of `chaos` follow the written ones. */
bool verdict_has_chance_met(const struct scenario *scenario, const struct run_result *run)
{
    const struct measurement *measurement = &run->measurement;

    for (size_t i = 0; !measurement->met_nobody && i < measurement->fault_count; i++) {
        const struct fault_record *record = &measurement->faults[i];
        bool is_drawn = record->fault >= scenario->fault_count ||
                        verdict_is_target_drawn(&scenario->faults[record->fault]);
        bool has_bitten =
            record->hits > 0 || !fault_kind_needs_hits(run->scenario->faults[record->fault].kind);
        if (is_drawn && has_bitten && !record->met_no_body &&
            (record->was_active || record->was_met || !record->opens) &&
            !verdict_has_share_missed(run, record) &&
            !verdict_had_no_turn(run->scenario, measurement, record) &&
            !verdict_may_have_hit_mirror(run->scenario, measurement, record)) {
            return true;
        }
    }
    return false;
}

/* Returns whether another phase of that flap, or another fault of chaos, has a
   `stream_switchover`. */
static bool has_sibling_met_stream(const struct review *review, uint32_t fault)
{
    const struct measurement *measurement = review->measurement;
    const struct fault *faults = review->scenario->faults;

    for (size_t i = 0; i < measurement->fault_count; i++) {
        const struct fault_record *other = &measurement->faults[i];
        bool is_alike =
            other->fault == fault || (faults[fault].by_chance && faults[other->fault].by_chance);
        if (!is_alike || !other->was_active || other->disturbance == DISTURBANCE_NONE) {
            continue;
        }
        const struct disturbance *disturbance = &measurement->disturbances[other->disturbance];
        if (disturbance->was_active &&
            disturbance->figures[METRIC_STREAM_SWITCHOVER].state != FIGURE_ABSENT) {
            return true;
        }
    }
    return false;
}

bool verdict_had_no_stream_to_move(const struct review *review,
                                   const struct disturbance *disturbance)
{
    bool is_excused = !disturbance->met_stream && disturbance->kind == DISTURBANCE_FAULT &&
                      scenario_client_is_seen(&review->scenario->client);

    for (size_t i = 0; is_excused && i < disturbance->fault_count; i++) {
        is_excused = has_sibling_met_stream(
            review, review->measurement->faults[disturbance->faults[i]].fault);
    }
    return is_excused;
}

bool verdict_is_path_unasked(const struct scenario *scenario, const struct journal *journal,
                             const struct fault_record *record)
{
    const struct traffic *traffic = &scenario->traffic;
    const struct fault_parameters *how = &scenario->faults[record->fault].parameters;
    bool is_asked = how->path == nullptr || record->hits == 0 || scenario->client.page.given;

    for (size_t i = 0; !is_asked && i < traffic->request_count; i++) {
        is_asked = scenario_fault_covers_path(how, traffic->requests[i].path);
    }
    for (size_t i = 0; !is_asked && i < traffic->stream_count; i++) {
        is_asked = scenario_fault_covers_path(how, traffic->streams[i].path);
    }
    /* A load balancer may rewrite a path. Then the stub has logged that answer to a caller. */
    for (size_t i = 0; !is_asked && i < journal->count; i++) {
        const struct event *event = journal_at(journal, i);
        bool is_there =
            event->kind == EVENT_EXECUTED && event->executed.request != REQUEST_NONE &&
            event->at >= record->applied && event->at < record->cleared &&
            verdict_share_a_node(&event->node, 1, record->targets, record->target_count);
        for (uint32_t k = 0; is_there && k < how->status_count; k++) {
            is_asked |= event->executed.status == how->statuses[k];
        }
    }
    return !is_asked;
}

bool verdict_was_active_in(const struct measurement *measurement, uint32_t disturbance,
                           uint32_t fault)
{
    for (size_t i = 0; i < measurement->fault_count; i++) {
        const struct fault_record *record = &measurement->faults[i];
        if (record->fault == fault && record->disturbance == disturbance && record->was_active) {
            return true;
        }
    }
    return false;
}
