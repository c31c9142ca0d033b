/* There is no second way to measure. The code that measures a whole run is given its last seconds,
   and the little that it must know of the time before (struct measure_past):

     time        0 s          40 s      41.5 s                   97.5 s          100 s
     callers     ✓ ✓ ✓ ✓ ✓ ✓ ✓ x x x x x x ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ x x ✓ ✓ ✓ ✓
                 ├──────────── dropped, and counted ───────────────┼─── journal ───┤
                               ├ a disturbance: recovered after 1.5 s, 6 failed ... and 2 more

   Requests are dropped once nothing can change what they mean: they have ended, and a quiet stretch
   that began among them would have been found. */
#include "core/measure/running/running.h"

#include "base/search.h"
#include "core/measure/parts.h"
#include "core/measure/running/window.h"

#include <string.h>

/* One look at the journal. */
struct running_look {
    struct running_figures *running;
    struct measurement measured;
    const bool *waits; /* by request: it has not ended */
    size_t first;      /* the index of measured.disturbances[0] among all disturbances */
    nanos now;
};

/* So long it takes until a stretch is known to be quiet. */
static nanos quiet_span(const struct running_look *look)
{
    const struct traffic *traffic = &look->running->scenario->traffic;
    nanos interval = look->measured.resolution;

    for (size_t i = 0; i < traffic->stream_count; i++) {
        interval = nanos_max(interval, traffic->streams[i].interval);
    }
    /* A silence of a stream is no request that waits, and shows only when it is too long. */
    return nanos_max(QUIET_NS, (QUIET_REQUESTS + 1) * interval) +
           (traffic->stream_count > 0 ? traffic->slow + interval : 0);
}

/* Returns the due time of the first request since then that has not ended, else the present. */
static nanos first_waiting(const struct running_look *look, nanos since)
{
    const struct measurement *measured = &look->measured;

    for (size_t i = measure_requests_first_due(measured, since); i < measured->request_count; i++) {
        if (look->waits[measured->requests[i].request]) {
            return measured->requests[i].due;
        }
    }
    return look->now;
}

/* ---- Disturbances ---- */

/* Copies the disturbance into memory that outlives the look. */
static void keep_measured(const struct running_look *look, struct running_disturbance *kept,
                          struct disturbance *measured)
{
    size_t size = look->running->scenario->process_count * sizeof(nanos);
    nanos *takeovers = kept->measured.takeovers != nullptr
                           ? kept->measured.takeovers
                           : arena_alloc(look->running->arena, size);

    measured->takeovers = memcpy(takeovers, measured->takeovers, size);
    if (measured->fault_count > kept->fault_capacity) {
        kept->fault_capacity = 2 * measured->fault_count;
        kept->records = ARENA_ARRAY(look->running->arena, uint32_t, kept->fault_capacity);
        kept->faults = ARENA_ARRAY(look->running->arena, uint32_t, kept->fault_capacity);
    }
    kept->met_callers = measured->kind == DISTURBANCE_RECOVERY;
    for (size_t i = 0; i < measured->fault_count; i++) {
        const struct fault_record *record = &look->measured.faults[measured->faults[i]];
        kept->records[i] = measured->faults[i];
        kept->faults[i] = record->fault;
        kept->met_callers = kept->met_callers || record->was_active;
    }
    measured->faults = kept->records;
    measured->targets = measured->served_by = nullptr;
    measured->target_count = measured->served_by_count = 0;
    kept->measured = *measured;
}

/* Callers have not recovered as long as one who waits may still spoil the quiet stretch. */
static bool may_be_spoiled(const struct running_look *look, const struct disturbance *measured)
{
    nanos undecided = first_waiting(look, look->now - look->running->scenario->traffic.slow);

    return undecided < nanos_min(measured->quiet_from + quiet_span(look), measured->end);
}

static void keep_disturbances(const struct running_look *look)
{
    struct running_figures *running = look->running;

    running->disturbance_count = look->first;
    for (size_t i = 0; i < look->measured.disturbance_count; i++) {
        ARENA_GROW(running->arena, running->disturbances, running->disturbance_count,
                   running->disturbance_capacity);
        struct running_disturbance *kept = &running->disturbances[running->disturbance_count++];
        struct disturbance measured = look->measured.disturbances[i];
        bool is_past = measured.onset < running->dropped_until;

        kept->counts = kept->dropped;
        kept->is_over = measured.end < look->now;
        if (is_past && measured.end <= running->dropped_until) {
            continue;
        }
        if (is_past) {
            measured.lateness_max = nanos_max(measured.lateness_max, kept->measured.lateness_max);
        }
        if (measured.recovered && may_be_spoiled(look, &measured)) {
            measured.recovered = false;
            measured.figures[METRIC_SWITCHOVER] = (struct figure){.state = FIGURE_UNRECOVERED};
        }
        keep_measured(look, kept, &measured);
    }
}

/* ---- How much may be dropped ---- */

/* Returns the time from which on the journal is needed, if that part of it is. Who was being served
   when a fault struck shows in the requests before it, and those that were under way bear on its
   figures. */
static nanos needed_from(const struct running_look *look, nanos from)
{
    const struct measurement *measured = &look->measured;
    const struct scenario *scenario = look->running->scenario;
    nanos lead =
        8 * (nanos)(scenario->node_count + scenario->client.instances) * measured->resolution;
    size_t next = COUNT_BEFORE(measured->disturbances, measured->disturbance_count, onset, from);
    nanos next_onset =
        next < measured->disturbance_count ? measured->disturbances[next].onset : NANOS_NEVER;
    nanos needed = from;

    for (size_t i = 0; i < measured->fault_count; i++) {
        const struct fault_record *fault = &measured->faults[i];
        if (fault->opens && fault->onset >= from) {
            needed = nanos_min(needed, fault->applied - lead);
        }
    }
    for (size_t i = 0; i < measured->request_count && measured->requests[i].due < needed; i++) {
        if (measured->requests[i].ended >= next_onset) {
            needed = measured->requests[i].due;
        }
    }
    return needed / RUNNING_BUCKET * RUNNING_BUCKET;
}

static nanos droppable_until(const struct running_look *look)
{
    const struct running_figures *running = look->running;
    nanos certain = first_waiting(look, 0);

    if (running->journal->count >= RUNNING_EVENTS_MAX) {
        return (running->dropped_until + look->now) / 2 / RUNNING_BUCKET * RUNNING_BUCKET;
    }
    nanos until = certain - 2 * quiet_span(look);
    for (nanos from = NANOS_NEVER; until < from && until > running->dropped_until;) {
        from = until;
        until = needed_from(look, from);
    }
    return until;
}

/* ---- Requests ---- */

static void count_request(struct running_counts *counts, const struct request_record *record)
{
    counts->requests++;
    counts->failed += record->disturbed && record->failed;
    counts->slow += record->disturbed && !record->failed;
    counts->unavoidable += record->unavoidable;
    counts->answered_4xx += record->answered_4xx && !record->disturbed && !record->unavoidable;
    if (record->disturbed || record->answered_4xx) {
        counts->unserved_until = nanos_max(counts->unserved_until, record->ended);
    }
    if (!record->unavoidable && (!record->cancelled || record->disturbed)) {
        counts->worst_latency = nanos_max(counts->worst_latency, record->ended - record->due);
    }
}

static void count_requests(const struct running_look *look, nanos drop_until)
{
    struct running_figures *running = look->running;
    int64_t last_number = -1;

    running->counts = running->dropped;
    for (size_t i = 0; i < look->measured.request_count; i++) {
        struct request_record record = look->measured.requests[i];
        int64_t number = record.due / RUNNING_BUCKET;
        struct running_bucket *bucket = &running->buckets[number % RUNNING_BUCKETS];
        bool drops = record.due < drop_until;

        if (drops && look->waits[record.request]) {
            record.failed = true;
            record.disturbed = !record.unavoidable;
        }
        if (look->waits[record.request] && !record.disturbed && !record.unavoidable) {
            continue; /* Nobody knows yet how it will fare. */
        }
        if (number != last_number) {
            *bucket = (struct running_bucket){.number = number};
            last_number = number;
        }
        count_request(&bucket->counts, &record);
        count_request(&running->counts, &record);
        running->dropped = drops ? running->counts : running->dropped;
        running->dropped_success |= drops && record.success;
        if (record.disturbance == DISTURBANCE_NONE) {
            continue;
        }
        struct running_disturbance *owner =
            &running->disturbances[look->first + record.disturbance];
        count_request(&owner->counts, &record);
        owner->dropped = drops ? owner->counts : owner->dropped;
        if (drops && record.disturbed) {
            owner->dropped_until = nanos_max(owner->dropped_until, record.ended);
        }
    }
}

static void measure_window(struct running_look *look, struct arena *scratch)
{
    const struct running_figures *running = look->running;
    struct measure_past past = {.until = running->dropped_until,
                                .any_success = running->dropped_success};
    struct journal window;

    if (running->past_count > 0) {
        look->first = running->past_count - 1;
        const struct running_disturbance *last = &running->disturbances[look->first];
        past.last = &last->measured;
        past.met_callers = last->met_callers;
        past.disturbed_until = last->dropped_until;
        past.disturbed_count = (size_t)(last->dropped.failed + last->dropped.slow);
    }
    look->waits = window_copy(&window, scratch, running->journal, look->now);
    struct measure_state m = {.past = &past,
                              .arena = scratch,
                              .scratch = scratch,
                              .scenario = running->scenario,
                              .journal = &window,
                              .ret = &look->measured};
    measure_up_to_figures(&m);
    measure_lateness_fill(&m);
    for (size_t i = 0; i < m.disturbed_count; i++) {
        if (m.disturbed[i].record == RECORD_NONE) {
            look->running->silent_until =
                nanos_max(running->silent_until, nanos_min(m.disturbed[i].ended, look->now));
        }
    }
}

void running_update(struct running_figures *running, nanos now)
{
    struct running_look look = {.running = running, .now = now};
    struct arena scratch;

    arena_init(&scratch, 0);
    measure_window(&look, &scratch);
    keep_disturbances(&look);
    nanos until = droppable_until(&look);
    count_requests(&look, until);
    if (until > running->dropped_until) {
        window_drop_before(running->journal, &scratch, until);
        running->dropped_until = until;
    }
    while (running->past_count < running->disturbance_count &&
           running->disturbances[running->past_count].measured.onset < until) {
        running->past_count++;
    }
    arena_done(&scratch);
}
