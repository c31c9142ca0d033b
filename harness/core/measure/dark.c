/* When could no node have answered, whatever a client did?

     primary     ── serves ──x killed ·················· serves ───────
     backup-1    ── serves ──────────────x killed ··· serves ──────────
     dark                                ├── dark ───┤

   Nobody can blame a client for what fails in dark time. A request that ended in it, or soon after,
   is unavoidable: it disturbs nobody, and the time is taken out of the life of a longer one. With
   `slow: 1s` and dark time from 5 s to 8 s, a request that was due at 4.9 s and answered at 8.1 s
   was unavoidable. One that was answered at 9.2 s has waited for 1.3 s with nodes there to answer.

   A fault may keep a node from answering some requests only (writes, or one path). So each entry of
   the mix has dark time of its own. It is dark for everybody when it is dark for all entries.

   Only faults make it dark, and nodes that were down before any fault came. A node that dies by
   itself later is what the run is there to find: from then on it excuses nobody, even if a fault
   hits it as well.

   docs/metrics.md, "Dark time", states the rules. */
#include "base/search.h"
#include "core/measure/parts.h"

static struct intervals intervals_new(struct measure_state *m, size_t count)
{
    return (struct intervals){.items = ARENA_ARRAY(m->scratch, struct interval, count + 1)};
}

/* Adds an interval that begins no earlier than the last one. */
static void intervals_add(struct intervals *intervals, nanos from, nanos to)
{
    struct interval *last =
        intervals->count == 0 ? nullptr : &intervals->items[intervals->count - 1];

    if (to <= from) {
        return;
    }
    if (last != nullptr && from <= last->to) {
        last->to = nanos_max(last->to, to);
        return;
    }
    intervals->items[intervals->count++] = (struct interval){.from = from, .to = to};
}

/* What weighs on a node at one moment. */
struct burden {
    uint32_t blocks; /* effects that keep it from answering */
    uint32_t deaths; /* those of them that it brought about itself */
};

/* Finds which effects are the death of a node that ended by itself after the first fault. */
static bool *find_deaths(struct measure_state *m)
{
    const struct event_list *list = &m->events[EVENT_NODE];
    bool *is_death = ARENA_ARRAY(m->scratch, bool, m->effect_count + 1);

    for (size_t i = 0; i < list->count; i++) {
        const struct event *event = list->events[i];
        bool by_itself = event->node_change.state == NODE_STATE_EXITED &&
                         !event->node_change.planned && event->at >= m->ret->first_fault;
        for (size_t k = 0; by_itself && k < m->effect_count; k++) {
            const struct effect *effect = &m->effects[k];
            is_death[k] = is_death[k] || (effect->fault == FAULT_NONE &&
                                          effect->node == event->node && effect->from == event->at);
        }
    }
    return is_death;
}

/* Is it a node that was told to end, but serves on until it does? */
static bool is_drain(const struct measure_state *m, const struct effect *effect)
{
    return effect->fault != FAULT_NONE && !effect->unable &&
           measure_may_drain(measure_effect_fault(m, effect)->kind);
}

static bool is_blocked(const struct burden *burden)
{
    return burden->blocks > 0 && burden->deaths == 0;
}

/* Finds the times in which every node is kept from answering such a request. */
static struct intervals find_dark(struct measure_state *m, const bool *is_death,
                                  const struct traffic_request *request)
{
    struct intervals dark = intervals_new(m, m->edge_count);
    struct burden *burdens = ARENA_ARRAY(m->scratch, struct burden, m->scenario->node_count + 1);
    size_t blocked = 0;
    nanos from = NANOS_NEVER;

    for (size_t i = 0; i < m->edge_count; i++) {
        const struct edge *edge = &m->edges[i];
        const struct effect *effect = &m->effects[edge->effect];
        bool was_dark = blocked == m->scenario->node_count;

        if (effect->node >= m->scenario->node_count || is_drain(m, effect) ||
            !measure_harm_blocks(m, effect, request)) {
            continue;
        }
        struct burden *burden = &burdens[effect->node];
        uint32_t *count = is_death[edge->effect] ? &burden->deaths : &burden->blocks;
        blocked -= is_blocked(burden);
        *count = edge->begins ? *count + 1 : *count - 1;
        blocked += is_blocked(burden);
        if (was_dark && blocked < m->scenario->node_count) {
            intervals_add(&dark, from, edge->at);
        } else if (!was_dark && blocked == m->scenario->node_count) {
            from = edge->at;
        }
    }
    return dark;
}

/* The times that are in one of the lists, or in both. */
static struct intervals unite(struct measure_state *m, struct intervals a, struct intervals b)
{
    struct intervals united = intervals_new(m, a.count + b.count);
    size_t i = 0;
    size_t k = 0;

    while (i < a.count || k < b.count) {
        bool take_a = k == b.count || (i < a.count && a.items[i].from <= b.items[k].from);
        struct interval next = take_a ? a.items[i++] : b.items[k++];
        intervals_add(&united, next.from, next.to);
    }
    return united;
}

/* The times that are in both lists. */
static struct intervals overlap(struct measure_state *m, struct intervals a, struct intervals b)
{
    struct intervals common = intervals_new(m, a.count + b.count);
    size_t i = 0;
    size_t k = 0;

    while (i < a.count && k < b.count) {
        intervals_add(&common, nanos_max(a.items[i].from, b.items[k].from),
                      nanos_min(a.items[i].to, b.items[k].to));
        if (a.items[i].to < b.items[k].to) {
            i++;
        } else {
            k++;
        }
    }
    return common;
}

/* Adds the dark time of an entry in use to that for anybody and that for everybody. */
static void add_entry(struct measure_state *m, struct intervals dark, bool is_first)
{
    m->dark_any = unite(m, m->dark_any, dark);
    m->dark_all = is_first ? dark : overlap(m, m->dark_all, dark);
}

void measure_dark_find(struct measure_state *m)
{
    const struct traffic *traffic = &m->scenario->traffic;
    const bool *is_death = find_deaths(m);
    bool is_first = true;

    m->dark_count = traffic->request_count + traffic->stream_count;
    m->dark = ARENA_ARRAY(m->scratch, struct intervals, m->dark_count + 1);
    m->mix_used = ARENA_ARRAY(m->scratch, bool, traffic->request_count + 1);
    for (size_t i = 0; i < m->ret->request_count; i++) {
        if (m->ret->requests[i].mix < traffic->request_count) {
            m->mix_used[m->ret->requests[i].mix] = true;
        }
    }
    for (size_t mix = 0; mix < traffic->request_count; mix++) {
        if (m->mix_used[mix]) {
            m->dark[mix] = find_dark(m, is_death, &traffic->requests[mix]);
            add_entry(m, m->dark[mix], is_first);
            is_first = false;
        }
    }
    for (size_t entry = 0; entry < traffic->stream_count; entry++) {
        const struct traffic_request opening = {.method = METHOD_GET,
                                                .path = traffic->streams[entry].path};
        struct intervals *dark = &m->dark[traffic->request_count + entry];
        *dark = find_dark(m, is_death, &opening);
        add_entry(m, *dark, is_first);
        is_first = false;
    }
    m->ret->dark_starts = ARENA_ARRAY(m->arena, nanos, m->dark_any.count + 1);
    for (size_t i = 0; i < m->dark_any.count; i++) {
        m->ret->dark_starts[m->ret->dark_start_count++] = m->dark_any.items[i].from;
    }
}

const struct intervals *measure_dark_of(const struct measure_state *m, uint16_t mix)
{
    static const struct intervals none;

    return mix < m->scenario->traffic.request_count ? &m->dark[mix] : &none;
}

const struct intervals *measure_dark_of_stream(const struct measure_state *m, uint16_t entry)
{
    return &m->dark[m->scenario->traffic.request_count + entry];
}

bool measure_dark_excuses(const struct intervals *dark, nanos end, nanos grace)
{
    size_t i = measure_dark_after(dark, end - grace - 1);

    return i < dark->count && dark->items[i].from <= end;
}

size_t measure_dark_after(const struct intervals *dark, nanos at)
{
    return COUNT_UP_TO(dark->items, dark->count, to, at);
}

nanos measure_dark_advance(const struct intervals *dark, nanos from, nanos by)
{
    nanos at = nanos_add(from, by);

    for (size_t i = measure_dark_after(dark, from); i < dark->count && dark->items[i].from < at;
         i++) {
        nanos covered = dark->items[i].to == NANOS_NEVER
                            ? NANOS_NEVER
                            : dark->items[i].to - nanos_max(dark->items[i].from, from);
        at = nanos_add(at, covered);
    }
    return at;
}
