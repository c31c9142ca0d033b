/* The operations of world_ops on real processes. A turn waits on the loop, and then lets each part
   do what is due. */
#include "world/real/containers.h"
#include "world/real/parts.h"

#include "base/check.h"
#include "world/process/orphans.h"

/* A turn reads all that is ready, but not for ever: a flood of answers must not hold back the
   faults. */
#define DRAIN_PASSES 64

static struct real *real_of(struct world *world)
{
    return (struct real *)(void *)world;
}

void real_tell(void *context, const struct world_event *event)
{
    struct real *real = context;
    event_queue_add(&real->seen, event);
}

void real_problem(struct real *real, enum reason reason, const char *text)
{
    struct world_event problem = {
        .at = loop_clock(),
        .kind = WORLD_EVENT_PROBLEM,
        .node = NODE_NONE,
        .problem = {.text = text, .reason = reason},
    };
    real_tell(real, &problem);
}

void real_mirror_port(const struct real *real, uint16_t node, enum proxy_order_kind kind)
{
    if (real->proxy != nullptr && real->prepared && node < real->settings.scenario->node_count) {
        struct proxy_order order = {.kind = kind, .relay.node = node};
        (void)proxy_link_order(real->proxy, &order); /* the death of the proxy is told anyway */
    }
}

void real_process_event(void *context, const struct process_event *event)
{
    struct real *real = context;
    if (event->kind == PROCESS_EVENT_READY && !real->prepared) {
        real->not_ready--;
    }
    real->doubt = real->doubt || event->kind == PROCESS_EVENT_NOT_READY;
    real->was_stopped = real->was_stopped || event->kind == PROCESS_EVENT_STOPPED;
    if (event->kind == PROCESS_EVENT_READY || event->kind == PROCESS_EVENT_EXITED) {
        real_mirror_port(real, event->node,
                         event->kind == PROCESS_EVENT_READY ? PROXY_OPEN : PROXY_SHUT);
    }
    injector_see(real->injector, event);
}

void real_proxy_event(void *context, const struct proxy_event *event)
{
    struct real *real = context;
    switch (event->kind) {
    case PROXY_EVENT_READY:
        real->not_ready--;
        return;
    case PROXY_EVENT_FAILED:
        real->doubt = true;
        real_problem(real, event->port_was_taken ? REASON_PORT_TAKEN : REASON_PROXY_DIED,
                     event->text);
        return;
    case PROXY_EVENT_DIED:
        real->doubt = true;
        real_problem(real, REASON_PROXY_DIED, event->text);
        return;
    case PROXY_EVENT_TAPPED:
        real_read_relayed(real, event);
        return;
    case PROXY_EVENT_ACK:
        injector_see_proxy(real->injector, event);
        return;
    }
    CHECK(false && "an event of a known kind");
}

/* Waits once and takes what is ready. Where a deadline has passed meanwhile it takes all that has
   come, so that none is judged before an answer that is there. */
void real_turn(struct real *real, nanos until)
{
    nanos limit = nanos_min(until, http_client_deadline(real->http));
    limit = nanos_min(limit, supervisor_deadline(real->supervisor, loop_clock()));
    limit = nanos_min(limit, injector_deadline(real->injector));
    limit = nanos_min(limit, disks_deadline(real->disks));
    limit = nanos_min(limit, look_ups_deadline(real->look_ups));
    limit = nanos_min(limit, ability_deadline(real->ability));
    if (real->client != nullptr) {
        limit = nanos_min(limit, exec_client_deadline(real->client));
    }
    if (real->streams != nullptr) {
        limit = nanos_min(limit, stream_client_deadline(real->streams));
    }
    int ready = loop_wait(real->loop, limit);
    nanos now = loop_clock();
    for (int pass = 0; ready > 0 && now >= limit && pass < DRAIN_PASSES; pass++) {
        ready = loop_wait(real->loop, 0);
        now = loop_clock();
    }
    http_client_poll(real->http, now);
    if (real->streams != nullptr) {
        stream_client_poll(real->streams, now);
    }
    supervisor_poll(real->supervisor, now);
    injector_poll(real->injector, now);
    disks_poll(real->disks, now);
    look_ups_poll(real->look_ups, now);
    ability_poll(real->ability, now);
    if (real->client != nullptr) {
        exec_client_poll(real->client, now);
    }
}

void real_look_for_signal(struct real *real)
{
    int signal = real_operations_hold_signal(real, loop_signal(real->loop));
    if (signal == 0 || real->interrupt_told) {
        return;
    }
    real->interrupt_told = true;
    struct world_event interrupt = {
        .at = loop_clock(),
        .kind = WORLD_EVENT_INTERRUPT,
        .node = NODE_NONE,
        .signal = signal,
    };
    real_tell(real, &interrupt);
}

/* Returns whether the process is what the client by `direct` asks. A load balancer that begins
   before its nodes would find them all down, and believe it for the first seconds of the run. */
static bool is_in_front(const struct scenario *scenario, uint16_t node)
{
    return node >= scenario->node_count && scenario_is_asked_directly(scenario, node);
}

static uint32_t count_in_front(const struct scenario *scenario)
{
    uint32_t count = 0;
    for (uint16_t node = 0; node < scenario->process_count; node++) {
        count += is_in_front(scenario, node);
    }
    return count;
}

static void start_processes(struct real *real, bool in_front)
{
    const struct scenario *scenario = real->settings.scenario;
    for (uint16_t node = 0; node < scenario->process_count; node++) {
        /* An operation runs even if nobody answers: it may be the repair. */
        if (real->keepers != nullptr && scenario->nodes[node].kind == NODE_EXTERNAL) {
            real->not_ready -= !in_front;
        } else if (is_in_front(scenario, node) == in_front) {
            supervisor_start(real->supervisor, node);
        }
    }
}

static void wait_for_ready(struct real *real)
{
    while (real->not_ready > 0 && !real->doubt && !real->interrupt_told) {
        real_turn(real, NANOS_NEVER);
        real_look_for_signal(real);
    }
}

static bool real_prepare(struct world *world)
{
    struct real *real = real_of(world);
    const struct scenario *scenario = real->settings.scenario;
    uint32_t in_front = count_in_front(scenario);
    real->not_ready = (uint32_t)scenario->process_count - in_front + (real->proxy != nullptr);
    start_processes(real, false);
    if (real->client != nullptr) {
        exec_client_start(real->client);
    }
    wait_for_ready(real);
    if (in_front > 0 && real->not_ready == 0) {
        real->not_ready = in_front;
        start_processes(real, true);
        wait_for_ready(real);
    }
    real->prepared = real->not_ready == 0 && real_client_prepare(real);
    real_operations_prepare(real);
    return real->prepared && !real->interrupt_told;
}

static void real_start_clock(struct world *world, nanos lead)
{
    struct real *real = real_of(world);
    real->t0 = loop_clock() + lead;
    http_client_count_held(real->http, real->t0);
    ability_watch(real->ability, real->t0);
}

static nanos real_now(struct world *world)
{
    return loop_clock() - real_of(world)->t0;
}

static nanos absolute(const struct real *real, nanos at)
{
    return at == NANOS_NEVER ? NANOS_NEVER : at + real->t0;
}

static void real_wait(struct world *world, nanos until)
{
    struct real *real = real_of(world);
    nanos limit = absolute(real, until);
    do {
        real_turn(real, event_queue_is_empty(&real->seen) ? limit : 0);
        real_look_for_signal(real);
    } while (event_queue_is_empty(&real->seen) && loop_clock() < limit);
}

static bool real_next(struct world *world, struct world_event *ret)
{
    struct real *real = real_of(world);
    if (!event_queue_take(&real->seen, ret)) {
        return false;
    }
    ret->at -= real->t0;
    if (ret->kind == WORLD_EVENT_ASKED) {
        ret->asked.end -= real->t0;
    }
    return true;
}

static nanos real_start_attempt(struct world *world, const struct world_attempt *attempt)
{
    struct real *real = real_of(world);
    struct world_attempt translated = *attempt;
    translated.connect_limit = absolute(real, attempt->connect_limit);
    return http_client_start(real->http, &translated) - real->t0;
}

static bool real_cancel_attempt(struct world *world, uint16_t client, struct attempt_ref ref)
{
    (void)client; /* ids are unique over all clients */
    struct real *real = real_of(world);
    bool sent = false;
    bool ended = event_queue_forget_attempt(&real->seen, ref, &sent);
    return ended ? sent : http_client_cancel(real->http, ref);
}

static nanos real_start_stream(struct world *world, const struct world_stream *stream)
{
    struct real *real = real_of(world);
    if (real->client != nullptr) {
        return exec_client_open_stream(real->client, stream) - real->t0;
    }
    struct world_stream translated = *stream;
    translated.connect_limit = absolute(real, stream->connect_limit);
    return stream_client_start(real->streams, &translated) - real->t0;
}

static void real_close_stream(struct world *world, struct stream_ref ref)
{
    struct real *real = real_of(world);
    bool ended = event_queue_forget_stream(&real->seen, ref);
    if (real->client != nullptr) {
        exec_client_close_stream(real->client, ref);
    } else if (!ended) {
        stream_client_close(real->streams, ref);
    }
}

static void real_drop_connections(struct world *world, uint16_t client, uint16_t node)
{
    http_client_drop(real_of(world)->http, client, node);
}

static uint16_t real_served_by(struct world *world, uint32_t request)
{
    struct real *real = real_of(world);
    return real->served == nullptr ? NODE_NONE : served_by(real->served, real->supervisor, request);
}

/* An application asks its database in words of its own, which look like those for a caller. */
static void real_look_up(struct world *world, const struct world_lookup *lookup)
{
    struct real *real = real_of(world);
    struct world_lookup translated = *lookup;
    translated.limit = absolute(real, lookup->limit);
    if (lookup->node == NODE_NONE && real->arrivals != nullptr) {
        arrivals_begin_overlooking(real->arrivals, loop_clock());
    }
    look_ups_ask(real->look_ups, &translated);
}

static void real_apply_fault(struct world *world, uint32_t fault, uint16_t node)
{
    struct real *real = real_of(world);
    if (real->settings.scenario->faults[fault].kind == FAULT_RUN) {
        real_operation_start(real, fault);
    } else {
        injector_apply(real->injector, fault, node);
    }
}

static void real_clear_fault(struct world *world, uint32_t fault, uint16_t node)
{
    struct real *real = real_of(world);
    ability_let_go(real->ability, node);
    injector_clear(real->injector, fault, node);
}

static void real_tell_alert(struct world *world, const struct world_alert *alert)
{
    struct real *real = real_of(world);
    if (real->notifier != nullptr) {
        notifier_tell(real->notifier, alert);
    }
}

static void real_close(struct world *world)
{
    struct real *real = real_of(world);
    exec_client_free(real->client);
    stream_client_free(real->streams);
    look_ups_free(real->look_ups);
    if (real->ability != nullptr) {
        ability_stop(real->ability);
    }
    real_operations_close(real);
    notifier_free(real->notifier);
    proxy_link_free(real->proxy);
    packet_tap_free(real->packets);
    supervisor_free(real->supervisor); /* it may be asking whether one is ready */
    if (real->http != nullptr) {
        http_client_free(real->http);
    }
    tls_client_free(real->tls);
    served_free(real->served);
    real_containers_finish(real);
    if (real->ends_orphans) {
        orphans_end(guardian_pid(real->guardian));
    }
    disks_free(real->disks);
    resolver_free(real->resolver);
    private_folder_remove(&real->folder); /* before nobody is left who would */
    guardian_free(real->guardian);
    packet_filter_free(real->filter);
    node_networks_free(real->networks);
    loop_free(real->loop);
}

static const struct world_ops real_ops = {
    .prepare = real_prepare,
    .start_clock = real_start_clock,
    .now = real_now,
    .wait = real_wait,
    .next = real_next,
    .start_attempt = real_start_attempt,
    .cancel_attempt = real_cancel_attempt,
    .start_stream = real_start_stream,
    .close_stream = real_close_stream,
    .drop_connections = real_drop_connections,
    .give_request = real_give_request,
    .withdraw_request = real_withdraw_request,
    .order_client = real_order_client,
    .served_by = real_served_by,
    .look_up = real_look_up,
    .apply_fault = real_apply_fault,
    .clear_fault = real_clear_fault,
    .tell_alert = real_tell_alert,
    .try_connection = real_try_connection,
    .release = real_release,
    .end_callers = real_end_callers,
    .is_restarting = real_is_restarting,
    .is_resending = real_is_resending,
    .collect = real_collect,
    .finish = real_finish,
    .close = real_close,
};

struct world *real_new(const struct world_settings *settings, const struct real_programs *programs,
                       struct error *reterr)
{
    struct real *real = ARENA_NEW(settings->arena, struct real);
    real->world.ops = &real_ops;
    real->settings = *settings;
    real->programs = *programs;
    real->t0 = loop_clock();
    event_queue_init(&real->seen, settings->arena);
    if (real_open(real, reterr) < 0) {
        real_close(&real->world);
        return nullptr;
    }
    return &real->world;
}
