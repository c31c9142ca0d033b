/* What a reader has to know of a run, whatever its verdict: what could not be seen and, over TLS,
   what was not checked and why handshakes failed. */
#include "core/verdict/proof/proof.h"
#include "core/verdict/register.h"

static void add(struct arena *arena, struct run_result *run, const char *text)
{
    reason_list_add(&run->notes, arena, REASONS, "tls", text);
}

static void note_handshake(struct arena *arena, const struct event *event, struct run_result *run)
{
    const struct scenario *scenario = run->scenario;
    const char *who =
        event->node == NODE_NONE ? scenario->client.direct.text : scenario->nodes[event->node].name;

    add(arena, run,
        arena_printf(arena, "a TLS handshake with '%s' failed: %s", who, event->handshake.why));
}

static const char *blind_text(struct arena *arena, const struct scenario_node *node)
{
    if (node->url.is_tls) {
        return arena_printf(arena, "TLS hides whether callers were at '%s' when a fault hit it",
                            node->name);
    }
    return arena_printf(
        arena,
        node->kind == NODE_CONTAINER
            ? "its container hides whether callers were at '%s' when a fault hit "
              "it: seeing that takes root, and X-Request-Id passed on"
            : "nobody saw whether callers were at '%s' when a fault hit it: that "
              "takes HTTP/1.1 to its port, X-Request-Id passed on, and a network "
              "of the run's own, root or relays (docs/metrics.md, \"Without root\")",
        node->name);
}

/* Tells what was not seen of the requests of a client that nobody can look into. */
static void note_blind_spots(struct arena *arena, const struct journal *journal,
                             struct run_result *run)
{
    const struct scenario *scenario = run->scenario;
    bool *hit = ARENA_ARRAY(arena, bool, scenario->node_count);
    bool *watched = ARENA_ARRAY(arena, bool, scenario->node_count);
    bool any_arrival = false;

    for (size_t i = 0; i < journal->count; i++) {
        const struct event *event = journal_at(journal, i);
        if (event->node < scenario->node_count) {
            hit[event->node] |= event->kind == EVENT_FAULT_APPLIED;
            watched[event->node] |= event->kind == EVENT_ARRIVED;
            any_arrival |= event->kind == EVENT_EXECUTED ||
                           (event->kind == EVENT_ARRIVED && event->arrived.request != REQUEST_NONE);
        }
    }
    for (size_t node = 0; node < scenario->node_count; node++) {
        if (watched[node] || scenario->nodes[node].kind == NODE_STUB) {
            continue;
        }
        if (hit[node]) {
            add(arena, run, blind_text(arena, &scenario->nodes[node]));
        } else if (any_arrival && run->verdict == VERDICT_PASS) {
            add(arena, run,
                arena_printf(arena,
                             "nobody saw what reached '%s'%s, so a write that came twice or a "
                             "success that no node gave may not show",
                             scenario->nodes[node].name,
                             scenario->nodes[node].url.is_tls ? " under TLS" : ""));
        }
    }
    if (!any_arrival && run->verdict == VERDICT_PASS &&
        measure_has_single_writes(&scenario->traffic)) {
        add(arena, run,
            "no write was seen to reach a node, so one that was sent twice would not show");
    }
}

static bool was_no_active_node_named(const struct run_result *run)
{
    for (size_t i = 0; i < run->measurement.status_count; i++) {
        if (run->measurement.statuses[i].active != NODE_NONE) {
            return false;
        }
    }
    return run->measurement.status_count > 0 && run->scenario->client.order == ORDER_PRIMARY_FIRST;
}

/* A program may know where each write is, so one node's 404 need not count. */
static void note_writes_found_anywhere(struct arena *arena, struct run_result *run)
{
    const struct scenario *scenario = run->scenario;

    if (scenario->verify.enabled && scenario->client.profile == PROFILE_EXEC &&
        scenario->node_count > 1 && !scenario_client_spreads(&scenario->client)) {
        add(arena, run,
            "'verify' takes a write for kept if any node has it, unless your client was seen "
            "to stay with one in the end; a 'register' asks each node");
    }
}

/* Stubs keep a log of all writes. Of other servers only those are known that are asked for. */
static void note_unasked_writes(struct arena *arena, struct run_result *run)
{
    const struct scenario *scenario = run->scenario;
    bool has_only_register = scenario->registers.enabled &&
                             run->measurement.metrics[METRIC_DUPLICATES].state == FIGURE_ABSENT;

    for (size_t i = 0; i < scenario->traffic.request_count; i++) {
        const struct traffic_request *entry = &scenario->traffic.requests[i];
        const char *method = http_method_word(entry->method);
        if (!method_is_write(entry->method) || entry->role != REGISTER_NO_ROLE) {
            continue;
        }
        if (has_only_register) {
            add(arena, run,
                arena_printf(arena,
                             "'lost' speaks of the register, and leaves out %s %s; a scenario with "
                             "'verify' can ask for that",
                             method, entry->path));
            return;
        }
        if (scenario->verify.enabled && !scenario_request_is_numbered_write(entry)) {
            add(arena, run,
                arena_printf(arena, "'verify' leaves out %s %s, whose body has no $(request)",
                             method, entry->path));
            return;
        }
    }
}

static void note_unverified_writes(struct arena *arena, struct run_result *run)
{
    const struct measurement *measurement = &run->measurement;
    const struct traffic *traffic = &run->scenario->traffic;
    bool was_taken = measurement->first_fault == NANOS_NEVER;

    for (size_t i = 0; i < measurement->request_count; i++) {
        const struct request_record *record = &measurement->requests[i];
        was_taken |=
            record->success && record->due >= measurement->first_fault &&
            record->mix < traffic->request_count &&
            scenario_status_acknowledges(&traffic->requests[record->mix], record->status) &&
            scenario_request_is_numbered_write(&traffic->requests[record->mix]);
    }
    if (!was_taken) {
        add(arena, run,
            "no write was taken since the first fault, so 'lost' speaks only of earlier ones");
    }
    for (size_t i = 0; i < measurement->disturbance_count; i++) {
        if (measurement->disturbances[i].figures[METRIC_FAILBACK].state == FIGURE_UNRECOVERED) {
            add(arena, run,
                "callers had not returned to a node that was back, and 'verify' is content if one "
                "node has a write; 'register' asks each node");
            return;
        }
    }
}

static void note_calls_of_page(struct arena *arena, struct run_result *run)
{
    if (run->measurement.page.spared != nullptr) {
        add(arena, run,
            arena_printf(arena,
                         "%s only ever went to '%s', which no fault hit, so nobody knows whether "
                         "that call fails over",
                         run->measurement.page.spared,
                         run->scenario->nodes[run->measurement.page.spared_node].name));
    }
    if (run->measurement.page.abandoned != nullptr) {
        add(arena, run,
            arena_printf(
                arena,
                "the page has had no answer to %s since just after the first fault, and often "
                "before; if people need that, let 'see' name it",
                run->measurement.page.abandoned));
    }
    if (run->measurement.page.is_unrepeated) {
        add(arena, run,
            "a second click without a load brought no data, so no page stayed in use, and nobody "
            "knows whether what it learns from a click harms it in a fault; if it keeps its "
            "data for a while, switch that off for the test");
    }
}

static void note_writes(struct arena *arena, struct run_result *run)
{
    note_unasked_writes(arena, run);
    note_writes_found_anywhere(arena, run);
    if (run->scenario->verify.enabled) {
        note_unverified_writes(arena, run);
    }
}

/* What a pass leaves open. */
static void note_unjudged(struct arena *arena, struct run_result *run)
{
    const struct review review = {
        .arena = arena, .scenario = run->scenario, .measurement = &run->measurement};
    const char *answers = verdict_suspected_answers(&review);
    const char *vouched = verdict_vouched_for_by_right(&review);
    const char *queue = verdict_queue_under_fault(&review);

    if (answers != nullptr) {
        reason_list_add(&run->notes, arena, REASONS, "mix", answers);
    }
    if (vouched != nullptr) {
        reason_list_add(&run->notes, arena, REASONS, "mix", vouched);
    }
    for (size_t i = 0; i < run->scenario->expectation_count; i++) {
        const char *why = verdict_why_unmissable(&review, run->scenario->expectations[i].metric);
        if (why != nullptr) {
            reason_list_add(&run->notes, arena, REASONS, "mix", why);
        }
    }
    if (queue != nullptr) {
        reason_list_add(&run->notes, arena, REASONS, "fault", queue);
    }
    for (size_t i = 0; i < run->measurement.fault_count; i++) {
        const char *leftover = verdict_failed_leftover(&review, &run->measurement.faults[i]);
        if (leftover != nullptr) {
            add(arena, run, leftover);
        }
    }
    if (run->false_successes != nullptr) {
        add(arena, run, run->false_successes);
    }
    verdict_note_entries(&review, run);
    verdict_note_services(arena, run);
    note_writes(arena, run);
    if (run->measurement.streams.is_mixed_otherwise) {
        reason_list_add(
            &run->notes, arena, REASONS, "stream",
            "late in the run a stream had other kinds of messages than before, or lacked "
            "one; see whether that is meant");
    }
    note_calls_of_page(arena, run);
    if (run->scenario->process_count > 0 && scenario_gets_newcomers(run->scenario, 0) &&
        scenario_common_get(run->scenario) == nullptr) {
        add(arena, run,
            "without a GET of a fixed path, newcomers only connected, which shows no "
            "certificate and no answer; "
            "'client: {keepalive: false}' tries these too");
    } else if (scenario_addresses(&run->scenario->traffic) > 1 &&
               scenario_gets_newcomers(run->scenario, 0)) {
        add(arena, run,
            "only the first GET was asked on new connections; 'client: {keepalive: false}' tries "
            "the others so, too");
    }
    if (run->measurement.closed_to_newcomers > 0) {
        add(arena, run,
            arena_printf(arena, "for %s new connections were not served, which is in no figure%s",
                         verdict_nanos_text(arena, run->measurement.closed_to_newcomers),
                         verdict_dark_metric(run->scenario) == METRIC_OUTAGE
                             ? "; 'client: {keepalive: false}' counts them"
                             : ""));
    }
    if (verdict_is_bounded(&review, METRIC_STATUS_STALE, DISTURBANCE_NONE) &&
        was_no_active_node_named(run)) {
        add(arena, run,
            "the client's status named no active node, so 'status_stale' says nothing of that");
    }
}

static bool has_failed(struct hook_result hook)
{
    return hook.known && (hook.end != HOOK_EXITED || hook.exit_status != 0);
}

/* Who names a program for alerts wants to see it go off. */
static void note_alerts(struct arena *arena, struct run_result *run)
{
    const struct measurement *measurement = &run->measurement;
    size_t failed = 0;

    for (size_t i = 0; i < measurement->alert_count; i++) {
        failed += has_failed(measurement->alerts[i].raised_hook) ||
                  has_failed(measurement->alerts[i].cleared_hook);
    }
    if (failed > 0) {
        add(arena, run,
            arena_printf(arena, "the program of 'alerts' did not end well for %zu of %zu incidents",
                         failed, measurement->alert_count));
    } else if (measurement->alert_count == 0 && measurement->fault_count > 0 &&
               run->scenario->alerts.command.count > 0) {
        add(arena, run, "no alert came, since no client told that it had given a node up");
    }
}

static void note_failed_successes(struct arena *arena, struct run_result *run, uint64_t count,
                                  const char *why)
{
    if (count > 0) {
        add(arena, run,
            arena_printf(arena, "%llu %s as failed: %s", (unsigned long long)count,
                         count == 1 ? "answer with a good status counts"
                                    : "answers with a good status count",
                         why));
    }
}

static void note_failures_that_look_right(struct arena *arena, struct run_result *run)
{
    if (run->measurement.dead_end != nullptr) {
        add(arena, run,
            arena_printf(arena,
                         "redirects to '%s' count as failed while it could not answer, or sent "
                         "callers on itself",
                         run->measurement.dead_end));
    }
    note_failed_successes(arena, run, run->measurement.cut_answers,
                          "far shorter than usual, or without a length, just when the node was hit "
                          "(docs/metrics.md, \"Right answers\")");
    note_failed_successes(arena, run, run->measurement.unclosed_answers,
                          "the JSON breaks off; look for a wrong 'Content-Length', or an error in "
                          "the log of the node");
}

void verdict_take_notes(struct arena *arena, const struct journal *journal, struct run_result *run)
{
    const struct scenario *scenario = run->scenario;
    bool has_tls = scenario_has_tls_stub(scenario) || scenario_has_tls_server(scenario);

    verdict_register_notes(arena, run);
    note_alerts(arena, run);
    verdict_note_faults(arena, journal, run);
    verdict_note_streams(arena, journal, run);
    if (run->verdict == VERDICT_PASS) {
        note_unjudged(arena, run);
    }
    note_failures_that_look_right(arena, run);
    if (run->measurement.numberless_stream != nullptr &&
        (run->measurement.fault_count > 0 ||
         run->measurement.metrics[METRIC_STREAM_LOST].state == FIGURE_VALUE)) {
        reason_list_add(&run->notes, arena, REASONS, "stream",
                        arena_printf(arena,
                                     "the events of %s have no number, {\"event\":N}: nobody saw "
                                     "whether some were lost, or came twice",
                                     run->measurement.numberless_stream->path));
    }
    if (has_tls && scenario->tls.trusts_anybody) {
        add(arena, run,
            "certificates were not checked (verify: false): callers who check them may fare worse");
    }
    for (size_t i = 0; has_tls && i < journal->count; i++) {
        if (journal_at(journal, i)->kind == EVENT_HANDSHAKE_FAILED) {
            note_handshake(arena, journal_at(journal, i), run);
        }
    }
    if (!scenario_client_is_seen(&scenario->client) && !scenario->client.page.given) {
        note_blind_spots(arena, journal, run);
    }
}
