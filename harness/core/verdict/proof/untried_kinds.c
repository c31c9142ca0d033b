/* What only one kind of fault can leave untried: a disk, a name, lost data, a gray failure. */
#include "base/text.h"
#include "core/verdict/proof/proof.h"

/* Callers need never come to a replica. */
static bool has_served(const struct review *review, const struct fault_record *record)
{
    for (size_t i = 0; i < review->measurement->request_count; i++) {
        if (verdict_share_a_node(&review->measurement->requests[i].place, 1, record->targets,
                                 record->target_count)) {
            return true;
        }
    }
    /* Streams and pages are known only by the faults that met them, such as the kill before. */
    for (const struct fault_record *other = review->measurement->faults; other < record; other++) {
        if (other->was_active && other->target_count == 1 &&
            verdict_share_a_node(other->targets, 1, record->targets, record->target_count)) {
            return true;
        }
    }
    return record->was_active;
}

/* Does `lost` leave out one of its targets, and does `diverged` not speak for that one either? */
static bool is_left_out(const struct review *review, const struct fault_record *record)
{
    const struct register_measurement *seen = &review->measurement->registers;
    bool are_copies_known = seen->copies.any_value && seen->copies.unknown == 0;

    for (size_t i = 0; seen->kept.any_value && i < record->target_count; i++) {
        uint16_t node = record->targets[i];
        if (node < review->scenario->node_count && !seen->kept.has_answered[node] &&
            !(are_copies_known && seen->copies.has_answered[node])) {
            return true;
        }
    }
    return false;
}

/* A stub logs the requests that have a number, as those of callers do. If it refused more than
   these and the streams that were seen to end, and nothing else comes without a number, they were
   health checks. */
static bool has_failed_health_checks(const struct review *review, const struct fault_record *record)
{
    const struct scenario *scenario = review->scenario;
    uint64_t refused = 0;
    bool has_numbers = false;

    for (size_t i = 0; i < review->journal->count; i++) {
        const struct event *event = journal_at(review->journal, i);
        has_numbers |= event->kind == EVENT_EXECUTED;
        bool ends_stream = event->kind == EVENT_STREAM_END && event->at >= record->applied;
        refused += (ends_stream || (event->kind == EVENT_EXECUTED && !event->executed.executed)) &&
                   verdict_share_a_node(&event->node, 1, record->targets, record->target_count);
    }
    return has_numbers && record->hits > refused &&
           (scenario->traffic.stream_count == 0 || scenario_client_is_seen(&scenario->client)) &&
           !scenario->leader.enabled;
}

/* The server's own syncs may have confirmed the bad disk long before a caller needed it. */
static nanos first_bite(const struct review *review, const struct fault_record *record)
{
    const struct traffic *traffic = &review->scenario->traffic;

    for (size_t i = 0; i < review->measurement->request_count; i++) {
        const struct request_record *request = &review->measurement->requests[i];
        bool is_write = scenario_stands_for_writes(traffic, request->mix);
        if (request->ended >= record->applied && request->due < record->cleared &&
            (is_write || request->disturbed)) {
            return nanos_max(request->due, record->effective);
        }
    }
    return record->effective;
}

/* A server that seldom syncs may meet its bad disk so late that a bound cannot be missed any
   more. */
static bool has_bitten_too_late(const struct review *review, const struct fault_record *record)
{
    nanos end = nanos_min(record->cleared, review->measurement->traffic_end);
    nanos bitten = first_bite(review, record);

    if (bitten == NANOS_NEVER || bitten < record->applied + QUIET_NS) {
        return false;
    }
    bool is_too_late = end - bitten < QUIET_NS;
    for (size_t i = 0; i < review->scenario->expectation_count; i++) {
        const struct expectation *bound = &review->scenario->expectations[i];
        is_too_late |= metric_unit(bound->metric) == UNIT_NANOS &&
                       bound->metric != METRIC_FAILBACK &&
                       verdict_is_upper_bound_on(review, bound, record->disturbance) &&
                       bound->limit >= end - bitten && bound->limit < end - record->applied;
    }
    return is_too_late;
}

/* Many servers sync now and then by themselves, which confirms a bad disk all the same. */
static const char *why_disk_is_unfelt(const struct review *review,
                                      const struct fault_record *record)
{
    struct requests_met met = verdict_met_by(review, record);

    if (has_bitten_too_late(review, record)) {
        return "its node, or the first write, met it only when it was nearly over; hold it longer, "
               "or give writes more weight";
    }
    if (met.disturbed) {
        return nullptr;
    }
    if (review->scenario->client.page.given) {
        return record->was_shunned
                   ? "the page wrote nothing while it held; give it a task that does"
                   : nullptr;
    }
    if (!met.write) {
        return "no caller wrote while it held; add a write to 'traffic.requests'";
    }
    return met.taken_write ? nullptr
                           : "no write was taken while it held; see why the nodes refuse them";
}

/* Nodes need not talk to each other, and stubs never do. But then no failover was called for. */
static bool has_parted_nobody(const struct review *review, const struct fault_record *record)
{
    const struct fault *fault = &review->scenario->faults[record->fault];

    return fault->kind == FAULT_PARTITION && record->hits == 0 &&
           !scenario_has_node(review->scenario, NODE_STUB) &&
           (fault->target == TARGET_LEADER ||
            (record->was_active &&
             verdict_is_bounded(review, METRIC_SWITCHOVER, record->disturbance)));
}

/* Did the data of a page go on coming from the node, by another path than that of the fault? A
   proxy may rewrite paths, and a page may leave a node whose status it cannot read. */
static bool has_spared_the_task(const struct review *review, const struct fault_record *record)
{
    const struct fault *fault = &review->scenario->faults[record->fault];
    const char *path = fault->parameters.path;
    const char *from = review->scenario->client.page.from;

    if (path == nullptr || from == nullptr || fault->by_chance || text_equal(path, HEALTH_PATH) ||
        text_has_prefix(path, from)) {
        return false;
    }
    for (size_t i = 0; i < review->journal->count; i++) {
        const struct event *event = journal_at(review->journal, i);
        if (event->kind == EVENT_CLIENT && event->program.page.sign == PAGE_DATA &&
            event->at >= record->applied && event->at < record->cleared &&
            (event->program.page.is_relayed ||
             !verdict_share_a_node(&event->node, 1, record->targets, record->target_count))) {
            return false;
        }
    }
    return !verdict_met_by(review, record).disturbed;
}

/* Callers may depend on a replica's disk, and on what passes between nodes. */
static bool has_missed_the_serving(const struct review *review, const struct fault_record *record)
{
    const struct fault *fault = &review->scenario->faults[record->fault];

    return record->hit_only_spares && record->was_met && fault_kind_needs_hits(fault->kind) &&
           fault->kind != FAULT_DISK && fault->parameters.between != BETWEEN_NODES &&
           !verdict_met_by(review, record).disturbed;
}

/* Anybody's look-up is a hit, so only callers who follow a name show that they need it. */
static bool can_callers_follow(const struct scenario *scenario, const struct fault *name)
{
    return !scenario_client_is_seen(&scenario->client) && name->parameters.to != NODE_NONE;
}

/* Does a bound on `switchover` rest on nothing but callers who were at the node that a name left?
 */
static bool has_name_passed_callers_by(const struct review *review,
                                       const struct fault_record *record)
{
    const struct measurement *measurement = review->measurement;

    for (size_t i = 0; i < measurement->fault_count; i++) {
        const struct fault *fault = &review->scenario->faults[measurement->faults[i].fault];
        if (measurement->faults[i].was_active &&
            (fault->kind != FAULT_NAME || can_callers_follow(review->scenario, fault))) {
            return false;
        }
    }
    return record->was_active &&
           verdict_is_bounded(review, METRIC_SWITCHOVER, record->disturbance) &&
           !verdict_met_by(review, record).disturbed;
}

static const char *why_name_is_unfelt(const struct review *review,
                                      const struct fault_record *record)
{
    if (record->hits == 0) {
        return "nobody looked the name up while it held; hold it for longer than the 'ttl', or "
               "stop the old node too";
    }
    if (record->was_shunned_by_programs) {
        return "the name was looked up, but your programs stayed with the old node, and none came "
               "to the new one; if the old one lives, stop it too, to see whether they can follow";
    }
    if (record->was_shunned &&
        (record->was_met || (record->was_active && !verdict_met_by(review, record).disturbed))) {
        return "the name was looked up, but some or all callers stayed with the old node, or none "
               "came to the new one; if the old one lives, stop it too, to see whether they can "
               "follow";
    }
    if (record->is_unvisited) {
        return "the name was looked up, but nobody was seen at the old node or the new one; let "
               "their 'port' be the one that your programs use, or stop the old one too";
    }
    if (!has_name_passed_callers_by(review, record)) {
        return nullptr;
    }
    if (scenario_client_is_seen(&review->scenario->client)) {
        return "built-in clients look no name up, and no caller felt it; give 'client' a program "
               "that does, or, if only nodes use the name, bound 'failed_requests' instead of "
               "'switchover'";
    }
    return "no caller felt it, and nobody sees who asked for the name; to show that an old address "
           "is kept, bound 'failed_requests' instead of 'switchover'";
}

const char *verdict_why_kind_is_unfelt(const struct review *review,
                                       const struct fault_record *record)
{
    const struct fault *fault = &review->scenario->faults[record->fault];

    if (fault->parameters.between == BETWEEN_NODES && record->hits == 0) {
        return "no packet between nodes was lost; nodes reach each other at $(address.NODE), and "
               "built-in stubs never do";
    }
    if (has_parted_nobody(review, record)) {
        return "it stopped no packet; let the nodes reach each other at $(address.NODE), not by a "
               "file or a service, or hold it longer";
    }
    if (record->hits == 0 &&
        verdict_node_behind_proxy(review->scenario, review->arena, record) != nullptr) {
        return "it hit nothing, and other nodes reach its node behind the proxy; use 'blackhole', "
               "or list the nodes that ask under 'services'";
    }
    if (fault->kind == FAULT_GRAY && has_failed_health_checks(review, record)) {
        return "health checks failed too, as it spares only /api/health; let them ask for that";
    }
    if (verdict_is_path_unasked(review->scenario, review->journal, record) &&
        !text_equal(fault->parameters.path, HEALTH_PATH) &&
        verdict_is_bounded(review, METRIC_SWITCHOVER, record->disturbance) &&
        !verdict_met_by(review, record).disturbed) {
        return "no caller asks for exactly its 'path'; leave that out, or, if only health checks "
               "are to fail, bound 'failed_requests' instead of 'switchover'";
    }
    if (has_missed_the_serving(review, record)) {
        return "all of its hits were at nodes that no caller asked; raise its share, or hold it "
               "longer";
    }
    if (has_spared_the_task(review, record)) {
        return "its 'path' is not among the calls that 'from' names, and no others are looked at; "
               "leave one of the two out";
    }
    if (fault->kind == FAULT_NAME) {
        return why_name_is_unfelt(review, record);
    }
    if (fault->kind == FAULT_UPGRADE) {
        return verdict_why_upgrade_is_unfelt(review, record);
    }
    if (fault->kind == FAULT_DISK) {
        return why_disk_is_unfelt(review, record);
    }
    if (fault->parameters.data == DATA_LOST &&
        ((record->was_shunned && has_served(review, record)) || record->was_shunned_by_programs) &&
        !review->scenario->verify.enabled && !review->scenario->registers.enabled) {
        return "the node that lost its data served no caller again, or no stream; see in its log "
               "whether it failed them; if none came, stop the other nodes afterwards, lengthen "
               "'duration', or add a 'register'";
    }
    if (fault->parameters.data == DATA_LOST && is_left_out(review, record)) {
        return "the node that lost its data answered no read at the end; see its log, or, if only "
               "a leader answers, give 'register' a 'local' that tells each key's value, or 404";
    }
    return nullptr;
}
