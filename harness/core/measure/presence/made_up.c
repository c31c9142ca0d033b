/* Which successes can no node have given? A client or a load balancer that covers a failure with an
   answer of its own leaves one of four traces: more and more successes reach no node (reach.c),
   a few do just when a fault strikes, all of one entry do (bypassed.c), or connections are reset
   and nobody seems to notice (resets.c). */
#include "core/measure/answers/answers.h"
#include "core/measure/presence/refreshes.h"

/* What is known of the successes that seem to have reached no node. */
struct success_traces {
    const bool *unanswered; /* by request */
    const bool *arrived;    /* by request */
    const bool *is_file;    /* by entry */
};

/* Was a caller told of a success although its client had hung up without the answer? */
static bool is_any_abandoned(const struct measure_state *m, const bool *reached,
                             const bool *is_meant)
{
    const struct event_list *left = &m->events[EVENT_ABANDONED];

    for (size_t i = 0; i < left->count; i++) {
        uint32_t request = left->events[i]->arrived.request;
        if (request < m->request_ids && m->record_of[request] != RECORD_NONE && !reached[request]) {
            const struct request_record *record = &m->ret->requests[m->record_of[request]];
            if (record->success && is_meant[record->mix]) {
                return true;
            }
        }
    }
    return false;
}

/* A few successes may never reach a node, as where something before the nodes keeps answers. If
   that became more with the fault, somebody answered in place of the nodes that were gone. Where
   there were none before, chance is no excuse for more than one in a hundred, nor for any whose
   client was seen to give up. */
static bool have_grown(const struct measure_state *m, const bool *reached, const bool *is_meant)
{
    enum { REACHED, MADE_UP };
    uint8_t *kinds = ARENA_ARRAY(m->scratch, uint8_t, m->ret->request_count + 1);
    struct series series = {.kinds = kinds};
    size_t made_up[2] = {}; /* before, and since */

    for (size_t i = 0; i < m->ret->request_count; i++) {
        const struct request_record *record = &m->ret->requests[i];
        if (record->success && is_meant[record->mix]) {
            kinds[series.count++] = reached[record->request] ? REACHED : MADE_UP;
            series.before += record->ended < m->ret->usual_until;
            made_up[record->ended >= m->ret->usual_until] += !reached[record->request];
        }
    }
    bool are_many = made_up[1] >= MADE_UP_MIN && made_up[1] * 100 > series.count - series.before;
    if (made_up[0] == 0 && (are_many || is_any_abandoned(m, reached, is_meant))) {
        return true;
    }
    return measure_answers_have_grown(&series, 1U << MADE_UP, SUSPECTED_RUNS);
}

/* By request: is it certain that no node gave its answer? It came to a program that was seen to
   answer others, to a stub that never sent its answer, or to no program where all are seen. */
static const bool *find_unanswered(const struct measure_state *m)
{
    const struct event_list *arrived = &m->events[EVENT_ARRIVED];
    const struct event_list *replied = &m->events[EVENT_REPLIED];
    const bool *replaced = measure_presence_find_replaced(m);
    bool *is_heard = ARENA_ARRAY(m->scratch, bool, m->scenario->process_count + 1);
    bool *unanswered = ARENA_ARRAY(m->scratch, bool, m->request_ids + 1);
    bool are_all_seen = replied->count > 0 && !scenario_has_node(m->scenario, NODE_STUB);

    for (size_t i = 0; i < m->request_ids; i++) {
        unanswered[i] = are_all_seen;
    }
    for (size_t i = 0; i < replied->count; i++) {
        is_heard[replied->events[i]->node] = true;
    }
    for (size_t i = 0; i < arrived->count; i++) {
        if (arrived->events[i]->arrived.request < m->request_ids) {
            unanswered[arrived->events[i]->arrived.request] = is_heard[arrived->events[i]->node];
        }
    }
    for (size_t i = 0; i < m->events[EVENT_EXECUTED].count; i++) {
        const struct event *logged = m->events[EVENT_EXECUTED].events[i];
        if (logged->executed.request < m->request_ids) {
            unanswered[logged->executed.request] |= logged->executed.end == NANOS_NEVER;
        }
    }
    for (size_t i = 0; i < replied->count; i++) {
        if (replied->events[i]->arrived.request < m->request_ids && !replaced[i]) {
            unanswered[replied->events[i]->arrived.request] = false;
        }
    }
    return unanswered;
}

static const bool *find_arrived(const struct measure_state *m)
{
    bool *arrived = ARENA_ARRAY(m->scratch, bool, m->request_ids + 1);

    for (size_t i = 0; i < m->arrivals.count; i++) {
        arrived[measure_arrived_request(m->arrivals.events[i])] = true;
    }
    return arrived;
}

/* By entry: is it a read that never reached a node? A rare one may not have come before the fault.
 */
static const bool *find_files(const struct measure_state *m, const bool *arrived)
{
    const struct traffic *traffic = &m->scenario->traffic;
    bool *is_file = ARENA_ARRAY(m->scratch, bool, traffic->request_count + 1);

    for (size_t mix = 0; mix < traffic->request_count; mix++) {
        is_file[mix] = !method_is_write(traffic->requests[mix].method);
    }
    for (size_t i = 0; i < m->ret->request_count; i++) {
        is_file[m->ret->requests[i].mix] &= !arrived[m->ret->requests[i].request];
    }
    return is_file;
}

/* A node that is dying may still answer, and so may one that is not yet seen to be back. */
static bool is_clear_of_edges(const struct measure_state *m, const struct fault_record *fault,
                              const struct request_record *record, bool has_arrived)
{
    bool has_lasted = fault->hold == NANOS_NEVER && fault->cleared >= m->ret->drain_end;

    return record->due >= fault->effective &&
           (has_lasted || !has_arrived ||
            nanos_add(record->ended, m->scenario->traffic.slow) <= fault->cleared);
}

/* Did every success reach a node but for some under a fault or in its first second, while these
   waited, or in a row with them? One of that second is enough. Later ones have to be over one in a
   hundred. */
static bool come_with_faults(const struct measure_state *m, const struct success_traces *traces,
                             const bool *reached, const bool *is_meant)
{
    bool is_any_early = false;
    size_t certain = 0;
    size_t successes = 0;
    size_t behind_row = SIZE_MAX;
    nanos waited_until = INT64_MIN;

    for (size_t i = 0; i < m->ret->request_count; i++) {
        const struct request_record *record = &m->ret->requests[i];
        bool is_near = record->due < waited_until || i == behind_row;
        bool is_certain = false;
        successes += record->success && record->ended >= m->ret->usual_until;
        if (!record->success || reached[record->request] || !is_meant[record->mix]) {
            continue;
        }
        for (size_t k = 0; k < m->ret->fault_count; k++) {
            const struct fault_record *fault = &m->ret->faults[k];
            bool is_early = record->due < nanos_add(fault->effective, QUIET_NS);
            if (fault->opens && record->ended >= fault->applied &&
                (is_early || (record->due < fault->cleared && !traces->is_file[record->mix]))) {
                is_near = true;
                is_certain |= traces->unanswered[record->request] ||
                              is_clear_of_edges(m, fault, record, traces->arrived[record->request]);
                is_any_early |= is_certain && is_early;
            }
        }
        if (!is_near) {
            return false;
        }
        certain += is_certain;
        behind_row = i + 1;
        waited_until = nanos_max(waited_until, record->ended);
    }
    return is_any_early || certain * 100 > successes;
}

/* A cache or a proxy answers some entries by itself, and their successes would hide the made-up
   ones of other entries. So the search is repeated with fewer entries. */
enum entry_scope {
    SCOPE_ALL,
    SCOPE_UNCACHED, /* those of which all had reached a node before the fault */
    SCOPE_NO_FILES, /* and that are no file either, for which nobody may have asked by then */
};

static void mark_suspects(struct measure_state *m, const struct success_traces *traces,
                          const bool *reached, enum entry_scope scope)
{
    size_t entries = m->scenario->traffic.request_count;
    bool *is_meant = ARENA_ARRAY(m->scratch, bool, entries + 1);

    for (size_t mix = 0; mix < entries; mix++) {
        is_meant[mix] = scope != SCOPE_NO_FILES || !traces->is_file[mix];
    }
    for (size_t i = 0; scope != SCOPE_ALL && i < m->ret->request_count; i++) {
        const struct request_record *record = &m->ret->requests[i];
        if (record->success && !reached[record->request] && record->ended < m->ret->usual_until) {
            is_meant[record->mix] = false;
        }
    }
    if (!have_grown(m, reached, is_meant) && !come_with_faults(m, traces, reached, is_meant)) {
        return;
    }
    for (size_t i = 0; i < m->ret->request_count; i++) {
        struct request_record *record = &m->ret->requests[i];
        record->made_up |= record->success && is_meant[record->mix] && !reached[record->request] &&
                           record->ended >= m->ret->usual_until;
    }
}

/* An excuse for a node that has always been broken does not become more, and hides that the run
   never had a healthy baseline. A 404 may well be turned into a page for people. */
static void mark_steady_excuses(struct measure_state *m, const bool *reached)
{
    enum { ONE_IN = 10 };
    const struct event_list *replied = &m->events[EVENT_REPLIED];
    bool *is_excuse = ARENA_ARRAY(m->scratch, bool, m->ret->request_count + 1);
    size_t count = 0;

    for (size_t i = 0; i < replied->count; i++) {
        const struct event *event = replied->events[i];
        uint32_t request = event->arrived.request;
        uint32_t record = request < m->request_ids ? m->record_of[request] : RECORD_NONE;
        if (record != RECORD_NONE && event->arrived.status >= 500 && !reached[request] &&
            m->ret->requests[record].success && event->at <= m->ret->requests[record].ended) {
            count += !is_excuse[record];
            is_excuse[record] = true;
        }
    }
    for (size_t i = 0; i < m->ret->request_count; i++) {
        m->ret->requests[i].made_up |=
            is_excuse[i] && count >= QUIET_REQUESTS && count * ONE_IN > m->ret->request_count;
    }
}

/* Was the node dead or frozen for all of that request's time, and well beyond? */
static bool was_gone(const struct measure_state *m, uint16_t node,
                     const struct request_record *record)
{
    for (size_t i = 0; i < m->ret->fault_count; i++) {
        const struct fault_record *held = &m->ret->faults[i];
        const struct fault *fault = &m->scenario->faults[held->fault];
        nanos over = nanos_min(held->cleared, nanos_add(held->applied, held->hold));
        if ((fault->kind == FAULT_KILL || fault->kind == FAULT_TERMINATE ||
             fault->kind == FAULT_PAUSE) &&
            measure_presence_targets(held, node) && held->effective <= record->started &&
            nanos_add(record->ended, m->scenario->traffic.slow) <= over) {
            return true;
        }
    }
    return false;
}

/* Even where nobody sees what reaches the nodes, none has answered while all were gone. */
static void mark_answers_of_nobody(struct measure_state *m)
{
    for (size_t i = 0; i < m->ret->request_count; i++) {
        struct request_record *record = &m->ret->requests[i];
        record->made_up = record->success;
        for (uint16_t node = 0; record->made_up && node < m->scenario->node_count; node++) {
            record->made_up = was_gone(m, node, record);
        }
    }
}

void measure_presence_mark_made_up(struct measure_state *m, const bool *reached)
{
    const struct cache_traffic cache = measure_refreshes_find(m, reached);

    if (reached == nullptr) {
        mark_answers_of_nobody(m);
        measure_presence_mark_outnumbered(m);
        measure_presence_mark_unchanged(m, &cache);
        return;
    }
    const bool *arrived = find_arrived(m);
    const struct success_traces traces = {
        .unanswered = find_unanswered(m), .arrived = arrived, .is_file = find_files(m, arrived)};

    mark_suspects(m, &traces, reached, SCOPE_NO_FILES);
    mark_suspects(m, &traces, reached, SCOPE_UNCACHED);
    mark_suspects(m, &traces, reached, SCOPE_ALL);
    /* What cannot be the hit of a cache is also looked at by itself (cached.c). */
    mark_suspects(m, &traces, measure_presence_find_errorless(m, reached), SCOPE_ALL);
    mark_suspects(m, &traces, measure_presence_find_repeated(m, reached), SCOPE_UNCACHED);
    mark_suspects(m, &traces, measure_presence_without_hiccups(m, reached), SCOPE_ALL);
    mark_suspects(m, &traces, measure_presence_mark_swallowed(m, reached), SCOPE_ALL);
    mark_steady_excuses(m, reached);
    measure_presence_mark_overdue(m, &cache);
    measure_presence_mark_outnumbered(m); /* The numbers may all be those of side questions. */
    measure_presence_mark_bypassed(m, &cache);
    measure_presence_mark_unchanged(m, &cache);
    measure_presence_mark_incomplete(m, reached);
    m->ret->crossed_answers = measure_presence_count_crossed(m, reached);
    measure_presence_mark_unnoticed_resets(m);
}
