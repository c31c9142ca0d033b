/* All that the page shows, as one JSON object, so that a reader who missed one lacks nothing. Times
   are milliseconds since traffic began. page/draw.mjs has the types. */
#include "monitor/parts.h"

#include "base/check.h"
#include "base/utf8.h"
#include "scenario/defaults.h"

#define LATENCY_HOLDS (5 * NANOS_PER_S)
#define FAULTS_SHOWN  50

static json_t *ms(nanos time)
{
    return time == NANOS_NEVER ? json_null() : json_real((double)time / (double)NANOS_PER_MS);
}

static void append(json_t *list, json_t *item)
{
    CHECK_MEMORY(json_array_append_new(list, item) == 0);
}

/* Programs write what they like, and JSON takes only UTF-8. */
static json_t *foreign_text(const char *text)
{
    struct arena arena = {};
    json_t *string = json_string(utf8_printable(&arena, text));

    arena_done(&arena);
    return string;
}

static const char *name_of(const struct monitor *monitor, uint16_t node)
{
    return node < monitor->live.process_count ? monitor->live.nodes[node].name : "";
}

static json_t *counts_json(const struct running_counts *counts)
{
    return json_pack("{s:I, s:I, s:I, s:I, s:I, s:o}", "requests", (json_int_t)counts->requests,
                     "failed", (json_int_t)counts->failed, "slow", (json_int_t)counts->slow,
                     "unavoidable", (json_int_t)counts->unavoidable, "answered_4xx",
                     (json_int_t)counts->answered_4xx, "worst", ms(counts->worst_latency));
}

/* ---- Nodes ---- */

/* Of several clients the one that trusts the node least is shown. */
static const char *belief_of(const struct monitor *monitor, uint16_t node)
{
    enum belief worst = BELIEF_HEALTHY;

    if (node >= monitor->live.node_count || !(monitor->features & CLIENT_FEATURE_TELEMETRY)) {
        return "untold";
    }
    for (size_t i = 0; i < monitor->live.client.instances && worst != BELIEF_FAILED; i++) {
        enum belief belief = monitor->nodes[node].beliefs[i];
        worst = belief == BELIEF_HEALTHY ? worst : belief;
    }
    return belief_word(worst);
}

static json_t *node_json(const struct monitor *monitor, uint16_t node)
{
    const struct node_view *view = &monitor->nodes[node];
    uint64_t rate = monitor->live.traffic.rate_micro / RATIO_ONE + 1;
    nanos lately =
        NANOS_PER_S / 4 + 2 * (nanos)monitor->live.node_count * NANOS_PER_S / (nanos)rate;
    bool is_up = view->state == NODE_STATE_READY;
    bool has_latency =
        is_up && view->answered_at > 0 && monitor->now - view->answered_at < LATENCY_HOLDS;
    json_t *offered = json_array();
    json_t *suffered = json_array();

    for (const enum fault_kind *kind = buttons; *kind != FAULT_KINDS; kind++) {
        if (view->suffers[*kind]) {
            append(offered, json_pack("{s:s, s:b, s:b, s:b}", "kind", fault_kind_word(*kind),
                                      "lasts", fault_kind_takes(*kind, FAULT_KEY_FOR), "held",
                                      buttons_held(monitor, *kind, node) != FAULT_NONE, "possible",
                                      buttons_can_press(monitor, *kind, node)));
        }
    }
    for (size_t i = monitor->recorded_from; i < monitor->live.fault_count; i++) {
        if (monitor->faults[i].confirmed >> node & 1) {
            append(suffered, json_string(fault_kind_word(monitor->live.faults[i].kind)));
        }
    }
    return json_pack(
        "{s:s, s:i, s:s, s:s, s:o, s:I, s:b, s:o, s:o}", "name", name_of(monitor, node), "port",
        monitor->live.nodes[node].port, "state",
        monitor->live.nodes[node].kind == NODE_EXTERNAL ? "external" : node_state_word(view->state),
        "belief", belief_of(monitor, node), "latency",
        ms(has_latency ? view->latency : NANOS_NEVER), "served", (json_int_t)view->served, "serves",
        is_up && view->served > 0 && monitor->now - view->served_at < lately, "suffers", suffered,
        "buttons", offered);
}

/* ---- Faults and disturbances ---- */

static json_t *fault_json(const struct monitor *monitor, const struct fault *fault, uint32_t hit)
{
    json_t *nodes = json_array();

    for (uint16_t node = 0; node < monitor->live.process_count; node++) {
        if ((hit >> node & 1) || scenario_fault_names(fault, node)) {
            append(nodes, json_string(name_of(monitor, node)));
        }
    }
    return json_pack("{s:s, s:s, s:o, s:o, s:o, s:b}", "id", fault->id, "kind",
                     fault_kind_word(fault->kind), "nodes", nodes, "at", ms(fault->at_from), "hold",
                     ms(fault->hold), "possible", buttons_can_play(fault));
}

static json_t *faults_json(const struct monitor *monitor)
{
    json_t *written = json_array();
    json_t *done = json_array();

    for (size_t i = 0; i < monitor->written->fault_count && i < FAULTS_SHOWN; i++) {
        append(written, fault_json(monitor, &monitor->written->faults[i], 0));
    }
    for (uint32_t i = (uint32_t)monitor->live.fault_count;
         i-- > 0 && json_array_size(done) < FAULTS_SHOWN;) {
        if (save_takes(monitor, i)) {
            append(done, fault_json(monitor, &monitor->live.faults[i], monitor->faults[i].targets));
        }
    }
    return json_pack("{s:o, s:o, s:b}", "written", written, "done", done, "busy",
                     hand_is_busy(monitor));
}

static json_t *disturbance_json(const struct monitor *monitor, size_t index)
{
    const struct running_disturbance *of = &monitor->running.disturbances[index];
    json_t *faults = json_array();

    for (size_t i = 0; of->measured.kind == DISTURBANCE_FAULT && i < of->measured.fault_count &&
                       i < MONITOR_LATEST;
         i++) {
        append(faults, fault_json(monitor, &monitor->live.faults[of->faults[i]],
                                  monitor->faults[of->faults[i]].targets));
    }
    return json_pack(
        "{s:o, s:o, s:o, s:b, s:s, s:o}", "at", ms(of->measured.onset), "faults", faults,
        "switchover", ms(board_switchover(of)), "recovered", of->measured.recovered, "standing",
        board_standing_word(board_standing(monitor, of)), "counts", counts_json(&of->counts));
}

/* ---- Requests and alerts ---- */

static json_t *request_json(const struct monitor *monitor, size_t index)
{
    const struct request_view *view = &monitor->requests[index % MONITOR_LATEST];
    const struct traffic_request *what = &monitor->live.traffic.requests[view->mix];

    return json_pack("{s:s, s:o, s:s, s:i, s:s, s:o}", "method", http_method_word(what->method),
                     "path", foreign_text(what->path), "node", name_of(monitor, view->end.node),
                     "status", view->end.request_end.status, "outcome",
                     outcome_word(view->end.request_end.outcome), "latency", ms(view->latency));
}

static json_t *alert_json(const struct monitor *monitor, size_t index)
{
    const struct alert_view *view = &monitor->alerts[index % MONITOR_LATEST];

    return json_pack("{s:o, s:s, s:s, s:o}", "at", ms(view->at), "kind", view->kind, "node",
                     name_of(monitor, view->node), "detail", foreign_text(view->detail));
}

/* Returns the latest of `count` things, the very latest first. */
static json_t *latest_json(const struct monitor *monitor, size_t count,
                           json_t *(*item)(const struct monitor *monitor, size_t index))
{
    json_t *list = json_array();

    for (size_t i = 1; i <= count && i <= MONITOR_LATEST; i++) {
        append(list, item(monitor, count - i));
    }
    return list;
}

/* Each bucket is [well, slow, failed, 4xx]. The one that is still filling is left out. */
static json_t *buckets_json(const struct monitor *monitor)
{
    int64_t filling = monitor->now / RUNNING_BUCKET;
    json_t *list = json_array();

    for (int64_t number = filling - RUNNING_BUCKETS + 1; number < filling; number++) {
        const struct running_bucket *bucket =
            &monitor->running.buckets[(number + RUNNING_BUCKETS) % RUNNING_BUCKETS];
        struct running_counts counts =
            bucket->number == number ? bucket->counts : (struct running_counts){};
        int64_t failed = counts.failed + counts.unavoidable;
        append(list, json_pack("[i, i, i, i]",
                               (int)(counts.requests - counts.slow - failed - counts.answered_4xx),
                               (int)counts.slow, (int)failed, (int)counts.answered_4xx));
    }
    return list;
}

json_t *state_json(const struct monitor *monitor)
{
    const struct scenario *live = &monitor->live;
    json_t *nodes = json_array();

    for (uint16_t node = 0; node < live->process_count; node++) {
        append(nodes, node_json(monitor, node));
    }
    return json_pack(
        "{s:s, s:o, s:o, s:f, s:{s:s, s:b, s:b}, s:o, s:o, s:o, s:o, s:o, s:o, s:o}", "name",
        live->name, "now", ms(monitor->now), "target", ms(monitor->settings->target), "rate",
        (double)live->traffic.rate_micro / (double)RATIO_ONE, "client", "name",
        client_profile_words[live->client.profile], "ours", scenario_client_is_seen(&live->client),
        "resets", (monitor->features & CLIENT_FEATURE_RESET) != 0, "nodes", nodes, "faults",
        faults_json(monitor), "counts", counts_json(&monitor->running.counts), "buckets",
        buckets_json(monitor), "disturbances",
        latest_json(monitor, monitor->running.disturbance_count, disturbance_json), "requests",
        latest_json(monitor, monitor->request_count, request_json), "alerts",
        latest_json(monitor, monitor->alert_count, alert_json));
}
