/* Did any write meet the fault? Reads may fail over where writes do not.

     fault           ├────────────────────┤
     writes    ├─┤  ├─┤                  ├─┤     none: two only brush it

   docs/metrics.md, "When a run may pass". */
#include "core/verdict/proof/proof.h"

/* Was it taken before the fault, or by the very node after it, as if nothing had happened? */
static bool only_brushes(const struct request_record *write, const struct fault_record *fault,
                         nanos from, nanos to)
{
    bool may_be_at_target =
        write->place == NODE_NONE ||
        verdict_share_a_node(&write->place, 1, fault->targets, fault->target_count);
    bool is_across = write->due < from || (write->ended > fault->cleared && may_be_at_target);

    return is_across && !write->failed && !write->disturbed && write->attempts <= 1 &&
           nanos_min(write->ended, to) - nanos_max(write->due, from) < (to - from) / 4;
}

/* Did the hit node serve it as ever, before callers left that node, as for its health? */
static bool came_before_the_move(const struct measurement *measurement,
                                 const struct request_record *write,
                                 const struct fault_record *fault)
{
    if (fault->disturbance == DISTURBANCE_NONE || write->failed || write->disturbed ||
        write->attempts > 1 ||
        !verdict_share_a_node(&write->place, 1, fault->targets, fault->target_count)) {
        return false;
    }
    const struct disturbance *disturbance = &measurement->disturbances[fault->disturbance];
    const struct figure moved = disturbance->figures[METRIC_FIRST_SUCCESS];

    return moved.state == FIGURE_VALUE && write->ended < disturbance->onset + moved.value;
}

/* Without a fault any write of that time will do. */
static bool has_write_come(const struct review *review, const struct fault_record *fault,
                           nanos from, nanos to)
{
    const struct measurement *measurement = review->measurement;
    const struct traffic *traffic = &review->scenario->traffic;

    for (size_t i = 0; i < measurement->request_count && measurement->requests[i].due < to; i++) {
        const struct request_record *request = &measurement->requests[i];
        if (request->ended < from || request->mix >= traffic->request_count) {
            continue;
        }
        const struct traffic_request *entry = &traffic->requests[request->mix];
        bool counts = review->scenario->verify.enabled
                          ? scenario_request_is_numbered_write(entry)
                          : scenario_stands_for_writes(traffic, request->mix);
        if (counts && (fault == nullptr || !(only_brushes(request, fault, from, to) ||
                                             came_before_the_move(measurement, request, fault)))) {
            return true;
        }
    }
    return false;
}

static bool are_writes_asked(const struct scenario *scenario)
{
    return scenario->expectation_count > 0 && !scenario->client.page.given &&
           measure_has_writes(&scenario->traffic);
}

/* Are writes so rare that none came in a fault whose turns add up to a second? A short one that no
   write follows lasts to the end, since callers may have stayed where it sent them. What chance
   drew counts as one fault. That of a spare tries nothing but `duplicates`. A program that
   drains takes writes as if nothing had happened, so the time after that is looked at by itself. */
static bool were_writes_spared(const struct review *review, const struct fault *fault,
                               bool after_drain)
{
    const struct scenario *scenario = review->scenario;
    bool counts_all = verdict_is_bounded(review, METRIC_DUPLICATES, DISTURBANCE_NONE);
    nanos untried = 0;

    for (size_t i = 0; are_writes_asked(scenario) && i < review->measurement->fault_count; i++) {
        const struct fault_record *record = &review->measurement->faults[i];
        if (!fault->by_chance && &scenario->faults[record->fault] != fault) {
            continue;
        }
        nanos until = verdict_held_until(scenario, review->measurement, record);
        nanos from = after_drain ? nanos_add(record->drain.served_until, 1) : record->applied;
        if (has_write_come(review, record, from, until)) {
            return false;
        }
        if ((record->opens && (record->was_active || counts_all)) ||
            verdict_is_move_by_order(scenario, record)) {
            until = has_write_come(review, nullptr, until, NANOS_NEVER)
                        ? until
                        : review->measurement->traffic_end;
            untried += until - nanos_min(from, until);
        }
    }
    return untried >= QUIET_NS;
}

/* The last step of an operation may be the one that breaks writes. */
static bool has_no_write_followed(const struct review *review, const struct fault *fault)
{
    const struct scenario *scenario = review->scenario;

    for (size_t i = 0; are_writes_asked(scenario) && i < review->measurement->fault_count; i++) {
        const struct fault_record *record = &review->measurement->faults[i];
        nanos done = verdict_acted_until(record);
        if (record->operation != nullptr && &scenario->faults[record->fault] == fault &&
            done <= review->measurement->traffic_end - QUIET_NS) {
            return !has_write_come(review, nullptr, done, NANOS_NEVER);
        }
    }
    return false;
}

const char *verdict_untried_writes(const struct review *review, const struct fault *fault)
{
    bool were_spared =
        were_writes_spared(review, fault, false) || were_writes_spared(review, fault, true);

    if (!were_spared && !has_no_write_followed(review, fault)) {
        return nullptr;
    }
    return arena_printf(review->arena,
                        "no write%s came %s fault '%s' %s, so nobody knows what becomes of "
                        "one; raise the 'weight' of writes, or the rate",
                        review->scenario->verify.enabled ? " that 'verify' asks for" : "",
                        were_spared ? "while" : "after", fault->id,
                        were_spared ? "held" : "was done");
}

const char *verdict_peak_without_writes(const struct review *review)
{
    const struct traffic *traffic = &review->scenario->traffic;
    const nanos end = review->measurement->traffic_end;
    uint64_t peak = traffic->rate_micro + 1;
    nanos untried = 0;

    for (size_t i = 0; i < traffic->change_count; i++) {
        peak = traffic->changes[i].rate_micro > peak ? traffic->changes[i].rate_micro : peak;
    }
    for (size_t i = 0; are_writes_asked(review->scenario) && i < traffic->change_count; i++) {
        nanos from = nanos_min(traffic->changes[i].at, end);
        nanos to = i + 1 < traffic->change_count ? nanos_min(traffic->changes[i + 1].at, end) : end;
        if (traffic->changes[i].rate_micro < peak) {
            continue;
        }
        if (has_write_come(review, nullptr, from, to)) {
            return nullptr;
        }
        untried += to - from;
    }
    return untried < QUIET_NS
               ? nullptr
               : arena_printf(
                     review->arena,
                     "no write%s came at the peak of the load, so nobody knows what becomes of "
                     "one; raise the 'weight' of writes, or let the peak last longer",
                     review->scenario->verify.enabled ? " that 'verify' asks for" : "");
}
