/* Did the failover come before its fault? A node that is cold, or held up for a moment, loses its
   callers by itself. What the standby says then counts as usual, and the fault hits a spare that
   nobody meant to be one:

     primary    ── serves ──┤ silent ├──────────────┤ killed
     standby                      ├── errors ───────────────────     as before the fault

   docs/metrics.md, "When a run may pass". */
#include "core/verdict/proof/proof.h"

static bool is_call(const struct event *event)
{
    return event->kind == EVENT_STREAM_OPEN ||
           (event->kind == EVENT_ATTEMPT && event->attempt.request != REQUEST_NONE) ||
           (event->kind == EVENT_ARRIVED && event->arrived.request != REQUEST_NONE);
}

static bool is_giving_up(const struct event *event)
{
    return event->kind == EVENT_ABANDONED ||
           (event->kind == EVENT_STREAM_END && event->stream.outcome == OUTCOME_TIMEOUT) ||
           (event->kind == EVENT_ATTEMPT_END && event->attempt_end.outcome == OUTCOME_TIMEOUT);
}

/* Returns the node that callers began with, if one of them, or a health check, waited for it in
   vain before the first fault. */
static uint16_t find_left_node(const struct review *review)
{
    uint16_t first = NODE_NONE;

    for (size_t i = 0; i < review->journal->count; i++) {
        const struct event *event = journal_at(review->journal, i);
        if (event->at >= review->measurement->first_fault ||
            event->node >= review->scenario->node_count) {
            continue;
        }
        first = first == NODE_NONE && is_call(event) ? event->node : first;
        if (event->node == first && is_giving_up(event)) {
            return first;
        }
    }
    return NODE_NONE;
}

const char *verdict_early_failover(const struct review *review)
{
    const struct scenario *scenario = review->scenario;
    uint16_t node = scenario->expectation_count > 0 ? find_left_node(review) : NODE_NONE;

    for (size_t i = 0; node != NODE_NONE && i < review->measurement->fault_count; i++) {
        const struct fault_record *record = &review->measurement->faults[i];
        const struct fault *fault = &scenario->faults[record->fault];
        if (record->was_active || record->was_met) {
            return nullptr; /* From then on callers have other reasons to be elsewhere. */
        }
        if (record->opens && !fault->by_chance &&
            verdict_share_a_node(record->targets, record->target_count, &node, 1)) {
            return arena_printf(
                review->arena,
                "the client had waited in vain for '%s' and left it before any fault, so '%s' met "
                "nobody; if it may be that slow, raise the client's timeout",
                scenario->nodes[node].name, fault->id);
        }
    }
    return nullptr;
}
