/* How far may a copy be behind without any read showing it? As far as the youngest value that it
   gave was old.

     write ────── 900 ms ────── read      a copy that is 800 ms behind looks fresh

   docs/metrics.md, "The register". */
#include "core/measure/parts.h"

struct reads {
    size_t count;
    nanos first;
    nanos last;
    nanos youngest; /* the least age of a value that one of them gave */
};

static void add_read(struct reads *reads, nanos at, nanos age)
{
    if (reads->count++ == 0) {
        reads->first = at;
        reads->youngest = age;
    }
    reads->last = at;
    reads->youngest = nanos_min(reads->youngest, age);
}

/* Callers may be at the copy only while a fault holds. Where none met them, any time will do. */
static bool tries_a_copy(const struct measurement *measurement, const struct register_access *read)
{
    bool has_any_met = false;

    for (size_t i = 0; i < measurement->fault_count; i++) {
        const struct fault_record *fault = &measurement->faults[i];
        if (fault->was_active && read->start >= fault->onset && read->start < fault->cleared) {
            return true;
        }
        has_any_met |= fault->was_active;
    }
    return !has_any_met;
}

/* A fresh node does not vouch for another at which callers stayed for a second. A key without a
   value has been so since the warm-up began. */
nanos measure_register_resolution(const struct measure_state *m,
                                  const struct register_history *history)
{
    nanos *written_at = ARENA_ARRAY(m->scratch, nanos, history->values + 1);
    struct reads *by_node = ARENA_ARRAY(m->scratch, struct reads, m->scenario->node_count + 1);
    struct reads all = {.youngest = NANOS_NEVER};

    for (size_t i = 0; i < history->count; i++) {
        if (history->accesses[i].is_write) {
            written_at[history->accesses[i].request] = history->accesses[i].end;
        }
    }
    for (size_t i = 0; i < history->count; i++) {
        const struct register_access *at = &history->accesses[i];
        if (at->is_write || at->start < 0 || !tries_a_copy(m->ret, at)) {
            continue;
        }
        nanos age = at->start -
                    (at->value < history->values ? written_at[at->value] : -m->scenario->warmup);
        add_read(&all, at->start, age);
        if (at->node < m->scenario->node_count) {
            add_read(&by_node[at->node], at->start, age);
        }
    }
    nanos resolution = all.youngest;
    for (size_t i = 0; i < m->scenario->node_count; i++) {
        if (by_node[i].last - by_node[i].first >= QUIET_NS) {
            resolution = nanos_max(resolution, by_node[i].youngest);
        }
    }
    return resolution;
}
