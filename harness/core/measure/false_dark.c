/* Dark time is concluded from faults and from bascule's own questions, and either may mislead: a
   node that is back may fail the one path that it is asked for, and serve the others. So it is held
   against what callers got.

     a   x──────────────── frozen ────────────────┤
     b   ───── 503 for /search ───── o o o o o ───┤     o: a caller of /items is served
         ├ dark?   x x x x                        ┤     x: one waits for a, and is excused

   docs/metrics.md, "Dark time". */
#include "core/measure/calls.h"
#include "core/measure/shutdown.h"

enum { SERVED_MIN = 5 };

/* The callers of one entry whom one node served in one stretch of dark time. */
struct served_in_dark {
    const struct interval *dark;
    nanos first_due, last_due;
    uint32_t count;
    uint16_t node, mix;
};

/* Returns when the node was ready, or last harmed a caller of that entry before it began to serve.
   Marks the records of all whom it failed or kept waiting. */
static nanos well_since(const struct measure_state *m, const struct served_in_dark *served,
                        bool *was_harmed)
{
    struct call_at_node *calls = nullptr;
    nanos since = measure_last_entered(m, served->node, NODE_STATE_READY, served->last_due);
    const size_t count = measure_calls_at(m, served->node, since, &calls);

    for (size_t i = 0; i < count; i++) {
        const struct call_at_node *call = &calls[i];
        if (call->record == RECORD_NONE) {
            continue;
        }
        const struct request_record *record = &m->ret->requests[call->record];
        bool is_bad = call->has_failed || (call->was_served && record->failed) ||
                      call->time.to - call->time.from > m->scenario->traffic.slow;
        was_harmed[call->record] |= is_bad;
        if (is_bad && record->mix == served->mix && call->time.from < served->first_due) {
            since = nanos_max(since, call->time.from);
        }
    }
    return since;
}

static void count_excused(struct measure_state *m, const struct served_in_dark *served)
{
    if (served->count < SERVED_MIN || m->ret->false_dark.excused > 0) {
        return;
    }
    bool *was_harmed = ARENA_ARRAY(m->scratch, bool, m->ret->request_count);
    const nanos since = well_since(m, served, was_harmed);
    uint32_t excused = 0;

    for (size_t i = 0; i < m->ret->request_count && m->ret->requests[i].due < served->last_due;
         i++) {
        const struct request_record *record = &m->ret->requests[i];
        excused += record->unavoidable && !was_harmed[i] && record->mix == served->mix &&
                   record->due > since && record->ended > served->dark->from;
    }
    if (excused > 0) {
        m->ret->false_dark = (struct false_dark){excused, served->node, served->mix};
    }
}

/* Returns the dark time amid which the request was served, or nullptr. A node that was told to end
   may serve those who are connected, and nobody else. */
static const struct interval *dark_around(const struct measure_state *m,
                                          const struct request_record *record)
{
    if (!record->success || record->place >= m->scenario->node_count) {
        return nullptr;
    }
    const struct intervals *dark = measure_dark_of(m, record->mix);
    const size_t i = measure_dark_after(dark, record->due);

    return i < dark->count && dark->items[i].from < record->due - DARK_EDGE_NS &&
                   record->ended + DARK_EDGE_NS < dark->items[i].to &&
                   !measure_shutdown_lingers(m, record->place, record->due, record->due)
               ? &dark->items[i]
               : nullptr;
}

void measure_false_dark_find(struct measure_state *m)
{
    const size_t nodes = m->scenario->node_count;
    const size_t count = nodes * m->scenario->traffic.request_count;

    if (nodes < 2 || m->dark_any.count == 0) {
        return;
    }
    struct served_in_dark *all = ARENA_ARRAY(m->scratch, struct served_in_dark, count + 1);
    for (size_t i = 0; i < m->ret->request_count; i++) {
        const struct request_record *record = &m->ret->requests[i];
        const struct interval *dark = dark_around(m, record);
        if (dark == nullptr || record->mix >= m->scenario->traffic.request_count) {
            continue;
        }
        struct served_in_dark *served = &all[record->mix * nodes + record->place];
        if (served->dark != dark) {
            count_excused(m, served);
            *served = (struct served_in_dark){
                .dark = dark, .first_due = record->due, .node = record->place, .mix = record->mix};
        }
        served->last_due = record->due;
        served->count++;
    }
    for (size_t i = 0; i < count; i++) {
        count_excused(m, &all[i]);
    }
}
