/* The end of a run: nodes finish what they hold, programs stop, and the execution logs go into the
   journal. */
#include "core/measure/measure.h"
#include "world/network/port.h"
#include "world/real/containers.h"
#include "world/real/parts.h"

#include <time.h>

/* Logs that have not grown for this long are complete. */
#define LOGS_QUIET    (100 * NANOS_PER_MS)
#define RELEASE_LIMIT (1 * NANOS_PER_S)
#define HOOKS_LIMIT   (1 * NANOS_PER_S)

static void count_records(void *context, const struct execution_log *log)
{
    uint64_t *count = context;
    *count += execution_log_count(log);
}

static uint64_t records_so_far(struct real *real)
{
    uint64_t count = 0;
    bool full;
    supervisor_visit_logs(real->supervisor, count_records, &count, &full);
    return count;
}

void real_end_callers(struct world *world)
{
    struct real *real = (struct real *)(void *)world;

    injector_end_callers(real->injector);
    if (real->arrivals != nullptr) {
        arrivals_begin_overlooking(real->arrivals, loop_clock());
    }
}

bool real_is_restarting(struct world *world)
{
    return injector_is_restarting(((struct real *)(void *)world)->injector);
}

static bool may_have_dropped_writes(const struct scenario *scenario)
{
    for (size_t i = 0; i < scenario->fault_count; i++) {
        const struct fault *fault = &scenario->faults[i];
        if ((fault->kind == FAULT_BLACKHOLE || fault->kind == FAULT_LOSS) &&
            fault->parameters.direction != DIRECTION_OUT) {
            return scenario->registers.enabled || measure_has_single_writes(&scenario->traffic);
        }
    }
    return false;
}

bool real_is_resending(struct world *world, nanos within)
{
    const struct real *real = (struct real *)(void *)world;
    const struct scenario *scenario = real->settings.scenario;

    if (within <= 0 || !may_have_dropped_writes(scenario)) {
        return false;
    }
    for (size_t i = 0; i < scenario->process_count; i++) {
        uint16_t port = scenario->nodes[i].port;
        uint16_t own = real->places.own[i].port;
        if ((port != 0 && port_awaits_retransmission(port, within)) ||
            (own != port && port_awaits_retransmission(own, within))) {
            return true;
        }
    }
    return false;
}

/* A write that its client gave up, and sent elsewhere, may still wait in the kernel. Returns
   whether anything did. */
static bool await_retransmissions(struct real *real)
{
    nanos limit = loop_clock() + WORLD_RESEND_LIMIT;
    bool any = false;

    while (!real->interrupt_told && real_is_resending(&real->world, limit - loop_clock())) {
        real_turn(real, loop_clock() + LOGS_QUIET);
        real_look_for_signal(real);
        any = true;
    }
    return any;
}

static void await_quiet_logs(struct real *real, nanos limit)
{
    uint64_t before;
    uint64_t after = records_so_far(real);
    do {
        before = after;
        nanos quiet = nanos_min(limit, loop_clock() + LOGS_QUIET);
        while (loop_clock() < quiet) {
            real_turn(real, quiet);
        }
        after = records_so_far(real);
    } while (after != before && loop_clock() < limit);
}

/* A node that was stopped executes what it holds once it goes on, so this waits until its log grows
   no more. */
void real_release(struct world *world)
{
    struct real *real = (struct real *)(void *)world;
    nanos limit = loop_clock() + RELEASE_LIMIT;

    if (!real->prepared || real->released) {
        return;
    }
    real->released = true;
    ability_stop(real->ability);
    injector_release(real->injector);
    while (injector_awaited(real->injector) > 0 && loop_clock() < limit) {
        real_turn(real, limit);
    }
    if (real->was_stopped || scenario_holds_bytes_back(real->settings.scenario)) {
        await_quiet_logs(real, limit);
    }
}

/* Programs that were told of alerts get a moment more, and are killed then. */
static void let_hooks_finish(struct real *real)
{
    nanos limit = real->interrupt_told ? 0 : loop_clock() + HOOKS_LIMIT;
    if (real->notifier == nullptr) {
        return;
    }
    while (notifier_under_way(real->notifier) > 0 && loop_clock() < limit) {
        real_turn(real, limit);
    }
    notifier_stop(real->notifier);
}

/* Stops the programs of nodes and services. A second interrupt kills them. */
static void let_commands_stop(struct real *real)
{
    supervisor_stop(real->supervisor, loop_clock());
    while (supervisor_living(real->supervisor) > 0) {
        real_turn(real, NANOS_NEVER);
        if (loop_signal(real->loop) != 0) {
            supervisor_kill(real->supervisor);
        }
    }
}

struct log_reading {
    struct real *real;
    struct journal *journal;
    bool nodes_run;
};

/* A client program opens streams without a number. That it did can then be told from what it makes
   up. */
static bool is_of_run(const struct real *real, const struct execution_record *record)
{
    bool opens_stream = record->run == UINT32_MAX;
    return opens_stream ? real->client != nullptr : record->run == real->settings.run;
}

/* Of a built-in client the attempts tell that already. */
static void append_hung(const struct log_reading *reading, const struct execution_log *log,
                        const struct execution_record *record)
{
    if (!scenario_client_is_seen(&reading->real->settings.scenario->client)) {
        journal_append(reading->journal, (struct event){.at = record->start - reading->real->t0,
                                                        .node = log->header->node,
                                                        .kind = EVENT_ARRIVED,
                                                        .arrived = {.request = record->request}});
    }
}

static void append_log(void *context, const struct execution_log *log)
{
    struct log_reading *reading = context;
    nanos t0 = reading->real->t0;
    uint32_t count = reading->nodes_run ? execution_log_committed(log) : execution_log_count(log);
    for (uint32_t i = log->header->taken; i < count; i++) {
        const struct execution_record *record = &log->records[i];
        if (atomic_load_explicit(&record->committed, memory_order_acquire) == 0) {
            continue;
        }
        if ((record->flags & EXECUTION_UNNUMBERED) != 0) {
            journal_append(reading->journal, (struct event){.at = record->start - t0,
                                                            .node = log->header->node,
                                                            .kind = EVENT_UNNUMBERED,
                                                            .arrived = {.request = REQUEST_NONE,
                                                                        .form = record->form}});
            continue;
        }
        if (!is_of_run(reading->real, record)) {
            continue;
        }
        if ((record->flags & EXECUTION_HUNG) != 0) {
            append_hung(reading, log, record);
            continue;
        }
        nanos end = atomic_load_explicit(&record->end, memory_order_acquire);
        journal_append(reading->journal,
                       (struct event){.at = record->start - t0,
                                      .node = log->header->node,
                                      .kind = EVENT_EXECUTED,
                                      .executed = {
                                          .end = end == 0 ? NANOS_NEVER : end - t0,
                                          .body_hash = record->body_hash,
                                          .answer_hash = record->answer_hash,
                                          .request = record->request,
                                          .form = record->form,
                                          .incarnation = log->header->incarnation,
                                          .status = record->status,
                                          .method = record->method,
                                          .executed = (record->flags & EXECUTION_EXECUTED) != 0,
                                          .cut = (record->flags & EXECUTION_CUT) != 0,
                                      }});
    }
    if (reading->nodes_run) {
        execution_log_take(log, count);
    }
}

void real_collect(struct world *world, struct journal *journal)
{
    struct real *real = (struct real *)(void *)world;
    struct log_reading reading = {.real = real, .journal = journal, .nodes_run = true};
    bool full;
    if (real->served != nullptr) {
        served_read_on(real->served, real->supervisor);
    }
    supervisor_visit_logs(real->supervisor, append_log, &reading, &full);
}

static uint64_t count_answers(const struct journal *journal)
{
    uint64_t count = 0;
    for (size_t i = 0; i < journal->count; i++) {
        const struct event *event = journal_at(journal, i);
        count += event->kind == EVENT_REQUEST_END && event->request_end.outcome == OUTCOME_ANSWER &&
                 event->request_end.status < 500;
    }
    return count;
}

/* Health checks that are as frequent as requests must not pass for callers without numbers. */
static void rule_out_idle_times(const struct real *real, const struct journal *journal)
{
    nanos idle_since = INT64_MIN;
    size_t waiting = 0;

    for (size_t i = 0; i < journal->count; i++) {
        const struct event *event = journal_at(journal, i);
        if (event->kind == EVENT_REQUEST && event->request.started != NANOS_NEVER &&
            waiting++ == 0) {
            arrivals_rule_out(real->arrivals, idle_since, real->t0 + event->at);
        }
        if (event->kind == EVENT_REQUEST_END && event->request_end.outcome != OUTCOME_UNSENT) {
            waiting--;
            idle_since = real->t0 + event->at;
        }
    }
    if (waiting == 0) {
        arrivals_rule_out(real->arrivals, idle_since, NANOS_NEVER);
    }
}

/* As with requests that start late, one in a hundred is too many. */
static void tell_held(struct real *real, const struct journal *journal)
{
    const struct http_client_holds holds = http_client_held(real->http);
    uint64_t requests = 0;
    for (size_t i = 0; holds.count > 0 && i < journal->count; i++) {
        const struct event *event = journal_at(journal, i);
        requests += event->kind == EVENT_REQUEST && event->at >= 0;
    }
    if (holds.count > requests / 100) {
        real_problem(
            real, holds.was_crowded ? REASON_HANDSHAKES_LATE : REASON_STARTS_LATE,
            arena_printf(
                real->settings.arena,
                "%u attempt%s waited more than %dms for bascule to begin the TLS handshake",
                holds.count, holds.count == 1 ? "" : "s", HTTP_CLIENT_HELD_MS));
    }
}

void real_finish(struct world *world, struct journal *journal)
{
    struct real *real = (struct real *)(void *)world;
    bool sees_arrivals = real->arrivals != nullptr &&
                         !scenario_client_is_seen(&real->settings.scenario->client) &&
                         !real_were_relays_bypassed(real);
    real_release(world);
    /* Before `verify` this wait would give replicas more time than `settle`. */
    if (real->prepared && await_retransmissions(real)) {
        await_quiet_logs(real, loop_clock() + RELEASE_LIMIT);
    }
    real_operations_finish(real);
    let_hooks_finish(real);
    real_client_finish(real);
    let_commands_stop(real);
    real_containers_finish(real);
    if (sees_arrivals) {
        rule_out_idle_times(real, journal);
        arrivals_tell_watched(real->arrivals, count_answers(journal));
    }
    struct log_reading reading = {.real = real, .journal = journal};
    bool full;
    supervisor_visit_logs(real->supervisor, append_log, &reading, &full);
    if (full) {
        real_problem(real, REASON_LOG_FULL, "the execution log of a node ran full");
    }
    if (http_client_starved(real->http) > 0) {
        real_problem(
            real, REASON_OVERLOAD,
            "the harness ran out of descriptors or ports; lower the rate, or raise ulimit -n");
    }
    tell_held(real, journal);
    struct timespec realtime;
    clock_gettime(CLOCK_REALTIME, &realtime);
    nanos since_t0 = loop_clock() - real->t0;
    journal->t0_monotonic = real->t0;
    journal->t0_realtime = realtime.tv_sec * NANOS_PER_S + realtime.tv_nsec - since_t0;
}
