/* Client programs from their start to their end, and the requests and orders that they are
   given. */
#include "world/exec/client_parts.h"
#include "world/exec/page.h"

#include "base/check.h"

#include <signal.h>
#include <stdlib.h>
#include <string.h>

/* ---- what all of it shares ---- */

const char *instance_name(const struct instance *instance)
{
    if (instance->client->settings.scenario->client.page.given) {
        return "the browser's driver";
    }
    if (instance->client->instance_count == 1) {
        return "the client";
    }
    return arena_printf(instance->client->settings.arena, "client %u", instance->index + 1U);
}

void instance_report(struct instance *instance, struct world_event event)
{
    const struct exec_client_settings *settings = &instance->client->settings;
    event.at = loop_clock();
    settings->report(settings->context, &event);
}

void instance_break(struct instance *instance, enum reason reason, const char *text)
{
    if (instance->broken) {
        return;
    }
    /* The driver is bascule's own, so that what breaks it is no failure of the client. */
    if (instance->client->settings.scenario->client.page.given &&
        (reason == REASON_CLIENT_DIED || reason == REASON_CLIENT_PROTOCOL)) {
        reason = REASON_BROWSER_DIED;
    }
    instance->broken = true;
    instance->limit = NANOS_NEVER;
    instance_report(instance, (struct world_event){.kind = WORLD_EVENT_PROBLEM,
                                                   .node = NODE_NONE,
                                                   .problem = {.text = text, .reason = reason}});
    if (instance->state != INSTANCE_IDLE && instance->state != INSTANCE_GONE) {
        kill(-instance->pid, SIGKILL);
        instance_close_pipes(instance);
    }
}

/* ---- the client ---- */

struct exec_client *exec_client_new(const struct exec_client_settings *settings)
{
    const struct scenario *scenario = settings->scenario;
    struct exec_client *client = ARENA_NEW(settings->arena, struct exec_client);
    struct error error = {.text = ""};
    size_t length_max = 0;
    *client = (struct exec_client){
        .settings = *settings,
        .start_line = exec_protocol_start(settings->arena, scenario, settings->urls,
                                          scenario->client.page.given
                                              ? exec_page_options(settings->arena, scenario)
                                              : settings->options),
        .requests = ARENA_ARRAY(settings->arena, struct http_client_body,
                                scenario->traffic.request_count + 1),
        .instance_count = (uint16_t)scenario->client.instances,
        .instances = ARENA_ARRAY(settings->arena, struct instance, scenario->client.instances),
        .request_count = scenario_request_count(scenario),
        .caller_count = scenario_stream_callers(&scenario->traffic),
        .media_types = {.arena = settings->arena},
    };
    /* If this fails, no redirect is known to lead to a node. */
    (void)http_client_targets_init(&client->targets, scenario, nullptr, settings->arena, &error);
    for (size_t i = 0; i < scenario->traffic.request_count; i++) {
        client->requests[i] =
            exec_protocol_request(settings->arena, &scenario->traffic.requests[i], settings->run);
        length_max = client->requests[i].length_max > length_max ? client->requests[i].length_max
                                                                 : length_max;
    }
    client->line = arena_alloc(settings->arena, length_max + 1);
    client->callers = ARENA_ARRAY(settings->arena, struct exec_caller, client->caller_count + 1);
    client->request_states = calloc(client->request_count + 1, sizeof *client->request_states);
    client->request_mixes = calloc(client->request_count + 1, sizeof *client->request_mixes);
    CHECK_MEMORY(client->request_states != nullptr && client->request_mixes != nullptr);
    for (uint16_t i = 0; i < client->instance_count; i++) {
        client->instances[i] = (struct instance){
            .input = {.fd = -1},
            .output = {.fd = -1},
            .pidfd = {.fd = -1},
            .client = client,
            .index = i,
            .limit = NANOS_NEVER,
        };
    }
    return client;
}

struct exec_client *exec_client_free(struct exec_client *client)
{
    if (client == nullptr) {
        return nullptr;
    }
    for (uint16_t i = 0; i < client->instance_count; i++) {
        instance_free(&client->instances[i]);
    }
    free(client->request_states);
    free(client->request_mixes);
    client->request_states = nullptr;
    client->request_mixes = nullptr;
    return nullptr;
}

void exec_client_start(struct exec_client *client)
{
    for (uint16_t i = 0; i < client->instance_count; i++) {
        instance_start(&client->instances[i]);
    }
}

void exec_client_begin(struct exec_client *client)
{
    for (uint16_t i = 0; i < client->instance_count; i++) {
        struct instance *instance = &client->instances[i];
        instance_say(instance, client->start_line, strlen(client->start_line));
        if (instance->state == INSTANCE_STARTING && !instance->broken) {
            bool is_page = client->settings.scenario->client.page.given;
            instance->limit =
                loop_clock() + (is_page ? EXEC_PAGE_READY_WITHIN : EXEC_CLIENT_READY_WITHIN);
            instance->limit_why =
                is_page ? "was not ready within a minute"
                        : "did not say within 10 s that it is ready: does it flush its "
                          "output after each line?";
        }
    }
}

bool exec_client_is_ready(const struct exec_client *client)
{
    bool all = true;
    for (uint16_t i = 0; i < client->instance_count; i++) {
        all = all && client->instances[i].state == INSTANCE_READY;
    }
    return all;
}

bool exec_client_has(const struct exec_client *client, unsigned feature)
{
    bool all = true;
    for (uint16_t i = 0; i < client->instance_count; i++) {
        all = all && (client->instances[i].features & feature) != 0;
    }
    return all;
}

bool exec_client_is_broken(const struct exec_client *client)
{
    bool any = false;
    for (uint16_t i = 0; i < client->instance_count; i++) {
        any = any || client->instances[i].broken;
    }
    return any;
}

/* ---- requests ---- */

/* The line of a register's request is made anew each time. */
static void say_filled(struct exec_client *client, const struct world_request *request)
{
    struct traffic_request filled = *request->what;
    struct arena scratch;
    arena_init(&scratch, 0);
    filled.path = request->filled.path;
    filled.body = request->filled.body;
    const struct http_client_body cut =
        exec_protocol_request(&scratch, &filled, client->settings.run);
    char *line = arena_alloc(&scratch, cut.length_max + 1);
    instance_say(&client->instances[request->client], line,
                 http_client_body_write(&cut, request->request, line));
    arena_done(&scratch);
}

nanos exec_client_give(struct exec_client *client, const struct world_request *request)
{
    const struct scenario *scenario = client->settings.scenario;
    size_t mix = (size_t)(request->what - scenario->traffic.requests);
    CHECK(mix < scenario->traffic.request_count && request->client < client->instance_count);
    CHECK(request->request < client->request_count &&
          client->request_states[request->request] == REQUEST_UNKNOWN);
    size_t length = http_client_body_write(&client->requests[mix], request->request, client->line);
    client->request_states[request->request] = REQUEST_OUT;
    client->request_mixes[request->request] = (uint16_t)mix;
    if (request->filled.path != nullptr) {
        say_filled(client, request);
    } else {
        instance_say(&client->instances[request->client], client->line, length);
    }
    return loop_clock();
}

void exec_client_withdraw(struct exec_client *client, uint16_t instance, uint32_t request)
{
    char line[EXEC_ORDER_MAX];
    struct text text;
    CHECK(instance < client->instance_count && request < client->request_count);
    if (client->request_states[request] != REQUEST_OUT) {
        return;
    }
    client->request_states[request] = REQUEST_WITHDRAWN;
    if ((client->instances[instance].features & CLIENT_FEATURE_CANCEL) != 0) {
        text_init(&text, line, sizeof line);
        exec_protocol_cancel(&text, request);
        instance_say(&client->instances[instance], line, text.length);
    }
}

/* ---- orders ---- */

static unsigned feature_of(enum client_order_kind order)
{
    static const unsigned features[] = {
        [CLIENT_ORDER_SWITCH] = CLIENT_FEATURE_SWITCH,
        [CLIENT_ORDER_RESET] = CLIENT_FEATURE_RESET,
        [CLIENT_ORDER_STATUS] = CLIENT_FEATURE_STATUS,
    };
    return features[order];
}

bool exec_client_order(struct exec_client *client, uint16_t index, enum client_order_kind order,
                       uint32_t fault, uint16_t node)
{
    CHECK(index < client->instance_count);
    struct instance *instance = &client->instances[index];
    char line[EXEC_ORDER_MAX];
    struct text text;
    if ((instance->features & feature_of(order)) == 0 || instance->order_count == ORDERS_MAX) {
        return false;
    }
    if (order == CLIENT_ORDER_STATUS) {
        instance->status_asked++;
    } else {
        instance->orders[instance->order_count++] =
            (struct order){.fault = fault, .node = node, .kind = order};
    }
    text_init(&text, line, sizeof line);
    exec_protocol_order(&text, order,
                        order == CLIENT_ORDER_SWITCH ? client->settings.scenario->nodes[node].name
                                                     : nullptr);
    instance_say(instance, line, text.length);
    return true;
}

/* ---- streams ---- */

nanos exec_client_open_stream(struct exec_client *client, const struct world_stream *what)
{
    CHECK(what->ref.stream < client->caller_count && what->client < client->instance_count);
    const struct traffic_stream *stream =
        scenario_stream(&client->settings.scenario->traffic, what->ref.stream);
    const char *line = exec_protocol_stream(client->settings.arena, what->ref.stream, stream);
    client->callers[what->ref.stream] =
        (struct exec_caller){.ref = what->ref, .state = CALLER_OPEN};
    instance_say(&client->instances[what->client], line, strlen(line));
    return loop_clock();
}

void exec_client_close_stream(struct exec_client *client, struct stream_ref ref)
{
    char line[EXEC_ORDER_MAX];
    struct text text;
    CHECK(ref.stream < client->caller_count);
    if (client->callers[ref.stream].state != CALLER_OPEN) {
        return;
    }
    client->callers[ref.stream].state = CALLER_CLOSED;
    text_init(&text, line, sizeof line);
    exec_protocol_close(&text, ref.stream);
    instance_say(&client->instances[ref.stream % client->instance_count], line, text.length);
}

/* ---- the end, and time ---- */

void exec_client_stop(struct exec_client *client)
{
    for (uint16_t i = 0; i < client->instance_count; i++) {
        instance_stop(&client->instances[i]);
    }
}

void exec_client_kill(struct exec_client *client)
{
    for (uint16_t i = 0; i < client->instance_count; i++) {
        const struct instance *instance = &client->instances[i];
        if (instance->state == INSTANCE_STOPPING) {
            kill(-instance->pid, SIGKILL);
        }
    }
}

uint32_t exec_client_running(const struct exec_client *client)
{
    uint32_t running = 0;
    for (uint16_t i = 0; i < client->instance_count; i++) {
        running += client->instances[i].state != INSTANCE_IDLE &&
                   client->instances[i].state != INSTANCE_GONE;
    }
    return running;
}

void exec_client_watch(struct exec_client *client,
                       void (*watch)(void *context, const struct exec_line *line), void *context)
{
    client->watch = watch;
    client->watch_context = context;
}

void exec_client_say(struct exec_client *client, const char *line)
{
    for (uint16_t i = 0; i < client->instance_count; i++) {
        instance_say(&client->instances[i], line, strlen(line));
    }
}

nanos exec_client_deadline(const struct exec_client *client)
{
    nanos deadline = NANOS_NEVER;
    for (uint16_t i = 0; i < client->instance_count; i++) {
        deadline = nanos_min(deadline, client->instances[i].limit);
    }
    return deadline;
}

void exec_client_poll(struct exec_client *client, nanos now)
{
    for (uint16_t i = 0; i < client->instance_count; i++) {
        struct instance *instance = &client->instances[i];
        if (instance->limit <= now) {
            instance->limit = NANOS_NEVER;
            instance_break(instance, REASON_CLIENT_PROTOCOL,
                           arena_printf(client->settings.arena, "%s %s", instance_name(instance),
                                        instance->limit_why));
        }
    }
}
