/* What the page shows is what the journal has told, never what was ordered: a node is down once
   its process was seen to end. */
#include "monitor/parts.h"

#define SMOOTHING 4 /* a new latency counts as one of so many */

static void add_alert(struct monitor *monitor, const struct event *event, const char *kind,
                      const char *detail)
{
    monitor->alerts[monitor->alert_count++ % MONITOR_LATEST] =
        (struct alert_view){.at = event->at, .kind = kind, .detail = detail, .node = event->node};
}

static void see_fault(struct monitor *monitor, const struct event *event)
{
    struct fault_view *view = &monitor->faults[event->fault.fault];
    enum fault_kind kind = monitor->live.faults[event->fault.fault].kind;
    uint32_t bit = event->node == NODE_NONE ? 0 : UINT32_C(1) << event->node;

    if (event->kind == EVENT_FAULT_PLANNED) {
        view->is_planned = true;
        view->targets |= bit;
    } else if (event->kind == EVENT_FAULT_APPLIED) {
        view->is_applied = true;
        view->held |= fault_kind_takes(kind, FAULT_KEY_FOR) ? bit : 0;
    } else if (event->kind == EVENT_FAULT_EFFECTIVE) {
        view->confirmed |= view->held & bit;
    } else {
        view->held &= ~bit;
        view->confirmed &= ~bit;
    }
    if (event->kind == EVENT_FAULT_FAILED) {
        view->is_void = fault_kind_class(kind) == FAULT_CLASS_CLIENT;
        add_alert(monitor, event, "alert_no_effect", event->fault.text);
    }
}

static void see_latency(struct node_view *node, nanos from, nanos to)
{
    bool is_fresh = to - node->answered_at < NANOS_PER_S / 2;

    node->latency += (to - from - node->latency) / (is_fresh ? SMOOTHING : 1);
    node->answered_at = to;
}

/* Where nobody sees the client's attempts, the nodes' own word counts. */
static void see_traffic(struct monitor *monitor, const struct event *event)
{
    struct node_view *node = &monitor->nodes[event->node];
    bool is_seen = scenario_client_is_seen(&monitor->live.client);
    bool serves =
        event->kind == EVENT_ARRIVED && monitor->live.nodes[event->node].kind != NODE_STUB;

    if (event->kind == EVENT_ATTEMPT) {
        monitor->starts[event->attempt.attempt % MONITOR_STARTS] = *event;
    } else if (event->kind == EVENT_ATTEMPT_END && event->attempt_end.outcome == OUTCOME_ANSWER) {
        const struct event *start = &monitor->starts[event->attempt_end.attempt % MONITOR_STARTS];
        if (start->attempt.attempt == event->attempt_end.attempt) {
            see_latency(node, start->at, event->at);
        }
    } else if (event->kind == EVENT_REQUEST_END && is_seen) {
        serves = event->request_end.status < 400;
    } else if (event->kind == EVENT_EXECUTED && !is_seen) {
        serves = event->executed.status < 400;
        if (event->executed.end != NANOS_NEVER) {
            see_latency(node, event->at, event->executed.end);
        }
    }
    if (serves) {
        node->served++;
        node->served_at = event->at;
    }
}

/* Returns whether the event is no routine. */
static bool see_change(struct monitor *monitor, const struct event *event)
{
    if (event->kind >= EVENT_FAULT_PLANNED && event->kind <= EVENT_FAULT_FAILED) {
        see_fault(monitor, event);
    } else if (event->kind == EVENT_NODE) {
        monitor->nodes[event->node].state = event->node_change.state;
    } else if (event->kind == EVENT_BELIEF) {
        monitor->nodes[event->node].beliefs[event->belief.client] = event->belief.belief;
    } else if (event->kind == EVENT_ALERT) {
        add_alert(monitor, event, event->alert.raised ? "alert_raised" : "alert_cleared",
                  event->alert.why);
    } else if (event->kind == EVENT_PROBLEM) {
        monitor->problem = event->problem.text;
        add_alert(monitor, event, "alert_problem", event->problem.text);
    } else if (event->kind == EVENT_STALL) {
        add_alert(monitor, event, "alert_stall", "");
    } else if (event->kind == EVENT_CLIENT) {
        monitor->features = event->program.features;
    } else {
        return false;
    }
    return true;
}

static void show_request(struct monitor *monitor, const struct event *end)
{
    for (size_t i = end->sequence; i-- > 0;) {
        const struct event *event = journal_at(&monitor->journal, i);
        if (event->kind == EVENT_REQUEST && event->request.request == end->request_end.request) {
            monitor->requests[monitor->request_count++ % MONITOR_LATEST] = (struct request_view){
                .end = *end, .latency = end->at - event->at, .mix = event->request.mix};
            return;
        }
    }
}

bool board_read(struct monitor *monitor)
{
    const struct event *sample = nullptr; /* Nobody can read more than one request a turn. */
    bool is_urgent = false;

    while (monitor->events_seen < monitor->journal.count) {
        const struct event *event = journal_at(&monitor->journal, monitor->events_seen++);
        if (see_change(monitor, event)) {
            is_urgent = true;
        } else if (event->node != NODE_NONE && event->at >= 0) {
            see_traffic(monitor, event);
        }
        sample = event->kind == EVENT_REQUEST_END ? event : sample;
    }
    if (sample != nullptr) {
        show_request(monitor, sample);
    }
    return is_urgent;
}

/* ---- Disturbances ---- */

nanos board_switchover(const struct running_disturbance *of)
{
    const struct disturbance *measured = &of->measured;

    return measured->recovered ? measured->figures[METRIC_SWITCHOVER].value
                               : measured->hurt_until - measured->onset;
}

enum standing board_standing(const struct monitor *monitor, const struct running_disturbance *of)
{
    const struct disturbance *measured = &of->measured;
    nanos excess = board_switchover(of) - monitor->settings->target;

    if (of->counts.failed > 0 || excess >= measured->lateness_max) {
        return STANDING_MISSED;
    }
    if (of->counts.unavoidable > 0 && measured->kind == DISTURBANCE_FAULT) {
        return STANDING_DARK;
    }
    if (of->counts.answered_4xx > 0) { /* That is no proof that anybody was served. */
        return STANDING_DOUBTFUL;
    }
    if (!of->met_callers || measured->unreached) {
        return STANDING_MET_NOBODY;
    }
    if (!measured->recovered) {
        return of->is_over ? STANDING_NOT_SHOWN : STANDING_UNDER_WAY;
    }
    /* A later caller may have waited for too long. */
    if (excess >= 0 || of->counts.worst_latency >= monitor->settings->target) {
        return STANDING_DOUBTFUL;
    }
    return measured->kind == DISTURBANCE_RECOVERY ? STANDING_RESUMED : STANDING_KEPT;
}

const char *board_standing_word(enum standing standing)
{
    static const char *const words[] = {
        [STANDING_UNDER_WAY] = "under_way", [STANDING_KEPT] = "kept",
        [STANDING_MISSED] = "missed",       [STANDING_DOUBTFUL] = "doubtful",
        [STANDING_NOT_SHOWN] = "not_shown", [STANDING_DARK] = "dark",
        [STANDING_RESUMED] = "resumed",     [STANDING_MET_NOBODY] = "met_nobody",
    };

    return words[standing];
}
