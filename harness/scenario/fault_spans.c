/* Computes when the faults of a scenario may hold each node. */
#include "scenario/fault_spans.h"

#include "base/check.h"

#include <stdlib.h>

/* A busy machine may need this long to start a process, or to wake it. */
#define RETURN_MAX NANOS_PER_S

/* One node while its spans are gathered. */
struct gathering {
    const struct scenario *scenario;
    uint16_t node;
    const struct fault **restarts; /* those that name the node */
    size_t restart_count;
    struct fault_span *spans;
    size_t count;
};

static void find_restarts(struct gathering *g)
{
    g->restart_count = 0;
    for (size_t i = 0; i < g->scenario->fault_count; i++) {
        const struct fault *fault = &g->scenario->faults[i];
        if (fault->kind == FAULT_RESTART && fault->target == TARGET_NODES && !fault_waits(fault) &&
            scenario_fault_names(fault, g->node)) {
            g->restarts[g->restart_count++] = fault;
        }
    }
}

/* A restart brings the process back, whatever became of it. */
static nanos restarted_at(const struct gathering *g, const struct fault *fault)
{
    nanos at = NANOS_NEVER;
    for (size_t i = 0; i < g->restart_count; i++) {
        if (g->restarts[i]->at_from > fault->at_to) {
            at = nanos_min(at, g->restarts[i]->at_to);
        }
    }
    return at;
}

static nanos undone_at(const struct gathering *g, const struct fault *fault)
{
    if (fault_waits(fault)) {
        return NANOS_NEVER;
    }
    if (fault->kind == FAULT_RESTART) {
        return fault->at_to;
    }
    nanos until = nanos_add(fault->at_to, fault->hold);
    return fault_kind_class(fault->kind) == FAULT_CLASS_PROCESS
               ? nanos_min(until, restarted_at(g, fault))
               : until;
}

static int span_compare(const void *left, const void *right)
{
    const struct fault_span *a = left;
    const struct fault_span *b = right;
    return a->from < b->from ? -1 : a->from > b->from;
}

static void merge(struct gathering *g)
{
    size_t kept = 0;
    if (g->count > 0) {
        qsort(g->spans, g->count, sizeof(*g->spans), span_compare);
    }
    for (size_t i = 0; i < g->count; i++) {
        struct fault_span *last = kept > 0 ? &g->spans[kept - 1] : nullptr;
        if (last != nullptr && g->spans[i].from <= last->until) {
            last->until = nanos_max(last->until, g->spans[i].until);
        } else {
            g->spans[kept++] = g->spans[i];
        }
    }
    g->count = kept;
}

static struct fault_spans find_spans(struct arena *arena, struct gathering *g)
{
    g->count = 0;
    find_restarts(g);
    for (size_t i = 0; i < g->scenario->fault_count; i++) {
        const struct fault *fault = &g->scenario->faults[i];
        if (fault_kind_class(fault->kind) != FAULT_CLASS_CLIENT &&
            (fault->target != TARGET_NODES || scenario_fault_names(fault, g->node))) {
            g->spans[g->count++] = (struct fault_span){
                .from = fault->at_from,
                .until = nanos_add(undone_at(g, fault),
                                   fault_spans_recovery(g->scenario, g->node, fault->kind)),
            };
        }
    }
    merge(g);
    struct fault_span *spans = ARENA_ARRAY(arena, struct fault_span, g->count);
    for (size_t i = 0; i < g->count; i++) {
        spans[i] = g->spans[i];
    }
    return (struct fault_spans){.spans = spans, .count = g->count};
}

struct fault_spans *fault_spans_find(struct arena *arena, const struct scenario *scenario)
{
    struct fault_spans *held = ARENA_ARRAY(arena, struct fault_spans, scenario->node_count);
    struct gathering gathering = {
        .scenario = scenario,
        .restarts = ARENA_ARRAY(arena, const struct fault *, scenario->fault_count),
        .spans = ARENA_ARRAY(arena, struct fault_span, scenario->fault_count),
    };
    CHECK(scenario->node_count <= SCENARIO_NODES_MAX);
    for (uint16_t node = 0; node < scenario->node_count; node++) {
        gathering.node = node;
        held[node] = find_spans(arena, &gathering);
    }
    return held;
}

static bool starts_again(enum fault_kind kind)
{
    return kind == FAULT_KILL || kind == FAULT_TERMINATE || kind == FAULT_RESTART ||
           kind == FAULT_FLAP;
}

nanos fault_spans_recovery(const struct scenario *scenario, uint16_t node, enum fault_kind kind)
{
    const struct scenario_node *of = &scenario->nodes[node];

    if (of->kind == NODE_STUB) {
        return nanos_add(of->stub.start_delay, RETURN_MAX);
    }
    return starts_again(kind) ? nanos_add(of->ready.within, RETURN_MAX) : RETURN_MAX;
}

bool fault_spans_cover(const struct fault_spans *held, nanos from, nanos until)
{
    for (size_t i = 0; i < held->count; i++) {
        if (held->spans[i].from <= from && held->spans[i].until >= until) {
            return true;
        }
    }
    return false;
}
