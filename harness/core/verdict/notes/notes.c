/* What a reader has to know of a run, whatever its verdict: what could not be seen and, over TLS,
   what was not checked and why handshakes failed. */
#include "core/verdict/parts.h"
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
    return arena_printf(arena,
                        node->kind == NODE_CONTAINER
                            ? "its container hides whether callers were at '%s' when a fault hit "
                              "it: seeing that takes root, and X-Request-Id passed on"
                            : "nobody saw whether callers were at '%s' when a fault hit it: that "
                              "takes HTTP/1.1 to its port, X-Request-Id passed on, and a network "
                              "of the run's own or root",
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
        if (hit[node] && !watched[node] && scenario->nodes[node].kind != NODE_STUB) {
            add(arena, run, blind_text(arena, &scenario->nodes[node]));
        }
    }
    if (!any_arrival && run->verdict == VERDICT_PASS &&
        measure_has_single_writes(&scenario->traffic)) {
        add(arena, run,
            "no write was seen to reach a node, so one that was sent twice would not show");
    }
}

static void note_new_answers(struct arena *arena, struct run_result *run)
{
    const struct review review = {
        .arena = arena, .scenario = run->scenario, .measurement = &run->measurement};
    const char *text = run->verdict == VERDICT_PASS ? verdict_suspected_answers(&review) : NULL;

    if (text != NULL) {
        reason_list_add(&run->notes, arena, REASONS, "mix", text);
    }
}

void verdict_take_notes(struct arena *arena, const struct journal *journal, struct run_result *run)
{
    const struct scenario *scenario = run->scenario;
    bool has_tls = scenario_has_tls_stub(scenario) || scenario_has_tls_server(scenario);

    verdict_register_notes(arena, run);
    verdict_note_faults(arena, journal, run);
    note_new_answers(arena, run);
    if (run->measurement.cut_answers > 0) {
        add(arena, run,
            arena_printf(
                arena,
                "%llu answers with a good status count as failed: they had no length, or were far "
                "too short, just when their node was hit (docs/metrics.md, \"Right answers\")",
                (unsigned long long)run->measurement.cut_answers));
    }
    if (run->measurement.numberless_stream != NULL &&
        run->measurement.metrics[METRIC_STREAM_LOST].state == FIGURE_VALUE) {
        reason_list_add(
            &run->notes, arena, REASONS, "stream",
            arena_printf(arena,
                         "the events of %s have no number, {\"event\":N}: 'stream_lost' and "
                         "'stream_duplicated' say nothing of them",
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
